// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/hcl/secret_defaults.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE SecretDefaults::SecretDefaults(std::string_view source, bool is_native) {
  if (source.find("sensitive") == none && source.find("ephemeral") == none &&
      (is_native || source.find("\\u00") == none))
    return;
  if (auto exact = is_native ? NativeSecrets::in(source) : JsonSecrets::in(source)) {
    spans_ = std::move(*exact);
  } else if (may_set(source, "sensitive") || may_set(source, "ephemeral")) {
    const std::size_t first = source.find("default", source.find("variable"));
    if (first != none) spans_.push_back({first, source.size()});
  }
}

TFPP_INLINE bool SecretDefaults::overlap(std::size_t begin, std::size_t end) const noexcept {
  const auto next = std::partition_point(spans_.begin(), spans_.end(),
                                         [&](const SecretSpan& span) { return span.end <= begin; });
  return next != spans_.end() && next->begin < end;
}

TFPP_INLINE std::optional<std::vector<SecretSpan>> SecretDefaults::NativeSecrets::in(
    std::string_view source) {
  NativeSecrets handler(source);
  BodyParser<NativeSecrets> parser(handler);
  parser.read_file(source);
  if (!parser.problems().empty()) return std::nullopt;
  return handler.found_.spans();
}

TFPP_INLINE void SecretDefaults::NativeSecrets::open_block(const HclBlockHead& head) {
  if (depth_++ == 0) in_variable_ = head.type.in(text_) == "variable";
}

TFPP_INLINE void SecretDefaults::NativeSecrets::close_block(std::size_t /*end*/) {
  if (--depth_ == 0) found_.end_variable();
}

TFPP_INLINE void SecretDefaults::NativeSecrets::argument(const HclArgument& item) {
  if (depth_ != 1 || !in_variable_) return;
  const std::string_view name = item.name.in(text_);
  const TextSpan value = item.extent(item.tree.root()).outer;
  if (name == "default") found_.add_default({item.name.begin, value.end});
  if (name == "sensitive" || name == "ephemeral") found_.add_flag(value.in(text_));
}

TFPP_INLINE bool SecretDefaults::may_set(std::string_view source, std::string_view flag) noexcept {
  for (std::size_t at = 0; (at = source.find(flag, at)) != none;) {
    at = source.find_first_not_of("\" \t=:", at + flag.size());
    if (at == none || !source.substr(at).starts_with("false")) return true;
  }
  return false;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
