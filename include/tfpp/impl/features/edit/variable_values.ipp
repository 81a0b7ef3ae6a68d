// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/expr/for_variables.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>
#include <tfpp/variable_values.hpp>

namespace tfpp {

TFPP_INLINE VariableValues VariableValues::from(const LiteralView& members) {
  const Literal stored(detail::ForVariables<LiteralView>{members, 1});
  if (stored.kind() != ValueKind::object)
    detail::fail(
        {"VariableValues::from: expected an object, but found ", detail::name_of(stored.kind())});
  VariableValues values;
  for (const detail::MemberRef member : detail::node_of(stored).members()) {
    detail::check_as_argument(member);
    values.set(member.key.text(), detail::Stored{member.value});
  }
  return values;
}

}  // namespace tfpp
