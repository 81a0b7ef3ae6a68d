// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/lifecycle.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>

#include <cstddef>
#include <initializer_list>
#include <source_location>
#include <string_view>

namespace tfpp {

TFPP_INLINE ActionTrigger& ActionTrigger::on_failure(ActionFailure reaction) & TFPP_LIFETIMEBOUND {
  constexpr std::string_view names[] = {"halt", "taint", "continue"};
  return set("on_failure", names[static_cast<std::size_t>(reaction)], detail::no_location);
}

TFPP_INLINE Lifecycle& Lifecycle::ignore_changes(std::initializer_list<ValueView> attributes,
                                                 std::source_location where) & TFPP_LIFETIMEBOUND {
  const detail::Elements all{attributes};
  // Without a dot, the new argument need not be looked up again.
  for (const ValueView& attribute : attributes) {
    const std::string_view* const text = attribute.as_text();
    if (text == nullptr || text->contains('.')) return ignore_changes(ValueView(all), where);
  }
  return detail::with_collection(*this, "ignore_changes", all, where);
}

TFPP_INLINE Lifecycle& Lifecycle::postcondition(
    const ValueView& condition, const ValueView& error_message,
    const std::source_location& where) & TFPP_LIFETIMEBOUND {
  add_block("postcondition", {}, {{"condition", condition}, {"error_message", error_message}},
            where);
  return *this;
}

}  // namespace tfpp
