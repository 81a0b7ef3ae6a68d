// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/features/testing/expectation.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/document/view/object_pattern.hpp>

#include <concepts>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::testing {

/// Selects the blocks that a predicate examines, by type and name.
///
///     count_is(doc, resources("aws_subnet"), 3)
///     none(doc, resources("aws_*.web*"), with("user_data"))
///
/// A name is an address with or without its prefix (`data.aws_ami.x`, `aws_ami.x`), or just its
/// first label (`aws_ami`). In each part, `*` matches any string and `?` matches one byte, so
/// write `*.*legacy*` for a word in a resource's name. A name has no module path: in a directory,
/// it selects in the called modules too.
///
/// `none` and a count of 0 cannot tell if the name looks misspelled. A `*` before the type turns
/// that off: `resources("*acme_rules")`.
class Selector {
 public:
  /// Selects the blocks that match `name`. Prefer functions such as `resources` and `blocks`.
  /// @param type the block type: `resource`, `moved`
  /// @param noun the term used in messages
  Selector(std::string_view type, std::string_view noun, std::string_view name);

  /// Returns a selector for only those types whose schemas have this attribute or nested block.
  ///
  ///     all(doc, resources("aws_*").having("tags"), with("tags.Owner"))
  [[nodiscard]] Selector having(std::string_view attribute) const;
  /// Returns a selector for only the subject's own blocks, and not those of the modules that it
  /// calls. Without it, a predicate cannot tell if it lacks the files of a called module,
  /// unless it is about an exact address that the subject declares.
  ///
  ///     all(doc, resources("aws_*").without_modules(), with("tags.Owner"))
  [[nodiscard]] Selector without_modules() const;
  /// Returns a selector for only those objects that meet all of `expected`. If that cannot be told
  /// of an object, a verdict that depends on it cannot tell.
  ///
  ///     all(doc, resources("aws_db_instance").where(with("tags.Env", "prod")), with("multi_az", true))
  template <std::same_as<Expectation>... Expectations>
  [[nodiscard]] Selector where(const Expectations&... expected) const {
    Selector out = *this;
    (out.conditions_.push_back(expected), ...);
    return out;
  }

  /// Describes the selection for messages: `resource "aws_subnet"`.
  [[nodiscard]] std::string description() const;

 private:
  friend struct detail::Access;

  /// Returns the arguments of `where`.
  [[nodiscard]] const std::vector<Expectation>& conditions() const noexcept TFPP_LIFETIMEBOUND {
    return conditions_;
  }
  /// Returns the argument of `having`, or an empty string.
  [[nodiscard]] const std::string& attribute() const noexcept TFPP_LIFETIMEBOUND {
    return attribute_;
  }
  [[nodiscard]] const detail::ObjectPattern& pattern() const noexcept TFPP_LIFETIMEBOUND {
    return pattern_;
  }
  /// Returns the patterns for the labels.
  [[nodiscard]] const std::vector<std::string>& parts() const noexcept TFPP_LIFETIMEBOUND {
    return pattern_.parts();
  }
  /// Returns whether it selects a block of its type with these labels.
  [[nodiscard]] bool selects(const std::vector<std::string_view>& labels) const;
  /// Returns whether it selects a resource or module call. `kind` is a resource's type.
  [[nodiscard]] bool selects(std::string_view block_type, std::string_view kind,
                             std::string_view name) const;
  /// Returns whether it comes from `without_modules`.
  [[nodiscard]] bool skips_modules() const noexcept { return skips_modules_; }
  /// Returns the block type, such as `resource`.
  [[nodiscard]] const std::string& block_type() const noexcept TFPP_LIFETIMEBOUND {
    return pattern_.type();
  }
  /// Returns why it can never select anything, or an empty string.
  [[nodiscard]] std::string problem() const;
  /// Returns the name without its address prefix.
  [[nodiscard]] std::string wanted() const;

  detail::ObjectPattern pattern_;
  std::string noun_;
  std::string name_;
  std::string attribute_{};
  std::vector<Expectation> conditions_{};
  bool skips_modules_ = false;
};

/// @name Selectors for each block type. See `Selector` for the syntax of `name`.
/// @{

/// Selects managed resources by type, or by type and name.
///
///     resources("aws_instance.web*")
[[nodiscard]] inline Selector resources(std::string_view name = "*") {
  return {"resource", "resource", name};
}
/// Selects the resources of a generated class, by name.
///
///     resources<aws::SecurityGroup>()
template <detail::GeneratedFrom<Resource> B>
[[nodiscard]] Selector resources(std::string_view name = "*") {
  return resources(detail::joined({B::tfpp_type, ".", name}));
}
/// Selects data sources by type, or by type and name.
///
///     data_sources("aws_ami")
[[nodiscard]] inline Selector data_sources(std::string_view name = "*") {
  return {"data", "data source", name};
}
/// Selects the data sources of a generated class, by name.
template <detail::GeneratedFrom<Data> B>
[[nodiscard]] Selector data_sources(std::string_view name = "*") {
  return data_sources(detail::joined({B::tfpp_type, ".", name}));
}
/// Selects ephemeral resources by type, or by type and name.
///
///     ephemerals("random_password.db")
[[nodiscard]] inline Selector ephemerals(std::string_view name = "*") {
  return {"ephemeral", "ephemeral resource", name};
}
/// Selects the ephemeral resources of a generated class, by name.
template <detail::GeneratedFrom<Ephemeral> B>
[[nodiscard]] Selector ephemerals(std::string_view name = "*") {
  return ephemerals(detail::joined({B::tfpp_type, ".", name}));
}
/// Selects input variables by name.
///
///     all(doc, variables(), with("description"))
[[nodiscard]] inline Selector variables(std::string_view name = "*") {
  return {"variable", "variable", name};
}
/// Selects outputs by name.
///
///     all(doc, outputs("*_password"), with("sensitive", true))
[[nodiscard]] inline Selector outputs(std::string_view name = "*") {
  return {"output", "output", name};
}
/// Selects module calls by name.
///
///     has(doc, modules("vpc"), with("source", "./vpc"))
[[nodiscard]] inline Selector modules(std::string_view name = "*") {
  return {"module", "module", name};
}
/// Selects provider configurations: `aws` for any alias, `aws.west` for one alias, and
/// `provider.aws` for the default configuration.
///
///     has(doc, providers("aws.west"), with("region", "us-west-2"))
[[nodiscard]] inline Selector providers(std::string_view name = "*") {
  return {"provider", "provider configuration", name};
}
/// Selects local values. Paths start inside the value; the empty path is the value itself.
///
///     has(doc, locals("tags"), with("Owner", "ops"))
[[nodiscard]] inline Selector locals(std::string_view name = "*") {
  return {"local", "local value", name};
}
/// Selects blocks of any type.
///
///     blocks("moved")
///     blocks("check", "health")
[[nodiscard]] Selector blocks(std::string_view type, std::string_view name = "*");
/// @}

}  // namespace tfpp::testing

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/selector.ipp>
#endif
