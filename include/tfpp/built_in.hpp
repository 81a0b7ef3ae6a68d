// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/built_in/all.hpp>
#include <tfpp/grammar/backend_settings.hpp>

#include <source_location>
#include <string_view>

/// Typed classes for what Terraform itself defines: `terraform_data`, `terraform_remote_state`, the
/// functions of the built-in provider, and the settings of each backend.
///
///     const auto state = built_in::backend::S3().bucket("states").key("net").region("eu-west-1");
///     network.add(Terraform().backend(state));
///     app.add(built_in::remote_state("network", state));
///
/// @see docs/typed-classes.md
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

/// Returns the `config` of a `terraform_remote_state` block for a backend's `settings`.
inline Object remote_state_config(std::string_view backend, const Object& settings, Target target) {
  Object config;
  for (const char* key = settings.node() + sizeof(Node); key != after_value(settings.node());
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

namespace built_in {

/// Returns the data source that reads the outputs from the state in `backend`. Literal credentials
/// are left out, because the reader's files and state would have a copy. Supply them through the
/// environment, or as expressions.
///
///     remote_state("net", backend::Local().path("net.tfstate"))
///     // "terraform_remote_state": {"net": {"backend": "local", "config": {"path": "net.tfstate"}}}
///
/// @param target The reader's product and version, which decide the shape of the Kubernetes
///   backend's `exec`. By default, the latest Terraform.
/// @throws Error if `name` is not an identifier.
/// @see https://developer.hashicorp.com/terraform/language/state/remote-state-data
template <tfpp::detail::GeneratedFrom<Body> Backend>
[[nodiscard]] data::RemoteState remote_state(
    std::string_view name, const Backend& backend, grammar::Target target,
    std::source_location where = std::source_location::current()) {
  const Object settings = tfpp::detail::remote_state_config(
      Backend::tfpp_type, Object(backend.untyped().as_object()), target);
  return data::RemoteState(name, {.backend = Backend::tfpp_type}, where)
      .set("config", settings, where);
}
template <tfpp::detail::GeneratedFrom<Body> Backend>
[[nodiscard]] data::RemoteState remote_state(
    std::string_view name, const Backend& backend,
    std::source_location where = std::source_location::current()) {
  return remote_state(name, backend, grammar::Target(), where);
}

}  // namespace built_in
}  // namespace v1
}  // namespace tfpp
