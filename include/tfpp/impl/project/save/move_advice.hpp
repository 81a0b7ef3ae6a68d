// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/convert/cpp_text.hpp>
#include <tfpp/impl/project/assembly.hpp>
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

/// Returns advice with the C++ line for a move, or without one if `to` is empty.
inline std::string advice_to_move(const std::string& from, const std::string& to) {
  if (to.empty()) return "; if it was renamed, add a move";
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

/// Returns whether the `moved_scopes.tf.json` of the move's module has a move to the same address.
inline bool has_scope_move_to(const Assembly& assembly, const MoveInModule& move) {
  const auto file = assembly.documents().find(path_in(move.folder, moved_scopes_file));
  if (file == assembly.documents().end()) return false;
  const std::string address = move.to.text();
  for (const BlockView& block : file->second.blocks())
    if (text_in(block.get("to")) == address) return true;
  return false;
}

/// Returns the advice for a move in a root module of the project.
///
/// The move usually belongs in the root module, because other callers may need other moves. But
/// Terraform takes only one move to an address. If `Project::move_scope` already makes one in a
/// called module, the new move must be in that module too, where both join into one chain.
inline std::string advice_in_project(const Assembly& assembly, FolderPreview& files,
                                     const std::string& root, const std::string& from,
                                     const std::string& to) {
  if (const std::optional<MoveInModule> move = MoveInModule::parse(from, to, root)) {
    const MoveInModule inner = move->innermost(files);
    if (inner.folder != root && has_scope_move_to(assembly, inner)) return inner.advice();
  }
  return advice_to_move(from, to);
}

}  // namespace tfpp::detail
