// SPDX-License-Identifier: BSL-1.0
#include "support/answers.hpp"
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

namespace project_tests {

using namespace tfpp;
using tfpp_test::files_in;
using tfpp_test::rejects;
using tfpp_test::says;
using Folder = tfpp_test::ScratchDirectory;

Project one_resource(std::string_view name, int input = 1) {
  return Project().add(Root("app").add(Resource("terraform_data", name).set("input", input)));
}

BOOST_AUTO_TEST_SUITE(projects)

BOOST_AUTO_TEST_CASE(save_every_kind_of_file) {
  const Folder sources;
  sources.write({{"main.tf", "# by hand\n"}, {"a/b.txt", "b"}, {".git/HEAD", ""}});
  const auto copied = LocalModule("modules/copied").copy(".", sources.path());
  Root app("prod/app");
  app.add(app.call("m", copied), Variable("env"))
      .values({{"env", "prod"}})
      .file("motd.tftpl", "${a}");
  app.test("smoke", TestFile().add(Run("plan")));
  app.document("outputs.tf").add(Output("o").value(1));
  const Folder out;
  BOOST_TEST(
      Project().add(copied, app).file("README.md", "x").save(out.path()).text() ==
      "write  README.md\nwrite  modules/copied/a/b.txt\nwrite  modules/copied/main.tf\n"
      "write  prod/app/main.tf.json\nwrite  prod/app/motd.tftpl\nwrite  prod/app/outputs.tf\n"
      "write  prod/app/terraform.tfvars.json\nwrite  prod/app/tests/smoke.tftest.json\n"
      "8 written, 0 unchanged, 0 removed\n");
  auto files = files_in(out.path());
  BOOST_TEST(says(files["prod/app/main.tf.json"], {R"("source": "../../modules/copied")"}));
  BOOST_TEST(files["prod/app/outputs.tf"] == "output \"o\" {\n  value = 1\n}\n");
}

BOOST_AUTO_TEST_CASE(copy_skips_only_states_and_the_data_of_tools) {
  const tfpp_test::Files wanted = {{"s3.tfstate.tf", ""},         {"site/.htaccess", ""},
                                   {"site/.well-known/a", ""},    {"x.tfstate/a", ""},
                                   {"policy.tfstate.json", "{}"}, {".terraform.lock.hcl", ""}};
  const Folder sources;
  sources.write(wanted);
  sources.write({{".terraform/a", ""},
                 {"terraform.tfstate", ""},
                 {"terraform.tfstate.17.backup", ""},
                 {"terraform.tfstate.d/a/terraform.tfstate", ""},
                 {"prod.tfstate.old", R"({"lineage": "x"})"}});
  const Project project = Project().add(LocalModule("m").copy(".", sources.path()));
  const Folder out;
  project.save(out.path());
  BOOST_TEST((files_in(out.path() / "m") == wanted));
  const Diagnostics found = check(project);
  BOOST_TEST(found.warning_count() == 4U, found);
  BOOST_TEST(says(found.text(), {"uncopied-state", "prod.tfstate.old"}));
  const SaveReport report = project.save(out.path());
  BOOST_TEST(report.skipped.size() == 4U);
  BOOST_TEST(says(report.text(), {"skip   ", "prod.tfstate.old (a state is not copied)"}));
}

BOOST_AUTO_TEST_CASE(line_ends_from_a_checkout_are_not_edits) {
  const Folder out;
  const auto save_with_crlf = [&](const Project& project) {
    project.save(out.path());
    tfpp_test::Files files = files_in(out.path());
    for (auto& [path, text] : files)
      for (std::size_t at = 0; (at = text.find('\n', at)) != std::string::npos; at += 2)
        text.insert(at, "\r");
    out.write(files);
    return files;
  };
  const tfpp_test::Files before = save_with_crlf(one_resource("a"));
  BOOST_TEST(one_resource("a").is_current(out.path()));
  BOOST_TEST(!one_resource("a").save(out.path()).has_changes());
  BOOST_TEST((files_in(out.path()) == before));
  BOOST_TEST(one_resource("a", 2).save(out.path()).written.size() == 1U);
  save_with_crlf(one_resource("a"));
  BOOST_TEST(
      Project().file("a", "x\r\n").save(out.path(), tfpp_test::accepting_all()).removed.size() ==
      1U);
  // The program's own change of line ends is saved.
  BOOST_TEST(Project().file("a", "x\n").save(out.path()).written.size() == 1U);
  out.write({{"a", "y\r\n"}});
  BOOST_TEST(rejects([&] { return Project().save(out.path()); }, {"someone else"}));
}

BOOST_AUTO_TEST_CASE(a_dry_run_prints_the_difference_and_changes_nothing) {
  const Folder out;
  one_resource("a").save(out.path());
  const auto before = files_in(out.path());
  BOOST_TEST(one_resource("a").is_current(out.path()));
  BOOST_TEST(!one_resource("a", 2).is_current(out.path()));
  BOOST_TEST(says(one_resource("a", 2).save(out.path(), {.dry_run = true}).diff,
                  {"change app/main.tf.json", "terraform_data.a", "input: 1 -> 2"}));
  BOOST_TEST((files_in(out.path()) == before));
}

BOOST_AUTO_TEST_CASE(a_dry_run_shows_only_the_lines_that_change) {
  const Folder out;
  Project().file("notes.txt", "a\nsame\nb").save(out.path());
  BOOST_TEST(Project().file("notes.txt", "c\nsame\n").save(out.path(), {.dry_run = true}).diff ==
             "change notes.txt\n  - a\n  + c\n  - b\n");
}

BOOST_AUTO_TEST_CASE(a_folder_that_was_moved_from_can_be_used_again) {
  Root first("a");
  const Root second = std::move(first);
  BOOST_TEST(second.path() == "a");
  // NOLINTNEXTLINE(bugprone-use-after-move)
  BOOST_TEST(first.path().empty());
  BOOST_TEST(first.document().empty());
}

BOOST_AUTO_TEST_CASE(files_of_other_origin_are_replaced_only_on_request) {
  const Folder out;
  out.write({{"app/main.tf.json", "{}"}, {"app/terraform.tfstate", "state"}});
  BOOST_TEST(rejects([&] { return one_resource("a").save(out.path()); }, {"app/main.tf.json"}));
  BOOST_TEST(one_resource("a").save(out.path(), {.overwrite_edits = true}).edited.size() == 1U);
  BOOST_TEST(Project().save(out.path(), tfpp_test::accepting_all()).removed.size() == 1U);
  BOOST_TEST(files_in(out.path()).at("app/terraform.tfstate") == "state");
}

BOOST_AUTO_TEST_CASE(a_manifest_cannot_reach_outside_its_folder) {
  const Folder out;
  out.write(
      {{"victim", ""}, {"p/.tfpp-manifest.json", R"({"version": 1, "files": {"../victim": []}})"}});
  BOOST_TEST(rejects([&] { return Project().save(out.path() / "p", {.overwrite_edits = true}); },
                     {"../victim"}));
  BOOST_TEST(files_in(out.path()).contains("victim"));
}

BOOST_AUTO_TEST_CASE(a_manifest_with_a_merge_conflict_stops_a_save) {
  const Folder out;
  out.write({{".tfpp-manifest.json", "<<<<<<< ours\n{}\n=======\n{}\n>>>>>>> theirs\n"}});
  BOOST_TEST(rejects([&] { return one_resource("a").save(out.path()); },
                     {"merge conflict", "keep the moves of both"}));
  BOOST_TEST(files_in(out.path()).size() == 2U);
  BOOST_TEST(files_in(out.path())[".tfpp-merge"] == files_in(out.path())[".tfpp-manifest.json"]);
}

BOOST_AUTO_TEST_CASE(reject_what_cannot_be_saved) {
  const Folder out;
  for (const char* path : {"", "/a", "a/../b", "a//b", "a\\b", "C:a"})
    BOOST_TEST(rejects([&] { return Root(path); }, {"is not a path within a project"}));
  BOOST_TEST(rejects([] { return Project().add(Root("a"), LocalModule("a")); },
                     {"two directories named a"}));
  BOOST_TEST(rejects([&] { return Project().file("a", "").file("A/b", "").save(out.path()); },
                     {"cannot both exist"}));
  Root app("app");
  app.add(app.call("m", LocalModule("forgotten")));
  BOOST_TEST(rejects([&] { return Project().add(app).save(out.path()); },
                     {"calls the module forgotten", "Project::add"}));
  BOOST_TEST(files_in(out.path()).empty());
}

BOOST_AUTO_TEST_CASE(order_roots_by_what_they_read) {
  Root a("a");
  Root b("b");
  Root c("c");
  a.add(Output("o").value(a.read(c).attr("o")));
  c.add(Output("o").value(c.read(b).attr("o")));
  BOOST_TEST(Project().add(std::as_const(a), std::as_const(b), std::as_const(c)).in_order() ==
             (std::vector<std::string>{"b", "c", "a"}));
  b.add(Output("o").value(b.read(c).attr("o")));
  const std::string file = tfpp_test::this_file();
  BOOST_TEST(rejects(
      [&] {
        return Project().add(std::as_const(a), std::as_const(b), std::as_const(c)).in_order();
      },
      {"any order", file, file}));
  Root own("own");
  own.add(Output("o").value(own.read(own).attr("o")));
  BOOST_TEST(
      rejects([&] { return Project().add(std::as_const(own)).in_order(); }, {"own reads own"}));
}

BOOST_AUTO_TEST_CASE(check_names_the_file_and_the_line_of_each_mistake) {
  LocalModule module("modules/m");
  const auto wrong = Output("o").value(var("missing"));
  module.add(wrong);
  Root base("base");
  base.add(Output("vpc_id").value(1), base.call("m", module));
  Root app("app");
  app.add(Output("o").value(app.read(base).attr("vpc")), app.call("m", module));
  const Diagnostics found = check(Project().add(module, base, app));
  BOOST_TEST(found.size() == 2U, found);
  BOOST_TEST(says(found.text(), {tfpp_test::line_of(wrong), "modules/m/main.tf.json"}));
  BOOST_TEST(says(found.text(), {"vpc", "app/main.tf.json"}));
}

BOOST_AUTO_TEST_CASE(recorded_moves_form_a_chain_until_they_expire) {
  const Folder out;
  const auto moves_after = [&](std::string_view name, MoveHistory history) {
    one_resource(name).save(out.path(), tfpp_test::accepting_all({.moves = history}));
    std::string moves;
    const Loaded moved = load_file(out.path() / "app/moved.tf.json");
    for (const BlockView& block : moved.partial().blocks())
      moves += block.get("from").json() + block.get("to").json();
    return moves;
  };
  const std::string a_b = R"("terraform_data.a""terraform_data.b")";
  const std::string b_c = R"("terraform_data.b""terraform_data.c")";
  BOOST_TEST(moves_after("a", {.version = 1}) == "");
  BOOST_TEST(moves_after("b", {.version = 2}) == a_b);
  BOOST_TEST(moves_after("b", {.version = 2}) == a_b);
  BOOST_TEST(moves_after("c", {.version = 3}) == a_b + b_c);
  BOOST_TEST(moves_after("c", {.version = 4, .drop_before = 3}) == b_c);
  // Going back must not leave a cycle.
  BOOST_TEST(moves_after("b", {.version = 5}) == R"("terraform_data.c""terraform_data.b")");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace project_tests
