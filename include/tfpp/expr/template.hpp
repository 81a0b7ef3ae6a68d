// SPDX-License-Identifier: BSL-1.0
#pragma once

// String templates: `tmpl` for a fixed format, `Template` for parts chosen at run time.
// See https://developer.hashicorp.com/terraform/language/expressions/strings#string-templates

#include <tfpp/expr/native_printer.hpp>
#include <tfpp/expr/static_type.hpp>
#include <tfpp/fwd.hpp>

#include <cstddef>
#include <cstdint>
#include <source_location>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {

/// Builds a template incrementally. Prefer `tmpl` if the format is known at compile time.
///
///     Template().literal("web-").interpolate(var("env")).expr()   // "web-${var.env}"
///
/// Literal text stays literal: `${`, `%{` and a `$` just before an interpolation are escaped. Note
/// that Terraform evaluates a template that consists of a single interpolation to the interpolated
/// value itself, without converting it to a string.
class Template {
 public:
  /// Appends literal text, escaping it as needed.
  ///
  ///     Template().literal("echo ${HOME}").expr()   // "echo $${HOME}"
  ///
  /// @throws Error if `text` is not valid UTF-8.
  Template& literal(std::string_view text) TFPP_LIFETIMEBOUND {
    const std::uint8_t needs = detail::text::scan(text);
    for (std::size_t at = detail::text::find_bare_return(text); at != std::string_view::npos;
         at = detail::text::find_bare_return(text)) {
      add_literal(text.substr(0, at), needs);
      prepare_for_marker('$');
      text_ += R"(${"\r"})";
      text.remove_prefix(at + 1);
    }
    add_literal(text, needs);
    return *this;
  }

  /// Like `literal`, but unchecked: `text` must be ASCII that needs no escaping.
  Template& plain(std::string_view text) TFPP_LIFETIMEBOUND {
    text_ += text;
    return *this;
  }

  /// Appends a value. Strings, numbers and bools become literal text, expressions become `${...}`,
  /// and templates are spliced in.
  ///
  ///     Template().interpolate(var("size")).interpolate("x").interpolate(2).expr()
  ///     // "${var.size}x2"
  ///
  /// @throws Error if `value` is null, a list or an object, which do not convert to a string.
  Template& interpolate(const ValueView& value) TFPP_LIFETIMEBOUND {
    Inserter inserter(*this);
    value.emit(inserter);
    return *this;
  }

  /// Rejects at compile time a type that is known not to convert to a string.
  template <class T>
  requires(!detail::has_text<T>()) Template& interpolate(const T& /*value*/) TFPP_LIFETIMEBOUND {
    detail::check_template_operand<T>();
    return *this;
  }

  /// Returns the template built so far.
  [[nodiscard]] Expr expr() const& { return Expr::from_template(detail::text::ShortText(text_)); }
  [[nodiscard]] Expr expr() && { return Expr::from_template(std::move(text_)); }

 private:
  class Inserter final : public detail::IgnoringSink {
   public:
    explicit Inserter(Template& target) : target_(target) {}
    void null() override { reject("null"); }
    void boolean(bool value) override { target_.literal(value ? "true" : "false"); }
    void number(std::string_view digits) override { target_.text_ += digits; }
    void text(std::string_view value, bool verbatim) override {
      if (verbatim) {
        target_.insert_template(value);
      } else {
        target_.literal(value);
      }
    }
    void expression(ExprView value) override {
      if (value.is_template) {
        target_.insert_template(value.text);
      } else {
        target_.prepare_for_marker('$');
        target_.text_ += "${";
        target_.text_ += value.text;
        target_.text_ += '}';
      }
    }
    void begin_list() override { reject("a list"); }
    void begin_object() override { reject("an object"); }

   private:
    [[noreturn]] static void reject(std::string_view what) {
      detail::fail({"a template cannot interpolate ", what,
                    "; convert it to a string first, with fn::join or fn::jsonencode"});
    }
    Template& target_;
  };

  void add_literal(std::string_view text, std::uint8_t needs) {
    // Joining two parts must not create a template marker.
    if (text.starts_with('{') && ends_with_marker_character()) text_ += text_.back();
    if ((needs & detail::text::template_escape) == 0) {
      text_ += text;
    } else if (text_.empty()) {
      detail::text::append_template_escaped(text_, text);
    } else {
      detail::text::append_marker_escaped(text_, text);
    }
  }

  [[nodiscard]] bool ends_with_marker_character() const noexcept {
    return text_.ends_with('$') || text_.ends_with('%');
  }

  void insert_template(std::string_view text) {
    if (text.starts_with("${") || text.starts_with("%{")) {
      prepare_for_marker(text.front());
    } else if (text.starts_with('{') && ends_with_marker_character()) {
      text_ += text_.back();
    }
    text_ += text;
  }

  /// Prepares for a marker that starts with `marker`. Trailing copies of that character would
  /// escape it (`$${...}`), so they move into an interpolation of their own: `${"$"}${...}`.
  void prepare_for_marker(char marker) {
    const std::size_t kept = detail::text::size_before_marker(text_.view(), marker);
    if (kept == text_.size()) return;
    const detail::text::ShortText run(text_.view().substr(kept));
    text_.truncate(kept);
    text_ += "${\"";
    text_ += run.view();
    text_ += "\"}";
  }

  detail::text::ShortText text_{};
};

namespace detail {

// Deliberately not constexpr: calling one at compile time puts its name in the compiler's error.
void placeholder_count_does_not_match_argument_count();
void literal_brace_in_template_must_be_doubled();

/// A format string whose `{}` placeholders are counted at compile time.
template <std::size_t Arguments>
class TemplateFormat {
 public:
  template <std::size_t N>
  consteval TemplateFormat(const char (&text)[N],  // NOLINT(google-explicit-constructor)
                           std::source_location where = std::source_location::current())
      : text_(text, N - 1), where_(where) {
    std::size_t found = 0;
    for (std::size_t i = 0; i + 1 < N; ++i) {
      const auto byte = static_cast<unsigned char>(text[i]);
      is_plain_ = is_plain_ && byte >= 0x20 && byte < 0x80 && byte != '$' && byte != '%';
      if (text[i] != '{' && text[i] != '}') continue;
      if (text[i] == '{' && text[i + 1] == '}') {
        ++found;
        if (N <= 64) placeholders_ |= std::uint64_t{1} << i;
      } else if (text[i + 1] == text[i]) {
        is_plain_ = false;
      } else {
        literal_brace_in_template_must_be_doubled();
      }
      ++i;
    }
    if (found != Arguments) placeholder_count_does_not_match_argument_count();
  }
  [[nodiscard]] std::string_view view() const noexcept { return text_; }
  /// Returns whether the format is ASCII that needs no escaping.
  [[nodiscard]] bool is_plain() const noexcept { return is_plain_; }
  /// Returns one bit for the offset of each placeholder if the format is short and plain, else 0.
  [[nodiscard]] std::uint64_t placeholders() const noexcept {
    return is_plain_ ? placeholders_ : 0;
  }
  [[nodiscard]] std::source_location where() const noexcept { return where_; }

 private:
  std::string_view text_;
  std::source_location where_;
  std::uint64_t placeholders_ = 0;
  bool is_plain_ = true;
};

[[noreturn, gnu::noinline]] inline void fail_empty_placeholder(std::string_view format,
                                                               std::size_t number,
                                                               std::source_location where) {
  fail({"tmpl (", to_text(where), "): placeholder ", text::NumberText(number).view(), " of \"",
        format, "\" is an empty optional; provide a fallback with optional.value_or(\"...\")"});
}

/// The fast path of `fill_template`, for a format without special characters whose arguments are
/// small integers and expressions other than templates. Returns false for other arguments.
/// @param placeholders One bit for the offset of each `{}`.
inline bool fill_simple_template(text::ShortText& out, std::string_view format,
                                 std::uint64_t placeholders, const ValueView* values,
                                 std::size_t count) {
  std::size_t longest = format.size() + 2 * count;
  for (const ValueView* value = values; value != values + count; ++value) {
    if (const Expr* e = value->as_expr(); e != nullptr && !e->view().is_template) {
      longest += e->view().text.size();
    } else if (const auto* number = value->as_natural(); number == nullptr || *number >= 10'000) {
      return false;
    }
  }
  // If g++ sees that the format is short, it warns about the code that copies longer texts.
  const char* characters = format.data();
  __asm__("" : "+r"(characters));
  char* const start = out.extend(longest);
  char* to = start;
  std::size_t done = 0;
  for (const ValueView* value = values; placeholders != 0; placeholders &= placeholders - 1) {
    const auto at = static_cast<std::size_t>(__builtin_ctzll(placeholders));
    to = text::put_text(to, {characters + done, at - done});
    done = at + 2;
    if (const Expr* e = value->as_expr()) {
      to = text::put_text(text::put_text(text::put_text(to, "${"), e->view().text), "}");
    } else {
      to = text::write_small_number(to, static_cast<std::uint32_t>(*value->as_natural()));
    }
    ++value;
  }
  to = text::put_text(to, {characters + done, format.size() - done});
  out.truncate(static_cast<std::size_t>(to - start));
  return true;
}

[[gnu::noinline]] inline Expr fill_template(std::string_view format, bool is_plain,
                                            const ValueView* values, std::source_location where) {
  Template out;
  std::size_t count = 0;
  for (std::size_t start = 0; start < format.size();) {
    std::size_t at = start;
    while (at < format.size() && format[at] != '{' && format[at] != '}') ++at;
    const bool placeholder = at < format.size() && format[at] == '{' && format[at + 1] == '}';
    // A doubled brace contributes one brace to the output.
    const std::size_t end = at < format.size() && !placeholder ? at + 1 : at;
    const std::string_view literal = format.substr(start, end - start);
    if (is_plain) {
      out.plain(literal);
    } else if (!literal.empty()) {
      out.literal(literal);
    }
    if (placeholder) {
      if (values[count].is_absent()) [[unlikely]]
        fail_empty_placeholder(format, count + 1, where);
      out.interpolate(values[count++]);
    }
    start = at < format.size() ? at + 2 : at;
  }
  return std::move(out).expr();
}

}  // namespace detail

/// Builds a template from the string `format`. Each `{}` is replaced by the next of the
/// `arguments`; write `{{` and `}}` for literal braces. Expressions and blocks are interpolated.
/// The format and any string arguments are literal text.
///
///     tmpl("web-{}-{}", var("env"), 7)   // "web-${var.env}-7"
///
/// Does not compile if the number of arguments is wrong, or if an argument's type shows that it is
/// null, a list or an object.
/// @throws Error if an argument turns out at run time to be such a value, an empty optional or
/// invalid UTF-8.
template <class... Arguments>
[[nodiscard]] Expr tmpl(detail::TemplateFormat<sizeof...(Arguments)> format,
                        const Arguments&... arguments) {
  (detail::check_template_operand<Arguments>(), ...);
  const ValueView values[] = {ValueView(arguments)..., ValueView(nullptr)};
  Expr result = detail::ExprWriter::start_template();
  if (format.placeholders() == 0 ||
      !detail::fill_simple_template(detail::ExprWriter::text(result), format.view(),
                                    format.placeholders(), values, sizeof...(Arguments)))
    result = detail::fill_template(format.view(), format.is_plain(), values, format.where());
  return result;
}

}  // namespace v1
}  // namespace tfpp
