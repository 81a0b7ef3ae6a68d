// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/evaluate.hpp>

#include <cstddef>
#include <optional>
#include <ostream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {

/// Prints a problem for a failure message.
inline std::ostream& operator<<(std::ostream& out, const EvaluationProblem& problem) {
  return out << problem.summary << ": " << problem.detail << " @" << problem.begin << '-'
             << problem.end;
}

}  // namespace tfpp

namespace tfpp_test {

/// A scope that maps two-part references, such as `local.a`, to values.
class NamedValues final : public tfpp::detail::EvaluationHooks {
 public:
  void set(std::string_view name, tfpp::EvaluatedValue value) {
    values_.emplace_back(name, std::move(value));
  }
  tfpp::ReferencedValue value_of(const tfpp::SyntaxNode& reference) override {
    if (reference.empty()) return {};
    const std::string name =
        std::string(reference.text()) + "." + std::string((*reference.begin()).text());
    for (const auto& [known, value] : values_) {
      if (known == name) return {value, 1};
    }
    return {};
  }
  void allow_short_circuits(bool is_allowed) { short_circuits_ = is_allowed; }
  bool may_short_circuit() override { return short_circuits_; }
  std::optional<bool> may_have_function(std::string_view name) override { return name == "newer"; }
  bool may_have_provider(std::string_view local_name) override { return local_name != "absent"; }

 private:
  std::vector<std::pair<std::string, tfpp::EvaluatedValue>> values_{};
  bool short_circuits_ = false;
};

/// Evaluates the text of a template.
tfpp::Evaluated evaluated(std::string_view text, tfpp::detail::EvaluationHooks& scope);
tfpp::Evaluated evaluated(std::string_view text);
/// Evaluates a native expression. Returns its `native_text`, or each error with the offending
/// source: `Invalid index [9]`.
std::string yields(std::string_view native, tfpp::detail::EvaluationHooks& scope);
std::string yields(std::string_view native);
/// Returns the detail of the first error.
std::string detail_of(std::string_view native, tfpp::detail::EvaluationHooks& scope);
std::string detail_of(std::string_view native);
/// Prints a value in native syntax, preserving its exact type. Returns nothing if the language
/// cannot express it. An unknown value prints as `unknown(TYPE)`.
std::optional<std::string> native_text(const tfpp::EvaluatedValue& value);

}  // namespace tfpp_test
