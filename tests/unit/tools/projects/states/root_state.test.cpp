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

namespace root_state_tests {

using namespace tfpp;
using tfpp_test::says;
using Folder = tfpp_test::ScratchDirectory;

SaveReport save(const Root& root, const Folder& out) {
  return Project().add(root).save(out.path(), tfpp_test::accepting_all());
}

Root root_with(const std::string& path, const std::string& name) {
  return Root(path).add(Resource("terraform_data", name).set("input", 1));
}

BOOST_AUTO_TEST_SUITE(root_state)

BOOST_AUTO_TEST_CASE(a_renamed_root_with_the_same_state_keeps_its_moves) {
  const Folder out;
  const Body state{{"path", "../s.tfstate"}};
  save(root_with("a", "x").backend("local", state), out);
  save(root_with("a", "y").backend("local", state), out);
  const SaveReport report = save(root_with("b", "z").backend("local", state), out);
  BOOST_TEST(report.moves.size() == 1U, report);
  BOOST_TEST(says(tfpp_test::read_file(out.path() / "b/moved.tf.json"),
                  {"terraform_data.x", "terraform_data.y", "terraform_data.z"}));
}

BOOST_AUTO_TEST_CASE(a_state_that_is_left_behind_is_reported) {
  const Folder out;
  save(root_with("a", "x"), out);
  BOOST_TEST(says(save(root_with("b", "x"), out).text(), {"the state of a", "left behind"}));
  BOOST_TEST(save(root_with("b", "x"), out).moves.empty());
  BOOST_TEST(says(save(root_with("b", "x").backend("local", {{"path", "new"}}), out).text(),
                  {"the state of b"}));
}

BOOST_AUTO_TEST_CASE(a_renamed_root_keeps_its_moves_if_its_backend_is_moved_by_hand) {
  const Folder out;
  out.write({{"a/backend.tf", "terraform {\nbackend local { path = \"../s\" }\n}"}});
  for (const char* name : {"x", "y"}) save(root_with("a", name), out);
  std::filesystem::create_directory(out.path() / "b");
  std::filesystem::rename(out.path() / "a/backend.tf", out.path() / "b/backend.tf");
  const SaveReport report = save(root_with("b", "y"), out);
  BOOST_TEST(report.moves.empty(), report);
  BOOST_TEST(says(tfpp_test::read_file(out.path() / "b/moved.tf.json"), {"terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(a_guard_cannot_tell_if_the_backend_names_another_state) {
  const auto with = [](const Body& settings) {
    return Document().add(Terraform().backend("s3", settings), Resource("terraform_data", "x"));
  };
  const Document before = with({{"key", "a"}});
  BOOST_TEST(testing::keeps_addresses(before, with({{"key", "a"}, {"encrypt", true}})));
  BOOST_TEST(says(testing::keeps_addresses(before, with({{"key", "b"}})).message(), {"backend"}));
  const Document local = Document().add(Resource("terraform_data", "x"));
  BOOST_TEST(testing::keeps_addresses(before, local).undecided());
  BOOST_TEST(testing::keeps_addresses(local, before).undecided());
  BOOST_TEST(testing::keeps_addresses(before, with({{"key", "a"}, {"workspace_key_prefix", "w"}}))
                 .undecided());
  BOOST_TEST(testing::keeps_addresses(with({{"bucket", "ab"}, {"key", "c"}}),
                                      with({{"bucket", "a"}, {"key", "bc"}}))
                 .undecided());
  BOOST_TEST(
      testing::keeps_addresses(local, Document(local).add(Terraform().backend("local", {}))));
}

BOOST_AUTO_TEST_CASE(a_guard_compares_every_kind_of_state) {
  const auto keeps = [](const std::string& before, const std::string& after) {
    const Folder out;
    const std::string object = "resource terraform_data x {}\n";
    out.write({{"a/main.tf", object + before}, {"b/main.tf", object + after}});
    const LoadOptions options{.target = target(opentofu, "1.10")};
    return testing::keeps_addresses(load_directory(out.path() / "a", options),
                                    load_directory(out.path() / "b", options));
  };
  const std::string computed = "terraform {\nbackend local { path = local.p }\n}\nlocals { p = ";
  for (const auto& [start, end] : std::vector<std::array<std::string, 2>>{
           {"terraform {\nbackend etcd { path = ", " }\n}"},
           {"terraform {\ncloud {\nworkspaces { name = ", " }\n}\n}"},
           {"terraform {\ncloud {\nworkspaces { tags = [", "] }\n}\n}"},
           {computed, " }"}}) {
    const std::string first = std::string(start).append("\"a\"").append(end);
    const std::string second = std::string(start).append("\"b\"").append(end);
    BOOST_TEST(keeps(first, first), start);
    BOOST_TEST(says(keeps(first, second).message(), {"backend"}), start);
  }
}

BOOST_AUTO_TEST_CASE(a_document_may_lack_a_backend_that_has_its_own_file) {
  const Folder out;
  out.write({{"main.tf", "resource terraform_data x {}"},
             {"backend.tf", "terraform {\nbackend s3 { key = \"a\" }\n}"}});
  const Document doc = Document().add(Resource("terraform_data", "x"));
  const LoadedDirectory before = load_directory(out.path());
  BOOST_TEST(testing::keeps_addresses(before, doc));
  std::filesystem::remove(out.path() / "backend.tf");
  BOOST_TEST(testing::keeps_addresses(before, load_directory(out.path())).undecided());
}

BOOST_AUTO_TEST_CASE(a_state_whose_computed_location_changes_is_reported) {
  const Folder out;
  const auto with = [&](const char* name) {
    const Root root = root_with("a", "x")
                          .add(Locals().set("p", name))
                          .backend("local", {{"path", tmpl("{}.tfstate", local("p"))}});
    return Project().add(root).save(
        out.path(), tfpp_test::accepting_all({.write = {.target = target(opentofu, "1.10")}}));
  };
  with("a");
  BOOST_TEST(with("a").moves.empty());
  BOOST_TEST(says(with("b").text(), {"the state of a"}));
}

BOOST_AUTO_TEST_CASE(a_guard_sees_that_a_generated_file_with_the_backend_is_gone) {
  const Root plain = root_with("a", "x");
  Root with = plain;
  with.document("backend.tf.json").add(Terraform().backend("local", {{"path", "s"}}));
  const Folder out;
  save(with, out);
  BOOST_TEST(testing::keeps_addresses(with, plain).undecided());
  BOOST_TEST(testing::keeps_addresses(plain, with).undecided());
  BOOST_TEST(testing::keeps_addresses(out.path() / "a", plain).undecided());
  BOOST_TEST(testing::keeps_addresses(out.path() / "a", with));
}

BOOST_AUTO_TEST_CASE(a_file_of_backend_settings_names_a_state) {
  const Root root = root_with("a", "x").backend("local", {});
  const auto with = [&](const char* text) { return Root(root).file("p.tfbackend", text); };
  const Folder out;
  save(with("path = \"a\""), out);
  BOOST_TEST(save(with("path=\"a\" # The same."), out).moves.empty());
  BOOST_TEST(says(testing::keeps_addresses(out.path() / "a", with("path = \"b\"")).message(),
                  {"p.tfbackend"}));
  BOOST_TEST(says(save(with("path = \"b\""), out).text(), {"p.tfbackend", "left behind"}));
  for (const char* path : {"a/own.tfbackend", "env/own.tfbackend"}) {
    const Folder own;
    own.write({{path, "path = \"a\""}});
    save(root, own);
    BOOST_TEST(save(root, own).moves.empty());
    own.write({{path, "path = \"b\""}});
    BOOST_TEST(says(save(Root(root).file("notes.txt", ""), own).text(), {"own.tfbackend"}), path);
  }
}

BOOST_AUTO_TEST_CASE(a_backend_may_pass_from_a_hand_written_file_to_the_program) {
  const Folder out;
  out.write({{"a/backend.tf", "terraform {\nbackend local { path = \"s\" }\n}"}});
  save(root_with("a", "x"), out);
  std::filesystem::remove(out.path() / "a/backend.tf");
  const SaveReport report = save(root_with("a", "x").backend("local", {{"path", "s"}}), out);
  BOOST_TEST(report.moves.empty(), report);
}

BOOST_AUTO_TEST_CASE(a_renamed_root_keeps_its_moves_wherever_its_backend_is_written) {
  const std::string backend = "terraform {\nbackend local { path = \"../s\" }\n}";
  const Folder copied;
  copied.write({{"a/backend.tf", backend}});
  save(root_with("a", "x"), copied);
  copied.write({{"b/backend.tf", backend}});
  BOOST_TEST(save(root_with("b", "y"), copied).moves.at("b").moves.size() == 1U);

  const auto partial = [](const char* path, const char* name) {
    return root_with(path, name).backend("local", {}).file("p.tfbackend", "path = \"../p\"");
  };
  const Folder out;
  save(partial("a", "x"), out);
  const SaveReport report = save(partial("b", "y"), out);
  BOOST_TEST(report.moves.size() == 1U, report);
  BOOST_TEST(report.moves.at("b").moves.size() == 1U);
}

BOOST_AUTO_TEST_CASE(each_file_of_backend_settings_must_keep_its_state) {
  const auto after = [](const Root& first, const Root& second) {
    const Folder out;
    save(first, out);
    return save(second, out).text();
  };
  const auto local_at = [](const char* path) {
    return root_with(path, "x").backend("local", {{"path", "../s"}});
  };
  const std::string one = "path = \"../1\"";
  const std::string two = "path = \"../2\"";
  BOOST_TEST(
      says(after(local_at("a").file("p.tfbackend", one), local_at("b").file("p.tfbackend", two)),
           {"the state of a with p.tfbackend"}));
  BOOST_TEST(says(after(local_at("a").file("backend.hcl", one).file("q.tfbackend", two),
                        local_at("a").file("backend.hcl", two).file("q.tfbackend", one)),
                  {"with backend.hcl", "with q.tfbackend"}));
  const Root remote = root_with("a", "x").backend("remote", {});
  BOOST_TEST(says(after(Root(remote).file("p.tfbackend", "workspaces { name = \"a\" }"),
                        Root(remote).file("p.tfbackend", "workspaces { name = \"b\" }")),
                  {"with p.tfbackend"}));
  const Root partial =
      root_with("a", "x").backend("local", {}).file("p.tfbackend", "path = \"../s\"");
  BOOST_TEST(after(local_at("a"), partial).find("the state") == std::string::npos);
  BOOST_TEST(after(partial, local_at("a")).find("the state") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_state_is_compared_with_whichever_root_uses_it_now) {
  const auto at = [](const char* path, const char* name, const char* state) {
    return root_with(path, name).backend("local", {{"path", state}});
  };
  const Root both = root_with("app", "x")
                        .backend("local", {})
                        .file("backends/dev.hcl", "path = \"../dev\"")
                        .file("backends/prod.hcl", "path = \"../prod\"");
  const Project split = Project().add(at("dev", "y", "../dev")).add(at("prod", "z", "../prod"));
  const Folder out;
  save(both, out);
  const SaveReport report = split.save(out.path(), tfpp_test::accepting_all());
  BOOST_TEST(report.moves.size() == 2U, report);
  BOOST_TEST(report.moves.at("dev").moves.size() == 1U);
  BOOST_TEST(report.moves.at("prod").moves.size() == 1U);
  BOOST_TEST(says(save(both, out).text(), {"the state of prod", "app uses it now"}));
}

BOOST_AUTO_TEST_CASE(a_file_of_settings_that_is_left_over_keeps_no_state_in_use) {
  const Folder out;
  out.write({{"a/prod.tfbackend", "path = \"../prod\""}});
  save(root_with("a", "x").backend("local", {{"path", "../dev"}}), out);
  BOOST_TEST(says(save(root_with("b", "x").backend("local", {{"path", "../dev"}}), out).text(),
                  {"the state of a with prod.tfbackend"}));
}

BOOST_AUTO_TEST_CASE(a_new_root_may_take_the_state_of_a_workspace) {
  struct Case {
    const char* backend;
    Body usual;
    Body workspace;
    Body other;
  };
  const auto with = [](const char* name, const char* value) {
    return Body{{"bucket", "b"}}.set(name, value);
  };
  const auto azure = [](const char* key) {
    return Body{{"storage_account_name", "s"}, {"container_name", "c"}, {"key", key}};
  };
  for (const Case& each :
       std::vector<Case>{{"local",
                          {},
                          {{"path", "../a/terraform.tfstate.d/p/terraform.tfstate"}},
                          {{"path", "../a/terraform.tfstate.d/p/q/terraform.tfstate"}}},
                         {"s3", with("key", "k"), with("key", "env:/p/k"), with("key", "env:/p/l")},
                         {"oss", with("prefix", "x"), with("prefix", "x/p"), with("prefix", "xp")},
                         {"cos", with("key", "k"), with("key", "p/k"), with("key", "p/l")},
                         {"azurerm", azure("k"), azure("kenv:p"), azure("kp")},
                         {"consul", {{"path", "k"}}, {{"path", "k-env:p"}}, {{"path", "k-p"}}}}) {
    const Root first = root_with("a", "x").backend(each.backend, each.usual);
    const auto second_save = [&](const Body& settings) {
      const Folder out;
      save(first, out);
      const Project both =
          Project().add(first, root_with("b", "y").backend(each.backend, settings));
      SaveReport report = both.save(out.path(), tfpp_test::accepting_all());
      BOOST_TEST(both.save(out.path(), tfpp_test::accepting_all()).moves.empty(), each.backend);
      return report;
    };
    BOOST_TEST(says(second_save(each.workspace).text(),
                    {"a certain workspace", "the state of a workspace of a"}),
               each.backend);
    const Folder asked;
    save(first, asked);
    const Project taking =
        Project().add(first, root_with("b", "y").backend(each.backend, each.workspace));
    BOOST_TEST(tfpp_test::rejects([&] { return taking.save(asked.path()); },
                                  {"needs your answer", "b:state"}),
               each.backend);
    const SaveReport apart = second_save(each.other);
    BOOST_TEST((apart.moves.empty() && apart.warnings.empty()), apart);
  }
}

BOOST_AUTO_TEST_CASE(hand_written_settings_that_move_with_a_root_keep_their_state_or_are_reported) {
  const auto renamed = [](const char* settings, const char* own_path) {
    const Folder out;
    const Body own = *own_path == 0 ? Body() : Body{{"path", own_path}};
    out.write({{"a/p.tfbackend", settings}});
    save(root_with("a", "x").backend("local", own), out);
    std::filesystem::create_directory(out.path() / "b");
    std::filesystem::rename(out.path() / "a/p.tfbackend", out.path() / "b/p.tfbackend");
    return save(root_with("b", "y").backend("local", own), out);
  };
  for (const char* own_path : {"", "../dev"}) {
    BOOST_TEST(says(renamed("path = \"p\"", own_path).text(), {"a with p.tfbackend", "behind"}));
    const SaveReport kept = renamed("path = \"../p\"", own_path);
    BOOST_TEST(kept.moves.size() == 1U, kept);
    BOOST_TEST(kept.moves.at("b").text() ==
               "terraform_data.x -> terraform_data.y (same content)\n");
  }
}

BOOST_AUTO_TEST_CASE(the_recorded_states_hold_in_another_checkout) {
  const Project project = Project().add(root_with("a", "x").backend("local", {{"path", "../s"}}));
  const Folder out;
  out.write({{"one/a/p.tfbackend", "path = \"p\""}});
  project.save(out.path() / "one", tfpp_test::accepting_all());
  std::filesystem::rename(out.path() / "one", out.path() / "two");
  const auto is_current = [&] {
    return project.is_current(out.path() / "two", tfpp_test::accepting_all());
  };
  BOOST_TEST(is_current().message().ends_with("is current"));
  std::filesystem::remove(out.path() / "two/a/p.tfbackend");
  BOOST_TEST(is_current());
}

BOOST_AUTO_TEST_CASE(a_file_of_settings_that_is_removed_or_damaged_is_reported) {
  const Root root = root_with("a", "x").backend("local", {{"path", "s"}});
  const Folder out;
  out.write({{"a/env/p.tfbackend", "path = \"p\""}});
  save(root, out);
  std::filesystem::remove(out.path() / "a/env/p.tfbackend");
  BOOST_TEST(says(save(Root(root).file("notes.txt", ""), out).text(), {"a with env/p.tfbackend"}));
  save(Root(root).file("q.tfbackend", "path = \"s\" \""), out);
  BOOST_TEST(says(save(root, out).text(), {"a with q.tfbackend"}));
}

BOOST_AUTO_TEST_CASE(a_guard_takes_only_hand_written_files_from_a_saved_version) {
  const Root root =
      Root("a").add(Variable("n").default_(1), Resource("terraform_data", "x").count(var("n")));
  const std::string backend = "terraform {\nbackend local {}\n}";
  for (const auto& [path, text] :
       std::vector<std::array<std::string, 2>>{{"a/p.tfbackend", "path = \"p\""},
                                               {"a/terraform.tfvars", "n = 3"},
                                               {"env/p.tfvars", "n = 3"}}) {
    const Folder own;
    own.write({{"a/backend.tf", backend}, {path, text}});
    save(root, own);
    BOOST_TEST(testing::keeps_addresses(own.path() / "a", Project().add(root)), path);

    const Folder out;
    out.write({{"a/backend.tf", backend}});
    const Project with = path.starts_with("a/")
                             ? Project().add(Root(root).file(path.substr(2), text))
                             : Project().add(root).file(path, text);
    with.save(out.path());
    BOOST_TEST(testing::keeps_addresses(out.path() / "a", with), path);
    BOOST_TEST(!testing::keeps_addresses(out.path() / "a", Project().add(root)).passed(), path);
  }
}

BOOST_AUTO_TEST_CASE(a_guard_sees_that_a_root_drops_its_values_or_changes_its_folder) {
  const auto counted = [](const char* path) {
    return Root(path).add(Variable("n").default_(1),
                          Resource("terraform_data", "x").count(var("n")));
  };
  const Root with_values = counted("a").file("terraform.tfvars", "n = 3");
  BOOST_TEST(says(testing::keeps_addresses(with_values, counted("a")).message(), {"x[2]"}));
  BOOST_TEST(testing::keeps_addresses(counted("a"), counted("b")).undecided());

  const auto at = [&](const char* path, const char* state) {
    return counted(path).backend("local", {{"path", state}});
  };
  const Folder out;
  save(at("a", "../s"), out);
  BOOST_TEST(testing::keeps_addresses(out.path() / "a", at("x/a", "../s")).undecided());
  BOOST_TEST(testing::keeps_addresses(out.path() / "a", at("x/a", "../../s")));
  out.write({{"a/terraform.tfvars", "n = 3"}});
  BOOST_TEST(testing::keeps_addresses(out.path() / "a", at("a", "../s")));
  BOOST_TEST(says(testing::keeps_addresses(out.path() / "a", at("b", "../s")).message(), {"x[2]"}));
}

BOOST_AUTO_TEST_CASE(a_root_may_take_a_state_from_outside_the_project) {
  const Root root = root_with("a", "x").backend("s3", {{"bucket", "b"}, {"key", "k"}});
  const Folder out;
  out.write({{"old/main.tf",
              "resource a_b c {}\nterraform {\nbackend s3 {\nbucket = \"b\"\nkey = \"k\"\n}\n}"}});
  BOOST_TEST(says(Project().add(root).save(out.path()).text(),
                  {"old (hand-written) have the same state"}));
  const Folder copied;
  copied.write({{"src/main.tf", tfpp_test::read_file(out.path() / "old/main.tf")}});
  BOOST_TEST(save(Root("a").copy(".", copied.path() / "src"), copied).warnings.empty());
  const Folder workspaces;
  workspaces.write({{"a/terraform.tfstate.d/p/terraform.tfstate", "{}"}});
  BOOST_TEST(says(save(root_with("a", "x"), workspaces).text(), {"an existing local state"}));
  const Folder local;
  local.write({{"a/terraform.tfstate", "{}"}});
  BOOST_TEST(says(save(root_with("a", "x"), local).text(), {"an existing local state"}));
  BOOST_TEST(save(root_with("a", "x"), local).moves.empty());
}

BOOST_AUTO_TEST_CASE(a_checkout_may_lack_a_generated_file) {
  const Root root = Root("a")
                        .add(Variable("n"), Resource("terraform_data", "x").count(var("n")))
                        .file("terraform.tfvars", "n = 3");
  const Folder out;
  save(root, out);
  std::filesystem::remove(out.path() / "a/terraform.tfvars");
  BOOST_TEST(save(root, out).moves.empty());
}

BOOST_AUTO_TEST_CASE(a_root_may_become_a_module_of_the_root_that_takes_its_state) {
  const Folder out;
  save(root_with("a", "x"), out);
  const LocalModule module = LocalModule("a").add(Resource("terraform_data", "x").set("input", 1));
  Root root = Root("b").backend("local", {{"path", "../a/terraform.tfstate"}});
  root.add(root.call("m", module));
  const SaveReport report =
      Project().add(root, module).save(out.path(), tfpp_test::accepting_all());
  BOOST_TEST(says(report.text(), {"terraform_data.x -> module.m.terraform_data.x"}));
}

BOOST_AUTO_TEST_CASE(no_root_inherits_the_settings_that_a_removed_one_has_left) {
  const Folder out;
  out.write({{"a/p.tfbackend", "path = \"../1\""}, {"b/p.tfbackend", "path = \"../2\""}});
  const Root kept = root_with("b", "x").backend("local", {});
  Project()
      .add(root_with("a", "x").backend("local", {}), kept)
      .save(out.path(), tfpp_test::accepting_all());
  BOOST_TEST(says(save(kept, out).text(), {"the state of a with p.tfbackend"}));
  BOOST_TEST(save(kept, out).moves.empty());
}

BOOST_AUTO_TEST_CASE(a_guard_cannot_tell_what_depends_on_the_folder_of_a_renamed_root) {
  const auto keyed = [](const char* path, const char* keys) {
    return Root(path)
        .backend("s3", {{"bucket", "b"}, {"key", "k"}})
        .add(Resource("terraform_data", "x").for_each(expr(keys)));
  };
  for (const char* keys : {"toset([basename(path.cwd)])", R"(jsondecode(file("../d.json")))"}) {
    BOOST_TEST(testing::keeps_addresses(keyed("a", keys), keyed("eu/b", keys)).undecided(), keys);
    BOOST_TEST(testing::keeps_addresses(keyed("a", keys), keyed("a", keys)), keys);
  }
  const char* const fixed = "{ k = 1 }";
  const Folder out;
  save(keyed("a", fixed), out);
  BOOST_TEST(testing::keeps_addresses(out.path() / "a", keyed("b", fixed)));
  out.write({{"b/terraform.tfvars", "n = 0"}});
  BOOST_TEST(testing::keeps_addresses(out.path() / "a", keyed("b", fixed)).undecided());
}

BOOST_AUTO_TEST_CASE(a_file_of_settings_must_not_name_a_state_that_is_taken) {
  const Root root = root_with("a", "x").backend("s3", {{"bucket", "b"}, {"key", "k"}});
  const auto warnings_beside = [&](const tfpp_test::Files& files) {
    const Folder out;
    out.write(files);
    std::string text;
    for (const std::string& warning : save(root, out).warnings) text += warning;
    return text;
  };
  const std::string old = "resource a_b c {}\nterraform {\nbackend s3 { bucket = \"b\" }\n}";
  const std::string other = "key = \"other\"";
  BOOST_TEST(says(warnings_beside({{"a/p.tfbackend", other}, {"a/q.tfbackend", other}}),
                  {"a with a/p.tfbackend", "a with a/q.tfbackend", "have the same state"}));
  BOOST_TEST(says(warnings_beside({{"old/main.tf", old}, {"old/p.tfbackend", "key = \"k\""}}),
                  {"old with old/p.tfbackend (hand-written) have the same state"}));
  BOOST_TEST(says(warnings_beside({{"old/main.tf", old}}), {"may have the same state"}));
  BOOST_TEST(warnings_beside({{"old/main.tf", old}, {"old/p.tfbackend", other}}) == "");
  const std::string bare = "resource a_b c {}\nterraform {\nbackend s3 {}\n}";
  BOOST_TEST(says(warnings_beside({{"old/main.tf", bare}, {"old/p.tfbackend", "key = \"k\""}}),
                  {"may have the same state"}));
  BOOST_TEST(says(warnings_beside({{"x/main.tf", old}, {"y/main.tf", old}}),
                  {"x (hand-written) may", "y (hand-written) may"}));
  BOOST_TEST(says(warnings_beside({{"a/p.tfbackend", "key = \"k"}}), {"a/p.tfbackend cannot be"}));
  BOOST_TEST(warnings_beside({{"a/backend/web.conf", "listen 80;"}}) == "");
}

BOOST_AUTO_TEST_CASE(files_of_settings_that_leave_a_state_open_must_differ) {
  const auto warnings_with = [](const char* first, const char* second) {
    const Folder out;
    out.write({{"a/p.tfbackend", first}, {"a/q.tfbackend", second}});
    return save(root_with("a", "x").backend("s3", {}), out).warnings.size();
  };
  BOOST_TEST(warnings_with(R"(key = "k")", R"(key = "k")") == 1U);
  BOOST_TEST(warnings_with(R"(key = "k")", R"(key = "l")") == 0U);
  BOOST_TEST(warnings_with(R"(key = "k")", R"(bucket = "b")") == 0U);
}

BOOST_AUTO_TEST_CASE(a_folder_that_was_never_a_root_leaves_no_state_behind) {
  const Folder out;
  out.write({{"old/main.tf", "resource a_b c {}"}, {"old/terraform.tfstate", "{}"}});
  Project project = Project().add(root_with("a", "x")).file("old/more.tf", "locals {}");
  Project(project)
      .add(LocalModule("m").add(Resource("terraform_data", "x")))
      .save(out.path(), tfpp_test::accepting_all());
  BOOST_TEST(project.save(out.path(), tfpp_test::accepting_all()).moves.empty());
}

BOOST_AUTO_TEST_CASE(a_root_that_is_copied_onto_itself_is_told_what_to_do) {
  const Folder out;
  out.write({{"a/main.tf", R"(module m { source = "../m" })"},
             {"m/main.tf", "resource terraform_data x { for_each = toset([var.k]) }"}});
  const auto save_with = [&](const char* name, bool copies) {
    Root root("a");
    if (copies) root.copy(".", out.path() / "a");
    return Project()
        .add(root, LocalModule("m").add(Variable("k").default_(name)))
        .save(out.path(), tfpp_test::accepting_all());
  };
  save_with("x", true);
  BOOST_TEST(save_with("y", true).moves["a"].moves.size() == 1U);
  BOOST_TEST(tfpp_test::rejects([&] { return save_with("y", true); }, {"need no copy"}));
  BOOST_TEST(save_with("z", false).moves["a"].moves.size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace root_state_tests
