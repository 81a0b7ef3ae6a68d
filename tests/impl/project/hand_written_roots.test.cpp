// SPDX-License-Identifier: BSL-1.0
#include "support/folder_contents.hpp"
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

std::string warnings_of(const Project& project, const Folder& out) {
  std::string text;
  for (const std::string& warning : project.save(out.path() / "in").warnings) text += warning;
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
           {{"in/old/main.tf", calling("../../w")}, {"w/main.tf", calling("../in/m")}},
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
      BOOST_TEST(warnings_between(own, first, harmless) == "");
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
      {R"(jsondecode(file("../d.json")))",
       [](const std::string& list) { return Project().file("d.json", list); }},
      {"data.terraform_remote_state.a.outputs.n", [](const std::string& list) {
         return Project().add(Root("a").add(Output("n").value(expr(list))));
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
                  {"root old may lose its state"}));
}

BOOST_AUTO_TEST_CASE(a_link_to_a_generated_file_shows_each_version) {
  const Folder out;
  out.write({{"in/old/main.tf", "resource a_b c {}"}});
  Project().add(module_with("m", "x")).save(out.path() / "in");
  std::filesystem::create_symlink("../m/main.tf.json", out.path() / "in/old/common.tf.json");
  BOOST_TEST(says(warnings_of(Project().add(module_with("m", "y")), out),
                  {"root old may lose terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(a_root_is_told_that_the_project_takes_over_its_module) {
  for (const char* left : {"in/elsewhere.txt", "in/m/README.md", "in/m/variables.tf"}) {
    const Folder out;
    out.write({{"in/old/main.tf", calling("../m")}, {left, "variable v { default = 1 }"}});
    const Project project = Project().add(module_with("m", "x"));
    BOOST_TEST(says(warnings_of(project, out), {"root old may lose"}), left);
    BOOST_TEST(warnings_of(project, out) == "");
  }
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
           {"root old may lose objects that a dropped moved"}));
}

BOOST_AUTO_TEST_CASE(a_root_that_the_project_only_copies_is_compared_too) {
  const Folder out;
  out.write(
      {{"src/main.tf", calling("../m") + "\nterraform {\nbackend local { path = \"../s\" }\n}"}});
  const auto save = [&](const char* state, const char* name) {
    return Project()
        .add(Root("app").backend("local", {{"path", state}}), module_with("m", name))
        .copy("boot", out.path() / "src")
        .save(out.path() / "in", {.moves = MoveHistory{}});
  };
  save("own", "x");
  BOOST_TEST(save("own", "x").text().starts_with("0 written"));
  BOOST_TEST(says(save("own", "y").text(), {"root boot may lose module.m.terraform_data.x"}));
  BOOST_TEST(says(save("../s", "y").text(), {"boot (hand-written) have the same state"}));
}

BOOST_AUTO_TEST_CASE(a_root_that_the_project_takes_over_is_reported_whatever_stays) {
  for (const Files& own : std::vector<Files>{
           {{"a/dns.tf", "resource a_b stays {}"}},
           {{"a/main.tf", "resource terraform_data x {}"}},
           {{"a/.terraform.lock.hcl", ""}},
           {{"a/variables.tf", "variable v {}"}},
           {{"a/variables.tf", "variable v {}"}, {"a/terraform.tfstate", "{}"}},
           {{"a/backend.tf", "terraform {\nbackend local { path = \"../s\" }\n}"}}}) {
    const Folder out;
    out.write(own);
    const Project project = Project().add(Root("a").add(Resource("terraform_data", "x")));
    BOOST_TEST(says(project.save(out.path(), {.moves = MoveHistory{}}).text(), {"get no moves"}));
    std::filesystem::remove(out.path() / "a/main.tf");
    BOOST_TEST(project.save(out.path(), {.moves = MoveHistory{}}).moves.empty());
  }
}

BOOST_AUTO_TEST_CASE(a_change_that_a_root_passes_on_to_a_generated_one_is_reported) {
  const auto with = [](const char* keys, const char* other) {
    return Project().add(
        Root("app").file("main.tf", "data terraform_remote_state n { backend = \"local\" }"),
        LocalModule("m").add(Output("z").value(expr(keys)), Output("y").value(other)));
  };
  const Files own{{"in/net/main.tf", calling("../m") + "\noutput z { value = module.m.z }"}};
  BOOST_TEST(says(warnings_between(own, with("[1, 2]", "a"), with("[1]", "a")),
                  {"the outputs z of the hand-written root net"}));
  const Project same = with("[1]", "a");
  const Files only_outputs{{"in/net/main.tf", R"(output z { value = file("../d.txt") })"}};
  BOOST_TEST(says(warnings_between(only_outputs, Project(same).file("d.txt", "a"),
                                   Project(same).file("d.txt", "b")),
                  {"the outputs z of the hand-written root net"}));
  BOOST_TEST(warnings_between(own, same, Project(same).file("README.md", "new")) == "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hand_written_roots_tests
