// SPDX-License-Identifier: BSL-1.0
#include "support/answers.hpp"
#include "support/folder_contents.hpp"
#include "support/preconditions.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>
#include <vector>

namespace hand_written_roots_tests {

using namespace tfpp;
using tfpp_test::Files;
using tfpp_test::says;
using Folder = tfpp_test::ScratchDirectory;

std::string calling(const std::string& source) {
  return "module m { source = \"" + source + "\" }";
}

LocalModule module_with(const char* path, const char* name) {
  return LocalModule(path).add(Resource("terraform_data", name));
}

/// Returns the warnings of a save, and a line for each object or state that it may lose.
std::string findings_of(const SaveReport& report) {
  std::string text;
  for (const std::string& warning : report.warnings) text += warning;
  for (const auto& [root, found] : report.moves)
    for (const auto* list : {&found.lost, &found.unknown})
      for (const MoveWarning& one : *list)
        text += "root " + root + " may lose " + one.address + ": " + one.reason + '\n';
  return text;
}

std::string warnings_of(const Project& project, const Folder& out) {
  // An object that looks renamed needs its exact address.
  const ProjectOptions options{.accepted_losses = {"*", "terraform_data.x",
                                                   "module.m.terraform_data.x",
                                                   "module.m.module.m.terraform_data.x"}};
  const bool asks = !project.save(out.path() / "in", {.dry_run = true}).unaccepted.empty();
  const std::string text = findings_of(project.save(out.path() / "in", options));
  BOOST_TEST((asks || !text.contains("may lose")), text);
  return text;
}

std::string warnings_between(const Files& own, const Project& first, const Project& second) {
  const Folder out;
  out.write(own);
  first.save(out.path() / "in");
  BOOST_TEST(warnings_of(first, out) == "");
  return warnings_of(second, out);
}

BOOST_AUTO_TEST_SUITE(hand_written_roots)

BOOST_AUTO_TEST_CASE(a_root_is_told_what_a_changed_module_costs_it) {
  const LocalModule same = module_with("m", "x");
  const LocalModule other = module_with("n", "x");
  const Project first = Project().add(same, other);
  for (const Files& own : std::vector<Files>{
           {{"in/old/main.tf", calling("../m")}},
           {{"in/old/main.tf", calling("./w")}, {"in/old/w/main.tf", calling("../../m/")}},
           {{"in/old/main.tf", calling("../m")},
            {"in/old/terraform.tfstate.d/p/terraform.tfstate", "{}"},
            {"in/top/main.tf", calling("../old")}}}) {
    const std::string off = "resource terraform_data x { count = 0 }";
    for (const Project& second :
         {Project().add(module_with("m", "y"), other), Project().add(other),
          Project().add(LocalModule(same).file("override.tf", off), other)}) {
      const std::string text = warnings_between(own, first, second);
      BOOST_TEST(says(text, {"root old may lose module.m.", "terraform_data.x"}));
      BOOST_TEST(text.find("old/w") == std::string::npos);
    }
    for (const Project& harmless : {
             Project().add(same, module_with("n", "y")),
             Project().add(LocalModule(same).file("README.md", "new"), other),
             Project().add(LocalModule(same).add(Resource("terraform_data", "y")), other),
             Project().add(
                 module_with("m", "y").add(Moved("terraform_data.x", "terraform_data.y"))),
         })
      BOOST_TEST(!says(warnings_between(own, first, harmless), {"root old"}));
  }
}

BOOST_AUTO_TEST_CASE(a_root_is_told_of_any_generated_input) {
  struct Input {
    std::string keys;
    Project (*project)(const std::string& list);
  };
  const std::vector<Input> inputs{
      {"var.n",
       [](const std::string& list) { return Project().file("old/g.auto.tfvars", "n = " + list); }},
      {"local.n",
       [](const std::string& list) {
         return Project().file("old/g.tf", "locals { n = " + list + " }");
       }},
      {R"(jsondecode(file("d.json")))",
       [](const std::string& list) { return Project().file("old/d.json", list); }},
      {"data.terraform_remote_state.a.outputs.n", [](const std::string& list) {
         return Project().add(Root("a").add(Output("n").value(expr(list)))).file("old/g.tf", "");
       }}};
  for (const Input& input : inputs) {
    const Files own{{"in/old/main.tf",
                     "variable n { default = [] }\ndata terraform_remote_state a { backend = "
                     "\"local\" }\nresource terraform_data x { for_each = toset(" +
                         input.keys + ") }"}};
    BOOST_TEST(
        says(warnings_between(own, input.project(R"(["a", "b"])"), input.project(R"(["a"])")),
             {"root old may lose terraform_data.x"}),
        input.keys);
  }
}

BOOST_AUTO_TEST_CASE(a_root_is_told_that_its_generated_backend_changes) {
  const auto at = [](const std::string& path) {
    return Project().file("old/b.tf", "terraform {\nbackend local { path = \"" + path + "\" }\n}");
  };
  BOOST_TEST(says(warnings_between({{"in/old/main.tf", "resource a_b c {}"}}, at("s"), at("t")),
                  {"root old may lose state"}));
}

BOOST_AUTO_TEST_CASE(a_link_to_a_generated_file_shows_each_version,
                     *tfpp_test::needs_posix("symbolic links")) {
  const Folder out;
  out.write({{"in/old/main.tf", "resource a_b c {}"}});
  Project().add(module_with("m", "x")).save(out.path() / "in");
  std::filesystem::create_symlink("../m/main.tf.json", out.path() / "in/old/common.tf.json");
  BOOST_TEST(says(warnings_of(Project().add(module_with("m", "y")), out),
                  {"root old may lose terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(a_root_is_told_that_deleted_generated_files_come_back_changed) {
  const Folder out;
  out.write({{"in/old/main.tf", calling("../m")}});
  const Project same = Project().add(module_with("m", "x"));
  for (const bool changes : {false, true}) {
    same.save(out.path() / "in");
    std::filesystem::remove(out.path() / "in/m/main.tf.json");
    BOOST_TEST(warnings_of(changes ? Project().add(module_with("m", "y")) : same, out).empty() ==
               !changes);
  }
}

BOOST_AUTO_TEST_CASE(a_root_is_told_that_a_module_drops_its_moved_block) {
  const LocalModule module = module_with("m", "y");
  const Project moved =
      Project().add(LocalModule(module).add(Moved("terraform_data.x", "terraform_data.y")));
  BOOST_TEST(
      says(warnings_between({{"in/old/main.tf", calling("../m")}}, moved, Project().add(module)),
           {"root old may lose module.m.terraform_data.x: its moved block"}));
}

BOOST_AUTO_TEST_CASE(a_root_that_the_project_only_copies_is_compared_too) {
  const Folder out;
  out.write(
      {{"src/main.tf", calling("../m") + "\nterraform {\nbackend local { path = \"../s\" }\n}"}});
  const auto save = [&](const char* state, const char* name) {
    return Project()
        .add(Root("app").backend("local", {{"path", state}}), module_with("m", name))
        .copy("boot", out.path() / "src")
        .save(out.path() / "in", {.accepted_losses = {"*", "module.m.terraform_data.x"}});
  };
  save("own", "x");
  BOOST_TEST(save("own", "x").text().starts_with("0 written"));
  BOOST_TEST(says(findings_of(save("own", "y")), {"root boot may lose module.m.terraform_data.x"}));
  BOOST_TEST(says(save("../s", "y").text(), {"boot (hand-written) have the same state"}));
}

/// Returns generated roots whose keys come from the output `z` of a root that they name by hand.
std::vector<Root> readers() {
  const auto reading = [](const std::string& type, const std::string& name,
                          const std::string& outputs) {
    return "data " + type + " " + name + " { backend = \"local\" }\n" +
           "resource terraform_data x { for_each = toset(data." + type + "." + name + "." +
           outputs + ".z) }";
  };
  // The project has a root named `other`, but has not written these blocks.
  return {Root("app").file("main.tf", reading("terraform_remote_state", "n", "outputs")),
          Root("app").file("main.tf", reading("terraform_remote_state", "other", "outputs")),
          Root("app").file("main.tf", reading("tfe_outputs", "n", "nonsensitive_values")),
          Root("app")
              .file("main.tf", calling("./w"))
              .file("w/main.tf", reading("terraform_remote_state", "other", "outputs"))};
}

BOOST_AUTO_TEST_CASE(a_change_that_a_root_passes_on_to_a_generated_one_is_reported) {
  for (const Root& reader : readers()) {
    const Folder out;
    // Each of the two may read the other.
    const std::string relay =
        "data terraform_remote_state n { backend = \"local\" }\n"
        "output z { value = data.terraform_remote_state.n.outputs.";
    out.write({{"net/main.tf", calling("../m") + "\noutput k { value = module.m.k }"},
               {"mid/main.tf", relay + "k }"},
               {"top/main.tf", relay + "z }"}});
    const auto save = [&](const char* keys, const char* other) {
      const auto m = LocalModule("m").add(Output("k").value(expr(keys)), Output("y").value(other));
      return Project()
          .add(reader, Root("other"), m)
          .file("mid/g.tf", "")
          .file("top/g.tf", "")
          .save(out.path(), tfpp_test::accepting_all());
    };
    save(R"(["a", "b"])", "a");
    BOOST_TEST(save(R"(["a", "b"])", "b").moves.empty());
    BOOST_TEST(says(save(R"(["a"])", "b").moves["app"].text(), {"terraform_data.x[*]"}));
    BOOST_TEST(save(R"(["a"])", "b").moves.empty());
  }
}

BOOST_AUTO_TEST_CASE(a_root_is_told_that_a_list_gives_its_addresses_to_other_objects) {
  const auto with = [](const char* list) { return Project().file("old/d.json", list); };
  const Files own{{"in/old/main.tf",
                   "locals { n = jsondecode(file(\"d.json\")) }\n"
                   "resource a_b c {\ncount = length(local.n)\nname = local.n[count.index]\n}"}};
  BOOST_TEST(says(warnings_between(own, with(R"(["a", "b"])"), with(R"(["z", "a", "b"])")),
                  {"root old may lose a_b.c[0]"}));
  BOOST_TEST(warnings_between(own, with(R"(["a", "b"])"), with(R"(["a", "b", "z"])")) == "");
}

BOOST_AUTO_TEST_CASE(a_root_in_files_that_only_opentofu_reads_is_not_passed_over) {
  BOOST_TEST(says(
      warnings_between({{"in/old/main.tofu", calling("../m")}},
                       Project().add(module_with("m", "x")), Project().add(module_with("m", "y"))),
      {"root old may lose", "main.tofu"}));
}

BOOST_AUTO_TEST_CASE(a_module_with_a_backend_counts_as_a_root) {
  const auto with = [](const char* state, const char* name) {
    const std::string backend = "terraform {\nbackend local { path = \"../s\" }\n}";
    return Project().add(Root("app").backend("local", {{"path", state}}),
                         module_with("boot", name).file("backend.tf", backend));
  };
  const Folder out;
  BOOST_TEST(warnings_of(with("own", "x"), out) == "");
  BOOST_TEST(says(warnings_of(with("own", "y"), out), {"root boot may lose terraform_data.x"}));
  BOOST_TEST(says(warnings_of(with("../s", "y"), out), {"boot", "have the same state"}));
}

BOOST_AUTO_TEST_CASE(the_backend_file_of_a_root_is_not_blamed_on_a_generated_one) {
  const Folder out;
  const Project project = Project().add(Root("app").backend("local", {}));
  out.write({{"old/main.tf", "terraform {\nbackend local {}\n}\nresource a_b c {}"}});
  for (const std::string path : {"one", "two"}) {
    out.write({{"old/prod.tfbackend", "path = \"" + path + '"'}});
    BOOST_TEST(project.save(out.path(), tfpp_test::accepting_all()).moves.empty());
  }
}

BOOST_AUTO_TEST_CASE(a_module_with_a_backend_is_reported_when_it_stops_being_a_root) {
  const auto boot = [](const char* path) {
    return module_with(path, "x").file("backend.tf",
                                       "terraform {\nbackend local { path = \"../s\" }\n}");
  };
  const Project first = Project().add(boot("m"));
  for (const Project& second : {Project().add(boot("n")), Project().file("README.md", ""),
                                Project().add(module_with("m", "x"))}) {
    const Folder out;
    first.save(out.path() / "in");
    BOOST_TEST(says(warnings_of(second, out), {"root m ", "state"}));
    BOOST_TEST(warnings_of(second, out) == "");
  }
  const Folder out;
  out.write({{"s", "{}"}});
  const Project both = Project(first).add(Root("app").add(Resource("a_b", "c")));
  for (int i = 0; i < 3; ++i)
    BOOST_TEST(both.save(out.path(), tfpp_test::accepting_all()).moves.empty());
}

BOOST_AUTO_TEST_CASE(a_module_that_has_had_a_state_stays_a_root_in_a_checkout_without_it) {
  const Folder out;
  out.write({{"in/m/terraform.tfstate", "{}"}});
  Project().add(module_with("m", "x")).save(out.path() / "in");
  std::filesystem::remove(out.path() / "in/m/terraform.tfstate");
  BOOST_TEST(says(warnings_of(Project().add(module_with("m", "y")), out),
                  {"root m may lose terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(a_reader_is_told_that_two_roots_swap_their_states) {
  const Folder out;
  const auto save = [&](const char* blue, const char* green) {
    const auto root = [](const char* path, const char* state, const char* keys) {
      return Root(path).backend("local", {{"path", state}}).add(Output("z").value(expr(keys)));
    };
    return Project()
        .add(readers()[0], root("blue", blue, "[1, 2]"), root("green", green, "[1]"))
        .save(out.path(), tfpp_test::accepting_all());
  };
  save("../live", "../next");
  BOOST_TEST(says(save("../next", "../live").moves["app"].text(), {"terraform_data.x[*]"}));
}

BOOST_AUTO_TEST_CASE(a_reader_of_ids_is_told_that_their_objects_may_be_replaced) {
  const auto is_told = [](const std::string& type, const std::string& body) {
    const Folder out;
    const auto said_of = [&](const std::string& value) {
      const Root net = Root("net").file(
          "main.tf", "locals { v = " + value +
                         " }\nresource terraform_data t { input = local.v }\nresource " + type +
                         " r {\n" + body + "\n}\noutput z { value = [" + type + ".r.id] }");
      return Project()
          .add(readers()[0], net)
          .save(out.path(), tfpp_test::accepting_all())
          .moves["app"]
          .text();
    };
    said_of("1");
    return !said_of("2").empty();
  };
  BOOST_TEST(is_told("terraform_data", "triggers_replace = local.v"));
  BOOST_TEST(is_told("terraform_data", "lifecycle { replace_triggered_by = [terraform_data.t] }"));
  BOOST_TEST(is_told("a_b", "name = local.v"));
  BOOST_TEST(!is_told("terraform_data", "input = local.v"));
  BOOST_TEST(!is_told("a_b", "name = 1"));
}

BOOST_AUTO_TEST_CASE(a_root_with_a_state_is_reported_once_when_another_starts_to_call_it) {
  const Root caller = Root("prod").add(Module("a").source("../a"));
  const Folder out;
  Project().add(Root("a").add(Resource("terraform_data", "x"))).save(out.path());
  out.write({{"a/terraform.tfstate", "{}"}});
  const Project next = Project().add(caller, module_with("a", "x"));
  BOOST_TEST(says(next.save(out.path(), tfpp_test::accepting_all()).text(),
                  {"the root a is now called as a module"}));
  BOOST_TEST(next.save(out.path()).warnings.empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hand_written_roots_tests
