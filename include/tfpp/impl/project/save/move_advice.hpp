// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/convert/cpp_text.hpp>
#include <tfpp/impl/project/assembly.hpp>
#include <tfpp/impl/project/save/folder_preview.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

/// Words the advice to add a `Moved` block, and chooses the module that should get it.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns advice with the C++ line for a move, or without one if `to` is empty.
inline std::string advice_to_move(const std::string& from, const std::string& to) {
  if (to.empty()) return "; if it was renamed, add a move";
  const auto literal = [](const std::string& address) {
    if (address.find('"') == std::string::npos) return joined({"\"", address, "\""});
    return cpp::raw_literal(address);
  };
  return joined({"; if it was renamed, add Moved(", literal(from), ", ", literal(to), ")"});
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

  /// Returns this move in the innermost local module that has both addresses. There it serves
  /// every caller.
  [[nodiscard]] MoveInModule innermost(FolderPreview& files) const {
    MoveInModule out = *this;
    while (out.from.steps.size() > 1 && out.to.steps.size() > 1 &&
           out.from.steps.front() == out.to.steps.front()) {
      const BlockView call = files.load(out.folder)->find(out.to.steps.front().name);
      const std::string_view source = text_in(call.get("source"));
      if (!is_local_source(source)) break;
      out.folder = called_folder(out.folder, source);
      for (InstanceAddress* end : {&out.from, &out.to}) end->steps.erase(end->steps.begin());
    }
    return out;
  }

  [[nodiscard]] bool has_keys() const {
    return from != from.without_keys() || to != to.without_keys();
  }

  /// Returns advice that names the module.
  [[nodiscard]] std::string advice() const {
    return joined({advice_to_move(from.text(), to.text()), " to ", folder});
  }
};

/// Returns the advice for a move in a root of the project.
///
/// The move of a whole block belongs in the project's module that declares it. In a caller, it
/// would conflict with the moves that `Project::move_scope` gives that module. A move with keys
/// stays in the root, because each caller may have other keys.
inline std::string advice_in_project(const Assembly& assembly, FolderPreview& files,
                                     const std::string& root, const std::string& from,
                                     const std::string& to) {
  if (const std::optional<MoveInModule> move = MoveInModule::parse(from, to, root)) {
    const MoveInModule inner = move->innermost(files);
    if (inner.folder != root && assembly.has_module(inner.folder) && !inner.has_keys())
      return inner.advice();
  }
  return advice_to_move(from, to);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
