// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include "compared_side.hpp"
#include "diff_report.hpp"
#include "file_tree.hpp"
#include "module_tree.hpp"
#include "moved_comments.hpp"
#include "needed_files.hpp"
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/tools/projects/folder_reader.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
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
  std::string name =
      tfpp::PathText((filesystem_path(folder) / filesystem_path(path)).lexically_normal());
  if (name.size() > 1 && name.ends_with('/')) name.pop_back();
  return name;
}

/// Returns the settings in a file for `-backend-config`, or nothing if it is another file. Many
/// files have the word `backend` in their path, and only those of Terraform may be shown.
std::optional<tfpp::Document> backend_settings(const std::string& name, const std::string& path) {
  if (!tfpp::detail::is_backend_file(name) || !is_regular_file(path)) return std::nullopt;
  const tfpp::Syntax syntax = name.ends_with(".json") ? tfpp::Syntax::json : tfpp::Syntax::native;
  tfpp::Loaded file = tfpp::load_file(path, {.kind = tfpp::FileKind::backend, .syntax = syntax});
  if (!file) return std::nullopt;
  const auto settings = tfpp::detail::DocumentAccess::header(file.partial()).arguments();
  const auto has_settings = [&](const tfpp::detail::BackendNames& backend) {
    return std::ranges::all_of(settings, [&](const tfpp::ArgumentView& one) {
      return tfpp::grammar::has_word(backend.settings, one.name);
    });
  };
  if (tfpp::file_kind(name) != tfpp::FileKind::backend &&
      (settings.empty() || std::ranges::none_of(tfpp::detail::backend_names, has_settings)))
    return std::nullopt;
  return std::move(file).partial();
}

/// Returns the sign for each file of a needed path that differs, by its name below that path.
/// @param is_skipped Takes such a name.
std::map<std::string, char> differing_files(
    const NeededPath& needed, const std::filesystem::path& before,
    const std::filesystem::path& after, const std::function<bool(const std::string&)>& is_skipped) {
  const auto below = [](const std::filesystem::path& path, const std::string& name) -> std::string {
    return tfpp::PathText(name.empty() ? path : path / filesystem_path(name));
  };
  std::map<std::string, char> signs;
  for (const std::string& name : files_at(before, needed.pattern))
    if (!is_skipped(name)) signs[name] = '-';
  for (const std::string& name : files_at(after, needed.pattern)) {
    if (is_skipped(name) || signs.try_emplace(name, '+').second) continue;
    signs[name] = '~';
    if (!bytes_differ(below(before, name), below(after, name))) signs.erase(name);
  }
  return signs;
}

/// Returns whether `path` may be a template that reads other files, as with `${file("a.txt")}`.
bool reads_files(const std::string& path) {
  constexpr std::uintmax_t largest_template = 1U << 24U;
  if (!is_regular_file(path) || file_size(filesystem_path(path)) > largest_template) return false;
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
  TreeComparison(const Comparison& options, const std::optional<tfpp::Target>& target)
      : options_(options), target_(target), report_(options), paths_(options.hiding_schemas) {}

  [[nodiscard]] const DiffReport& report() const noexcept { return report_; }

  /// Compares all files below two directories, by their paths.
  void add_trees(const std::string& before, const std::string& after) {
    old_top_ = before;
    new_top_ = after;
    old_ = FileTree(before);
    new_ = FileTree(after);
    for (const FileTree* const tree : {&old_, &new_})
      for (const auto& [name, path] : tree->modules) modules_.emplace(name, false);
    if (modules_.empty()) throw CommandError(no_module_text(after));
    // A directory that one side lacks waits, because a call may pair it with another.
    for (const auto& [name, path] : new_.modules)
      if (old_.modules.contains(name)) add_module_of_trees(name);
    for (const FileTree::Paths& lone : {new_.modules, old_.modules})
      for (const auto& [name, path] : lone) add_module_of_trees(name);
    for_each_change(old_, new_, compared_,
                    [this](const TreeChange& change) { add_other_file(change); });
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
    align_headings(before, after);
    const auto renames = renamed_modules(before, after);
    if (options_.comments && !options_.only_addresses && before.is_native && after.is_native)
      note_moved_comments(before.configuration, after.configuration);
    if (options_.comments && before.is_directory && after.is_directory && before.has_files &&
        after.has_files) {
      note_lone_comments(before, after);
      note_lone_comments(after, before);
    }
    std::string place;
    for (const auto& [path, one] : {std::pair(old_path, &before), std::pair(new_path, &after)}) {
      if (!name.empty() && !is_directory_path(path)) continue;
      place = one->is_directory ? path_below(path, "main.tf") : path;
      // A report takes all paths from the later directory, so it would miss what the earlier reads.
      const bool is_known = one->is_whole && (one == &after || before.needed.empty());
      report_.add_module(place, is_known ? one->files : std::vector<std::string>());
      for (const std::string& file : one->files)
        compared_.insert(name_in(name, file.substr(file.rfind('/') + 1)));
    }
    report_.add_changes("~ directory", name,
                        {std::move(before.configuration), std::move(after.configuration), place});
    add_separate_files(before, after, name, place);
    // The root's list has the paths of all modules below it, as Terraform resolves them.
    if (is_called) return;
    if (old_top_.empty() && before.is_directory && after.is_directory)
      add_lock_file(old_path, new_path, name);
    for (const ComparedSide* one : {&before, &after})
      for (const NeededPath& needed : one->needed) add_needed(needed, *one, before, after, name);
    for (const auto& [from, to] : renames) add_rename(from, to);
  }

 private:
  /// A module that one side lacks counts as empty there.
  [[nodiscard]] ComparedSide side(const std::string& path, const std::string& name) {
    if (!name.empty() && !is_directory_path(path))
      return {.is_directory = true, .has_files = false, .directory = path};
    return side_at(path, target_, paths_, options_.errors());
  }

  void add_module_of_trees(const std::string& name) {
    const auto path_in = [&](const FileTree& tree, const std::string& top) {
      if (tree.modules.contains(name)) return tree.modules.at(name);
      return name == "." ? top : path_below(top, name);
    };
    const std::string before = path_in(old_, old_top_);
    const std::string after = path_in(new_, new_top_);
    const bool is_configured = (old_.modules.contains(name) && old_.configured.contains(before)) ||
                               new_.configured.contains(after);
    if (!is_configured && !(old_.has_directory(name) && new_.has_directory(name))) return;
    if (std::exchange(modules_[name], true)) return;
    report_.sort_under(name);
    add(before, after, name);
  }

  /// Returns the old and the new name of each directory that a call has had as its source.
  [[nodiscard]] std::multimap<std::string, std::string> renamed_modules(
      const ComparedSide& before, const ComparedSide& after) const {
    const auto name_of = [](const tfpp::BlockView& call, const ComparedSide& caller,
                            const std::string& top) -> std::string {
      const std::string source = call.argument("source").try_as<std::string>().value_or("");
      if (!tfpp::detail::is_local_source(source)) return {};
      return name_in({}, tfpp::PathText(path_from(
                             top, filesystem_path(caller.directory) / filesystem_path(source))));
    };
    std::multimap<std::string, std::string> renames;
    if (old_top_.empty()) return renames;
    for (const tfpp::BlockView& call : after.configuration.blocks("module")) {
      const tfpp::BlockView old_call = before.configuration.find(call.address());
      if (old_call.exists())
        renames.emplace(name_of(old_call, before, old_top_), name_of(call, after, new_top_));
    }
    return renames;
  }

  void add_rename(const std::string& from, const std::string& to) {
    if (from == "." || to == "." || !old_.modules.contains(from) || new_.modules.contains(from) ||
        modules_[from] || !new_.modules.contains(to) || old_.modules.contains(to) || modules_[to])
      return;
    old_.rename(from, to, new_);
    report_.sort_under(to);
    report_.add_line("~ directory", joined({to, " (renamed from ", from, ")"}));
    add_module_of_trees(to);
  }

  void add_other_file(const TreeChange& change) {
    const auto& [sign, name, is_directory] = change;
    if (listed_.contains(name)) return;
    const std::string start = sign + std::string(is_directory ? " directory" : " file");
    report_.sort_under(is_directory ? name : name_in(name, ".."));
    if (sign != '-' && !is_directory) {
      const std::string& path = new_.files.at(name);
      auto before = sign == '+' ? tfpp::detail::DocumentAccess::make(tfpp::FileKind::backend)
                                : backend_settings(name, old_.files.at(name));
      if (auto after = backend_settings(name, path); before && after && !equal(*before, *after))
        return report_.add_changes(start, name, {*std::move(before), *std::move(after), path});
    }
    report_.add_line(start, name);
  }

  /// @param folder What the report calls the directory, or nothing.
  /// @param place See `DiffReport::Versions::path`.
  void add_separate_files(ComparedSide& before, ComparedSide& after, const std::string& folder,
                          const std::string& place) {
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
          add_changes(old_files[i], new_files[i], place);
        continue;
      }
      for (const SeparateFile& file : old_files) add_lone_file("- file", file, old_);
      for (const SeparateFile& file : new_files) add_lone_file("+ file", file, new_);
    }
  }

  void add_changes(const SeparateFile& before, const SeparateFile& after,
                   const std::string& place) {
    // The directory `tests` may be compared both by itself and with its module.
    if (!compared_.insert(after.name).second) return;
    compared_.insert(before.name);
    // A file that the module does not need may be invalid without harm.
    if (before.name == after.name && !bytes_differ(before.path, after.path)) return;
    auto old_file = backend_settings(before.name, before.path);
    auto new_file = backend_settings(after.name, after.path);
    if (!old_file || !new_file) {
      // Terraform accepts blocks in such a file, but tfpp does not load them.
      if (tfpp::file_kind(after.name) == tfpp::FileKind::backend)
        return report_.add_line("~ file", after.name);
      old_file = valid_file(before.path, {}, options_.hiding_schemas, options_.errors());
      new_file = valid_file(after.path, {}, options_.hiding_schemas, options_.errors());
    }
    if (options_.comments && !options_.only_addresses && is_native_file(*old_file) &&
        is_native_file(*new_file))
      note_moved_comments(*old_file, *new_file);
    report_.add_changes("~ file", after.name, {*std::move(old_file), *std::move(new_file), place});
  }

  /// Describes a file that only one side has, unless `add_trees` finds it in `tree`.
  void add_lone_file(const std::string& start, const SeparateFile& file, const FileTree& tree) {
    if (tree.files.contains(file.name)) return;
    if (file.is_automatic) return report_.add_line(start, file.name);
    print_line(std::cerr, "note: only one side has " + file.path +
                              ", which Terraform reads only on request; it was not compared");
  }

  /// A converted or generated directory has none, so only two lock files are compared.
  void add_lock_file(const std::string& before, const std::string& after,
                     const std::string& folder) {
    const std::string name = ".terraform.lock.hcl";
    const std::string old_file = path_below(before, name);
    const std::string new_file = path_below(after, name);
    if (is_regular_file(old_file) && is_regular_file(new_file) &&
        read_text(old_file) != read_text(new_file) && listed_.insert(name_in(folder, name)).second)
      report_.add_line("~ file", name_in(folder, name));
  }

  /// Returns whether `path` is a module of the later tree once its links are resolved.
  [[nodiscard]] bool leads_into_trees(const std::string& path) const {
    if (new_top_.empty()) return false;
    const std::filesystem::path real = filesystem_path(identity_of(path));
    return modules_.contains(name_in({}, tfpp::PathText(path_from(identity_of(new_top_), real))));
  }

  void add_needed(const NeededPath& needed, const ComparedSide& owner, const ComparedSide& before,
                  const ComparedSide& after, const std::string& folder) {
    const std::string relative = tfpp::PathText(path_from(owner.directory, needed.path));
    const std::string in_tree = name_in(folder, relative);
    const bool is_module = needed.is_module && needed.pattern.empty();
    // `add_trees` compares the bytes of these files. It reads a file such as `a.tfvars` by its
    // meaning, which is not enough for `filemd5("a.tfvars")`.
    const auto is_in_trees = [&](const std::string& file) {
      const std::string name = name_in(in_tree, file);
      return (old_.original_names.contains(name) || new_.original_names.contains(name)) &&
             (tfpp::detail::FileName(name).suffixes == nullptr || needed.is_in_called_module);
    };
    if (modules_.contains(in_tree) && (is_module || needed.is_unknown(owner.directory))) return;
    if (!is_module && is_in_trees("")) return;
    const std::string old_path = tfpp::detail::ModuleFolders::path_of(before.directory, relative);
    const std::string new_path = tfpp::detail::ModuleFolders::path_of(after.directory, relative);
    // What both sides share cannot differ.
    if (identity_of(old_path) == identity_of(new_path) ||
        !needed_.emplace(identity_of(new_path), needed.pattern, needed.is_listed).second)
      return;
    // A path is the value of an argument.
    const std::string place = "named in " + needed.place;
    const std::string name = options_.only_addresses ? place : in_tree;
    if (is_module && leads_into_trees(new_path)) return;
    if (is_module) return add(old_path, new_path, name, /*is_called=*/true);
    if (needed.pattern.empty() && (reads_files(old_path) || reads_files(new_path)))
      add_needed({filesystem_path(owner.directory), false, needed.place, "*"}, owner, before, after,
                 folder);
    const bool is_unknown = needed.is_unknown(owner.directory) && !needed.is_listed;
    if (is_unknown) {
      print_line(std::cerr, "note: the path in " + needed.place +
                                " is computed, so all files that both directories have were "
                                "compared, but none outside them");
    }
    for (const auto& [file, sign] : differing_files(needed, filesystem_path(old_path),
                                                    filesystem_path(new_path), is_in_trees)) {
      // A pattern, or a path to the module's own directory, may also match the files that are
      // compared by their meaning.
      const tfpp::detail::FileName known(file);
      const bool is_beside = before.is_directory && after.is_directory && relative == "." &&
                             !file.starts_with('.') &&
                             (file.find('/') == std::string::npos || file.starts_with("tests/"));
      const bool is_compared =
          !needed.is_module && ((known.is_configuration() && !needed.pattern.empty()) ||
                                (known.suffixes != nullptr && is_beside));
      if (is_compared || (is_unknown && sign != '~') ||
          !listed_.insert(name_in(in_tree, file)).second)
        continue;
      const std::string shown =
          file.empty() || options_.only_addresses ? name : name_in(name, file);
      report_.add_line(sign + std::string(" file"), shown);
    }
  }

  const Comparison& options_;
  std::optional<tfpp::Target> target_;
  DiffReport report_;
  TreePaths paths_;
  /// The two trees. They stay empty without `add_trees`.
  std::string old_top_{};
  std::string new_top_{};
  FileTree old_{};
  FileTree new_{};
  /// Says of each of their modules whether it has been compared.
  std::map<std::string, bool> modules_{};
  /// The names of the files that have been compared by their meaning.
  FileTree::Names compared_{};
  /// The pairs of modules, and the needed paths with their patterns, that have been compared.
  std::set<std::string> seen_{};
  std::set<std::tuple<std::string, std::string, bool>> needed_{};
  /// The names of the files that have a line because a configuration needs them.
  std::set<std::string> listed_{};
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
  const Comparison options{{.comments = !arguments.without_comments, .schemas = given},
                           arguments.shows_sensitive,
                           arguments.only_addresses,
                           found ? &*found : given};
  TreeComparison trees(options, target);
  if (arguments.recursive) {
    trees.add_trees(arguments.before, arguments.after);
  } else {
    trees.add(arguments.before, arguments.after, {});
  }
  const std::string report = trees.report().finish();
  print_changes(std::cout, report);
  return report.empty() ? Exit::clean : Exit::found;
}

}  // namespace tfpp_command
