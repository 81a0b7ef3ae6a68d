// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/file_access.hpp>
#include <tfpp/impl/features/functions/file_pattern.hpp>
#include <tfpp/impl/features/functions/paths.hpp>
#include <tfpp/impl/language/grammar/working_data.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The function `fileset`.
namespace tfpp::detail::functions::globbing {

/// Finds the files that match patterns, without recursion.
class FileSearch {
 public:
  enum class Outcome : std::uint8_t { complete, malformed, undecided };

  /// @param base the directory that the results are relative to
  FileSearch(const FunctionCall& call, std::string_view base)
      : call_(call),
        is_opentofu_(reading::is_opentofu(call.evaluator.scope())),
        matcher_(call.budget(), is_opentofu_),
        base_(pathnames::names_of(base)) {}

  /// @param pattern clean, and relative to the working directory
  Outcome search(std::string_view pattern) {
    parts_ = pathnames::names_of(pattern);
    if (parts_.empty()) return Outcome::complete;
    open_ = {{"", 0}};
    for (bool is_first = true; !open_.empty(); is_first = false) {
      Visit next = std::move(open_.back());
      open_.pop_back();
      const Outcome outcome = visit(next);
      // Below the first directory, whether Terraform reports an error depends on the disk's order.
      if (outcome != Outcome::complete) return is_first ? outcome : Outcome::undecided;
    }
    return Outcome::complete;
  }

  std::vector<EvaluatedValue> take_files() { return std::move(files_); }

 private:
  /// A directory, and the index of the part of the pattern that applies to its entries.
  struct Visit {
    /// Empty, or ends with a slash.
    std::string directory{};
    std::size_t part = 0;
  };

  [[nodiscard]] bool is_last(std::size_t part) const { return part + 1 == parts_.size(); }

  Outcome visit(Visit& at) {
    for (; !is_last(at.part) && parts_[at.part].find_first_of("*?[{\\") == nowhere; ++at.part)
      at.directory.append(parts_[at.part]) += '/';
    const std::optional<std::vector<DirectoryEntry>> entries =
        call_.evaluator.scope().files_in(pathnames::cleaned(at.directory));
    if (!entries || !call_.budget().spend((1 + entries->size()) * (1 + at.directory.size() / 16)))
      return Outcome::undecided;
    const bool is_recursive = parts_[at.part] == "**";
    std::size_t part = is_recursive && !is_last(at.part) ? at.part + 1 : at.part;
    // In Terraform, a `**` after another stands for exactly one name.
    while (is_opentofu_ && !is_last(part) && parts_[part] == "**") ++part;
    Outcome outcome = Outcome::complete;
    for (const DirectoryEntry& entry : *entries) {
      const Match match = matcher_.match(parts_[part], entry.name);
      if (match == Match::malformed) return Outcome::malformed;
      if (match == Match::no && !is_recursive) continue;
      if (match == Match::undecided || (entry.kind == ReferencedFile::Kind::unknown &&
                                        may_matter(entry.name, match == Match::yes && is_last(part),
                                                   is_recursive || !is_last(part))))
        outcome = Outcome::undecided;
      const std::string path = at.directory + entry.name;
      if (entry.kind == ReferencedFile::Kind::directory) {
        if (is_recursive) open_.push_back({path + '/', at.part});
        if (match == Match::yes && !is_last(part)) open_.push_back({path + '/', part + 1});
      } else if (match == Match::yes && is_last(part) && !add_file(path)) {
        outcome = Outcome::undecided;
      }
    }
    return outcome;
  }

  /// Returns whether an entry of unknown kind can change the result. Terraform's own files can only
  /// if the pattern takes their names.
  bool may_matter(std::string_view name, bool is_match, bool is_entered) {
    if (name != default_data_directory) return is_match || !is_working_data(name);
    for (const char* made :
         {"modules.json", "terraform.tfstate", "environment", "terraform-provider-x", "LICENSE",
          "LICENSE.txt", "README.md", "CHANGELOG.md"})
      if (is_entered && matcher_.match(parts_.back(), made) != Match::no) return true;
    return false;
  }

  /// Returns false if a string cannot hold the path.
  bool add_file(std::string_view path) {
    if (text::find_invalid_utf8(path) != nowhere || !call_.budget().spend(base_.size()))
      return false;
    files_.push_back(
        EvaluatedValue::string(pathnames::relative_path(base_, pathnames::names_of(path))));
    return true;
  }

  const FunctionCall& call_;
  bool is_opentofu_;
  NameMatcher matcher_;
  pathnames::Names base_;
  pathnames::Names parts_{};
  std::vector<Visit> open_{};
  std::vector<EvaluatedValue> files_{};
};

inline FileSearch::Outcome search_as_opentofu(FileSearch& files, const std::string& pattern,
                                              EvaluationBudget& budget) {
  using Outcome = FileSearch::Outcome;
  const Form form = form_of(pattern);
  if (form != Form::plain) return form == Form::malformed ? Outcome::malformed : Outcome::undecided;
  for (const std::string& each : without_braces(pattern, budget)) {
    // OpenTofu does not clean what is in braces.
    const bool is_clean = each == pathnames::cleaned(each) && !each.starts_with('/') &&
                          (!each.starts_with("..") || pattern.starts_with(".."));
    if (!is_clean || files.search(each) != Outcome::complete) return Outcome::undecided;
  }
  return budget.is_exhausted() ? Outcome::undecided : Outcome::complete;
}

inline CallResult file_set(const FunctionCall& call) {
  EvaluationHooks& scope = call.evaluator.scope();
  if (!scope.may_read_files()) return reading::fail_forbidden();
  if (!are_known(call))
    return reading::for_unknown_path(call, EvaluatedType::set(EvaluatedType::string()));
  const std::string base = pathnames::from_working_directory(scope, call[0].as_string());
  if (base.starts_with('/')) {
    // No scope lists such a directory, but `check` notes that it was asked for.
    static_cast<void>(scope.files_in(base));
    return {};
  }
  if (!call.budget().spend(call[0].weight() + call[1].weight())) return {};
  // The directory is part of the pattern, with any special characters that it has.
  const std::string pattern = pathnames::cleaned(joined({"./", base, "/", call[1].as_string()}));
  if (pattern.find("\\/") != nowhere ||
      (!pathnames::are_posix && pattern.find_first_of("\\:") != nowhere))
    return {};
  FileSearch files(call, base);
  const FileSearch::Outcome outcome = reading::is_opentofu(scope)
                                          ? search_as_opentofu(files, pattern, call.budget())
                                          : files.search(pattern);
  if (outcome == FileSearch::Outcome::undecided) return {};
  if (outcome == FileSearch::Outcome::complete) {
    return known(with_marks(EvaluatedValue::set(EvaluatedType::string(), files.take_files()),
                            marks_of(call[0]) | marks_of(call[1])));
  }
  const std::string start = joined({"the pattern ", call.shown(pattern), " is malformed; "});
  if (form_of(pattern) == Form::malformed)
    return fail(start + "check its brackets, braces and backslashes");
  return reading::fail_in_terraform(
      call, start + "braces must not contain a slash, and a - in brackets must be part of a range");
}

}  // namespace tfpp::detail::functions::globbing
