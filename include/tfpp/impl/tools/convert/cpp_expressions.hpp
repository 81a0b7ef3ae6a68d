// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/impl/document/expr/loop.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>
#include <tfpp/impl/tools/convert/cpp_comments.hpp>
#include <tfpp/impl/tools/convert/cpp_getters.hpp>
#include <tfpp/impl/tools/convert/cpp_scope.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail::cpp {

/// Translates syntax trees to the fluent API. A part without an exact equivalent, such as a
/// template directive, stays in native syntax inside `expr`.
class ExpressionTranslator {
 public:
  /// @param tree must outlive the translator
  ExpressionTranslator(CodeScope& scope, const SyntaxTree& tree,
                       InnerComments comments = InnerComments())
      : scope_(&scope), tree_(&tree), comments_(std::move(comments)) {}

  /// Returns the code for the whole expression, unless it is better left in native syntax.
  [[nodiscard]] std::optional<std::string> whole() const {
    const std::size_t mark = scope_->mark();
    std::optional<Piece> piece = translate(tree_->root(), 0);
    if (!piece) return std::nullopt;
    if (piece->kind != Kind::constant) return std::move(piece->code);
    if (scope_->mark() == mark) return std::nullopt;
    return called("to_expr", {piece->code});
  }

  /// Returns a plain C++ value for a node that consists of literals.
  [[nodiscard]] std::optional<std::string> constant(const SyntaxNode& node) const {
    std::optional<Piece> piece = is_plain(node, 0) ? translate(node, 0) : std::nullopt;
    if (!piece) return std::nullopt;
    return std::move(piece->code);
  }

 private:
  enum class Kind : std::uint8_t {
    /// A plain C++ value, whose operators are not Terraform's.
    constant,
    expression,
    /// An expression that needs parentheses as an operand.
    operation,
    /// A block. A function takes it in place of its reference, but an operator needs `.ref()`.
    block,
  };
  struct Piece {
    std::string code{};
    Kind kind = Kind::expression;

    [[nodiscard]] std::string as_expr() const {
      return kind == Kind::block ? code + ".ref()" : code;
    }
    [[nodiscard]] std::string operand() const {
      return kind == Kind::operation ? joined({"(", code, ")"}) : as_expr();
    }
  };

  /// Deeper expressions are easier to read in native syntax.
  static constexpr int deepest = 12;

  [[nodiscard]] Piece child(const SyntaxNode& node, int depth) const {
    if (std::optional<Piece> piece = translate(node, depth + 1)) return std::move(*piece);
    text::ShortText source;
    SyntaxPrinter(source, *tree_).print(node);
    for (CodeScope::Binding& each : scope_->bindings()) {
      each.is_in_text =
          each.is_in_text ||
          (!each.is_iterator && names_variable(source.view(), Lexer::Start::expression, each.name));
    }
    return {called("expr", {literal(source.view())})};
  }
  [[nodiscard]] Pieces children(const SyntaxNode& node, int depth) const {
    Pieces out;
    for (const SyntaxNode each : node) out.push_back(child(each, depth).code);
    return out;
  }

  /// Does `InnerComments::attach` for the children of a list or call.
  std::string attach_comments(Pieces& values, const SyntaxNode& node) const {
    std::vector<TextSpan> places;
    for (const SyntaxNode each : node) places.push_back({each.begin_offset(), each.end_offset()});
    return comments_.attach(values, places, {node.begin_offset(), node.end_offset()});
  }

  [[nodiscard]] Piece tuple(const SyntaxNode& node, int depth) const {
    Pieces elements = children(node, depth);
    const std::string end = attach_comments(elements, node);
    return {bracketed("List{", elements, "}") + end, Kind::constant};
  }

  [[nodiscard]] std::optional<Piece> translate(const SyntaxNode& node, int depth) const {
    const std::size_t mark = scope_->mark();
    std::optional<Piece> piece = depth > deepest ? std::nullopt : by_kind(node, depth);
    if (!piece) scope_->forget(mark);
    return piece;
  }

  [[nodiscard]] bool is_plain(const SyntaxNode& node, int depth) const {
    if (node.kind() == SyntaxKind::tuple || node.kind() == SyntaxKind::object) {
      for (const SyntaxNode each : node)
        if (depth >= deepest || !is_plain(each, depth + 1)) return false;
    }
    const std::size_t mark = scope_->mark();
    const std::optional<Piece> piece = translate(node, depth);
    scope_->forget(mark);
    return piece && piece->kind == Kind::constant;
  }

  [[nodiscard]] std::optional<Piece> by_kind(const SyntaxNode& node, int depth) const {
    switch (node.kind()) {
      case SyntaxKind::null:
        return Piece{"nullptr", Kind::constant};
      case SyntaxKind::boolean:
        return Piece{std::string(node.text()), Kind::constant};
      case SyntaxKind::number:
        if (!text::is_json_number(node.text())) return std::nullopt;
        return Piece{number_literal(node.text()), Kind::constant};
      case SyntaxKind::text:
        return Piece{literal(node.text()), Kind::constant};
      case SyntaxKind::tuple:
        return tuple(node, depth);
      case SyntaxKind::object:
        return object(node, depth);
      case SyntaxKind::conditional:
        return Piece{called("cond", children(node, depth))};
      case SyntaxKind::reference:
        return reference(node, depth);
      case SyntaxKind::postfix:
        return postfix(node, depth);
      case SyntaxKind::for_tuple:
      case SyntaxKind::for_object:
        return loop(node, depth);
      case SyntaxKind::call:
        return call(node, depth);
      case SyntaxKind::unary:
      case SyntaxKind::binary:
        return operation(node, depth);
      case SyntaxKind::template_text:
        return interpolation(node, depth);
      default:
        return std::nullopt;
    }
  }

  [[nodiscard]] std::optional<Piece> object(const SyntaxNode& node, int depth) const {
    Pieces names;
    Pieces members;
    std::vector<TextSpan> places;
    std::set<std::string> keys;
    for (SyntaxNode::Iterator each = node.begin(); each != node.end(); ++each) {
      const SyntaxNode name = *each;
      const bool is_computed = name.kind() == SyntaxKind::reference ||
                               name.kind() == SyntaxKind::call ||
                               name.kind() == SyntaxKind::template_text;
      if (name.kind() != SyntaxKind::text && !is_computed) return std::nullopt;
      const std::string key = child(name, depth).as_expr();
      if (!keys.insert(key).second) return std::nullopt;
      names.push_back(key);
      members.push_back(child(*++each, depth).code);
      places.push_back({name.begin_offset(), (*each).end_offset()});
    }
    const std::string end =
        comments_.attach(members, places, {node.begin_offset(), node.end_offset()});
    for (std::size_t i = 0; i < members.size(); ++i) members[i] = entry_of(names[i], members[i]);
    return Piece{bracketed("Object{", members, "}") + end, Kind::constant};
  }

  /// Returns the code for a built-in or undeclared object, or an empty string.
  static std::string named_value(const SyntaxNode& node, std::string_view name) {
    const AddressKind kind = root_kind(node.text());
    if (kind == AddressKind::variable || kind == AddressKind::local || kind == AddressKind::module)
      return called(node.text(), {literal(name)});
    return has_built_in_attribute(node.text(), name) ? joined({node.text(), "::", name}) : "";
  }

  [[nodiscard]] std::optional<Piece> reference(const SyntaxNode& node, int depth) const {
    if (const CodeScope::Binding* bound = scope_->binding(node.text()))
      return bound_name(node, *bound, depth);
    if (node.text() == "self") return with_steps("self", node.begin(), depth);
    const std::size_t address_end = read_address(node).end;
    std::string address(node.text());
    std::string_view name;
    SyntaxNode::Iterator step = node.begin();
    for (; step != node.end() && (*step).end_offset() <= address_end; ++step)
      address.append(".").append(name = (*step).text());
    if (name.empty()) return std::nullopt;
    const CodeObject known = scope_->object(address).value_or(CodeObject{named_value(node, name)});
    if (known.code.empty()) return std::nullopt;
    if (step == node.end())
      return Piece{known.code, known.is_block ? Kind::block : Kind::expression};
    if (const Pieces getters = getters_of(known, step); !getters.empty())
      return with_steps(known.code, step, depth, getters);
    // The splat of a block depends on its `for_each`, and an action has no attributes.
    const bool needs_ref =
        (*step).kind() == SyntaxKind::splat
            ? known.is_block && (known.schema || known.block.items().argument("for_each"))
            : known.is_block && (*step).kind() == SyntaxKind::attribute && node.text() == "action";
    return with_steps(needs_ref ? known.code + ".ref()" : known.code, step, depth);
  }

  [[nodiscard]] std::optional<Piece> bound_name(const SyntaxNode& node,
                                                const CodeScope::Binding& bound, int depth) const {
    SyntaxNode::Iterator step = node.begin();
    if (!bound.is_iterator) return with_steps(scope_->use(bound), step, depth);
    if (step == node.end() || (*step).kind() != SyntaxKind::attribute ||
        !grammar::has_word("key value", (*step).text()))
      return std::nullopt;
    const std::string code = joined({scope_->use(bound), ".", (*step).text()});
    return with_steps(code, ++step, depth);
  }

  [[nodiscard]] std::optional<Piece> postfix(const SyntaxNode& node, int depth) const {
    SyntaxNode::Iterator step = node.begin();
    const SyntaxNode base = *step;
    // The builder would drop the parentheses of `(a[*].b).c`.
    if (base.kind() == SyntaxKind::reference || base.kind() == SyntaxKind::postfix)
      return std::nullopt;
    std::optional<Piece> piece = translate(base, depth + 1);
    if (piece && (base.kind() == SyntaxKind::tuple || base.kind() == SyntaxKind::object))
      piece = Piece{called("to_expr", {piece->code})};
    if (!piece || piece->kind == Kind::constant) return std::nullopt;
    // Terraform can splat any value, but a typed result allows that only for lists and sets.
    bool has_splat = false;
    for (const SyntaxNode each : node) has_splat = has_splat || each.kind() == SyntaxKind::splat;
    return with_steps(has_splat ? called("Expr", {piece->code}) : piece->operand(), ++step, depth);
  }

  /// The builder chooses the names of a loop's variables, so only a loop with those names fits.
  [[nodiscard]] std::optional<Piece> loop(const SyntaxNode& node, int depth) const {
    std::vector<CodeScope::Binding>& open = scope_->bindings();
    const std::size_t first = open.size();
    Pieces names;
    SyntaxNode::Iterator part = node.begin();
    for (; (*part).kind() == SyntaxKind::name; ++part) names.emplace_back((*part).text());
    if (names.back() != numbered("v", loops_ + 1) ||
        (names.size() == 2 && names.front() != numbered("k", loops_ + 1)))
      return std::nullopt;
    Pieces arguments{child(*part, depth).code};
    for (const std::string& name : names) open.push_back({.name = name, .parameter = name});
    ++loops_;
    const auto returning = [&](bool is_entry) {
      const std::size_t mark = scope_->mark();
      std::string result = child(*++part, depth).as_expr();
      if (is_entry) result = called("entry", {result, child(*++part, depth).code});
      Pieces parameters;
      for (std::size_t i = first; i < open.size(); ++i)
        parameters.push_back(scope_->is_used(i, mark) ? "Expr " + open[i].name : "Expr");
      return lambda(scope_->end_lambda(first, mark), parameters, "return " + result);
    };
    const bool is_map = node.kind() == SyntaxKind::for_object;
    arguments.push_back(returning(is_map));
    if (node.has_condition()) arguments.push_back(called("where", {returning(false)}));
    if (node.groups()) arguments.emplace_back("grouped");
    --loops_;
    // The builder avoids a name that it finds in the text of the loop.
    const bool is_renamed = open[first].is_in_text || open.back().is_in_text;
    open.resize(first);
    if (is_renamed) return std::nullopt;
    return Piece{called(is_map ? "for_map" : "for_list", arguments)};
  }

  [[nodiscard]] std::optional<Piece> with_steps(const std::string& code, SyntaxNode::Iterator step,
                                                int depth, const Pieces& getters = {}) const {
    Pieces parts{code};
    for (std::size_t i = 0; step != SyntaxNode::Iterator(); ++step, ++i) {
      const SyntaxNode own = *step;
      if (Access::has(own, dotted)) return std::nullopt;
      if (own.kind() == SyntaxKind::index) {
        parts.back() += bracketed("[", {child(*own.begin(), depth).code}, "]");
      } else if (i < getters.size() && !getters[i].empty()) {
        parts.push_back(joined({".", getters[i], "()"}));
      } else {
        parts.push_back(own.kind() == SyntaxKind::splat ? ".splat()"
                                                        : called(".attr", {literal(own.text())}));
      }
    }
    std::string flat = separated(parts, "");
    if (flat.size() <= 60 || parts.size() == 1) return Piece{std::move(flat)};
    return Piece{chained(parts[0], Pieces(parts.begin() + 1, parts.end()))};
  }

  [[nodiscard]] std::optional<Piece> call(const SyntaxNode& node, int depth) const {
    const BuiltInFunction* function = find_function(node.text());
    // A type would be translated as a value, and an `Object` quotes a key such as `for`.
    if (function_traits(without_core(node.text())).takes_type) return std::nullopt;
    Pieces arguments = children(node, depth);
    // A call has no place for a comment after its last argument.
    if (node.expands()) {
      arguments.back() = called("expand", {arguments.back()});
    } else if (!attach_comments(arguments, node).empty()) {
      return std::nullopt;
    }
    if (function != nullptr && !function->traits.is_newer) {
      const FunctionSignature signature = function->signature();
      const bool is_keyword = grammar::has_word(keywords, node.text());
      if ((arguments.size() == signature.count && !node.expands()) ||
          (signature.is_variadic && arguments.size() > signature.count))
        return Piece{called(joined({"fn::", node.text(), is_keyword ? "_" : ""}), arguments)};
    }
    arguments.insert(arguments.begin(), literal(node.text()));
    return Piece{called("call", arguments)};
  }

  [[nodiscard]] std::optional<Piece> operation(const SyntaxNode& node, int depth) const {
    SyntaxNode::Iterator each = node.begin();
    const SyntaxNode first = *each;
    Piece left = child(first, depth);
    if (node.op() == SyntaxOperator::negate && first.kind() == SyntaxKind::number &&
        left.code == first.text() && left.code != "0")
      return Piece{'-' + left.code, Kind::constant};
    if (node.kind() == SyntaxKind::unary) {
      if (left.kind == Kind::constant) return std::nullopt;
      return Piece{joined({spelling(node.op()), left.operand()}), Kind::operation};
    }
    // C++ rejects arithmetic on strings, which Terraform converts.
    if ((*++each).kind() == SyntaxKind::text && precedence(node.op()) != Precedence::equality)
      return std::nullopt;
    const Piece second = child(*each, depth);
    if (left.kind == Kind::constant) {
      if (second.kind == Kind::constant) return std::nullopt;
      if (left.code != first.text() || first.kind() != SyntaxKind::number)
        left.code = called("to_expr", {left.code});
    }
    return Piece{group_of(joined({left.operand(), " ", spelling(node.op())}) +
                          char{space_or_break} + second.operand()),
                 Kind::operation};
  }

  [[nodiscard]] std::optional<Piece> interpolation(const SyntaxNode& node, int depth) const {
    Pieces arguments(1);
    std::string format;
    for (const SyntaxNode part : node) {
      if (part.kind() == SyntaxKind::text) {
        if (part.text().empty() || part.text().contains('\0')) return std::nullopt;
        for (const char c : part.text()) format.append(c == '{' || c == '}' ? 2 : 1, c);
        continue;
      }
      // `tmpl` would merge a constant or another template into its text.
      if (part.kind() >= SyntaxKind::template_text) return std::nullopt;
      Piece piece = child(part, depth);
      if (piece.kind == Kind::constant) return std::nullopt;
      format += "{}";
      arguments.push_back(std::move(piece.code));
    }
    arguments[0] = literal(format);
    return Piece{called("tmpl", arguments)};
  }

  CodeScope* scope_;
  const SyntaxTree* tree_;
  InnerComments comments_;
  /// The number of `for` expressions around the current node.
  mutable std::size_t loops_ = 0;
};

}  // namespace tfpp::detail::cpp
