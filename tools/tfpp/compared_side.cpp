// SPDX-License-Identifier: BSL-1.0
#include "compared_side.hpp"

#include "commands.hpp"
#include <tfpp/access.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/document/model/headings.hpp>
#include <tfpp/impl/features/directories/directory_loader.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <utility>

namespace tfpp_command {
namespace {

/// Returns the comments at the top of a file, and those between its blocks.
std::vector<std::string> comments_outside_blocks(const tfpp::Document& file) {
  std::vector<std::string> comments = file.comments();
  tfpp::detail::tree_of(file).for_each(
      [&](std::size_t at) {
        const auto comment = tfpp::detail::tape_of(file).cursor<tfpp::detail::CommentRef>(at);
        if (!comment.value()) comments.emplace_back(comment.text());
      },
      [](std::uint32_t /*entry*/) {});
  return comments;
}

/// Makes the merged configuration of `module` that of `side`.
void set_configuration(ComparedSide& side, tfpp::LoadedDirectory module) {
  side.file_comments.clear();
  for (const tfpp::LoadedFile& file : module.files()) {
    if (file.document.kind() != tfpp::FileKind::configuration) continue;
    for (const std::string& comment : comments_outside_blocks(file.document))
      for (const std::string_view line : tfpp::detail::text::lines_of(comment))
        side.file_comments.emplace(tfpp::detail::text::without_newline(line), file.path);
  }
  side.configuration = std::move(module).partial();
  // The headers are compared separately, so that the order of the files does not matter.
  side.configuration.erase_comments();
}

/// Returns whether a variable has a default, or a file gives values to variables.
bool has_variable_values(const tfpp::LoadedDirectory& module) {
  const auto has_default = [](const tfpp::BlockView& one) {
    return one.argument("default").exists();
  };
  const auto has_values = [](const tfpp::LoadedFile& file) {
    return tfpp::detail::holds_values(file.document.kind());
  };
  return std::ranges::any_of(module.partial().variables(), has_default) ||
         std::ranges::any_of(module.files(), has_values);
}

}  // namespace

void align_headings(ComparedSide& before, ComparedSide& after) {
  if (before.with_headings.empty() && after.with_headings.empty()) return;
  if (before.is_native == after.is_native &&
      (!equal(before.configuration, after.configuration, {.comments = false}) ||
       equal(before.configuration, after.configuration, {.comments = true})))
    return;
  for (ComparedSide* const side : {&before, &after}) {
    if (side->with_headings.empty()) continue;
    for (tfpp::LoadedFile& file : side->with_headings)
      if (const tfpp::detail::Headings headings(file.document); headings.exist())
        file.document = with_headings_in_blocks(file.document, headings);
    set_configuration(*side, tfpp::detail::DirectoryLoader::combined(
                                 side->directory, std::exchange(side->with_headings, {})));
  }
}

bool is_native_file(const tfpp::Document& file) {
  return tfpp::detail::DocumentAccess::source(file).syntax == tfpp::Syntax::native;
}

ComparedSide side_at(const std::string& path, const std::optional<tfpp::Target>& target,
                     TreePaths& paths, ErrorText errors) {
  const tfpp::Schemas* const schemas = paths.schemas();
  if (!is_directory_path(path)) {
    ComparedSide file{.configuration = valid_file(path, target, schemas, errors),
                      .directory = folder_of_file(path)};
    file.is_native = is_native_file(file.configuration);
    file.needed = paths.of_file(path, file.configuration);
    file.files = {path};
    return file;
  }
  tfpp::LoadedDirectory loaded = valid_module(path, target, schemas, errors);
  ComparedSide out{.is_directory = true, .directory = path, .needed = paths.of(loaded)};
  // The values of the module's variables may name further paths.
  if (has_variable_values(loaded)) {
    for (NeededPath& used : paths_in_use(loaded, {}))
      if (!used.is_written && !used.is_module) out.needed.push_back(std::move(used));
  }
  std::set<std::string> read;
  for (const tfpp::LoadedFile& file : loaded.files()) {
    read.insert(file.path);
    if (file.document.kind() != tfpp::FileKind::configuration) continue;
    out.files.push_back(file.path);
    out.is_native = out.is_native || is_native_file(file.document);
    out.is_whole = out.is_whole && !file.is_override;
    if (out.with_headings.empty() && tfpp::detail::Headings(file.document).exist())
      out.with_headings = loaded.files();
  }
  set_configuration(out, std::move(loaded));
  std::set<std::string> all = read;
  for (std::string& file : terraform_files(path, false)) all.insert(std::move(file));
  if (const std::string tests = path_below(path, "tests"); is_directory_path(tests)) {
    for (std::string& file : terraform_files(tests, false))
      if (!tfpp::detail::FileName(file).is_configuration()) all.insert(std::move(file));
  }
  out.has_files = !all.empty();
  for (const std::string& file : all) {
    const std::string relative = file.substr(path_below(path, "").size());
    const tfpp::detail::FileName name(relative);
    if (name.is_configuration() && read.contains(file)) continue;
    if (tfpp::detail::system::type_of(file) == tfpp::detail::system::FileType::other)
      throw CommandError("cannot read " + file + ": it is not a regular file");
    const bool is_automatic = read.contains(file) || (!tfpp::detail::holds_values(name.kind) &&
                                                      name.kind != tfpp::FileKind::mock);
    out.separate[joined({name.stem, name.suffixes->native})].push_back(
        {relative, file, is_automatic});
  }
  return out;
}

}  // namespace tfpp_command
