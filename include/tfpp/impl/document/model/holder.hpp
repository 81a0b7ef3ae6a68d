// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>

#include <string>
#include <vector>

/// How roots, local modules and projects present their documents to the layers below them.
namespace tfpp::detail {

/// A configuration file that is being edited.
struct EditedFile {
  std::string name{};
  Document& document;
  /// `document` may be used only while this is open.
  const Watch& watch;
  /// Whether it is text that was copied or given as a string.
  bool is_text = false;
  bool is_override = false;
  /// The edit must set this if it changes `document`.
  bool has_changed = false;
};

/// The files of each module. They always include a `main.tf.json`, which may be new.
using EditedModules = std::vector<std::vector<EditedFile>>;
using ModuleEdit = FunctionRef<void(EditedModules&)>;

/// See edit.hpp.
template <class B, class F>
struct TypedEdit;

/// See impl/features/check/held_files.hpp.
struct HeldFiles;
/// See impl/features/check/stamp.hpp.
class Stamp;

/// `edit_modules` calls the edit, and changes nothing if it throws. `present`
/// describes all files for reading. `stamp` records their state, and returns the room for what has
/// been worked out from them.
template <class T>
concept Holder = requires(T& holder, ModuleEdit edit, HeldFiles& files, Stamp& state) {
  Access::edit_modules(holder, edit);
  Access::present(holder, files);
  Access::stamp(holder, state);
};

}  // namespace tfpp::detail
