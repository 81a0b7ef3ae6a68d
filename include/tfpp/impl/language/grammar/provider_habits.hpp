// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/text/identifier.hpp>

#include <string_view>

/// How providers usually name their arguments and nested blocks, for use without their schemas.
namespace tfpp::detail {

inline bool may_be_provider_name(std::string_view name) {
  return text::is_identifier(name) &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz_0123456789") == std::string_view::npos;
}

constexpr bool usually_names_map(std::string_view name) {
  return grammar::has_word(
      "annotations data keepers labels parameters tags triggers variables vars", name);
}

/// Of the names above, those that are maps in nearly every provider.
constexpr bool names_tags_or_labels(std::string_view name) noexcept {
  return name == "tags" || name == "labels";
}

/// The plugin SDK itself adds this block, so no provider fills it in.
inline constexpr std::string_view timeouts_block_name = "timeouts";

/// Returns the map that a provider extends to give `name`, as `tags` for `tags_all`; or nothing.
constexpr std::string_view derived_from(std::string_view name) noexcept {
  return name.ends_with("_all") ? name.substr(0, name.rfind('_')) : std::string_view();
}

/// Returns whether `name` is usually a block, although it is empty or holds only strings.
constexpr bool usually_names_block(std::string_view name) {
  return name == "features" || name == timeouts_block_name;
}

/// Returns whether a data source of this type has the content of a file.
constexpr bool reads_local_file(std::string_view type) noexcept {
  return type == "local_file" || type == "local_sensitive_file";
}

}  // namespace tfpp::detail
