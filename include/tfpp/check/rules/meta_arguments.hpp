// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/module.hpp>
#include <tfpp/check/module/reference_steps.hpp>
#include <tfpp/grammar/address_words.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Holds `depends_on` and `replace_triggered_by` to the objects that they may name.
class MetaArgumentCheck {
 public:
  MetaArgumentCheck(const CheckedModule& module, CheckProblems& problems)
      : module_(module), problems_(problems) {}

  /// Looks at a block at the top of a file.
  void check(const BlockView& block) {
    // In OpenTofu one of three says how many there are; loading has seen to the first two.
    const std::string_view lifecycle = grammar::resource_lifecycle_block.name;
    const ValueReader enabled = block.block(lifecycle).get("enabled");
    const bool has_count = block.get("count").exists();
    if (!enabled.exists() || has_count == block.get("for_each").exists()) return;
    if (grammar::find_argument(block.row(), "count") == nullptr) return;
    const std::string_view other = has_count ? "count" : "for_each";
    const char* first = argument_item_of(block.node(), other);
    const char* second = argument_item_of(block.block(lifecycle).node(), "enabled");
    problems_.add({rules::excluded_argument,
                   has_count ? "Invalid combination of \"count\" and \"enabled\""
                             : "Invalid combination of \"enabled\" and \"for_each\"",
                   joined({"Both say how many instances ", block.address(), " has. Remove ", other,
                           " or enabled."})},
                  {first < second ? first : second});
  }

  void check(const CheckedExpression& expression) {
    const grammar::Role role = expression.argument_role();
    if (role == grammar::Role::dependencies) {
      check_depends_on(expression);
    } else if (role == grammar::Role::replace_triggers) {
      check_replace_triggered_by(expression);
    }
  }

 private:
  void report(const CheckedExpression& expression, const SyntaxNode& node, Finding finding) {
    problems_.add(std::move(finding), expression.part(node));
  }

  // depends_on

  void check_depends_on(const CheckedExpression& expression) {
    const SyntaxNode reference = expression.tree.root();
    if (reference.kind() != SyntaxKind::reference) return;
    const ReferenceSteps steps(reference);
    if (steps.starts_with(AddressKind::action) && module_.has(grammar::action_block.since)) {
      return report(expression, reference,
                    {rules::depends_on_action,
                     "Nothing can depend on an action. Name the resource that triggers it."});
    }
    const std::size_t size = size_of_object(steps);
    if (size == 0 || steps.size() <= size) return;
    const std::string_view text = text_of(expression.position.value.node());
    const std::size_t begin = reference.begin_offset();
    report(expression, reference,
           {rules::depends_on_attribute,
            joined({"This is a part of ", text.substr(begin, steps.end(size - 1) - begin),
                    ", and only on the whole can something depend. Leave off what follows it."})});
  }

  /// How many steps name the object that a reference begins with; 0 if that cannot be told.
  static std::size_t size_of_object(const ReferenceSteps& steps) noexcept {
    const AddressRoot* root = find_address_root(steps[0]);
    if (root == nullptr) return is_reserved_root(steps[0]) ? 0 : with_key(steps, 2);
    if (root->kind == AddressKind::self_) return 0;
    if (root->kind == AddressKind::action) return with_key(steps, 2);
    if (root->kind == AddressKind::module) {
      const std::size_t module = with_key(steps, 2);
      return steps.is_name(module) ? module + 1 : module;
    }
    return root->names == 2 ? with_key(steps, 3) : 2;
  }
  static std::size_t with_key(const ReferenceSteps& steps, std::size_t size) noexcept {
    return steps.is_key(size) ? size + 1 : size;
  }

  // replace_triggered_by

  void check_replace_triggered_by(const CheckedExpression& expression) {
    std::size_t resources = 0;
    bool is_sound = true;
    for_each_reference(
        expression.tree, {}, [&](const SyntaxNode& node, const std::vector<std::string_view>&) {
          const ReferenceSteps steps(node);
          if (is_sound && is_complete(expression, steps) && has_possible_key(expression, steps)) {
            if (is_resource(steps))
              ++resources;
            else
              check_beside_resource(expression, steps);
          } else {
            is_sound = false;
          }
        });
    if (!is_sound || resources == 1) return;
    report(
        expression, expression.tree.root(),
        {rules::replace_triggered_by_target,
         resources == 0 ? "An element names the resource whose change asks for the replacement, "
                          "or one of its attributes; this names none."
                        : "An element names one resource; this names several. Make an element of "
                          "each."});
  }

  /// Whether the reference names an object. If not, that is told.
  bool is_complete(const CheckedExpression& expression, const ReferenceSteps& steps) {
    if (is_reserved_root(steps[0])) {
      report(
          expression, steps.node(),
          {rules::reserved_symbol,
           joined({"The name ", steps[0],
                   " is kept for a later version of the language. If a provider has resources of ",
                   "that type, write resource.", steps[0], "."})});
      return false;
    }
    const AddressRoot* root = find_address_root(steps[0]);
    const std::size_t names = root == nullptr ? 1 : root->names;
    for (std::size_t i = 1; i <= names; ++i) {
      if (steps.is_name(i)) continue;
      report(expression, steps.node(),
             {rules::invalid_reference, joined({"\"", steps[0], "\" must be followed by ",
                                                names == 2 ? "type and name" : "a name", "."})});
      return false;
    }
    return true;
  }

  /// Whether the index of the instance is not a literal that no instance has. If it is, that is
  /// reported.
  bool has_possible_key(const CheckedExpression& expression, const ReferenceSteps& steps) {
    const AddressRoot* root = find_address_root(steps[0]);
    const std::size_t key = root == nullptr ? 2 : root->names + 1;
    if (!is_resource(steps) || !steps.is_impossible_key(key)) return true;
    report(expression, steps.node(),
           {rules::invalid_instance_key,
            "The key of an instance must be a whole number or a string."});
    return false;
  }

  static bool is_resource(const ReferenceSteps& steps) noexcept {
    const AddressRoot* root = find_address_root(steps[0]);
    return root == nullptr || is_resource_mode(root->kind);
  }

  void check_beside_resource(const CheckedExpression& expression, const ReferenceSteps& steps) {
    const std::string_view root = steps[0];
    if (is_instance_key(root, steps[1])) return;
    const bool is_instance = is_repetition(root_kind(root));
    report(
        expression, steps.node(),
        {rules::replace_triggered_by_reference,
         joined({"Invalid ", is_instance ? root : "", is_instance ? " " : "",
                 "reference in replace_triggered_by expression"}),
         joined(
             {"Beside the resource, an element can refer to count.index and each.key only, not to ",
              root, is_instance ? "." : "", is_instance ? steps[1] : "",
              ". To replace a resource when another value changes, let a terraform_data hold ",
              "the value and name that."})});
  }

  const CheckedModule& module_;
  CheckProblems& problems_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
