// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/tools/moves/root_version.hpp>
#include <tfpp/load.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The variable files that a deployment of a root may use.
namespace tfpp::detail {

inline VariableSources values_in(const Document& file) {
  VariableSources out;
  for (const ArgumentView& value : DocumentAccess::header(file).arguments())
    out.emplace(value.name, value.value);
  return out;
}

/// Returns the variable files below `top` that belong to no root. A root owns those in and below
/// its folder that it reads by itself, or of which it declares a variable.
/// @param load Loads a folder, given its path from `top`.
inline SharedValues shared_variable_files(
    const std::string& top, FunctionRef<const LoadedDirectory&(const std::string&)> load) {
  std::set<std::string> files = files_below(top);
  std::erase_if(files, [&](const std::string& path) {
    if (file_kind(path) != FileKind::variables) return true;
    for (std::size_t end = 0; (end = path.find('/', end + 1)) != std::string::npos;) {
      const Document& module = load(path.substr(0, end)).partial();
      if (!declares_objects(module)) continue;
      if (FileName(std::string_view(path).substr(end + 1)).is_automatic()) return true;
      const Loaded file = load_file(top + path);
      for (const ArgumentView& value : DocumentAccess::header(file.partial()).arguments())
        if (text::is_identifier(value.name) && module.find(joined({"var.", value.name})))
          return true;
    }
    return false;
  });
  SharedValues out;
  for (const std::string& path : files) out.emplace(path, top + path);
  return out;
}

/// Returns the path of a project's file as `-var-file` names it in `root`: `../env/prod.tfvars`. If
/// `root` is empty, it is taken to be directly in the project.
inline std::string path_from_root(const std::string& root, const std::string& file) {
  if (root.empty()) return "../" + file;
  return PathText(
      filesystem_path(file).lexically_normal().lexically_relative(filesystem_path(root)));
}

/// The values that a root's own files offer to its variables, by the file that `-var-file` would
/// name. Those under the empty name apply without that option.
class OfferedValues {
 public:
  explicit OfferedValues(const RootVersion& version) {
    VariableSources& usual = by_file_[""] = version.values;
    for (const BlockView& variable : (*version.directory).partial().variables())
      usual.emplace(variable.label(0), variable.argument("default"));
    const RootValues automatic(version.directory->files());
    for (const auto& [name, value] : automatic.all())
      hidden_[std::string(name)] = {version.default_of(std::string(name))};
    for (const auto& [name, value] : automatic.replaced())
      hidden_[std::string(name)].push_back(value);
    if (version.fetch_below) version.fetch_below({}, "*.tfvars*");
    // A root at `.` may be the top of a repository, so its subfolders, such as `build/`, are not
    // copied.
    if (version.fetch_below && !(*version.directory).partial().variables().empty())
      version.path_in_project == "." ? version.fetch("*") : version.fetch_below("./", "*.json");
    const std::string& folder = version.directory->path();
    FileIndex& index = *version.index;
    for (const std::string& path : index.files_in(folder)) {
      const FileName name(path);
      if (file_kind(path) == FileKind::variables && !name.is_automatic())
        add(path, joined({folder, "/", path}), index);
      if (name.suffixes == nullptr && path.ends_with(".json") && !usual.empty())
        add_if_values(path, members_of(joined({folder, "/", path}), index),
                      version.directory->partial());
    }
    if (!version.shared_values) return;
    for (const auto& [name, path] : version.shared_values())
      add(path_from_root(version.path_in_project, name), path, index);
  }

  [[nodiscard]] const std::map<std::string, VariableSources>& by_file() const noexcept {
    return by_file_;
  }

  /// Returns the value of a variable with each file.
  [[nodiscard]] VariableSources of(const std::string& variable) const {
    VariableSources out;
    for (const auto& [path, values] : by_file_) {
      const auto own = values.find(variable);
      const ValueReader usual = out[""];
      out[path] = own != values.end() ? own->second : usual;
    }
    return out;
  }

  /// Returns the values that automatic files hide, the strongest first. A checkout may lack any of
  /// those files.
  [[nodiscard]] std::vector<ValueReader> hidden(const std::string& variable) const {
    const auto found = hidden_.find(variable);
    if (found == hidden_.end()) return {};
    return {found->second.rbegin(), found->second.rend()};
  }

  /// Returns whether a file for `-var-file` sets a variable itself.
  [[nodiscard]] bool sets(const std::string& path, const std::string& variable) const {
    const auto file = by_file_.find(path);
    return !path.empty() && file != by_file_.end() && file->second.contains(variable);
  }

  /// Returns text that changes with any value that is offered to `variable`.
  [[nodiscard]] std::string tag_of(const std::string& variable) const {
    std::string usual;
    std::string out;
    for (const auto& [path, value] : of(variable)) {
      const std::string text = value.exists() ? value.json() : "";
      if (path.empty()) usual = text;
      if (path.empty() || text != usual) out += path + text;
    }
    for (const ValueReader& value : hidden(variable)) out += value.exists() ? value.json() : "";
    return fingerprint(out);
  }

 private:
  void add(const std::string& name, const std::string& path, FileIndex& index) {
    std::optional<VariableSources>& known = index.values(path);
    if (!known) known = values_in(load_file(path).partial());
    by_file_[name] = *known;
  }

  /// Returns the members of a JSON file, or nothing if it is no object.
  static const VariableSources& members_of(const std::string& path, FileIndex& index) {
    std::optional<VariableSources>& known = index.values(path);
    if (known) return *known;
    int error = 0;
    std::string text = read_file(path, error);
    if (text.find('{') >= text.find_first_of("[\"")) return known.emplace();
    return known.emplace(
        values_in(load(std::move(text), {.name = "values.tfvars.json"}).partial()));
  }

  /// `-var-file` takes JSON under any name, and ignores other keys. So a file counts if at least
  /// half of its keys are variables.
  void add_if_values(const std::string& name, VariableSources values, const Document& module) {
    const std::size_t count = values.size();
    std::erase_if(values, [&](const auto& entry) {
      return !text::is_identifier(entry.first) || !module.find("var." + entry.first);
    });
    if (!values.empty() && 2 * values.size() >= count) by_file_[name] = std::move(values);
  }

  std::map<std::string, std::vector<ValueReader>> hidden_{};
  std::map<std::string, VariableSources> by_file_{};
};

}  // namespace tfpp::detail
