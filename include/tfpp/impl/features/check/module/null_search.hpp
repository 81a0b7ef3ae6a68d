// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/features/check/module/open_text.hpp>
#include <tfpp/impl/features/check/module/root_values.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A module under test, and the blocks that call it.
struct TestedModule {
  const Document* document = nullptr;
  std::vector<std::pair<BlockView, const TestedModule*>> callers{};
  /// The modules that it calls, by the name of the call.
  std::map<std::string_view, const TestedModule*> called{};
  /// For a root module, the values in its variable files.
  const RootValues* files = nullptr;

  void add_call(const BlockView& call, TestedModule& child) {
    child.callers.emplace_back(call, this);
    called.emplace(call.label(0), &child);
  }
};

/// Finds out whether the configuration itself can make an expression null, which leaves an argument
/// unset. It follows variables, local values, outputs, arguments and `each.value` to a `null`, an
/// optional attribute, decoded data or a part of another root's output.
class NullSearch {
 public:
  /// Later calls reuse what it has learned about the values that `value` refers to.
  /// @param block the top-level block that has the value
  bool finds(const ValueReader& value, const BlockView& block, const TestedModule& module) {
    origin_ = block;
    depends_on_origin_ = false;
    added_.clear();
    const bool is_found = value.exists() && in_new_value(value, {block, &module}, std::nullopt);
    if (depends_on_origin_)
      for (const Seen::iterator entry : added_) seen_.erase(entry);
    return is_found;
  }

  /// Like `finds`, but only for a null that the configuration spells out and passes on whole, as in
  /// `var.on ? 1 : null`. Decoded data, members and the attributes of providers do not count.
  static bool finds_plain(const ValueReader& value, const BlockView& block,
                          const TestedModule& module) {
    NullSearch plain;
    plain.only_plain_ = true;
    return plain.finds(value, block, module);
  }

  /// Returns a search that passes over each `null` that the configuration spells out.
  static NullSearch without_literals() {
    NullSearch out;
    out.counts_literals_ = false;
    return out;
  }

  /// Returns the names of the arguments and members in `block`, at any depth, that it `finds`, and
  /// the types of its dynamic blocks, which may generate none. Later calls reuse its answers.
  /// @param known The arguments of `block` itself that need no search.
  std::vector<std::string_view> nullable_names(const BlockView& block, const TestedModule& module,
                                               const std::set<std::string_view>& known) {
    std::vector<std::string_view> names;
    add_nullable(block, {block, &module}, names, known);
    return names;
  }

 private:
  /// Past this many values and operations, anything may be null.
  static constexpr std::size_t deepest = 96;

  /// Stands for this number of steps or more, and for an unknown number.
  static constexpr std::size_t many_steps = 5;

  struct Site {
    BlockView block;
    const TestedModule* module;
    std::size_t depth = 0;
    /// The number of steps from the value to the part that is sought.
    std::size_t steps = many_steps;
  };
  /// Nothing for the value itself; else the name of a part at any depth, or "" for any part.
  using Sought = std::optional<std::string>;

  using Seen = std::map<std::tuple<const TestedModule*, const void*, Sought, std::size_t>, bool>;

  void add_nullable(const BlockView& body, const Site& site, std::vector<std::string_view>& names,
                    const std::set<std::string_view>& known) {
    for (const ArgumentView& one : body.arguments())
      if (!known.contains(one.name)) add_nullable(one.name, one.value, site, names);
    for (const BlockView& nested : body.blocks()) {
      if (nested.row() == grammar::dynamic_block) names.push_back(nested.label(0));
      add_nullable(nested, site, names, {});
    }
  }
  void add_nullable(std::string_view name, const ValueReader& value, const Site& site,
                    std::vector<std::string_view>& names) {
    if (value.is_expr() && finds(value, site.block, *site.module)) names.push_back(name);
    for (const ValueReader element : if_literal(value)) add_nullable({}, element, site, names);
    for (const ObjectMember& one : if_literal(value).members())
      add_nullable(one.name, one.value, site, names);
  }

  bool in_value(const ValueReader& value, Site site, const Sought& sought) {
    if (!value.exists() || (only_plain_ && sought)) return false;
    const auto [entry, is_new] =
        seen_.try_emplace({site.module, node_of(value).id(), sought, sought ? site.steps : 0});
    if (!is_new) return entry->second;
    added_.push_back(entry);
    return entry->second = in_new_value(value, std::move(site), sought);
  }

  bool in_new_value(const ValueReader& value, Site site, const Sought& sought) {
    if (++site.depth > deepest) return !only_plain_;
    if (value.is_null()) return !sought && counts_literals_;
    if (value.is_expr()) {
      const ParsedSyntax parsed = parse_stored(value);
      return parsed.ok() ? in_node(parsed.tree().root(), site, sought) : !only_plain_;
    }
    const auto in_part = [&](std::string_view name, const ValueReader& part) {
      return (is_sought(name, *sought) && in_value(part, site, std::nullopt)) ||
             in_value(part, site, sought);
    };
    if (!sought) return false;
    site.steps = many_steps;
    for (const ValueReader element : if_literal(value))
      if (in_part({}, element)) return true;
    for (const ObjectMember& member : if_literal(value).members())
      if (in_part(member.name, member.value)) return true;
    return false;
  }

  static bool is_sought(std::string_view name, const std::string& sought) noexcept {
    return sought.empty() || name == sought;
  }

  static std::vector<SyntaxNode> children_of(const SyntaxNode& node) {
    std::vector<SyntaxNode> out;
    for (const SyntaxNode child : node) out.push_back(child);
    return out;
  }

  /// Returns what to look for in a value to which `last` is the last step.
  static Sought through(const SyntaxNode& last, const Sought& sought) {
    if (sought) return sought;
    return std::string(last.kind() == SyntaxKind::attribute ? last.text() : std::string_view());
  }

  bool in_node(const SyntaxNode& node, Site site, const Sought& sought) {
    if (++site.depth > deepest || (only_plain_ && sought)) return !only_plain_;
    if (node.kind() != SyntaxKind::reference && node.kind() != SyntaxKind::conditional)
      site.steps = many_steps;
    const std::vector<SyntaxNode> parts = children_of(node);
    const auto in_any = [&](std::size_t first, const Sought& what) {
      return std::any_of(parts.begin() + static_cast<std::ptrdiff_t>(first), parts.end(),
                         [&](const SyntaxNode& part) { return in_node(part, site, what); });
    };
    switch (node.kind()) {
      case SyntaxKind::null:
        return !sought && counts_literals_;
      case SyntaxKind::conditional:
        // `x != null ? x : y` is written to rule it out.
        if (const std::size_t safe = sought ? 0 : guarded_branch(parts))
          return in_node(parts[3 - safe], site, sought);
        if (only_plain_ &&
            std::ranges::count(children_of(parts[0]), SyntaxKind::null, &SyntaxNode::kind) != 0)
          return parts[1].kind() == SyntaxKind::null || parts[2].kind() == SyntaxKind::null;
        return in_any(1, sought);
      case SyntaxKind::reference:
        return in_reference(node.text(), parts, site, sought);
      case SyntaxKind::postfix:
        return in_node(parts.front(), site, through(parts.back(), sought));
      case SyntaxKind::call:
        if (decodes_null(node.text())) return !only_plain_;
        // A group that takes no part in a match is null.
        if (sought && node.text().starts_with("regex"))
          return parts.empty() || parts[0].kind() != SyntaxKind::text ||
                 parts[0].text().contains(")?") || parts[0].text().contains('|');
        if (sought) return in_any(0, node.text() == "zipmap" ? "" : sought);
        if (node.text() == "one") return true;
        if (node.text() == "lookup" || node.text() == "element")
          return !parts.empty() && (in_node(parts[0], site, "") || in_any(1, std::nullopt));
        return passes_null(node.text()) && in_any(0, std::nullopt);
      case SyntaxKind::object:
        for (std::size_t i = 0; sought && i + 1 < parts.size(); i += 2) {
          const bool may_be_it =
              parts[i].kind() != SyntaxKind::text || is_sought(parts[i].text(), *sought);
          if (may_be_it && in_node(parts[i + 1], site, std::nullopt)) return true;
        }
        return sought && in_any(0, sought);
      case SyntaxKind::tuple:
      case SyntaxKind::for_tuple:
      case SyntaxKind::for_object:
        return sought && (((sought->empty() || node.kind() == SyntaxKind::for_object) &&
                           in_any(0, std::nullopt)) ||
                          in_any(0, sought));
      default:
        return false;
    }
  }

  static bool is_same(const SyntaxNode& a, const SyntaxNode& b) {
    return a.kind() == b.kind() && a.text() == b.text() &&
           std::ranges::equal(children_of(a), children_of(b), is_same);
  }

  /// Returns whether `value` is not null if `test` has this `result`.
  static bool rules_out(const SyntaxNode& test, bool result, const SyntaxNode& value) {
    const std::vector<SyntaxNode> sides = children_of(test);
    if (test.op() == (result ? SyntaxOperator::logical_and : SyntaxOperator::logical_or))
      return rules_out(sides[0], result, value) || rules_out(sides[1], result, value);
    if (test.op() != (result ? SyntaxOperator::not_equal : SyntaxOperator::equal)) return false;
    const std::size_t other = sides[0].kind() == SyntaxKind::null ? 1 : 0;
    return sides[1 - other].kind() == SyntaxKind::null && is_same(sides[other], value);
  }

  /// Returns the place of the branch that a conditional takes only if it is not null, or 0.
  static std::size_t guarded_branch(const std::vector<SyntaxNode>& parts) {
    if (rules_out(parts[0], true, parts[1])) return 1;
    return rules_out(parts[0], false, parts[2]) ? 2 : 0;
  }

  static bool decodes_null(std::string_view function) noexcept {
    return function.ends_with("jsondecode") || function.ends_with("yamldecode") ||
           function.ends_with("decode_tfvars") || function.ends_with("ephemeralasnull");
  }

  static bool passes_null(std::string_view function) noexcept {
    return function == "try" || function.starts_with("to") || function.ends_with("sensitive");
  }

  bool in_reference(std::string_view root, const std::vector<SyntaxNode>& steps, Site site,
                    const Sought& outer) {
    if (steps.empty()) return false;
    const std::string_view name = steps.front().text();
    const Sought sought = steps.size() > 1 ? through(steps.back(), outer) : outer;
    if (only_plain_ && sought && root != "module" && root != data_resource_type) return false;
    const Document& module = *site.module->document;
    const BlockFinder finder(module);
    site.steps = (outer ? site.steps : 0) + steps.size() - 1;
    if (root == grammar::data_block.name && steps.size() > 1 && reads_root_outputs(name))
      return is_within_output(finder.view(finder.find(root, {name, steps[1].text()})),
                              site.steps - 1);
    site.steps = (std::min)(site.steps + (root == "each" ? 1 : 0), many_steps);
    if (root == "local") return in_value(module.local(name), site, sought);
    if (root == "each" && name == "value")
      return in_value(site.block.argument("for_each"), site, sought.value_or(""));
    if (root == "module") return in_output(site, steps, outer);
    if (root != "var") {
      const BlockView resource =
          finder.view(finder.find(grammar::resource_block.name, {root, name}));
      return resource && in_resource({resource, site.module, site.depth}, steps, outer);
    }
    const BlockView variable = finder.view(finder.find(grammar::variable_block.name, {name}));
    if (!sought && variable.argument("nullable").try_as<bool>() == false) return false;
    if (const ValueReader type = variable.argument("type"); sought && type.exists()) {
      const ParsedSyntax parsed = parse_expression(type.try_as<std::string>().value_or(""));
      if (parsed.ok() && is_optional_in(parsed.tree().root(), *sought)) return true;
    }
    if (site.module->files != nullptr && in_value(site.module->files->get(name), site, sought))
      return true;
    bool uses_default = site.module->callers.empty();
    for (const auto& [call, caller] : site.module->callers) {
      uses_default = uses_default || !call.argument(name).exists();
      if (in_value(call.argument(name), {call, caller, site.depth, site.steps}, sought))
        return true;
    }
    return uses_default && in_value(variable.argument("default"), site, sought);
  }

  /// A state has no null output, but any part of one may be null.
  /// @param steps Those that follow the address of `reader`.
  static bool is_within_output(const BlockView& reader, std::size_t steps) {
    const bool has_key = reader.argument("count").exists() || reader.argument("for_each").exists();
    return steps > (has_key ? 3U : 2U);
  }

  bool in_output(const Site& site, const std::vector<SyntaxNode>& steps, const Sought& outer) {
    const std::size_t at = steps.size() > 1 && steps[1].kind() != SyntaxKind::attribute ? 2 : 1;
    const auto child = site.module->called.find(steps.front().text());
    if (child == site.module->called.end() ||
        (only_plain_ && at == 2 && steps[1].kind() == SyntaxKind::splat))
      return false;
    if (at >= steps.size()) {
      for (const BlockView& output : child->second->document->outputs()) {
        const Site inner{output, child->second, site.depth};
        if (outer && ((is_sought(output.label(0), *outer) &&
                       in_value(output.argument("value"), inner, std::nullopt)) ||
                      in_value(output.argument("value"), inner, outer)))
          return true;
      }
      return false;
    }
    const BlockFinder finder(*child->second->document);
    const BlockView output =
        finder.view(finder.find(grammar::output_block.name, {steps[at].text()}));
    return in_value(output.argument("value"), {output, child->second, site.depth},
                    at + 1 < steps.size() ? through(steps.back(), outer) : outer);
  }

  static bool may_keep_imported_values(const Site& site) {
    if (!site.block.static_block(grammar::resource_lifecycle_block.name)
             .argument("ignore_changes")
             .exists())
      return false;
    const TestedModule* root = site.module;
    for (std::size_t i = 0; i < deepest && !root->callers.empty(); ++i)
      root = root->callers.front().second;
    return !root->document->blocks(grammar::import_block.name).empty();
  }

  /// An optional argument that nobody sets or computes reads as null.
  bool in_resource(const Site& site, const std::vector<SyntaxNode>& steps, const Sought& outer) {
    const std::size_t at = steps.size() > 1 && steps[1].kind() != SyntaxKind::attribute ? 2 : 1;
    if (at >= steps.size() || (only_plain_ && steps[1].kind() == SyntaxKind::splat)) return false;
    const ModuleSchemas* const schemas = schemas_of(DocumentAccess::source(*site.module->document));
    const SchemaItem item =
        schemas == nullptr ? SchemaItem() : schemas->of(site.block)[steps[at].text()];
    const bool is_input =
        site.block.label(0) == data_resource_type &&
        (steps[at].text() == data_resource_input || steps[at].text() == data_resource_output);
    if (!only_plain_ && !item.is_required() && steps[at].text() != "id" &&
        may_keep_imported_values(site))
      return true;
    if (!is_input && (item.is_computed() || item.is_required())) return false;
    const ValueReader value =
        site.block.argument(is_input ? data_resource_input : steps[at].text());
    depends_on_origin_ = depends_on_origin_ || (!item && !value.exists() && !is_input);
    // Without a schema, another block of the type shows that it is an argument.
    const bool is_argument = item ? !item.is_block()
                                  : origin_.label(0) == site.block.label(0) &&
                                        origin_.argument(steps[at].text()).exists();
    if (!value.exists()) return is_input || is_argument;
    return in_value(value, site, at + 1 < steps.size() ? through(steps.back(), outer) : outer);
  }

  /// Returns whether a type has the attribute as an optional one without a default.
  static bool is_optional_in(const SyntaxNode& type, const std::string& sought) {
    const std::vector<SyntaxNode> parts = children_of(type);
    for (std::size_t i = 0; i < parts.size(); ++i) {
      if (type.kind() == SyntaxKind::object && i % 2 == 1 &&
          is_sought(parts[i - 1].text(), sought) && parts[i].text() == "optional" &&
          children_of(parts[i]).size() == 1)
        return true;
      if (is_optional_in(parts[i], sought)) return true;
    }
    return false;
  }

  bool only_plain_ = false;
  bool counts_literals_ = true;
  Seen seen_{};

  // The current search.
  BlockView origin_{};
  bool depends_on_origin_ = false;
  std::vector<Seen::iterator> added_{};
};

}  // namespace tfpp::detail
