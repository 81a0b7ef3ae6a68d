// SPDX-License-Identifier: BSL-1.0
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace project_installed_modules_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::says;

Project calling(const Module& call) {
  return Project().add(Root("dev").add(call), Root("eu/prod").add(call));
}

Module net(const char* input = "name", const char* version = "1.0.0") {
  return Module("net").source("acme/net/aws").version(version).set(input, "shop");
}

/// A saved project, in whose roots a test installs the module.
struct Saved {
  Saved() { calling(net()).save(path); }

  void install(const std::string& root) const {
    const std::string modules = root + "/.terraform/modules/";
    folder.write(
        {{modules + "modules.json", R"({"Modules": [{"Key": "net", "Source": "acme/net/aws",
                                        "Version": "1.0.0", "Dir": ".terraform/modules/net"}]})"},
         {modules + "net/main.tf",
          "variable name {}\nmodule part { source = \"./part\" }\n"
          "resource t_vpc v {\nname = var.name\n"
          "motd = file(\"${path.module}/motd.txt\")\n}"},
         {modules + "net/motd.txt", "hello"},
         {modules + "net/part/main.tf", "resource t_bucket b { public = true }"}});
  }

  tfpp_test::ScratchDirectory folder{};
  std::string path = PathText(folder.path());
};

struct Installed : Saved {
  Installed() {
    for (const char* root : {"dev", "eu/prod"}) install(root);
  }
};

int count_of(const std::string& part, const std::string& text) {
  int count = 0;
  for (std::size_t at = 0; (at = text.find(part, at)) != std::string::npos; ++at) ++count;
  return count;
}

BOOST_AUTO_TEST_SUITE(project_installed_modules)

BOOST_FIXTURE_TEST_CASE(a_project_is_checked_like_its_loaded_roots, Installed) {
  const CheckOptions options{.directory = path};
  BOOST_TEST(checks_clean(calling(net()), options));
  BOOST_TEST(checks_clean(calling(net()).laid_over(path)));
  const Diagnostics found = check(calling(net("nmae")), options);
  BOOST_TEST(says(found.text(), {"mean \"name\"?", "dev/main.tf.json", "eu/prod/main.tf.json"}));
}

BOOST_FIXTURE_TEST_CASE(a_plan_has_the_objects_and_files_of_installed_modules, Installed) {
  const tfpp_test::Files before = tfpp_test::files_in(folder.path());
  const Project named = Project().laid_over(path).add(Root("dev").add(net()));
  const Root prod = Root("eu/prod").add(net());
  for (const Plan& plan : {plan_offline(calling(net()), {.directory = path}).at("eu/prod"),
                           plan_offline(named).at("dev"), plan_offline(named.root("dev")),
                           plan_offline(prod, {.directory = path}),
                           plan_offline(prod, {.directory = path + "/eu/prod"})}) {
    BOOST_TEST(plan.diagnostics.text().find("Unused option") == std::string::npos);
    BOOST_TEST(all(plan, creates("t_vpc"), with("name", "shop"), with("motd", "hello")));
    BOOST_TEST(creates(plan, "module.net.module.part.t_bucket.b"));
  }
  BOOST_TEST((tfpp_test::files_in(folder.path()) == before));
}

BOOST_FIXTURE_TEST_CASE(predicates_search_installed_modules, Saved) {
  const Project project = calling(net()).laid_over(path);
  BOOST_TEST(none(project, resources("t_queue")).undecided());
  for (const char* root : {"dev", "eu/prod"}) install(root);
  const auto judge = [](const Subject& subject, std::size_t roots) {
    BOOST_TEST(none(subject, resources("t_queue")));
    BOOST_TEST(count_is(subject, resources("t_bucket"), roots));
    const Verdict verdict = none(subject, resources("t_bucket"), with("public", true));
    BOOST_TEST((!verdict && !verdict.undecided()), verdict);
    BOOST_TEST(says(verdict.message(), {"module.net.module.part.t_bucket.b"}));
  };
  judge(project, 2);
  judge(load_directory(path + "/dev"), 1);
}

BOOST_FIXTURE_TEST_CASE(a_missing_or_old_module_is_reported_once_with_its_command, Saved) {
  install("dev");
  const auto messages = [](const Project& project) {
    return std::vector{check(project).text(), none(project, resources("t_queue")).message(),
                       none(plan_offline(project), creates("t_queue")).message(),
                       none(Plan(plan_offline(project)), creates("t_queue")).message()};
  };
  const auto command = [&](const std::string& root) { return root + " get"; };
  for (const std::string& text : messages(calling(net()).laid_over(path))) {
    BOOST_TEST(count_of(command("/eu/prod"), text) == 1, text);
    BOOST_TEST(count_of(command("/dev"), text) == 0, text);
  }
  for (const std::string& text : messages(calling(net("name", "2.0.0")).laid_over(path)))
    BOOST_TEST(says(text, {"1.0.0 does not satisfy", command("/dev")}));
  for (const std::string& text : messages(calling(net())))
    BOOST_TEST(says(text, {"Project::laid_over", "root dev"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace project_installed_modules_tests
