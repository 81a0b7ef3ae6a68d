// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>

#include <string>
#include <vector>

/// How roots, local modules and projects present their documents to the layers below them.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// A copy of a configuration file, for an edit.
struct EditedFile {
  std::string name{};
  Document document{};
  /// Whether it is text that was copied or given as a string.
  bool is_text = false;
  bool is_override = false;
  /// The edit sets this to have the holder keep `document`.
  bool has_changed = false;
};

/// Edits the files of one module. They always include a `main.tf.json`, which may be new.
using ModuleEdit = FunctionRef<void(std::vector<EditedFile>&)>;

/// See impl/check/held_files.hpp.
struct HeldFiles;

/// `edit_modules` calls the edit for each module, and changes nothing if one throws. `present`
/// describes all files for reading.
template <class T>
concept Holder = requires(T& holder, ModuleEdit edit, HeldFiles& files) {
  holder.edit_modules(edit);
  holder.present(files);
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
