// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/compare/change.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/printable.hpp>

namespace tfpp::detail {

TFPP_INLINE std::string change_line(const Change& change, std::string_view subject) {
  constexpr std::string_view signs[] = {"+ ", "- ", "~ "};
  std::string out(signs[static_cast<std::size_t>(change.kind)]);
  out += subject;
  // Omit the contents of whole blocks, which would fill the screen.
  const bool is_block = change.path.empty() && !change.address.starts_with("local.") &&
                        !change.address.starts_with("local[");
  if (!is_block || change.kind == ChangeKind::changed) {
    (out += ": ") += change.before;
    if (change.kind == ChangeKind::changed) out += " -> ";
    out += change.after;
  }
  return text::printable(out);
}

}  // namespace tfpp::detail
