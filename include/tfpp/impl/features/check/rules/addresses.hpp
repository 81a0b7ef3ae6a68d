// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/addresses.hpp>
#include <tfpp/impl/features/check/module/target_address.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>

#include <map>
#include <optional>
#include <string>
#include <utility>

namespace tfpp::detail {

/// Checks the addresses in `moved`, `removed` and `import` blocks, and the arguments and nested
/// blocks that depend on them.
class AddressCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  void on_block(const BlockView& block) override {
    const grammar::BlockType& row = block.row();
    if (row == grammar::moved_block) check_moved(block);
    if (row == grammar::removed_block) check_removed(block);
    if (row == grammar::import_block) check_import(block);
  }

 private:
  void report_problem(const ValueReader& value, const ReferenceSteps& steps,
                      const TargetProblem& problem) {
    problems_.add(problem.finding(), part_of(value, steps, problem.step));
  }

  // moved

  void check_moved(const BlockView& block) {
    const std::optional<AddressKind> source = kind_of_instance(block.argument("from"));
    const std::optional<AddressKind> target = kind_of_instance(block.argument("to"));
    if (!source || !target) return;
    if (module_.is_for_opentofu() &&
        (*source == AddressKind::ephemeral || *target == AddressKind::ephemeral)) {
      return problems_.add({rules::moved_kinds, "Invalid \"moved\" address",
                            "Ephemeral resources are never stored, so they cannot be moved. Remove "
                            "the block."},
                           part_of(block));
    }
    const bool is_module = *source == AddressKind::module;
    if (is_module == (*target == AddressKind::module)) return;
    problems_.add(
        {rules::moved_kinds, joined({"\"from\" refers to a ", is_module ? "module" : "resource",
                                     ", but \"to\" refers to a ", is_module ? "resource" : "module",
                                     ". Both must be modules, or both must be resources."})},
        part_of(block));
  }

  std::optional<AddressKind> kind_of_instance(const ValueReader& value) {
    const std::optional<ParsedSyntax> parsed = parse_bare_reference(value);
    if (!parsed) return std::nullopt;
    const ReferenceSteps steps(parsed->tree().root());
    TargetReader reader(module_, steps);
    if (const std::optional<TargetAddress> address = reader.read_instance()) return address->kind;
    report_problem(value, steps, reader.problem());
    return std::nullopt;
  }

  // removed

  void check_removed(const BlockView& block) {
    const ValueReader from = block.argument("from");
    const std::optional<ParsedSyntax> parsed = parse_bare_reference(from);
    if (!parsed) return;
    const ReferenceSteps steps(parsed->tree().root());
    TargetReader reader(module_, steps);
    const std::optional<TargetAddress> address = reader.read_whole();
    if (!address) report_problem(from, steps, reader.problem());
    const bool is_resource = address && address->kind == AddressKind::resource;
    for (const BlockView& nested : block.blocks()) {
      if (nested.row() == grammar::connection_block && !is_resource) {
        problems_.add({rules::removed_connection,
                       "A connection block is allowed only if \"from\" refers to a managed "
                       "resource. Remove the connection, or change \"from\"."},
                      part_of(nested));
      }
      if (is_row_named(nested.row(), grammar::provisioner_block))
        check_removed_provisioner(block, nested, is_resource);
    }
  }

  void check_removed_provisioner(const BlockView& block, const BlockView& provisioner,
                                 bool is_resource) {
    if (!runs_on_destroy(provisioner)) {
      problems_.add(
          {rules::removed_provisioner,
           module_.is_for_opentofu() ? "Invalid \"removed.provisioner\" block"
                                     : "Invalid provisioner block",
           "A removed block allows only destroy-time provisioners. Set \"when\" to \"destroy\"."},
          part_of(provisioner));
    } else if (!is_resource) {
      const bool is_for_opentofu = module_.is_for_opentofu();
      problems_.add({rules::removed_provisioner,
                     is_for_opentofu ? "Invalid \"removed\" block" : "Invalid provisioner block",
                     "A provisioner is allowed only if \"from\" refers to a managed resource. "
                     "Remove the provisioner, or change \"from\"."},
                    part_of(is_for_opentofu ? block : provisioner));
    }
  }

  // import

  void check_import(const BlockView& block) {
    const std::optional<ParsedSyntax> parsed = parse_bare(block.argument("to"));
    if (!parsed) return;
    const SyntaxNode to = parsed->tree().root();
    // An address with computed indexes cannot always be checked.
    if (to.kind() == SyntaxKind::postfix) return;
    if (to.kind() != SyntaxKind::reference) return report_import_address(block);
    const ReferenceSteps steps(to);
    if (!steps.is_whole()) return check_computed_import(block, to);
    const std::optional<TargetAddress> address = read_import_target(block, steps);
    if (!address) return;
    check_repeated_import(block, to);
    if (const BlockView resource = check_import_target(block, *address, address->key != 0))
      check_import_instance(block, *address, steps, resource);
  }

  /// Checks that the target of an `import` is declared, and that the providers of both agree.
  /// Returns the target if it is a resource of this module.
  BlockView check_import_target(const BlockView& block, const TargetAddress& address,
                                bool has_key) {
    if (!address.call.empty()) {
      check_import_into_module(block, address);
      return {};
    }
    BlockView resource = module_.find(grammar::resource_block.name, {address.type, address.name});
    if (resource) {
      check_import_provider(block, resource);
    } else if (module_.is_whole() && (has_key || block.argument("for_each").exists())) {
      report_import(block,
                    {rules::import_target,
                     joined({"The resource ", address.type, ".", address.name,
                             " is not declared, and Terraform cannot generate configuration for a "
                             "resource with several instances. Declare the resource."})});
    }
    return resource;
  }

  /// Loading has compared the blocks without `for_each`, and only by their text.
  void check_repeated_import(const BlockView& block, const SyntaxNode& to) {
    const std::optional<InstanceAddress> address = InstanceAddress::from(to);
    if (!address) return;
    const auto [first, is_new] = imported_.emplace(address->text(), block);
    if (is_new ||
        (!block.argument("for_each").exists() && !first->second.argument("for_each").exists() &&
         text_in(first->second.argument("to")) == text_in(block.argument("to"))))
      return;
    problems_.add(
        {rules::duplicate_declaration,
         text::printable(joined({"Duplicate import configuration for \"", first->first, "\""})),
         "Another import block has this target, even if for_each is empty. Merge the two."},
        part_of(block.argument("to")));
  }

  std::optional<TargetAddress> read_import_target(const BlockView& block,
                                                  const ReferenceSteps& steps) {
    TargetReader reader(module_, steps);
    std::optional<TargetAddress> address = reader.read_instance();
    if (address && address->kind == AddressKind::resource) return address;
    if (address) {
      report_import_address(block);
    } else {
      report_problem(block.argument("to"), steps, reader.problem());
    }
    return std::nullopt;
  }

  /// OpenTofu always evaluates the index. Terraform does so only if the block has `for_each`.
  void check_computed_import(const BlockView& block, const SyntaxNode& to) {
    const ReferenceSteps steps(to, ReferenceSteps::ComputedIndex::skip);
    if (!steps.is_whole()) return report_import_address(block);
    const std::optional<TargetAddress> address = read_import_target(block, steps);
    if (!address) return;
    check_import_target(block, *address, /*has_key=*/true);
    if (!module_.is_for_terraform() || block.argument("for_each").exists()) return;
    report_import(block,
                  {rules::invalid_expression,
                   "Without for_each, the instance key must be a literal number or string."});
  }

  void report_import(const BlockView& block, Finding finding) {
    problems_.add(std::move(finding), part_of(block.argument("to")));
  }
  void report_import_address(const BlockView& block) {
    problems_.add({rules::import_address,
                   "\"to\" must be the address of a managed resource instance, such as "
                   "aws_instance.web or aws_instance.web[0]."},
                  name_part_of(block, "to"));
  }

  void report_import_provider(const BlockView& block, std::string detail) {
    problems_.add({rules::import_provider, std::move(detail)}, name_part_of(block, "provider"));
  }

  void check_import_into_module(const BlockView& block, const TargetAddress& address) {
    if (block.argument("provider").exists()) {
      report_import_provider(
          block,
          "An import into a child module cannot set \"provider\". Remove the argument, and pass "
          "the provider configuration in \"providers\" of the module call.");
    }
    if (!module_.is_whole() || module_.find(grammar::module_block.name, {address.call})) return;
    const std::string suggestion = module_.suggest_label(grammar::module_block, address.call);
    report_import(block, {rules::import_target, joined({"The module call \"", address.call,
                                                        "\" is not declared.", suggestion})});
  }

  void check_import_provider(const BlockView& block, const BlockView& resource) {
    const ValueReader provider = block.argument("provider");
    if (!provider.exists()) return;
    const ValueReader own = resource.argument("provider");
    if (own.exists() && same_provider(own, provider)) return;
    report_import_provider(
        block, joined({"\"provider\" must match the provider argument of ", resource.address(),
                       ". Remove it here, and set it in the resource block."}));
  }
  static bool same_provider(const ValueReader& a, const ValueReader& b) {
    const ProviderName x = provider_name(text_in(a));
    const ProviderName y = provider_name(text_in(b));
    return x.name == y.name && x.alias == y.alias;
  }

  /// Checks that the instance key fits the resource. Skips imports with `for_each`, which may be
  /// empty, and OpenTofu, which checks this only when it plans.
  void check_import_instance(const BlockView& block, const TargetAddress& address,
                             const ReferenceSteps& steps, const BlockView& resource) {
    if (module_.is_for_opentofu() || block.argument("for_each").exists()) return;
    const auto [has_count, has_for_each] = module_.repetition_of(resource);
    std::string detail;
    if (address.key == 0) {
      if (!has_count && !has_for_each) return;
      detail = joined({"uses ", has_count ? "count" : "for_each",
                       ". Specify the instance to import, such as ", resource.address(),
                       has_count ? "[0]." : "[\"a\"]."});
    } else {
      const bool is_text = steps.kind(address.key) == ReferenceSteps::Kind::text_key;
      if (is_text ? has_for_each : has_count) return;
      detail = joined({"does not use ", is_text ? "for_each" : "count", ", so it has no instance [",
                       is_text ? "\"" : "", steps[address.key], is_text ? "\"" : "", "]."});
    }
    report_import(block, {rules::import_instance,
                          joined({"The resource ", resource.address(), " ", detail})});
  }

  /// The first `import` block for each constant target.
  std::map<std::string, BlockView> imported_{};
};

}  // namespace tfpp::detail
