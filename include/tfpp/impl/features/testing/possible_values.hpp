// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/document/expr/call.hpp>
#include <tfpp/impl/base/stack.hpp>
#include <tfpp/impl/compare/secrets/secret_nodes.hpp>
#include <tfpp/impl/document/model/path_step.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/features/check/module/open_text.hpp>
#include <tfpp/impl/features/testing/block_index.hpp>
#include <tfpp/impl/features/testing/syntax_value.hpp>
#include <tfpp/impl/features/testing/template_pieces.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A value that an expression may turn out to have.
struct PossibleValue {
  /// Null after a local value that is undeclared or in a cycle, and beyond the limits.
  ValueRef node{};
  /// The expressions that lead to it, and so have the same value. The outermost comes first.
  std::vector<ValueRef> spellings{};
  /// Whether the value is only some part of `node`, as that of `local.sizes[var.env]` is.
  bool is_part = false;
  /// Whether it was taken or put together from something secret.
  bool is_secret = false;
  /// Whether `node` is the result of `merge`. It starts with a computed key for each argument whose
  /// keys are unknown. That key and its value are the argument.
  bool is_merged = false;
};

/// Reads an expression through local values, `merge` and the branches of conditionals. It evaluates
/// nothing, so every other expression stays as it is.
///
///     locals { tags = merge(var.tags, { Env = var.live ? "prod" : "test" }) }
///     local.tags.Env   // "prod" or "test"
class PossibleValues {
 public:
  /// Both arguments may be null, and must outlive this object.
  PossibleValues(const Document* module, const SecretNodes* secrets) noexcept
      : module_(module), secrets_(secrets) {}

  static bool is_expression(ValueRef node) { return node && ValueReader(node, {}).is_expr(); }

  /// Returns at least one value. They are valid as long as this object.
  std::vector<PossibleValue> of(ValueRef node) { return all_of({.value = {node}}); }
  std::vector<PossibleValue> of(const SyntaxNode& node, const SyntaxTree& tree) {
    try {
      return of(kept(SyntaxValue{node, tree}));
    } catch (const Error&) {
      return {PossibleValue()};
    }
  }

 private:
  /// A few local values can spell a huge value, so all calls share a limit on their work.
  static constexpr std::size_t most_work = 20000;
  static constexpr std::size_t bytes_per_step = 256;
  static constexpr std::size_t deepest = 100;
  /// Beyond this number of results, a conditional argument of `merge` counts as unknown.
  static constexpr std::size_t most_merges = 64;

  struct Step {
    std::string text;
    /// The name or the index, if it is constant.
    std::optional<std::string> key{};
  };
  struct Walk {
    PossibleValue value{};
    /// The steps that are still to take from `value`. The next comes last.
    std::vector<Step> steps{};
    /// The local values on the way here.
    std::set<std::string> entered{};
    std::size_t depth = 0;
  };

  struct Merged {
    std::vector<ValueRef> unknown{};
    std::map<std::string_view, ValueRef> members{};
    bool is_secret = false;

    friend void emit_value(ValueSink& sink, const Merged& merged) {
      sink.begin_object();
      std::set<std::string> seen;
      for (const ValueRef argument : merged.unknown) {
        const Expr key = ValueReader(argument, {}).as_expr();
        if (!seen.emplace(key.view().text).second) continue;
        sink.key(key.view());
        emit_value(sink, Stored{argument});
      }
      for (const auto& [name, value] : merged.members) {
        sink.key(name);
        emit_value(sink, Stored{value});
      }
      sink.end_object();
    }
  };

  bool spend(std::size_t work) noexcept {
    work_ += work;
    return work_ <= most_work;
  }

  template <class T>
  ValueRef kept(const T& content) {
    const ValueRef node = node_of(storage_.emplace_back(content));
    spend(node.byte_size() / bytes_per_step);
    return node;
  }

  [[nodiscard]] bool is_secret(ValueRef node) const {
    return secrets_ != nullptr && (secrets_->nodes.contains(node) || secrets_->has_pieces_in(node));
  }
  [[nodiscard]] bool has_secret(const PossibleValue& value) const {
    if (value.is_secret || secrets_ == nullptr) return value.is_secret;
    const auto piece = secrets_->pieces.lower_bound({value.node, no_node});
    return secrets_->are_in(value.node) ||
           (piece != secrets_->pieces.end() && value.node.contains(piece->first));
  }

  std::vector<PossibleValue> all_of(Walk first) {
    std::vector<PossibleValue> out;
    std::vector<Walk> open;
    open.push_back(std::move(first));
    while (!open.empty()) {
      Walk walk = std::move(open.back());
      open.pop_back();
      try {
        if (advance(walk, open)) continue;
      } catch (const Error&) {
        // No value can hold it.
        walk.value.node = {};
      }
      walk.value.is_part = !walk.steps.empty();
      out.push_back(std::move(walk.value));
    }
    return out;
  }

  /// Returns the values of an operand of the expression that `outer` has reached.
  std::vector<PossibleValue> operand(const Walk& outer, ValueRef node) {
    if (outer.depth == deepest || lacks_stack(outer.depth, StackRoom::for_parser))
      return {PossibleValue()};
    return all_of({{node}, {}, outer.entered, outer.depth + 1});
  }

  /// Adds to `open` what `walk` leads to, or returns false if it ends here.
  bool advance(Walk& walk, std::vector<Walk>& open) {
    if (!spend(1)) walk.value.node = {};
    const ValueRef node = walk.value.node;
    if (!is_expression(node)) {
      const ValueRef part =
          node && !walk.steps.empty() ? part_of(node, walk.steps.back()) : ValueRef();
      if (!part) return false;
      walk.steps.pop_back();
      return go_on(walk, part, open);
    }
    const ParsedSyntax parsed = parse_stored(ValueReader(node, {}));
    if (!parsed.ok()) return false;
    if (walk.steps.empty()) walk.value.spellings.push_back(node);
    return advance_in(parsed.tree(), walk, open);
  }

  bool advance_in(const SyntaxTree& tree, Walk& walk, std::vector<Walk>& open) {
    const SyntaxNode root = tree.root();
    const auto value_of = [&](const SyntaxNode& part) { return kept(SyntaxValue{part, tree}); };
    switch (root.kind()) {
      case SyntaxKind::reference:
        return advance_reference(tree, walk, open);
      case SyntaxKind::postfix:
        if (has_splat(root) && !walk.steps.empty()) return false;
        add_steps(tree, walk);
        return go_on(walk, value_of(*root.begin()), open);
      case SyntaxKind::conditional: {
        SyntaxNode::Iterator branch = ++root.begin();
        const ValueRef yes = value_of(*branch);
        Walk other = walk;
        spend(walk.entered.size() / 16);
        return go_on(other, value_of(*++branch), open) && go_on(walk, yes, open);
      }
      case SyntaxKind::call:
        return (root.text() == "merge" || root.text() == "core::merge") &&
               advance_merge(tree, walk, open);
      case SyntaxKind::template_text:
        if (walk.steps.empty()) fill_template(tree, walk);
        return false;
      default: {
        const ValueRef literal = value_of(root);
        return !is_expression(literal) && go_on(walk, literal, open);
      }
    }
  }

  /// Continues at `next`, which comes from the node that `walk` has reached.
  bool go_on(Walk& walk, ValueRef next, std::vector<Walk>& open, bool is_merged = false) const {
    walk.value.is_secret = walk.value.is_secret || is_secret(walk.value.node);
    walk.value.node = next;
    walk.value.is_merged = is_merged;
    open.push_back(std::move(walk));
    return true;
  }

  // References

  static bool has_splat(const SyntaxNode& traversal) {
    for (const SyntaxNode step : traversal)
      if (step.kind() == SyntaxKind::splat) return true;
    return false;
  }

  bool advance_reference(const SyntaxTree& tree, Walk& walk, std::vector<Walk>& open) {
    const SyntaxNode root = tree.root();
    if (!walk.steps.empty()) {
      // Further steps would continue the splat.
      if (has_splat(root)) return false;
      std::string text(SyntaxValue{root, tree}.expression().view().text);
      for (; !walk.steps.empty(); walk.steps.pop_back()) text += walk.steps.back().text;
      return go_on(walk, kept(Expr(ExprView{text, Precedence::primary})), open);
    }
    if (root.text() != "local" || root.empty()) return false;
    const std::string name(name_in(*root.begin()));
    add_steps(tree, walk);
    const bool is_new = module_ != nullptr && walk.entered.insert(name).second;
    if (is_new && index_ == nullptr) index_ = BlockIndex::of(*module_);
    return go_on(walk, is_new ? node_of(index_->local(name)) : ValueRef(), open);
  }

  static std::string_view name_in(const SyntaxNode& step) {
    return step.kind() == SyntaxKind::index ? (*step.begin()).text() : step.text();
  }

  /// Adds the steps after the first child of the root, which is a name or an expression.
  void add_steps(const SyntaxTree& tree, Walk& walk) {
    std::vector<Step> steps;
    for (SyntaxNode::Iterator at = ++tree.root().begin(); at != tree.root().end(); ++at) {
      const SyntaxNode step = *at;
      if (step.kind() == SyntaxKind::splat) {
        steps.push_back({step.is_attribute_only() ? ".*" : "[*]"});
      } else if (step.kind() == SyntaxKind::attribute) {
        steps.push_back({joined({".", step.text()}), std::string(step.text())});
      } else {
        const SyntaxValue key{*step.begin(), tree};
        const std::string text(key.expression().view().text);
        const std::vector<PossibleValue> keys = operand(walk, kept(key));
        steps.push_back({Access::has(step, dotted) ? "." + text : joined({"[", text, "]"}),
                         keys.size() == 1 ? text_of(keys.front()) : std::nullopt});
      }
    }
    walk.steps.insert(walk.steps.end(), steps.rbegin(), steps.rend());
  }

  /// Returns the string to which a known string, number or bool converts.
  static std::optional<std::string> text_of(const PossibleValue& value) {
    if (!value.node || value.is_part || is_expression(value.node)) return std::nullopt;
    const ValueReader read(value.node, {});
    if (read.kind() == ValueKind::boolean) return read.as_bool() ? "true" : "false";
    if (read.kind() != ValueKind::number) return read.try_as<std::string>();
    const std::optional<EvaluatedNumber> number = EvaluatedNumber::parse(read.as_number_text());
    if (!number) return std::nullopt;
    const EvaluatedValue text =
        convert(EvaluatedValue::number(*number), EvaluatedType::string()).value;
    return text.has_content() ? std::optional(text.as_string()) : std::nullopt;
  }

  static bool is_computed(ValueRef key) { return constant_key(key).empty() && is_expression(key); }

  /// Returns null unless the step certainly selects a part.
  static ValueRef part_of(ValueRef whole, const Step& step) {
    ValueRef found;
    if (!step.key) return found;
    for (const auto [key, member] : whole.members())
      if (is_computed(key) || unmarked_text(key) == *step.key)
        found = is_computed(key) ? ValueRef() : member;
    std::size_t index = 0;
    const char* const end = step.key->data() + step.key->size();
    const std::from_chars_result read = std::from_chars(step.key->data(), end, index);
    if (read.ec != std::errc() || read.ptr != end) return found;
    for (const ValueRef element : whole.elements())
      if (index-- == 0) return element;
    return found;
  }

  // merge

  bool advance_merge(const SyntaxTree& tree, Walk& walk, std::vector<Walk>& open) {
    std::vector<Merged> results(1);
    for (const ValueRef argument : arguments_of(tree)) {
      if (!argument) return false;
      std::vector<PossibleValue> values = operand(walk, argument);
      const auto is_open = [](const PossibleValue& one) { return !one.node || one.is_part; };
      if (values.size() * results.size() > most_merges || std::ranges::any_of(values, is_open))
        values = {PossibleValue{argument}};
      std::vector<Merged> longer;
      for (const Merged& before : results)
        for (const PossibleValue& value : values) add(value, longer.emplace_back(before));
      results = std::move(longer);
    }
    for (std::size_t i = results.size(); i-- > 0;) {
      Walk next = walk;
      next.value.is_secret = next.value.is_secret || results[i].is_secret;
      go_on(next, kept(results[i]), open, /*is_merged=*/true);
    }
    return true;
  }

  /// An expanded argument counts as one whose keys are unknown.
  std::vector<ValueRef> arguments_of(const SyntaxTree& tree) {
    std::vector<ValueRef> out;
    for (const SyntaxNode argument : tree.root()) out.push_back(kept(SyntaxValue{argument, tree}));
    if (!tree.root().expands()) return out;
    const ValueRef last = out.back();
    out.pop_back();
    for (const ValueRef element : last.elements()) out.push_back(element);
    if (last.is_list()) return out;
    if (out.empty()) return {ValueRef()};
    const std::string text = joined({"merge(", to_native(Stored{last}), "...)"});
    out.push_back(kept(Expr(ExprView{text, Precedence::primary})));
    return out;
  }

  void add(const PossibleValue& argument, Merged& merged) {
    merged.is_secret = merged.is_secret || has_secret(argument);
    if (argument.node.is_null()) return;
    bool has_known_keys = argument.node.is_object();
    for (const auto [key, member] : argument.node.members())
      has_known_keys = has_known_keys && (argument.is_merged || !is_computed(key));
    if (!has_known_keys) return add_unknown(argument.node, merged);
    for (const auto [key, member] : argument.node.members()) {
      if (is_computed(key)) {
        add_unknown(member, merged);
      } else {
        merged.members[unmarked_text(key)] = member;
      }
    }
  }

  /// An argument with unknown keys may replace any member, but it removes none.
  void add_unknown(ValueRef argument, Merged& merged) {
    if (!spend(1 + merged.members.size())) fail({"the merged value is too large"});
    merged.unknown.push_back(argument);
    for (auto& [name, value] : merged.members)
      value = kept(tfpp::call("lookup", Stored{argument}, name, Stored{value}));
  }

  // String templates

  /// Replaces each interpolation that has only one possible value.
  void fill_template(const SyntaxTree& tree, Walk& walk) {
    if (!TemplatePieces::fits(tree.root())) return;
    TemplatePieces pieces;
    bool is_changed = false;
    bool has_secret_piece = false;
    for (const SyntaxNode part : tree.root()) {
      if (part.kind() == SyntaxKind::text) {
        pieces.add(part, tree);
        continue;
      }
      const ValueRef written = kept(SyntaxValue{part, tree});
      const std::vector<PossibleValue> values = operand(walk, written);
      const PossibleValue& value = values.front();
      if (values.size() == 1 && value.node != written && add(value, pieces)) {
        is_changed = true;
        has_secret_piece = has_secret_piece || has_secret(value);
      } else {
        pieces.add(part, tree);
      }
    }
    if (!is_changed) return;
    walk.value.is_secret = walk.value.is_secret || has_secret_piece || is_secret(walk.value.node) ||
                           has_password(pieces.known().joined_by("x"));
    walk.value.node = kept(pieces.value());
  }

  /// Returns false if a template cannot take the value.
  static bool add(const PossibleValue& value, TemplatePieces& pieces) {
    if (const std::optional<std::string> text = text_of(value)) {
      pieces.add(*text);
      return true;
    }
    if (value.is_part || !is_expression(value.node)) return false;
    const ParsedSyntax parsed = parse_stored(ValueReader(value.node, {}));
    if (parsed.ok()) pieces.add(parsed.tree().root(), parsed.tree());
    return parsed.ok();
  }

  const Document* module_;
  std::shared_ptr<const BlockIndex> index_{};
  const SecretNodes* secrets_;
  std::deque<Value> storage_{};
  std::size_t work_ = 0;
};

}  // namespace tfpp::detail
