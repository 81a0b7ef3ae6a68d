// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/variable.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>

namespace tfpp {
namespace detail {

/// Appends `value` as `type` reads it, and returns true, if that changes it.
inline bool append_default(Tape& out, const BodyStore& variable, ValueRef value,
                           std::string_view type) {
  const auto typer = TFPP_ATOMIC_LOAD(default_typer);
  try {
    return typer != nullptr && value && typer(out, value, type);
  } catch (const Error& error) {
    fail({variable.describe(), ", default: ", error.what()});
  }
}

}  // namespace detail

TFPP_INLINE void Variable::set_default(const LiteralView& value) {
  if (value.is_absent()) return BodyStore::erase("default");
  const Literal given(value);
  const detail::ValueRef constraint = BodyStore::find_value("type");
  detail::Tape typed;
  const bool differs =
      constraint && detail::append_default(typed, *this, node_of(given), constraint.text());
  // The converted value takes over the comments of the given one.
  BodyStore::set("default", given);
  if (differs) BodyStore::set("default", detail::Stored{typed.cursor<detail::ValueRef>()});
}

TFPP_INLINE void Variable::fit_default_to(std::string_view type) {
  detail::Tape typed;
  if (detail::append_default(typed, *this, BodyStore::find_value("default"), type))
    BodyStore::set("default", detail::Stored{typed.cursor<detail::ValueRef>()});
}

}  // namespace tfpp
