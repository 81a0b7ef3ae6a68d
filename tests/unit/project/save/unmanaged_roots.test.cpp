// SPDX-License-Identifier: BSL-1.0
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

BOOST_AUTO_TEST_CASE(a_link_to_a_generated_file_shows_each_version,
                     *tfpp_test::needs_posix("symbolic links")) {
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
      return Project().add(reader, Root("other"), m).save(out.path(), {.moves = MoveHistory{}});
    };
    save(R"(["a", "b"])", "a");
    BOOST_TEST(save(R"(["a", "b"])", "b").moves.empty());
    BOOST_TEST(says(save(R"(["a"])", "b").moves["app"].text(), {"terraform_data.x[*]"}));
    BOOST_TEST(save(R"(["a"])", "b").moves.empty());
  }
}

BOOST_AUTO_TEST_CASE(an_output_that_is_edited_by_hand_is_reported_to_its_generated_readers) {
  for (const Root& reader : readers()) {
    const Folder out;
    const Project project = Project().add(reader, Root("other"));
    const auto save = [&](const std::string& text) {
      out.write({{"net/main.tf", text}});
      return project.save(out.path(), {.moves = MoveHistory{}}).moves["app"].text();
    };
    save(R"(output z { value = ["a", "b"] })");
    BOOST_TEST(save("output z { value = [\"a\", \"b\"] }\nresource a_b c {}") == "");
    out.write({{"net/main.tf", R"(output z { value = ["a"] })"}});
    BOOST_TEST(!project.is_current(out.path(), {.moves = MoveHistory{}}));
    BOOST_TEST(says(save(R"(output z { value = ["a"] })"), {"terraform_data.x", "root's output"}));
    BOOST_TEST(save(R"(output z { value = ["a"] })") == "");
  }
}

BOOST_AUTO_TEST_CASE(a_root_is_told_that_a_list_gives_its_addresses_to_other_objects) {
  const auto with = [](const char* list) { return Project().file("d.json", list); };
  const Files own{{"in/old/main.tf",
                   "locals { n = jsondecode(file(\"../d.json\")) }\n"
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
    BOOST_TEST(project.save(out.path(), {.moves = MoveHistory{}}).moves.empty());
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
    BOOST_TEST(says(warnings_of(second, out), {"root m ", "its state"}));
    BOOST_TEST(warnings_of(second, out) == "");
  }
  const Folder out;
  out.write({{"s", "{}"}});
  const Project both = Project(first).add(Root("app").add(Resource("a_b", "c")));
  for (int i = 0; i < 3; ++i)
    BOOST_TEST(both.save(out.path(), {.moves = MoveHistory{}}).moves.empty());
}

BOOST_AUTO_TEST_CASE(a_module_that_has_had_a_state_stays_a_root_in_a_checkout_without_it) {
  const Folder out;
  out.write({{"in/m/terraform.tfstate", "{}"}});
  Project().add(module_with("m", "x")).save(out.path() / "in");
  std::filesystem::remove(out.path() / "in/m/terraform.tfstate");
  BOOST_TEST(says(warnings_of(Project().add(module_with("m", "y")), out),
                  {"root m may lose terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(a_root_that_was_deleted_is_reported_once_when_the_project_takes_its_state) {
  for (const char* path : {"app", "envs/app"}) {
    const Folder out;
    out.write(
        {{"app/main.tf", "terraform {\nbackend gcs { bucket = \"b\" }\n}\nresource a_b c {}"}});
    const Project others = Project().add(Root("net").add(Resource("a_b", "n")));
    others.save(out.path());
    std::filesystem::remove_all(out.path() / "app");
    BOOST_TEST(others.save(out.path(), {.moves = MoveHistory{}}).moves.empty());
    const Project all = Project(others).add(Root(path).backend("gcs", {{"bucket", "b"}}));
    BOOST_TEST(says(all.save(out.path(), {.moves = MoveHistory{}}).text(),
                    {"the state of a hand-written root"}));
    BOOST_TEST(all.save(out.path(), {.moves = MoveHistory{}}).text().starts_with("0 written"));
  }
}

BOOST_AUTO_TEST_CASE(a_reader_is_told_that_two_roots_swap_their_states) {
  const Folder out;
  const auto save = [&](const char* blue, const char* green) {
    const auto root = [](const char* path, const char* state, const char* keys) {
      return Root(path).backend("local", {{"path", state}}).add(Output("z").value(expr(keys)));
    };
    return Project()
        .add(readers()[0], root("blue", blue, "[1, 2]"), root("green", green, "[1]"))
        .save(out.path(), {.moves = MoveHistory{}});
  };
  save("../live", "../next");
  BOOST_TEST(says(save("../next", "../live").moves["app"].text(), {"terraform_data.x[*]"}));
}

BOOST_AUTO_TEST_CASE(a_reader_of_ids_is_told_that_their_objects_may_be_replaced) {
  const auto is_told = [](const std::string& type, const std::string& body) {
    const Folder out;
    const auto said_of = [&](const std::string& value) {
      out.write({{"net/main.tf",
                  "locals { v = " + value +
                      " }\nresource terraform_data t { input = local.v }\nresource " + type +
                      " r {\n" + body + "\n}\noutput z { value = [" + type + ".r.id] }"}});
      return Project()
          .add(readers()[0])
          .save(out.path(), {.moves = MoveHistory{}})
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

BOOST_AUTO_TEST_CASE(the_values_of_a_root_that_is_read_may_be_missing_but_not_changed) {
  const Project project = Project().add(readers()[0]);
  const ProjectOptions options{.moves = MoveHistory{}};
  for (const std::string file : {"net/terraform.tfvars", "net/prod.tfvars"}) {
    const Folder out;
    out.write({{"net/main.tf",
                "variable k { default = [] }\nvariable p { sensitive = true }\n"
                "output z { value = concat(var.k, nonsensitive(keys(var.p))) }"},
               {file, "k = [\"a\", \"b\"]\np = { u = \"old\" }"}});
    project.save(out.path(), options);
    std::filesystem::remove(out.path() / file);
    BOOST_TEST(project.is_current(out.path(), options));
    out.write({{file, "k = [\"a\", \"b\"]\np = { u = \"new\" }"}});
    BOOST_TEST(project.is_current(out.path(), options));
    out.write({{file, "k = [\"a\"]\np = { u = \"new\" }"}});
    BOOST_TEST(
        says(project.save(out.path(), options).text(), {"terraform_data.x cannot be compared"}));
  }
}

BOOST_AUTO_TEST_CASE(a_root_is_told_once_of_an_edit_by_hand_to_something_that_it_uses) {
  const Project project = Project().add(
      Root("net").file("main.tf",
                       "variable k { default = [] }\noutput z { value = concat(var.k, "
                       "jsondecode(file(\"k.json\"))) }"),
      LocalModule("m").add(
          Output("z").value(expr(R"(jsondecode(file("${path.module}/k.json")))"))));
  const ProjectOptions options{.moves = MoveHistory{}};
  const Files start{{"net/k.json", "[1]"},
                    {"m/k.json", "[2]"},
                    {"net/terraform.tfvars", "k = [3]"},
                    {"net/prod.tfvars", "k = [4]"},
                    {"old/main.tf",
                     calling("../m") + "\ndata terraform_remote_state n { backend = \"local\" }\n" +
                         "resource a_b other {}\nresource a_b x { for_each = "
                         "toset(concat(module.m.z, data.terraform_remote_state.n.outputs.z)) }"}};
  for (const Files& edit : std::vector<Files>{{{"net/k.json", "[]"}},
                                              {{"m/k.json", "[]"}},
                                              {{"net/terraform.tfvars", "k = []"}},
                                              {{"net/prod.tfvars", "k = []"}},
                                              {{"net/new.auto.tfvars", "k = []"}}}) {
    for (const ProjectOptions& next : {options, ProjectOptions()}) {
      BOOST_TEST_INFO_SCOPE(edit.begin()->first);
      const Folder out;
      out.write(start);
      project.save(out.path(), options);
      BOOST_TEST(project.is_current(out.path(), next));
      out.write(edit);
      BOOST_TEST(says(project.is_current(out.path(), next).message(), {"root old may lose a_b.x"}));
      BOOST_TEST(says(project.save(out.path(), next).text(), {"root old may lose a_b.x: "}));
      BOOST_TEST(project.save(out.path(), next).warnings.empty());
    }
  }
}

BOOST_AUTO_TEST_CASE(blocks_that_come_and_go_in_a_root_by_hand_need_no_save) {
  const Folder out;
  const Project project = Project().add(Root("app").add(Resource("a_b", "c")));
  out.write({{"old/main.tf", "resource a_b one {}\nresource a_b two { v = 1 }"}});
  project.save(out.path(), {.moves = MoveHistory{}});
  out.write({{"old/main.tf", "resource a_b new {}\nresource a_b two { v = 2 }"}});
  BOOST_TEST(project.is_current(out.path(), {.moves = MoveHistory{}}));
  BOOST_TEST(says(project.save(out.path(), {.moves = MoveHistory{}}).text(),
                  {"root old may lose a_b.one:"}));
  out.write(
      {{"old/main.tf",
        "resource a_b last {}\nresource a_b two {}\nmoved {\nfrom = a_b.new\nto = a_b.last\n}"}});
  BOOST_TEST(project.save(out.path(), {.moves = MoveHistory{}}).warnings.empty());
}

BOOST_AUTO_TEST_CASE(a_reader_of_a_sensitive_output_stays_current_but_gets_a_warning) {
  const ProjectOptions options{.moves = MoveHistory{}};
  const Root net = Root("net").file(
      "main.tf", "variable s { sensitive = true }\noutput z {\nvalue = var.s\nsensitive = true\n}");
  for (const std::string file : {"net/terraform.tfvars", "net/prod.tfvars"}) {
    Root app("app");
    app.add(Resource("a_b", "c").for_each(fn::toset(app.read(net).attr("z").attr("users"))));
    const Project project = Project().add(net, app);
    const Folder out;
    out.write({{file, R"(s = { users = ["ann"], password = "old" })"}});
    project.save(out.path(), options);
    std::filesystem::remove(out.path() / file);
    BOOST_TEST(project.is_current(out.path(), options));
    out.write({{file, R"(s = { users = ["ann"], password = "new" })"}});
    BOOST_TEST(project.is_current(out.path(), options));
    out.write({{file, R"(s = { users = ["bob"], password = "new" })"}});
    BOOST_TEST(says(project.save(out.path(), options).text(), {"no save can tell", "a_b.c"}));
  }
}

BOOST_AUTO_TEST_CASE(a_new_block_whose_instances_can_change_is_not_current_until_it_is_recorded) {
  const ProjectOptions options{.moves = MoveHistory{}};
  const Project modules = Project().add(module_with("m", "x"));
  for (const Project& project : {modules, Project(modules).add(Root("app"))}) {
    for (const std::string& block :
         {calling("../m"), std::string("resource a_b c { count = length(file(\"../k\")) }")}) {
      const Folder out;
      project.save(out.path(), options);
      out.write({{"old/main.tf", block}});
      BOOST_TEST(
          says(project.is_current(out.path(), options).message(), {"out of date", " in old"}));
      project.save(out.path(), options);
      BOOST_TEST(project.is_current(out.path(), options));
    }
  }
}

BOOST_AUTO_TEST_CASE(a_root_with_a_state_is_reported_once_when_another_starts_to_call_it) {
  const Root caller = Root("prod").add(Module("a").source("../a"));
  for (const bool is_generated : {true, false}) {
    const Folder out;
    if (!is_generated) out.write({{"a/main.tf", "resource terraform_data x {}"}});
    Project()
        .add(Root(is_generated ? "a" : "b").add(Resource("terraform_data", "x")))
        .save(out.path(), {.moves = MoveHistory{}});
    out.write({{"a/terraform.tfstate", "{}"}});
    Project next = Project().add(caller);
    if (is_generated) next.add(module_with("a", "x"));
    BOOST_TEST(says(next.save(out.path(), {.moves = MoveHistory{}}).text(),
                    {"the root a is now called as a module"}));
    BOOST_TEST(next.save(out.path(), {.moves = MoveHistory{}}).warnings.empty());
  }
}

BOOST_AUTO_TEST_CASE(a_root_with_a_new_state_or_a_new_folder_is_reported_once) {
  const Folder out;
  const auto said = [&] {
    return Project().add(Root("app")).save(out.path(), {.moves = MoveHistory{}}).text();
  };
  out.write({{"old/main.tf", calling("../m") + "\nterraform {\nbackend local {}\n}"},
             {"old/p.tfbackend", "path = \"1\""},
             {"m/main.tf", "resource a_b x {}"}});
  said();
  out.write({{"old/p.tfbackend", "path = \"2\""}});
  BOOST_TEST(says(said(), {"root old may lose its state with p.tfbackend"}));
  std::filesystem::rename(out.path() / "old", out.path() / "new");
  out.write({{"m/main.tf", "resource a_b y {}"}});
  BOOST_TEST(says(said(), {"root old is gone"}));
  BOOST_TEST(said().starts_with("0 written"));
}

BOOST_AUTO_TEST_CASE(a_root_that_is_deleted_is_reported_once) {
  const Project project = Project().add(Root("app"));
  const Folder out;
  out.write({{"in/old/main.tf", "resource a_b c {}"}});
  project.save(out.path() / "in", {.moves = MoveHistory{}});
  std::filesystem::remove_all(out.path() / "in/old");
  BOOST_TEST(says(warnings_of(project, out), {"root old is gone", "left behind"}));
  BOOST_TEST(warnings_of(project, out) == "");
}

BOOST_AUTO_TEST_CASE(a_module_that_turns_out_to_have_a_state_is_reported_once) {
  for (const bool is_generated : {true, false}) {
    Project project = Project().add(Root("app").file("main.tf", calling("../m")));
    const Folder out;
    if (is_generated) project.add(module_with("m", "x"));
    if (!is_generated) out.write({{"in/m/main.tf", "resource terraform_data x {}"}});
    project.save(out.path() / "in", {.moves = MoveHistory{}});
    out.write({{"in/m/terraform.tfstate", "{}"}});
    BOOST_TEST(says(warnings_of(project, out), {"the module m now has a state", "cannot tell"}));
    BOOST_TEST(warnings_of(project, out) == "");
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hand_written_roots_tests
