// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/typed/nested.hpp>
#include <tfpp/api/document/typed/reference.hpp>
#include <tfpp/blocks/action.hpp>
#include <tfpp/blocks/list_resource.hpp>
#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/provider.hpp>

#include <string_view>

/// The base classes of generated top-level blocks. A chain of calls keeps the generated type.
///
///     aws::Instance("web").count(2).ami("ami-1")  // count returns an aws::Instance&
namespace tfpp {
namespace typed {

/// A block to whose instances the generated class `R` refers.
template <class Derived, class Untyped, class R>
class ObjectBlock : public TypedBody<Derived, Untyped> {
 public:
  using TypedBody<Derived, Untyped>::TypedBody;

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
};

/// The base of a module call.
template <class Derived, class Untyped, class R>
using ModuleBlock = ObjectBlock<Derived, Untyped, R>;
/// The base of an action.
template <class Derived, class Untyped>
using RepeatedBlock = TypedBody<Derived, Untyped>;
/// The base of a list resource.
template <class Derived, class Untyped>
using QueryBlock = TypedBody<Derived, Untyped>;
/// The base of a provider configuration.
template <class Derived, class Untyped>
using ProviderBlock = TypedBody<Derived, Untyped>;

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
