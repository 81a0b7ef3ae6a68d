// SPDX-License-Identifier: BSL-1.0
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/impl/tools/projects/states/apply_setup.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace shared_states_tests {

using namespace tfpp;
using tfpp_test::rejects;
using tfpp_test::says;
using Folder = tfpp_test::ScratchDirectory;

Root root(std::string_view path, const std::string& settings) {
  return Root(path).file("backend.tf", "terraform {\n" + settings + "\n}\n");
}

/// @param settings Arguments, separated by semicolons.
std::string backend(const std::string& type, std::string settings) {
  for (char& c : settings) c = c == ';' ? '\n' : c;
  for (char& c : settings) c = c == '\'' ? '"' : c;
  return (type == "cloud" ? type : "backend \"" + type + '"') + " {\n" + settings + "\n}";
}

Project two(const std::string& first, const std::string& second) {
  return Project().add(root("a", first), root("env/b", second));
}

/// Returns the rule about states that the project violates, if any.
std::string verdict(const Project& project, std::optional<Target> target = {}) {
  std::string rules;
  for (const Diagnostic& each : check(project, {.target = target}))
    if (each.rule.contains("state")) rules += each.rule;
  return rules;
}

struct Pair {
  const char* type;
  const char* first;
  const char* second;
};

std::string verdict(const Pair& pair) {
  return verdict(two(backend(pair.type, pair.first), backend(pair.type, pair.second)));
}

BOOST_AUTO_TEST_SUITE(shared_states)

BOOST_AUTO_TEST_CASE(one_location_is_found_however_it_is_spelled) {
  for (const Pair& pair : std::initializer_list<Pair>{
           {"local", "path='../s.tfstate'", "path='./x/../../../s.tfstate'"},
           {"local", "", "path='../../a/terraform.tfstate'"},
           {"local", "path='/s/a'", "path='/s//A'"},
           {"s3", "bucket='b';key='k';region='x'", "bucket='b';key='k';region='y';profile='p'"},
           {"s3", "bucket='b';key='k';endpoint='https://S.test/'",
            "bucket='b';key='k';endpoints={s3='https://s.test:443'}"},
           {"gcs", "bucket='b'", "bucket='b';prefix='/'"},
           {"gcs", "bucket='b';prefix='p/'", "bucket='b';prefix='/p'"},
           {"cos", "bucket='b';prefix='p'", "bucket='b';key='p/terraform.tfstate'"},
           {"oss", "bucket='b'", "bucket='b';prefix='env:';key='terraform.tfstate'"},
           {"oci", "bucket='b';namespace='n'", "bucket='b';namespace='n';key='terraform.tfstate'"},
           {"azurerm", "storage_account_name='s';container_name='c';key='k'",
            "storage_account_name='s';container_name='c';key='k';resource_group_name='g'"},
           {"consul", "path='p'", "path='p';address='localhost:8500'"},
           {"http", "address='https://s.test/a'", "address='https://u:p@S.test/a/'"},
           {"kubernetes", "secret_suffix='s'", "secret_suffix='s';namespace='default'"},
           {"kubernetes", "secret_suffix='s';config_path='/k'",
            "secret_suffix='s';config_paths=['/k']"},
           {"kubernetes", "secret_suffix='s';config_path='k'",
            "secret_suffix='s';config_path='../../a/k'"},
           {"pg", "conn_str='host=h dbname=d'", "conn_str='password=a= host = h dbname =d'"},
           {"s3", "bucket='b';key='k';region='cn-north-1'",
            "bucket='b';key='k';region='cn-north-1';endpoint='https://"
            "s3.cn-north-1.amazonaws.com.cn'"},
           {"pg", "", "schema_name='terraform_remote_state'"},
           {"pg", "conn_str='postgres://u:p@db/s?sslmode=disable'",
            "conn_str='host=db port=5432 dbname=s user=v'"},
           {"remote", "organization='o';workspaces {prefix='p'}",
            "organization='O';workspaces {prefix='p'}"}})
    BOOST_TEST(verdict(pair) == "shared-state", pair.type << ": " << pair.second);
  BOOST_TEST(verdict(two(backend("cloud", "organization='o';workspaces {;name='w';project='p';}"),
                         backend("remote",
                                 "hostname='app.terraform.io';organization='o';"
                                 "workspaces {name='w'}"))) == "shared-state");
  BOOST_TEST(verdict(two("", backend("local", "path='../../a/terraform.tfstate'"))) ==
             "shared-state");
}

BOOST_AUTO_TEST_CASE(different_locations_pass) {
  for (const Pair& pair : std::initializer_list<Pair>{
           {"local", "path='s.tfstate'", "path='s.tfstate'"},
           {"s3", "key='a'", "key='b'"},
           {"s3", "bucket='b';key='k'", "bucket='b';key='K'"},
           {"s3", "bucket='b';key='k';region='us-east-1'",
            "bucket='b';key='k';region='cn-north-1'"},
           {"s3", "bucket='b';key='k';region='us-east-1'",
            "bucket='b';key='k';region='us-gov-west-1'"},
           {"gcs", "bucket='b'", "bucket='b';prefix='p'"},
           {"pg", "schema_name='a'", "schema_name='b'"},
           {"pg", "conn_str='postgres://db/a'", "conn_str='postgres://db/b'"},
           {"kubernetes", "secret_suffix='s';host='a.test'", "secret_suffix='s';host='b.test'"},
           {"cloud", "workspaces {name='a'}", "workspaces {name='b'}"}})
    BOOST_TEST(verdict(pair) == "", pair.type << ": " << pair.second);
}

BOOST_AUTO_TEST_CASE(locations_that_only_the_environment_could_join_get_a_note) {
  for (const Pair& pair : std::initializer_list<Pair>{
           {"s3", "bucket='b';key='k'", "bucket='b';key='k';endpoints={s3='https://s.test'}"},
           {"kubernetes", "secret_suffix='s';config_context='a'",
            "secret_suffix='s';config_context='b'"},
           {"kubernetes", "secret_suffix='s';config_path='/j'",
            "secret_suffix='s';config_path='/k'"},
           {"consul", "path='p'", "path='p';address='c.test'"}}) {
    const Diagnostics found =
        check(two(backend(pair.type, pair.first), backend(pair.type, pair.second)));
    BOOST_TEST(found.empty(), found);
    BOOST_TEST(says(found.text(), {"note", "unknown-state-location"}));
  }
}

BOOST_AUTO_TEST_CASE(a_location_that_is_not_known_is_a_warning) {
  for (const Pair& pair : std::initializer_list<Pair>{
           {"s3", "bucket='b'", "bucket='b'"},
           {"pg", "conn_str='dbname=d'", "conn_str='host=h dbname=d'"},
           {"kubernetes", "secret_suffix='s';config_path='/k'",
            "secret_suffix='s';config_path='/k';config_context='c'"},
           {"s3", "bucket='b'", "bucket='b';key='k'"},
           {"s3", "bucket='b';key='k'", "bucket='b';key=var.key"},
           {"kubernetes", "secret_suffix='s'", "secret_suffix='s';config_context='b'"},
           {"cloud", "workspaces {tags=['t']}", "workspaces {tags=['t']}"}})
    BOOST_TEST(verdict(pair) == "unknown-state-location", pair.type << ": " << pair.second);
  const Project partial = two(backend("s3", ""), backend("s3", ""));
  BOOST_TEST(check(partial, {.disabled = {"unknown-state-location"}}).text() == "");
  BOOST_TEST(check(partial, {.errors = {"unknown-state-location"}}).has_errors());
  const Folder out;
  BOOST_TEST(partial.save(out.path()).written.size() == 2U);
}

BOOST_AUTO_TEST_CASE(the_backend_in_effect_counts) {
  const std::string shared = backend("local", "path='/s'");
  const std::string own = "terraform {\n" + backend("local", "") + "\n}\n";
  const auto with = [&](std::string_view name) {
    return Project().add(root("a", shared), root("b", shared).file(name, own));
  };
  BOOST_TEST(verdict(with("a_override.tf")) == "");
  BOOST_TEST(verdict(with(".override.tf")) == "shared-state");
  BOOST_TEST(verdict(with("backend.tofu"), Target{opentofu}) == "");
  BOOST_TEST(verdict(with("backend.tofu"), Target{terraform}) == "shared-state");
}

BOOST_AUTO_TEST_CASE(saving_is_refused_without_showing_the_settings) {
  const auto same = Terraform().backend("pg", {{"conn_str", "postgres://u:hunter2@db/s"}});
  const Project project = Project().add(Root("one").add(same), Root("two").add(same));
  const Folder out;
  BOOST_TEST(rejects([&] { return project.save(out.path()); }, {"roots one", "two", "same state"}));
  BOOST_TEST(tfpp_test::files_in(out.path()).empty());
  const std::string found = check(project).text();
  BOOST_TEST(says(found, {tfpp_test::this_file(), "roots one", "two/main.tf.json"}));
  BOOST_TEST(found.find("hunter2") == std::string::npos);

  const std::string absolute = PathText(out.path() / "a/terraform.tfstate");
  BOOST_TEST(
      rejects([&] { return two("", backend("local", "path='" + absolute + "'")).save(out.path()); },
              {"same state"}));
}

BOOST_AUTO_TEST_CASE(folders_must_differ_in_more_than_case) {
  for (const auto& paths : {std::pair("Prod", "prod"), std::pair("Über", "über"),
                            std::pair("caf\xC3\xA9", "cafe\xCC\x81")}) {
    const Root first = Root(paths.first).file("a.tf", "");
    BOOST_TEST(rejects([&] { return Project().add(first, Root(paths.second)).documents(); },
                       {"differ only in case"}));
  }
  BOOST_TEST(rejects(
      [] { return Project().add(Root("Prod").file("a.tf", "")).file("prod/b.tf", "").documents(); },
      {"cannot both exist"}));
}

/// Returns why `apply_in_order` would refuse a saved project, or an empty string.
std::string refusal(const Project& project, tfpp::detail::ApplySetup setup,
                    std::map<std::string, std::string> environment = {},
                    const tfpp_test::Files& files = {}) {
  const Folder out;
  project.save(out.path());
  out.write(files);
  setup.folder = PathText(out.path());
  setup.variable = [&](std::string_view name) { return environment[std::string(name)]; };
  try {
    tfpp::detail::check_apply_setup(project, setup);
  } catch (const Error& error) {
    return error.what();
  }
  return "";
}

BOOST_AUTO_TEST_CASE(a_save_is_silent_only_about_states_that_certainly_differ) {
  const auto report = [](const char* first, const char* second) {
    const tfpp_test::ScratchDirectory out;
    return two(backend("s3", first), backend("s3", second)).save(out.path());
  };
  BOOST_TEST(
      says(report("bucket='b'", "bucket='b'").text(), {"warning", "may have the same state"}));
  BOOST_TEST(report("bucket='a'", "bucket='b'").warnings.empty());
}

BOOST_AUTO_TEST_CASE(applying_considers_backend_config_and_its_files) {
  const Project local = two(backend("local", ""), backend("local", ""));
  BOOST_TEST(refusal(local, {.backend_config = {{"path", "own.tfstate"}}}) == "");
  BOOST_TEST(says(refusal(local, {.backend_config = {{"path", "/s"}}}), {"same state"}));
  BOOST_TEST(says(refusal(local, {.arguments = {"-backend-config", "path=/s"}}), {"same state"}));
  BOOST_TEST(says(refusal(local, {.arguments = {"-state=/s"}}), {"-state"}));

  const Project partial = two(backend("s3", "bucket='b'"), backend("s3", "bucket='b'"));
  BOOST_TEST(says(refusal(partial, {}), {"may have the same state", "key"}));
  const auto with_file = [&](const std::string& name, const char* first, const char* second) {
    return refusal(partial, {.backend_config = {{"", name}}}, {},
                   {{"a/" + name, first}, {"env/b/" + name, second}});
  };
  BOOST_TEST(with_file("s.hcl", "key = \"a\"", "key = \"b\"") == "");
  BOOST_TEST(says(with_file("s.hcl", "key = \"a\"", "key = \"a\" # b"), {") have the same state"}));
  BOOST_TEST(says(with_file("s.json", R"({"key": "a"})", R"({"key": "a"})"), {") have the same"}));
  BOOST_TEST(says(with_file("s.json", "{", "{"), {"s.json", "not valid"}));
  BOOST_TEST(
      says(refusal(partial, {.backend_config = {{"", "no.hcl"}}}), {"cannot read", "no.hcl"}));
}

BOOST_AUTO_TEST_CASE(a_backend_in_a_file_of_the_project_counts) {
  const std::string shared = backend("local", "path='/s'");
  BOOST_TEST(verdict(two("", shared).file("a/more.tf", "terraform {\n" + shared + "\n}\n")) ==
             "shared-state");
}

BOOST_AUTO_TEST_CASE(saving_sees_a_backend_that_the_user_keeps_in_the_folder) {
  const std::string shared = backend("local", "path='/s'");
  const Folder out;
  out.write({{"a/own.tf", "terraform {\n" + shared + "\n}\n"}});
  BOOST_TEST(rejects([&] { return two("", shared).save(out.path()); }, {"same state"}));
}

BOOST_AUTO_TEST_CASE(one_directory_of_workspaces_is_a_warning) {
  BOOST_TEST(verdict(Pair{"local", "workspace_dir='../w'", "workspace_dir='../../w/'"}) ==
             "unknown-state-location");
}

BOOST_AUTO_TEST_CASE(applying_considers_what_an_earlier_init_recorded) {
  const Project local = two(backend("local", ""), backend("local", ""));
  const std::string record =
      R"({"backend": {"type": "local", "config": {"path": "/s", "workspace_dir": null}}})";
  const tfpp_test::Files files{{"a/.terraform/terraform.tfstate", record},
                               {"env/b/.terraform/terraform.tfstate", record}};
  BOOST_TEST(says(refusal(local, {}, {}, files), {"same state", "earlier init"}));
  BOOST_TEST(refusal(local, {.arguments = {"-reconfigure"}}, {}, files) == "");
  BOOST_TEST(
      says(refusal(local, {}, {}, {{"a/.terraform/terraform.tfstate", "{"}}), {"cannot read"}));
  BOOST_TEST(says(refusal(local, {}, {}, {{".tfpp-journal", ""}}), {"save it again"}));
}

BOOST_AUTO_TEST_CASE(applying_considers_the_environment_and_the_saved_files) {
  const Project local = two(backend("local", ""), backend("local", ""));
  const std::string shared = "terraform {\n" + backend("local", "path='/s'") + "\n}\n";
  BOOST_TEST(
      says(refusal(local, {}, {}, {{"a/override.tf", shared}, {"env/b/override.tf", shared}}),
           {"same state"}));
  BOOST_TEST(says(refusal(local, {}, {{"TF_DATA_DIR", "/data"}}), {"TF_DATA_DIR"}));
  BOOST_TEST(
      says(refusal(local, {}, {{"TF_CLI_ARGS_init", "-backend-config=x"}}), {"TF_CLI_ARGS"}));
  BOOST_TEST(refusal(local, {}, {{"TF_WORKSPACE", "w"}, {"TF_DATA_DIR", "data"}}) == "");
  const std::string spaces = backend("local", "workspace_dir='/w'");
  BOOST_TEST(says(refusal(two(spaces, spaces), {}, {{"TF_WORKSPACE", "w"}}), {"same state"}));
  BOOST_TEST(says(refusal(two(backend("http", ""), backend("http", "address='https://s.test'")), {},
                          {{"TF_HTTP_ADDRESS", "https://s.test"}}),
                  {") have the same state"}));
}

BOOST_AUTO_TEST_CASE(a_root_is_applied_to_the_state_that_its_readers_read) {
  const Root net = root("net", backend("local", ""));
  Root app("app");
  app.add(Output("o").value(app.read(net)));
  const Project project = Project().add(net, app);
  BOOST_TEST(refusal(project, {}) == "");
  BOOST_TEST(says(refusal(project, {}, {{"TF_WORKSPACE", "staging"}}), {"workspace staging"}));
  BOOST_TEST(says(refusal(project, {}, {}, {{"net/.terraform/environment", "staging\n"}}),
                  {"workspace staging, but"}));
  BOOST_TEST(says(refusal(project, {.backend_config = {{"path", "own.tfstate"}}}),
                  {"setting path", "app would read another state"}));
}

BOOST_AUTO_TEST_CASE(a_workspace_or_the_folder_may_make_two_states_one) {
  const auto local = [](const std::string& path) {
    return backend("local", "path='" + path + "'");
  };
  const auto s3 = [](const std::string& bucket, const std::string& key) {
    return backend("s3", "region='us-east-1';bucket='" + bucket + "';key='" + key + "'");
  };
  const auto remote = [](const std::string& workspace) {
    return backend("remote", "hostname='h.test';organization='o';workspaces {;" + workspace + ";}");
  };
  for (const Project& project :
       {two("", local("../../a/terraform.tfstate.d/p/terraform.tfstate")),
        two("", local("/srv/out/a/terraform.tfstate")), two(local("../s"), local("../../../out/s")),
        two(local("../s"), local("../../s.backup")), two(local("../s.backup"), local("../../s")),
        two(s3("b", "k"), s3("b", "env:/p/k")),
        two(remote("name='app-prod'"), remote("prefix='app-'"))})
    BOOST_TEST(verdict(project) == "unknown-state-location");
  for (const Project& project :
       {two("", local("/srv/b/terraform.tfstate")), two(local("../s"), local("../../../s")),
        two(s3("b", "k"), s3("c", "env:/p/k")),
        two(remote("name='db-prod'"), remote("prefix='app-'"))})
    BOOST_TEST(verdict(project) == "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace shared_states_tests
