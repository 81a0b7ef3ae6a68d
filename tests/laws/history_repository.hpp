// SPDX-License-Identifier: BSL-1.0
// The Git repository of the team in histories.test.cpp.
#pragma once

#include "support/folder_contents.hpp"
#include "support/process.hpp"
#include "support/scratch_directory.hpp"

#include <filesystem>
#include <stdexcept>
#include <string>
#include <vector>

namespace laws_histories_tests {

class Repository {
 public:
  Repository() {
    environment_.insert(environment_.end(),
                        {"GIT_CONFIG_GLOBAL=/dev/null", "GIT_CONFIG_NOSYSTEM=1",
                         "GIT_AUTHOR_NAME=a", "GIT_COMMITTER_NAME=a", "EMAIL=a@example.test"});
    run("git init -qb main --template= && git config maintenance.auto false");
  }

  /// The directory in which the project is saved.
  [[nodiscard]] std::filesystem::path folder() const { return top_.path() / "out"; }
  [[nodiscard]] tfpp_test::Files files() const { return tfpp_test::files_in(folder()); }

  /// Runs a shell command. @throws std::runtime_error if it fails.
  void run(const std::string& command) const {
    const auto result = tfpp_test::run_process(
        {"sh", "-c", "cd \"$0\" && " + command, top_.path().string()}, environment_);
    if (result.status != 0)
      throw std::runtime_error(command + " failed:\n" + result.out + result.err);
  }

  void switch_to(const std::string& branch) {
    if (branch != branch_) run("git checkout -q " + branch);
    branch_ = branch;
  }

  void create_branch(const std::string& branch) const { run("git branch " + branch + " main"); }

  /// Starts a merge, and leaves its conflicts in the files.
  void start_merge(const std::string& branch) const {
    run("{ git merge -q --no-ff --no-commit " + branch + " || test -e .git/MERGE_HEAD; }");
  }

  void commit() const { run("git add -A && git commit -qm change --allow-empty"); }

 private:
  tfpp_test::ScratchDirectory top_{};
  std::vector<std::string> environment_ = tfpp_test::environment_without("GIT_");
  std::string branch_ = "main";
};

}  // namespace laws_histories_tests
