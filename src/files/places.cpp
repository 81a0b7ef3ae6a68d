// SPDX-License-Identifier: BSL-1.0
// Finds the places of nodes in a text, for diagnostics.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/files/json/layout.ipp>
#include <tfpp/impl/files/json/scanner.ipp>
#include <tfpp/impl/files/json/source_text.ipp>
#include <tfpp/impl/files/places/built_lines.ipp>
#include <tfpp/impl/files/places/document_places.ipp>
#include <tfpp/impl/files/places/hcl_items.ipp>
#include <tfpp/impl/files/places/item_places.ipp>
