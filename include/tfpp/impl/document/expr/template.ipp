// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/template.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/document/expr/native_printer.hpp>

#include <bit>
#include <string>

namespace tfpp {
namespace detail {

/// Returns whether a `~` at either end of a template could strip spaces from adjacent text.
inline bool strips_neighbors(std::string_view text) noexcept {
  if (!text.contains('~')) return false;
  text.remove_prefix(leading_space(text));
  if (text.starts_with("${~") || text.starts_with("%{~")) return true;
  const std::size_t last = text.rfind("~}");
  return last != std::string_view::npos &&
         last + 2 + leading_space(text.substr(last + 2)) == text.size();
}

}  // namespace detail

TFPP_INLINE void Template::add_checked(std::string_view text) {
  alive_.check();
  add_text(text);
  text_.add_flags(detail::suspects_in(text));
}

TFPP_INLINE void Template::add_text(std::string_view text) {
  const std::uint8_t needs = detail::text::scan(text);
  for (std::size_t at = detail::text::find_bare_return(text); at != std::string_view::npos;
       at = detail::text::find_bare_return(text)) {
    add_literal(text.substr(0, at), needs);
    prepare_for_marker('$');
    text_ += R"(${"\r"})";
    text.remove_prefix(at + 1);
  }
  add_literal(text, needs);
}

TFPP_INLINE void Template::add_value(const ValueView& value) {
  alive_.check();
  Inserter inserter(*this);
  if (const unsigned long long* number = value.as_natural()) {
    text_ += detail::text::NumberText(*number).view();
  } else {
    value.send(inserter);
  }
}

TFPP_INLINE void Template::Inserter::number(std::string_view digits) {
  if (const std::string spelled = detail::number_as_string(digits); !spelled.empty()) {
    target_.text_ += spelled;
  } else {
    expression({detail::joined({"tostring(", digits, ")"})});
  }
}

TFPP_INLINE void Template::Inserter::text(std::string_view value, bool verbatim) {
  if (verbatim) {
    target_.insert_template(value);
  } else {
    target_.add_text(value);
    target_.text_.add_flags(suspects_in(value, false));
  }
}

TFPP_INLINE void Template::Inserter::expression(ExprView value) {
  target_.text_.add_flags(value.suspects);
  if (value.is_template) {
    target_.insert_template(value.text);
  } else {
    target_.prepare_for_marker('$');
    target_.text_ += "${";
    target_.text_ += value.text;
    target_.text_ += '}';
  }
}

TFPP_INLINE void Template::add_literal(std::string_view text, std::uint8_t needs) {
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

TFPP_INLINE void Template::insert_template(std::string_view text) {
  if (detail::strips_neighbors(text)) {
    if (const ParsedSyntax parsed = parse_template(text); parsed.ok())
      return Inserter(*this).expression(detail::to_expr(parsed.tree(), false).view());
  }
  if (text.starts_with("${") || text.starts_with("%{")) {
    prepare_for_marker(text.front());
  } else if (text.starts_with('{') && ends_with_marker_character()) {
    text_ += text_.back();
  }
  text_ += text;
}

TFPP_INLINE void Template::prepare_for_marker(char marker) {
  const std::size_t kept = detail::text::size_before_marker(text_.view(), marker);
  if (kept == text_.size()) return;
  const detail::text::ShortText run(text_.view().substr(kept));
  text_.truncate(kept);
  text_ += "${\"";
  text_ += run.view();
  text_ += "\"}";
}

namespace detail {

[[noreturn]] TFPP_NOINLINE inline void fail_empty_placeholder(std::string_view format,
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
      out.add_flags(e->view().suspects);
    } else if (const auto* number = value->as_natural(); number == nullptr || *number >= 10'000) {
      return false;
    }
  }
  // If g++ sees that the format is short, it warns about the code that copies longer texts.
  const char* characters = format.data();
  TFPP_HIDE_VALUE(characters);
  char* const start = out.extend(longest);
  char* to = start;
  std::size_t done = 0;
  for (const ValueView* value = values; placeholders != 0; placeholders &= placeholders - 1) {
    const auto at = static_cast<std::size_t>(std::countr_zero(placeholders));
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

/// Keeps the result a string if all other parts of a template were empty. Terraform does not
/// convert the value of an interpolation that stands alone.
inline Expr as_string_template(Expr parts) {
  const ParsedSyntax parsed = parse_template(parts.view().text);
  const SyntaxKind kind = parsed.ok() ? parsed.tree().root().kind() : SyntaxKind::text;
  if (kind == SyntaxKind::text || kind == SyntaxKind::template_text) return parts;
  return Expr(ExprView{joined({"${\"\"}", parts.view().text}), Precedence::primary, true,
                       parts.view().suspects});
}

TFPP_NOINLINE inline Expr fill_template(std::string_view format, bool is_plain,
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
  if (count > 1 && format.size() == 2 * count) return as_string_template(std::move(out).expr());
  Expr result = std::move(out).expr();
  if (is_plain) return result;
  // The pieces between the braces show neither `${{var.env}}` nor `${}`.
  ExprWriter::text(result).add_flags(suspects_in(format));
  if (has_stray_dollar(format)) ExprWriter::text(result).add_flags(Suspect::dollar);
  return result;
}

TFPP_INLINE Expr format_template(const ParsedFormat& format, const ValueView* values,
                                 std::size_t count) {
  Expr result = ExprWriter::start_template();
  if (!format.is_plain || format.placeholders == 0 ||
      !fill_simple_template(ExprWriter::text(result), format.text, format.placeholders, values,
                            count))
    result = fill_template(format.text, format.is_plain, values, format.where);
  return result;
}

}  // namespace detail
}  // namespace tfpp
