// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/resource.hpp>

#include <initializer_list>
#include <source_location>
#include <string_view>

/// The `list` block of query files.
namespace tfpp {

/// A `list` block, which queries a provider for existing objects. It belongs in a `QueryFile`
/// (Terraform 1.14).
///
///     ListResource("aws_instance", "all").provider(west)
///     // "list": {"aws_instance": {"all": {"provider": "aws.west"}}}
///
/// @see https://developer.hashicorp.com/terraform/language/block/tfquery/list
class ListResource : public FluentBody<ListResource>,
                     public WithCountAndForEach<ListResource>,
                     public WithProvider<ListResource> {
 public:
  /// @throws Error if `type` or `name` is not an identifier.
  ListResource(std::string_view type, std::string_view name,
               const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::list_block, "list", detail::TypeAndName(type, name), where) {}

  /// Sets whether the results include all attributes of each object or only its identity.
  ///
  ///     .include_resource(true)  // "include_resource": true
  ListResource& include_resource(const ValueView& on,
                                 std::source_location where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return set("include_resource", on, where);
  }

  /// Sets the maximum number of results.
  ///
  ///     .limit(10)  // "limit": 10
  ListResource& limit(const ValueView& count,
                      std::source_location where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return set("limit", count, where);
  }

  /// Adds the `config` block, which holds the provider-defined search criteria.
  ///
  ///     .config({{"region", "us-west-2"}})  // "config": {"region": "us-west-2"}
  ///
  /// @throws Error if there is already a `config` block.
  ListResource& config(std::initializer_list<MemberView> arguments,
                       const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("config", arguments, where);
  }
  ListResource& config(const Body& body, const std::source_location& where =
                                             std::source_location::current()) TFPP_LIFETIMEBOUND {
    return block("config", body, where);
  }
  template <detail::BodySource X>
  ListResource& config(const X& body, const std::source_location& where =
                                          std::source_location::current()) TFPP_LIFETIMEBOUND {
    return block("config", body, where);
  }

  /// Returns a reference to this query.
  ///
  ///     all.ref()          // list.aws_instance.all
  ///     all.attr("data")   // list.aws_instance.all.data
  ///     all[0]             // list.aws_instance.all[0]
  [[nodiscard]] Expr ref() const {
    return detail::reference("list", {referred_label(0), referred_label(1)});
  }
  /// Returns a reference to an attribute of this query, such as `data`.
  [[nodiscard]] Expr attr(std::string_view name) const { return ref().attr(name); }
  /// Returns a reference to one instance of a query that uses `count` or `for_each`.
  [[nodiscard]] Expr operator[](const ValueView& key) const { return ref()[key]; }
};

}  // namespace tfpp
