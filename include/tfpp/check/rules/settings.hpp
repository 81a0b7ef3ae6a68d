// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/module.hpp>
#include <tfpp/check/module/required_version.hpp>
#include <tfpp/compare/canonical_version.hpp>
#include <tfpp/grammar/feature_versions.hpp>

#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Checks the `terraform` blocks of a module against the target version.
class SettingsCheck {
 public:
  SettingsCheck(const CheckedModule& module, CheckProblems& problems)
      : module_(module), problems_(problems) {}

  /// Takes time linear in the size of the `terraform` blocks.
  void check() {
    for (const CheckedFile& file : module_.files()) {
      if (file.document->kind() == FileKind::configuration && file.is_override)
        is_overridden_ = is_overridden_ || has_required_version(*file.document);
    }
    for (const CheckedFile& file : module_.files()) {
      if (file.document->kind() != FileKind::configuration) continue;
      for (const BlockView& block : file.document->blocks(grammar::terraform_block.name)) {
        check_experiments(block);
        // A `required_version` in an override file replaces all others.
        if (file.is_override || !is_overridden_) check_required_version(block);
      }
    }
  }

 private:
  static bool has_required_version(const Document& document) {
    for (const BlockView& block : document.blocks(grammar::terraform_block.name))
      if (block.get("required_version")) return true;
    return false;
  }

  void check_experiments(const BlockView& block) {
    const char* item = argument_item_of(block.node(), "experiments");
    const bool is_unread = module_.target() && module_.has(grammar::experiments_ignored_since);
    if (item == nullptr || is_unread) return;
    problems_.add({rules::experiments,
                   "Experiments are not available in stable releases. Remove the argument."},
                  {item});
  }

  void check_required_version(const BlockView& block) {
    const ValueReader value = block.get("required_version");
    if (!value) return;
    const std::string constraint = text_of_constraint(value);
    if (!text::is_version_constraint(constraint)) return;
    const Target target = module_.target().value_or(Target());
    const VersionVerdict verdict = judge_version(constraint, target.version);
    const DocumentPart part{argument_item_of(block.node(), "required_version")};
    if (verdict == VersionVerdict::names_prerelease) {
      return problems_.add(
          {rules::required_prerelease,
           "required_version cannot name a prerelease, because Terraform treats a prerelease as "
           "the release that follows it. Remove the prerelease suffix."},
          part);
    }
    // OpenTofu's version requirement may be declared elsewhere.
    const bool is_known = target.product == Product::terraform && target.version < grammar::latest;
    if (!is_known || verdict != VersionVerdict::rejected) return;
    problems_.add(
        {rules::required_version,
         joined({"This constraint excludes the target version, Terraform ",
                 std::to_string(target.version.major), ".", std::to_string(target.version.minor),
                 ". Change the constraint or choose another target."})},
        part);
  }

  /// Returns the constraint as a string, converting a number as Terraform does.
  static std::string text_of_constraint(const ValueReader& value) {
    const Tag tag = read_node(value.node()).tag;
    std::string out;
    if (tag == Tag::text) out = text_of(value.node());
    if (tag == Tag::number) append_decimal(out, SignificantDigits(text_of(value.node())));
    return out;
  }

  const CheckedModule& module_;
  CheckProblems& problems_;
  bool is_overridden_ = false;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
