// SPDX-License-Identifier: BSL-1.0
// Runs a guard through the library, on each of the six forms of one configuration.
#pragma once

#include "guard.hpp"
#include "guard_doubts.hpp"
#include "support/scratch_directory.hpp"
#include <tfpp/load_directory.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>

#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace laws_guards_tests {

namespace testing = tfpp::testing;

inline tfpp::Value value_of(const json::value& value) {
  if (value.is_null()) return nullptr;
  if (value.is_bool()) return value.get_bool();
  if (value.is_number()) return value.to_number<int>();
  if (value.is_string()) return std::string(value.get_string());
  if (value.is_array()) {
    tfpp::List<> out;
    for (const json::value& element : value.get_array()) out.add(value_of(element));
    return out;
  }
  tfpp::Object out;
  for (const auto& member : value.get_object())
    out.set(std::string(member.key()), value_of(member.value()));
  return out;
}

inline testing::Matcher leaf_matcher(const Test& test) {
  using Kind = Test::Kind;
  if (test.kind == Kind::anything) return testing::anything();
  if (test.kind == Kind::absent) return testing::absent();
  if (test.kind == Kind::regex) return testing::regex(std::string(test.value.as_string()));
  if (test.kind == Kind::close_to) return testing::close_to(test.value.to_number<double>(), 1.5);
  if (test.kind == Kind::substring) return testing::substring(std::string(test.value.as_string()));
  if (test.kind == Kind::less_than) return testing::less_than(test.value.to_number<int>());
  if (test.kind == Kind::at_most) return testing::at_most(test.value.to_number<int>());
  if (test.kind == Kind::greater_than) return testing::greater_than(test.value.to_number<int>());
  if (test.kind == Kind::at_least) return testing::at_least(test.value.to_number<int>());
  if (test.kind == Kind::satisfies) return testing::satisfies([](int n) { return n % 2 == 0; });
  if (test.value.is_object()) return testing::exactly(value_of(test.value));
  return value_of(test.value);
}

inline testing::Matcher matcher_of(const Test& test) {
  using Kind = Test::Kind;
  if (test.parts.empty()) return leaf_matcher(test);
  const std::size_t size = test.parts.size();
  const auto part = [&](std::size_t i) { return matcher_of(test.parts[i]); };
  if (test.kind == Kind::superset) {
    const auto member = [&](std::size_t i) {
      return testing::MemberMatcher(test.parts[i].name, matcher_of(test.parts[i].part()));
    };
    return size == 1 ? testing::superset({member(0)}) : testing::superset({member(0), member(1)});
  }
  if (test.kind == Kind::contains) return testing::contains(part(0));
  if (test.kind == Kind::json_text) return testing::json_text(part(0));
  if (test.kind == Kind::is_or_contains) return testing::is_or_contains(part(0));
  if (test.kind == Kind::not_) return testing::not_(part(0));
  if (test.kind == Kind::one_of) return testing::one_of(part(0), part(1));
  if (test.kind == Kind::all_of) return testing::all_of(part(0), part(1));
  if (size == 1) return testing::elements(part(0));
  return size == 2 ? testing::elements(part(0), part(1))
                   : testing::elements(part(0), part(1), part(2));
}

inline std::vector<testing::Expectation> expectations_of(const Guard& guard) {
  std::vector<testing::Expectation> out;
  for (const Test& expectation : guard.expectations) {
    const auto [path, test] = split_path(expectation);
    out.push_back(testing::with(path, matcher_of(*test)));
  }
  return out;
}

/// The subjects, in the order of `subject_names`.
class Subjects {
 public:
  Subjects(const tfpp_test::Files& files, const tfpp::Schemas& schemas, const json::value& plan) {
    folder_.write(files);
    documents_.push_back(tfpp::load_directory(folder_.path()));
    documents_.push_back(tfpp::load_directory(folder_.path(), {.schemas = &schemas}));
    plans_.push_back(tfpp::plan_offline(documents_[0]));
    plans_.push_back(tfpp::plan_offline(documents_[0], {.schemas = &schemas}));
    plans_.push_back(tfpp::parse_plan(json::serialize(plan)));
    plans_.push_back(plans_.back());
    plans_.back().schemas = schemas;
    for (const tfpp::LoadedDirectory& each : documents_)
      BOOST_TEST_REQUIRE(!each.diagnostics().has_errors(), each.diagnostics());
    for (const tfpp::Plan& each : plans_) BOOST_TEST_REQUIRE(each.ok, each.diagnostics);
  }

  testing::Verdict run(std::size_t subject, const Guard& guard,
                       const std::vector<testing::Expectation>& expected) const {
    if (is_document(subject))
      return run_on(documents_[subject], testing::resources(guard.name_in_document()), guard,
                    expected);
    return run_on(plans_[subject - documents_.size()], testing::creates(guard.pattern_in_plan()),
                  guard, expected);
  }

 private:
  template <class Subject, class Selector>
  static testing::Verdict run_on(const Subject& subject, const Selector& selector,
                                 const Guard& guard,
                                 const std::vector<testing::Expectation>& expected) {
    const auto with = [&](const auto&... each) {
      if (guard.quantifier == Guard::Quantifier::all)
        return testing::all(subject, selector, each...);
      if (guard.quantifier == Guard::Quantifier::none)
        return testing::none(subject, selector, each...);
      return testing::count_is(subject, selector, 0, each...);
    };
    // A condition of the selector means what an expectation of `none` does.
    if (guard.quantifier == Guard::Quantifier::none && expected.size() == 2)
      return testing::none(subject, selector.where(expected[0]), expected[1]);
    return expected.size() == 1 ? with(expected[0]) : with(expected[0], expected[1]);
  }

  tfpp_test::ScratchDirectory folder_{};
  std::vector<tfpp::LoadedDirectory> documents_{};
  std::vector<tfpp::Plan> plans_{};
};

}  // namespace laws_guards_tests
