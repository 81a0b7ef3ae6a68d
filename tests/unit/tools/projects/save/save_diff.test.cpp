// SPDX-License-Identifier: BSL-1.0
#include "support/preconditions.hpp"
#include <tfpp/project.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace save_diff_tests {

using namespace tfpp;

/// Saves `before`, and returns what a save of `after` would change.
std::string changes(const Project& before, const Project& after) {
  const TemporaryDirectory folder;
  before.save(folder.path());
  return after.save(folder.path(), {.dry_run = true}).diff;
}

Resource database(const std::string& name, const std::string& size) {
  return Resource("terraform_data", name).set("input", size);
}

BOOST_AUTO_TEST_SUITE(save_diff)

BOOST_AUTO_TEST_CASE(a_block_that_goes_to_another_file_is_compared_with_its_old_version) {
  const Root before =
      Root("app").file("a.tf.json", Document().add(database("db", "small"), Output("o").value(1)));
  const Root after =
      Root("app")
          .file("a.tf.json", Document().add(Output("o").value(1)))
          .file("b.tf.json", Document().add(database("db", "large"), Output("p").value(2)));
  BOOST_TEST(changes(Project().add(before), Project().add(after)) == R"(change app/a.tf.json
create app/b.tf.json
  + output.p
      + value: 2
  ~ terraform_data.db
      ~ moved to another file: a.tf.json -> b.tf.json
      ~ input: "small" -> "large"
)");
}

BOOST_AUTO_TEST_CASE(a_moved_block_in_any_file_of_the_root_confirms_a_rename) {
  const TemporaryDirectory folder;
  Project().add(Root("app").add(database("a", "small"))).save(folder.path());
  Document().add(Moved("terraform_data.a", "terraform_data.b")).save(folder.path() / "app/own.tf");
  const Project after = Project().add(Root("app").add(database("b", "large")));
  const std::string found = after.save(folder.path(), {.dry_run = true}).diff;
  BOOST_TEST(found.find("(renamed from terraform_data.a; has a moved block)") != std::string::npos,
             found);
}

std::string changes_of_a_moved_secret() {
  const auto project = [](const std::string& file, const std::string& password) -> Project {
    return Project().add(Root("app")
                             .file(file, Document().add(Locals().set("a", password)))
                             .add(Resource("t", "r").set("password", local("a"))));
  };
  return changes(project("a.tf.json", "hunter1"), project("b.tf.json", "hunter2"));
}

BOOST_AUTO_TEST_CASE(a_secret_that_goes_to_another_file_stays_hidden) {
  const std::string found = changes_of_a_moved_secret();
  BOOST_TEST(found.find("hunter") == std::string::npos, found);
}

BOOST_AUTO_TEST_CASE(a_removed_file_is_compared_if_its_mode_shows_that_it_is_not_private,
                     *tfpp_test::needs_posix("file modes")) {
  const std::string found = changes_of_a_moved_secret();
  BOOST_TEST(found.find("local.a") != std::string::npos, found);
}

BOOST_AUTO_TEST_CASE(a_change_is_shared_across_roots_and_comes_before_an_addition) {
  const auto project = [](const std::string& size, bool has_output) {
    Project out;
    for (const std::string path : {"dev", "prod", "test"}) {
      Root root(path);
      for (const char* name : {"a", "b", "c", "d"}) root.add(database(name, size));
      if (has_output && path == "test") root.add(Output("o").value(1));
      out.add(root);
    }
    return out;
  };
  BOOST_TEST(changes(project("small", false), project("large", true)) ==
             R"(~ input: "small" -> "large" in 12 blocks:
    dev/main.tf.json, prod/main.tf.json, test/main.tf.json:
        terraform_data.a, terraform_data.b, terraform_data.c, terraform_data.d
change test/main.tf.json
  + output.o
      + value: 1
change dev/main.tf.json (only shared changes)
change prod/main.tf.json (only shared changes)
)");
}

BOOST_AUTO_TEST_CASE(every_created_file_is_named_and_the_count_says_what_it_leaves_out) {
  const auto project = [](const std::string& file) {
    Project out;
    for (int i = 0; i < 21; ++i) {
      Root root("r" + std::to_string(i));
      root.add(Output("o").value(1)).document(file).add(database("db", "small"));
      if (i == 0 && file == "main.tf.json") root.document("old.tf.json").add(Variable("v"));
      out.add(root);
    }
    return out;
  };
  const std::string found = changes(project("main.tf.json"), project("data.tf.json"));
  BOOST_TEST(found.find("create r20/data.tf.json\n") != std::string::npos, found);
  BOOST_TEST(found.ends_with("21 changed, 0 removed, not counting 1 created or removed file\n"),
             found);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace save_diff_tests
