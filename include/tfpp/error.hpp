// SPDX-License-Identifier: BSL-1.0
#pragma once

#ifndef __cpp_exceptions
#error "tfpp reports errors with exceptions; compile without -fno-exceptions"
#endif

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/included.hpp>
#include <tfpp/impl/base/opaque.hpp>
#include <tfpp/impl/base/printable.hpp>

#include <cstddef>
#include <initializer_list>
#include <source_location>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

/// The exception that reports misuse of the API.
namespace tfpp {

class Diagnostics;

/// The exception that tfpp throws for invalid input, such as a bad name, invalid UTF-8 or a
/// duplicate block. Where possible, the message names the block, the C++ line that created it, the
/// argument, and a fix.
///
///     Resource("aws_instance", "web").count(2).for_each(var("names"));
///     // Throws: resource "aws_instance" "web" (main.cpp:12), for_each: cannot be combined with
///     // count; use only one of them
class TFPP_VISIBLE Error : public std::runtime_error {
 public:
  /// Creates an error whose `what()` is safe to print: control characters other than line breaks
  /// and tabs are escaped, as in `\u001b`, and so is invalid UTF-8.
  TFPP_COLD explicit Error(const std::string& message);
  /// @private `diagnostics` holds a `Diagnostics`; see `detail::fail_with`.
  Error(const std::string& message, detail::Opaque diagnostics);

  /// Returns the problems one by one, if the error is from loading, reading settings, filling or
  /// rendering. The list is empty otherwise. Requires <tfpp/diagnostic.hpp>.
  ///
  ///     for (const Diagnostic& each : error.diagnostics()) reply(each.path, each.detail);
  template <detail::Included = detail::DiagnosticHeader>
  [[nodiscard]] TFPP_HIDDEN const Diagnostics& diagnostics() const noexcept;

 private:
  detail::Opaque diagnostics_{};
};

namespace detail {

/// Concatenates `parts`. This compiles much faster than a chain of `+`.
std::string joined(std::initializer_list<std::string_view> parts);

/// Throws an `Error` whose message is the concatenation of `parts`, on one line. The parts may
/// quote the input, so line breaks and tabs are escaped too.
[[noreturn]] TFPP_COLD void fail(std::initializer_list<std::string_view> parts);

/// Returns whether `where` is a place in the program, and not a default-constructed location.
constexpr bool is_known(const std::source_location& where) noexcept { return where.line() != 0; }

/// Formats a location as `file.cpp:12`. Directories are omitted so that messages are the same on
/// every machine. Loaded blocks have no C++ location and get a placeholder.
TFPP_COLD std::string to_text(const std::source_location& where);

/// `-fpack-struct` changes the alignment of this, and `-fshort-enums` the size of its member.
struct LayoutSample {
  enum { enumerator } kind;
  void* pointer;
};
template <std::size_t alignment = alignof(LayoutSample),
          std::size_t size = sizeof(LayoutSample::kind)>
struct LayoutTag;

/// Does nothing, but every separately compiled file refers to it. If the definitions are missing,
/// or were compiled for another ABI, the linker's errors include this name.
void link_tfpp_compiled_or_include_tfpp_src_hpp(const std::vector<std::string>* same_abi,
                                                const LayoutTag<>* same_layout) noexcept;
#ifdef TFPP_SEPARATE_COMPILATION
TFPP_SAVE_WARNINGS
TFPP_IGNORE_WARNING("-Wattributes")
TFPP_RETAINED static constexpr auto needs_definitions = &link_tfpp_compiled_or_include_tfpp_src_hpp;
TFPP_RESTORE_WARNINGS
#endif

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/base/error.ipp>
#endif
