// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "answers.hpp"
#include "folder_contents.hpp"
#include "written.hpp"
#include <tfpp/project.hpp>

#include <boost/test/unit_test.hpp>

#include <initializer_list>
#include <string>
#include <string_view>

namespace tfpp_test {

/// A directory into which a test saves one version of a project after another.
struct SavedProject {
  /// Returns the question, or nothing if the save succeeds.
  [[nodiscard]] std::string asked(const tfpp::Project& project,
                                  const tfpp::ProjectOptions& options = {}) const {
    const Files before = files_in(top.path());
    try {
      project.save(top.path(), options);
      return {};
    } catch (const tfpp::Error& error) {
      BOOST_TEST((files_in(top.path()) == before));
      BOOST_TEST(says(project.is_current(top.path(), options).message(), {"cannot be saved"}));
      return error.what();
    }
  }
  void save(const tfpp::Project& project, const tfpp::ProjectOptions& options = {}) const {
    BOOST_TEST(asked(project, options) == "");
  }
  /// Expects a question with these parts, and that its last line answers it.
  void settle(const tfpp::Project& project, std::initializer_list<std::string_view> parts) const {
    const std::string question = asked(project);
    BOOST_TEST_REQUIRE(says(question, parts));
    save(project, answer_to(question));
    save(project);
  }
  /// Returns the text of the recorded moves of a root or a module.
  [[nodiscard]] std::string moves(const std::string& folder = "prod") const {
    return files_in(top.path())[folder + "/moved.tf.json"];
  }

  ScratchDirectory top{};
};

}  // namespace tfpp_test
