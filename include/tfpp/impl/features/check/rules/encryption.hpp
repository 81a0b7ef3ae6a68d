// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Checks the references to key providers and methods in OpenTofu's state encryption settings.
class EncryptionCheck : public RuleCheck {
 public:
  explicit EncryptionCheck(const RuleContext& context) : RuleCheck(context) {
    for (const BlockView& encryption : blocks_of(module_.merged())) {
      for (const BlockView& block : encryption.blocks()) {
        if (block.row() == grammar::key_provider_block) key_providers_.insert(name_of(block));
        if (block.row() == grammar::encryption_method_block) methods_.insert(name_of(block));
      }
    }
  }

  /// Checks every `encryption` block, in linear time.
  void on_start() override {
    for (const CheckedFile& file : module_.files(FileKind::configuration)) {
      for (const BlockView& encryption : blocks_of(*file.document))
        for (const BlockView& block : encryption.blocks()) check_block(block);
    }
  }

  /// Returns whether `root` starts a reference to a key provider rather than to a module object.
  static bool is_key_provider(const CheckedExpression& expression, std::string_view root) {
    return root == grammar::key_provider_block.name &&
           expression.is_inside(grammar::encryption_block);
  }

 private:
  static std::vector<BlockView> blocks_of(const Document& document) {
    std::vector<BlockView> out;
    for (const BlockView& terraform : document.blocks(grammar::terraform_block.name))
      for (const BlockView& block : terraform.static_blocks(grammar::encryption_block.name))
        out.push_back(block);
    return out;
  }
  static std::string name_of(const BlockView& block) {
    return joined({block.label(0), ".", block.label(1)});
  }

  void check_block(const BlockView& block) {
    const bool is_key_provider = block.row() == grammar::key_provider_block;
    if (is_key_provider || block.row() == grammar::encryption_method_block)
      return check_values(block, is_key_provider);
    check_target(block);
  }

  // Key providers.

  /// Checks the arguments of a key provider or method.
  void check_values(const BlockView& block, bool is_key_provider) {
    for_each_value_in(block, [&](const ValuePosition& position) {
      if (position.is_key) return;
      const ValueReader& value = position.value;
      with_syntax_as(value, role_at(position), [&](const SyntaxTree& tree) {
        for_each_reference(tree, position.local_names,
                           [&](const SyntaxNode& reference, const auto&) {
                             check_key_provider(value, ReferenceSteps(reference));
                           });
      });
      const std::string_view text = text_in(value);
      const bool is_bare = is_written_string(value) && text.starts_with("key_provider.");
      if (!is_bare || (is_key_provider && place_of(position.value).name != "chain")) return;
      if (is_key_provider && !module_.has(grammar::bare_chain_since)) {
        return problems_.add(
            {rules::unsuitable_value_type,
             joined({grammar::unavailable_text("a bare key provider reference here",
                                               grammar::bare_chain_since, *module_.target()),
                     " Write ${", text, "} instead."})},
            part_of(value));
      }
      if (const auto parsed = parse_bare_reference(value))
        check_key_provider(value, ReferenceSteps(parsed->tree().root()));
    });
  }

  void check_key_provider(const ValueReader& value, const ReferenceSteps& steps) {
    if (steps[0] != grammar::key_provider_block.name) return;
    const DocumentPart part = part_of(value, steps, 2);
    if (!steps.is_name(1) || !steps.is_name(2)) {
      return problems_.add(
          {rules::encryption_reference, "Invalid Key Provider expression format",
           "Expected a key provider's type and name, such as key_provider.pbkdf2.main."},
          part);
    }
    check_declared(key_providers_, joined({steps[1], ".", steps[2]}), "key provider",
                   grammar::key_provider_block.name, part);
  }

  void check_declared(const std::set<std::string>& declared, const std::string& name,
                      std::string_view what, std::string_view type, const DocumentPart& part) {
    if (!module_.is_whole() || declared.contains(name)) return;
    const std::string suggestion = module_.suggest(name, [&](const auto& consider) {
      for (const std::string& other : declared) consider(other);
    });
    problems_.add(
        {rules::undeclared_encryption, joined({"Reference to undeclared ", what}),
         joined({"The encryption block does not declare ", type, ".", name, ".", suggestion})},
        part);
  }

  // Methods.

  /// Checks a block that selects a method: `state`, `plan`, `fallback`, or a remote state block.
  void check_target(const BlockView& block) {
    if (const ValueReader method = block.argument("method"); method.exists())
      check_method(block, method);
    for (const BlockView& nested : block.blocks()) check_target(nested);
  }

  void check_method(const BlockView& block, const ValueReader& method) {
    const std::optional<ParsedSyntax> parsed = parse_bare_reference(method);
    if (!parsed) return;
    const ReferenceSteps steps(parsed->tree().root());
    if (steps.size() != 3 || steps[0] != grammar::encryption_method_block.name ||
        !steps.is_name(1) || !steps.is_name(2)) {
      return problems_.add({rules::encryption_reference, "Invalid encryption method identifier",
                            "Expected a method's type and name, such as method.aes_gcm.main."},
                           part_of(method));
    }
    if (is_flag_set(block, "enforced") && steps[1] == "unencrypted") {
      problems_.add({rules::enforced_encryption,
                     "\"enforced\" requires encryption, but this method does not encrypt. Choose "
                     "another method, or set \"enforced\" to false."},
                    part_of(method));
    }
    check_declared(methods_, joined({steps[1], ".", steps[2]}), "encryption method",
                   grammar::encryption_method_block.name, part_of(method));
  }

  /// The declared key providers and methods, as TYPE.NAME.
  std::set<std::string> key_providers_{};
  std::set<std::string> methods_{};
};

}  // namespace tfpp::detail
