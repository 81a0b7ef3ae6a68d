// SPDX-License-Identifier: BSL-1.0
// Finds the places of nodes in a text, for diagnostics.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/load/json/layout.ipp>
#include <tfpp/impl/load/json/scanner.ipp>
#include <tfpp/impl/load/json/source_text.ipp>
#include <tfpp/impl/load/places/built_lines.ipp>
#include <tfpp/impl/load/places/document_places.ipp>
#include <tfpp/impl/load/places/hcl_items.ipp>
#include <tfpp/impl/load/places/item_places.ipp>
