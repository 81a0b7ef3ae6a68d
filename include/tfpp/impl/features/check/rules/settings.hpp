// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/language/syntax/version_matching.hpp>

#include <string>

namespace tfpp::detail {

/// Checks the `terraform` blocks of a module against the target version.
class SettingsCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  /// Takes time linear in the size of the `terraform` blocks.
  void on_start() override {
    bool is_overridden = false;
    for (const CheckedFile& file : module_.files(FileKind::configuration))
      if (file.is_override && has_required_version(*file.document)) is_overridden = true;
    for (const CheckedFile& file : module_.files(FileKind::configuration)) {
      for (const BlockView& block : file.document->blocks(grammar::terraform_block.name)) {
        check_experiments(block);
        if (is_root_) check_backend(block);
        // A `required_version` in an override file replaces all others.
        if (file.is_override || !is_overridden) check_required_version(block);
      }
    }
  }

 private:
  static bool has_required_version(const Document& document) {
    for (const BlockView& block : document.blocks(grammar::terraform_block.name))
      if (block.argument("required_version").exists()) return true;
    return false;
  }

  /// Returns whether no override file replaces the backend.
  [[nodiscard]] bool is_effective(const BlockView& backend) const {
    bool found = false;
    for (const BlockView& block : module_.merged().blocks(grammar::terraform_block.name)) {
      const BlockView merged = block.static_block(grammar::backend_block.name);
      found = found || (merged && merged.label(0) == backend.label(0));
    }
    return found;
  }

  void check_backend(const BlockView& block) {
    const BlockView backend = block.static_block(grammar::backend_block.name);
    const bool has_old_backends =
        !module_.target() || !module_.has(grammar::removed_backends_since);
    if (!backend || is_backend(backend.label(0), has_old_backends) || !is_effective(backend))
      return;
    const std::string nearby = module_.suggest(backend.label(0), [](const auto& consider) {
      for (const BackendRow& row : backend_rows) consider(row.type);
    });
    problems_.add({rules::unknown_backend,
                   module_.has(grammar::validated_backend_since) ? "Unsupported backend type"
                                                                 : "Invalid backend type",
                   joined({"There is no backend \"", backend.label(0),
                           "\". Expected a type such as local, s3, gcs or azurerm.", nearby})},
                  part_of(backend, DocumentPart::first_label));
  }

  void check_experiments(const BlockView& block) {
    const bool is_unread = module_.target() && module_.has(grammar::experiments_ignored_since);
    if (!has_argument(block, "experiments") || is_unread) return;
    problems_.add({rules::experiments,
                   "Experiments are not available in stable releases. Remove the argument."},
                  name_part_of(block, "experiments"));
  }

  void check_required_version(const BlockView& block) {
    const ValueReader value = block.argument("required_version");
    if (!value.exists()) return;
    const std::string constraint = text_of_constraint(value);
    if (!is_version_constraint(constraint)) return;
    const Target target = module_.target().value_or(Target());
    const VersionVerdict verdict = judge_version(constraint, target.version);
    const DocumentPart part = name_part_of(block, "required_version");
    if (verdict == VersionVerdict::names_prerelease) {
      return problems_.add(
          {rules::required_prerelease,
           "required_version cannot name a prerelease, because Terraform treats a prerelease as "
           "the release that follows it. Remove the prerelease suffix."},
          part);
    }
    const bool is_known = target.version < grammar::latest &&
                          !grammar::available(grammar::required_version_ignored_since, target);
    if (!is_known || verdict != VersionVerdict::rejected) return;
    problems_.add(
        {rules::required_version,
         joined({"Unsupported ", grammar::product_name(target.product), " Core version"}),
         joined({"This constraint excludes the target version, ",
                 grammar::product_name(target.product), " ", std::to_string(target.version.major),
                 ".", std::to_string(target.version.minor),
                 ". Change the constraint or choose another target."})},
        part);
  }

  /// Returns the constraint as a string, converting a number as Terraform does.
  static std::string text_of_constraint(const ValueReader& value) {
    std::string out;
    if (is_written_string(value)) out = text_in(value);
    if (is_written_number(value)) append_decimal(out, SignificantDigits(value.as_number_text()));
    return out;
  }
};

}  // namespace tfpp::detail
