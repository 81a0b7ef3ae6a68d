// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/features/edit/block_pattern.hpp>

namespace tfpp::detail {

TFPP_INLINE bool calls_module(const BlockView& call, std::string_view source) {
  const auto module_of = [](std::string_view text) {
    text = text.substr(0, text.find('?'));
    if (text.ends_with('/')) text.remove_suffix(1);
    return text.starts_with('.') ? text.substr(text.rfind('/') + 1) : text;
  };
  return module_of(argument_text_of(node_of(call), "source")) == module_of(source);
}

}  // namespace tfpp::detail
