// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/built_in/all.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>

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
namespace detail {

/// Returns the `config` of a `terraform_remote_state` block for a backend's `settings`.
Object remote_state_config(std::string_view backend, const BodyStore& settings, Target target);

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
  const Object settings =
      tfpp::detail::remote_state_config(Backend::tfpp_type, backend.untyped(), target);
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
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/built_in/built_in.ipp>
#endif
