// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/language/syntax/native_text.hpp>
#include <tfpp/impl/meaning/fill/filled_variables.hpp>

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// How much of a value's type matters where it is used.
enum class TypeNeed : std::uint8_t {
  exact,
  /// Only the types of the elements, and whether it is a set, as in `for_each`.
  elements,
  /// Only what JSON shows, and whether it is a set.
  data,
  /// Like `data`, and the value is converted there, so it needs no `tostring`.
  converted,
};

/// Replaces the filled variables in one expression. It edits the text, so that line breaks and
/// comments stay.
class FilledExpression {
 public:
  FilledExpression(const FilledVariables& variables, const ValuePosition& at, TypeNeed need)
      : at_(at),
        text_(at.value.node().text()),
        is_template_(role_at(at) == TextRole::template_text) {
    const ParsedSyntax parsed = parse_like(text_);
    if (!parsed.ok()) return;
    note_contexts(parsed.tree().root(), need);
    for_each_reference(
        parsed.tree(), at.local_names,
        [&](const SyntaxNode& node, const std::vector<std::string_view>& names) {
          const FilledVariable* const variable = variables.find(read_address(node).address);
          if (variable == nullptr) return;
          for (const Reference& used : variable->uses) {
            const std::string address = used.address.text();
            if (std::find(names.begin(), names.end(), address.substr(0, address.find('.'))) !=
                names.end())
              variable->reject({"an iterator in ", at.block.address(), ", ", at.path,
                                " would capture ", address, "; pass it through a local value"});
          }
          replace(node, *variable, node.index() == parsed.tree().root().index());
        });
  }

  /// Returns nothing if the expression has no filled variable.
  [[nodiscard]] std::optional<Value> result() const {
    if (whole_ || edits_.empty()) return whole_;
    std::string out = edited(nullptr);
    const ParsedSyntax parsed = parse_like(out);
    if (!parsed.ok()) fail_syntax("filled expression", out, parsed.problems());
    const SyntaxNode root = parsed.tree().root();
    if (root.kind() == SyntaxKind::text && (is_template_ || !root.has(enclosed)))
      return Value(root.text());
    // `${"a"}` can become `a` only if it joins no marker, escape or end of a heredoc.
    const std::string meaning = to_native(to_expr(parsed.tree(), false));
    for (const Escaper escape :
         {Escaper(text::append_marker_escaped), Escaper(text::append_quoted_text)}) {
      const std::string inlined = edited(escape);
      const ParsedSyntax other = parse_like(inlined);
      if (!other.ok() || to_native(to_expr(other.tree(), false)) != meaning) continue;
      out = inlined;
      break;
    }
    return Value(Expr(
        ExprView{out, is_template_ ? Precedence::primary : operand_precedence(root, legacy_splat),
                 is_template_}));
  }

 private:
  using Escaper = void (*)(std::string&, std::string_view);
  struct Context {
    SyntaxKind parent;
    TypeNeed need;
  };
  struct Edit {
    std::size_t begin;
    std::size_t end;
    std::string native;
    /// The string, if the reference is all that stands between `${` and `}`.
    std::optional<std::string> literal{};
  };

  [[nodiscard]] ParsedSyntax parse_like(std::string_view source) const {
    return is_template_ ? parse_template(source) : parse_expression(source);
  }

  static TypeNeed need_in(const SyntaxNode& parent) {
    if (parent.kind() == SyntaxKind::template_text) return TypeNeed::converted;
    const std::string_view function = parent.kind() == SyntaxKind::call ? parent.text() : "";
    if (function == "length" || function == "join" || function == "jsonencode")
      return TypeNeed::data;
    for (const SyntaxNode child : parent) {
      if (parent.kind() == SyntaxKind::binary && child.kind() == SyntaxKind::null)
        return TypeNeed::data;
      if (function == "merge" && child.kind() == SyntaxKind::object) return TypeNeed::elements;
    }
    return TypeNeed::exact;
  }

  void note_contexts(const SyntaxNode& root, TypeNeed need) {
    contexts_[root.index()] = {SyntaxKind::null, need};
    for (std::vector<SyntaxNode> open{root}; !open.empty();) {
      const SyntaxNode parent = open.back();
      open.pop_back();
      const TypeNeed inner = need_in(parent);
      bool is_iterated = false;
      for (const SyntaxNode child : parent) {
        contexts_[child.index()] = {parent.kind(), is_iterated ? TypeNeed::elements : inner};
        is_iterated = child.kind() == SyntaxKind::name;
        open.push_back(child);
      }
    }
  }

  /// Returns the part that a constant step selects, or null.
  static const EvaluatedValue* part_at(const EvaluatedValue& value, const SyntaxNode& step) {
    if (value.size() == 0 || value.kind() == EvaluatedKind::set ||
        value.deep_marks() != EvaluatedMarks::none)
      return nullptr;
    const SyntaxNode key = step.kind() == SyntaxKind::index ? *step.begin() : step;
    const std::string_view name = key.text();
    std::size_t i = value.size();
    if (!value.type().is_sequence()) {
      if (key.kind() == SyntaxKind::attribute || key.kind() == SyntaxKind::text)
        i = value.find(name);
    } else if (key.kind() != SyntaxKind::number ||
               std::from_chars(name.data(), name.data() + name.size(), i).ptr !=
                   name.data() + name.size()) {
      return nullptr;
    }
    return i < value.size() && value.elements()[i].is_wholly_known() ? &value.elements()[i]
                                                                     : nullptr;
  }

  /// @param part the variable's value, or a wholly known part of it
  static Value spelled(const FilledVariable& variable, const EvaluatedValue& part, TypeNeed need) {
    const bool is_flat = part.is_known() && (part.type().depth() <= 2 || part.size() == 0);
    const bool is_exact = need == TypeNeed::exact || (need == TypeNeed::elements && !is_flat);
    if (&part != &variable.value) return TypedSpelling(part.type()).of(part, is_exact);
    const bool is_left = need == TypeNeed::converted && part.kind() == EvaluatedKind::string &&
                         variable.given.is_expr() && !variable.fallback && !variable.is_sensitive;
    return is_left ? variable.given.to_value() : variable.spelled(is_exact);
  }

  void replace(const SyntaxNode& node, const FilledVariable& variable, bool is_root) {
    const std::size_t begin = node.begin_offset();
    std::size_t end = read_address(node).end;
    const EvaluatedValue* part = &variable.value;
    SyntaxNode::Iterator step = ++node.begin();
    for (; step != node.end() && (text_[end] == '.' || text_[end] == '['); ++step) {
      const EvaluatedValue* const inner = variable.is_sensitive ? nullptr : part_at(*part, *step);
      if (inner == nullptr) break;
      part = inner;
      end = (*step).end_offset();
    }
    const bool has_steps = step != node.end();
    const auto [parent, need] = contexts_[node.index()];
    Value value = spelled(variable, *part, has_steps ? TypeNeed::exact : need);
    const bool is_text = parent == SyntaxKind::template_text || (is_root && at_.is_key);
    if (is_text && !has_steps && !value.node().is_expression() && !value.node().is_text()) {
      const EvaluatedValue string = convert(*part, EvaluatedType::string()).value;
      if (string.has_content()) value = string.as_string();
    }
    const std::string_view before = text_.substr(0, begin);
    const std::string_view after = text_.substr(end);
    if (is_root && !has_steps && joined({before, after}).find_first_of("#/") == std::string::npos) {
      whole_ = value;
      return;
    }
    const bool is_operand = parent == SyntaxKind::unary || parent == SyntaxKind::binary ||
                            parent == SyntaxKind::conditional;
    edits_.push_back(
        {begin, end,
         native(to_expr(value), has_steps || after.starts_with('.') ? Precedence::primary
                                : is_operand                        ? Precedence::unary
                                                                    : Precedence::conditional)});
    if (value.node().is_text() && before.ends_with("${") && after.starts_with('}'))
      edits_.back().literal = value.node().text();
  }

  static std::string native(const Expr& e, Precedence minimum) {
    const SyntaxTree tree = syntax(e);
    // A step must not continue a number or a splat.
    const Precedence own = tree.root().kind() == SyntaxKind::number
                               ? Precedence::unary
                               : operand_precedence(tree.root(), closed_splat);
    std::string out;
    append_native(out, e.view().text, own, e.view().is_template, minimum);
    return out;
  }

  /// @param escape writes a string in place of its interpolation, unless it is null
  [[nodiscard]] std::string edited(Escaper escape) const {
    std::string out;
    std::size_t done = 0;
    for (const Edit& edit : edits_) {
      out.append(text_, done, edit.begin - done);
      done = edit.end;
      if (escape != nullptr && edit.literal) {
        out.resize(out.size() - 2);
        escape(out, *edit.literal);
        ++done;
      } else {
        // A bare word must not join a keyword that follows the reference's bracket.
        out.append(edit.native).append(text::identifier_length(text_.substr(done)) != 0 ? " " : "");
      }
    }
    return out.append(text_, done);
  }

  const ValuePosition& at_;
  std::string_view text_;
  bool is_template_;
  std::unordered_map<SyntaxIndex, Context> contexts_{};
  std::vector<Edit> edits_{};
  /// The result, if the expression is one reference.
  std::optional<Value> whole_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
