// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/convert/cpp_text.hpp>
#include <tfpp/impl/project/save/folder_preview.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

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

/// A move, with the addresses that it has in the module in `folder`.
struct MoveInModule {
  InstanceAddress from{};
  InstanceAddress to{};
  std::string folder{};

  /// Returns nothing unless both texts are addresses.
  static std::optional<MoveInModule> parse(const std::string& from, const std::string& to,
                                           const std::string& folder) {
    std::optional<InstanceAddress> first = InstanceAddress::parse(from);
    std::optional<InstanceAddress> second = InstanceAddress::parse(to);
    if (!first || !second) return std::nullopt;
    return MoveInModule{std::move(*first), std::move(*second), folder};
  }

  /// Returns this move as the innermost local module that has both addresses would write it.
  [[nodiscard]] MoveInModule innermost(FolderPreview& files) const {
    MoveInModule out = *this;
    while (out.from.steps.size() > 1 && out.to.steps.size() > 1 &&
           out.from.steps.front() == out.to.steps.front()) {
      const BlockView call = files.load(out.folder).partial().find(out.to.steps.front().name);
      const std::string_view source = text_in(call.get("source"));
      if (!is_local_source(source)) break;
      out.folder = called_folder(out.folder, source);
      for (InstanceAddress* end : {&out.from, &out.to}) end->steps.erase(end->steps.begin());
    }
    return out;
  }

  /// Returns advice that names the module.
  [[nodiscard]] std::string advice() const {
    return joined({advice_to_move(from.text(), to.text()), " to ", folder});
  }
};

}  // namespace tfpp::detail
