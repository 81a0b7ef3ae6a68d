// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/built_in.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/body_object.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>

#include <string_view>

namespace tfpp::detail {

/// Returns whether the setting `name` is or contains a literal secret.
inline bool holds_credential(std::string_view backend, std::string_view name, ValueRef value) {
  if (value.is_text()) return is_credential(backend, name, value.text());
  if (name != "assume_role_with_web_identity") return false;
  for (const MemberRef member : value.members())
    if (holds_credential(backend, member.key.text(), member.value)) return true;
  return false;
}

TFPP_INLINE Object remote_state_config(std::string_view backend, const BodyStore& settings,
                                       Target target) {
  const Object members(BodyObject{settings.items()});
  Object config;
  for (const auto [key, value] : node_of(members).members()) {
    const std::string_view name = key.text();
    // In an object, a comment would count as a setting.
    if (name == "//" || holds_credential(backend, name, value)) continue;
    const bool needs_list = value.is_object() && is_block_list(backend, name, target);
    config.set(name, needs_list ? Value(List<>().add(Stored{value})) : Value(Stored{value}));
  }
  return config;
}

}  // namespace tfpp::detail
