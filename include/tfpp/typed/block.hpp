// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/action.hpp>
#include <tfpp/blocks/list_resource.hpp>
#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/typed/nested.hpp>
#include <tfpp/typed/reference.hpp>

#include <initializer_list>
#include <string_view>
#include <utility>

/// The base classes of generated top-level blocks. They repeat the meta-arguments of the untyped
/// classes, which document them, so that a chain of calls keeps the generated type.
namespace tfpp {
inline namespace v1 {
namespace typed {

/// A block that can have `count` or `for_each`.
template <class Derived, class Untyped>
class RepeatedBlock : public TypedBody<Derived, Untyped> {
 public:
  using TypedBody<Derived, Untyped>::TypedBody;

  Derived& count(const ValueView& instances,
                 Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::count(instances, where));
  }
  Derived& for_each(const ValueView& collection,
                    Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::for_each(collection, where));
  }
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
  [[nodiscard]] auto splat() const {
    const bool is_map = this->find_value("for_each") != nullptr;
    return RefTo<Attributes<R>, 1>((is_map ? Expr(fn::values(this->ref())) : this->ref()).splat());
  }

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

  Derived& lifecycle(const Lifecycle& settings) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::lifecycle(settings));
  }
  Derived& connection(const Connection& settings)
      TFPP_LIFETIMEBOUND requires std::same_as<Untyped, Resource> {
    return this->derived(Untyped::connection(settings));
  }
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

  Derived& source(const ValueView& address,
                  Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::source(address, where));
  }
  Derived& version(const ValueView& constraint,
                   Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::version(constraint, where));
  }
  Derived& providers(std::initializer_list<ProviderMapping> mappings) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::providers(mappings));
  }
};

/// A `list` block.
template <class Derived, class Untyped>
class QueryBlock : public RepeatedBlock<Derived, Untyped> {
 public:
  using RepeatedBlock<Derived, Untyped>::RepeatedBlock;

  Derived& include_resource(const ValueView& on,
                            Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::include_resource(on, where));
  }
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

  Derived& alias(std::string_view name) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::alias(name));
  }
  Derived& for_each(const ValueView& collection,
                    Location where = Location::current()) TFPP_LIFETIMEBOUND {
    return this->derived(Untyped::for_each(collection, where));
  }
};

}  // namespace typed
}  // namespace v1
}  // namespace tfpp
