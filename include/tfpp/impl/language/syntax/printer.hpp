// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/type_kind.hpp>
#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/base/text/identifier.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// Returns the precedence of `node` when it is printed without parentheses.
constexpr Precedence precedence_of(const SyntaxNode& node) noexcept {
  const SyntaxKind kind = node.kind();
  if (kind == SyntaxKind::conditional) return Precedence::conditional;
  const bool has_operator = kind == SyntaxKind::binary || kind == SyntaxKind::unary;
  return has_operator ? precedence(node.op()) : Precedence::primary;
}

// `a[*].b`, `a.*.b` and `(a[*].b)` are printed alike, but differ once a step follows. A lowered
// precedence records the difference. No valid operation gains parentheses from it, because
// arithmetic does not apply to lists.

/// An attribute continues the splat. Any other step applies to its result.
inline constexpr Precedence legacy_splat = Precedence::unary;
/// Every step applies to the result of the splat.
inline constexpr Precedence closed_splat = Precedence::multiplicative;

/// Like `precedence_of`, for an expression that may get more steps.
/// @param open the result for a `[*]` that is not in parentheses
constexpr Precedence operand_precedence(const SyntaxNode& node,
                                        Precedence open = Precedence::primary) noexcept {
  Precedence result = precedence_of(node);
  for (const SyntaxNode step : node) {
    if (step.kind() != SyntaxKind::splat || Access::has(step, dotted)) continue;
    if (Access::has(node, enclosed)) return closed_splat;
    result = Access::has(step, was_dotted) ? legacy_splat : open;
  }
  return result;
}

/// Prints a tree in canonical form: on one line, spaced like `terraform fmt`, and with only the
/// necessary parentheses. Takes linear time and does not recurse.
///
/// `Text` must have `size()`, and `+=` for strings and characters.
template <class Text>
class SyntaxPrinter {
 public:
  SyntaxPrinter(Text& out, const SyntaxTree& tree) : out_(out), tree_(tree) {}

  /// Prints the tree as native syntax.
  void print() { print(tree_.root()); }
  /// Prints a subtree as native syntax.
  void print(const SyntaxNode& part) {
    node(part, Precedence::conditional);
    run();
  }

  /// Prints the tree as an unquoted template.
  void print_template() { print_template(tree_.root()); }
  /// Prints a subtree as an unquoted template.
  void print_template(const SyntaxNode& root) {
    start_ = out_.size();
    if (root.kind() == SyntaxKind::template_text) {
      parts(root, '\0', true);
    } else if (root.kind() == SyntaxKind::text) {
      literal(root, '\0', true);
    } else {
      interpolation(root, false);
    }
    run();
  }

 private:
  enum class Job : std::uint8_t { word, node, literal };
  /// Terraform rejects a quoted attribute name in a type, such as the second argument of `convert`.
  enum class Keys : std::uint8_t { of_value, of_type };

  struct Task {
    Job job = Job::word;
    Precedence minimum{};
    /// For a literal, the first character of the marker that follows it (`$` or `%`), if any.
    char next_marker = '\0';
    /// Whether the enclosing template is unquoted.
    bool is_bare = false;
    SyntaxIndex node = no_node;
    std::string_view word{};
  };

  /// Runs all tasks. The tasks that a node schedules run in order, before any older tasks.
  void run() {
    reverse_from(0);
    while (!tasks_.empty()) {
      const Task task = tasks_.back();
      tasks_.pop_back();
      first_ = tasks_.size();
      perform(task);
      reverse_from(first_);
    }
  }
  void reverse_from(std::size_t first) {
    for (std::size_t last = tasks_.size(); first + 1 < last; ++first)
      swap_values(tasks_[first], tasks_[--last]);
  }

  void perform(const Task& task) {
    const SyntaxNode at(tree_, task.node);
    switch (task.job) {
      case Job::word:
        out_ += task.word;
        break;
      case Job::node:
        if (precedence_of(at) < task.minimum) {
          word("(");
          expand(at);
          word(")");
        } else if (is_directive(at)) {
          directive(at, task.is_bare);
        } else {
          expand(at);
        }
        break;
      case Job::literal:
        print_literal(at.text(), task);
        break;
    }
  }

  void word(std::string_view text) {
    if (tasks_.size() == first_) {
      out_ += text;
    } else if (!text.empty()) {
      tasks_.push_back({.word = text});
    }
  }
  void node(const SyntaxNode& which, Precedence minimum = Precedence::conditional) {
    tasks_.push_back({.job = Job::node, .minimum = minimum, .node = which.index()});
  }
  void literal(const SyntaxNode& which, char next_marker, bool is_bare) {
    tasks_.push_back({.job = Job::literal,
                      .next_marker = next_marker,
                      .is_bare = is_bare,
                      .node = which.index()});
  }
  void parenthesized(const SyntaxNode& which) {
    word("(");
    node(which);
    word(")");
  }

  void expand(const SyntaxNode& at) {
    switch (at.kind()) {
      case SyntaxKind::null:
        return word("null");
      case SyntaxKind::boolean:
      case SyntaxKind::number:
      case SyntaxKind::name:
        return word(at.text());
      case SyntaxKind::text:
        return text::append_quoted(out_, at.text());
      case SyntaxKind::reference:
        word(at.text());
        return steps(at.begin());
      case SyntaxKind::postfix:
        return postfix(at);
      case SyntaxKind::unary:
        word(spelling(at.op()));
        return node(*at.begin(), Precedence::unary);
      case SyntaxKind::binary:
        return binary(at);
      case SyntaxKind::conditional:
        return conditional(at);
      case SyntaxKind::call:
        return call(at);
      case SyntaxKind::tuple:
        return tuple(at);
      case SyntaxKind::object:
        return object(at, Keys::of_value);
      case SyntaxKind::for_tuple:
      case SyntaxKind::for_object:
        return for_expression(at);
      case SyntaxKind::template_text:
        word("\"");
        parts(at, '\0', false);
        return word("\"");
      case SyntaxKind::template_if:
      case SyntaxKind::template_for:
      case SyntaxKind::attribute:
      case SyntaxKind::index:
      case SyntaxKind::splat:
        return;  // printed by the parent node
    }
  }

  void steps(SyntaxNode::Iterator step) {
    bool after_dotted_index = false;
    for (; step != SyntaxNode::Iterator(&tree_, no_node); ++step) {
      const SyntaxNode at = *step;
      const bool is_dotted = Access::has(at, dotted);
      if (at.kind() == SyntaxKind::attribute) {
        word(".");
        word(at.text());
      } else if (at.kind() == SyntaxKind::splat) {
        word(is_dotted ? ".*" : "[*]");
      } else {
        // Without a space, `.0.1` would be lexed as a dot and the number 0.1.
        word(!is_dotted ? "[" : after_dotted_index ? " ." : ".");
        node(*at.begin());
        if (!is_dotted) word("]");
      }
      after_dotted_index = is_dotted && at.kind() == SyntaxKind::index;
    }
  }

  void postfix(const SyntaxNode& at) {
    SyntaxNode::Iterator child = at.begin();
    if (needs_parentheses(*child, at)) {
      parenthesized(*child);
    } else {
      node(*child);
    }
    steps(++child);
  }

  /// Operators are left-associative: a right operand of the same precedence needs parentheses.
  void binary(const SyntaxNode& at) {
    const Precedence own = precedence(at.op());
    SyntaxNode::Iterator child = at.begin();
    node(*child, own);
    word(" ");
    word(spelling(at.op()));
    word(" ");
    node(*++child, static_cast<Precedence>(static_cast<int>(own) + 1));
  }

  void conditional(const SyntaxNode& at) {
    SyntaxNode::Iterator child = at.begin();
    node(*child, Precedence::logical_or);
    word(" ? ");
    node(*++child);
    word(" : ");
    node(*++child);
  }

  void call(const SyntaxNode& at) {
    const bool is_object_type = at.text() == grammar::type_word(grammar::TypeKind::object);
    word(at.text());
    word("(");
    std::string_view separator;
    for (const SyntaxNode argument : at) {
      word(separator);
      if (is_object_type && argument.kind() == SyntaxKind::object) {
        object(argument, Keys::of_type);
      } else {
        node(argument);
      }
      separator = ", ";
    }
    word(at.expands() ? "...)" : ")");
  }

  void tuple(const SyntaxNode& at) {
    word("[");
    std::string_view separator;
    for (const SyntaxNode element : at) {
      word(separator);
      if (separator.empty() && starts_with_for(element)) {
        parenthesized(element);
      } else {
        node(element);
      }
      separator = ", ";
    }
    word("]");
  }
  /// Returns whether `first`, the first operand of `parent`, needs parentheses.
  static bool needs_parentheses(const SyntaxNode& first, const SyntaxNode& parent) {
    if (parent.kind() == SyntaxKind::binary) return precedence_of(first) < precedence(parent.op());
    if (parent.kind() == SyntaxKind::conditional)
      return precedence_of(first) < Precedence::logical_or;
    return precedence_of(first) < Precedence::primary || first.kind() == SyntaxKind::reference ||
           first.kind() == SyntaxKind::postfix || first.kind() == SyntaxKind::number;
  }
  /// Returns whether `node` starts with the word `for`, which would be misread after a `[`.
  static bool starts_with_for(SyntaxNode node) {
    while (node.kind() == SyntaxKind::binary || node.kind() == SyntaxKind::conditional ||
           node.kind() == SyntaxKind::postfix) {
      const SyntaxNode first = *node.begin();
      if (needs_parentheses(first, node)) return false;
      node = first;
    }
    const std::string_view name = node.text();
    if (node.kind() == SyntaxKind::call) return name == "for" || name.starts_with("for::");
    return node.kind() == SyntaxKind::reference && name == "for";
  }

  void object(const SyntaxNode& at, Keys keys) {
    if (at.empty()) return word("{}");
    std::string_view separator = "{ ";
    for (SyntaxNode::Iterator child = at.begin(); child != at.end(); ++child) {
      word(separator);
      if (keys == Keys::of_type && is_attribute_name(*child, child == at.begin())) {
        word((*child).text());
      } else {
        key(*child);
      }
      word(" = ");
      node(*++child);
      separator = ", ";
    }
    word(" }");
  }
  /// Returns whether `key` is valid without quotes. A leading `for` would start a for expression.
  static bool is_attribute_name(const SyntaxNode& key, bool is_first) {
    return key.kind() == SyntaxKind::text && text::is_identifier(key.text()) &&
           !(is_first && key.text() == "for");
  }
  void key(const SyntaxNode& at) {
    switch (at.kind()) {
      case SyntaxKind::text:
        return text::is_bare_key(at.text()) ? word(at.text()) : node(at);
      case SyntaxKind::number:
      case SyntaxKind::template_text:
        return node(at);
      default:
        return parenthesized(at);
    }
  }

  void for_expression(const SyntaxNode& at) {
    const bool is_object = at.kind() == SyntaxKind::for_object;
    word(is_object ? "{ for " : "[for ");
    SyntaxNode::Iterator child = for_head(at.begin());
    word(" : ");
    node(*child);
    if (is_object) {
      word(" => ");
      node(*++child);
      if (at.groups()) word("...");
    }
    if (at.has_condition()) {
      word(" if ");
      node(*++child);
    }
    word(is_object ? " }" : "]");
  }
  /// Prints `key, value in collection` and returns the next child.
  SyntaxNode::Iterator for_head(SyntaxNode::Iterator child) {
    word((*child).text());
    if ((*++child).kind() == SyntaxKind::name) {
      word(", ");
      word((*child).text());
      ++child;
    }
    word(" in ");
    node(*child);
    return ++child;
  }

  // ---- Templates

  /// Prints the parts of a template. `end_marker` is the first character of the marker that follows
  /// the template, or 0.
  void parts(const SyntaxNode& at, char end_marker, bool is_bare) {
    for (SyntaxNode::Iterator child = at.begin(); child != at.end();) {
      const SyntaxNode part = *child;
      const bool is_last = ++child == at.end();
      if (part.kind() == SyntaxKind::text && part.text().empty()) {
        interpolation(*child, true);
        return;
      }
      if (part.kind() == SyntaxKind::text) {
        literal(part, is_last ? end_marker : is_directive(*child) ? '%' : '$', is_bare);
      } else if (is_directive(part)) {
        tasks_.push_back({.job = Job::node, .is_bare = is_bare, .node = part.index()});
      } else {
        interpolation(part, false);
      }
    }
  }
  static bool is_directive(const SyntaxNode& at) {
    return at.kind() == SyntaxKind::template_if || at.kind() == SyntaxKind::template_for;
  }

  /// Prints an interpolation. A lone interpolation keeps the type of its value, so `forces_string`
  /// adds a leading space and a `~` that strips the space again.
  void interpolation(const SyntaxNode& at, bool forces_string) {
    word(forces_string ? " ${~ " : "${");
    node(at);
    word("}");
  }

  void directive(const SyntaxNode& at, bool is_bare) {
    SyntaxNode::Iterator child = at.begin();
    if (at.kind() == SyntaxKind::template_for) {
      word("%{ for ");
      child = for_head(child);
      word(" }");
      parts(*child, '%', is_bare);
      return word("%{ endfor }");
    }
    word("%{ if ");
    node(*child);
    word(" }");
    parts(*++child, '%', is_bare);
    if (!(*++child).empty()) {
      word("%{ else }");
      parts(*child, '%', is_bare);
    }
    word("%{ endif }");
  }

  void print_literal(std::string_view text, const Task& task) {
    const std::size_t kept = text::size_before_marker(text, task.next_marker);
    const std::string_view head = text.substr(0, kept);
    if (!task.is_bare) {
      text::append_quoted_text(out_, head);
    } else if (out_.size() == start_) {
      text::append_template_escaped(out_, head);
    } else {
      text::append_marker_escaped(out_, head);
    }
    if (kept == text.size()) return;
    out_ += "${\"";
    out_ += text.substr(kept);
    out_ += "\"}";
  }

  Text& out_;
  const SyntaxTree& tree_;
  PlainArray<Task> tasks_{};
  /// The index of the first task scheduled by the current node.
  std::size_t first_ = 0;
  /// The offset in `out_` at which an unquoted template starts.
  std::size_t start_ = 0;
};

}  // namespace tfpp::detail
