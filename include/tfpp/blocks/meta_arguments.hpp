// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/functions.hpp>
#include <tfpp/body.hpp>
#include <tfpp/impl/language/syntax/address/traversal.hpp>

#include <initializer_list>
#include <string>
#include <string_view>

/// Mixins for the meta-arguments that several block types share.
namespace tfpp {

/// A reference to a provider configuration, for the `provider` and `providers` meta-arguments.
///
///     ProviderReference("aws", "west").text()  // aws.west
class ProviderReference {
 public:
  /// @param local_name The local name of the provider.
  /// @param alias The alias of the configuration, or empty for the default configuration.
  explicit ProviderReference(std::string_view local_name, std::string_view alias = {});
  /// Returns the reference in native syntax: `aws` or `aws.west`.
  [[nodiscard]] std::string_view text() const noexcept TFPP_LIFETIMEBOUND { return text_; }

  /// Returns a reference to one instance of a configuration that uses `for_each` (OpenTofu 1.9;
  /// 1.11 in JSON).
  ///
  ///     ProviderReference("aws", "by_region")[each::key]  // aws.by_region[each.key]
  [[nodiscard]] ProviderReference operator[](const ValueView& key) const;

 private:
  std::string text_;
};

/// A type that identifies a provider configuration, such as `Provider` or `ProviderReference`.
template <class T>
concept ProviderLike = std::same_as<T, ProviderReference> || requires(const T& t) {
  { t.ref() } -> std::same_as<ProviderReference>;
};

namespace detail {

template <ProviderLike T>
ProviderReference provider_reference(const T& provider) {
  if constexpr (std::same_as<T, ProviderReference>) {
    return provider;
  } else {
    return provider.ref();
  }
}

/// Returns the splat over all instances of `block`, to which `reference` refers. With `for_each`
/// they form a map, which `[*]` would treat as a single object.
inline Expr all_instances(const BodyStore& block, const Expr& reference) {
  return (block.find_value("for_each") ? Expr(fn::values(reference)) : reference).splat();
}

}  // namespace detail

/// Adds `count` and `for_each`, which create multiple instances of a block.
///
/// @see https://developer.hashicorp.com/terraform/language/meta-arguments/count
/// @see https://developer.hashicorp.com/terraform/language/meta-arguments/for_each
class WithCountAndForEach {
 public:
  /// Sets the number of instances to a number or a numeric expression.
  ///
  ///     .count(3)  // "count": 3
  ///
  /// @throws Error if `for_each` is set.
  template <class Self>
  Self count(this Self&& me, const ValueView& instances,
             std::source_location where = std::source_location::current()) {
    detail::changeable(me).set("count", instances, where);
    return me;
  }

  /// Creates one instance per element of a map, an object or a set of strings. Terraform rejects
  /// lists here, so a list or C++ range is converted to a set of strings. `set("for_each", ...)`
  /// does the same.
  ///
  ///     .for_each(List{"a", "b"})  // "for_each": "${toset([\"a\", \"b\"])}"
  ///
  /// @throws Error if `count` is set, or if a list contains null, a list or an object.
  template <class Self>
  Self for_each(this Self&& me, const ValueView& collection,
                std::source_location where = std::source_location::current()) {
    detail::changeable(me).set("for_each", collection, where);
    return me;
  }
};

/// Adds `depends_on`, which declares dependencies that Terraform cannot infer from references.
///
/// @see https://developer.hashicorp.com/terraform/language/meta-arguments/depends_on
class WithDependsOn {
 public:
  /// Appends dependencies, given as blocks or as references such as
  /// `resource("aws_instance", "web")`.
  ///
  ///     .depends_on(web, db)  // "depends_on": ["aws_instance.web", "aws_db_instance.db"]
  ///
  /// @throws Error if an argument does not refer to a whole object, as in `web.attr("id")`.
  template <class Self, class... Objects>
    requires(sizeof...(Objects) > 0)
  Self depends_on(this Self&& me, const Objects&... objects) {
    detail::changeable(me).add_to_list("depends_on", {ValueView(objects)...}, &check);
    return me;
  }
  /// Like the overload above, but takes a braced list: `.depends_on({web, db})`.
  template <class Self>
  Self depends_on(this Self&& me, std::initializer_list<ValueView> objects) {
    detail::changeable(me).add_to_list("depends_on", objects, &check);
    return me;
  }

  /// @cond
  TFPP_USAGE("expected depends_on(objects...)")
  void depends_on(...) const TFPP_REFUSED;
  /// @endcond

 private:
  static void check(std::string_view reference) {
    if (detail::is_whole_object(reference)) return;
    detail::fail({"expected whole objects, such as aws_instance.web, not ", reference});
  }
};

/// Adds `provider`, which selects the provider configuration that manages the object.
///
/// @see https://developer.hashicorp.com/terraform/language/meta-arguments/resource-provider
class WithProvider {
 public:
  /// Selects a provider configuration other than the default.
  ///
  ///     .provider(west)                              // "provider": "aws.west"
  ///     .provider(ProviderReference("aws", "east"))  // "provider": "aws.east"
  template <class Self, ProviderLike P>
  Self provider(this Self&& me, const P& provider) {
    detail::changeable(me).set("provider", detail::provider_reference(provider).text());
    return me;
  }

  /// @cond
  TFPP_USAGE("expected provider(configuration) with a Provider or a ProviderReference")
  void provider(...) const TFPP_REFUSED;
  /// @endcond
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/blocks/meta_arguments.ipp>
#endif
