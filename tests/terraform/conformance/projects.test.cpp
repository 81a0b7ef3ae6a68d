// SPDX-License-Identifier: BSL-1.0
#include "support/folder_contents.hpp"
#include "support/hostile_text.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include "support/written.hpp"
#include <tfpp/terraform.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <vector>

namespace conformance_projects_tests {

using namespace tfpp;
using tfpp_test::Random;
using tfpp_test::without_settings;

const ProjectApplyOptions isolated{.init = {.run = without_settings()},
                                   .apply = {.run = without_settings()}};

/// Builds two roots and two modules. Each `pick` is a place for a mistake, and one of them is made.
class MutatedProject {
 public:
  explicit MutatedProject(Random& random) : random_(random), mistake_(random.between(0, 17)) {}

  Project build() {
    LocalModule inner("modules/inner");
    inner.add(Variable("size").type(types::number),
              Output("twice").value(var(pick("size", "sise")) * 2));
    LocalModule outer("modules/outer");
    const Module call = outer.call("inner", inner).set(pick("size", "count_"), var("n"));
    outer.add(Variable("n"), call, Output("result").value(call.attr(pick("twice", "thrice"))));
    Root base("base");
    Root app("env/app");
    for (Root* root : {&base, &app}) {
      if (random_.flip()) {
        root->add(root->call("m", outer).set(pick("n", "m"), 1),
                  Output("m").value(expr(pick("module.m.result", "module.m.twice"))));
      } else {
        root->add(root->call("m", inner).set("size", expr(pick("\"1\"", "[1]"))),
                  Output("m").value(expr(pick("module.m", "module.n"))));
      }
      root->add(Resource("terraform_data", "r").set(pick("input", "inputs"), local("a")));
      root->document(random_.flip() ? "more.tf" : "more.tf.json")
          .add(Locals().set("a", expr(pick("1", "terraform_data.r.id"))),
               Output(pick("other", "m")).value(1));
    }
    app.add(Output("read").value(app.read(base).attr("m")));
    return Project().add(inner, outer, base, app);
  }

 private:
  std::string_view pick(std::string_view right, std::string_view wrong) {
    return place_++ == mistake_ ? wrong : right;
  }

  Random& random_;
  int mistake_;
  int place_ = 0;
};

/// Returns whether an error lies in `root`, or in a module that it calls.
bool affects(const Diagnostics& found, const std::string& root, const std::string& text) {
  return std::ranges::any_of(found, [&](const Diagnostic& one) {
    return one.severity == Severity::error &&
           (one.range.file.starts_with(root) || one.range.file.starts_with("modules/inner") ||
            (one.range.file.starts_with("modules/outer") &&
             text.find("modules/outer") != std::string::npos));
  });
}

BOOST_AUTO_TEST_SUITE(conformance_projects, *tfpp_test::needs_terraform())

BOOST_AUTO_TEST_CASE(three_roots_are_applied_in_order) {
  Root network("network");
  const auto vpc = Resource("terraform_data", "vpc").set("input", "${net}");
  network.add(vpc);
  Root database("prod/database");
  database.backend("local", {{"path", "state/db.tfstate"}});
  database.add(Output("url").value(
      tmpl("db.{}", database.read(network, Output("name").value(vpc.attr("output"))))));
  Root app("prod/app");
  app.add(Output("text").value(
      tmpl("{} {}", app.read(database).attr("url"), app.read(network).attr("name"))));
  const Project project = Project().add(app, database, network);
  const TemporaryDirectory out;
  project.save(out.path());

  const TerraformProgram program(tfpp_test::TerraformJudge::program());
  ProjectApplyOptions options = isolated;
  std::string progress;
  options.on_root = [&](std::string_view root, std::size_t number, std::size_t count) {
    progress +=
        std::to_string(number) + '/' + std::to_string(count) + ' ' + std::string(root) + '\n';
  };
  BOOST_TEST_REQUIRE(project.apply_in_order(program, out.path(), options));
  BOOST_TEST(progress == "1/3 network\n2/3 prod/database\n3/3 prod/app\n");
  for (const std::string& root : project.in_order())
    BOOST_TEST(testing::is_no_op(
        project.working_directory(program, out.path(), root).plan({.run = without_settings()})));
  BOOST_TEST(project.working_directory(program, out.path(), "prod/app")
                 .output(without_settings())
                 .at("text")
                 .value.as_string() == "db.${net} ${net}");
  BOOST_TEST(project.is_current(out.path()));

  options.apply.destroy = true;
  const ProjectApplyResult destroyed = project.apply_in_order(program, out.path(), options);
  BOOST_TEST(destroyed.roots.back().first == "network");
  BOOST_TEST(destroyed.roots.back().second.destroyed == 1U);
}

BOOST_AUTO_TEST_CASE(applying_stops_at_the_first_failure) {
  const auto wrong = Output("o").value(var("missing"));
  const Project project =
      Project().add(Root("first").add(wrong), Root("second").add(Output("o").value(1)));
  const TemporaryDirectory out;
  project.save(out.path());
  const ProjectApplyResult result = project.apply_in_order(
      TerraformProgram(tfpp_test::TerraformJudge::program()), out.path(), isolated);
  BOOST_TEST(!result);
  BOOST_TEST(result.skipped == std::vector<std::string>{"second"});
  BOOST_TEST(
      tfpp_test::says(result.roots.at(0).second.diagnostics.text(), {tfpp_test::line_of(wrong)}));
}

BOOST_AUTO_TEST_CASE(neither_options_nor_inherited_variables_redirect_the_roots) {
  const auto root = [](const char* name) {
    return Root(name).backend("local", {}).add(Resource("terraform_data", name));
  };
  const Project project = Project().add(root("net"), root("app"));
  const TemporaryDirectory out;
  project.save(out.path());
  const TerraformProgram program(tfpp_test::TerraformJudge::program());
  const std::string shared = (out.path() / "shared").string();
  ProjectApplyOptions options = isolated;
  const auto apply = [&] { return project.apply_in_order(program, out.path(), options); };
  options.init.backend_config = {{"path", shared}};
  BOOST_TEST(tfpp_test::rejects(apply, {"roots net", "app", "same state"}));

  options = isolated;
  for (RunOptions* run : {&options.init.run, &options.apply.run})
    std::erase_if(run->environment, [](const EnvironmentVariable& each) { return !each.value; });
  const struct Inherited {
    explicit Inherited(const std::string& path) {
      ::setenv("TF_WORKSPACE", "staging", 1);
      ::setenv("TF_DATA_DIR", path.c_str(), 1);
      ::setenv("TF_CLI_ARGS_apply", ("-state=" + path).c_str(), 1);
    }
    ~Inherited() {
      for (const char* name : {"TF_WORKSPACE", "TF_DATA_DIR", "TF_CLI_ARGS_apply"})
        ::unsetenv(name);
    }
  } inherited(shared);
  BOOST_TEST(tfpp_test::rejects(apply, {"inherited", "TF_WORKSPACE"}));
  ::unsetenv("TF_WORKSPACE");
  BOOST_TEST(apply());
  BOOST_TEST(!std::filesystem::exists(shared));
  BOOST_TEST(std::filesystem::exists(out.path() / "app/terraform.tfstate"));
}

// `validate` only compares the settings of a reader with the backend's schema.
BOOST_AUTO_TEST_CASE(readers_of_backends_with_nested_blocks_are_valid) {
  const Body assumed = Body()
                           .set("bucket", "b-1234567890")
                           .set("region", "r")
                           .block("assume_role", {{"role_arn", "r"}, {"session_name", "s"}});
  const Body cluster =
      Body()
          .set("secret_suffix", "s")
          .block("exec", {{"api_version", "client.authentication.k8s.io/v1"}, {"command", "c"}});
  const Root roots[] = {Root("cos").add(Terraform().backend("cos", assumed)),
                        Root("oss").add(Terraform().backend("oss", assumed)),
                        Root("kubernetes").add(Terraform().backend("kubernetes", cluster)),
                        Root("cloud").add(Terraform().cloud(Cloud().organization("o").workspaces(
                            {{"name", "net"}, {"project", "core"}})))};
  Project project;
  Root app("app");
  for (const Root& root : roots) {
    app.add(Output(root.path()).value(app.read(root)));
    project.add(root);
  }
  const TemporaryDirectory out;
  project.add(app).save(out.path(), {.write = {.target = tfpp_test::TerraformJudge::target()}});
  const auto verdict = tfpp_test::TerraformJudge::validate(tfpp_test::files_in(out.path() / "app"));
  BOOST_TEST(verdict.valid, verdict);
}

BOOST_AUTO_TEST_CASE(check_agrees_with_terraform_on_each_root, *tfpp_test::random_test()) {
  Random random(311);
  for (std::size_t i = 0; i < 10 * tfpp_test::test_rounds(); ++i) {
    const Project project = MutatedProject(random).build();
    const Diagnostics found = check(project);
    const TemporaryDirectory out;
    project.save(out.path());
    for (const std::string& root : project.in_order()) {
      const WorkingDirectory directory(TerraformProgram(tfpp_test::TerraformJudge::program()),
                                       out.path() / root);
      const bool is_valid =
          directory.init(isolated.init) && directory.validate({.run = without_settings()});
      const std::string text = tfpp_test::read_file(directory.path() / "main.tf.json");
      BOOST_TEST(affects(found, root, text) != is_valid,
                 "project " << i << ", " << root << ": " << found << text);
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace conformance_projects_tests
