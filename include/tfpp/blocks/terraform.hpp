// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/body.hpp>
#include <tfpp/impl/document/blocks/replacement.hpp>

#include <initializer_list>
#include <source_location>
#include <string_view>

/// The `terraform` block and its nested blocks.
namespace tfpp {

/// An entry of `required_providers`. Empty members are omitted.
///
/// @see https://developer.hashicorp.com/terraform/language/providers/requirements
struct RequiredProvider {
  /// The source address, `[host/][namespace/]type`, such as `hashicorp/aws`. Since Terraform 1.17,
  /// the source and version may be templates that refer to constants:
  /// `app.terraform.io/${var.organization}/aws`.
  std::string_view source{};
  /// A version constraint, such as `~> 5.0`.
  std::string_view version{};
  /// The aliased configurations that callers must pass, such as `{"aws.replica"}`. For a range,
  /// call `Terraform::configuration_aliases`.
  std::initializer_list<std::string_view> configuration_aliases{};
};

/// A `cloud` block, which uses HCP Terraform or Terraform Enterprise for state and runs.
///
///     Cloud().organization("acme").workspaces({{"name", "web"}})
///     // "cloud": {"organization": "acme", "workspaces": {"name": "web"}}
///
/// @see https://developer.hashicorp.com/terraform/cli/cloud/settings
class Cloud : public FluentBody<Cloud> {
 public:
  explicit Cloud(const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::cloud_block, "cloud", {}, where) {}

  /// Sets the organization that owns the workspaces.
  ///
  ///     .organization("acme")  // "organization": "acme"
  Cloud& organization(const ValueView& name,
                      std::source_location where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return set("organization", name, where);
  }

  /// Sets the host to connect to. The default is `app.terraform.io`.
  ///
  ///     .hostname("tfe.example.com")  // "hostname": "tfe.example.com"
  Cloud& hostname(const ValueView& name,
                  std::source_location where = std::source_location::current()) TFPP_LIFETIMEBOUND {
    return set("hostname", name, where);
  }

  /// Sets the API token. It is written in plain text, so prefer `terraform login`.
  ///
  ///     .token("secret")  // "token": "secret"
  Cloud& token(const ValueView& token,
               std::source_location where = std::source_location::current()) TFPP_LIFETIMEBOUND {
    return set("token", token, where);
  }

  /// Selects workspaces by `name` or by `tags`, optionally within a `project`.
  ///
  ///     .workspaces({{"tags", List{"web"}}})  // "workspaces": {"tags": ["web"]}
  ///
  /// @throws Error if there is already a `workspaces` block.
  Cloud& workspaces(std::initializer_list<MemberView> arguments,
                    const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("workspaces", arguments, where);
  }
  /// Like `workspaces`, for any `body` that `block` takes.
  template <class X>
  Cloud& workspaces(const X& body, const std::source_location& where =
                                       std::source_location::current()) TFPP_LIFETIMEBOUND {
    return block("workspaces", body, where);
  }
};

/// A `terraform` block, which configures required versions, providers and state storage.
///
///     Terraform().required_version(">= 1.5")  // "terraform": {"required_version": ">= 1.5"}
///
/// @see https://developer.hashicorp.com/terraform/language/block/terraform
class Terraform : public FluentBody<Terraform> {
 public:
  explicit Terraform(const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::terraform_block, "terraform", {}, where) {}

  /// Constrains the Terraform versions that may run the module.
  ///
  ///     .required_version(">= 1.5, < 2.0")  // "required_version": ">= 1.5, < 2.0"
  ///
  /// @throws Error if `constraint` is not a valid version constraint.
  Terraform& required_version(std::string_view constraint) TFPP_LIFETIMEBOUND {
    return set("required_version", constraint, detail::no_location);
  }

  /// Adds `requirement` to `required_providers`, replacing any entry with the same name.
  ///
  ///     .required_provider("aws", {.source = "hashicorp/aws", .version = "~> 5.0"})
  ///     // "required_providers": {"aws": {"source": "hashicorp/aws", "version": "~> 5.0"}}
  ///
  /// @throws Error if `local_name` is not a valid provider name or the source is malformed.
  Terraform& required_provider(std::string_view local_name, const RequiredProvider& requirement,
                               const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND;

  /// Sets the `aliases` of the required provider `local_name` from a range of strings, and keeps
  /// the rest of its entry. Call it after `required_provider`, which replaces the whole entry.
  ///
  ///     .configuration_aliases("aws", std::vector<std::string>{"aws.replica"})
  ///     // "required_providers": {"aws": {"configuration_aliases": ["aws.replica"]}}
  ///
  /// @throws Error if `aliases` is not a list of provider configurations.
  Terraform& configuration_aliases(
      std::string_view local_name, const ValueView& aliases,
      const std::source_location& where = std::source_location::current()) TFPP_LIFETIMEBOUND;

  /// Adds the backend that stores the state. `type` selects the backend, and `arguments` or `body`
  /// holds its settings, in any form that `block` takes.
  ///
  ///     .backend("s3", {{"bucket", "states"}})  // "backend": {"s3": {"bucket": "states"}}
  ///
  /// Terraform reads the arguments literally, but OpenTofu 1.8 evaluates them. Writing an
  /// expression, or a string with `${` or `%{`, therefore throws `Error` unless
  /// `WriteOptions::target` is set.
  ///
  /// @throws Error if there is already a `backend` or `cloud` block.
  Terraform& backend(std::string_view type, std::initializer_list<MemberView> arguments,
                     const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("backend", {type}, arguments, where);
  }
  Terraform& backend(std::string_view type, const Body& body,
                     const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("backend", {type}, body, where);
  }
  template <detail::BodySource X>
  Terraform& backend(std::string_view type, const X& body,
                     const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("backend", {type}, body, where);
  }

  /// Like the overloads above, but takes typed settings from <tfpp/built_in.hpp>.
  ///
  ///     .backend(built_in::backend::S3().bucket("states"))  // "backend": {"s3": {"bucket": "states"}}
  template <detail::GeneratedFrom<Body> Settings>
  Terraform& backend(const Settings& settings,
                     const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return backend(Settings::tfpp_type, settings.untyped(), where);
  }

  /// Adds the `cloud` block, which is an alternative to a backend.
  ///
  ///     .cloud(Cloud().organization("acme"))  // "cloud": {"organization": "acme"}
  ///
  /// @throws Error if there is already a `backend` or `cloud` block.
  Terraform& cloud(const Cloud& cloud) TFPP_LIFETIMEBOUND { return block(cloud); }

  /// Passes `arguments` to the provider `local_name`, as metadata about this module. Expressions
  /// are evaluated when the provider's resources are planned.
  ///
  ///     .provider_meta("google", {{"module_name", "net"}})
  ///     // "provider_meta": {"google": {"module_name": "net"}}
  Terraform& provider_meta(std::string_view local_name, std::initializer_list<MemberView> arguments,
                           const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("provider_meta", {local_name}, arguments, where);
  }
  /// Like `provider_meta` for `local_name`, with any `body` that `block` takes.
  template <class X>
  Terraform& provider_meta(std::string_view local_name, const X& body,
                           const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("provider_meta", {local_name}, body, where);
  }

  /// Enables language experiments. Stable Terraform releases reject all experiments.
  ///
  ///     .experiments(List{"example"})  // "experiments": ["example"]
  Terraform& experiments(const ValueView& names,
                         std::source_location where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return detail::with_collection(*this, "experiments", names, where);
  }

  /// Adds an `Encryption` block, which encrypts state and plans (OpenTofu 1.7).
  ///
  ///     .encryption(Encryption().key_provider(key).method(aes).state(EncryptionTarget(aes)))
  ///     // "encryption": {"key_provider": {...}, "method": {...}, "state": {...}}
  ///
  /// @throws Error if there is already an `encryption` block.
  template <std::derived_from<detail::BodyStore> B>
  requires(!std::same_as<B, Body>) Terraform& encryption(const B& encryption) TFPP_LIFETIMEBOUND {
    return block(encryption);
  }
  /// Like the overload above, but takes the contents of the block as a `Body`.
  Terraform& encryption(const Body& body, const std::source_location& where =
                                              std::source_location::current()) TFPP_LIFETIMEBOUND {
    return block("encryption", body, where);
  }
  template <detail::BodySource X>
  Terraform& encryption(const X& body, const std::source_location& where =
                                           std::source_location::current()) TFPP_LIFETIMEBOUND {
    return block("encryption", body, where);
  }
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/blocks/terraform.ipp>
#endif
