// SPDX-License-Identifier: BSL-1.0
#pragma once

#if !defined(__cpp_exceptions) && !defined(_CPPUNWIND)
#error "tfpp reports errors with exceptions; compile without -fno-exceptions"
#endif

#include <tfpp/base/printable.hpp>

#include <initializer_list>
#include <source_location>
#include <stdexcept>
#include <string>
#include <string_view>

/// The exception that reports misuse of the API.
namespace tfpp {
inline namespace v1 {

/// The exception that tfpp throws for invalid input, such as a bad name, invalid UTF-8 or a
/// duplicate block. Where possible, the message names the block, the C++ line that created it, the
/// argument, and a fix.
///
///     Resource("aws_instance", "web").count(2).for_each(var("names"));
///     // Throws: resource "aws_instance" "web" (main.cpp:12), for_each: cannot be combined with
///     // count; use only one of them
class Error : public std::runtime_error {
 public:
  /// Creates an error whose `what()` is safe to print: control characters other than line breaks
  /// and tabs are escaped, as in `\u001b`, and so is invalid UTF-8.
  [[gnu::cold, gnu::noinline]] explicit Error(const std::string& message)
      : std::runtime_error(detail::printable_error(message)) {}
};

namespace detail {

/// Concatenates `parts`. This compiles much faster than a chain of `+`.
[[gnu::noinline]] inline std::string joined(std::initializer_list<std::string_view> parts) {
  std::size_t size = 0;
  for (const std::string_view part : parts) size += part.size();
  std::string out(size, '\0');
  char* to = out.data();
  for (const std::string_view part : parts) to += part.copy(to, part.size());
  return out;
}

/// Throws an `Error` whose message is the concatenation of `parts`, on one line. The parts may
/// quote the input, so line breaks and tabs are escaped too.
[[noreturn, gnu::cold]] inline void fail(std::initializer_list<std::string_view> parts) {
  throw Error(text::printable(joined(parts)));
}

/// Formats a location as `file.cpp:12`. Directories are omitted so that messages are the same on
/// every machine. Loaded blocks have no C++ location and get a placeholder.
[[gnu::cold]] inline std::string to_text(const std::source_location& where) {
  if (where.line() == 0) return "<loaded JSON>";
  std::string_view file = where.file_name();
  if (const auto slash = file.find_last_of("/\\"); slash != std::string_view::npos)
    file.remove_prefix(slash + 1);
  return joined({file, ":", std::to_string(where.line())});
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
