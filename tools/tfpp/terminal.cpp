// SPDX-License-Identifier: BSL-1.0
#include "terminal.hpp"

#include "generate/start.hpp"
#include <tfpp/error.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/language/diagnostic/printed_text.hpp>
#include <tfpp/impl/language/diagnostic/remedies.hpp>

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <new>
#include <utility>

#ifndef _WIN32
#include <sys/ioctl.h>
#endif

namespace tfpp_command {

namespace {

using tfpp::detail::text::lines_of;
using tfpp::detail::text::without_newline;

constexpr std::string_view red = "\033[31m";
constexpr std::string_view green = "\033[32m";
constexpr std::string_view yellow = "\033[33m";
constexpr std::string_view cyan = "\033[36m";
constexpr std::string_view bold = "\033[1m";
constexpr std::string_view plain = "\033[0m";

/// Returns the first line of a diagnostic, with its severity highlighted.
std::string colored_headline(std::string_view line) {
  constexpr std::pair<std::string_view, std::string_view> severities[] = {
      {"error: ", red}, {"warning: ", yellow}, {"note: ", cyan}};
  const auto& [word, color] = *std::ranges::min_element(
      severities, {}, [&](const auto& severity) { return line.find(severity.first); });
  const std::size_t at = line.find(word);
  if (at == std::string_view::npos) return std::string(line);
  return joined(
      {bold, line.substr(0, at), color, word, plain, bold, line.substr(at + word.size()), plain});
}

/// Returns the text of diagnostics with their first lines and their carets highlighted.
std::string colored(std::string_view text) {
  std::string out;
  for (const std::string_view whole : lines_of(text)) {
    const std::string_view line = without_newline(whole);
    const std::size_t bar = line.find("| ");
    if (!line.starts_with(' ')) {
      out += colored_headline(line);
    } else if (bar != std::string::npos &&
               line.find_first_not_of(" ^", bar + 1) == std::string::npos) {
      (out.append(line, 0, bar + 1) += bold).append(line, bar + 1) += plain;
    } else {
      out += line;
    }
    out += '\n';
  }
  return out;
}

bool is_terminal(const std::ostream& stream) {
  if (&stream == &std::cout) return tfpp_generate::is_terminal(1);
  return &stream == &std::cerr && tfpp_generate::is_terminal(2);
}

/// Returns the number of columns of standard error, or the usual number if that is unknown.
std::size_t terminal_width() {
#ifndef _WIN32
  winsize size{};
  if (ioctl(2, TIOCGWINSZ, &size) == 0 && size.ws_col != 0) return size.ws_col;
#endif
  return 80;
}

/// Rewrites the advice in a message of the library for users of the command.
std::string with_flags(std::string message) {
  constexpr std::pair<std::string_view, std::string_view> advice[] = {
      {tfpp::detail::target_remedy, "pass --target, such as --target terraform:1.11"},
      {tfpp::detail::override_remedy, "end the file's name with _override"},
      {tfpp::detail::environment_remedy, "Unset the variable."}};
  for (const auto& [option, flag] : advice) {
    for (std::size_t at = 0; (at = message.find(option, at)) != std::string::npos;)
      message.replace(at, option.size(), flag);
  }
  return message;
}

std::string failure_text(const std::exception& error) {
  if (dynamic_cast<const std::bad_alloc*>(&error) != nullptr) return "out of memory";
  if (const auto* failure = dynamic_cast<const std::filesystem::filesystem_error*>(&error))
    return "cannot access " + failure->path1().string() + ": " + failure->code().message();
  return with_flags(error.what());
}

bool supports_color(const std::ostream& stream) {
  return tfpp::detail::system::environment_variable("NO_COLOR").empty() && is_terminal(stream);
}

}  // namespace

void print(std::ostream& out, const tfpp::Diagnostics& diagnostics) {
  const std::string text = diagnostics.text();
  out << (supports_color(out) ? colored(text) : text);
}

void print_changes(std::ostream& out, std::string_view text) {
  const bool use_color = supports_color(out);
  for (const std::string_view whole : lines_of(text)) {
    const std::string line = tfpp::detail::printable_line(without_newline(whole));
    const std::size_t first = line.find_first_not_of(' ');
    const char sign = first == std::string::npos ? ' ' : line[first];
    const std::string_view color = sign == '+' ? green : sign == '-' || sign == '!' ? red : yellow;
    const bool is_marked = sign == '+' || sign == '-' || sign == '~' || sign == '!' || sign == '@';
    if (use_color && is_marked) {
      out << color << line << plain << '\n';
    } else {
      out << line << '\n';
    }
  }
}

void print_line(std::ostream& out, std::string_view text) {
  out << tfpp::detail::printable_line(text) << '\n';
}

void print_lines(std::ostream& out, std::string_view text) {
  out << tfpp::detail::printable_lines(text);
}

void print_failure(const std::exception& error) {
  const std::string text = "tfpp: " + failure_text(error);
  // The library's errors may quote diagnostics or the output of a program.
  const bool may_have_lines = dynamic_cast<const tfpp::Error*>(&error) != nullptr;
  (may_have_lines ? print_lines : print_line)(std::cerr, text);
}

Progress::Progress(std::string_view activity, std::size_t count)
    : activity_(activity), count_(count), shown_(count > 1 && is_terminal(std::cerr)) {}

Progress::~Progress() {
  if (shown_) std::cerr << "\r\033[K" << std::flush;
}

void Progress::next(std::string_view what) {
  ++done_;
  if (!shown_) return;
  const std::string whole =
      joined({activity_, " ", std::to_string(done_), "/", std::to_string(count_), " ",
              tfpp::detail::text::printable(what)});
  // A line that wraps cannot be erased. No character has more columns than bytes.
  const std::string line = whole.substr(0, terminal_width() - 1);
  std::cerr << "\r\033[K" << line.substr(0, tfpp::detail::text::find_invalid_utf8(line))
            << std::flush;
}

}  // namespace tfpp_command
