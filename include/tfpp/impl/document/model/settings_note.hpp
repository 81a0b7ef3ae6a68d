// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>

#include <string_view>

/// Lets `build_from` leave a note on the blocks that a program adds; see block_notes.hpp.
namespace tfpp::detail {

class BodyStore;

/// The block was built from settings. The value is a place such as `prod.yaml:12`, and there is one
/// note for each layer, the latest first.
inline constexpr std::string_view settings_note = "built from";

inline bool is_from_settings(BlockRef block) noexcept {
  for (const MemberRef note : block.notes())
    if (note.key.text() == settings_note) return true;
  return false;
}

/// Returns a copy of a block with the notes of an entry of the settings.
using SettingsNoter = FunctionRef<BodyStore(const BodyStore&)>;

/// That of the innermost `build_from` of this thread, or null.
TFPP_VISIBLE inline constinit thread_local const SettingsNoter* settings_noter = nullptr;

}  // namespace tfpp::detail
