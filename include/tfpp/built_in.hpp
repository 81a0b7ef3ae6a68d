// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/built_in/all.hpp>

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
namespace built_in {

/// Returns the data source that reads the outputs from the state in `backend`.
///
///     remote_state("net", backend::Local().path("net.tfstate"))
///     // "terraform_remote_state": {"net": {"backend": "local", "config": {"path": "net.tfstate"}}}
///
/// @throws Error if `name` is not an identifier.
/// @see https://developer.hashicorp.com/terraform/language/state/remote-state-data
template <tfpp::detail::GeneratedFrom<Body> Backend>
[[nodiscard]] data::RemoteState remote_state(
    std::string_view name, const Backend& backend,
    std::source_location where = std::source_location::current()) {
  // In an object, a comment would count as a setting.
  const Object settings = Object(backend.untyped().as_object()).set("//", std::nullopt);
  return data::RemoteState(name, {.backend = Backend::tfpp_type}, where)
      .set("config", settings, where);
}

}  // namespace built_in
}  // namespace v1
}  // namespace tfpp
