// SPDX-License-Identifier: BSL-1.0
// The owners of schemas. Include <tfpp/schema.hpp> to use them.
#pragma once

#include <tfpp/api/base/path_text.hpp>
#include <tfpp/api/load/schema/item.hpp>
#include <tfpp/api/load/schema/kind.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/alive.hpp>
#include <tfpp/impl/base/changeable.hpp>
#include <tfpp/impl/base/compiler.hpp>

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {

/// The schemas of one provider. Copies share their storage, which never changes.
///
///     const ProviderSchema& aws = *schemas.find_provider("hashicorp/aws");
///     for (const SchemaItem type : aws.all(SchemaKind::resource)) std::cout << type.name() << '\n';
///
/// @see https://developer.hashicorp.com/terraform/cli/commands/providers/schema
class ProviderSchema {
 public:
  /// @private `storage` owns the image that contains `root`.
  ProviderSchema(std::shared_ptr<const void> storage, SchemaItem root)
      : storage_(std::move(storage)), root_(root), version_(root.summary()) {}

  /// Returns the source address, without the hostname of a default registry: `hashicorp/aws`.
  [[nodiscard]] std::string_view source() const noexcept { return root_.name(); }
  /// Returns the last part of the source address: `aws`.
  [[nodiscard]] std::string_view name() const noexcept {
    return source().substr(source().rfind('/') + 1);
  }
  /// Returns the provider's version, or an empty string if it is unknown.
  [[nodiscard]] const std::string& version() const noexcept TFPP_LIFETIMEBOUND { return version_; }

  /// Returns the schema of the `provider` block.
  [[nodiscard]] SchemaItem configuration() const noexcept {
    return root_[detail::provider_property];
  }
  /// Returns all schemas of one kind, sorted by name.
  [[nodiscard]] SchemaRange<SchemaItem> all(SchemaKind kind) const noexcept {
    return root_[detail::row_of(kind).property].items();
  }
  /// Returns the schema with this `kind` and `name`, or an absent item. Logarithmic.
  [[nodiscard]] SchemaItem find(SchemaKind kind, std::string_view name) const noexcept {
    return root_[detail::row_of(kind).property][name];
  }

 private:
  friend struct detail::Access;
  friend class Schemas;

  /// Returns the type record that contains all schemas.
  [[nodiscard]] detail::SchemaRecord record() const noexcept {
    return detail::Access::record(root_.type());
  }

  std::shared_ptr<const void> storage_;
  SchemaItem root_;
  std::string version_;
};

/// The schemas of any number of providers. Copies are cheap, and any number of threads may read the
/// same object.
///
///     const Schemas schemas = *load_schemas("schemas.json");
///     std::cerr << check(doc, {.schemas = &schemas});
class Schemas {
 public:
  /// Returns the providers, sorted by source address.
  [[nodiscard]] const std::vector<ProviderSchema>& providers() const noexcept TFPP_LIFETIMEBOUND {
    alive_.check();
    return providers_;
  }

  /// Returns the provider with this source address, or null. The default registries of Terraform
  /// and OpenTofu count as the same host. The pointer is valid until this object changes.
  ///
  ///     schemas.find_provider("registry.terraform.io/hashicorp/aws")->name();  // "aws"
  [[nodiscard]] const ProviderSchema* find_provider(std::string_view source) const
      TFPP_LIFETIMEBOUND;

  /// Returns the schema with this `kind` and `name` from the first provider that has it, or an
  /// absent item.
  ///
  ///     schemas.find(SchemaKind::ephemeral, "random_password")["result"].is_sensitive();  // true
  [[nodiscard]] SchemaItem find(SchemaKind kind, std::string_view name) const noexcept;
  /// Returns the schema of a resource type, or an absent item: `resource("aws_instance")`.
  [[nodiscard]] SchemaItem resource(std::string_view type) const noexcept {
    return find(SchemaKind::resource, type);
  }
  /// Returns the schema of a data source, or an absent item: `data_source("aws_ami")`.
  [[nodiscard]] SchemaItem data_source(std::string_view type) const noexcept {
    return find(SchemaKind::data_source, type);
  }

  /// Adds a provider. If it is already present, the newer version is kept. If the versions are
  /// equal or unknown, the schema with more resource types and data sources is kept, or else the
  /// first.
  template <class Self>
  Self add(this Self&& me, const ProviderSchema& provider) {
    detail::changeable<Schemas>(me).add_provider(provider);
    return me;
  }
  /// Adds every provider of `other`: `schemas.add(*load_schemas("google.json"))`.
  template <class Self>
  Self add(this Self&& me, const Schemas& other) {
    for (const ProviderSchema& provider : other.providers())
      detail::changeable<Schemas>(me).add_provider(provider);
    return me;
  }

  /// Records the version of the provider `source`, which Terraform does not print with the schemas.
  /// `check` then reports a configuration that requires a different version.
  ///
  ///     schemas.set_version("hashicorp/aws", "6.47.0");
  ///
  /// @throws Error if there is no such provider, or if `number` is not a version.
  template <class Self>
  Self set_version(this Self&& me, std::string_view source, std::string_view number) {
    detail::changeable<Schemas>(me).record_version(source, number);
    return me;
  }

  /// Saves the schemas in the packed format, which `load_packed` opens without parsing. Like
  /// `Document::save`, it replaces the file atomically and returns whether the file changed.
  ///
  ///     schemas.save_packed("aws.tfpp-schemas");
  ///
  /// @throws Error if the file cannot be written. An existing file is then unchanged.
  bool save_packed(const PathText& path) const;

 private:
  void add_provider(const ProviderSchema& provider);
  void record_version(std::string_view source, std::string_view number);
  [[nodiscard]] std::vector<ProviderSchema>::const_iterator position_of(
      std::string_view source) const;

  static bool supersedes(const ProviderSchema& a, const ProviderSchema& b);

  detail::Alive alive_{};
  std::vector<ProviderSchema> providers_{};
};

namespace detail {

/// Returns the schemas in an image. `root` is an object type with one item for each provider.
Schemas schemas_in(const std::shared_ptr<const void>& storage, SchemaRecord root);

Schemas schemas_in(std::vector<SchemaWord> image, SchemaWord root);

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/schema/schemas.ipp>
#endif
