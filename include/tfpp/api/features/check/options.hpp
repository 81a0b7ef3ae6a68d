// SPDX-License-Identifier: BSL-1.0
#pragma once

// Options for `check`, including custom rules.

#include <tfpp/impl/document/view/walk.hpp>
#include <tfpp/rules.hpp>
#include <tfpp/schema.hpp>

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {

namespace detail {
class CheckProblems;
}  // namespace detail

/// Collects the findings of a custom rule; see `CheckRule`.
///
///     if (report.module().outputs().empty()) report.warning(doc, "No outputs");
class RuleReport {
 public:
  /// @private Adds the findings of `rule` to `problems`.
  RuleReport(const Document& module, const Rule& rule, detail::CheckProblems& problems)
      : module_(module), rule_(rule), problems_(problems) {}

  /// Returns the module as Terraform sees it: all files merged, with overrides applied.
  [[nodiscard]] const Document& module() const noexcept { return module_; }

  /// Reports an error.
  ///
  ///     report.error(block.get("acl"), "Public bucket", "Set acl to \"private\".");
  ///
  /// @param where a `BlockView` or a `ValueReader`, or the whole `Document`
  /// @param summary one line
  /// @param detail sentences that say what is wrong and how to fix it
  template <class Where>
  void error(const Where& where, std::string_view summary, std::string_view detail = {}) {
    add(Severity::error, node_of(where), summary, detail);
  }
  /// Reports a warning. `where`, `summary` and `detail` are the same as for `error`.
  template <class Where>
  void warning(const Where& where, std::string_view summary, std::string_view detail = {}) {
    add(Severity::warning, node_of(where), summary, detail);
  }

 private:
  /// A finding about the whole document has no location.
  static detail::NodeRef node_of(const Document&) noexcept { return {}; }
  static detail::NodeRef node_of(const BlockView& block) noexcept { return detail::node_of(block); }
  static detail::NodeRef node_of(const ValueReader& value) noexcept {
    return detail::node_of(value);
  }
  static detail::NodeRef node_of(const detail::ValuePosition& position) noexcept {
    return detail::node_of(position.value);
  }

  void add(Severity severity, detail::NodeRef node, std::string_view summary,
           std::string_view detail);

  const Document& module_;
  const Rule& rule_;
  detail::CheckProblems& problems_;
};

/// A custom rule, for requirements that go beyond Terraform's. Pass it in `CheckOptions::rules`.
///
///     const CheckRule tagged{"tagged", [](const Document& doc, RuleReport& report) {
///       for (const BlockView& block : doc.resources("aws_*"))
///         if (!block.get("tags")) report.error(block, "Resource without tags", "Set its tags.");
///     }};
struct CheckRule {
  /// The rule's name in diagnostics, such as `tagged`.
  std::string id{};
  /// Called once for each configuration file.
  std::function<void(const Document&, RuleReport&)> check{};
};

/// Selects the target version and the rules for `check`.
///
///     check(doc, {.target = target(terraform, "1.5"), .lint = true, .disabled = {"unused-data"}})
struct CheckOptions {
  /// The product and version to check against. If unset, the target for which the file or directory
  /// was loaded is used. Without any, features of any version are accepted.
  std::optional<Target> target{};
  /// The provider schemas to check against; see docs/checking.md. If null, the schemas with which
  /// the document was loaded are used, if any. The built-in provider's schema is always used.
  const Schemas* schemas = nullptr;
  /// Custom rules to apply in addition to the built-in rules.
  std::vector<CheckRule> rules{};
  /// The document's directory, used to find local and installed modules. If empty, called modules
  /// are not checked, and get a note. A `LoadedDirectory` uses its own path instead. For a project
  /// or a root, this replaces the folder of `Project::laid_over`.
  std::string directory{};
  /// Whether to warn about likely mistakes that Terraform accepts.
  bool lint = false;
  /// The ids of built-in or custom rules to disable. To silence a rule in a single block, add the
  /// comment `"//": "tfpp:ignore RULE"` to that block instead.
  std::vector<std::string> disabled{};
  /// The ids of rules whose warnings and notes are promoted to errors.
  std::vector<std::string> errors{};
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/options.ipp>
#endif
