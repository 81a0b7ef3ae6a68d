// SPDX-License-Identifier: BSL-1.0
#include "project_files.hpp"

#include "../commands.hpp"
#include "../directories.hpp"

#include <system_error>
#include <vector>

namespace tfpp_command {

void write_project(const std::filesystem::path& folder, const ProjectContents& contents) {
  std::vector<fs::path> created;
  const auto prepare = [&](const std::string& name) {
    fs::path file = (weakly_canonical(absolute(folder)) / filesystem_path(name)).lexically_normal();
    fs::path first_new = file;
    while (!exists(symlink_status(first_new.parent_path()))) first_new = first_new.parent_path();
    if (!exists(symlink_status(first_new))) created.push_back(first_new);
    std::error_code error;
    create_directories(file.parent_path(), error);
    if (error)
      throw CommandError("cannot create " + tfpp::PathText(file.parent_path()) + ": " +
                         error.message());
    return file;
  };
  const auto write = [&](const std::string& name, const std::string& text) {
    const fs::path file = prepare(name);
    if (contents.private_texts.contains(name) && !exists(file)) {
      // A file keeps its mode when it is replaced.
      write_text(tfpp::PathText(file), "");
      permissions(file, fs::perms::owner_read | fs::perms::owner_write);
    }
    write_text(tfpp::PathText(file), text);
  };
  const std::string last = "CMakeLists.txt";
  try {
    if (contents.texts.contains(last) && !contents.schemas.providers().empty())
      contents.schemas.save_packed(prepare(project_schemas_file));
    for (const auto& [name, text] : contents.texts)
      if (name != last) write(name, text);
    Progress progress("Copying file", contents.copies.size());
    for (const auto& [name, source] : contents.copies) {
      progress.next(name);
      const fs::path copy = prepare(name);
      std::error_code error;
      if (copy_file(source, copy, error))
        permissions(copy, fs::perms::owner_write, fs::perm_options::add, error);
      if (error)
        throw CommandError(joined({"cannot write ", tfpp::PathText(copy), ", the copy of ",
                                   tfpp::PathText(source), ": ", error.message()}));
    }
    if (!contents.manifest.empty()) write(contents.manifest_path, contents.manifest);
    if (contents.texts.contains(last)) write(last, contents.texts.at(last));
  } catch (...) {
    std::error_code ignored;
    for (const fs::path& path : created) remove_all(path, ignored);
    throw;
  }
}

std::string advice_if_unfinished(const std::filesystem::path& folder) {
  if (!is_directory(folder) || exists(folder / "CMakeLists.txt")) return {};
  // Configuration files are copied after the sources, so without those they are the user's.
  if (!exists(folder / "known_findings.txt") &&
      !terraform_files(tfpp::PathText(folder), true).empty())
    return {};
  return ". If an interrupted `tfpp init` created this directory, delete that unfinished project, "
         "and run the command again";
}

void claim(const std::filesystem::path& path) {
  if (exists(symlink_status(path)))
    throw CommandError(tfpp::PathText(path) + " already exists; choose another directory" +
                       advice_if_unfinished(path.parent_path()));
}

}  // namespace tfpp_command
