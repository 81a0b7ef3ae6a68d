// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/loaded_directory.hpp>
#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/features/check/module/binding.hpp>
#include <tfpp/impl/tools/moves/file_index.hpp>
#include <tfpp/source_map.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// The full path of each variable file, by its path in the project.
using SharedValues = std::map<std::string, std::string>;

/// Returns the values in the variable files that Terraform reads by itself.
inline VariableSources automatic_values_in(const LoadedDirectory& directory) {
  VariableSources values;
  const RootValues files(directory.files());
  for (const auto& [name, value] : files.all()) values.emplace(name, value);
  return values;
}

/// Returns whether a block is a resource or a module call.
inline bool has_objects(const BlockView& block) {
  return block.row() == grammar::resource_block || block.row() == grammar::module_block;
}

/// Returns whether a module declares a resource or calls another.
inline bool declares_objects(const Document& module) {
  return !module.resources().empty() || !module.modules().empty();
}

/// One version of a root module, and what it can read.
struct RootVersion {
  /// The root's files, loaded without errors. They must outlive everything that is made from this
  /// object.
  const LoadedDirectory* directory = nullptr;
  std::optional<Target> target{};
  VariableSources values = automatic_values_in(*directory);
  /// The directory that holds all its files.
  std::string top = directory->path();
  /// The path of the root in its project, such as `env/prod`, or nothing.
  std::string path_in_project{};
  /// If set, it is called with the path of each file or directory before that is read.
  std::function<void(std::string_view)> fetch{};
  /// Like `fetch`, for all files below a directory whose names match a pattern. An empty path
  /// stands for `top`.
  std::function<void(std::string_view, std::string_view)> fetch_below{};
  /// If set, it returns the files below `top` that are in no module's directory.
  std::function<const std::set<std::string>&()> shared_files{};
  /// If set, it returns the variable files that any root may be given.
  std::function<const SharedValues&()> shared_values{};
  /// If set, it describes an output that the `terraform_remote_state` block of a name reads. An
  /// empty first name stands for any other reader, and an empty second one for all outputs.
  std::function<std::string(std::string_view, std::string_view)> remote_output{};
  /// The paths that decide its instances with any of its variable files. `Inventory` finds them on
  /// demand, and the copies of this object share them.
  std::shared_ptr<std::optional<std::set<std::string>>> offered_paths =
      std::make_shared<std::optional<std::set<std::string>>>();
  /// If set, it says for each block of the root whether inventories leave it out.
  const std::vector<bool>* left_out = nullptr;
  /// Whether the outputs of a remote module count as unchanged, whatever its version and inputs
  /// are.
  bool ignores_remote_inputs = false;
  /// Whether this is a module that others call, so that its variables may have any value.
  bool is_called = false;
  /// If set, it is the index of `directory` for `target`, which inventories then share.
  std::shared_ptr<const CheckedModule> module{};
  /// Versions that read the same directories may share it.
  std::shared_ptr<FileIndex> index = std::make_shared<FileIndex>();

  /// Takes the values of `other` for the variables that have none here.
  /// @param over_defaults Whether that includes the variables that have a default.
  RootVersion& borrow_values(const LoadedDirectory& other, bool over_defaults) {
    for (const auto& [name, value] : automatic_values_in(other))
      if (over_defaults || !default_of(name).exists()) values.emplace(name, value);
    return *this;
  }

  [[nodiscard]] ValueReader default_of(const std::string& name) const {
    return text::is_identifier(name)
               ? (*directory).partial().find("var." + name).argument("default")
               : ValueReader();
  }
};

}  // namespace tfpp::detail
