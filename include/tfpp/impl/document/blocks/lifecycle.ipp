// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/lifecycle.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>

namespace tfpp {

TFPP_INLINE void Lifecycle::set_ignored(std::initializer_list<ValueView> attributes,
                                        std::source_location where) {
  const detail::Elements all{attributes};
  // Without a dot, the new argument need not be looked up again.
  for (const ValueView& attribute : attributes) {
    const std::string_view* const text = attribute.as_text();
    if (text != nullptr && !text->contains('.')) continue;
    ignore_changes(ValueView(all), where);
    return;
  }
  detail::set_collection(*this, "ignore_changes", all, where);
}

}  // namespace tfpp
