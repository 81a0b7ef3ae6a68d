// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/module.hpp>
#include <tfpp/check/module/report.hpp>
#include <tfpp/rules.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {

/// Takes what a rule of your own finds.
class RuleReport {
 public:
  /// For the library.
  RuleReport(const Document& module, const Rule& rule, detail::CheckProblems& problems)
      : module_(module), rule_(rule), problems_(problems) {}

  /// The module as Terraform sees it: all files together, with overrides applied.
  [[nodiscard]] const Document& module() const noexcept { return module_; }

  /// Something that must not be. `where` is what it is about: a `BlockView`, a `ValueReader`, a
  /// `ValuePosition`, or the `Document` as a whole, which has no place in a text.
  /// @param summary  one line
  /// @param detail   sentences that say what is wrong and what to do about it
  template <class Where>
  void error(const Where& where, std::string_view summary, std::string_view detail = {}) {
    add(Severity::error, node_of(where), summary, detail);
  }
  /// Something that looks wrong.
  template <class Where>
  void warning(const Where& where, std::string_view summary, std::string_view detail = {}) {
    add(Severity::warning, node_of(where), summary, detail);
  }

 private:
  /// The document as a whole has no place in its text.
  static const char* node_of(const Document&) noexcept { return nullptr; }
  static const char* node_of(const BlockView& block) noexcept { return block.node(); }
  static const char* node_of(const ValueReader& value) noexcept { return value.node(); }
  static const char* node_of(const ValuePosition& position) noexcept {
    return position.value.node();
  }

  void add(Severity severity, const char* node, std::string_view summary, std::string_view detail) {
    problems_.add({rule_, summary, std::string(detail)}, {node}, severity);
  }

  const Document& module_;
  const Rule& rule_;
  detail::CheckProblems& problems_;
};

/// A rule of your own: what must hold in your configurations beyond what Terraform asks for.
///
///     const CheckRule tagged{"tagged", [](const Document& doc, RuleReport& report) {
///       for (const BlockView block : doc.resources("aws_*"))
///         if (!block.get("tags")) report.error(block, "Resource without tags", "Set its tags.");
///     }};
struct CheckRule {
  /// A short name, which diagnostics carry: `tagged`.
  std::string id{};
  /// Looks at one file of the module: its blocks, `for_each_value`, `for_each_expression`.
  std::function<void(const Document&, RuleReport&)> check{};
};

struct CheckOptions {
  /// The product and version whose language the configuration must keep to. Without it, what any
  /// version knows is taken.
  std::optional<Target> target{};
  /// Rules to hold the configuration to beside Terraform's own.
  std::vector<CheckRule> rules{};
  /// The folder that the document belongs to, where its local modules are found; empty: they are
  /// not looked at. Of what was loaded from a folder, that folder counts.
  std::string directory{};
  /// Whether to tell what Terraform takes and what looks like a mistake all the same, as warnings.
  bool lint = false;
  /// Rules that are not told, by their names in diagnostics: those of loading, of `check`, your
  /// own.
  std::vector<std::string> disabled{};
  /// Rules whose findings are errors, even where Terraform would only warn, by the same names. One
  /// finding is silenced by a comment in its block instead: `"//": "tfpp:ignore RULE"`.
  std::vector<std::string> errors{};
};

namespace detail {

/// Runs the caller's rules. It owns their `Rule` objects, so it must outlive their findings.
class CustomRules {
 public:
  explicit CustomRules(const std::vector<CheckRule>& checks) : checks_(checks) {
    for (const CheckRule& custom : checks) rules_.push_back({custom.id, "...", RuleLevel::custom});
  }

  void check(const Document& file, const Document& module, CheckProblems& problems) const {
    for (std::size_t i = 0; i < checks_.size(); ++i) {
      RuleReport report(module, rules_[i], problems);
      checks_[i].check(file, report);
    }
  }

 private:
  const std::vector<CheckRule>& checks_;
  std::vector<Rule> rules_{};
};

/// @throws Error if the options name an unknown rule.
inline void check_names(const CheckOptions& options) {
  const auto check = [&](const std::string& id, std::string_view consequence) {
    const auto is_own = [&](const CheckRule& rule) { return rule.id == id; };
    if (find_rule(id) != nullptr || std::any_of(options.rules.begin(), options.rules.end(), is_own))
      return;
    const std::string near = CheckedModule::suggestion(id, [](const auto& consider) {
      for (const Rule& rule : all_rules) consider(rule.id);
    });
    fail({"no rule is called \"", id, "\", so it cannot be ", consequence, ".", near});
  };
  for (const std::string& id : options.disabled) check(id, "switched off");
  for (const std::string& id : options.errors) check(id, "an error");
}

/// Diagnostics as the options want them: without those of rules that are switched off, and with the
/// severity of their rules.
inline Diagnostics enabled(Diagnostics found, const CheckOptions& options) {
  if (options.disabled.empty() && options.errors.empty()) return found;
  Diagnostics out;
  for (Diagnostic one : found) {
    if (is_one_of(options.disabled, one.rule)) continue;
    if (is_one_of(options.errors, one.rule)) one.severity = Severity::error;
    out.add(std::move(one));
  }
  return out;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
