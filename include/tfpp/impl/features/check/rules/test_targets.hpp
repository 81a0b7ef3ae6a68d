// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/report.hpp>
#include <tfpp/impl/features/check/module/target_address.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/traversal.hpp>

#include <optional>
#include <string_view>

namespace tfpp::detail {

/// Checks the addresses in a test file against the module under test.
class TestTargetCheck {
 public:
  TestTargetCheck(const CheckedModule& module, CheckProblems& problems)
      : module_(module), problems_(problems) {}

  /// Checks the `target` of an `override_*` block.
  /// @param is_known whether the module under test is the module being checked
  void check_override(const BlockView& block, bool is_known) {
    const ValueReader value = block.argument("target");
    with_target(value, [&](const TargetAddress& target) {
      if (!can_override(block, target)) {
        return problems_.add({rules::invalid_override_target,
                              joined({block.type(), " applies only to ", replaced_by(block),
                                      ", so it cannot target ", text_in(value), "."})},
                             part_of(value));
      }
      if (!module_.has(grammar::instance_target_since) &&
          without_wildcard_keys(text_in(value)).find('[') != std::string::npos) {
        return problems_.add(
            {rules::newer_feature, "Instance address with keys is not allowed",
             grammar::unavailable_text("an override of one instance",
                                       grammar::instance_target_since, *module_.target())},
            part_of(value));
      }
      if (!is_known || !module_.is_whole() || exists(target)) return;
      problems_.add({rules::unknown_override_target,
                     joined({"There is no ", text_in(value),
                             " in the module under test, so this override has no effect. Fix the "
                             "address or remove the block."})},
                    part_of(value), Severity::warning);
    });
  }

  /// Checks `target` and `replace` in `plan_options`.
  void check_options(const BlockView& options) {
    for (const ValueReader value : if_literal(options.argument("target")))
      with_target(value, [](const TargetAddress&) {});
    for (const ValueReader value : if_literal(options.argument("replace"))) {
      with_target(value, [&](const TargetAddress& target) {
        if (target.kind == AddressKind::module) report_address(value);
      });
    }
  }

 private:
  /// Calls `found` with the address in `value`, or reports that it is not an address.
  template <class Found>
  void with_target(const ValueReader& value, const Found& found) {
    if (!parse_bare(value)) return;
    const std::string target = without_wildcard_keys(text_in(value));
    const ParsedSyntax parsed = parse_expression(target);
    if (!parsed.ok()) return;
    if (parsed.tree().root().kind() != SyntaxKind::reference) return report_address(value);
    const ReferenceSteps steps(parsed.tree().root());
    const std::optional<TargetAddress> address = TargetReader(module_, steps).read_test_target();
    address ? found(*address) : report_address(value);
  }

  static bool can_override(const BlockView& block, const TargetAddress& target) noexcept {
    using enum AddressKind;
    if (block.row() == grammar::override_module_block) return target.kind == module;
    if (block.row() == grammar::override_data_block) return target.kind == data;
    if (block.row() == grammar::override_ephemeral_block) return target.kind == ephemeral;
    return target.kind == resource;
  }
  static std::string_view replaced_by(const BlockView& block) noexcept {
    if (block.row() == grammar::override_module_block) return "modules";
    if (block.row() == grammar::override_ephemeral_block) return "ephemeral resources";
    return block.row() == grammar::override_data_block ? "data sources" : "managed resources";
  }

  /// Returns whether the target is declared. Objects inside child modules are assumed to exist.
  [[nodiscard]] bool exists(const TargetAddress& target) const {
    using enum AddressKind;
    if (!target.call.empty())
      return module_.find(grammar::module_block.name, {target.call}).exists();
    if (target.kind == data && module_.find_scoped_data(target.type, target.name) != nullptr)
      return true;
    return module_.find(declaring_block(target.kind).name, {target.type, target.name}).exists();
  }

  void report_address(const ValueReader& value) {
    problems_.add(
        {rules::invalid_target_address,
         joined({text_in(value),
                 " is not a resource address. Expected an address such as aws_instance.web or "
                 "module.net.data.aws_vpc.main."})},
        part_of(value));
  }
  const CheckedModule& module_;
  CheckProblems& problems_;
};

}  // namespace tfpp::detail
