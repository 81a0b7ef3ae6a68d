// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/expr/value_view.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/document/expr/comment_code.hpp>
#include <tfpp/impl/language/syntax/native_text.hpp>

#include <string>
#include <string_view>

namespace tfpp::detail {

/// A loaded object that stands for a provider's block may repeat a key, and must stay printable.
enum class RepeatedKeys : bool { reject, keep };

/// The keys of the objects that are being printed. In native syntax, Terraform silently keeps only
/// the last of two equal keys.
class OpenKeys {
 public:
  void add(std::size_t depth, std::string_view name, bool is_computed = false) {
    keys_.push_back({depth, names_.size(), name.size(), is_computed});
    names_ += name;
  }
  /// A constant counts as the string that it converts to.
  TFPP_NOINLINE void add(std::size_t depth, ExprView name) {
    const ParsedSyntax parsed =
        name.is_template ? parse_template(name.text) : parse_expression(name.text);
    if (!parsed.ok()) return add(depth, name.text, true);
    const SyntaxNode root = parsed.tree().root();
    if (root.kind() == SyntaxKind::text || root.kind() == SyntaxKind::boolean)
      return add(depth, root.text());
    const Expr canonical = to_expr(parsed.tree(), false);
    const std::string_view source = canonical.view().text;
    const std::string spelled =
        text::is_json_number(source) ? number_as_string(source) : std::string();
    add(depth, spelled.empty() ? source : spelled, spelled.empty());
  }

  /// Checks and forgets the keys of the object at `depth`. Takes linear time on average.
  void close(std::size_t depth) {
    std::size_t first = keys_.size();
    while (first != 0 && keys_[first - 1].depth == depth) --first;
    // The keys double as the buckets of a hash table.
    for (std::size_t i = first; i != keys_.size(); ++i) {
      Key& key = keys_[i];
      Key& bucket = keys_[first + text::hash(name_of(key)) % (keys_.size() - first)];
      for (const Key* other = bucket.head; other != nullptr; other = other->next) {
        if (other->is_computed == key.is_computed && name_of(*other) == name_of(key))
          fail_repeated_key(name_of(key));
      }
      key.next = bucket.head;
      bucket.head = &key;
    }
    keys_.truncate(first);
  }

 private:
  struct Key {
    std::size_t depth = 0;
    std::size_t begin = 0;
    std::size_t size = 0;
    bool is_computed = false;
    const Key* head = nullptr;
    const Key* next = nullptr;
  };

  [[nodiscard]] std::string_view name_of(const Key& key) const {
    return names_.view().substr(key.begin, key.size);
  }

  PlainArray<Key> keys_{};
  text::ShortText names_{};
};

inline void append_key(text::ShortText& out, std::string_view name, bool verbatim) {
  if (verbatim) {
    append_quoted_template(out, name);
  } else if (text::is_bare_key(name)) {
    out += name;
  } else {
    text::append_quoted(out, name);
  }
}

inline void append_key(text::ShortText& out, ExprView name) {
  if (name.is_template && text::is_bare_key(name.text)) {
    out += name.text;
  } else if (name.is_template) {
    append_template(out, name.text, Precedence::conditional, TemplatePlace::key);
  } else {
    out += '(';
    out += name.text;
    out += ')';
  }
}

/// Prints a value in native syntax: `["a", { b = 1 }]`.
class NativePrinter final : public ValueSink {
 public:
  /// Appends to `out`. A top-level expression is parenthesized if its precedence is below
  /// `minimum`.
  NativePrinter(text::ShortText& out, Precedence minimum,
                RepeatedKeys repeated = RepeatedKeys::reject)
      : out_(out), minimum_(minimum), repeated_(repeated) {}

  /// Returns the precedence of the printed value.
  [[nodiscard]] Precedence precedence() const noexcept { return precedence_; }

  /// Prints `value`, which must emit exactly one value.
  template <class View>
  void print(const View& value) {
    value.send(*this);
    if (depth_ != 0 || !has_value_ || after_key_) fail_emission();
  }

  /// Like `print`, but keeps the comments inside lists and objects.
  /// @return Not null if the value itself has a comment, which only its user can place.
  const CommentCode* print_with_comments(const ValueView& value) {
    const std::size_t start = out_.size();
    print(value);
    if (inner_comments_ != nullptr) [[unlikely]] {
      out_.truncate(start);
      inner_comments_->print(out_, value);
    }
    return own_comments_;
  }

  void null() override { scalar("null"); }
  void boolean(bool value) override { scalar(value ? "true" : "false"); }
  void number(std::string_view digits) override {
    expression({digits, digits.starts_with('-') ? Precedence::unary : Precedence::primary, false});
  }
  void text(std::string_view value, bool verbatim) override {
    begin_element();
    out_.add_flags(suspects_in(value, verbatim));
    if (verbatim) {
      append_quoted_template(out_, value);
    } else {
      text::append_quoted(out_, value);
    }
  }
  void expression(ExprView value) override {
    begin_element();
    out_.add_flags(value.suspects);
    const Precedence printed = append_native(out_, value.text, value.precedence, value.is_template,
                                             depth_ == 0 ? minimum_ : Precedence::conditional);
    if (depth_ == 0) precedence_ = printed;
  }
  void begin_list() override { open("["); }
  void end_list() override { close("]"); }
  void begin_object() override { open("{"); }
  using ValueSink::key;
  void key(std::string_view name, bool verbatim) override {
    begin_key();
    verbatim ? keys_.add(depth_, ExprView{name, Precedence::primary, true})
             : keys_.add(depth_, name);
    append_key(out_, name, verbatim);
    out_.add_flags(suspects_in(name, verbatim));
    end_key();
  }
  void key(ExprView name) override {
    begin_key();
    keys_.add(depth_, name);
    append_key(out_, name);
    out_.add_flags(name.suspects);
    end_key();
  }
  void end_object() override {
    if (repeated_ == RepeatedKeys::reject) keys_.close(depth_);
    close(after_opening_ ? "}" : " }");
  }

 private:
  [[nodiscard]] bool builds_expression() const noexcept override {
    return repeated_ == RepeatedKeys::reject;
  }
  void take_comment(const ItemComment& comment) override {
    (depth_ == 0 ? own_comments_ : inner_comments_) = comment.code;
  }

  [[noreturn]] static void fail_emission() {
    throw Error(
        "emit_value must emit exactly one value, close every list and object, and follow each key "
        "with a value");
  }

  void scalar(std::string_view word) {
    begin_element();
    out_ += word;
  }
  void begin_element() {
    if (depth_ == 0 && exchange_value(has_value_, true)) fail_emission();
    if (!after_opening_ && !after_key_ && depth_ > 0) out_ += ", ";
    after_opening_ = after_key_ = false;
  }
  void begin_key() {
    out_ += after_opening_ ? " " : ", ";
    after_opening_ = false;
  }
  void end_key() {
    out_ += " = ";
    after_key_ = true;
  }
  void open(std::string_view bracket) {
    begin_element();
    out_ += bracket;
    after_opening_ = true;
    ++depth_;
  }
  void close(std::string_view bracket) {
    if (depth_ == 0 || after_key_) fail_emission();
    out_ += bracket;
    after_opening_ = false;
    --depth_;
  }

  text::ShortText& out_;
  Precedence minimum_;
  RepeatedKeys repeated_;
  OpenKeys keys_{};
  std::size_t depth_ = 0;
  Precedence precedence_ = Precedence::primary;
  const CommentCode* own_comments_ = nullptr;
  const CommentCode* inner_comments_ = nullptr;
  bool has_value_ = false;
  bool after_opening_ = false;
  bool after_key_ = false;
};

/// A fast path for scalars and expressions, the most common operands, which do not need the state
/// of `NativePrinter`. It saves 13 % of the instructions of building expressions.
struct NativePiecePrinter {
  text::ShortText& out;
  Precedence minimum;

  void null() const { out += "null"; }
  void boolean(bool value) const { out += std::string_view(value ? "true" : "false"); }
  void number(std::string_view digits) const {
    const bool is_negative = digits.starts_with('-');
    append_native(out, digits, is_negative ? Precedence::unary : Precedence::primary, false,
                  minimum);
  }
  void text(std::string_view value, bool /*verbatim*/) const {
    text::append_quoted(out, value);
    out.add_flags(suspects_in(value));
  }
  void expression(ExprView e) const {
    append_native(out, e.text, e.precedence, e.is_template, minimum);
    out.add_flags(e.suspects);
  }
};

/// Appends `value`, in parentheses if its precedence is below `minimum`.
/// @return Not null if the value itself has a comment, which is left out.
TFPP_NOINLINE inline const CommentCode* append_uncommented(text::ShortText& out,
                                                           const ValueView& value,
                                                           Precedence minimum) {
  const NativePiecePrinter piece{out, minimum};
  if (value.emit_single(piece)) return nullptr;
  return NativePrinter(out, minimum).print_with_comments(value);
}

/// Like `append_uncommented`, but keeps a comment on the value itself. The comment needs a line
/// break, which an expression allows only inside parentheses.
inline void append_operand(text::ShortText& out, const ValueView& value, Precedence minimum) {
  const std::size_t start = out.size();
  if (const CommentCode* comments = append_uncommented(out, value, minimum)) [[unlikely]] {
    out.truncate(start);
    out += '(';
    comments->print_argument(out, value, {});
    out += "\n)";
  }
}

}  // namespace tfpp::detail
