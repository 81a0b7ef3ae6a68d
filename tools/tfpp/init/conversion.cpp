// SPDX-License-Identifier: BSL-1.0
#include "conversion.hpp"

#include "git.hpp"
#include "left_files.hpp"
#include "secret_files.hpp"
#include "tree_schemas.hpp"
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/features/check/held_files.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/language/credentials/credential_names.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/convert/cpp_names.hpp>
#include <tfpp/impl/tools/projects/folder_access.hpp>
#include <tfpp/project.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <iostream>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

namespace tfpp_command {
namespace {

using tfpp::detail::folder_of;
using tfpp::detail::manifest_file;
using tfpp::detail::path_in;
using tfpp::detail::shell_word;
using tfpp::detail::cpp::string_literal;

/// Returns the text that follows `PROJECT_DIRECTORY` in the project's `configuration.hpp`.
std::string literal_of_output(const std::string& output) {
  return string_literal('/' + output, true);
}

/// Finds the folders of the code and of the project, and says whether this run may write there.
ConvertedTree opened_tree(const InitArguments& arguments) {
  const std::string directory = arguments.from.value_or("");
  if (!fs::is_directory(filesystem_path(directory)))
    throw CommandError(directory + " is not a directory; pass the directory of the Terraform code");
  const fs::path top = fs::canonical(filesystem_path(directory));
  const fs::path given = filesystem_path(arguments.directory);
  const fs::path project = (weakly_canonical(absolute(given)) / "").parent_path();
  const std::string output = arguments.is_in_place ? tfpp::PathText(top.lexically_relative(project))
                                                   : tfpp::PathText("terraform");
  if (output.empty()) throw CommandError("the project must be on the same drive as " + directory);
  const std::string manifest =
      tfpp::PathText((project / filesystem_path(output) / manifest_file).lexically_normal());
  const std::optional<std::string> listed = tfpp::detail::read_existing(manifest);
  const std::optional<std::string> header =
      tfpp::detail::read_existing(tfpp::PathText(project / "configuration.hpp"));
  const bool is_converted =
      exists(project / "CMakeLists.txt") && exists(project / "known_findings.txt") && header;
  const bool is_later_run = is_converted && listed && header->contains(literal_of_output(output));
  if (is_converted && !is_later_run)
    throw CommandError(
        joined({arguments.directory, " is a project that has saved nothing in ",
                tfpp::PathText(filesystem_path(manifest).parent_path()),
                "; pass --from and --in-place as in its first run, or choose another directory"}));
  if (is_later_run && arguments.only.empty() && arguments.except.empty() && !arguments.is_in_place)
    claim(given / "CMakeLists.txt");
  if (!is_later_run) {
    if (is_within(project, top) && exists(project) && !is_empty(project))
      throw CommandError(joined({arguments.directory, " holds files of ", directory,
                                 ", which must stay as they are; choose a new directory",
                                 advice_if_unfinished(project)}));
    for (const char* name : {"CMakeLists.txt", "known_findings.txt", "src"}) claim(given / name);
    for (const char* name : {"files", "terraform"})
      if (!arguments.is_in_place) claim(given / name);
    if (listed)
      throw CommandError(joined({manifest,
                                 " exists, so another project saves there; name that project, or "
                                 "delete this file if it is gone"}));
  }
  ConvertedTree out{read_source_tree(top, project, arguments.is_in_place), project, output,
                    is_later_run, tfpp::detail::Manifest::parse(listed, manifest)};
  if (out.manifest.is_pending)
    throw CommandError("the last save of " + arguments.directory +
                       " has not finished; generate again first");
  return out;
}

/// Leaves out the variable files that give a secret its value, unless Git has them already.
void leave_out_secret_values(SourceTree& tree, const TreeFolders& folders) {
  std::set<std::string, std::less<>> secret;
  for (const auto& [path, folder] : folders)
    for (const tfpp::BlockView& variable : folder.versions.back().partial().variables())
      if (tfpp::detail::is_secret_variable(variable)) secret.emplace(variable.label(0));
  const auto is_secret = [&](const tfpp::ArgumentView& value) {
    return secret.contains(value.name) || tfpp::detail::names_credential(value.name);
  };
  for (const std::string& path : std::set(tree.files)) {
    if (tfpp::file_kind(path) != tfpp::FileKind::variables || tree.tracked.contains(path)) continue;
    const tfpp::Loaded file = tfpp::load_file(tree.file(path));
    if (std::ranges::any_of(tfpp::detail::DocumentAccess::header(file.partial()).arguments(),
                            is_secret) ||
        has_password_in(tree.file(path)))
      tree.leave_out(path, Omission::secret);
  }
}

/// Returns the fingerprint of a file of any size.
std::string fingerprint_of(const fs::path& path) {
  const tfpp::detail::system::File file(
      tfpp::detail::system::open_for_reading(tfpp::PathText(path)));
  tfpp::detail::Fingerprint hash;
  int error = 0;
  for (std::string piece;
       !(piece = tfpp::detail::read_piece(file, std::size_t{1} << 14U, error)).empty();)
    hash.add(piece);
  if (error != 0) tfpp::detail::fail_file("read", tfpp::PathText(path), error);
  return hash.text();
}

template <class Words>
std::string each_on_a_line(const Words& words, std::string_view start, std::string_view end) {
  std::string out;
  for (const std::string& word : words) out += joined({start, word, end});
  return out;
}

}  // namespace

Conversion::Conversion(const InitArguments& arguments)
    : directory_(arguments.directory), converted_(opened_tree(arguments)) {
  choose_files(arguments);
  choose_program_and_schemas(arguments);
  converted_.partial_backends = roots_with_one_backend(converted_);
  sources_ = source_files_of(converted_);
  {
    Progress progress("Checking the code, step", 2);
    progress.next("");
    findings_ = findings_of(converted_, contents_.program);
  }
  steps_ = steps_of(converted_, findings_);
  if (!sign_of_opentofu_.empty())
    steps_.caveats.push_back(joined({sign_of_opentofu_,
                                     " is for OpenTofu, so the project runs tofu. Plan with that "
                                     "program, and not with terraform."}));
  contents_.texts = sources_.texts;
  protect_secret_sources();
  add_copies_and_manifest();
  if (!converted_.is_later_run) add_template_values();
}

void Conversion::choose_files(const InitArguments& arguments) {
  SourceTree& tree = converted_.tree;
  tfpp::detail::Manifest& manifest = converted_.manifest;
  std::set<std::string> chosen = chosen_files(tree, arguments.only, arguments.except);
  // Until the user adds the lines that a run has printed, that run can be repeated.
  std::erase_if(manifest.history.originals, [&](const auto& original) {
    return chosen.contains(original.first) && !is_built_by_project(converted_, original.first);
  });
  std::erase_if(chosen, [&](const std::string& path) {
    return manifest.files.contains(path) || manifest.history.originals.contains(path);
  });
  if (chosen.empty()) throw CommandError("the project " + directory_ + " has these files already");
  notes_ += leave_files_of_others(tree, arguments.only, chosen);
  converted_.folders = load_folders(tree, chosen, notes_);
  if (!tree.is_in_place) leave_out_secret_values(tree, converted_.folders);
  converted_.needs = trace_needs(tree, converted_.folders);
  for (const auto& [path, place] : converted_.needs.written) {
    const auto folder = converted_.folders.find(folder_of(path));
    if (folder != converted_.folders.end() &&
        folder->second.converted.erase(path.substr(path.rfind('/') + 1)) != 0)
      notes_ += joined({"note: ", tree.shown(path),
                        " is not converted, because Terraform writes it (", place, ")\n"});
  }
  std::vector<std::string> files = converted_.converted_files();
  if (files.empty()) {
    print_lines(std::cerr, notes_);
    throw CommandError("no file of " + tree.shown(".") + " can be converted");
  }
  std::erase_if(files, [&](const std::string& path) {
    return !read_text(tfpp::PathText(tree.file(path))).contains("\r\n");
  });
  converted_.with_added_returns = files_with_added_returns(tree.top, files);
}

void Conversion::choose_program_and_schemas(const InitArguments& arguments) {
  SchemaSources sources = arguments.sources;
  const std::string sign = sign_of_opentofu(converted_.tree, converted_.folders);
  if (!sign.empty() && sources.program == "terraform") {
    sources.program = "tofu";
    if (!converted_.is_later_run) sign_of_opentofu_ = sign;
  }
  if (!sign.empty() || filesystem_path(sources.program).stem() == "tofu")
    converted_.options.target = tfpp::Target{tfpp::Product::opentofu};
  contents_.program = sources.program;
  if (converted_.is_later_run) {
    // The project has classes for these providers only.
    const fs::path kept = converted_.project / project_schemas_file;
    if (exists(kept)) contents_.schemas = read_schemas({tfpp::PathText(kept)});
  } else {
    contents_.schemas = schemas_of_tree(converted_.tree, converted_.folders, sources, notes_);
  }
  if (contents_.schemas.providers().empty()) return;
  converted_.options.schemas = &contents_.schemas;
  load_with_schemas(converted_.tree, converted_.folders, contents_.schemas);
}

void Conversion::protect_secret_sources() {
  const SourceTree& tree = converted_.tree;
  for (const auto& [name, original] : sources_.originals) {
    const bool is_private = (status(tree.file(original)).permissions() &
                             (fs::perms::group_read | fs::perms::others_read)) == fs::perms::none;
    if (is_private) contents_.private_texts.insert(name);
    // Without Git, a private mode may only show the user's umask.
    if (!tree.tracked.contains(original) &&
        (findings_.with_secrets.contains(original) || (is_private && !tree.tracked.empty())))
      steps_.caveats.push_back(joined({"Git does not track ", tree.shown(original),
                                       ", which may hold a secret. Its values are now in ", name,
                                       " too. Look at that file before you commit the project, or "
                                       "start again with --except."}));
  }
}

void Conversion::add_copies_and_manifest() {
  const SourceTree& tree = converted_.tree;
  tfpp::detail::Manifest manifest = converted_.manifest;
  for (const std::string& path : converted_.converted_files()) {
    const std::string text = read_text(tfpp::PathText(tree.file(path)));
    const bool has_added_returns = converted_.with_added_returns.contains(path);
    manifest.history.originals[path] = tfpp::detail::fingerprint(
        has_added_returns ? tfpp::detail::with_line_ends(text, "\n") : text);
  }
  tfpp::Project names;
  for (const std::string& path :
       tree.is_in_place || converted_.is_later_run ? std::set<std::string>() : tree.files) {
    contents_.copies[converted_.in_output(path)] = tree.file(path);
    names.file(path, "");
    std::string holder = folder_of(path);
    while (holder != "." && !converted_.folders.contains(holder)) holder = folder_of(holder);
    const bool is_by_hand =
        converted_.folders.contains(holder) && converted_.folders.at(holder).converted.empty();
    // Terraform rewrites a lock file, so no save may own it.
    if (is_module_file(path) || is_by_hand || path.ends_with(tfpp::detail::dependency_lock_file) ||
        converted_.needs.written.contains(path))
      continue;
    contents_.copies["files/" + path] = tree.file(path);
    manifest.files[path] = {fingerprint_of(tree.file(path))};
  }
  // This throws if some file system could not hold all the copies.
  static_cast<void>(names.documents());
  contents_.manifest_path = converted_.in_output(std::string(manifest_file));
  contents_.manifest = manifest.text();
  contents_.values.conditions["copies"] = !manifest.files.empty();
}

void Conversion::add_template_values() {
  auto& parts = contents_.values.parts;
  const std::set<std::string> roots = converted_.covered_roots();
  contents_.values.conditions["validates"] = !roots.empty();
  parts["first_root"] = roots.empty() ? "." : *roots.begin();
  parts["first"] = shell_word(converted_.in_output(parts["first_root"]));
  parts["output_literal"] = ' ' + literal_of_output(converted_.output);
  parts["project"] = "configuration()";
  parts["declarations"] = sources_.declarations;
  parts["folders"] = sources_.folders;
  if (sources_.has_attribute_lists) parts["attributes_as_blocks"] = "false";
  parts["ignored"] = steps_.ignored;
  for (const auto& file : sources_.texts) parts["sources"] += "\n  " + file.first;
  for (const std::string& root : findings_.invalid_roots)
    parts["invalid_roots"] +=
        joined({parts["invalid_roots"].empty() ? "" : ",", "\n    ", string_literal(root, true)});
  if (converted_.options.target)
    parts["target"] = ".target = tfpp::Target{tfpp::Product::opentofu}, ";
  if (findings_.lacks_schemas) parts["disabled"] = ", .disabled = {\"missing-schema\"}";
  contents_.texts["known_findings.txt"] =
      "# Findings that fail no test, as FILE:BLOCK:ARGUMENT:RULE:NAME. Delete a line once it is "
      "fixed.\n" +
      each_on_a_line(findings_.lines, "", "\n");
}

std::string Conversion::lines_to_add() const {
  std::string files;
  for (const auto& file : sources_.texts) files += "\n  " + file.first;
  std::string out = section("Add this at the end of CMakeLists.txt:",
                            "target_sources(configuration PRIVATE" + files + ")\n");
  out += section("Add this to configuration.cpp, above the function `configuration`:",
                 sources_.declarations.substr(0, sources_.declarations.size() - 1));
  out += section("Add this to that function, above `return project;`:", sources_.folders);
  for (const auto& [path, calls] : sources_.more_files)
    out += section(
        joined({"Add this to the directory ", string_literal(path, true), " in that function:"}),
        calls.substr(1) + '\n');
  std::set<std::string> lines = findings_.lines;
  const std::string known = read_text(tfpp::PathText(converted_.project / "known_findings.txt"));
  for (const std::string_view line : tfpp::detail::text::lines_of(known))
    lines.erase(std::string(line.substr(0, line.find_first_of("\r\n"))));
  out += section("Add this at the end of known_findings.txt:", each_on_a_line(lines, "", "\n"));
  std::vector<std::string> roots;
  for (const std::string& root : converted_.covered_roots())
    if (findings_.invalid_roots.contains(root)) roots.push_back(string_literal(root, true));
  return out + section("Add this to `known_invalid_roots` in validate.cpp:",
                       each_on_a_line(roots, "    ", ",\n"));
}

void Conversion::report(const std::string& building) {
  try {
    add_steps_for_git(converted_, contents_, steps_);
  } catch (const CommandError& error) {
    steps_.caveats.push_back(joined({"Git may ignore files of the project: ", error.what()}));
  }
  print_lines(std::cerr, notes_);
  std::size_t roots = 0;
  std::size_t modules = 0;
  for (const auto& [path, folder] : converted_.folders)
    if (!folder.converted.empty()) ++(folder.role == FolderRole::root ? roots : modules);
  const bool is_first_copy = !converted_.tree.is_in_place && !converted_.is_later_run;
  std::string out = joined(
      {"Converted ", counted(roots, "root"), " and ", counted(modules, "local module"), ".\n"});
  out += section(
      converted_.is_later_run
          ? "The original has these findings:"
          : "The original has these findings. They are in known_findings.txt, and fail no test:",
      findings_.list);
  out += section("These were not copied:", is_first_copy ? omissions_of(converted_.tree) : "");
  out += joined(
      {"\n",
       converted_.is_later_run ? "Added source files to the project in " : "Created a project in ",
       directory_, ". Take the next steps in that directory.\n"});
  if (converted_.is_later_run) out += lines_to_add();
  out +=
      steps_.first + section("Build the project, and generate the files:", building) + steps_.last;
  out += steps_.caveats.empty() ? joined({"\nIn each root, `", shell_word(contents_.program),
                                          " init` and `plan` then show no changes.\n"})
                                : section("Before you commit or apply, look at these:",
                                          each_on_a_line(steps_.caveats, "  - ", "\n"));
  print_lines(std::cout, out);
}

}  // namespace tfpp_command
