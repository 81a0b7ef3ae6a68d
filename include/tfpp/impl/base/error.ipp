// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {

TFPP_NOINLINE TFPP_INLINE Error::Error(const std::string& message)
    : std::runtime_error(detail::printable_error(message)) {}

TFPP_INLINE Error::Error(const std::string& message, detail::Opaque diagnostics) : Error(message) {
  diagnostics_.swap(diagnostics);
}

namespace detail {

TFPP_NOINLINE TFPP_INLINE std::string joined(std::initializer_list<std::string_view> parts) {
  std::size_t size = 0;
  for (const std::string_view part : parts) size += part.size();
  std::string out(size, '\0');
  char* to = out.data();
  for (const std::string_view part : parts) to += part.copy(to, part.size());
  return out;
}

TFPP_INLINE void fail(std::initializer_list<std::string_view> parts) {
  throw Error(text::printable(joined(parts)));
}

TFPP_INLINE std::string to_text(const std::source_location& where) {
  if (!is_known(where)) return "<loaded file>";
  std::string_view file = where.file_name();
  if (const auto slash = file.find_last_of("/\\"); slash != std::string_view::npos)
    file.remove_prefix(slash + 1);
  return joined({file, ":", std::to_string(where.line())});
}

TFPP_INLINE void link_tfpp_compiled_or_include_tfpp_src_hpp(
    const std::vector<std::string>* /*same_abi*/, const LayoutTag<>* /*same_layout*/) noexcept {}

}  // namespace detail
}  // namespace tfpp
