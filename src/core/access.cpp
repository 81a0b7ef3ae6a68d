// SPDX-License-Identifier: BSL-1.0
// Reads, compares and prints documents.
#include <tfpp/impl/base/separate.hpp>
// The definitions:
#include <tfpp/impl/compare/body_parts.ipp>
#include <tfpp/impl/compare/change.ipp>
#include <tfpp/impl/compare/change_listener.ipp>
#include <tfpp/impl/compare/compare.ipp>
#include <tfpp/impl/compare/diff.ipp>
#include <tfpp/impl/compare/difference_recorder.ipp>
#include <tfpp/impl/compare/secret_changes.ipp>
#include <tfpp/impl/document/view/access.ipp>
#include <tfpp/impl/document/view/block_address.ipp>
#include <tfpp/impl/document/view/block_finder.ipp>
#include <tfpp/impl/document/view/block_view.ipp>
#include <tfpp/impl/document/view/debug.ipp>
#include <tfpp/impl/document/view/implied_providers.ipp>
#include <tfpp/impl/document/view/object_pattern.ipp>
#include <tfpp/impl/document/view/path.ipp>
#include <tfpp/impl/document/view/place_text.ipp>
#include <tfpp/impl/document/view/references.ipp>
#include <tfpp/impl/document/view/text_role.ipp>
#include <tfpp/impl/document/view/value_path.ipp>
#include <tfpp/impl/document/view/value_reader.ipp>
#include <tfpp/impl/document/view/walk.ipp>
#include <tfpp/impl/document/write/ostream.ipp>
#include <tfpp/impl/language/credentials/excerpt_screen.ipp>
#include <tfpp/impl/language/diagnostic/diagnostic.ipp>
#include <tfpp/impl/language/diagnostic/rules.ipp>
