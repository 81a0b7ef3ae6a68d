// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/document/tape/tape.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <cstddef>
#include <cstring>
#include <string>
#include <string_view>

/// Spells strings, templates and expressions in native syntax. `Spacing` sets their spaces
/// afterward.
namespace tfpp::detail {

/// Returns the end of the names and dots that start at `at`, such as `aws_vpc.main.id`.
constexpr std::size_t dotted_name_end(std::string_view text, std::size_t at) noexcept {
  for (std::size_t end = at;; at = end + 1) {
    const std::size_t next = text::identifier_end(text, at);
    if (next == at) return end;
    end = next;
    if (end == text.size() || text[end] != '.') return end;
  }
}

/// Returns whether a template that needs no escapes is already formatted, because it has literal
/// text and interpolates only names. It must be followed by the padding of a tape.
inline bool is_plain_template(std::string_view text) noexcept {
  for (std::size_t at = 0; (at = text.find('{', at)) != std::string_view::npos;) {
    const std::size_t end = text.find('}', ++at);
    if (at == 1 || text[at - 2] != '$' || end == std::string_view::npos) return false;
    if (end == at || (!text::is_short_dotted_name(text.substr(at, end - at)) &&
                      dotted_name_end(text, at) != end))
      return false;
    if (at == 2 && end + 1 == text.size()) return false;
  }
  return text::byte_order_mark_length(text) == 0;
}

/// Returns whether a key or a block type is an ASCII identifier.
inline bool has_ascii_name(ValueRef word) noexcept {
  return word.is_ascii_name() || text::is_ascii_identifier(word.text());
}
inline bool has_ascii_name(ArgumentRef argument) noexcept {
  return argument.is_ascii_name() || text::is_ascii_identifier(argument.name());
}

/// Stands in for a string where the memory is already reserved.
struct ReservedText {
  void operator+=(char c) noexcept { *end++ = c; }
  TFPP_ALWAYS_INLINE void operator+=(std::string_view text) noexcept {
    text::copy_text(end, text.data(), text.size());
    end += text.size();
  }

  char* end;
};

/// Writes `count` spaces, and up to 32 more. Returns the position after the first `count`.
TFPP_ALWAYS_INLINE inline char* put_spaces(char* out, std::size_t count) noexcept {
  std::memset(out, ' ', 32);
  if (count > 32) std::memset(out, ' ', count);
  return out + count;
}

TFPP_ALWAYS_INLINE inline void append_line_break(Output& out, std::size_t margin) {
  char* at = out.reserve(margin + 33);
  *at = '\n';
  out.advance(put_spaces(at + 1, margin));
}

/// Returns the first character after the indentation. `lines` must end with a line feed.
constexpr char first_visible(std::string_view lines) noexcept {
  while (lines[0] == ' ' || lines[0] == '\t') lines.remove_prefix(1);
  return lines[0];
}

/// Returns an expression in a form that can follow `=`. It keeps its line breaks and comments.
/// @param tree the parsed `source`
inline std::string standalone_expression(std::string_view source, const SyntaxTree& tree) {
  source = without_outer_space(source);
  if (!has_layout(source) || (source.starts_with('"') && Access::has(tree.root(), enclosed)))
    return std::string(to_expr(tree, false).view().text);
  return is_self_contained(source) ? std::string(source) : joined({"(\n", source, "\n)"});
}

/// Appends a heredoc for the source of a template. Returns false if a heredoc cannot hold it.
/// @param source a template whose interpolations and directives have no line breaks
/// @param margin the indentation of the argument
inline bool append_heredoc(Output& out, std::string_view source, std::size_t margin) {
  constexpr std::size_t npos = std::string_view::npos;
  unsigned char controls = 0;
  for (const char c : source)
    controls |=
        static_cast<unsigned char>(static_cast<unsigned char>(c) < ' ' && c != '\n' && c != '\t');
  if (controls != 0 || !source.ends_with('\n') || source.find("{~") != npos) return false;
  std::string marker = "EOT";
  for (std::size_t at = 0; (at = source.find("EOT", at)) != npos; ++at)
    if (const std::size_t used = source.find_first_not_of('_', at + 3) - at; marker.size() <= used)
      marker.resize(used + 1, '_');

  // `<<-` removes all common indentation, including Unicode spaces and the marks that combine with
  // a space.
  bool has_flush_line = false;
  bool starts_with_ascii = true;
  for (std::string_view rest = source; !rest.empty(); take_line(rest)) {
    const char first = first_visible(rest);
    has_flush_line = has_flush_line || (first == rest[0] && first != '\n');
    starts_with_ascii = starts_with_ascii && static_cast<unsigned char>(first) < 0x80;
  }
  const bool indents = has_flush_line && starts_with_ascii;
  out.append(indents ? std::string_view("<<-") : "<<");
  out.append(marker);
  while (!source.empty()) {
    // Terraform leaves blank lines as they are.
    append_line_break(out, indents && first_visible(source) != '\n' ? margin + 2 : 0);
    out.append(take_line(source));
  }
  append_line_break(out, indents ? margin : 0);
  out.append(marker);
  return true;
}

}  // namespace tfpp::detail
