// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/load/json_value.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/alive.hpp>

#include <concepts>
#include <cstdint>
#include <functional>
#include <source_location>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {

class EvaluatedValue;

/// What a mock that computes is told about one instance of a resource or a data source.
struct MockedInstance {
  /// `module.site.aws_s3_bucket.logs["eu"]`
  std::string address{};
  /// `aws_s3_bucket`
  std::string type{};
  /// The evaluated arguments and nested blocks. It omits those that are unknown or not set.
  JsonValue arguments{};
  /// Has the shape of `arguments`, with `true` for each unknown part.
  JsonValue unknown{};
};

namespace detail {

/// One mock, as it was given.
struct Mock {
  enum class Kind : std::uint8_t { resource, data, module, function };
  /// A call of `Mocks`, or else a block: `mock_resource` or `mock_data`, or an override in that
  /// place. Each of those replaces the ones before it.
  enum class Origin : std::uint8_t { call, defaults, provider, file, run };
  Kind kind = Kind::resource;
  std::string pattern{};
  Value values = nullptr;
  /// The list of arguments that a function must be called with, or null for any.
  Value arguments = nullptr;
  std::source_location where{};
  /// The `mock_provider` block that it comes from, such as `aws` or `aws.eu`.
  std::string provider{};
  Origin origin = Origin::call;
  /// False for a resource with `override_during = apply`.
  bool applies_to_plan = true;
  /// Whether it comes from a block that the program did not build.
  bool is_from_loaded_block = false;
  /// Whether it has an `override_during`.
  bool is_timed = false;
  /// Computes the values for each instance, in place of `values`.
  std::function<Object(const MockedInstance&)> callable{};
  /// Does that for a mock that tfpp ships. It also gets the reads that wait for the apply, for
  /// which it must return only unknown values. Its warnings and the text of its `Error` are
  /// sentences.
  EvaluatedValue (*shipped)(const EvaluatedValue& arguments, bool waits,
                            std::vector<std::string>& warnings) = nullptr;
  /// Whether it may match nothing.
  bool is_optional = false;
};

/// The other things that test files and their runs set, in order.
struct TestSettings {
  struct Entry {
    std::string name{};
    Value value = nullptr;
    bool is_of_run = false;
  };
  std::vector<Entry> variables{};
  /// The file's `variable` blocks, each as an object with its `type` and `default`.
  std::vector<Entry> declarations{};
  /// The members of a run's `providers`.
  std::vector<Entry> providers{};
  /// The file's provider configurations. The value says whether it is a mock.
  std::vector<Entry> configurations{};
  /// The `source` of a run's module, and its `plan_options` that select objects.
  std::vector<Entry> choices{};
  /// The mock providers that have a `source`, and whether the user has added such a file.
  std::vector<std::string> unread_sources{};
  bool has_mock_file = false;
  bool has_test_file = false;
  /// The directory of a test file that was loaded, with a final `/`.
  std::string folder{};
  /// Whether a run has `command = plan`.
  bool only_plans = false;
};

}  // namespace detail

/// Values that `plan_offline` uses where Terraform would ask a provider or read a module.
///
///     Mocks mocks;
///     mocks.data("data.aws_availability_zones.all", {{"names", List{"a", "b"}}})
///         .resource("aws_vpc.*", {{"id", "vpc-1"}});
///     const Plan plan = plan_offline(doc, {.mocks = mocks});
///
/// A pattern is a type, or an address with or without each of its instance keys. `*` matches any
/// string. For each attribute, the most specific mock wins: an address, or else the longest
/// pattern, and the later of equals. Values may call functions, but must not have references.
///
/// The plan fails if a mock that is not `optional` matches nothing, or if a mock does not fit the
/// schema or the module's outputs. A pattern such as `aws_*` skips the types that lack an
/// attribute.
/// @see https://developer.hashicorp.com/terraform/language/tests/mocking
class Mocks {
 public:
  // Defined apart, because every call of `plan_offline` would compile them.
  Mocks() noexcept;
  Mocks(const Mocks& other);
  Mocks(Mocks&& other) noexcept;
  Mocks& operator=(const Mocks& other);
  Mocks& operator=(Mocks&& other) noexcept;
  ~Mocks();

  /// Gives values to the computed attributes of data sources. A configured argument wins.
  ///
  ///     .data("aws_region", {{"name", "eu-west-1"}})
  ///
  /// @param pattern the data sources
  /// @param attributes their values, by name
  template <class Self>
  Self data(this Self&& me, std::string_view pattern, const Object& attributes,
            std::source_location where = std::source_location::current()) {
    detail::changeable<Mocks>(me).add_mock(
        {detail::Mock::Kind::data, std::string(pattern), attributes, nullptr, where});
    return me;
  }

  /// Gives values to the computed attributes of resources. A configured argument wins.
  ///
  ///     .resource("aws_subnet.private[0]", {{"id", "subnet-0"}})
  ///
  /// @param pattern the resources
  /// @param attributes their values, by name
  template <class Self>
  Self resource(this Self&& me, std::string_view pattern, const Object& attributes,
                std::source_location where = std::source_location::current()) {
    detail::changeable<Mocks>(me).add_mock(
        {detail::Mock::Kind::resource, std::string(pattern), attributes, nullptr, where});
    return me;
  }

  /// Computes the attributes of each data source that is read during the plan. If `compute` throws,
  /// the plan fails and names this line. It may be called more than once for an instance.
  ///
  ///     .data("aws_iam_role", [](const MockedInstance& role) {
  ///       return Object{{"arn", "role/" + role.arguments["name"].as<std::string>()}};
  ///     })
  template <class Self, std::invocable<const MockedInstance&> F>
  Self data(this Self&& me, std::string_view pattern, F compute,
            std::source_location where = std::source_location::current()) {
    detail::changeable<Mocks>(me).add_mock({.kind = detail::Mock::Kind::data,
                                            .pattern = std::string(pattern),
                                            .where = where,
                                            .callable = std::move(compute)});
    return me;
  }

  /// Calls `compute` for the attributes of each resource that `pattern` selects, as `data` does.
  /// In the result of either, `self.NAME` is that argument of the instance, or else a string that
  /// stays unknown. So a mock can give only what is certain, such as the start of an ARN.
  ///
  ///     .resource("aws_*", [](const MockedInstance&) { return Object{{"arn", tmpl("arn:{}", expr("self.arn"))}}; })
  template <class Self, std::invocable<const MockedInstance&> F>
  Self resource(this Self&& me, std::string_view pattern, F compute,
                std::source_location where = std::source_location::current()) {
    detail::changeable<Mocks>(me).add_mock(
        {.pattern = std::string(pattern), .where = where, .callable = std::move(compute)});
    return me;
  }

  /// Replaces module calls with outputs. Nothing in such a module is planned, so it needs no
  /// source. Its other outputs are unknown.
  ///
  ///     .module("module.db", {{"port", 5432}})
  ///
  /// @param pattern the module calls
  /// @param outputs their values, by name
  template <class Self>
  Self module(this Self&& me, std::string_view pattern, const Object& outputs,
              std::source_location where = std::source_location::current()) {
    detail::changeable<Mocks>(me).add_mock(
        {detail::Mock::Kind::module, std::string(pattern), outputs, nullptr, where});
    return me;
  }

  /// Gives a provider's function one result for all arguments.
  ///
  ///     .function("provider::aws::arn_parse", {{"region", "eu-west-1"}})
  ///
  /// @param name `provider::`, the local name of the provider, `::` and the function
  /// @param result what each call returns
  template <class Self>
  Self function(this Self&& me, std::string_view name, const ValueView& result,
                std::source_location where = std::source_location::current()) {
    detail::changeable<Mocks>(me).add_mock(
        {detail::Mock::Kind::function, std::string(name), Value(result), nullptr, where});
    return me;
  }

  /// Gives a provider's function a result for these arguments.
  ///
  ///     .function("provider::aws::trim_iam_role_path", List{"a/b"}, "b")
  ///
  /// @param name as above
  /// @param arguments those of the calls that get the result
  /// @param result what these calls return
  template <class Self>
  Self function(this Self&& me, std::string_view name, const List<>& arguments,
                const ValueView& result,
                std::source_location where = std::source_location::current()) {
    detail::changeable<Mocks>(me).add_mock(
        {detail::Mock::Kind::function, std::string(name), Value(result), arguments, where});
    return me;
  }

  /// Lets the mock that was added last match nothing, so that one set of mocks serves many roots.
  ///
  ///     .data("aws_caller_identity", {{"account_id", "123456789012"}}).optional()
  ///
  /// @throws Error if there is no mock yet.
  template <class Self>
  Self optional(this Self&& me) {
    detail::changeable<Mocks>(me).make_last_optional();
    return me;
  }

  /// Adds a `MockProvider`, `MockResource`, `MockData`, `OverrideResource`, `OverrideData` or
  /// `OverrideModule` block, or the overrides, variables and providers of a `Run`. The values are
  /// known in the plan, except those of resources with `override_during = apply`. If instances
  /// depend on such a value without `override_during`, the plan warns, because Terraform's test
  /// command refuses that. The `source` of a provider is not read.
  ///
  ///     .add(OverrideResource(web).values({{"id", "i-1"}}))
  ///
  /// @throws Error for any other block.
  template <class Self>
  Self add(this Self&& me, const BlockView& block) {
    detail::changeable<Mocks>(me).add_block(block);
    return me;
  }

  /// Adds the mocks, overrides and variables of a `MockFile` or a `TestFile`, apart from those in
  /// `run` blocks.
  ///
  ///     .add(load_file("aws.tfmock.hcl").value())
  ///
  /// @throws Error for any other kind of document, or one that was loaded with errors.
  template <class Self>
  Self add(this Self&& me, const Document& file) {
    detail::changeable<Mocks>(me).add_file(file);
    return me;
  }

  /// @cond
  TFPP_USAGE("expected data(pattern, attributes) or data(pattern, function)")
  void data(...) const TFPP_REFUSED;
  TFPP_USAGE("expected resource(pattern, attributes) or resource(pattern, function)")
  void resource(...) const TFPP_REFUSED;
  /// @endcond

 private:
  friend struct detail::Access;
  void add_block(const BlockView& block);
  void add_file(const Document& file);
  void make_last_optional();

  /// Adds a mock that computes.
  void add_mock(detail::Mock mock);
  /// Returns the mocks in the order in which they were added.
  [[nodiscard]] const std::vector<detail::Mock>& all() const TFPP_LIFETIMEBOUND {
    alive_.check();
    return all_;
  }
  [[nodiscard]] const detail::TestSettings& settings() const TFPP_LIFETIMEBOUND {
    alive_.check();
    return settings_;
  }

  detail::Alive alive_{};
  std::vector<detail::Mock> all_{};
  detail::TestSettings settings_{};
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/plans/mocks.ipp>
#endif
