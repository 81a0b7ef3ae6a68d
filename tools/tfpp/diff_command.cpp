// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include "compared_side.hpp"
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

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace tfpp_command {

namespace {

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

  void expect_shown(const std::vector<std::string>& files) {
    secrets.expect_shown(files);
    declared_secrets.expect_shown(files);
  }

  [[nodiscard]] ErrorText errors() const noexcept {
    return only_addresses ? ErrorText::only_summary : ErrorText::whole;
  }
};

bool is_regular_file(const std::string& path) {
  return tfpp::detail::system::type_of(path) == tfpp::detail::system::FileType::regular;
}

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
    if (is_regular_file(file)) {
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
  if (equal(before, after, {.comments = false, .schemas = options.schemas}) &&
      (equal(before, after, options) ||
       equal(with_comments_on_blocks(before), with_comments_on_blocks(after), options)))
    return {};
  if (options.only_addresses) return {{.text = address_lines(diff(before, after, options))}};
  const auto compare = [&](const tfpp::Document& a, const tfpp::Document& b, bool with_comments) {
    if (options.shows_secrets)
      return tfpp::detail::unscreened_changes(a, b, {.with_comments = with_comments}).report;
    const tfpp::detail::ComparedFiles files{{{&a, &b}}};
    Report report = options.secrets.report(options.path, files, with_comments);
    const std::string lines = report_lines(report);
    if (lines.find(tfpp::detail::hidden_text) != std::string::npos &&
        lines != report_lines(options.declared_secrets.report(options.path, files, with_comments)))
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

/// Returns what the report calls a path that starts at `folder`.
std::string name_in(const std::string& folder, const std::string& path) {
  using tfpp::detail::filesystem_path;
  return tfpp::PathText((filesystem_path(folder) / filesystem_path(path)).lexically_normal());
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
  if (options.comments && !options.only_addresses && is_native_file(old_file) &&
      is_native_file(new_file))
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

/// @param folder What the report calls the directory, or nothing.
void add_separate_files(Report& report, ComparedSide& before, ComparedSide& after,
                        const std::string& folder, Comparison& options) {
  for (ComparedSide* side : {&before, &after})
    for (auto& [key, files] : side->separate)
      for (SeparateFile& file : files) file.name = name_in(folder, file.name);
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

/// Returns the sign for each file of a needed path that differs, by its name below that path.
std::map<std::string, char> differing_files(const NeededPath& needed,
                                            const std::filesystem::path& before,
                                            const std::filesystem::path& after) {
  const auto text = [](const std::filesystem::path& path, const std::string& name) {
    return read_text(tfpp::PathText(name.empty() ? path : path / filesystem_path(name)));
  };
  std::map<std::string, char> signs;
  for (const std::string& name : files_at(before, needed.pattern)) signs[name] = '-';
  for (const std::string& name : files_at(after, needed.pattern)) {
    if (signs.try_emplace(name, '+').second) continue;
    signs[name] = '~';
    if (text(before, name) == text(after, name)) signs.erase(name);
  }
  return signs;
}

/// Returns whether `path` may be a template that reads other files, as with `${file("a.txt")}`.
bool reads_files(const std::string& path) {
  if (!is_regular_file(path)) return false;
  const std::string text = read_text(path);
  const std::size_t first = std::min(text.find("${"), text.find("%{"));
  return std::ranges::any_of(
      std::initializer_list<const char*>{"file(", "fileset(", "filebase64", "filemd5(", "filesha"},
      [&](const char* call) { return text.find(call, first) != std::string::npos; });
}

/// Compares pairs of modules or files, with the local modules and the files that they read.
class TreeComparison {
 public:
  /// @param options Must outlive this object.
  TreeComparison(Comparison& options, const std::optional<tfpp::Target>& target)
      : options_(options), target_(target) {}

  [[nodiscard]] const Report& report() const noexcept { return report_; }

  /// Compares the modules in two directories and below them, by their paths.
  void add_trees(const std::string& before, const std::string& after) {
    std::set<std::string> names;
    for (const std::string& top : {before, after}) {
      if (!is_directory_path(top))
        throw CommandError("--recursive needs two directories, but " + top + " is none");
      for (const std::string& file : terraform_files(top, /*recursive=*/true)) {
        const tfpp::detail::FileName name(file);
        if (name.is_configuration() || tfpp::detail::holds_values(name.kind))
          names.insert(tfpp::PathText(
              filesystem_path(file).parent_path().lexically_relative(filesystem_path(top))));
      }
    }
    if (names.empty()) throw CommandError(no_module_text(after));
    for (const std::string& name : names)
      add(path_below(before, name), path_below(after, name), name);
  }

  /// @param name What the report calls the module. It is empty for the one that the user has named.
  void add(const std::string& old_path, const std::string& new_path, const std::string& name,
           bool is_called = false) {
    if (!seen_.insert(identity_of(old_path) + '\n' + identity_of(new_path)).second) return;
    ComparedSide before = side(old_path, name);
    ComparedSide after = side(new_path, name);
    if (!before.has_files && !after.has_files && name.empty()) {
      print_failure(CommandError(no_module_text(old_path) + recursion_advice(old_path)));
      throw CommandError(no_module_text(new_path) + recursion_advice(new_path));
    }
    for (const std::string& path : {old_path, new_path}) {
      if (!name.empty() && !is_directory_path(path)) continue;
      options_.path = is_directory_path(path) ? path_below(path, "main.tf") : path;
      options_.secrets.add_module_of(tfpp::detail::filesystem_path(options_.path));
      options_.declared_secrets.add_module_of(tfpp::detail::filesystem_path(options_.path));
    }
    if (before.is_native != after.is_native)
      move_headings_into_blocks(before.is_native ? before : after);
    std::vector<std::string> shown = after.whole_files;
    // A report takes all paths from the later directory, so it would miss what the earlier reads.
    if (before.needed.empty())
      shown.insert(shown.end(), before.whole_files.begin(), before.whole_files.end());
    options_.expect_shown(shown);
    add_configuration(changes_between(before.configuration, after.configuration, options_), name);
    options_.expect_shown({});
    add_separate_files(report_, before, after, name, options_);
    if (options_.comments && !options_.only_addresses && before.is_native && after.is_native)
      note_moved_comments(before.configuration, after.configuration);
    if (options_.comments && before.is_directory && after.is_directory && before.has_files &&
        after.has_files) {
      note_lone_comments(before, after);
      note_lone_comments(after, before);
    }
    // The root's list has the paths of all modules below it, as Terraform resolves them.
    if (is_called) return;
    if (before.is_directory && after.is_directory) add_lock_file(old_path, new_path, name);
    for (const ComparedSide* one : {&before, &after})
      for (const NeededPath& needed : one->needed) add_needed(needed, *one, before, after, name);
  }

 private:
  /// A module that one side lacks counts as empty there.
  [[nodiscard]] ComparedSide side(const std::string& path, const std::string& name) const {
    if (!name.empty() && !is_directory_path(path))
      return {.is_directory = true, .has_files = false, .directory = path};
    return side_at(path, target_, options_.hiding_schemas, options_.errors());
  }

  void add_configuration(Report changes, const std::string& name) {
    const std::size_t first = report_.size();
    if (name.empty()) {
      for (tfpp::detail::ReportedFile& file : changes) report_.push_back(std::move(file));
      return;
    }
    add_file_report(report_, name, std::move(changes));
    for (std::size_t i = first; i < report_.size(); ++i) {
      report_[i].heading = "~ directory " + tfpp::detail::text::printable(name) + '\n';
      report_[i].is_directory = true;
    }
  }

  /// A converted or generated directory has none, so only two lock files are compared.
  void add_lock_file(const std::string& before, const std::string& after,
                     const std::string& folder) {
    const std::string name = ".terraform.lock.hcl";
    const std::string old_file = path_below(before, name);
    const std::string new_file = path_below(after, name);
    if (is_regular_file(old_file) && is_regular_file(new_file) &&
        read_text(old_file) != read_text(new_file) && files_.insert(identity_of(new_file)).second)
      report_.push_back(
          {.text = "~ file " + tfpp::detail::text::printable(name_in(folder, name)) + '\n'});
  }

  void add_needed(const NeededPath& needed, const ComparedSide& owner, const ComparedSide& before,
                  const ComparedSide& after, const std::string& folder) {
    const std::string relative = tfpp::PathText(needed.relative_to(owner.directory));
    const std::string old_path = tfpp::detail::ModuleFolders::path_of(before.directory, relative);
    const std::string new_path = tfpp::detail::ModuleFolders::path_of(after.directory, relative);
    // What both sides share cannot differ.
    if (identity_of(old_path) == identity_of(new_path) ||
        !needed_.emplace(identity_of(new_path), needed.pattern, needed.is_listed).second)
      return;
    // A path is the value of an argument.
    const std::string place = "named in " + needed.place;
    const std::string name = options_.only_addresses ? place : name_in(folder, relative);
    if (needed.is_module && needed.pattern.empty())
      return add(old_path, new_path, name, /*is_called=*/true);
    if (needed.pattern.empty() && (reads_files(old_path) || reads_files(new_path)))
      add_needed({filesystem_path(owner.directory), false, needed.place, "*"}, owner, before, after,
                 folder);
    const bool is_unknown = needed.is_unknown(owner.directory) && !needed.is_listed;
    if (is_unknown) {
      print_line(std::cerr, "note: the path in " + needed.place +
                                " is computed, so all files that both directories have were "
                                "compared, but none outside them");
    }
    for (const auto& [file, sign] :
         differing_files(needed, filesystem_path(old_path), filesystem_path(new_path))) {
      const std::string path = file.empty() ? new_path : path_below(new_path, file);
      // A pattern, or a path to the module's own directory, may also match the files that are
      // compared by their meaning.
      const tfpp::detail::FileName known(file);
      const bool is_beside = before.is_directory && after.is_directory && relative == "." &&
                             !file.starts_with('.') &&
                             (file.find('/') == std::string::npos || file.starts_with("tests/"));
      const bool is_compared =
          !needed.is_module && ((known.is_configuration() && !needed.pattern.empty()) ||
                                (known.suffixes != nullptr && is_beside));
      if (is_compared || (is_unknown && sign != '~') || !files_.insert(identity_of(path)).second)
        continue;
      const std::string shown =
          file.empty() || options_.only_addresses ? name : name_in(name, file);
      report_.push_back({.text = sign + (" file " + tfpp::detail::text::printable(shown)) + '\n'});
    }
  }

  Comparison& options_;
  std::optional<tfpp::Target> target_;
  Report report_{};
  /// The pairs of modules, and the needed paths with their patterns, that have been compared.
  std::set<std::string> seen_{};
  std::set<std::tuple<std::string, std::string, bool>> needed_{};
  /// The other files that the report lists.
  std::set<std::string> files_{};
};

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
  TreeComparison trees(options, target);
  if (arguments.recursive) {
    trees.add_trees(arguments.before, arguments.after);
  } else {
    trees.add(arguments.before, arguments.after, {});
  }
  const Report& report = trees.report();
  print_changes(std::cout, report_lines(report));
  if (options.hides_undeclared_inputs) {
    print_line(
        std::cerr,
        "note: some values are hidden because a module, or a variable's declaration, is missing. "
        "The variables that receive them may be sensitive. To see them, add --show-sensitive.");
  }
  return report.empty() ? Exit::clean : Exit::found;
}

}  // namespace tfpp_command
