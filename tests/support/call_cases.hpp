// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "evaluated.hpp"
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/features/functions/evaluator/provider_functions.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

/// Tables of expressions and their results.
namespace tfpp_test {

/// A scope with all functions, the file `a.txt`, and these references:
/// - `x` and `local.text` are the string `text`.
/// - `var.text`, `var.flag`, `var.texts`, `var.tags`, `var.pair` and `var.thing` are unknown values
///   of a known type.
/// - `var.secret` is unknown and sensitive, and `var.brief` is an ephemeral string.
/// - Any other has an unknown type.
class CallScope final : public tfpp::detail::EvaluationHooks {
 public:
  explicit CallScope(std::optional<tfpp::grammar::Target> target = {}) : wanted_target(target) {
    using Type = tfpp::EvaluatedType;
    using Value = tfpp::EvaluatedValue;
    set("var.text", Value::unknown(Type::string()));
    set("var.flag", Value::unknown(Type::boolean()));
    set("var.texts", Value::unknown(Type::list(Type::string())));
    set("var.tags", Value::unknown(Type::map(Type::string())));
    set("var.pair", Value::unknown(Type::tuple({Type::number(), Type::string()})));
    set("var.thing", Value::unknown(Type::object({{"a", Type::number(), false}})));
    set("var.secret", tfpp::detail::with_marks(Value(), tfpp::detail::EvaluatedMarks::sensitive));
    set("var.brief",
        tfpp::detail::with_marks(Value::string("x"), tfpp::detail::EvaluatedMarks::ephemeral));
    built_in_.add("decode_tfvars", "any", {{"src", "string"}}, false);
    built_in_.add("encode_expr", "string", {{"value", "any", true}}, false);
    built_in_.add("encode_tfvars", "string", {{"value", "any", true}}, false);
  }

  void set(std::string_view name, tfpp::EvaluatedValue value) {
    values_.set(name, std::move(value));
  }
  tfpp::ReferencedValue value_of(const tfpp::SyntaxNode& reference) override {
    if (reference.text() == "x") return {tfpp::EvaluatedValue::string(text), 0};
    if (reference.text() == "local" && !reference.empty() && (*reference.begin()).text() == "text")
      return {tfpp::EvaluatedValue::string(text), 1};
    return values_.value_of(reference);
  }
  std::optional<bool> may_have_function(std::string_view name) override {
    return !name.starts_with("provider::");
  }
  const tfpp::detail::ProviderFunctions* functions_of(std::string_view /*name*/) override {
    return &built_in_;
  }
  tfpp::ReferencedFile file_at(std::string_view path) override {
    using enum tfpp::ReferencedFile::Kind;
    return path == "a.txt" ? tfpp::ReferencedFile{file, "abc"} : tfpp::ReferencedFile{missing, {}};
  }
  std::optional<tfpp::grammar::Target> target() override { return wanted_target; }
  std::optional<tfpp::grammar::Product> product() override {
    return wanted_target ? std::optional(wanted_target->product) : std::nullopt;
  }
  void lacks_library(std::string_view operation) override { lacking = operation; }

  std::string text{};
  std::optional<tfpp::grammar::Target> wanted_target;
  /// The last operation that lacked a library.
  std::string lacking{};

 private:
  NamedValues values_{};
  tfpp::detail::ProviderFunctions built_in_{"terraform.io/builtin/terraform", false};
};

struct CallCase {
  std::string_view given{};
  /// What `yields` returns. For an error, the summary is enough.
  std::string_view expected{};
};

inline constexpr std::string_view call_error = "Error in function call";
inline constexpr std::string_view argument_error = "Invalid function argument";

inline std::string without_error_place(const std::string& result) {
  return result.ends_with('`') ? result.substr(0, result.find(" `")) : result;
}

/// Returns what an expression `yields` in a `CallScope`, but only the summary of an error, and
/// `needs library` for a result that lacks one.
inline std::string result_with(std::string_view expression, std::string_view text = {},
                               std::optional<tfpp::grammar::Target> target = {}) {
  CallScope scope(target);
  scope.text = text;
  const std::string result = yields(expression, scope);
  return scope.lacking.empty() ? without_error_place(result) : "needs library";
}

inline void test_cases(tfpp::detail::EvaluationHooks& scope,
                       std::initializer_list<CallCase> cases) {
  for (const CallCase& each : cases) {
    const std::string result = yields(each.given, scope);
    BOOST_TEST((result == each.expected || without_error_place(result) == each.expected),
               each.given << " yields " << result.substr(0, 200));
  }
}

inline void test_cases(std::initializer_list<CallCase> cases,
                       std::optional<tfpp::grammar::Target> target = {}) {
  CallScope scope(target);
  test_cases(scope, cases);
}

/// Tests the `result_with` each text.
inline void test_texts(std::string_view expression, std::initializer_list<CallCase> cases) {
  for (const CallCase& each : cases) {
    const std::string result = result_with(expression, each.given);
    BOOST_TEST(result == each.expected, expression << " of " << each.given << " gives " << result);
  }
}

/// Tests that the detail of each error contains the expected text.
inline void test_details(std::initializer_list<CallCase> cases) {
  for (const CallCase& each : cases) {
    const std::string detail = detail_of(each.given);
    BOOST_TEST(detail.find(each.expected) != std::string::npos, each.given << ": " << detail);
  }
}

/// Tests that each expression is unknown, and names the expected operation as lacking a library.
inline void test_lacking(std::initializer_list<CallCase> cases) {
  for (const CallCase& each : cases) {
    CallScope scope;
    BOOST_TEST(yields(each.given, scope).find("unknown(") != std::string::npos, each.given);
    BOOST_TEST(scope.lacking == each.expected, each.given << " lacks " << scope.lacking);
  }
}

/// Returns true if an expression uses up `steps`, and is then unknown without an error.
inline bool exhausts(CallScope& scope, std::string_view expression, std::size_t steps) {
  tfpp::EvaluationBudget budget(steps);
  const tfpp::ParsedSyntax parsed = tfpp::parse_expression(expression);
  const tfpp::Evaluated result = tfpp::detail::evaluate(parsed.tree(), expression, scope, budget);
  return budget.is_exhausted() && result.ok() && !result.value.is_known();
}

inline std::string repeated(std::string_view text, std::size_t count) {
  std::string out;
  while (count-- != 0) out += text;
  return out;
}

}  // namespace tfpp_test
