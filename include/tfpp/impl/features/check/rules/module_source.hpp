// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/source_address.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>

#include <optional>
#include <string_view>

namespace tfpp::detail {

/// Returns an error if `text` has none of the forms of a module source.
inline std::optional<Finding> unrecognized_source(std::string_view text) {
  if (is_local_source(text) || is_remote_source(text)) return std::nullopt;
  return Finding(rules::module_source,
                 joined({"\"", text,
                         "\" is not a module source. Expected a local path that starts with ./ "
                         "or ../, a registry address (NAMESPACE/NAME/SYSTEM), or the URL of a "
                         "repository or archive."}));
}

/// Checks that the source of each module call has a form that Terraform can install.
///
/// @see https://developer.hashicorp.com/terraform/language/modules/sources
class ModuleSourceCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  /// Checks a top-level block, or the `module` block of a run.
  void on_block(const BlockView& block) override {
    if (block.row() != grammar::module_block && block.row() != grammar::run_module_block) return;
    const ValueReader source = block.argument("source");
    if (!source.exists()) return;
    // The loader reports this if the target reads sources literally.
    if (may_be_template(block) && (source.is_null() || source.is_list() || source.is_object())) {
      return problems_.add({rules::unsuitable_value_type,
                            "The source of a module must be a string, such as \"./network\"."},
                           part_of(source));
    }
    const std::optional<std::string_view> given = text_given_by(source);
    if (!given || (text::has_template_markers(*given) && may_be_template(block))) return;
    const std::string_view text = *given;
    const bool is_local = is_local_source(text);
    if (!is_local && RemoteSource(text).leaves_package()) {
      problems_.add({has_version(block) ? rules::registry_source : rules::module_source,
                     joined({"The subdirectory in \"", text,
                             "\" is outside the package. Expected a path below it after //."})},
                    part_of(source));
    } else if (has_version(block)) {
      check_registry(source, text);
    } else if (const std::optional<Finding> problem = unrecognized_source(text)) {
      problems_.add(*problem, part_of(source));
    }
  }

 private:
  /// Returns the source as a string. Numbers and bools are converted; other types are not.
  static std::optional<std::string_view> text_given_by(const ValueReader& source) {
    if (is_written_string(source)) return text_in(source);
    if (is_written_number(source)) return source.as_number_text();
    if (is_written_bool(source)) return source.as_bool() ? "true" : "false";
    return std::nullopt;
  }

  [[nodiscard]] bool may_be_template(const BlockView& block) const noexcept {
    return block.row() == grammar::module_block &&
           module_.evaluates(grammar::Reading::module_address);
  }

  /// Returns whether the call sets a version. If the target reads versions literally, null counts.
  [[nodiscard]] bool has_version(const BlockView& block) const {
    const ValueReader version = block.argument("version");
    return version.exists() && (!version.is_null() || !may_be_template(block));
  }

  void check_registry(const ValueReader& source, std::string_view text) {
    if (RegistrySource::matches(text)) return;
    problems_.add(
        {rules::registry_source,
         joined({"Only registry modules have versions, but \"", text,
                 "\" is not a registry address ([HOST/]NAMESPACE/NAME/SYSTEM). Remove \"version\"",
                 is_local_source(text) ? "." : ", or correct the source."})},
        part_of(source));
  }
};

}  // namespace tfpp::detail
