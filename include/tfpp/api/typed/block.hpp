// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/typed/nested.hpp>
#include <tfpp/api/typed/reference.hpp>
#include <tfpp/blocks/action.hpp>
#include <tfpp/blocks/list_resource.hpp>
#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/resource.hpp>

#include <initializer_list>
#include <string_view>

/// The base classes of generated top-level blocks. They repeat the meta-arguments of the untyped
/// classes, which document them, so that a chain of calls keeps the generated type.
///
///     aws::Instance("web").count(2).ami("ami-1")  // count returns an aws::Instance&
namespace tfpp {
namespace typed {

/// A block that can have `count` or `for_each`.
template <class Derived, class Untyped>
class RepeatedBlock : public TypedBody<Derived, Untyped> {
 public:
  using TypedBody<Derived, Untyped>::TypedBody;

  /// Sets the number of instances; see `WithCountAndForEach::count`.
  Derived& count(const ValueView& instances,
                 Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::count(instances, where));
  }
  /// Creates an instance for each element of a map or set; see `WithCountAndForEach::for_each`.
  Derived& for_each(const ValueView& collection,
                    Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::for_each(collection, where));
  }
  /// Selects the provider configuration; see `WithProvider::provider`.
  template <ProviderLike P>
  Derived& provider(const P& configuration) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::provider(configuration));
  }
};

/// A block to whose instances the generated class `R` refers.
template <class Derived, class Untyped, class R>
class ReferableBlock : public RepeatedBlock<Derived, Untyped> {
 public:
  using RepeatedBlock<Derived, Untyped>::RepeatedBlock;

  /// A reference to one instance: `aws::Subnet::Reference(each::value).id()`.
  using Reference = R;

  /// Refers to one instance of a block that has `count` or `for_each`.
  ///
  ///     web[0].id()  // aws_instance.web[0].id
  [[nodiscard]] Reference operator[](const ValueView& key) const {
    return Reference(this->ref()[key]);
  }

  /// Refers to all instances.
  ///
  ///     web.splat().id()  // aws_instance.web[*].id; with for_each, values(aws_instance.web)[*].id
  [[nodiscard]] auto splat() const { return RefTo<Attributes<R>, 1>(Untyped::splat()); }
  using Untyped::splat;

  /// Declares dependencies that no reference shows; see `WithDependsOn::depends_on`.
  template <class... Objects>
  Derived& depends_on(const Objects&... objects) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::depends_on(objects...));
  }
  Derived& depends_on(std::initializer_list<ValueView> objects) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::depends_on(objects));
  }
};

/// A resource, data source or ephemeral resource.
template <class Derived, class Untyped, class R>
class ObjectBlock : public ReferableBlock<Derived, Untyped, R> {
 public:
  using ReferableBlock<Derived, Untyped, R>::ReferableBlock;

  /// Adds the `lifecycle` block; see `ProviderObject::lifecycle`.
  Derived& lifecycle(const Lifecycle& settings) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::lifecycle(settings));
  }
  /// @cond
  TFPP_MISTAKE("write lifecycle(Lifecycle().prevent_destroy(true))",
               Derived& lifecycle(std::initializer_list<MemberView>));
  /// @endcond
  /// Adds the connection settings for all provisioners; see `Resource::connection`.
  Derived& connection(const Connection& settings)
      TFPP_LIFETIMEBOUND requires std::same_as<Untyped, Resource> {
    return this->derived(Untyped::connection(settings));
  }
  /// Adds a provisioner, which runs after those added earlier; see `Resource::provisioner`.
  Derived& provisioner(const Provisioner& step)
      TFPP_LIFETIMEBOUND requires std::same_as<Untyped, Resource> {
    return this->derived(Untyped::provisioner(step));
  }
};

/// A call of a module.
template <class Derived, class Untyped, class R>
class ModuleBlock : public ReferableBlock<Derived, Untyped, R> {
 public:
  using ReferableBlock<Derived, Untyped, R>::ReferableBlock;

  /// Sets where Terraform finds the module; see `Module::source`.
  Derived& source(const ValueView& address,
                  Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::source(address, where));
  }
  /// Restricts the versions of a registry module; see `Module::version`.
  Derived& version(const ValueView& constraint,
                   Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::version(constraint, where));
  }
  /// Passes provider configurations to the module; see `Module::providers`.
  Derived& providers(std::initializer_list<ProviderMapping> mappings) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::providers(mappings));
  }
  /// Passes the configuration `in_caller` to the module as `in_child`; see `Module::provider`.
  template <ProviderLike P>
  Derived& provider(std::string_view in_child, const P& in_caller) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::provider(in_child, in_caller));
  }
};

/// A `list` block.
template <class Derived, class Untyped>
class QueryBlock : public RepeatedBlock<Derived, Untyped> {
 public:
  using RepeatedBlock<Derived, Untyped>::RepeatedBlock;

  /// Sets whether the results contain whole resources; see `ListResource::include_resource`.
  Derived& include_resource(const ValueView& on,
                            Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::include_resource(on, where));
  }
  /// Sets the maximum number of results; see `ListResource::limit`.
  Derived& limit(const ValueView& results,
                 Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::limit(results, where));
  }
};

/// A provider configuration.
template <class Derived, class Untyped>
class ProviderBlock : public TypedBody<Derived, Untyped> {
 public:
  using TypedBody<Derived, Untyped>::TypedBody;

  /// Names an additional configuration of the provider; see `Provider::alias`.
  Derived& alias(std::string_view name) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::alias(name));
  }
  /// Creates a configuration for each element (OpenTofu only); see `Provider::for_each`.
  Derived& for_each(const ValueView& collection,
                    Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::for_each(collection, where));
  }
};

}  // namespace typed

/// Stands for a block of the generated class `Block` that is added elsewhere, such as in another
/// file, and gives typed references to it. `check` reports it if the module has no such block.
///
///     const auto vpc = declared<aws::Vpc>("main");  // vpc.id() is aws_vpc.main.id
///
/// The result has no arguments, so do not add it to a document.
/// @throws Error if `name` is not a valid name for a block.
template <class Block>
[[nodiscard]] Block declared(std::string_view name) {
  return Block(typed::Blank(), name);
}

}  // namespace tfpp
