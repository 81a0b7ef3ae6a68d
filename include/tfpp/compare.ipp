// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/inline.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/compare/document_comparison.hpp>

/// Defines the functions declared in <tfpp/compare.hpp>.
namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE bool equal_documents(const Document& a, const Document& b, bool with_comments) {
  NoListener silent;
  return DocumentComparison<NoListener>(with_comments, silent).documents(a, b);
}

TFPP_INLINE bool equal_bodies(const BodyStore& a, const BodyStore& b, bool with_comments) {
  if (a.is_block() != b.is_block()) return false;
  if (a.is_block() && !same_labels(a.tape().data(), b.tape().data())) return false;
  BodyParts x(with_comments);
  BodyParts y(with_comments);
  x.add_items(a.tape().at(a.items()), a.tape().at(a.tape().size()), a.row());
  y.add_items(b.tape().at(b.items()), b.tape().at(b.tape().size()), b.row());
  NoListener silent;
  return BodyComparison<NoListener>(with_comments, silent).bodies(x, y, a.row());
}

TFPP_INLINE bool equal_values(const StoredValue& a, const StoredValue& b) {
  NoListener silent;
  return ValueComparison<NoListener>(silent).values(a.node(), b.node(),
                                                    grammar::Reading::expression);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
