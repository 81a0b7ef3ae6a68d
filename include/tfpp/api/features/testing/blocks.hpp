// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/expectation.hpp>
#include <tfpp/api/features/testing/selector.hpp>
#include <tfpp/api/features/testing/subject.hpp>

#include <concepts>
#include <cstddef>
#include <initializer_list>
#include <string_view>

/// Predicates about blocks. Each takes any number of expectations, and a block matches if it meets
/// all of them. A predicate whose result depends on the value of an expression, or on what a
/// `dynamic` block generates, fails and says that it cannot tell. The first predicate about a
/// document is linear in its size; later ones read only the blocks that they can select.
///
/// In a directory, resources, data sources, ephemeral resources and actions are also selected in
/// the local and installed modules that it calls. Module calls and providers are selected in its
/// local modules. A result that depends on such a module cannot tell if its files are missing.
namespace tfpp {

namespace detail {
/// The implementation of the predicates below.
testing::Verdict judge_blocks(const testing::Subject& subject, const testing::Selector& selector,
                              Quantifier quantifier, std::size_t count,
                              std::initializer_list<testing::Expectation> expected);
}  // namespace detail

namespace testing {

/// Passes if `selector` finds at least one block in `subject` that matches all of `expected`. The
/// failure message names the closest block and every path where it differs. If no block is
/// selected, it suggests similar names.
///
///     BOOST_TEST(has(doc, resources("aws_instance"), with("instance_type", "t3.micro")));
///     // aws_instance.web (main.cpp:7) does not match:
///     //   instance_type: expected "t3.micro", found "m5.large"
template <std::same_as<Expectation>... Expectations>
Verdict has(const Subject& subject, const Selector& selector, const Expectations&... expected) {
  return detail::judge_blocks(subject, selector, detail::Quantifier::some, 0, {expected...});
}

/// @name Shorthands for `has`
/// `name` is a type, an address or a pattern; see `Selector`.
///
///     BOOST_TEST(has_resource(doc, "aws_*.web*", with("ami")));
///     BOOST_TEST(has_variable(doc, "env", with("default", "dev")));
///     BOOST_TEST(has_provider(doc, "aws.west"));
///
/// @{

/// Passes if `subject` has a managed resource that matches `name` and `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict has_resource(const Subject& subject, std::string_view name,
                     const Expectations&... expected) {
  return has(subject, resources(name), expected...);
}
/// Passes if `subject` has a data source that matches `name` and `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict has_data_source(const Subject& subject, std::string_view name,
                        const Expectations&... expected) {
  return has(subject, data_sources(name), expected...);
}
/// Passes if `subject` has an output that matches `name` and `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict has_output(const Subject& subject, std::string_view name, const Expectations&... expected) {
  return has(subject, outputs(name), expected...);
}
/// Passes if `subject` has a variable that matches `name` and `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict has_variable(const Subject& subject, std::string_view name,
                     const Expectations&... expected) {
  return has(subject, variables(name), expected...);
}
/// Passes if `subject` has a module call that matches `name` and `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict has_module(const Subject& subject, std::string_view name, const Expectations&... expected) {
  return has(subject, modules(name), expected...);
}
/// Passes if `subject` has a provider configuration that matches `name` and `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict has_provider(const Subject& subject, std::string_view name,
                     const Expectations&... expected) {
  return has(subject, providers(name), expected...);
}
/// @}

/// @name Shorthands for generated classes
/// The class supplies the type, so `name` is only the block's name or a pattern.
///
///     BOOST_TEST(has_resource<aws::Instance>(doc, "web", with(aws::Instance::names::ami, "ami-1")));
///
/// @{
template <detail::GeneratedFrom<Resource> B, std::same_as<Expectation>... Expectations>
Verdict has_resource(const Subject& subject, std::string_view name,
                     const Expectations&... expected) {
  return has(subject, resources<B>(name), expected...);
}
template <detail::GeneratedFrom<Data> B, std::same_as<Expectation>... Expectations>
Verdict has_data_source(const Subject& subject, std::string_view name,
                        const Expectations&... expected) {
  return has(subject, data_sources<B>(name), expected...);
}
/// @}

/// Passes if `selector` finds exactly `count` blocks in `subject` that match all of `expected`.
///
///     BOOST_TEST(count_is(doc, resources("aws_subnet"), 3));
template <std::same_as<Expectation>... Expectations>
Verdict count_is(const Subject& subject, const Selector& selector, std::size_t count,
                 const Expectations&... expected) {
  return detail::judge_blocks(subject, selector, detail::Quantifier::exactly, count, {expected...});
}

/// Passes if every block that `selector` finds in `subject` matches all of `expected`. Fails if no
/// block is selected, so that a misspelled selector cannot pass.
///
///     BOOST_TEST(all(doc, resources(), with("tags.Owner")));
template <std::same_as<Expectation>... Expectations>
Verdict all(const Subject& subject, const Selector& selector, const Expectations&... expected) {
  return detail::judge_blocks(subject, selector, detail::Quantifier::all, 0, {expected...});
}

/// Passes if `selector` finds no block in `subject` that matches all of `expected`.
///
///     BOOST_TEST(none(doc, resources("aws_security_group_rule"), with("type", "ingress")));
template <std::same_as<Expectation>... Expectations>
Verdict none(const Subject& subject, const Selector& selector, const Expectations&... expected) {
  return detail::judge_blocks(subject, selector, detail::Quantifier::none, 0, {expected...});
}

}  // namespace testing
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/blocks.ipp>
#endif
