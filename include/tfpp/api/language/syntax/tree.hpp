// SPDX-License-Identifier: BSL-1.0
#pragma once

// The syntax tree of an expression, and the builder that the parser uses to fill it.

#include <tfpp/api/language/syntax/precedence.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace tfpp {

/// The kind of a syntax node, which determines the meaning of its text and children.
enum class SyntaxKind : std::uint8_t {
  null,
  boolean,        ///< text: `true` or `false`
  number,         ///< text: its digits as written
  text,           ///< text: the string, with escapes decoded
  reference,      ///< text: the first name; children: steps
  postfix,        ///< children: any expression, then steps
  attribute,      ///< a step; text: its name
  index,          ///< a step; child: the key
  splat,          ///< a step that applies the subsequent steps to each element
  unary,          ///< op; child: the operand
  binary,         ///< op; children: left, right
  conditional,    ///< children: condition, yes, no
  call,           ///< text: the function name; children: arguments; see `expands()`
  tuple,          ///< children: elements
  object,         ///< children: key, value, key, value, ...; a bare key is a `text`
  for_tuple,      ///< children: `name`s (1 or 2), collection, value, optional condition
  for_object,     ///< children: like for_tuple, with the key before the value; see `groups()`
  name,           ///< text: the name of a `for` variable
  template_text,  ///< children: `text`s, directives, interpolated expressions
  template_if,    ///< children: condition, then a `template_text` for each of the two branches
  template_for,   ///< children: `name`s (1 or 2), collection, `template_text`
};

/// The unary and binary operators.
enum class SyntaxOperator : std::uint8_t {
  none,
  logical_or,
  logical_and,
  equal,
  not_equal,
  less,
  less_equal,
  greater,
  greater_equal,
  add,
  subtract,
  multiply,
  divide,
  remainder,
  negate,
  logical_not,
};

/// Returns the symbol of an operator.
///
///     spelling(SyntaxOperator::logical_and)   // &&
constexpr std::string_view spelling(SyntaxOperator op) noexcept {
  constexpr std::string_view spellings[] = {"",   "||", "&&", "==", "!=", "<", "<=", ">",
                                            ">=", "+",  "-",  "*",  "/",  "%", "-",  "!"};
  return spellings[static_cast<std::size_t>(op)];
}

/// Returns the precedence of an operator.
///
///     precedence(SyntaxOperator::multiply) > precedence(SyntaxOperator::add)   // true
constexpr Precedence precedence(SyntaxOperator op) noexcept {
  using enum SyntaxOperator;
  if (op == logical_or) return Precedence::logical_or;
  if (op == logical_and) return Precedence::logical_and;
  if (op <= not_equal) return Precedence::equality;
  if (op <= greater_equal) return Precedence::comparison;
  if (op <= subtract) return Precedence::additive;
  if (op <= remainder) return Precedence::multiplicative;
  return Precedence::unary;
}

/// A syntax error: its position, Terraform's summary for it, and an explanation.
struct SyntaxProblem {
  std::size_t offset = 0;  ///< In bytes, zero-based.
  std::size_t line = 1;    ///< One-based.
  std::size_t column = 1;  ///< In code points, one-based.
  std::size_t length = 0;  ///< The length of the offending source, in bytes.
  std::string_view summary{};
  std::string_view detail{};
  /// Whether the input exceeds tfpp's nesting limit. Terraform may still accept it.
  bool is_too_deep = false;
};

namespace detail {

/// Sorts `problems` by offset and computes their lines and columns in `text`.
template <class Problems>
constexpr void sort_and_locate(Problems& problems, std::string_view text) {
  for (std::size_t i = 1; i < problems.size(); ++i) {
    for (std::size_t j = i; j > 0 && problems[j].offset < problems[j - 1].offset; --j) {
      const SyntaxProblem earlier = problems[j];
      problems[j] = problems[j - 1];
      problems[j - 1] = earlier;
    }
  }
  std::size_t line = 1;
  std::size_t column = 1;
  std::size_t at = text::byte_order_mark_length(text);
  for (SyntaxProblem& problem : problems) {
    for (; at < problem.offset; ++at) {
      if (text[at] == '\n') {
        ++line;
        column = 1;
      } else if ((static_cast<unsigned char>(text[at]) & 0xC0U) != 0x80U) {
        ++column;
      }
    }
    problem.line = line;
    problem.column = column;
  }
}

/// The index of a node in its tree.
using SyntaxIndex = std::uint32_t;
inline constexpr SyntaxIndex no_node = 0;

/// Properties that apply only to some kinds of nodes.
enum SyntaxFlags : std::uint8_t {
  /// call: `...` follows the last argument. for_object: `...` follows the value.
  has_ellipsis = 1,
  /// for_tuple, for_object: the expression has an `if` clause.
  has_condition_flag = 2,
  /// splat, index: must be printed as `.*` or `.0`, because brackets would change the meaning.
  dotted = 4,
  /// Written in parentheses, or alone in a template: `(a)`, `"${a}"`.
  enclosed = 8,
  /// splat: written as `.*`, but printed as `[*]`.
  was_dotted = 16,
};

struct SyntaxNodeData {
  SyntaxKind kind = SyntaxKind::null;
  SyntaxOperator op = SyntaxOperator::none;
  std::uint8_t flags = 0;
  std::uint32_t begin = 0;
  std::uint32_t end = 0;
  std::uint32_t text_begin = 0;
  std::uint32_t text_size = 0;
  SyntaxIndex first_child = no_node;
  SyntaxIndex next = no_node;
};

class SyntaxBuilder;

}  // namespace detail

class SyntaxTree;

/// A non-owning view of one node. The `SyntaxTree` must outlive it.
///
///     const SyntaxTree tree = syntax(expr("max(1, 2)"));
///     tree.root().kind() == SyntaxKind::call   // true
///     tree.root().text()                       // max
///     (*tree.root().begin()).text()            // 1
class SyntaxNode {
 public:
  /// Iterates over the children of a node in source order.
  class Iterator {
   public:
    constexpr Iterator() noexcept = default;
    /// @private Points to the node `index` of `tree`.
    constexpr Iterator(const SyntaxTree* tree, detail::SyntaxIndex index) noexcept
        : tree_(tree), index_(index) {}
    constexpr SyntaxNode operator*() const noexcept { return {*tree_, index_}; }
    constexpr Iterator& operator++() noexcept;
    friend constexpr bool operator==(const Iterator& a, const Iterator& b) noexcept {
      return a.index_ == b.index_;
    }

   private:
    const SyntaxTree* tree_ = nullptr;
    detail::SyntaxIndex index_ = detail::no_node;
  };

  /// @private Views the node `index` of `tree`.
  constexpr SyntaxNode(const SyntaxTree& tree, detail::SyntaxIndex index) noexcept
      : tree_(&tree), index_(index) {}

  /// Returns the kind, which determines what `text()` and the children mean.
  [[nodiscard]] constexpr SyntaxKind kind() const noexcept { return data().kind; }
  /// Returns the operator of a `unary` or `binary` node.
  [[nodiscard]] constexpr SyntaxOperator op() const noexcept { return data().op; }
  /// Returns the node's name or literal value; see `SyntaxKind`.
  [[nodiscard]] constexpr std::string_view text() const noexcept;
  /// Returns whether this is a call whose last argument is followed by `...`.
  [[nodiscard]] constexpr bool expands() const noexcept {
    return kind() == SyntaxKind::call && has(detail::has_ellipsis);
  }
  /// Returns whether this is a `for_object` whose value is followed by `...`.
  [[nodiscard]] constexpr bool groups() const noexcept {
    return kind() == SyntaxKind::for_object && has(detail::has_ellipsis);
  }
  /// Returns whether this is a `for` expression with an `if` clause.
  [[nodiscard]] constexpr bool has_condition() const noexcept {
    return has(detail::has_condition_flag);
  }
  /// Returns whether this is a legacy splat that ends at the next `[`, as in `x.*.id[0]`.
  [[nodiscard]] constexpr bool is_attribute_only() const noexcept {
    return kind() == SyntaxKind::splat && has(detail::dotted);
  }

  /// Returns the start of the node's byte range in the source.
  [[nodiscard]] constexpr std::size_t begin_offset() const noexcept { return data().begin; }
  /// Returns the offset just after the node's last byte in the source.
  [[nodiscard]] constexpr std::size_t end_offset() const noexcept { return data().end; }

  /// Iterates over the children in source order.
  [[nodiscard]] constexpr Iterator begin() const noexcept { return {tree_, data().first_child}; }
  [[nodiscard]] constexpr Iterator end() const noexcept { return {tree_, detail::no_node}; }
  /// Returns true if the node has no children.
  [[nodiscard]] constexpr bool empty() const noexcept { return begin() == end(); }

  /// Returns the flags that matter when nodes are compared.
  [[nodiscard]] constexpr std::uint8_t flags() const noexcept {
    return static_cast<std::uint8_t>(data().flags & ~(detail::enclosed | detail::was_dotted));
  }
  /// Identifies the node within its tree.
  [[nodiscard]] constexpr detail::SyntaxIndex index() const noexcept { return index_; }

 private:
  friend struct detail::Access;

  /// Returns whether the parser set `flag`.
  [[nodiscard]] constexpr bool has(detail::SyntaxFlags flag) const noexcept {
    return (data().flags & flag) != 0;
  }

  [[nodiscard]] constexpr const detail::SyntaxNodeData& data() const noexcept;

  const SyntaxTree* tree_;
  detail::SyntaxIndex index_;
};

/// The abstract syntax tree of an expression. It omits spaces, comments and redundant parentheses,
/// and normalizes equivalent spellings: a heredoc becomes an ordinary template, `x.0` becomes
/// `x[0]`, and `"${x}"` becomes `x`.
///
/// Created by `syntax`, `parse_expression` and `parse_template`. A tree owns a copy of its source
/// and can be copied and moved. All nodes are stored in one buffer.
/// @see https://github.com/hashicorp/hcl/blob/main/hclsyntax/spec.md
class SyntaxTree {
 public:
  constexpr SyntaxTree() { nodes_.push_back({}); }

  /// Returns the root node.
  ///
  ///     syntax(expr("a + 1")).root().kind()   // SyntaxKind::binary
  ///
  /// @pre The source had no syntax errors.
  [[nodiscard]] constexpr SyntaxNode root() const noexcept TFPP_LIFETIMEBOUND {
    return {*this, root_};
  }

 private:
  friend class SyntaxNode;
  friend class SyntaxNode::Iterator;
  friend class detail::SyntaxBuilder;

  detail::PlainArray<detail::SyntaxNodeData> nodes_;
  /// The source, followed by derived strings such as decoded literals.
  detail::PlainArray<char> text_{};
  /// The source, if it is a whole file that `text_` does not hold. Its offsets precede those of
  /// `text_`.
  std::string_view borrowed_{};
  detail::SyntaxIndex root_ = detail::no_node;
};

constexpr const detail::SyntaxNodeData& SyntaxNode::data() const noexcept {
  return tree_->nodes_[index_];
}

constexpr std::string_view SyntaxNode::text() const noexcept {
  const std::size_t begin = data().text_begin;
  const std::size_t borrowed = tree_->borrowed_.size();
  return {
      begin < borrowed ? tree_->borrowed_.data() + begin : tree_->text_.data() + (begin - borrowed),
      std::size_t{data().text_size}};
}

constexpr SyntaxNode::Iterator& SyntaxNode::Iterator::operator++() noexcept {
  index_ = tree_->nodes_[index_].next;
  return *this;
}

namespace detail {

/// Gives the parser write access to a `SyntaxTree`.
class SyntaxBuilder {
 public:
  constexpr explicit SyntaxBuilder(SyntaxTree& tree) noexcept : tree_(tree) {}

  /// Clears the tree and copies the source `text` into it.
  constexpr void start(std::string_view text) {
    tree_.nodes_.truncate(1);
    tree_.nodes_[no_node] = {};
    tree_.root_ = no_node;
    tree_.text_.clear();
    tree_.text_.append(text.data(), text.size());
  }

  /// Clears the tree and makes it refer to `text`, which must outlive it.
  constexpr void start_borrowing(std::string_view text) {
    start({});
    tree_.borrowed_ = text;
  }

  constexpr SyntaxNodeData& operator[](SyntaxIndex node) noexcept { return tree_.nodes_[node]; }
  constexpr SyntaxIndex add(SyntaxKind kind, std::size_t begin, std::size_t end) {
    return add(kind, begin, end, 0, 0);
  }
  constexpr SyntaxIndex add(SyntaxKind kind, std::size_t begin, std::size_t end,
                            std::size_t text_begin, std::size_t text_end) {
    const auto node = static_cast<SyntaxIndex>(tree_.nodes_.size());
    tree_.nodes_.push_back({kind, SyntaxOperator::none, 0, static_cast<std::uint32_t>(begin),
                            static_cast<std::uint32_t>(end), static_cast<std::uint32_t>(text_begin),
                            static_cast<std::uint32_t>(text_end - text_begin), no_node, no_node});
    return node;
  }
  /// Adds a node whose text is its own source range.
  constexpr SyntaxIndex add_named(SyntaxKind kind, std::size_t begin, std::size_t end) {
    return add(kind, begin, end, begin, end);
  }
  constexpr void set_text(SyntaxIndex node, std::size_t begin, std::size_t end) noexcept {
    tree_.nodes_[node].text_begin = static_cast<std::uint32_t>(begin);
    tree_.nodes_[node].text_size = static_cast<std::uint32_t>(end - begin);
  }
  [[nodiscard]] constexpr std::string_view text(SyntaxIndex node) const noexcept {
    return SyntaxNode(tree_, node).text();
  }

  /// Returns the offset at which `append_text` stores the next derived string.
  [[nodiscard]] constexpr std::size_t text_end() const noexcept {
    return tree_.borrowed_.size() + tree_.text_.size();
  }
  constexpr void append_text(char c) { tree_.text_.push_back(c); }
  constexpr void append_text_of(SyntaxIndex node) {
    const std::string_view first = text(node);
    if (tree_.nodes_[node].text_begin < tree_.borrowed_.size())
      return tree_.text_.append(first.data(), first.size());
    const std::size_t begin = tree_.nodes_[node].text_begin - tree_.borrowed_.size();
    for (std::size_t i = 0; i < first.size(); ++i) tree_.text_.push_back(tree_.text_[begin + i]);
  }

  constexpr void set_root(SyntaxIndex node) noexcept { tree_.root_ = node; }

 private:
  SyntaxTree& tree_;
};

/// Links nodes into a list of siblings, in the order in which they are added.
class ChildList {
 public:
  constexpr void add(SyntaxBuilder& builder, SyntaxIndex node) noexcept {
    (last_ == no_node ? first_ : builder[last_].next) = node;
    last_ = node;
  }
  [[nodiscard]] constexpr SyntaxIndex first() const noexcept { return first_; }

 private:
  SyntaxIndex first_ = no_node;
  SyntaxIndex last_ = no_node;
};

}  // namespace detail
}  // namespace tfpp
