// SPDX-License-Identifier: BSL-1.0
#include "support/answers.hpp"
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <array>
#include <filesystem>
#include <string>
#include <vector>

namespace move_recorder_tests {

using namespace tfpp;
using tfpp_test::says;
using Folder = tfpp_test::ScratchDirectory;

SaveReport save(const Root& root, const Folder& out) {
  return tfpp_test::save_with_answers(Project().add(root), out.path());
}

/// Returns the question that no pattern answers.
std::string refusal_of(const Root& root, const Folder& out) {
  return Project().add(root).is_current(out.path(), tfpp_test::accepting_all()).message();
}

Root root_with(const std::string& path, const std::string& name) {
  return Root(path).add(Resource("terraform_data", name).set("input", 1));
}

BOOST_AUTO_TEST_SUITE(move_recorder)

BOOST_AUTO_TEST_CASE(a_data_file_counts_whoever_keeps_it_and_however_large_it_is) {
  const Root root = Root("a").add(
      Resource("terraform_data", "x").for_each(expr(R"(jsondecode(file("u.json")))")));
  const Folder own;
  own.write({{"a/u.json", R"({"k": 1})"}});
  save(root, own);
  BOOST_TEST(save(root, own).moves.empty());
  const Folder out;
  const std::string padding(1U << 20U, ' ');
  for (int i = 0; i < 2; ++i)
    BOOST_TEST(save(Root(root).file("u.json", R"({"k": 1})" + padding), out).moves.empty());
  BOOST_TEST(says(save(Root(root).file("u.json", "{}" + padding), out).text(),
                  {"terraform_data.x[*] cannot be compared"}));
}

BOOST_AUTO_TEST_CASE(a_renamed_root_may_lose_its_workspaces_and_what_depends_on_its_name) {
  const auto named = [](const char* path) {
    return Root(path)
        .backend("local", {{"path", "../s"}})
        .add(Resource("terraform_data", "x").for_each(expr("toset([basename(path.cwd)])")));
  };
  const Folder out;
  save(named("a"), out);
  out.write({{"a/terraform.tfstate.d/p/terraform.tfstate", "{}"}});
  BOOST_TEST(
      says(save(named("b"), out).text(), {"any other workspace of a", "terraform_data.x[*]"}));
}

BOOST_AUTO_TEST_CASE(a_variable_file_beside_the_roots_counts) {
  const Root root = Root("a").add(Variable("n"), Resource("terraform_data", "x").count(var("n")));
  const Folder out;
  const auto with = [&](const char* values) {
    return Project()
        .add(root)
        .file("env/p.tfvars", values)
        .save(out.path(), tfpp_test::accepting_all());
  };
  with("n = 1");
  BOOST_TEST(with("n = 2").moves.empty());
  BOOST_TEST(says(with("n = 1").text(), {"terraform_data.x[1]"}));
}

BOOST_AUTO_TEST_CASE(only_the_files_that_a_pattern_can_match_count) {
  Root root = Root("a").add(
      Variable("n"),
      Resource("terraform_data", "x").for_each(expr(R"(fileset(path.module, "d/${var.n}/*"))")));
  const Folder out;
  save(Root(root).file("d/e/f", ""), out);
  root.file("README.md", "");
  BOOST_TEST(save(Root(root).file("d/e/f", ""), out).moves.empty());
  BOOST_TEST(says(save(root, out).text(), {"terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(only_the_files_that_a_template_can_read_count) {
  const auto keys = expr(R"(jsondecode(templatefile("d/t", { n = var.n })))");
  Root root = Root("a").add(Variable("n"), Resource("terraform_data", "x").for_each(keys));
  root.file("d/t", R"(${file("d/${n}.json")})");
  const Folder out;
  save(Root(root).file("d/p.json", R"({"k": 1})"), out);
  root.file("d/README.md", "");
  BOOST_TEST(save(Root(root).file("d/p.json", R"({"k": 1})"), out).moves.empty());
  BOOST_TEST(says(save(root.file("d/p.json", "{}"), out).text(), {"terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(a_first_save_beside_variables_and_overrides_reports_nothing) {
  const Folder out;
  out.write({{"a/terraform.tfvars", "n = 1"}, {"a/override.tf", "variable n { default = 2 }"}});
  const SaveReport report =
      save(root_with("a", "x").add(Variable("n")).backend("local", {{"path", "s"}}), out);
  BOOST_TEST(report.moves.empty(), report);
}

BOOST_AUTO_TEST_CASE(a_pattern_may_list_configuration_files) {
  const Root root = Root("a").add(
      Variable("n"),
      Resource("terraform_data", "x").for_each(expr(R"(var.n ? fileset(".", "d/*") : [])")));
  const Folder out;
  save(Root(root).file("d/e.tfvars", ""), out);
  BOOST_TEST(says(save(root, out).text(), {"terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(a_guard_sees_the_shared_variable_files_of_a_project_that_is_not_saved) {
  const Root root = Root("a").add(Variable("n"), Resource("terraform_data", "x").count(var("n")));
  const auto with = [&](const char* values) {
    return Project().add(root).file("env/p.tfvars", values);
  };
  const Folder out;
  out.write({{"env/own.tfvars", "n = 3"}});
  with("n = 2").save(out.path());
  const LoadedDirectory before = load_directory(out.path() / "a");
  BOOST_TEST(testing::keeps_addresses(before, with("n = 2")));
  BOOST_TEST(testing::keeps_addresses(before, root));
  BOOST_TEST(
      says(testing::keeps_addresses(before, with("n = 1")).message(), {"terraform_data.x[1]"}));
  BOOST_TEST(testing::keeps_addresses(with("n = 1"), before));
  BOOST_TEST(testing::keeps_addresses(with("n = 1"), with("n = 2")));
  BOOST_TEST(testing::keeps_addresses(with("n = 3"), before).undecided());
  BOOST_TEST(testing::keeps_addresses(with("n = 2"), with("n = 1")).undecided());
}

BOOST_AUTO_TEST_CASE(a_secret_leaves_no_trace_in_the_manifest) {
  const Root root = Root("a").add(
      Variable("s").sensitive(), Variable("on").default_(true),
      Resource("terraform_data", "x").count(expr(R"(var.on && var.s != "off" ? 1 : 0)")),
      Resource("terraform_data", "y")
          .for_each(expr(R"(toset([nonsensitive(substr(var.s, 0, 1))]))")));
  const auto manifest_with = [&](const std::string& secret) {
    const Folder out;
    out.write({{"a/terraform.tfvars", "s = \"" + secret + '"'}});
    save(root, out);
    return tfpp_test::read_file(out.path() / ".tfpp-manifest.json");
  };
  BOOST_TEST(manifest_with("one") == manifest_with("other"));
}

BOOST_AUTO_TEST_CASE(a_file_that_is_in_the_way_stops_a_save_before_it_starts) {
  const Folder out;
  save(root_with("a", "x").file("d/own", ""), out);
  out.write({{"a/d/notes", ""}, {"a/e", ""}});
  for (const auto& [path, other] : {std::pair("d", "a/d/notes is in"), {"e/f", "a/e is in"}}) {
    const Root next = root_with("a", "y").file(path, "");
    const std::string_view cause = other;
    BOOST_CHECK_EXCEPTION(save(next, out), Error,
                          [&](const Error& error) { return says(error.what(), {cause}); });
    BOOST_TEST(std::filesystem::exists(out.path() / "a/d/own"));
    BOOST_TEST(!std::filesystem::exists(out.path() / ".tfpp-journal"));
  }
}

BOOST_AUTO_TEST_CASE(the_unknown_start_of_a_path_may_lead_to_a_shared_file) {
  const Root root = Root("a").add(
      Variable("n"),
      Resource("terraform_data", "x").for_each(expr(R"(jsondecode(file("${var.n}.json")))")));
  const Folder out;
  const auto with = [&](const char* text) {
    return Project()
        .add(root)
        .file("data/k.json", text)
        .save(out.path(), tfpp_test::accepting_all());
  };
  with(R"({"k": 1})");
  BOOST_TEST(says(with("{}").text(), {"terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(an_error_names_the_file_in_the_folder) {
  const Folder out;
  SaveReport report = save(Root("a").file("main.tf", "resource {"), out);
  BOOST_TEST_REQUIRE(report.moves["a"].diagnostics.has_errors());
  BOOST_TEST(report.moves["a"].diagnostics[0].range.file ==
             (out.path() / "a/main.tf").generic_string());
}

BOOST_AUTO_TEST_CASE(a_block_that_follows_another_is_safe_while_their_keys_stay) {
  const auto version = [](const char* keys, int input) {
    const auto leader = Resource("t_a", "a").for_each(expr(keys)).set("input", input);
    return Document().add(Variable("v"), leader, Resource("t_b", "b").for_each(leader.ref()));
  };
  const auto guard = [&](const Document& after) {
    return testing::keeps_addresses(version("var.v.a", 1), after, testing::resources("t_b"));
  };
  BOOST_TEST(guard(version("var.v.a", 2)));
  BOOST_TEST(guard(version("var.v.b", 1)).undecided());
}

BOOST_AUTO_TEST_CASE(a_deleted_generated_file_hides_no_rename) {
  const Folder deleted;
  save(root_with("a", "x"), deleted);
  std::filesystem::remove(deleted.path() / "a/main.tf.json");
  BOOST_TEST(says(refusal_of(root_with("a", "y"), deleted),
                  {"needs your answer", R"(Moved("terraform_data.x", "terraform_data.y"))"}));
}

BOOST_AUTO_TEST_CASE(a_version_with_errors_hides_no_rename) {
  const Folder out;
  save(root_with("a", "x"), out);
  save(Root("a").file("main.tf", "resource {"), out);
  BOOST_TEST(
      says(refusal_of(root_with("a", "y"), out), {"needs your answer", "a:terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(harmless_edits_by_hand_are_not_reported) {
  const Root root = Root("a").add(
      Variable("n"), Resource("t_a", "x").for_each(expr(R"(jsondecode(file(abspath("d.json"))))")));
  const Folder out;
  out.write({{"a/d.json", R"({"k": 1})"}, {"a/h.tf", "resource t_a h { count = var.n+1 }"}});
  save(root, out);
  out.write({{"a/notes.json", "1"},
             {"env/p.tfvars", "other = 1"},
             {"a/h.tf", "resource t_a h { count = var.n + 1 }\nresource t_a more {}"}});
  const SaveReport report = save(root, out);
  BOOST_TEST(report.moves.empty(), report);
}

BOOST_AUTO_TEST_CASE(a_new_move_outlives_the_limit_that_was_set_before_it) {
  const Folder out;
  const ProjectOptions options =
      tfpp_test::accepting_all({.moves = MoveHistory{.version = 4, .drop_before = 5}});
  for (const char* name : {"x", "y", "y"})
    Project().add(root_with("a", name)).save(out.path(), options);
  BOOST_TEST(says(tfpp_test::read_file(out.path() / "a/moved.tf.json"), {"terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(a_variable_file_counts_after_it_is_renamed_or_removed) {
  const Root root =
      Root("a").add(Variable("n").default_(1), Resource("terraform_data", "x").count(var("n")));
  const auto after = [&](const char* name, const char* text) {
    const Folder out;
    save(Root(root).file("prod.tfvars", "n = 2"), out);
    return save(Root(root).file(name, text), out);
  };
  BOOST_TEST(after("envs/production.tfvars", "n = 2").moves.empty());
  BOOST_TEST(says(after("prod.tfvars.json", R"({"n": 1})").text(), {"terraform_data.x[1]"}));
  BOOST_TEST(says(after("README.md", "").text(), {"terraform_data.x[1]"}));
}

BOOST_AUTO_TEST_CASE(a_move_that_the_manifest_has_lost_is_kept) {
  const Folder out;
  for (const char* name : {"x", "y"}) save(root_with("a", name), out);
  std::filesystem::remove(out.path() / ".tfpp-manifest.json");
  save(root_with("a", "y"), out);
  Project()
      .add(root_with("a", "z"))
      .save(out.path(), tfpp_test::accepting_all({.overwrite_edits = true}));
  BOOST_TEST(says(to_json(*load_file(out.path() / "a/moved.tf.json")),
                  {"terraform_data.x", "terraform_data.y", "terraform_data.z"}));
}

BOOST_AUTO_TEST_CASE(line_ends_that_stay_on_the_disk_move_nothing) {
  const Root root = Root("a")
                        .file("n.txt", "k\n")
                        .add(Resource("terraform_data", "x")
                                 .for_each(expr(R"(toset(compact(split("\n", file("n.txt")))))"))
                                 .set("input", expr("trimspace(each.key)")));
  const Folder out;
  save(root, out);
  out.write({{"a/n.txt", "k\r\n"}});
  BOOST_TEST(!save(root, out).has_changes());
  BOOST_TEST(save(root, out).moves.empty());
}

BOOST_AUTO_TEST_CASE(removing_a_moved_block_of_the_program_is_reported_once) {
  const Folder out;
  const Moved moved("terraform_data.x", "terraform_data.y");
  save(root_with("a", "x"), out);
  BOOST_TEST(save(root_with("a", "y").add(moved), out).moves.empty());
  BOOST_TEST(says(save(root_with("a", "y"), out).text(), {"terraform_data.x", "is gone"}));
  BOOST_TEST(save(root_with("a", "y"), out).moves.empty());
}

BOOST_AUTO_TEST_CASE(a_move_to_the_address_of_a_deleted_object_is_reported_until_that_expires) {
  for (const unsigned oldest : {0U, 2U}) {
    const Folder out;
    save(root_with("a", "x").add(Resource("terraform_data", "y")), out);
    save(root_with("a", "x"), out);
    const SaveReport report = tfpp_test::save_with_answers(
        Project().add(root_with("a", "y")), out.path(), {.moves = MoveHistory{2, oldest}});
    BOOST_TEST(report.moves.at("a").moves.size() == 1U);
    BOOST_TEST(report.moves.at("a").unknown.size() == (oldest == 0 ? 1U : 0U), report);
  }
}

BOOST_AUTO_TEST_CASE(a_report_that_was_lost_after_the_commit_is_mentioned) {
  const Folder out;
  save(root_with("a", "x"), out);
  const std::string manifest = tfpp_test::read_file(out.path() / ".tfpp-manifest.json");
  const auto leave_journal = [&] {
    out.write({{".tfpp-journal",
                ".tfpp-manifest.json\n" + std::to_string(manifest.size()) + '\n' + manifest}});
  };
  leave_journal();
  BOOST_TEST(save(Root("a").add(Output("o").value(1)), out).moves.size() == 1U);
  leave_journal();
  BOOST_TEST(
      says(save(Root("a").add(Output("o").value(1)), out).text(), {"before it could report"}));
}

BOOST_AUTO_TEST_CASE(removing_a_removed_block_that_keeps_its_object_is_reported) {
  const auto removing = [](const std::string& destroy) {
    return root_with("a", "x").file(
        "r.tf", "removed {\nfrom = terraform_data.y\nlifecycle { destroy = " + destroy + " }\n}");
  };
  for (const Root& next : {root_with("a", "x"), removing("true")}) {
    const Folder out;
    save(removing("false"), out);
    BOOST_TEST(save(removing("false"), out).moves.empty());
    BOOST_TEST(says(save(next, out).text(), {"terraform_data.y", "no longer keeps"}));
  }
}

BOOST_AUTO_TEST_CASE(whatever_takes_an_object_away_from_its_removed_block_is_reported) {
  const auto removed = [](const std::string& address) {
    return "removed {\nfrom = " + address + "\nlifecycle { destroy = false }\n}\n";
  };
  const auto call = [](const std::string& name) {
    return "module " + name + " { source = \"./m\" }\n";
  };
  const std::string moved = "moved {\nfrom = terraform_data.a\nto = terraform_data.b\n}\n";
  const std::string inner = removed("module.m.terraform_data.a");
  const std::string histories[][2] = {
      {call("m") + inner, call("n") + inner},
      {moved + "resource terraform_data b {}", removed("terraform_data.b")},
      {removed("terraform_data.a"), "resource terraform_data a {}"},
      {removed("module.m"), call("m")}};
  for (const auto& [before, after] : histories) {
    const Folder out;
    const Root root = Root("a").file("m/main.tf", "resource terraform_data k {}");
    save(Root(root).file("r.tf", before), out);
    BOOST_TEST(says(save(Root(root).file("r.tf", after), out).text(), {"no longer keeps"}), after);
  }
}

BOOST_AUTO_TEST_CASE(a_new_line_in_a_variable_file_may_replace_the_value_of_another_file) {
  const Root root =
      Root("a")
          .add(Variable("n").default_(1), Resource("terraform_data", "x").count(var("n")))
          .file("common.tfvars", "n = 3");
  const Folder out;
  save(Root(root).file("prod.tfvars", ""), out);
  BOOST_TEST(
      says(save(Root(root).file("prod.tfvars", "n = 1"), out).text(), {"terraform_data.x[2]"}));
}

BOOST_AUTO_TEST_CASE(a_change_of_form_or_place_is_not_reported) {
  const auto counted = Resource("terraform_data", "x").count(expr("var.n > 1 ? var.n : 0"));
  const auto at = [&](const char* path, const char* file) {
    Root root = Root(path).backend("local", {{"path", "../s"}});
    root.document(file).add(Variable("n").default_(0), counted);
    return root;
  };
  const Folder out;
  out.write({{"a/terraform.tfvars", "n = 2"}});
  save(at("a", "x.tf.json"), out);
  BOOST_TEST(save(at("a", "x.tf"), out).text().find("terraform_data") == std::string::npos);
  std::filesystem::create_directory(out.path() / "b");
  std::filesystem::rename(out.path() / "a/terraform.tfvars", out.path() / "b/terraform.tfvars");
  BOOST_TEST(save(at("b", "x.tf"), out).moves.empty());
  out.write({{"c/terraform.tfvars", "n = 5"}});
  const Root other = root_with("c", "y").add(Variable("n"));
  const SaveReport report =
      Project().add(at("b", "x.tf")).add(other).save(out.path(), tfpp_test::accepting_all());
  BOOST_TEST(report.moves.empty(), report);
}

BOOST_AUTO_TEST_CASE(a_root_without_files_is_compared_like_any_other) {
  const Folder out;
  BOOST_TEST(save(Root("a"), out).moves.empty());
  save(root_with("a", "x"), out);
  BOOST_TEST(says(save(Root("a"), out).text(), {"terraform_data.x would be destroyed"}));
  BOOST_TEST(save(Root("a"), out).moves.empty());
}

BOOST_AUTO_TEST_CASE(a_renamed_root_leaves_workspaces_behind_that_this_checkout_may_lack) {
  const auto root = [](const char* path) {
    return Root(path)
        .backend("local", {{"path", "../s"}})
        .add(Resource("a_b", "c").set("name", expr("terraform.workspace")));
  };
  const Folder out;
  save(root("a"), out);
  BOOST_TEST(says(save(root("b"), out).text(), {"the state of any other workspace of a"}));
}

BOOST_AUTO_TEST_CASE(a_root_that_becomes_hand_written_does_not_leave_its_state) {
  const Folder out;
  Project()
      .add(root_with("a", "x"), root_with("b", "x"))
      .save(out.path(), tfpp_test::accepting_all());
  out.write({{"a/main.tf", "resource terraform_data y {}"}});
  const std::string text = save(root_with("b", "x"), out).text();
  BOOST_TEST(says(text, {"losses in a", "terraform_data.x"}));
  BOOST_TEST(text.find("left behind") == std::string::npos, text);
}

BOOST_AUTO_TEST_CASE(a_module_that_reads_the_workspace_shows_that_its_root_may_have_several) {
  for (const std::string name : {"terraform . workspace", "\"terraform.workspace\""}) {
    const auto root = [&](const char* path) {
      return Root(path)
          .backend("local", {{"path", "../s"}})
          .add(Module("m").source("./m"))
          .file("m/main.tf", "resource a_b c { name = " + name + " }");
    };
    const Folder out;
    save(root("a"), out);
    BOOST_TEST(save(root("b"), out).moves.contains("a") == !name.starts_with('"'), name);
  }
}

BOOST_AUTO_TEST_CASE(a_save_says_that_errors_keep_it_from_recording_moves) {
  const Folder out;
  save(root_with("a", "x"), out);
  out.write({{"a/terraform.tfvars", "v = ["}});
  BOOST_TEST(save(root_with("a", "x"), out).moves["a"].unknown.empty());
  BOOST_TEST(says(save(root_with("a", "y"), out).text(), {"records no moves"}));
  std::filesystem::remove(out.path() / "a/terraform.tfvars");
  BOOST_TEST(
      says(save(root_with("a", "y"), out).text(), {"terraform_data.x", "no longer declared"}));
}

BOOST_AUTO_TEST_CASE(a_failed_verdict_has_the_report) {
  const Folder out;
  const Root root = Root("a").add(Variable("n"), Resource("a_b", "c").count(var("n")));
  const auto verdict = [&](const Root& next) {
    return Project().add(next).is_current(out.path(), tfpp_test::accepting_all()).message();
  };
  save(root, out);
  BOOST_TEST(says(verdict(Root("a").add(Variable("n"))), {"change a/", "losses in a:", "a_b.c"}));
}

BOOST_AUTO_TEST_CASE(a_value_that_no_variable_file_has_any_more_is_reported) {
  const Root root = Root("a").add(Variable("n"), Resource("a_b", "c").count(var("n")));
  for (const auto& [name, text] : tfpp_test::Files{
           {"production.tfvars", "n = 1"}, {"prod.tfvars", ""}, {"same.tfvars", "n = 2"}}) {
    const Folder out;
    save(Root(root).file("prod.tfvars", "n = 2"), out);
    BOOST_TEST(save(Root(root).file(name, text), out).moves.empty() == (name == "same.tfvars"),
               name);
  }
}

BOOST_AUTO_TEST_CASE(a_state_under_any_name_is_neither_shown_nor_removed) {
  const auto state = [](const std::string& secret) {
    return "{\n\"version\": 4,\n\"serial\": 1,\n\"lineage\": \"l\",\n\"outputs\": \"" + secret +
           "\"\n}\n";
  };
  const Folder out;
  out.write({{"src/prod.state", state("old")}, {"src/prod.json", state("old")}});
  BOOST_TEST(Project().copy("a", out.path() / "src").save(out.path() / "in").skipped.size() == 2U);
  const auto named = [&] { return Project().copy("a/prod.json", out.path() / "src/prod.json"); };
  named().save(out.path() / "in");
  out.write({{"src/prod.json", state("hunter")}});
  const std::string message = named().is_current(out.path() / "in").message();
  BOOST_TEST((says(message, {"prod.json"}) && !message.contains("hunter")), message);
  const SaveReport dropped = Project().file("b", "").save(out.path() / "in");
  BOOST_TEST(dropped.removed.empty());
  BOOST_TEST(says(dropped.text(), {"a/prod.json", "stays"}));
  BOOST_TEST(std::filesystem::exists(out.path() / "in/a/prod.json"));
}

BOOST_AUTO_TEST_CASE(a_json_file_that_mostly_sets_variables_is_a_variable_file) {
  const Root root = Root("a").add(Variable("n").default_(0), Resource("a_b", "c").count(var("n")));
  for (const std::string rest : {"}", R"(, "old": 1})", R"(, "a": 1, "b": 2})"}) {
    const bool counts = !rest.ends_with("2}");
    const Folder generated;
    save(Root(root).file("prod.json", R"({"n": 2)" + rest), generated);
    BOOST_TEST(save(Root(root).file("prod.json", R"({"n": 1)" + rest), generated).moves.empty() !=
               counts);
  }
}

BOOST_AUTO_TEST_CASE(a_personal_variable_file_does_not_hide_a_change_from_other_checkouts) {
  for (const bool is_default : {true, false}) {
    const auto root = [&](int count) {
      Root out = Root("a").add(Variable("n").default_(is_default ? count : 0),
                               Resource("a_b", "c").count(var("n")));
      if (!is_default) out.file("terraform.tfvars", "n = " + std::to_string(count));
      return out;
    };
    const Folder out;
    out.write({{"a/me.auto.tfvars", "n = 1"}});
    save(root(3), out);
    BOOST_TEST(save(root(3), out).moves.empty());
    BOOST_TEST(says(save(root(2), out).text(), {"a_b.c[2]"}));
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace move_recorder_tests
