// SPDX-License-Identifier: BSL-1.0
#pragma once

// String templates: `tmpl` for a fixed format, `Template` for parts chosen at run time.
// See https://developer.hashicorp.com/terraform/language/expressions/strings#string-templates

#include <tfpp/fwd.hpp>
#include <tfpp/impl/base/alive.hpp>
#include <tfpp/impl/base/changeable.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/expr/static_type.hpp>

#include <cstddef>
#include <cstdint>
#include <source_location>
#include <string_view>
#include <utility>

namespace tfpp {

/// Builds a template incrementally. Prefer `tmpl` if the format is known at compile time.
///
///     Template().literal("web-").interpolate(var("env")).expr()   // "web-${var.env}"
///
/// Literal text stays literal: `${`, `%{` and a `$` just before an interpolation are escaped. Note
/// that Terraform evaluates a template that consists of a single interpolation to the interpolated
/// value itself, without converting it to a string.
class Template {  // Write ::Template for a type of your own.
 public:
  /// Appends literal text, escaping it as needed.
  ///
  ///     Template().literal("echo ${HOME}").expr()   // "echo $${HOME}"
  ///
  /// @throws Error if `text` is not valid UTF-8.
  template <class Self>
  Self literal(this Self&& me, std::string_view text) {
    detail::changeable<Template>(me).add_checked(text);
    return me;
  }

  /// Like `literal`, but unchecked: `text` must be ASCII that needs no escaping.
  template <class Self>
  Self plain(this Self&& me, std::string_view text) {
    Template& target = detail::changeable<Template>(me);
    target.alive_.check();
    target.text_ += text;
    return me;
  }

  /// Appends a value. Strings, numbers and bools become literal text, expressions become `${...}`,
  /// and templates are spliced in. Numbers are spelled as Terraform spells them: `1e3` is `1000`.
  ///
  ///     Template().interpolate(var("size")).interpolate("x").interpolate(2).expr()
  ///     // "${var.size}x2"
  ///
  /// @throws Error if `value` has a comment, or is null, a list or an object, which do not convert
  /// to a string.
  template <class Self>
  Self interpolate(this Self&& me, const ValueView& value) {
    detail::changeable<Template>(me).add_value(value);
    return me;
  }

  /// Rejects at compile time a type that is known not to convert to a string.
  template <class Self, class T>
    requires(!detail::has_text<T>())
  Self interpolate(this Self&& me, const T& /*value*/) {
    detail::check_template_operand<T>();
    return me;
  }

  /// Returns the template built so far.
  [[nodiscard]] Expr expr() const& {
    alive_.check();
    return detail::from_template(detail::text::ShortText(text_));
  }
  [[nodiscard]] Expr expr() && {
    alive_.check();
    return detail::from_template(std::move(text_));
  }

 private:
  void add_checked(std::string_view text);
  void add_value(const ValueView& value);
  class Inserter final : public detail::IgnoringSink {
   public:
    [[nodiscard]] bool builds_expression() const noexcept override { return true; }
    explicit Inserter(Template& target) : target_(target) {}
    void null() override { reject("null"); }
    void boolean(bool value) override { target_.literal(value ? "true" : "false"); }
    TFPP_INLINE void number(std::string_view digits) override;
    TFPP_INLINE void text(std::string_view value, bool verbatim) override;
    TFPP_INLINE void expression(ExprView value) override;
    void begin_list() override { reject("a list"); }
    void begin_object() override { reject("an object"); }

   private:
    [[noreturn]] static void reject(std::string_view what) {
      detail::fail({"a template cannot interpolate ", what,
                    "; convert it to a string first, with fn::join or fn::jsonencode"});
    }
    void take_comment(const detail::ItemComment& /*comment*/) override {
      throw Error("a part of a template cannot have a comment; put it on the whole template");
    }
    Template& target_;
  };

  /// Like `literal`, but the text does not become suspect.
  void add_text(std::string_view text);
  void add_literal(std::string_view text, std::uint8_t needs);

  [[nodiscard]] bool ends_with_marker_character() const noexcept {
    return text_.ends_with('$') || text_.ends_with('%');
  }

  void insert_template(std::string_view text);

  /// Prepares for a marker that starts with `marker`. Trailing copies of that character would
  /// escape it (`$${...}`), so they move into an interpolation of their own: `${"$"}${...}`.
  void prepare_for_marker(char marker);

  detail::Alive alive_{};
  detail::text::ShortText text_{};
};

namespace detail {

// Deliberately not constexpr: calling one at compile time puts its name in the compiler's error.
void placeholder_count_does_not_match_argument_count();
void literal_brace_in_template_must_be_doubled();
void a_placeholder_takes_no_format_so_pass_the_result_of_fn_format();
void for_a_reference_write_empty_braces_without_dollar_and_for_text_double_the_braces();

/// What the compiler has found out about the format of `tmpl`.
struct ParsedFormat {
  std::string_view text;
  std::source_location where;
  /// A bit for the position of each `{}`, or 0 if the format is too long for that.
  std::uint64_t placeholders = 0;
  /// Whether the text between the placeholders needs no escaping.
  bool is_plain = true;
};

/// A format string whose `{}` placeholders are counted at compile time.
template <std::size_t Arguments>
class TemplateFormat {
 public:
  template <std::size_t N>
  consteval TemplateFormat(const char (&text)[N],  // NOLINT(google-explicit-constructor)
                           std::source_location where = std::source_location::current())
      : parsed_{{text, text::literal_size(text, N)}, where} {
    const std::size_t size = parsed_.text.size();
    std::size_t found = 0;
    for (std::size_t i = 0; i < size; ++i) {
      const auto byte = static_cast<unsigned char>(text[i]);
      parsed_.is_plain =
          parsed_.is_plain && byte >= 0x20 && byte < 0x80 && byte != '$' && byte != '%';
      if (text[i] != '{' && text[i] != '}') continue;
      const char next = i + 1 < size ? text[i + 1] : '\0';
      if (text[i] == '{' && next == '}') {
        ++found;
        if (N <= 64) parsed_.placeholders |= std::uint64_t{1} << i;
      } else if (next == text[i]) {
        parsed_.is_plain = false;
      } else if (i != 0 && text[i - 1] == '$') {
        for_a_reference_write_empty_braces_without_dollar_and_for_text_double_the_braces();
      } else if (text[i] == '{' && next == ':') {
        a_placeholder_takes_no_format_so_pass_the_result_of_fn_format();
      } else {
        literal_brace_in_template_must_be_doubled();
      }
      ++i;
    }
    if (found != Arguments) placeholder_count_does_not_match_argument_count();
  }
  [[nodiscard]] const ParsedFormat& parsed() const noexcept { return parsed_; }

 private:
  ParsedFormat parsed_;
};

Expr format_template(const ParsedFormat& format, const ValueView* values, std::size_t count);

}  // namespace detail

/// Builds a template from the string `format`. Each `{}` is replaced by the next of the
/// `arguments`; write `{{` and `}}` for literal braces. Expressions and blocks are interpolated.
/// The format and any string arguments are literal text.
///
///     tmpl("web-{}-{}", var("env"), 7)   // "web-${var.env}-7"
///
/// Does not compile if the number of arguments is wrong, or if an argument's type shows that it is
/// null, a list or an object.
/// @throws Error if an argument has a comment, or turns out at run time to be such a value, an
/// empty optional or invalid UTF-8.
template <class... Arguments>
[[nodiscard]] Expr tmpl(detail::TemplateFormat<sizeof...(Arguments)> format,
                        const Arguments&... arguments) {
  (detail::check_template_operand<Arguments>(), ...);
  const ValueView values[] = {arguments..., ValueView(nullptr)};
  return detail::format_template(format.parsed(), values, sizeof...(Arguments));
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/template.ipp>
#endif
