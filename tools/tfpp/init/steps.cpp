// SPDX-License-Identifier: BSL-1.0
#include "steps.hpp"

#include "../commands.hpp"
#include "git.hpp"
#include "secret_files.hpp"
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/features/check/held_files.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/projects/folder_content.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <initializer_list>
#include <map>
#include <set>
#include <string_view>

namespace tfpp_command {
namespace {

using tfpp::detail::folder_of;
using tfpp::detail::path_in;
using tfpp::detail::shell_word;

constexpr std::string_view or_in_place = ", or convert with --in-place";

/// Returns `a, b, c and 4 more`.
template <class Names>
std::string some_of(const Names& names) {
  constexpr std::size_t most = 5;
  std::string out;
  std::size_t count = 0;
  for (const std::string& name : names)
    if (++count <= most) out.append(count == 1 ? "" : ", ") += name;
  return count > most ? joined({out, " and ", std::to_string(count - most), " more"}) : out;
}

/// Returns a rule of `.gitignore` that matches only this path.
std::string rule_for(const std::string& path) {
  std::string out = "/";
  for (const char c : path) out.append(std::string_view("*?[\\").contains(c) ? "\\" : "") += c;
  return out;
}

/// Works out the steps and the caveats of a copy. In place, states and ignored files stay where
/// Terraform and Git expect them.
class CopySteps {
 public:
  CopySteps(const ConvertedTree& converted, ConversionSteps& out)
      : converted_(converted), tree_(converted.tree), out_(out) {}

  void add_states() {
    std::string moves;
    std::string commits;
    for (const auto& [path, reason] : tree_.left_out) {
      // A link to a folder shows its states a second time.
      if (reason != Omission::state || path.ends_with(".backup") || path.ends_with(".info") ||
          !is_without_links(tree_.file(folder_of(path))) ||
          converted_.needs.absolute_states.contains(tfpp::PathText(tree_.file(path))))
        continue;
      moves += bring("mv", path);
      if (tree_.encrypted_states.contains(path)) {
        warn({tree_.shown(path),
              " is a state that Git tracks and encrypts, and other checkouts lose it. Give its new "
              "path the same filter before you commit it",
              or_in_place, "."});
      } else if (tree_.tracked.contains(path)) {
        commits += joined({"  git add -f ", shell_word(converted_.in_output(path)), "\n"});
        warn({tree_.shown(path),
              " is a state that Git tracks. Other checkouts lose it unless you commit it at its "
              "new place, as shown above",
              or_in_place, "."});
      }
    }
    out_.last += section(
        "Then move the local states. Without them, Terraform would create everything again:",
        moves);
    out_.last += section("Git tracks these states, so keep them in Git:", commits);
    for (const auto& [path, root] : converted_.needs.absolute_states)
      warn(
          {"The backend of ", root, " has the absolute path ", path,
           ", so its state stays there. Do not delete it with the old directory; first change that "
           "path and run `init -migrate-state`."});
    for (const auto& [path, root] : converted_.needs.absolute_reads)
      if (tree_.contains(filesystem_path(path)) && !converted_.needs.absolute_states.contains(path))
        warn({root, " reads the state ", path,
              " by its absolute path. Change that path when you move the state", or_in_place, "."});
  }

  void add_missed_files() {
    std::string copies;
    std::set<std::string> encrypted;
    std::set<std::string> secret;
    for (const std::string& path : converted_.needs.missed) copies += bring("cp -p", path);
    out_.first += section(
        "Terraform reads these files, which stay out of Git. Copy them first, in each checkout:",
        copies);
    for (const auto& [path, reason] : tree_.left_out) {
      if (reason == Omission::encrypted) encrypted.insert(tree_.shown(path));
      if (reason == Omission::secret) secret.insert(tree_.shown(path));
    }
    if (!encrypted.empty())
      warn({"A Git filter encrypts ", some_of(encrypted),
            ", so a clone of the project lacks that. Give the new paths the same filter before you "
            "commit them",
            or_in_place, "."});
    if (!secret.empty())
      warn({"No rule of Git hides the secrets in ", some_of(secret),
            ". They were not copied, so a clone of the project lacks them."});
    for (const std::string& line : converted_.needs.outside)
      warn({line, ", which was not copied. Pass a directory that holds it", or_in_place, "."});
  }

  void add_copied_files(const TreeFindings& findings) {
    std::set<std::string> with_secrets;
    std::set<std::string> with_places;
    for (const std::string& path : tree_.files) {
      if (!tree_.tracked.contains(path) &&
          (is_module_file(path) ? findings.with_secrets.contains(path)
                                : has_password_in(tree_.file(path))))
        with_secrets.insert(tree_.shown(path));
      const std::string text =
          is_module_file(path) ? read_text(tfpp::PathText(tree_.file(path))) : "";
      if (text.contains("path.cwd") || text.contains("abspath("))
        with_places.insert(tree_.shown(path));
      // The project's rules for states and plans go by names.
      if (!is_module_file(path) && (path.contains("tfplan") || path.contains(".tfstate")))
        out_.ignored += joined(
            {"!", rule_for("files/" + path), "\n!", rule_for(converted_.in_output(path)), "\n"});
    }
    if (!with_secrets.empty())
      warn({"Git does not track ", some_of(with_secrets),
            " yet, and that may hold a secret. Look at the copy before you commit the project."});
    if (!with_places.empty())
      warn({some_of(with_places),
            " uses the path of its directory, which has changed. Read the plan", or_in_place, "."});
    for (const auto& [path, place] : converted_.needs.written)
      warn({"Terraform writes ", tree_.shown(path), " (", place, "). It was copied once, to ",
            converted_.in_output(path), ", and the generator leaves it alone."});
  }

  void add_outer_rules() {
    for (const fs::path& file : rule_files_above(tree_.top)) {
      const fs::path base =
          file.filename() == "exclude" ? repository_of(tree_.top) : file.parent_path();
      const std::string way = tfpp::PathText(tree_.top.lexically_relative(base));
      const bool covers_project = is_within(converted_.project, base) &&
                                  repository_of(converted_.project) == repository_of(tree_.top);
      const std::string text = read_text(tfpp::PathText(file));
      const auto is_lost = [&](std::string_view rule) {
        rule = rule.substr(0, rule.find_last_not_of("/ \r\n") + 1);
        if (rule.empty() || rule.starts_with('#') || rule.starts_with('!')) return false;
        // Only a rule with a slash depends on the path.
        if (!rule.contains('/') || (rule.starts_with("**/") && rule.rfind('/') == 2))
          return !covers_project;
        rule.remove_prefix(rule.starts_with('/') ? 1 : 0);
        return rule != way &&
               (way == "." || tfpp::detail::matches_glob(rule.substr(0, rule.find('/')),
                                                         way.substr(0, way.find('/'))));
      };
      if (std::ranges::any_of(tfpp::detail::text::lines_of(text), is_lost))
        warn({tfpp::PathText(file),
              " has rules for the old directory that do not apply to the project, so Git may get "
              "files that Terraform writes. Add them to the project's .gitignore",
              or_in_place, "."});
    }
  }

 private:
  static bool is_without_links(const fs::path& folder) {
    return canonical(folder) / "" == (folder / "").lexically_normal();
  }

  void warn(std::initializer_list<std::string_view> parts) {
    out_.caveats.push_back(joined(parts));
  }

  /// Returns the command that brings a file into the output, and keeps that file out of Git.
  std::string bring(std::string_view command, const std::string& path) {
    const std::string target = converted_.in_output(path);
    if (!path.contains(".tfstate") && !path.ends_with(tfpp::detail::dependency_lock_file))
      out_.ignored += rule_for(target) + (command == "mv" ? "*\n" : "\n");
    const std::string folder = folder_of(path);
    const bool exists = folder == "." || tree_.has_files_in(folder);
    return joined({"  ",
                   exists ? "" : "mkdir -p " + shell_word(converted_.in_output(folder)) + " && ",
                   command, " ", shell_word(tfpp::PathText(tree_.file(path))), " ",
                   shell_word(target), "\n"});
  }

  const ConvertedTree& converted_;
  const SourceTree& tree_;
  ConversionSteps& out_;
};

void add_caveats_of_other_tools(const ConvertedTree& converted, std::vector<std::string>& caveats) {
  const SourceTree& tree = converted.tree;
  std::set<std::string> modules;
  std::set<std::string> stacks;
  for (const auto& [path, folder] : converted.folders) {
    for (const std::string& root :
         folder.converted.empty() ? std::set<std::string>() : folder.roots)
      if (converted.folders.at(root).role == FolderRole::terragrunt_module)
        modules.insert(tree.shown(root));
    if (folder.converted.contains("cdk.tf.json"))
      stacks.insert(tree.shown(path_in(path, "cdk.tf.json")));
  }
  if (!modules.empty())
    caveats.push_back(
        joined({"Terragrunt runs ", some_of(modules),
                " as a module, so that is no root. Its units were neither converted nor evaluated",
                tree.is_in_place ? "; run `terragrunt plan` in each."
                                 : ", and the copy has only those in this directory; convert with "
                                   "--in-place to keep them working."}));
  if (!stacks.empty())
    caveats.push_back(
        joined({"CDK for Terraform generates ", some_of(stacks),
                tree.is_in_place
                    ? ", and its next run replaces that directory. Convert without --in-place."
                    : ". Stop deploying with it, and read the first plan, because its assets "
                      "may have paths into the old directory."}));
}

}  // namespace

ConversionSteps steps_of(const ConvertedTree& converted, const TreeFindings& findings) {
  ConversionSteps out;
  if (!converted.tree.is_in_place && !converted.is_later_run) {
    CopySteps copy(converted, out);
    copy.add_states();
    copy.add_missed_files();
    copy.add_copied_files(findings);
    copy.add_outer_rules();
  }
  add_caveats_of_other_tools(converted, out.caveats);
  if (!findings.invalid_roots.empty())
    out.caveats.push_back(joined({"The original of the root ", some_of(findings.invalid_roots),
                                  " is not valid as it is, so a plan may fail there as before."}));
  std::set<std::string> with_returns;
  for (const std::string& path : converted.with_added_returns)
    with_returns.insert(converted.tree.shown(path));
  if (!with_returns.empty())
    out.caveats.push_back(joined(
        {some_of(with_returns),
         " has CRLF in this checkout, and was converted with the LF of the repository. A heredoc "
         "changes for a state that was applied from a checkout with CRLF; read its plan."}));
  return out;
}

void add_steps_for_git(const ConvertedTree& converted, const ProjectContents& contents,
                       ConversionSteps& steps) {
  const SourceTree& tree = converted.tree;
  const bool has_rules = std::ranges::any_of(
      tree.files, [](const std::string& path) { return ('/' + path).ends_with("/.gitignore"); });
  if (!has_rules && repository_of(tree.top).empty() && repository_of(converted.project).empty())
    return;
  // The files that saves write by themselves need a rule, because they do not all exist yet.
  const std::set<std::string_view> own{tfpp::detail::manifest_file, tfpp::detail::moved_file,
                                       tfpp::detail::moved_scopes_file};
  std::vector<std::string> saved{std::string(tfpp::detail::manifest_file)};
  for (const auto& [path, folder] : converted.folders) {
    for (const std::string& name : folder.converted) saved.push_back(path_in(path, name));
    if (!folder.converted.empty())
      saved.push_back(path_in(path, folder.role == FolderRole::root
                                        ? tfpp::detail::moved_file
                                        : tfpp::detail::moved_scopes_file));
  }
  std::vector<std::string> written;
  written.reserve(contents.texts.size() + contents.copies.size());
  for (const auto& entry : contents.texts) written.push_back(entry.first);
  for (const auto& entry : contents.copies) written.push_back(entry.first);
  if (!contents.schemas.providers().empty()) written.emplace_back(project_schemas_file);
  for (const std::string& path : tree.is_in_place ? std::vector<std::string>() : saved)
    written.push_back(converted.in_output(path));
  std::map<IgnoreRule, std::vector<std::string>> hidden =
      rules_that_hide(converted.project, written);
  for (const auto& [rule, paths] :
       rules_that_hide(tree.top, tree.is_in_place ? saved : std::vector<std::string>()))
    for (const std::string& path : paths) hidden[rule].push_back(converted.in_output(path));

  std::set<std::string> rule_files;
  std::string forced;
  for (const auto& [rule, all] : hidden) {
    const std::set<std::string> paths(all.begin(), all.end());
    const std::string file = tfpp::PathText(rule.file.lexically_relative(converted.project));
    for (const std::string& path : paths) {
      if (!own.contains(std::string_view(path).substr(path.rfind('/') + 1))) {
        forced += joined({"  git add -f ", shell_word(path), "\n"});
      } else if (file.starts_with(converted.output + '/') && file.ends_with(".gitignore")) {
        rule_files.insert(file);
        if (const std::string source = "files" + file.substr(converted.output.size());
            contents.copies.contains(source))
          rule_files.insert(source);
      } else {
        rule_files.insert(tree.is_in_place ? converted.in_output(".gitignore") : ".gitignore");
      }
    }
    steps.caveats.push_back(
        joined({"The rule ", rule.line, " in ", file, " keeps ", some_of(paths),
                " out of Git, and a clone then plans something else. Run the commands above."}));
  }
  std::string exceptions;
  for (const std::string& file : rule_files) {
    exceptions += R"(  printf '\n)";
    for (const std::string_view name : own) exceptions += joined({"!", name, "\\n"});
    exceptions += joined({"' >>", shell_word(file), "\n"});
  }
  steps.first += section(
      "Git would ignore the manifest or the recorded moves. First make an exception for them:",
      exceptions);
  steps.last += section("A rule of Git ignores these files. To commit them, run:", forced);
}

}  // namespace tfpp_command
