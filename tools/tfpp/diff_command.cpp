// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include "module_tree.hpp"
#include "moved_comments.hpp"
#include "needed_files.hpp"
#include <tfpp/access.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/language/diagnostic/printed_text.hpp>
#include <tfpp/impl/project/save/folder_secrets.hpp>
#include <tfpp/load_directory.hpp>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp_command {

namespace {

/// A file of a directory that is not a part of the module's merged configuration.
struct SeparateFile {
  /// Relative to the directory.
  std::string name{};
  std::string path{};
  /// False for a file that is read only on request, such as `prod.tfvars`.
  bool is_automatic = true;
};

/// One of the two things to compare.
struct ComparedSide {
  tfpp::Document configuration{};
  /// By the name in native syntax, so that a converted file meets its original.
  std::map<std::string, std::vector<SeparateFile>> separate{};
  bool is_directory = false;
  bool has_files = true;
  /// Whether the configuration has a file in native syntax, where comments stand beside items.
  bool is_native = false;
  /// What the paths in the configuration are relative to.
  std::string directory{};
  std::vector<NeededPath> needed{};
  /// The comments outside blocks, with their files. The merged configuration has none of them.
  std::multimap<std::string, std::string> file_comments{};
};

bool is_native(const tfpp::Document& file) {
  return tfpp::detail::DocumentAccess::source(file).syntax == tfpp::Syntax::native;
}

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

ComparedSide side_at(const std::string& path, const std::optional<tfpp::Target>& target,
                     const tfpp::Schemas* schemas, ErrorText errors) {
  if (!is_directory_path(path)) {
    ComparedSide file{.configuration = valid_file(path, target, schemas, errors),
                      .directory = folder_of_file(path)};
    file.is_native = is_native(file.configuration);
    file.needed = needed_paths_of_file(path, file.configuration, schemas);
    return file;
  }
  tfpp::LoadedDirectory loaded = valid_module(path, target, schemas, errors);
  std::vector<NeededPath> needed = needed_paths_of_tree(loaded, schemas);
  std::set<std::string> read;
  bool has_native_file = false;
  std::multimap<std::string, std::string> comments;
  for (const tfpp::LoadedFile& file : loaded.files()) {
    read.insert(file.path);
    if (file.document.kind() != tfpp::FileKind::configuration) continue;
    has_native_file = has_native_file || is_native(file.document);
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
  ComparedSide out{
      std::move(loaded).partial(), {}, true, !all.empty(), has_native_file, path, std::move(needed),
      std::move(comments)};
  // The headers are compared separately, so that the order of the files does not matter.
  out.configuration.erase_comments();
  for (const std::string& file : all) {
    const std::string relative = file.substr(path_below(path, "").size());
    const tfpp::detail::FileName name(relative);
    if (name.is_configuration() && read.contains(file)) continue;
    if (tfpp::detail::system::type_of(file) == tfpp::detail::system::FileType::other)
      throw CommandError("cannot read " + file + ": it is not a regular file");
    const bool is_automatic = read.contains(file) || !(tfpp::detail::holds_values(name.kind) ||
                                                       name.kind == tfpp::FileKind::mock);
    out.separate[tfpp::detail::joined({name.stem, name.suffixes->native})].push_back(
        {relative, file, is_automatic});
  }
  return out;
}

/// How to compare, and what to hide.
struct Comparison : tfpp::DiffOptions {
  bool shows_secrets = false;
  bool only_addresses = false;
  /// They say which arguments are sensitive. Unlike `schemas`, they may be ones that were found.
  const tfpp::Schemas* hiding_schemas = nullptr;
  /// A path in the directory of the later version. Modules and templates are relative to that.
  std::string path{};
  tfpp::detail::FolderSecrets secrets{hiding_schemas};
  /// Serves only to find out whether missing declarations have hidden a value.
  tfpp::detail::FolderSecrets declared_secrets{
      hiding_schemas, tfpp::detail::FolderSecrets::UndeclaredInputs::shown};
  bool hides_undeclared_inputs = false;

  [[nodiscard]] ErrorText errors() const noexcept {
    return only_addresses ? ErrorText::only_summary : ErrorText::whole;
  }
};

/// Returns the schemas that `tfpp check` would use for either side.
std::optional<tfpp::Schemas> found_schemas(const DiffArguments& arguments) {
  std::set<std::string> files;
  for (const std::string& path : {arguments.before, arguments.after}) {
    if (auto file = kept_schemas_file(is_directory_path(path) ? path : folder_of_file(path)))
      files.insert(std::move(*file));
  }
  std::optional<tfpp::Schemas> all;
  for (const std::string& file : files) {
    // Reading a pipe may never end.
    if (tfpp::detail::system::type_of(file) == tfpp::detail::system::FileType::regular) {
      if (const tfpp::LoadedSchemas loaded = tfpp::load_schemas(file)) {
        (all ? *all : all.emplace()).add(loaded.partial());
        continue;
      }
    }
    print_line(std::cerr, "note: cannot read the schemas in " + file +
                              ", so the report may show sensitive arguments; run `tfpp schema "
                              "pack` again, or add --addresses-only");
  }
  return all;
}

/// The address of a `moved` or an `import` block may have the key of an instance, which is a value.
std::string without_instance_key(const std::string& address) {
  if (address.empty()) return "file";
  const std::size_t key = address.find("[\"");
  const bool has_key =
      key != std::string::npos && (address.starts_with("moved.") || address.starts_with("import."));
  return tfpp::detail::text::printable(has_key ? address.substr(0, key) + "[...]" : address);
}

/// Returns a line for each block that differs.
std::string address_lines(const tfpp::Difference& difference) {
  std::string lines;
  std::string last;
  for (const tfpp::Change& change : difference) {
    std::string_view sign = "~ ";
    if (change.path.empty() && change.kind == tfpp::ChangeKind::added) sign = "+ ";
    if (change.path.empty() && change.kind == tfpp::ChangeKind::removed) sign = "- ";
    std::string line = std::string(sign) + without_instance_key(change.address);
    if (line != last) lines += line + '\n';
    last = std::move(line);
  }
  return lines;
}

using tfpp::detail::Report;

/// Returns the report on the changes, which is empty if there are none.
Report changes_between(const tfpp::Document& before, const tfpp::Document& after,
                       Comparison& options) {
  // A comment that has only moved gets a note, and scripts rely on the exit code staying 0.
  if (equal(before, after, options) ||
      equal(with_comments_on_blocks(before), with_comments_on_blocks(after), options))
    return {};
  if (options.only_addresses) return {{.text = address_lines(diff(before, after, options))}};
  const auto compare = [&](const tfpp::Document& a, const tfpp::Document& b, bool with_comments) {
    if (options.shows_secrets)
      return tfpp::detail::unscreened_changes(a, b, {.with_comments = with_comments}).report;
    Report report = options.secrets.report(options.path, a, b, with_comments);
    const std::string lines = report_lines(report);
    if (lines.find(tfpp::detail::hidden_text) != std::string::npos &&
        lines != report_lines(options.declared_secrets.report(options.path, a, b, with_comments)))
      options.hides_undeclared_inputs = true;
    return report;
  };
  return tfpp::detail::with_conformed(before, after, options, compare);
}

void note_moved_comments(const tfpp::Document& before, const tfpp::Document& after) {
  for (const std::string& note : moved_comments(before, after))
    print_line(std::cerr, "note: " + tfpp::detail::text::printable(note));
}

/// Names the files of `side` with comment lines outside blocks that no file of `other` has.
void note_lone_comments(const ComparedSide& side, const ComparedSide& other) {
  std::multimap<std::string, std::string> left = other.file_comments;
  std::map<std::string, std::size_t> counts;
  for (const auto& [line, file] : side.file_comments)
    if (!left.extract(line)) ++counts[file];
  for (const auto& [file, count] : counts)
    print_line(std::cerr, "note: the other side lacks " + std::to_string(count) +
                              " of the comment lines outside the blocks of " + file);
}

void add_changes(Report& report, const SeparateFile& before, const SeparateFile& after,
                 Comparison& options) {
  // A file that the module does not need may be invalid without harm.
  if (before.name == after.name && read_text(before.path) == read_text(after.path)) return;
  const tfpp::Document old_file =
      valid_file(before.path, {}, options.hiding_schemas, options.errors());
  const tfpp::Document new_file =
      valid_file(after.path, {}, options.hiding_schemas, options.errors());
  add_file_report(report, after.name, changes_between(old_file, new_file, options));
  if (options.comments && !options.only_addresses && is_native(old_file) && is_native(new_file))
    note_moved_comments(old_file, new_file);
}

/// Describes a file that only one side has.
void add_lone_file(Report& report, char sign, const SeparateFile& file) {
  if (file.is_automatic) {
    report.push_back({.text = sign + (" file " + tfpp::detail::text::printable(file.name)) + '\n'});
  } else {
    print_line(std::cerr, "note: only one side has " + file.path +
                              ", which Terraform reads only on request; it was not compared");
  }
}

void add_separate_files(Report& report, ComparedSide& before, ComparedSide& after,
                        Comparison& options) {
  for (const auto& entry : after.separate) before.separate.try_emplace(entry.first);
  for (const auto& [key, old_files] : before.separate) {
    // A single file stands for a module's configuration only.
    if (!(before.is_directory && after.is_directory) &&
        tfpp::file_kind(key) != tfpp::FileKind::configuration)
      continue;
    const std::vector<SeparateFile>& new_files = after.separate[key];
    if (old_files.size() == new_files.size()) {
      for (std::size_t i = 0; i < old_files.size(); ++i)
        add_changes(report, old_files[i], new_files[i], options);
      continue;
    }
    for (const SeparateFile& file : old_files) add_lone_file(report, '-', file);
    for (const SeparateFile& file : new_files) add_lone_file(report, '+', file);
  }
}

/// Says how the two versions of a needed path relate, without showing any content. The result
/// is empty if they have the same bytes.
std::string state_of(const NeededPath& needed, const std::filesystem::path& before,
                     const std::filesystem::path& after) {
  const auto text = [](const std::filesystem::path& path) {
    return std::string(tfpp::PathText(path));
  };
  const std::set<std::string> old_files = files_at(before, needed.pattern);
  const std::set<std::string> new_files = files_at(after, needed.pattern);
  if (old_files.empty() && new_files.empty()) return "is missing on both sides";
  if (old_files.empty() || new_files.empty())
    return "is missing at " + text(old_files.empty() ? before : after);
  bool is_same = old_files == new_files;
  for (auto name = old_files.begin(); is_same && name != old_files.end(); ++name) {
    int errors[2] = {};
    const auto read = [&](const std::filesystem::path& path, int& error) {
      return tfpp::detail::read_file(
          text(name->empty() ? path : path / tfpp::detail::filesystem_path(*name)), error);
    };
    is_same = read(before, errors[0]) == read(after, errors[1]);
    if (errors[0] != 0 || errors[1] != 0) return "cannot be read";
  }
  if (is_same) return {};
  if (!needed.is_module || !needed.pattern.empty()) return "differs";
  return "has other bytes; to compare by meaning, run tfpp diff " +
         tfpp::detail::shell_word(text(before)) + ' ' + tfpp::detail::shell_word(text(after));
}

/// Names the modules and files that either side needs, which the result does not cover.
/// @param only_places Whether to leave out their paths, which are values of arguments.
void note_needed_paths(const ComparedSide& before, const ComparedSide& after, bool only_places) {
  std::set<std::pair<std::filesystem::path, std::string>> seen;
  std::string lines;
  std::size_t same = 0;
  for (const ComparedSide* side : {&before, &after}) {
    for (const NeededPath& needed : side->needed) {
      const std::filesystem::path relative = needed.relative_to(side->directory);
      const auto in = [&](const ComparedSide& one) {
        return tfpp::detail::filesystem_path(tfpp::detail::ModuleFolders::path_of(
            one.directory, std::string(tfpp::PathText(relative))));
      };
      const auto identity = [&](const ComparedSide& one) {
        return identity_of(tfpp::PathText(in(one)));
      };
      // What both sides share cannot differ.
      if (!seen.emplace(relative, needed.pattern).second || identity(before) == identity(after))
        continue;
      const std::string state = needed.is_unknown(side->directory)
                                    ? "was not looked up"
                                    : state_of(needed, in(before), in(after));
      if (state.empty()) {
        ++same;
      } else if (only_places) {
        lines += std::string(needed.is_module ? "  the module in " : "  the file in ") +
                 tfpp::detail::text::printable(needed.place) + " differs or was not found\n";
      } else {
        lines += "  " +
                 tfpp::detail::printable_line(needed.description(side->directory) + ' ' + state) +
                 '\n';
      }
    }
  }
  if (!lines.empty())
    print_lines(std::cerr, "note: the result does not cover these modules and files:\n" + lines);
  if (same == 0) return;
  print_line(std::cerr, "note: " + std::to_string(same) + (lines.empty() ? "" : " more") +
                            (same == 1 ? " module or file that the configuration reads has"
                                       : " modules and files that the configuration reads have") +
                            " the same bytes on both sides");
}

}  // namespace

Exit diff(const DiffArguments& arguments) {
  if (arguments.before == "-" && arguments.after == "-")
    throw CommandError("only one of the two paths can be - (standard input)");
  const std::optional<tfpp::Target> target = parse_target(arguments.target);
  const tfpp::Schemas schemas = read_schemas(arguments.schemas);
  const tfpp::Schemas* const given = arguments.schemas.empty() ? nullptr : &schemas;
  const std::optional<tfpp::Schemas> found =
      given == nullptr && !arguments.only_addresses ? found_schemas(arguments) : std::nullopt;
  Comparison options{{.comments = !arguments.without_comments, .schemas = given},
                     arguments.shows_sensitive,
                     arguments.only_addresses,
                     found ? &*found : given};
  if (found) {
    options.secrets.keep_guesses();
    options.declared_secrets.keep_guesses();
  }
  ComparedSide before = side_at(arguments.before, target, options.hiding_schemas, options.errors());
  ComparedSide after = side_at(arguments.after, target, options.hiding_schemas, options.errors());
  if (!before.has_files && !after.has_files) {
    print_failure(CommandError(no_module_text(arguments.before)));
    throw CommandError(no_module_text(arguments.after));
  }
  for (const std::string& path : {arguments.before, arguments.after}) {
    options.path = is_directory_path(path) ? path_below(path, "main.tf") : path;
    options.secrets.add_module_of(tfpp::detail::filesystem_path(options.path));
    options.declared_secrets.add_module_of(tfpp::detail::filesystem_path(options.path));
  }
  Report report = changes_between(before.configuration, after.configuration, options);
  add_separate_files(report, before, after, options);
  print_changes(std::cout, report_lines(report));
  if (options.comments && !options.only_addresses && before.is_native && after.is_native)
    note_moved_comments(before.configuration, after.configuration);
  if (options.comments && before.is_directory && after.is_directory) {
    note_lone_comments(before, after);
    note_lone_comments(after, before);
  }
  if (options.hides_undeclared_inputs) {
    print_line(
        std::cerr,
        "note: some values are hidden because a module, or a variable's declaration, is missing. "
        "The variables that receive them may be sensitive. To see them, add --show-sensitive.");
  }
  note_needed_paths(before, after, options.only_addresses);
  return report.empty() ? Exit::clean : Exit::found;
}

}  // namespace tfpp_command
