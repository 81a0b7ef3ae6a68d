// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/meaning/edit/block_pattern.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

TFPP_INLINE bool calls_module(const BlockView& call, std::string_view source) {
  const auto module_of = [](std::string_view text) {
    text = text.substr(0, text.find('?'));
    if (text.ends_with('/')) text.remove_suffix(1);
    return text.starts_with('.') ? text.substr(text.rfind('/') + 1) : text;
  };
  return module_of(argument_text_of(node_of(call), "source")) == module_of(source);
}

TFPP_INLINE bool labels_match(const BlockView& block, std::string_view pattern) {
  for (std::size_t label = 0; label < block.label_count(); ++label) {
    const std::size_t dot = pattern.find('.');
    if (!matches_glob(pattern.substr(0, dot), block.label(label))) return false;
    if (dot == std::string_view::npos) return true;
    pattern.remove_prefix(dot + 1);
  }
  return false;
}

}  // namespace tfpp::detail
