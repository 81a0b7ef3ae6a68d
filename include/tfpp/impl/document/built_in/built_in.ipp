// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/built_in.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/body_object.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>

#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether the setting `name` is or contains a literal secret.
inline bool holds_credential(std::string_view backend, std::string_view name, const char* value) {
  const Tag tag = read_node(value).tag;
  if (tag == Tag::text) return grammar::is_credential(backend, name, text_of(value));
  if (name != "assume_role_with_web_identity" || tag != Tag::object) return false;
  for (const char* key = value + sizeof(Node); key != after_value(value);
       key = after_value(after_value(key)))
    if (holds_credential(backend, text_of(key), after_value(key))) return true;
  return false;
}

TFPP_INLINE Object remote_state_config(std::string_view backend, const BodyStore& settings,
                                       Target target) {
  const Object members(settings.as_object());
  Object config;
  for (const char* key = members.node() + sizeof(Node); key != after_value(members.node());
       key = after_value(after_value(key))) {
    const std::string_view name = text_of(key);
    const Stored value{after_value(key)};
    // In an object, a comment would count as a setting.
    if (name == "//" || holds_credential(backend, name, after_value(key))) continue;
    const bool needs_list = read_node(after_value(key)).tag == Tag::object &&
                            grammar::is_block_list(backend, name, target);
    config.set(name, needs_list ? Value(List<>().add(Value(value))) : Value(value));
  }
  return config;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
