// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/function_ref.hpp>

#include <string>
#include <string_view>
#include <utility>

/// The errors of filling and rendering. One that names no other rule is the template's fault.
namespace tfpp::detail {

/// Returns a diagnostic about the value for the variable `name`.
/// @param inside The path within that value, such as `.ports[0]`.
inline Diagnostic about_value(const Finding& finding, std::string_view name,
                              std::string_view inside = {}) {
  Diagnostic out = to_diagnostic(finding);
  out.address = printable_line(joined({"var.", name}));
  out.path = printable_line(joined({name, inside}));
  out.detail = printable_error(out.detail);
  return out;
}

/// Like `fail`, with one diagnostic.
[[noreturn]] inline void fail_with(std::string_view message, const Diagnostic& diagnostic) {
  Diagnostics all;
  all.add(diagnostic);
  fail_with(text::printable(message), all);
}

/// Returns the diagnostics of `error`, or else one for the `rule` with its message.
inline Diagnostics diagnostics_of(const Error& error, const Rule& rule = rules::invalid_template) {
  Diagnostics out = error.diagnostics();
  if (out.empty()) out.add(to_diagnostic({rule, error.what()}));
  return out;
}

/// Collects the errors of several steps, so that a caller learns of all wrong values at once. A
/// wrong value can make an expression fail, so the template is blamed only if all values are right.
class InputProblems {
 public:
  /// Returns false if `step` has thrown.
  bool attempt(FunctionRef<void()> step, const Rule& rule = rules::invalid_template) {
    try {
      step();
      return true;
    } catch (const Error& error) {
      Diagnostics found = diagnostics_of(error, rule);
      Problems& own = found[0].violates(rules::invalid_template) ? of_template_ : of_values_;
      own.message.append(own.message.empty() ? "" : "\n").append(error.what());
      own.diagnostics.add(std::move(found));
      return false;
    }
  }

  /// @throws Error with a line for each problem, if there is any.
  void reject() const {
    for (const Problems* own : {&of_values_, &of_template_})
      if (!own->diagnostics.empty()) fail_with(own->message, own->diagnostics);
  }

 private:
  struct Problems {
    std::string message{};
    Diagnostics diagnostics{};
  };

  Problems of_values_{};
  Problems of_template_{};
};

}  // namespace tfpp::detail
