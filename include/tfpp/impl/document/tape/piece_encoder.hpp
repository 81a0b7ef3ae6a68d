// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/expr/value_view.hpp>
#include <tfpp/impl/document/tape/sorted_members.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Encodes the pieces of a value (scalars, expressions and object keys) as tape nodes.
namespace tfpp::detail {

/// Returns whether Terraform converts a key to exactly the text that is stored.
TFPP_NOINLINE inline bool means_its_text(ValueRef key) noexcept {
  const std::string_view text = key.text();
  if (key.is_text()) return !key.is_verbatim() || !text::has_template_markers(text);
  return text == "true" || text == "false" ||
         (text::is_json_number(text) && text.find_first_of(".eE") == std::string_view::npos);
}

/// Returns whether two key or string nodes are equal.
inline bool same_text(ValueRef a, ValueRef b) noexcept {
  return text::same_name(a.text(), b.text()) &&
         (a.has_form_of(b) || (means_its_text(a) && means_its_text(b)));
}

[[noreturn]] inline void fail_depth() {
  fail({"values are nested more than ", std::to_string(max_depth), " deep"});
}

/// How strings and expressions are encoded.
enum class EncodeMode : std::uint8_t {
  /// Both strings and expressions are allowed.
  any,
  /// Expressions are rejected, because Terraform reads the position literally.
  literal,
  /// Every string is stored as `verbatim`.
  raw,
};

inline Node expression_node(ExprView value, std::uint32_t size) noexcept {
  const std::uint8_t flags = value.is_template ? ExpressionFlag::is_template : std::uint8_t{0};
  return {Tag::expression, flags,
          static_cast<std::uint16_t>(static_cast<unsigned>(value.precedence) | value.suspects),
          size};
}

/// Appends individual scalars, expressions and keys to a tape.
class PieceEncoder {
 public:
  PieceEncoder(Tape& tape, EncodeMode mode) noexcept : tape_(tape), mode_(mode) {}

  void null() { tape_.append(Node{Tag::null, raw_flag(), 0, 0}); }
  void boolean(bool value) {
    const auto flags = static_cast<std::uint8_t>(raw_flag() | (value ? BooleanFlag::is_true : 0));
    tape_.append(Node{Tag::boolean, flags, 0, 0});
  }
  void number(std::string_view digits) {
    tape_.append(Node{Tag::number, raw_flag(), 0, node_size(digits.size())}, digits);
  }
  void text(std::string_view value, bool is_verbatim, bool finds_suspects = true) {
    const Node node{Tag::text, 0, 0, node_size(value.size())};
    if (!is_verbatim && mode_ != EncodeMode::raw) [[likely]]
      return tape_.append_scanned(node, value, finds_suspects);
    tape_.append_scanned<text::json_escape>({node.tag, ValueFlag::verbatim, 0, node.size}, value);
  }
  void expression(ExprView value) {
    if (mode_ == EncodeMode::literal) [[unlikely]]
      fail_expression(value.text);
    if (value.text.empty() && !value.is_template) [[unlikely]]
      throw Error("cannot use a moved-from expression");
    tape_.append_scanned<text::json_escape>(expression_node(value, node_size(value.text.size())),
                                            value.text);
  }

  /// Appends an object key and returns its `text::hash`.
  std::uint32_t key(const text::KeyText& name) {
    if (!name.is_static() || (name.needs() & text::template_escape) != 0 ||
        (mode_ == EncodeMode::raw && !name.is_marked())) {
      text(name.view(), false);
      return name.hash();
    }
    const auto flags =
        static_cast<std::uint8_t>(name.needs() | NameFlag::is_static |
                                  (name.is_identifier() ? unsigned{NameFlag::is_ascii} : 0U));
    tape_.append_static(Node{Tag::text, flags, 0, static_cast<std::uint32_t>(name.view().size())},
                        name.view().data());
    return name.hash();
  }
  /// Appends an expression as a key, normalized so that equal keys are stored identically. A
  /// template becomes a string if it has no interpolations or the mode is `raw`. A template that
  /// consists of one interpolation becomes the interpolated expression.
  TFPP_NOINLINE std::uint32_t key(ExprView name) {
    if (mode_ == EncodeMode::raw && name.is_template) {
      text(name.text, true);
      return text::hash(name.text);
    }
    if (mode_ == EncodeMode::any && (name.is_template || name.text.starts_with('"'))) {
      const ParsedSyntax parsed = parse(
          name.text, name.is_template ? Lexer::Start::template_text : Lexer::Start::expression);
      const SyntaxKind kind = parsed.ok() ? parsed.tree().root().kind() : SyntaxKind::template_text;
      if (kind == SyntaxKind::text) {
        const std::size_t at = tape_.size();
        text(parsed.tree().root().text(), false, /*finds_suspects=*/false);
        Node node = read_node(tape_.bytes_at(at));
        node.aux = name.suspects;
        write_node(tape_.bytes_at(at), node);
        return text::hash(parsed.tree().root().text());
      }
      if (name.is_template && kind != SyntaxKind::template_text) {
        const Expr inner = to_expr(parsed.tree(), false);
        ExprView view = inner.view();
        view.suspects = name.suspects;
        expression(view);
        return text::hash(inner.view().text);
      }
    }
    expression(name);
    return text::hash(name.text);
  }

  [[nodiscard]] EncodeMode mode() const noexcept { return mode_; }
  [[nodiscard]] std::uint8_t raw_flag() const noexcept {
    return mode_ == EncodeMode::raw ? ValueFlag::verbatim : std::uint8_t{0};
  }

 private:
  [[noreturn]] TFPP_NOINLINE static void fail_expression(std::string_view text) {
    fail({"an expression is not allowed here: Terraform reads this position literally. Found: ",
          text});
  }

  Tape& tape_;
  EncodeMode mode_;
};

/// The space that `put_simple_value` needs, including a name or key in front of the value.
inline constexpr std::size_t simple_value_room = 128;
inline constexpr std::size_t longest_simple_value = 80;

/// The fast path of `EncodeMode::any`. Writes a short string or expression that needs no escapes, a
/// small integer or a bool, and returns the end of its node. Returns null for any other value.
///
/// It calls nothing and cannot fail, so its callers need no stack frame and no rollback.
template <bool Expressions>
TFPP_ALWAYS_INLINE inline char* put_simple_value(char* out,
                                                 const BasicView<Expressions>& value) noexcept {
  constexpr std::size_t longest = longest_simple_value;
  char* const payload = out + sizeof(Node);
  if (const std::string_view* string = value.as_text()) {
    const std::size_t size = string->size();
    unsigned dots = 0;
    if (size > longest || !text::copy_plain<true>(payload, string->data(), size, &dots) ||
        (dots != 0 && starts_like_address(*string)))
      return nullptr;
    write_node(out, Node{Tag::text, 0, 0, static_cast<std::uint32_t>(size)});
    return payload + size;
  }
  if (const unsigned long long* number = value.as_natural()) {
    if (*number >= 10'000) return nullptr;
    char* const end = text::write_small_number(payload, static_cast<std::uint32_t>(*number));
    write_node(out, Node{Tag::number, 0, 0, static_cast<std::uint32_t>(end - payload)});
    return end;
  }
  if (const Expr* expression = value.as_expr()) {
    const ExprView view = expression->view();
    const std::size_t size = view.text.size();
    if (size == 0 || size > longest || !text::copy_plain<false>(payload, view.text.data(), size))
      return nullptr;
    write_node(out, expression_node(view, static_cast<std::uint32_t>(size)));
    return payload + size;
  }
  if (const bool* boolean = value.as_boolean()) {
    write_node(out, Node{Tag::boolean, *boolean ? BooleanFlag::is_true : std::uint8_t{0}, 0, 0});
    return payload;
  }
  return nullptr;
}

/// Detects duplicate keys while an object is being encoded.
class KeyCheck {
 public:
  KeyCheck() = default;
  /// @param first_key The tape offset of the object's first key.
  explicit KeyCheck(std::size_t first_key) noexcept : first_key_(first_key), seen_(0), count_(0) {}

  /// Records the key at offset `at`. The first few keys are checked immediately, which covers most
  /// objects.
  void add(const Tape& tape, std::size_t at, std::uint32_t hash) {
    const std::uint64_t bit = std::uint64_t{1} << (hash & 63U);
    if (++count_ <= linear_search_limit && (seen_ & bit) != 0) [[unlikely]]
      compare(tape, first_key_, at);
    seen_ |= bit;
  }

  /// Checks the keys of a large object. Call this after the last member has been appended.
  void finish(const Tape& tape) const {
    if (count_ > linear_search_limit) [[unlikely]]
      sort(tape, first_key_);
  }

 private:
  static constexpr std::uint32_t linear_search_limit = 32;

  TFPP_NOINLINE static void compare(const Tape& tape, std::size_t first, std::size_t at) {
    for (const MemberRef member : NodeRange<MemberRef>(tape.bytes_at(first), tape.bytes_at(at))) {
      if (same_text(member.key, tape.cursor<ValueRef>(at))) fail_repeated_key(member.key.text());
    }
  }
  TFPP_NOINLINE static void sort(const Tape& tape, std::size_t first) {
    ValueRef previous;
    for (const MemberRef member :
         sorted_members({tape.bytes_at(first), tape.bytes_at(tape.size())})) {
      if (previous && same_text(previous, member.key)) fail_repeated_key(member.key.text());
      previous = member.key;
    }
  }

  std::size_t first_key_;
  std::uint64_t seen_;
  std::uint32_t count_;
};

}  // namespace tfpp::detail
