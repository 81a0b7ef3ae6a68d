// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <compare>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

/// Asks Git about the files of a code base. Without a repository or a `.gitignore`, Git is not
/// needed.
namespace tfpp_command {

/// Says which files Git ignores, and which it tracks.
class GitRules {
 public:
  /// Returns whether Git ignores the file or folder at `real`, which is below `top`.
  /// @throws CommandError if Git is needed and cannot say.
  [[nodiscard]] bool ignores(const std::filesystem::path& real, const std::filesystem::path& top);
  /// @pre `ignores` has been asked about `real`.
  [[nodiscard]] bool tracks(const std::filesystem::path& real) const {
    return tracked_.contains(real);
  }

 private:
  void ask(const std::filesystem::path& folder, bool is_top);

  std::set<std::filesystem::path> asked_{};
  /// The folders for which Git has answered.
  std::set<std::string> covered_{};
  std::set<std::filesystem::path> ignored_{};
  std::set<std::filesystem::path> tracked_{};
};

/// Returns the top of the repository that holds `folder`, or an empty path.
[[nodiscard]] std::filesystem::path repository_of(const std::filesystem::path& folder);

/// Returns the files with rules to ignore that apply to `folder` and are not in it, nearest first.
[[nodiscard]] std::vector<std::filesystem::path> rule_files_above(
    const std::filesystem::path& folder);

/// A line of a file such as `.gitignore`.
struct IgnoreRule {
  std::filesystem::path file{};
  std::string line{};

  friend auto operator<=>(const IgnoreRule&, const IgnoreRule&) = default;
};

/// Returns the rules that would keep some of the `paths` in `folder` out of a commit, each with
/// those paths. The files need not exist.
[[nodiscard]] std::map<IgnoreRule, std::vector<std::string>> rules_that_hide(
    const std::filesystem::path& folder, const std::vector<std::string>& paths);

/// Returns those `paths` in `folder` that a filter such as git-crypt changes on their way into Git.
[[nodiscard]] std::set<std::string> filtered_files(const std::filesystem::path& folder,
                                                   const std::vector<std::string>& paths);

/// Returns those `paths` in `folder` that have CRLF in the checkout and LF in the repository.
[[nodiscard]] std::set<std::string> files_with_added_returns(const std::filesystem::path& folder,
                                                             const std::vector<std::string>& paths);

}  // namespace tfpp_command
