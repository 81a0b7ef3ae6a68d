// SPDX-License-Identifier: BSL-1.0
// A project that is laid over its folder, and law S5: it has the verdicts of that folder after the
// save.
#include "support/answers.hpp"
#include "support/folder_contents.hpp"
#include "support/hostile_text.hpp"
#include "support/written.hpp"
#include <tfpp/impl/tools/projects/save/manifest.hpp>
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <array>
#include <cstddef>
#include <filesystem>
#include <initializer_list>
#include <set>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

namespace project_hand_written_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::Files;
using tfpp_test::rejects;
using tfpp_test::says;

ProjectOptions strict() { return tfpp_test::accepting_moves(); }

Document hcl(const std::string& text) { return *load(text, {.name = "main.tf"}); }

std::string call_of(const std::string& source) {
  return "module m { source = \"" + source + "\" }\n";
}

/// A repository whose folder `out` has a project.
struct Repository {
  Repository() = default;
  explicit Repository(std::initializer_list<Files::value_type> files) { write(files); }

  void write(const Files& files) const {
    for (const auto& [path, text] : files)
      top.write(
          {{(std::filesystem::path("out") / path).lexically_normal().generic_string(), text}});
  }

  /// Returns a project that generates `gen.tf` in the root `app`.
  [[nodiscard]] Project with(const std::string& text) const {
    return Project().laid_over(out).add(Root("app").file("gen.tf", hcl(text)));
  }

  [[nodiscard]] std::string manifest() const {
    return tfpp_test::read_file(out / ".tfpp-manifest.json");
  }

  /// Saves, and returns all that the report says besides the files.
  [[nodiscard]] std::string doubts_of(const Project& project) const {
    const SaveReport report = project.save(out, strict());
    const std::string text = SaveReport{.moves = report.moves, .warnings = report.warnings}.text();
    return text.substr(0, text.rfind("0 written"));
  }

  tfpp_test::ScratchDirectory top{};
  std::filesystem::path out = top.path() / "out";
};

std::multiset<std::string> findings_in(const Diagnostics& found) {
  std::multiset<std::string> out;
  for (const Diagnostic& one : found.with_notes())
    out.insert(one.rule + ' ' + one.address + ' ' + one.path);
  return out;
}

BOOST_AUTO_TEST_SUITE(project_hand_written)

BOOST_AUTO_TEST_CASE(checks_plans_and_predicates_see_the_other_files) {
  const Repository repo{
      {"app/hand.tf",
       "variable env {}\nresource t_db by_hand { name = var.env }\n" + call_of("../../shared")},
      {"app/terraform.tfvars", "env = \"prod\""},
      {"app/motd.tftpl", "Hello, ${env}"},
      {"../shared/main.tf", "resource t_key k { text = file(\"${path.module}/key.txt\") }"},
      {"../shared/key.txt", "key"}};
  const std::string text =
      "resource t_web w {\ndb = t_db.by_hand.name\nmotd = templatefile(\"motd.tftpl\", { env = "
      "var.env })\n}";
  const Project project = repo.with(text);
  BOOST_TEST(checks_clean(project));
  BOOST_TEST(checks_clean(project.root("app")));
  BOOST_TEST(has_resource(project, "t_db"));
  BOOST_TEST(has_resource(project, "t_key"));
  const Plan plan = plan_offline(project);
  BOOST_TEST(creates(plan, "t_web.w", with("db", "prod"), with("motd", "Hello, prod")));
  BOOST_TEST(creates(plan, "module.m.t_key.k", with("text", "key")));
  // Without the call, a released program keeps its verdict.
  BOOST_TEST(has_diagnostic(Project().add(project.root("app")), "undeclared-resource"));
  repo.write({{"../shared/main.tf", "output o { value = var.none }"}});
  BOOST_TEST(!has_resource(project, "t_key"));
  BOOST_TEST(check(project)[0].range.file == "../shared/main.tf");
}

BOOST_AUTO_TEST_CASE(a_file_that_the_save_removes_is_not_seen_and_no_check_writes) {
  const Repository repo{{"app/hand.tf", "output o { value = local.old }"}};
  Project()
      .laid_over(repo.out)
      .add(Root("app").file("old.tf", hcl("locals { old = 1 }")))
      .save(repo.out);
  std::error_code no_links;
  std::filesystem::create_directory_symlink("app", repo.out / "link", no_links);
  const Files before = tfpp_test::files_in(repo.top.path());
  BOOST_TEST(has_diagnostic(repo.with("locals { new = 1 }").file("link/more.txt", "text"),
                            "undeclared-local"));
  BOOST_TEST((tfpp_test::files_in(repo.top.path()) == before));
}

BOOST_AUTO_TEST_CASE(a_directory_that_the_save_removes_is_not_seen) {
  for (const std::string kept :
       {"other/notes.txt", "modules/m/notes.txt", "modules/m/.terraform/a"}) {
    const Repository repo{{"app/hand.tf", call_of("../modules/m")}, {kept, ""}};
    const Project project = repo.with("output o { value = 1 }");
    Project(project).add(LocalModule("modules/m").add(Output("o").value(1))).save(repo.out);
    const Diagnostics found = check(project);
    const bool has_plan = plan_offline(project).at("app").ok;
    project.save(repo.out, tfpp_test::accepting_all());
    const LoadedDirectory saved = load_directory(repo.out / "app");
    BOOST_TEST(exists(repo.out / "modules") == kept.starts_with("modules"));
    BOOST_TEST((findings_in(found) == findings_in(check(saved))), kept << found);
    BOOST_TEST(has_plan == plan_offline(saved).ok, kept);
  }
}

BOOST_AUTO_TEST_CASE(a_project_has_the_verdicts_of_its_saved_roots, *tfpp_test::random_test()) {
  const std::vector<std::pair<std::string, std::string>> files = {
      {"app/a.tf", "variable size { default = 1 }\nlocals { name = \"web\" }"},
      {"app/b.tf", "resource t_a r {\ncount = var.size\nname = local.name\n}"},
      {"app/c.tf", "module m {\nsource = \"../modules/m\"\nname = \"x\"\n}"},
      {"app/d.tf",
       "resource t_a data {\ninput = jsondecode(file(\"../data/d.json\"))\nall = "
       "fileset(\"../data\", \"*\")\n}"},
      {"app/e.tf", "resource t_a place { input = path.cwd }"},
      {"app/terraform.tfvars", "size = 2"},
      {"modules/m/main.tf",
       "variable name {}\nmodule n { source = \"../n\" }\nresource t_b r { name = var.name }"},
      {"modules/n/main.tf", "resource t_c r { text = file(\"${path.module}/t.txt\") }"},
      {"modules/n/t.txt", "text"},
      {"data/d.json", "[1]"}};
  tfpp_test::Random random(8602);
  std::size_t planned = 0;
  for (std::size_t round = 0; round < 12 * tfpp_test::test_rounds(); ++round) {
    const Repository repo;
    const auto rest = Root("app").file("rest.tf", hcl("output o { value = 1 }"));
    Project earlier = Project().laid_over(repo.out).add(rest);
    Project project = earlier;
    // A file is hand-written, generated, changed by this save, or removed by it.
    for (const auto& [path, text] : files) {
      const int kind = random.between(0, 20);
      if (kind < 10) repo.write({{path, text}});
      if (kind >= 10 && kind < 20) project.file(path, text);
      if (kind >= 15) earlier.file(path, kind == 20 ? text : "");
    }
    earlier.save(repo.out);
    const Diagnostics found = check(project);
    const Plan plan = plan_offline(project).at("app");
    const bool has_deepest = has_resource(project, "t_c").passed();
    project.save(repo.out, tfpp_test::accepting_all());
    const LoadedDirectory saved = load_directory(repo.out / "app");
    const Plan expected = plan_offline(saved);
    BOOST_TEST(plan.ok == expected.ok, plan.diagnostics << expected.diagnostics);
    if (!expected.ok) continue;
    ++planned;
    BOOST_TEST(plan.json.json() == expected.json.json());
    // A generated module that nothing calls is checked and tested by itself.
    if (!saved->find("module.m")) continue;
    BOOST_TEST((findings_in(found) == findings_in(check(saved))), found);
    BOOST_TEST(has_deepest == has_resource(saved, "t_c").passed());
  }
  BOOST_TEST(planned >= 4 * tfpp_test::test_rounds());
}

BOOST_AUTO_TEST_CASE(a_root_that_calls_a_generated_module_is_covered) {
  const Repository repo{{"prod/main.tf", call_of("../wrapper")},
                        {"wrapper/main.tf", call_of("../m")}};
  const auto version = [&](const std::string& text) {
    return Project().laid_over(repo.out).add(LocalModule("m").file("main.tf", hcl(text)));
  };
  BOOST_TEST(has_diagnostic(version("variable needed {}"), "missing-module-argument"));
  BOOST_TEST(
      creates(plan_offline(version("resource t_db a {}")).at("prod"), "module.m.module.m.t_db.a"));
  BOOST_TEST(repo.doubts_of(version("resource t_db a {}")) == "");
  BOOST_TEST(
      rejects([&] { return version("resource t_db b {}").save(repo.out); },
              {"prod:module.m.module.m.t_db.a -> ", R"(add Moved("t_db.a", "t_db.b") to m)"}));
  BOOST_TEST(
      repo.doubts_of(version("resource t_db b {}\nmoved {\nfrom = t_db.a\nto = t_db.b\n}")) == "");
}

BOOST_AUTO_TEST_CASE(of_another_root_only_the_backend_counts) {
  const std::string backend =
      "terraform {\nbackend s3 {\nbucket = \"b\"\nkey = \"k\"\nregion = \"r\"\n}\n}\n";
  const std::string text = backend + "variable n { default = 1 }\nresource t_a r { count = var.n }";
  const Repository clean;
  const Repository repo{{"old/main.tf", "resource t_a r {"},
                        {"old/prod.tfvars", "n = 3"},
                        {"other/main.tf", "resource t_a r { count = var.none }"}};
  BOOST_TEST(checks_clean(repo.with(text)));
  BOOST_TEST(plan_offline(repo.with(text)).size() == 1U);
  BOOST_TEST(repo.doubts_of(repo.with(text)) == "");
  BOOST_TEST(clean.doubts_of(clean.with(text)) == "");
  BOOST_TEST(repo.manifest() == clean.manifest());
  repo.write({{"other/backend.tf", backend}});
  BOOST_TEST(says(repo.doubts_of(repo.with(text)), {"app", "other", "the same state"}));
}

BOOST_AUTO_TEST_CASE(an_edit_of_a_hand_written_file_needs_no_save) {
  const Repository repo{
      {"app/hand.tf", "variable users {}\nresource t_a old { count = 2 }\n" + call_of("../m")},
      {"app/terraform.tfvars", R"(users = ["a", "b"])"},
      {"app/terraform.tfstate", "{}"},
      {"app/.terraform.lock.hcl", ""},
      {"m/main.tf", "resource t_a inner {}"}};
  const std::string text = "resource t_user u { for_each = toset(var.users) }\n";
  BOOST_TEST(repo.doubts_of(repo.with(text)) == "");
  const std::string manifest = repo.manifest();
  repo.write({{"app/hand.tf",
               "variable users {}\nresource t_a new { count = 3 }\nterraform {\nbackend local { "
               "path = \"other\" }\n}"},
              {"app/terraform.tfvars", R"(users = ["a"])"}});
  BOOST_TEST(repo.with(text).is_current(repo.out, strict()));
  BOOST_TEST(repo.doubts_of(repo.with(text)) == "");
  BOOST_TEST(repo.manifest() == manifest);
  BOOST_TEST(repo.doubts_of(repo.with(text + "output o { value = 1 }")).find("t_") ==
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_first_generated_file_of_a_root_casts_no_doubt_on_its_data_files) {
  const Repository repo{
      {"app/hand.tf",
       "variable env {}\nresource t_a r { for_each = jsondecode(file(\"${var.env}.json\")) }"},
      {"app/dev.json", "{}"}};
  BOOST_TEST(repo.doubts_of(repo.with("output o { value = 1 }")) == "");
}

BOOST_AUTO_TEST_CASE(the_loss_of_a_generated_or_a_hand_written_object_is_refused) {
  const Repository repo{{"app/hand.tf", "resource t_a by_hand { count = local.n }"}};
  BOOST_TEST(repo.doubts_of(repo.with("locals { n = 2 }\nresource t_b own {}")) == "");
  BOOST_TEST(rejects([&] { return repo.with("locals { n = 2 }").save(repo.out, strict()); },
                     {"app:t_b.own"}));
  BOOST_TEST(
      rejects([&] { return repo.with("locals { n = 1 }\nresource t_b own {}").save(repo.out); },
              {"app:t_a.by_hand[1]"}));
}

BOOST_AUTO_TEST_CASE(moving_a_block_into_or_out_of_the_program_is_no_loss_and_no_doubt) {
  const std::vector<std::string> blocks = {
      "terraform {\nbackend local { path = \"a.tfstate\" }\n}\n",
      "variable users { default = [\"a\"] }\n",
      "locals { users = toset(var.users) }\n",
      "provider t { region = \"x\" }\n",
      "resource t_user u { for_each = local.users }\n",
      "resource t_key k { for_each = t_user.u }\n",
      "module remote {\nsource = \"acme/net/aws\"\nusers = t_user.u\n}\n",
      call_of("../m")};
  for (std::size_t moved = 0; moved < blocks.size(); ++moved) {
    for (const bool starts_by_hand : {false, true}) {
      for (const bool are_others_by_hand : {false, true}) {
        const Repository repo{{"m/main.tf", "resource t_a inner {}"}};
        for (const bool is_by_hand : {starts_by_hand, !starts_by_hand}) {
          std::array<std::string, 2> texts{"output a { value = 1 }\n", "output b { value = 1 }\n"};
          for (std::size_t i = 0; i < blocks.size(); ++i)
            texts.at((i == moved ? is_by_hand : are_others_by_hand) ? 1 : 0) += blocks[i];
          repo.write({{"app/hand.tf", texts[1]}});
          BOOST_TEST(repo.doubts_of(repo.with(texts[0])) == "",
                     blocks[moved] << starts_by_hand << are_others_by_hand
                                   << repo.with(texts[0]).is_current(repo.out));
          BOOST_TEST(tfpp_test::read_file(repo.out / "app/hand.tf") == texts[1]);
        }
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(such_a_move_hides_no_loss_and_no_rename) {
  const Repository repo{{"app/hand.tf", "output o { value = t_b.old.id }"}};
  BOOST_TEST(
      repo.doubts_of(repo.with("resource t_a a {}\nresource t_b old {}\nresource t_c c {}")) == "");
  repo.write({{"app/hand.tf", "output o { value = t_b.new.id }\nresource t_a a {}"}});
  BOOST_TEST(rejects([&] { return repo.with("resource t_b new {}").save(repo.out, strict()); },
                     {"lose them:\n  app:t_c.c"}));
  BOOST_TEST(repo.doubts_of(repo.with("resource t_b new {}\nresource t_c c {}")) ==
             "moves in app:\nt_b.old -> t_b.new (same content)\n");
}

BOOST_AUTO_TEST_CASE(a_reader_gets_a_hand_written_backend) {
  const Repository repo{
      {"net/backend.tf",
       "terraform {\nbackend local { path = \"net.state\" }\n}\noutput id { value = 1 }"}};
  const Root net = Root("net").add(Output("other").value(2));
  Root app("app");
  app.add(Output("id").value(app.read(net).attr("id")));
  const Project project = Project().laid_over(repo.out).add(net, app);
  BOOST_TEST(checks_clean(project));
  BOOST_TEST(
      says(to_json(project.documents().at("app/remote_state.tf.json")), {"../net/net.state"}));
}

BOOST_AUTO_TEST_CASE(an_edit_of_a_generated_file_is_shown_and_passes_once_the_program_follows) {
  const auto call = [](const std::string& version) {
    return "module net {\nsource = \"acme/net/aws\"\nversion = \"" + version + "\"\n}\n";
  };
  const Repository repo;
  repo.with(call("1.0.0")).save(repo.out, strict());
  repo.write({{"app/gen.tf", call("1.1.0")}});
  BOOST_TEST(rejects([&] { return repo.with(call("1.0.0")).save(repo.out, strict()); },
                     {"~ module.net", R"(~ version: "1.0.0" -> "1.1.0")"}));
  BOOST_TEST(repo.with(call("1.1.0")).save(repo.out, strict()).edited.empty());
  BOOST_TEST(repo.with(call("1.1.0")).is_current(repo.out, strict()));
  repo.write({{"app/gen.tf", "# Keep this version.\n" + call("1.1.0")}});
  BOOST_TEST(rejects([&] { return repo.with(call("1.1.0")).save(repo.out, strict()); },
                     {"Keep this version"}));
}

BOOST_AUTO_TEST_CASE(a_module_that_is_called_by_its_path_is_not_checked_as_a_root) {
  const auto module = LocalModule("m").file(
      "main.tf", hcl("resource t_a r { text = file(\"./own.txt\") }\n" + call_of("../n")));
  const auto inner =
      LocalModule("n").file("main.tf", hcl("resource t_a r { text = file(\"./own.txt\") }"));
  const Root root = Root("app").file("main.tf", hcl(call_of("../m"))).file("own.txt", "text");
  BOOST_TEST(checks_clean(Project().add(root, module, inner), {.lint = true}));
  BOOST_TEST(has_diagnostic(Project().add(module, inner), "invalid-function-argument"));
  const auto loop = LocalModule("n").file("main.tf", hcl(call_of("../m")));
  BOOST_TEST(has_diagnostic(Project().add(module, loop), "module-cycle"));
}

BOOST_AUTO_TEST_CASE(a_deployed_module_is_protected_in_every_project) {
  const Repository repo{{"prod/terraform.tfstate", "{}"}};
  const auto version = [](const std::string& text) {
    return Project().add(LocalModule("prod").file("main.tf", hcl(text)),
                         Root("staging").file("main.tf", hcl(call_of("../prod"))));
  };
  version("resource t_db a {}").save(repo.out, strict());
  BOOST_TEST(rejects([&] { return version("resource t_db b {}").save(repo.out); },
                     {"prod:t_db.a -> ", R"(add Moved("t_db.a", "t_db.b") to prod)"}));
  BOOST_TEST(
      repo.doubts_of(version("resource t_db b {}\nmoved {\nfrom = t_db.a\nto = t_db.b\n}")) == "");
}

BOOST_AUTO_TEST_CASE(generated_files_without_a_manifest_are_not_current) {
  const Repository repo;
  const Project project = Project().add(Root("app").add(Resource("t_a", "a")));
  BOOST_TEST(repo.doubts_of(project) == "");
  std::filesystem::remove(repo.out / ".tfpp-manifest.json");
  BOOST_TEST(says(project.is_current(repo.out).message(),
                  {"out of date", ".tfpp-manifest.json, which is missing"}));
  BOOST_TEST(says(repo.doubts_of(project), {"there is no earlier version"}));
  BOOST_TEST(project.is_current(repo.out, strict()));
}

BOOST_AUTO_TEST_CASE(one_save_removes_a_root_and_leaves_the_project_current) {
  const Repository repo;
  const auto version = [](const std::vector<std::string>& roots,
                          const std::vector<std::string>& values) {
    Project project;
    for (const std::string& path : roots)
      project.add(Root(path).file(
          "main.tf", hcl("variable teams {}\nresource t_a r { for_each = toset(var.teams) }")));
    for (const std::string& path : values)
      project.file(path + "/terraform.tfvars", "teams = [\"" + path + "\"]");
    return project;
  };
  BOOST_TEST(repo.doubts_of(version({"a", "b"}, {"a", "b"})) == "");
  BOOST_TEST(says(version({"a"}, {"a", "b"}).save(repo.out, {.accepted_losses = {"b"}}).text(),
                  {"the root b is gone, but the project still writes b/terraform.tfvars"}));
  BOOST_TEST(version({"a"}, {"a", "b"}).is_current(repo.out, strict()));
  BOOST_TEST(repo.doubts_of(version({"a"}, {"a", "b"})) == "");
  BOOST_TEST(version({"a"}, {"a"}).save(repo.out, {.accepted_losses = {"b"}}).moves.empty());
  BOOST_TEST(repo.manifest().find("former_roots") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_remote_modules_that_cannot_be_compared_share_a_line) {
  const Repository repo;
  const auto version = [](int input) {
    Project project;
    for (const char* path : {"dev", "prod"})
      project.add(Root(path).add(Module("a").source("acme/a/aws").set("n", input),
                                 Module("b").source("acme/b/aws").set("n", input)));
    return project;
  };
  BOOST_TEST(repo.doubts_of(version(1)) == "");
  const std::string doubts = repo.doubts_of(version(2));
  BOOST_TEST(doubts.starts_with(
                 "dev:module.a, dev:module.b, prod:module.a, prod:module.b cannot be compared: "),
             doubts);
  BOOST_TEST(doubts.find('\n') == doubts.size() - 1, doubts);
}

BOOST_AUTO_TEST_CASE(a_move_into_an_installed_module_needs_a_declared_target) {
  const Repository repo{
      {"app/.terraform/modules/modules.json",
       R"({"Modules": [{"Key": "m", "Source": "acme/m/aws", "Version": "1.0.0", "Dir": ".terraform/modules/m"}]})"},
      {"app/.terraform/modules/m/main.tf",
       "resource t_a one {}\nresource t_a counted { count = 1 }\nresource t_a keyed { for_each = "
       "{} }\n"
       "resource t_a new {}\nmoved {\nfrom = t_a.old\nto = t_a.new\n}"}};
  const auto problem = [&](const std::string& to, const std::string& comment = "") {
    const Diagnostics found = check(repo.with(
        call_of("acme/m/aws") + comment + "moved {\nfrom = t_a.logs\nto = module.m." + to + "\n}"));
    return found.empty() ? std::string() : found[0].rule + ": " + found[0].detail;
  };
  for (const char* right : {"t_a.one", "t_a.counted[0]", "t_a.keyed[\"a\"]", "t_a.old"})
    BOOST_TEST(problem(right) == "");
  BOOST_TEST(
      says(problem("t_a.none"), {"undeclared-move-target: module.m.t_a.none is not declared"}));
  BOOST_TEST(says(problem("t_a.counted"), {"Write module.m.t_a.counted[0]"}));
  BOOST_TEST(says(problem("t_a.keyed[0]"), {"has for_each"}));
  BOOST_TEST(says(problem("t_a.one[0]"), {"Remove the key"}));
  BOOST_TEST(problem("t_a.counted", "# tfpp:ignore undeclared-move-target\n") == "");
}

BOOST_AUTO_TEST_CASE(the_first_save_takes_over_an_original_and_compares_with_it) {
  const std::string original = "resource   t_a old {}\n";
  const std::string manifest = R"({"version": 1, "files": {}, "originals": {"app/gen.tf": ")" +
                               detail::fingerprint(original) + R"(", "later/main.tf": "0"}})";
  const Repository repo{{"app/gen.tf", original}, {".tfpp-manifest.json", manifest}};
  BOOST_TEST(rejects([&] { repo.with("").save(repo.out, strict()); }, {"t_a.old"}));
  BOOST_TEST(says(repo.doubts_of(repo.with("resource t_a new {}")), {"t_a.old -> t_a.new"}));
  // An original that the program does not generate yet stays in the list.
  BOOST_TEST(says(repo.manifest(), {"\"originals\": {\n    \"later/main.tf\": \"0\"\n"}));

  repo.write({{"app/gen.tf", original + "resource t_a b {}"}, {".tfpp-manifest.json", manifest}});
  std::filesystem::remove(repo.out / "app/moved.tf.json");
  BOOST_TEST(rejects([&] { repo.with(original).save(repo.out, strict()); },
                     {"someone else wrote or changed app/gen.tf", "t_a.b"}));
}

BOOST_AUTO_TEST_CASE(the_layout_of_a_type_decides_no_instances) {
  const Repository repo;
  const auto with = [&](const std::string& type) {
    return repo.with("variable a { type = " + type +
                     " }\nresource t_a a { count = length(var.a) }");
  };
  with("set(object({\n  a = optional(string) # A name.\n}))").save(repo.out, strict());
  BOOST_TEST(repo.doubts_of(with("set(object({ a = optional(string) }))")) == "");
  BOOST_TEST(rejects([&] { return with("set(object({}))").save(repo.out); }, {"app:t_a.a[*]"}));
}

BOOST_AUTO_TEST_CASE(the_layout_of_an_expression_changes_no_remote_module) {
  const Repository repo;
  const auto with = [&](const std::string& list) {
    return repo.with(
        "variable a {}\nmodule m {\nsource = \"acme/m/aws\"\nversion = \"1.0.0\"\n"
        "all = flatten(" +
        list + ")\n}");
  };
  with("[\n  var.a, # First.\n  {\n b = var.a\n c = 1\n }\n]").save(repo.out, strict());
  BOOST_TEST(repo.doubts_of(with("[var.a, { b = var.a, c = 1 },]")) == "");
  BOOST_TEST(
      says(repo.doubts_of(with("[var.a]")), {"module.m cannot be compared: its call has changed"}));
}

BOOST_AUTO_TEST_CASE(is_current_names_an_edit_and_not_the_loss_that_it_seems_to_cause) {
  const Repository repo;
  repo.with("").save(repo.out, strict());
  repo.write({{"app/gen.tf", "resource t_a added {}"}});
  const std::string message = repo.with("").is_current(repo.out, strict()).message();
  BOOST_TEST(says(message, {"someone else wrote or changed app/gen.tf"}));
  BOOST_TEST(message.ends_with("move any changes into the program first"), message);
}

BOOST_AUTO_TEST_CASE(a_module_that_only_another_tool_calls_is_protected) {
  const Repository repo;
  const auto with = [&](const std::string& text) {
    return Project().laid_over(repo.out).add(LocalModule("app").file("main.tf", hcl(text)));
  };
  with("resource t_a old {}").save(repo.out, strict());
  BOOST_TEST(rejects([&] { with("resource t_a new {}").save(repo.out); }, {"t_a.old"}));
  BOOST_TEST(
      repo.doubts_of(with("resource t_a new {}\nmoved {\nfrom = t_a.old\nto = t_a.new\n}")) == "");
}

BOOST_AUTO_TEST_CASE(a_change_is_found_in_any_piece_of_a_large_file) {
  const Repository repo;
  std::string text(200'000, 'a');
  Project().file("large.bin", text).save(repo.out);
  BOOST_TEST(!Project().file("large.bin", text).save(repo.out).has_changes());
  text[150'000] = 'b';
  const SaveReport report = Project().file("large.bin", text).save(repo.out);
  BOOST_TEST((report.written == std::vector<std::string>{"large.bin"} && report.edited.empty()));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace project_hand_written_tests
