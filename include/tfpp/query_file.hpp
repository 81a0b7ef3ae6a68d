// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/block.hpp>
#include <tfpp/blocks/list_resource.hpp>
#include <tfpp/blocks/locals.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/variable.hpp>
#include <tfpp/document.hpp>

#include <concepts>
#include <type_traits>

/// Query files, which tell `terraform query` which existing objects to list.
namespace tfpp {

/// A block class that is allowed in query files.
template <class B>
concept QueryFileBlock =
    std::derived_from<B, ListResource> || std::derived_from<B, Provider> ||
    std::derived_from<B, Variable> || std::derived_from<B, Locals> || std::derived_from<B, Block>;

/// A query file for `terraform query` (Terraform 1.14). Not included by <tfpp/tfpp.hpp>.
///
///     QueryFile queries;
///     queries.add(ListResource("aws_instance", "all").provider(west));
///     queries.save("all.tfquery.json");
///
/// @see https://developer.hashicorp.com/terraform/language/files/tfquery
class QueryFile : public Document {
 public:
  QueryFile() : Document(FileKind::query) {}

  /// Like `Document::add`, but does not compile for blocks that are not allowed in query files.
  template <class Self, class... Blocks>
    requires(sizeof...(Blocks) > 0 && (QueryFileBlock<std::remove_cvref_t<Blocks>> && ...))
  Self add(this Self&& me, Blocks&&... blocks) {
    detail::changeable<Document>(me).add(blocks...);
    return me;
  }

  /// @cond
  TFPP_USAGE("expected add(blocks...) with the blocks of a query file, such as a ListResource")
  void add(...) const TFPP_REFUSED;
  /// @endcond
};

}  // namespace tfpp
