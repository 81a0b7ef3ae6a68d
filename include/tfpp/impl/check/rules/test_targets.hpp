// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/grammar/feature_versions.hpp>
#include <tfpp/api/grammar/version_text.hpp>
#include <tfpp/impl/check/module/module.hpp>
#include <tfpp/impl/check/module/report.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>
#include <tfpp/impl/language/syntax/address/traversal.hpp>

#include <string_view>

namespace tfpp::detail {

/// The address of a resource or module that a test overrides, targets or replaces.
struct TestTarget {
  enum class Kind : std::uint8_t { invalid, module, resource, data, ephemeral };

  Kind kind = Kind::invalid;
  /// The first module call in the address, or empty if there is none.
  std::string_view call{};
  std::string_view type{};
  std::string_view name{};

  /// Parses an address. The result refers to the text of the tree.
  static TestTarget read(const SyntaxNode& root) {
    TestTarget out;
    if (root.kind() != SyntaxKind::reference) return out;
    const ReferenceSteps steps(root);
    const ModuleSteps path = ModuleSteps::read(steps);
    out.call = path.call;
    if (path.end == steps.size()) {
      out.kind = Kind::module;
      return out;
    }
    const std::string_view word = steps[path.end];
    if (is_reserved_in_targets(word)) return out;
    const ObjectSteps object = ObjectSteps::read(steps, path.end, find_resource_mode(word));
    if (!object.is_complete || steps.skip_key(object.end) != steps.size()) return out;
    out.kind = Kind::resource;
    if (object.kind == AddressKind::data) out.kind = Kind::data;
    if (object.kind == AddressKind::ephemeral) out.kind = Kind::ephemeral;
    out.type = object.type;
    out.name = object.name;
    return out;
  }
};

/// Checks the addresses in a test file against the module under test.
class TestTargetCheck {
 public:
  TestTargetCheck(const CheckedModule& module, CheckProblems& problems)
      : module_(module), problems_(problems) {}

  /// Checks the `target` of an `override_*` block.
  /// @param is_known whether the module under test is the module being checked
  void check_override(const BlockView& block, bool is_known) {
    const ValueReader value = block.get("target");
    with_target(value, [&](const TestTarget& target) {
      if (target.kind == TestTarget::Kind::invalid) return report_address(value);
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
    for (const ValueReader value : options.get("target")) {
      with_target(value, [&](const TestTarget& target) {
        if (target.kind == TestTarget::Kind::invalid) report_address(value);
      });
    }
    for (const ValueReader value : options.get("replace")) {
      with_target(value, [&](const TestTarget& target) {
        if (target.kind == TestTarget::Kind::invalid || target.kind == TestTarget::Kind::module)
          report_address(value);
      });
    }
  }

 private:
  template <class Found>
  static void with_target(const ValueReader& value, const Found& found) {
    if (!parse_bare(value)) return;
    const std::string target = without_wildcard_keys(text_in(value));
    if (const ParsedSyntax parsed = parse_expression(target); parsed.ok())
      found(TestTarget::read(parsed.tree().root()));
  }

  static bool can_override(const BlockView& block, const TestTarget& target) noexcept {
    using enum TestTarget::Kind;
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
  [[nodiscard]] bool exists(const TestTarget& target) const {
    using enum TestTarget::Kind;
    if (!target.call.empty())
      return module_.find(grammar::module_block.name, {target.call}).exists();
    if (target.kind == data && module_.find_scoped_data(target.type, target.name) != nullptr)
      return true;
    const grammar::BlockType& row = target.kind == data        ? grammar::data_block
                                    : target.kind == ephemeral ? grammar::ephemeral_block
                                                               : grammar::resource_block;
    return module_.find(row.name, {target.type, target.name}).exists();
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
