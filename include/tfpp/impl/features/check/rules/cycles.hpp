// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/dependency_graph.hpp>
#include <tfpp/impl/features/check/module/overrides.hpp>
#include <tfpp/impl/features/check/module/provider_inheritance.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/features/functions/evaluator/certain_references.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/language/grammar/self_references.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>
#include <tfpp/impl/load/schema/provider_source.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Finds dependency cycles. The graph uses Terraform's nodes and their names: each variable
/// validation, module argument and module output is a separate node, as are the start and end of a
/// module call. Dependencies inside local child modules are followed one level deep, and further if
/// a provider configuration may depend on a module that uses it.
class CycleCheck : public RuleCheck {
 public:
  explicit CycleCheck(const RuleContext& context)
      : CycleCheck(context.module, context.overrides, &context.children, context.problems,
                   std::make_shared<SuppliedKeys>()) {
    folders_ = &context.folders;
  }

  void on_expression(const CheckedExpression& expression) override {
    if (overrides_.replace(expression.position)) return;
    // All expressions of a resource belong to one node.
    const BlockView& block = expression.block();
    if (!is_resource(block) || !is_same_block(block, current_block_))
      current_ = node_of(expression);
    current_block_ = block;
    const std::string& name = current_;
    if (name.empty()) return;
    if (block.row() == grammar::provider_block) computed_providers_.insert(name);
    expression.for_each_reference(
        [&](const SyntaxNode& node) { check_reference(expression, name, ReferenceSteps(node)); });
  }

  /// Reports the cycles, in linear time.
  void on_finish() override {
    follows_providers_ = may_cycle_through_provider();
    // Reading the child modules is needless if there is no cycle whatever their outputs depend on.
    if (children_->has_calls() && !has_nested_call_value_ && !follows_providers_ &&
        !graph_.has_cycle_with(widest_outputs_))
      return;
    children_->for_each_readable_call([&](const BlockView& call, const CheckedModule& child) {
      if (!follows_providers_ && !read_calls_.contains(std::string(call.label(0)))) return;
      const bool was_whole = is_whole_;
      add_child(module_.merged_block(call), child, graph_of(child, 0));
      if (is_whole_ || !was_whole) return;
      problems_.add({rules::unchecked_module_call,
                     "The modules are too large or too deeply nested for tfpp to find every "
                     "dependency cycle through them. Run terraform validate."},
                    part_of(call, DocumentPart::first_label), Severity::warning);
    });
    for (std::vector<Edge>& cycle : graph_.cycles()) {
      if (problems_.is_full()) return;
      report(std::move(cycle));
    }
  }

 private:
  using Edge = DependencyGraph::Edge;
  using SuppliedKeys = std::map<std::string, ProviderKey, std::less<>>;

  /// @param children null if the graph is built for the module's caller
  CycleCheck(const CheckedModule& module, const Overrides& overrides, const ChildModules* children,
             CheckProblems& problems, std::shared_ptr<SuppliedKeys> supplied)
      : RuleCheck(module, problems),
        overrides_(overrides),
        children_(children),
        supplied_(std::move(supplied)) {
    for (const CheckedFile& file : module.files(FileKind::configuration)) {
      for (const BlockView& block : file.document->blocks()) add_implied(block);
    }
  }

  [[nodiscard]] bool is_child() const noexcept { return children_ == nullptr; }

  // Node names.

  static std::string local_node(std::string_view name) {
    return joined({"local.", name, " (expand)"});
  }
  static std::string validation_node(std::string_view name) {
    return joined({"var.", name, " (validation)"});
  }
  static std::string call_node(std::string_view call) {
    return joined({"module.", call, " (expand)"});
  }
  static std::string end_of_call_node(std::string_view call) {
    return joined({"module.", call, " (close)"});
  }
  static std::string argument_node(std::string_view call, std::string_view name) {
    return joined({"module.", call, ".var.", name, " (expand)"});
  }
  static std::string output_node(std::string_view call, std::string_view name) {
    return joined({"module.", call, ".output.", name, " (expand)"});
  }
  /// @param prefix `data.`, `ephemeral.` or empty
  static std::string resource_node(std::string_view prefix, std::string_view type,
                                   std::string_view name) {
    return joined({prefix, type, ".", name});
  }
  static std::string_view prefix_of(const BlockView& block) noexcept {
    if (block.row() == grammar::data_block) return "data.";
    return block.row() == grammar::ephemeral_block ? "ephemeral." : "";
  }
  /// Returns the node of a provider configuration, which is named after its source address.
  std::string provider_node(const ProviderName& provider) {
    std::string& source = sources_[std::string(provider.name)];
    if (source.empty()) source = with_default_host(module_.provider_key(provider).source);
    if (provider.alias.empty()) return joined({"provider[\"", source, "\"]"});
    return joined({"provider[\"", source, "\"].", provider.alias});
  }
  /// In a child module, a configuration that the caller supplies has a marked name. In the checked
  /// module, one without a block has an empty name.
  std::string configuration_node(const ProviderKey& key) {
    const BlockView block = module_.find_provider(key);
    if (block && (!is_child() || has_settings(block)))
      return provider_node({block.label(0), alias_of(block)});
    if (!is_child()) return {};
    return supplied_->emplace(joined({"^", key.source, " ", key.alias}), key).first->first;
  }

  static bool is_resource(const BlockView& block) noexcept {
    return block.row() == grammar::resource_block || block.row() == grammar::data_block ||
           block.row() == grammar::ephemeral_block;
  }

  /// Returns the node that contains the expression, or an empty string if nothing can depend on it.
  std::string node_of(const CheckedExpression& expression) {
    const BlockView& block = expression.block();
    if (block.row() == grammar::locals_block) return local_node(expression.argument());
    if (is_resource(block)) return resource_node(prefix_of(block), block.label(0), block.label(1));
    if (is_child() && block.row() == grammar::output_block)
      return joined({"output.", block.label(0), " (expand)"});
    if (block.row() == grammar::variable_block && !is_child())
      return validation_node(block.label(0));
    if (block.row() == grammar::provider_block)
      return provider_node({block.label(0), alias_of(block)});
    if (block.row() != grammar::module_block) return {};
    has_nested_call_value_ = has_nested_call_value_ || !expression.position.nested.empty();
    const bool is_listed = expression.position.nested.empty() &&
                           grammar::find_argument(block.row(), expression.argument()) != nullptr;
    return is_listed ? call_node(block.label(0))
                     : argument_node(block.label(0), expression.argument());
  }

  // Edges.

  /// Adds the dependencies that a block has without any reference.
  void add_implied(const BlockView& block) {
    const DocumentPart part = part_of(block);
    if (block.row() == grammar::module_block) {
      const std::string_view call = block.label(0);
      graph_.add(end_of_call_node(call), call_node(call), part);
      add_arguments(call, block);
      for (const BlockView& escape : block.static_blocks(grammar::argument_escape_block.name))
        add_arguments(call, escape);
    } else if (is_resource(block)) {
      const ValueReader given = overrides_.get(block, "provider");
      const std::string_view type = block.label(0);
      const ProviderName provider = is_written_string(given)
                                        ? provider_name(text_in(given))
                                        : ProviderName{implied_local_name(type), {}};
      if (provider.name != last_provider_.name || provider.alias != last_provider_.alias) {
        last_provider_ = provider;
        last_provider_node_ = configuration_node(module_.provider_key(provider));
      }
      if (!last_provider_node_.empty())
        graph_.add(resource_node(prefix_of(block), type, block.label(1)), last_provider_node_,
                   part);
    }
  }
  void add_arguments(std::string_view call, const BlockView& body) {
    for (const ArgumentView& argument : body.arguments()) {
      if (grammar::find_argument(grammar::module_block, argument.name) != nullptr) continue;
      const std::string node = argument_node(call, argument.name);
      const DocumentPart part = part_of(argument.value);
      graph_.add(end_of_call_node(call), node, part);
      graph_.add(node, call_node(call), part);
    }
  }

  void check_reference(const CheckedExpression& expression, const std::string& from,
                       const ReferenceSteps& steps) {
    const std::optional<std::string> to = target_of(steps, expression);
    if (!to) return;
    if (*to != from) return graph_.add(from, *to, part_of(expression.position.value, steps));
    if (expression.block().row() == grammar::locals_block) {
      problems_.add({rules::self_referencing_local,
                     joined({"The local value \"", expression.argument(),
                             "\" refers to itself. Move its input into a separate local value."})},
                    part_of(expression.position.value, steps));
    } else if (is_resource(expression.block())) {
      check_self(expression, steps);
    }
  }

  /// Returns the node that a reference depends on.
  std::optional<std::string> target_of(const ReferenceSteps& steps,
                                       const CheckedExpression& expression) {
    const ObjectSteps object = ObjectSteps::read(steps);
    if (!object.is_complete) return std::nullopt;
    switch (object.kind) {
      case AddressKind::local:
        return local_node(steps[1]);
      case AddressKind::variable:
        return is_child() ? joined({"var.", steps[1], " (expand)"}) : validation_node(steps[1]);
      case AddressKind::module:
        return target_in_module(steps, expression);
      case AddressKind::resource:
        return resource_node("", object.type, object.name);
      case AddressKind::data:
      case AddressKind::ephemeral:
        return resource_node(joined({steps[0], "."}), object.type, object.name);
      default:
        return std::nullopt;
    }
  }

  std::string target_in_module(const ReferenceSteps& steps, const CheckedExpression& expression) {
    const std::string_view call = steps[1];
    const std::size_t output = steps.skip_key(2);
    if (!steps.is_name(output)) return end_of_call_node(call);
    read_calls_.emplace(call);
    std::string node = output_node(call, steps[output]);
    graph_.add(node, call_node(call), part_of(expression.position.value, steps));
    if (!is_child() && children_->called(call) != nullptr)
      widest_outputs_.push_back({graph_.node(node), graph_.node(end_of_call_node(call))});
    return node;
  }

  // Child modules.

  /// Returns whether there would be a cycle if every called module used every provider.
  bool may_cycle_through_provider() {
    if (computed_providers_.empty() || !children_->has_calls()) return false;
    std::vector<Edge> edges = widest_outputs_;
    const DependencyGraph::Node any = graph_.node("provider");
    for (const ChildModules::Call& call : children_->calls())
      edges.push_back({graph_.node(end_of_call_node(call.block.label(0))), any});
    for (const std::string& name : computed_providers_) edges.push_back({any, graph_.node(name)});
    return graph_.has_cycle_with(edges);
  }

  /// Copies the dependencies of a child module, which lead from its outputs to its variables and
  /// providers.
  void add_child(const BlockView& call, const CheckedModule& child, const DependencyGraph& inner) {
    constexpr std::size_t max_edges = 200'000;
    if (graph_.edges().size() > max_edges) {
      is_whole_ = false;
      return;
    }
    const std::string prefix = joined({"module.", call.label(0), "."});
    for (const Edge& edge : inner.edges()) {
      const std::string from = joined({prefix, inner.name(edge.from)});
      const std::string_view to = inner.name(edge.to);
      if (const auto key = supplied_->find(to); key == supplied_->end()) {
        graph_.add(from, joined({prefix, to}), {});
      } else if (const std::string provider = supplied_by(call, child, key->second);
                 !provider.empty()) {
        graph_.add(from, provider, {});
        graph_.add(end_of_call_node(call.label(0)), provider, {});
      }
    }
  }

  /// Returns the node of the configuration that a called module gets for `key`, if there is one.
  std::string supplied_by(const BlockView& call, const CheckedModule& child,
                          const ProviderKey& key) {
    const std::optional<ProviderKey> outer = key_in_caller(module_, call, child, key);
    return outer ? configuration_node(*outer) : "";
  }

  const DependencyGraph& graph_of(const CheckedModule& child, std::size_t depth) {
    constexpr std::size_t deepest = 8;
    const auto [entry, is_new] = child_graphs_.try_emplace(&child);
    DependencyGraph& graph = entry->second;
    if (!is_new) return graph;
    const Overrides overrides(child);
    CheckProblems ignored;
    CycleCheck inner(child, overrides, nullptr, ignored, supplied_);
    for (const CheckedFile& file : child.files(FileKind::configuration)) {
      visit_values(*file.document, [&](const ValuePosition& position) {
        with_syntax_of(position.value, position.is_key, [&](const SyntaxTree& tree) {
          inner.on_expression({position, role_at(position), tree});
        });
      });
    }
    for (const BlockView& call : child.merged().blocks(grammar::module_block.name)) {
      const CheckedModule* const called =
          follows_providers_ ? folders_->child_of(child, call) : nullptr;
      if (called != nullptr && depth == deepest) is_whole_ = false;
      if (called != nullptr && depth < deepest)
        inner.add_child(call, *called, graph_of(*called, depth + 1));
    }
    is_whole_ = is_whole_ && inner.is_whole_;
    return graph = std::move(inner.graph_);
  }

  // Resources that refer to themselves.

  void check_self(const CheckedExpression& expression, const ReferenceSteps& steps) {
    if (expression.argument_role() == grammar::Role::enabled)
      return check_enabled(expression, steps);
    const BlockView& block = expression.block();
    const bool decides_instances =
        expression.is_argument_of_top("count") || expression.is_argument_of_top("for_each");
    const std::span<const BlockView> nested = expression.position.nested;
    const std::string_view item = nested.empty() ? expression.argument() : nested.front().type();
    if (may_refer_to_owner(block.row(), item) || (!decides_instances && !has_instances(block)))
      return;
    const std::size_t name = find_address_root(steps[0]) == nullptr ? 1 : 2;
    if (steps.is_key(name + 1)) return;
    problems_.add(
        {rules::self_referential_block,
         joined({block.address(),
                 " refers to its own attributes, which are unknown until it is created. Only its "
                 "provisioners, connections and postconditions may refer to it, as self."})},
        part_of(expression.position.value, steps));
  }
  /// OpenTofu evaluates `enabled` while the resource is null, so only reading an attribute fails.
  void check_enabled(const CheckedExpression& expression, const ReferenceSteps& steps) {
    if (!steps.is_name(address_size(find_address_root(steps[0])))) return;
    for_each_evaluated_reference(expression.tree, {}, [&](const SyntaxNode& reference) {
      if (reference.index() != steps.node().index()) return;
      problems_.add({rules::invalid_enabled_argument,
                     joined({"enabled decides whether ", expression.block().address(),
                             " exists, so it cannot read that block's own attributes."})},
                    part_of(expression.position.value, steps));
    });
  }
  /// Returns whether the block is certain to have at least one instance.
  [[nodiscard]] bool has_instances(const BlockView& block) const {
    const ValueReader count = overrides_.get(block, "count");
    if (count.exists()) {
      const std::optional<int> number = count.try_as<int>();
      return number && *number > 0;
    }
    return !overrides_.get(block, "for_each").exists();
  }

  // Reporting.

  void report(std::vector<Edge> cycle) {
    constexpr std::size_t max_listed = 10;
    // Start at an explicit reference rather than an implied dependency.
    const auto reference = std::ranges::find_if(
        cycle, [](const Edge& edge) { return edge.part.offset != DocumentPart::whole; });
    std::rotate(cycle.begin(), reference == cycle.end() ? cycle.begin() : reference, cycle.end());
    // A cycle within a child module is reported when that module is checked.
    if (!cycle[0].part.node) return;
    std::string summary = "Cycle: ";
    for (std::size_t i = 0; i < cycle.size() && i < max_listed; ++i) {
      if (i != 0) summary += ", ";
      summary += graph_.name(cycle[i].from);
    }
    if (cycle.size() > max_listed) summary += ", ...";
    problems_.add({rules::cycle, summary,
                   joined({"These ", std::to_string(cycle.size()),
                           " objects depend on each other in a cycle, so they cannot be evaluated. "
                           "Remove one of the references, such as this one from ",
                           graph_.name(cycle[0].from), " to ", graph_.name(cycle[0].to), "."})},
                  cycle[0].part);
  }

  const Overrides& overrides_;
  const ChildModules* children_;
  ModuleFolders* folders_ = nullptr;
  DependencyGraph graph_{};
  /// The nodes of the provider configurations that have expressions.
  std::set<std::string> computed_providers_{};
  bool follows_providers_ = false;
  /// Whether no dependency inside a child module has been left out for its size or depth.
  bool is_whole_ = true;
  /// The block of the most recent expression, and its node.
  BlockView current_block_{};
  std::string current_{};
  /// The provider of the most recent resource, and its node if it is configured.
  ProviderName last_provider_{};
  std::string last_provider_node_{};
  /// The module calls whose outputs something depends on.
  std::set<std::string> read_calls_{};
  /// From each output that is read to the end of its call, which depends on all arguments.
  std::vector<Edge> widest_outputs_{};
  /// Whether a call has an expression in a nested block, which its end may not depend on.
  bool has_nested_call_value_ = false;
  std::unordered_map<const CheckedModule*, DependencyGraph> child_graphs_{};
  /// The configurations that callers supply, by their nodes here and in the graphs of children.
  std::shared_ptr<SuppliedKeys> supplied_;
  /// Provider source addresses, by local name.
  std::unordered_map<std::string, std::string> sources_{};
};

}  // namespace tfpp::detail
