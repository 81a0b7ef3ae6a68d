// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/evaluate/value.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/check/module/binding.hpp>
#include <tfpp/impl/project/refactor/folder_entries.hpp>
#include <tfpp/load/loaded_directory.hpp>
#include <tfpp/source_map.hpp>

#include <cstddef>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>

namespace tfpp {
inline namespace v1 {
namespace detail {

using VariableSources = std::map<std::string, ValueReader, std::less<>>;

/// The full path of each variable file, by its path in the project.
using SharedValues = std::map<std::string, std::string>;

/// Returns the values in the variable files that Terraform reads by itself.
inline VariableSources automatic_values_in(const LoadedDirectory& directory) {
  VariableSources values;
  const RootValues files(directory.files());
  for (const auto& [name, value] : files.all()) values.emplace(name, value);
  return values;
}

/// Returns whether a module declares a resource or calls another.
inline bool declares_objects(const Document& module) {
  return !module.resources().empty() || !module.modules().empty();
}

/// What a manifest may record of an output. The keys are the paths of variable files, and the empty
/// one stands for none.
struct OutputRecord {
  std::map<std::string, std::string> digests{};
  /// Its values if they are secret. Only the addresses that follow from them may be recorded.
  std::map<std::string, EvaluatedValue> secrets{};
  /// Whether a secret may change it while both of these stay the same.
  bool is_partial = false;
};

/// One version of a root module, and what it can read.
struct RootVersion {
  /// Loaded without errors. It must outlive everything that is made from this object.
  const LoadedDirectory* directory = nullptr;
  std::optional<Target> target{};
  VariableSources values = automatic_values_in(*directory);
  /// The directory that holds all its files.
  std::string top = directory->path();
  /// Its path in a project.
  std::string path_in_project{};
  /// If set, it is called with the path of each file or directory before that is read.
  std::function<void(std::string_view)> fetch{};
  /// Likewise for all files below a directory whose names match a pattern. An empty path stands for
  /// `top`.
  std::function<void(std::string_view, std::string_view)> fetch_below{};
  /// If set, it returns the files below `top` that are in no module's directory.
  std::function<const std::set<std::string>&()> shared_files{};
  /// If set, it returns the variable files that any root may be given.
  std::function<const SharedValues&()> shared_values{};
  /// If set, it describes an output that the `terraform_remote_state` block of a name reads. An
  /// empty first name stands for any other reader, and an empty second one for all outputs.
  std::function<std::string(std::string_view, std::string_view)> remote_output{};
  /// Likewise for a manifest, with paths from this root.
  std::function<OutputRecord(std::string_view, std::string_view)> remote_record{};

  /// Takes the values of `other` for the variables that have none here.
  /// @param over_defaults Whether that includes the variables that have a default.
  RootVersion& borrow_values(const LoadedDirectory& other, bool over_defaults) {
    for (const auto& [name, value] : automatic_values_in(other))
      if (over_defaults || !default_of(name)) values.emplace(name, value);
    return *this;
  }

  [[nodiscard]] ValueReader default_of(const std::string& name) const {
    return text::is_identifier(name) ? (*directory)->find("var." + name).get("default")
                                     : ValueReader();
  }

  /// Returns a digest of the data files that `pattern` may name. A `*` stands for any text.
  [[nodiscard]] std::string digest_of_files(const std::string& pattern) const {
    std::set<std::string> pending{pattern};
    std::set<std::string> done;
    std::string out;
    while (!pending.empty()) {
      const auto [next, is_new] = done.insert(*pending.begin());
      pending.erase(pending.begin());
      if (is_new) out += digest_of_matches(*next, pending);
    }
    return out;
  }

 private:
  /// Returns a pattern for the quoted path that `rest` starts with, after its opening quote.
  static std::string pattern_in(std::string_view rest) {
    const std::string_view path = rest.substr(0, rest.find('"'));
    const std::string_view start = path.substr(0, path.find_first_of("$%\\"));
    const bool is_only_argument = rest.substr(path.size()).starts_with("\")");
    if (start.empty()) return "*";
    if (is_only_argument && start == path) return std::string(path);
    const std::string_view end = path.substr(path.rfind('}') + 1);
    const bool has_plain_end =
        is_only_argument && end.find_first_of("$%\\") == std::string_view::npos;
    return joined({start, "*", has_plain_end ? end : std::string_view()});
  }

  /// Adds a pattern for each file that `text` reads if it is a template.
  static void add_reads(std::string_view text, std::set<std::string>& patterns) {
    for (const std::string_view call : {"file(", "fileset(", "fileexists("}) {
      for (std::size_t at = 0; (at = text.find(call, at)) != std::string_view::npos;) {
        at += call.size();
        const std::string_view rest = text.substr(at).starts_with('"') ? text.substr(at + 1) : "";
        patterns.insert(pattern_in(rest));
      }
    }
  }

  /// Adds a pattern for each path that leads out of the root in its configuration and its values.
  void add_ways_out(std::set<std::string>& patterns) const {
    const std::string start = directory->path() + '/';
    for (const std::string& file : files_below(start)) {
      int error = 0;
      const std::string text =
          FileName(file).suffixes == nullptr ? "" : read_file(start + file, error);
      for (std::size_t at = 0, end = 0; (at = text.find("../", end)) != std::string::npos;) {
        end = (std::min)(text.find_first_of("\"$%\\ \n", at), text.size());
        const std::size_t key = at == 0 ? 0 : text.find_last_not_of("\" \t=:", at - 1) + 1;
        const std::string path = text.substr(at, end - at);
        if (std::string_view(text).substr(0, key).ends_with("source") || belongs_to_tool(path))
          continue;
        if (text[end] == '$' || text[end] == '%') {
          patterns.insert(path + '*');
        } else {
          patterns.insert(system::type_of(start + path) == system::FileType::directory ? path + "/*"
                                                                                       : path);
        }
      }
    }
  }

  std::string digest_of_matches(const std::string& pattern, std::set<std::string>& nested) const {
    const auto digest_of = [&](const std::string& path) {
      if (system::type_of(path) != system::FileType::regular) return std::string();
      int error = 0;
      std::string text = read_file(path, error);
      for (const std::string_view decoded : {".json", ".yaml", ".yml", ".csv"})
        if (path.ends_with(decoded)) std::erase(text, '\r');
      add_reads(text, nested);
      return fingerprint(text);
    };
    // What is unknown may have any number of names, so `..` after it may lead anywhere.
    const std::size_t up = pattern.rfind("../");
    const std::string path =
        up != std::string::npos && pattern.find('*') < up
            ? '*' + pattern.substr(up + 2)
            : std::string(PathText(filesystem_path(pattern).lexically_normal()));
    if (filesystem_path(path).has_root_path()) return {};
    const std::size_t star = path.find('*');
    if (fetch && star == std::string::npos) fetch(path);
    if (star == std::string::npos) {
      std::string digest = digest_of(joined({directory->path(), "/", path}));
      if (!digest.empty() || !path.starts_with("../")) return digest;
      // A file that cannot be seen is another one if the root has moved.
      return PathText(
          (filesystem_path(path_in_project) / filesystem_path(path)).lexically_normal());
    }
    const std::size_t fixed = path.rfind('/', star) + 1;
    const bool is_anywhere = path == "*" || path.starts_with("*/");
    const std::string start =
        is_anywhere ? top + '/' : joined({directory->path(), "/", path.substr(0, fixed)});
    if (fetch_below && star == 0 && path.ends_with('*')) {
      for (const char* data : {"*.json", "*.yaml", "*.yml", "*.csv", "*.txt", "*tpl"})
        fetch_below({}, data);
      // The top of a project may be that of a repository, with a build below it.
      path_in_project == "." ? fetch("*") : fetch_below("./", "*");
    } else if (fetch_below) {
      fetch_below(star == 0 ? "" : "./" + path.substr(0, fixed),
                  '*' + path.substr(path.find_last_of("*/") + 1));
    }
    std::string out;
    // A wide pattern also matches the configuration, which changes with each save.
    const bool seeks_configuration = path.find(".tf", fixed) != std::string::npos;
    const bool is_elsewhere = path.find_first_not_of("./") < fixed;
    const auto add = [&](const std::string& folder, const std::set<std::string>& files) {
      for (const std::string& file : files) {
        const bool is_data = FileName(file).suffixes == nullptr || seeks_configuration;
        if ((is_data || is_elsewhere) && !file.ends_with(source_map_suffix) &&
            !(path == "*" && file.ends_with("README.md")) &&
            matches_glob(path.substr(fixed), is_anywhere ? "./" + file : file))
          out.append(file).append(is_data ? digest_of(folder + file) : "");
      }
    };
    add(start, files_below(start));
    // The unknown start of a path may lead out of the root.
    if (star == 0 && !is_anywhere && shared_files) add(top + '/', shared_files());
    if (star == 0 && !shared_files) add_ways_out(nested);
    return fingerprint(out);
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
