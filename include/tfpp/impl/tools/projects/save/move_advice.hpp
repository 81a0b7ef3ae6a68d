// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/convert/cpp_text.hpp>
#include <tfpp/impl/tools/projects/save/folder_preview.hpp>

#include <string>
#include <string_view>

/// The advice to add a `Moved` block: its text, and the module that should get the block.
namespace tfpp::detail {

inline std::string cpp_literal(const std::string& address) {
  if (address.find_first_of("\"\\") == std::string::npos) return joined({"\"", address, "\""});
  return cpp::raw_literal(address);
}

/// Returns advice with the C++ line for a move.
inline std::string advice_to_move(const std::string& from, const std::string& to) {
  return joined({"; if it was renamed, add Moved(", cpp_literal(from), ", ", cpp_literal(to), ")"});
}

/// Returns the advice for a move in the module in `folder`. It names the innermost local module
/// that has both addresses.
inline std::string advice_in_module(FolderPreview& files, std::string folder, InstanceAddress from,
                                    InstanceAddress to) {
  while (from.steps.size() > 1 && to.steps.size() > 1 && from.steps.front() == to.steps.front()) {
    const BlockView call = files.load(folder).partial().find(to.steps.front().name);
    const std::string_view source = text_in(call.argument("source"));
    if (!is_local_source(source)) break;
    folder = called_folder(folder, source);
    for (InstanceAddress* end : {&from, &to}) end->steps.erase(end->steps.begin());
  }
  return joined({advice_to_move(from.text(), to.text()), " to ", folder});
}

}  // namespace tfpp::detail
