// SPDX-License-Identifier: BSL-1.0
#include "compared_side.hpp"

#include "commands.hpp"
#include <tfpp/access.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/document/model/headings.hpp>
#include <tfpp/impl/meaning/edit/document_editor.hpp>
#include <tfpp/load_directory.hpp>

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

void add_headings(const tfpp::Document& file,
                  std::map<std::string, std::vector<std::string>>& headings) {
  using tfpp::detail::Headings;
  const Headings all(file);
  for (const Headings::Comment& comment : all.comments()) {
    if (comment.block == tfpp::detail::BlockTree::none) continue;
    headings[describe_block(tfpp::detail::block_of(file, comment.block))].emplace_back(
        comment.text.text());
  }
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

void move_headings_into_blocks(ComparedSide& side) {
  using tfpp::detail::DocumentEditor;
  DocumentEditor(side.configuration)
      .rebuild([&](tfpp::detail::BlockRef block, std::uint32_t /*entry*/, tfpp::detail::Tape& out) {
        const auto found = side.headings.extract(describe_block(block));
        if (!found) return DocumentEditor::Fate::kept;
        tfpp::detail::TapeBuilder builder(out);
        const std::size_t at = builder.open_like(block);
        for (const std::string& heading : found.mapped()) {
          builder.comment(heading);
          for (const std::string_view line : tfpp::detail::text::lines_of(heading))
            side.file_comments.extract(std::string(tfpp::detail::text::without_newline(line)));
        }
        out.append(block.items());
        builder.close_block(at);
        return DocumentEditor::Fate::rewritten;
      });
}

bool is_native_file(const tfpp::Document& file) {
  return tfpp::detail::DocumentAccess::source(file).syntax == tfpp::Syntax::native;
}

ComparedSide side_at(const std::string& path, const std::optional<tfpp::Target>& target,
                     const tfpp::Schemas* schemas, ErrorText errors) {
  if (!is_directory_path(path)) {
    ComparedSide file{.configuration = valid_file(path, target, schemas, errors),
                      .directory = folder_of_file(path)};
    file.is_native = is_native_file(file.configuration);
    file.needed = needed_paths_of_file(path, file.configuration, schemas);
    file.whole_files = {path};
    return file;
  }
  tfpp::LoadedDirectory loaded = valid_module(path, target, schemas, errors);
  std::vector<NeededPath> needed = needed_paths_of_tree(loaded, schemas);
  // The values of the module's variables may name further paths.
  if (has_variable_values(loaded)) {
    for (NeededPath& used : paths_in_use(loaded, {}))
      if (!used.is_written && !used.is_module) needed.push_back(std::move(used));
  }
  // An override drops values from the merged document.
  const bool is_whole = std::ranges::none_of(loaded.files(), &tfpp::LoadedFile::is_override);
  std::set<std::string> read;
  bool has_native_file = false;
  std::multimap<std::string, std::string> comments;
  std::map<std::string, std::vector<std::string>> headings;
  for (const tfpp::LoadedFile& file : loaded.files()) {
    read.insert(file.path);
    if (file.document.kind() != tfpp::FileKind::configuration) continue;
    has_native_file = has_native_file || is_native_file(file.document);
    add_headings(file.document, headings);
    for (const std::string& comment : comments_outside_blocks(file.document))
      for (const std::string_view line : tfpp::detail::text::lines_of(comment))
        comments.emplace(tfpp::detail::text::without_newline(line), file.path);
  }
  std::set<std::string> all = read;
  for (std::string& file : terraform_files(path, false)) all.insert(std::move(file));
  if (const std::string tests = path_below(path, "tests"); is_directory_path(tests)) {
    for (std::string& file : terraform_files(tests, false))
      if (!tfpp::detail::FileName(file).is_configuration()) all.insert(std::move(file));
  }
  ComparedSide out{std::move(loaded).partial(),
                   {},
                   true,
                   !all.empty(),
                   has_native_file,
                   path,
                   std::move(needed),
                   std::move(comments),
                   std::move(headings)};
  if (is_whole) out.whole_files.assign(read.begin(), read.end());
  // The headers are compared separately, so that the order of the files does not matter.
  out.configuration.erase_comments();
  for (const std::string& file : all) {
    const std::string relative = file.substr(path_below(path, "").size());
    const tfpp::detail::FileName name(relative);
    if (name.is_configuration() && read.contains(file)) continue;
    if (tfpp::detail::system::type_of(file) == tfpp::detail::system::FileType::other)
      throw CommandError("cannot read " + file + ": it is not a regular file");
    const bool is_automatic = read.contains(file) || (!tfpp::detail::holds_values(name.kind) &&
                                                      name.kind != tfpp::FileKind::mock);
    out.separate[tfpp::detail::joined({name.stem, name.suffixes->native})].push_back(
        {relative, file, is_automatic});
  }
  return out;
}

}  // namespace tfpp_command
