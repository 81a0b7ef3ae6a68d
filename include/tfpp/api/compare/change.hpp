// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text_stream.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// `Change`, one difference between two documents.
namespace tfpp {

/// Whether something exists only in the second document, only in the first, or differs between
/// them.
enum class ChangeKind : std::uint8_t { added, removed, changed };

/// One difference between two documents.
struct Change {
  ChangeKind kind{};
  /// The block or local value, such as `aws_instance.web` or `local.x`, in the form that
  /// `Document::at` accepts. Empty for a change to the file itself. The address of a `moved` or
  /// an `import` block includes the instance key.
  std::string address{};
  /// The path within it, such as `tags.Name` or `ebs_block_device[1].volume_size`, or `//` for
  /// comments. Empty if the whole block or local value is affected.
  std::string path{};
  /// The old value as compact JSON. Empty for an addition. If nested blocks became an argument with
  /// the same contents, or the reverse, the two values are the words `block` and `argument`.
  std::string before{};
  /// The new value as compact JSON. Empty for a removal.
  std::string after{};

  friend bool operator==(const Change&, const Change&) = default;
};

namespace detail {

/// Formats a change as one line without a newline, using `subject` to name the changed item.
/// Control characters are escaped.
std::string change_line(const Change& change, std::string_view subject);

}  // namespace detail

/// Prints `added`, `removed` or `changed`.
///
///     std::cout << ChangeKind::added;  // added
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, ChangeKind kind) {
  constexpr std::string_view words[] = {"added", "removed", "changed"};
  return detail::write_text(stream, words[static_cast<std::size_t>(kind)]);
}
/// Prints a line such as `~ aws_instance.web, tags.Name: "a" -> "b"`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const Change& change) {
  std::string subject = change.address.empty() ? "file" : change.address;
  if (!change.path.empty()) (subject += ", ") += change.path;
  return detail::write_text(stream, detail::change_line(change, subject));
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/compare/change.ipp>
#endif
