// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/tools/convert/cpp_names.hpp>

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>

/// Formats C++ source text. Names and descriptions come from third parties, so they pass through
/// `string_literal` or `Code::comment` and can never become code.
namespace tfpp_generate {

using namespace tfpp::detail::cpp;

using tfpp::detail::joined;

/// Returns `text` without the characters that compilers warn about in comments: control characters,
/// bidirectional controls, and the trigraph for a backslash.
inline std::string printable(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (starts_with_direction_mark(text.substr(i))) {
      i += 2;
      continue;
    }
    if (c == '/' && out.ends_with("??")) out += ' ';
    out += static_cast<unsigned char>(c) < ' ' && c != '\n' ? ' ' : c;
  }
  return out;
}

/// Returns the literal for the message of an attribute, which may not contain numeric escapes.
inline std::string message_literal(std::string_view text) {
  std::string line = printable(text);
  std::ranges::replace(line, '\n', ' ');
  return string_literal(line, /*keeps_unicode=*/true);
}

class Code {
 public:
  using Parts = std::initializer_list<std::string_view>;

  void line(Parts parts) {
    text_.append(indentation_, ' ');
    for (const std::string_view part : parts) text_ += part;
    text_ += '\n';
  }
  /// Separates what follows from what came before, unless it begins a block.
  void blank() {
    if (!text_.empty() && !text_.ends_with("\n\n") &&
        !(indentation_ != 0 && text_.ends_with("{\n")))
      text_ += '\n';
  }
  void open(Parts parts) {
    line(parts);
    indentation_ += 2;
  }
  void close(std::string_view end) {
    indentation_ -= 2;
    line({end});
  }

  /// Writes a function with one statement, on one line if it fits.
  void function(const std::string& head, const std::string& statement) {
    if (indentation_ + head.size() + statement.size() + 5 <= width)
      return line({head, " { ", statement, " }"});
    // A long head is broken after the opening parenthesis of its parameters.
    const std::size_t parameters = head.rfind('(') + 1;
    if (indentation_ + head.size() + 2 > width && head[parameters] != ')') {
      line({head.substr(0, parameters)});
      open({"    ", head.substr(parameters), " {"});
    } else {
      open({head, " {"});
    }
    line({statement});
    close("}");
  }

  /// Writes a doc comment. Long lines are wrapped, and line breaks are kept.
  void comment(std::string_view text) {
    const std::string clean = printable(text);
    std::string_view rest = clean;
    rest.remove_prefix(std::min(rest.size(), rest.find_first_not_of(" \n")));
    rest = rest.substr(0, rest.find_last_not_of(" \n") + 1);
    const std::size_t room = width - indentation_ - 4;
    while (!rest.empty()) {
      std::size_t end = rest.substr(0, room + 1).find('\n');
      if (end == npos && rest.size() > room && !rest.starts_with("@see "))
        end = rest.rfind(' ', room);
      if (end == npos) end = rest.find_first_of(" \n", room);
      comment_line(rest.substr(0, end));
      rest.remove_prefix(end == npos ? rest.size() : end + 1);
    }
  }

  [[nodiscard]] const std::string& text() const noexcept { return text_; }

 private:
  static constexpr std::size_t width = 100;
  static constexpr std::size_t npos = std::string_view::npos;

  void comment_line(std::string_view text) {
    text = text.substr(0, text.find_last_not_of(' ') + 1);
    if (text.empty() && text_.ends_with("///\n")) return;
    // A final backslash would continue the comment on the next line.
    line({text.empty() ? "///" : "/// ", text, text.ends_with('\\') ? " ." : ""});
  }

  std::string text_{};
  std::size_t indentation_ = 0;
};

}  // namespace tfpp_generate
