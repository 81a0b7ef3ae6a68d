// SPDX-License-Identifier: BSL-1.0
#pragma once

// Recognizes static traversals without building a syntax tree.

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// A summary of a traversal: `data.aws_ami.x[0].id` has 4 names and 1 index.
struct TraversalShape {
  bool is_traversal = false;
  std::size_t names = 0;
  std::size_t indexes = 0;
  std::string_view root{};
};

/// Scans a name followed by `.name`, `[number]` and `["literal"]` steps. `is_traversal` is false
/// for any other input.
TraversalShape traversal_shape(std::string_view text);

/// Returns the target of an override without OpenTofu's `[*]`. No key selects all instances too.
inline std::string without_wildcard_keys(std::string_view target) {
  constexpr std::string_view wildcard = "[*]";
  std::string out;
  for (std::size_t at = 0; (at = target.find(wildcard)) != std::string_view::npos;) {
    out += target.substr(0, at);
    target.remove_prefix(at + wildcard.size());
  }
  return out.append(target);
}

/// Returns whether `text` refers to a whole object, such as `aws_instance.web`, `data.aws_ami.x`,
/// `module.net` or `var.x`.
bool is_whole_object(std::string_view text);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/syntax/address/traversal.ipp>
#endif
