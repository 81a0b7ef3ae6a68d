// SPDX-License-Identifier: BSL-1.0
#include "file_tree.hpp"

#include "commands.hpp"
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/tools/moves/folder_entries.hpp>
#include <tfpp/impl/tools/projects/copied_files.hpp>

#include <cerrno>
#include <cstddef>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <tuple>
#include <vector>

namespace tfpp_command {

namespace {

namespace system = tfpp::detail::system;
using system::FileType;
using tfpp::detail::FileName;

[[noreturn]] void fail_to_read(const std::string& path, int error) {
  throw CommandError(joined({"cannot read ", path, ": ", system::error_text(error)}));
}

/// Returns whether the name of a file is that of a plan or a source map.
bool is_plan_or_source_map(std::string_view name) {
  return name == "tfplan" || name == "tfplan.json" || name == "plan.out" ||
         name.ends_with(".tfplan") ||
         (name.ends_with(".map") && FileName(name.substr(0, name.rfind('.'))).suffixes != nullptr);
}

/// Terraform writes these under any name.
bool is_state_or_plan(const std::string& path) {
  if (system::type_of(path) != FileType::regular) return false;
  int error = 0;
  const std::string start = tfpp::detail::read_start(path, error);
  // A plan is an archive, and the name of its first entry follows a header of 30 bytes.
  return (start.starts_with("PK\3\4") && start.find("tfplan") == 30) ||
         (start.starts_with('{') && start.contains("\"format_version\"") &&
          start.contains("\"terraform_version\"")) ||
         tfpp::detail::is_state(path.substr(path.rfind('/') + 1), path);
}

bool files_differ(const std::string& before, const std::string& after) {
  if (system::type_of(before) == FileType::regular && system::type_of(after) == FileType::regular) {
    constexpr unsigned executable = 0100;
    return ((system::access_of(before).mode ^ system::access_of(after).mode) & executable) != 0 ||
           bytes_differ(before, after);
  }
  std::error_code no_link;
  return system::type_of(before) != system::type_of(after) ||
         std::filesystem::read_symlink(filesystem_path(before), no_link) !=
             std::filesystem::read_symlink(filesystem_path(after), no_link);
}

/// Returns the change for a file that `other` lacks, which may be that of a directory around it.
TreeChange lone_change(char sign, const std::string& name, const FileTree& other,
                       const FileTree::Names& compared) {
  for (std::size_t end = 0; (end = name.find('/', end + 1)) != std::string::npos;) {
    const std::string prefix = name.substr(0, end + 1);
    const auto next = compared.lower_bound(prefix);
    if ((next == compared.end() || !next->starts_with(prefix)) &&
        !other.has_directory(name.substr(0, end)))
      return {.sign = sign, .name = name.substr(0, end), .is_directory = true};
  }
  return {.sign = sign, .name = name};
}

}  // namespace

FileTree::FileTree(const std::string& top) {
  if (!is_directory_path(top)) {
    const bool exists = top == "-" || system::type_of(top) != FileType::missing;
    throw CommandError(joined({"--recursive compares two directories, but ", top,
                               exists ? " is a file" : " does not exist"}));
  }
  add_directory(top, "", /*is_hidden=*/false);
}

void FileTree::add_directory(const std::string& path, const std::string& prefix, bool is_hidden) {
  Names entries;
  if (!system::for_each_entry(path, [&](std::string_view entry) { entries.emplace(entry); }))
    fail_to_read(path, errno);
  if (!prefix.empty() && entries.contains("CMakeCache.txt")) return;
  const std::string name = prefix.empty() ? "." : prefix.substr(0, prefix.size() - 1);
  for (const std::string& entry : entries) {
    if (tfpp::detail::is_tool_data(entry) || entry == tfpp::detail::local_workspaces.fallback)
      continue;
    const std::string below = path_below(path, entry);
    const bool is_directory = is_directory_path(below);
    if (is_directory && !system::is_link(below)) {
      add_directory(below, prefix + entry + '/', is_hidden || entry.starts_with('.'));
      continue;
    }
    if (is_plan_or_source_map(entry)) continue;
    files.emplace(prefix + entry, below);
    original_names.insert(prefix + entry);
    if (is_directory || is_hidden || entry.starts_with('.')) continue;
    const FileName file(entry);
    if (file.is_configuration()) configured.insert(path);
    if (file.is_configuration() || tfpp::detail::holds_values(file.kind))
      modules.emplace(name, path);
  }
}

bool FileTree::has_directory(const std::string& name) const {
  const std::string prefix = name == "." ? "" : name + '/';
  const auto next = files.lower_bound(prefix);
  return next != files.end() && next->first.starts_with(prefix);
}

void FileTree::rename(const std::string& from, const std::string& to, const FileTree& later) {
  for (const auto member : {&FileTree::files, &FileTree::modules}) {
    Paths& own = this->*member;
    std::vector<std::string> names{from};
    for (auto at = own.lower_bound(from + '/');
         at != own.end() && at->first.starts_with(from + '/'); ++at)
      names.push_back(at->first);
    for (const std::string& name : names) {
      const std::string renamed = to + name.substr(from.size());
      if (own.contains(name) && !(later.*member).contains(name) &&
          own.emplace(renamed, own.at(name)).second)
        own.erase(name);
    }
  }
}

bool bytes_differ(const std::string& before, const std::string& after) {
  const auto open = [](const std::string& path) {
    const int file = system::open_for_reading(path);
    if (file < 0) fail_to_read(path, errno);
    return file;
  };
  const auto next_piece = [](const system::File& file, const std::string& path) {
    int error = 0;
    std::string piece = tfpp::detail::read_piece(file, std::size_t{1} << 15U, error);
    if (error != 0) fail_to_read(path, error);
    return piece;
  };
  const system::File old_file(open(before));
  const system::File new_file(open(after));
  if (system::size_of(old_file.descriptor()) != system::size_of(new_file.descriptor())) return true;
  for (std::string piece; !(piece = next_piece(old_file, before)).empty();)
    if (piece != next_piece(new_file, after)) return true;
  return false;
}

void for_each_change(const FileTree& before, const FileTree& after, const FileTree::Names& compared,
                     const std::function<void(const TreeChange&)>& found) {
  for (const auto& [sign, own, other] :
       {std::tuple('-', &before, &after), std::tuple('+', &after, &before)}) {
    std::string last;
    for (const auto& [name, path] : own->files) {
      if (compared.contains(name)) continue;
      if (const auto twin = other->files.find(name); twin != other->files.end()) {
        if (own == &before && files_differ(path, twin->second) &&
            !(is_state_or_plan(path) && is_state_or_plan(twin->second)))
          found({.name = name});
      } else if (const TreeChange change = lone_change(sign, name, *other, compared);
                 change.name != last && !is_state_or_plan(path)) {
        last = change.name;
        found(change);
      }
    }
  }
}

}  // namespace tfpp_command
