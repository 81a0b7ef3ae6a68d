// SPDX-License-Identifier: BSL-1.0
// Runs the providers random, local, tls, time and null from the mirror in TFPP_PROVIDERS. None of
// them uses the network.
#include "support/scratch_directory.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/api/tools/terraform/working_directory.hpp>
#include <tfpp/check.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace terraform_real_providers_tests {

using namespace tfpp;
using tfpp_test::needs_providers;
using tfpp_test::TerraformJudge;
using tfpp_test::without_settings;

/// Saves `doc` in `folder` and installs its providers from the mirror only.
WorkingDirectory initialized(const std::filesystem::path& folder, const Document& doc) {
  WorkingDirectory directory(TerraformProgram(TerraformJudge::program()), folder);
  directory.save("main.tf.json", doc, {.write = {.target = TerraformJudge::target()}});
  const auto mirror = std::filesystem::absolute(tfpp_test::environment_variable("TFPP_PROVIDERS"));
  const InitResult init =
      directory.init({.plugin_directories = {mirror}, .run = without_settings()});
  BOOST_TEST_REQUIRE(init.ok, init.diagnostics.text());
  return directory;
}

Resource certificate_of(const Resource& key) {
  return Resource("tls_self_signed_cert", "web")
      .set("private_key_pem", key.attr("private_key_pem"))
      .set("validity_period_hours", 24)
      .set("allowed_uses", List{"server_auth"})
      .block("subject", {{"common_name", "example.test"}});
}

std::set<std::string> errors_of(const Diagnostics& diagnostics) {
  std::set<std::string> errors;
  for (const Diagnostic& one : diagnostics) {
    if (one.severity == Severity::error) errors.insert(one.address + ": " + one.summary);
  }
  return errors;
}

BOOST_AUTO_TEST_SUITE(real_providers)

BOOST_AUTO_TEST_CASE(resources_are_created_and_destroyed, *needs_providers()) {
  const std::string content = "${x} %{y} \"é\"\n";
  const auto name = Resource("random_pet", "name").set("prefix", "web");
  const auto key = Resource("tls_private_key", "web").set("algorithm", "ED25519");
  const auto start = Resource("time_static", "start").set("rfc3339", "2020-02-03T04:05:06Z");
  const Resource certificate = certificate_of(key);
  Document doc;
  doc.add(name, key, start, certificate,
          Resource("local_file", "note").set("filename", "note.txt").set("content", content),
          Resource("null_resource", "hook").set("triggers", {{"name", name.attr("id")}}),
          Output("name").value(name.attr("id")), Output("year").value(start.attr("year")),
          Output("certificate").value(certificate.attr("cert_pem")));
  const TemporaryDirectory folder;
  const WorkingDirectory directory = initialized(folder.path(), doc);

  const ApplyResult apply = directory.apply({.run = without_settings()});
  BOOST_TEST_REQUIRE(apply.ok, apply.diagnostics.text());
  BOOST_TEST(apply.added == 6U);
  BOOST_TEST(tfpp_test::read_file(folder.path() / "note.txt") == content);
  const OutputValues outputs = directory.output(without_settings());
  BOOST_TEST(outputs.at("name").value.as_string().starts_with("web-"));
  BOOST_TEST(outputs.at("year").value.as_number_text() == "2020");
  BOOST_TEST(outputs.at("certificate").value.as_string().starts_with("-----BEGIN CERTIFICATE"));

  BOOST_TEST(directory.destroy({.run = without_settings()}).destroyed == 6U);
  BOOST_TEST(!std::filesystem::exists(folder.path() / "note.txt"));
}

BOOST_AUTO_TEST_CASE(a_plan_shows_what_the_provider_replaces, *needs_providers()) {
  Document doc;
  const auto length = Variable("length").type(types::number).default_(2);
  doc.add(length, Resource("random_pet", "name").set("length", length));
  const TemporaryDirectory folder;
  const WorkingDirectory directory = initialized(folder.path(), doc);
  BOOST_TEST_REQUIRE(directory.apply({.run = without_settings()}).ok);

  const Plan plan = directory.plan({.variables = {{"length", 3}}, .run = without_settings()});
  const ResourceChange* change = plan.find("random_pet.name");
  BOOST_TEST_REQUIRE((change != nullptr), plan.diagnostics.text());
  BOOST_TEST((change->action == ChangeAction::replace));
  BOOST_TEST(change->before["length"].as_number_text() == "2");
  BOOST_TEST(change->after["length"].as_number_text() == "3");
}

BOOST_AUTO_TEST_CASE(check_finds_with_the_schemas_what_validate_finds, *needs_providers()) {
  const auto key = Resource("tls_private_key", "web").set("algorithm", "ED25519");
  Document doc;
  doc.add(key, certificate_of(key));
  const TemporaryDirectory folder;
  WorkingDirectory directory = initialized(folder.path(), doc);
  const Schemas schemas = directory.schemas(without_settings());
  const CheckOptions options{.target = TerraformJudge::target(), .schemas = &schemas};
  BOOST_TEST(check(doc, options).text() == "");

  doc.add(Resource("tls_private_key", "misspelled").set("algorithm", "RSA").set("rsa_bit", 2048),
          Resource("tls_private_key", "incomplete"),
          Resource("tls_private_key", "mistyped").set("algorithm", List{"RSA"}));
  directory.save("main.tf.json", doc);
  const auto theirs = errors_of(directory.validate({.run = without_settings()}).diagnostics);
  BOOST_TEST(theirs.size() == 3U);
  BOOST_TEST(errors_of(check(doc, options)) == theirs, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(an_ephemeral_resource_is_not_a_change, *needs_providers()) {
  Document doc;
  doc.add(Ephemeral("random_password", "secret").set("length", 8), Resource("random_pet", "name"));
  const TemporaryDirectory folder;
  const WorkingDirectory directory = initialized(folder.path(), doc);
  BOOST_TEST_REQUIRE(directory.apply({.run = without_settings()}).ok);

  const Plan plan = directory.plan({.run = without_settings()});
  BOOST_TEST_REQUIRE(plan.ok, plan.diagnostics.text());
  BOOST_TEST(testing::is_no_op(plan));
}

// Law E2, for the values that a mock provider makes up.
BOOST_AUTO_TEST_CASE(an_offline_plan_with_mocks_fails_if_the_test_does, *needs_providers()) {
  const auto certificates = Data("tls_certificate", "c").set("content", "none");
  const auto shuffle = Resource("random_shuffle", "s").set("input", List{"a"});
  const std::string tls = "mock_provider tls {}\n";
  const std::string early = tls + "mock_provider random {\noverride_during = plan\n";
  std::vector<std::pair<std::string, Expr>> cases{
      {tls, certificates.attr("certificates")[0]},
      {tls, fn::length(certificates.attr("certificates"))}};
  const Target judge = TerraformJudge::target();
  if (judge.product == Product::terraform && judge.version >= grammar::Version{1, 11}) {
    cases.emplace_back(early + "}\n", shuffle.attr("result")[0]);
    cases.emplace_back(early + "mock_resource random_shuffle {}\n}\n", shuffle.attr("result")[0]);
  }
  const tfpp_test::ScratchDirectory folder;
  WorkingDirectory directory = initialized(folder.path(), Document().add(certificates, shuffle));
  const Schemas schemas = directory.schemas(without_settings());
  std::set<bool> verdicts;
  for (const auto& [mocks, value] : cases) {
    directory.save("output.tf.json", Document().add(Output("o").value(value)));
    folder.write({{"a.tftest.hcl", mocks + "run r { command = plan }\n"}});
    const Plan plan =
        plan_offline(load_directory(folder.path()),
                     {.schemas = &schemas,
                      .target = judge,
                      .mocks = Mocks().add(*load_file(folder.path() / "a.tftest.hcl"))});
    const TestResult test = directory.test({.run = without_settings()});
    BOOST_TEST(plan.ok == test.ok, mocks << plan.diagnostics << test);
    verdicts.insert(test.ok);
  }
  BOOST_TEST(verdicts.size() == 2U);
}

BOOST_AUTO_TEST_CASE(ignore_changes_needs_brackets_for_the_key_of_a_map, *needs_providers()) {
  const auto name = Variable("name").default_("first");
  const auto pet = [&](const char* label, const char* entry) {
    return Resource("random_pet", label)
        .set("keepers", {{"Name", name}})
        .lifecycle(Lifecycle().ignore_changes({entry}));
  };
  Document doc;
  doc.add(name, pet("brackets", R"(keepers["Name"])"), pet("dot", "keepers.Name"));
  const TemporaryDirectory folder;
  const WorkingDirectory directory = initialized(folder.path(), doc);
  BOOST_TEST_REQUIRE(directory.apply({.run = without_settings()}).ok);

  const Plan plan = directory.plan({.variables = {{"name", "second"}}, .run = without_settings()});
  BOOST_TEST_REQUIRE((plan.find("random_pet.dot") != nullptr), plan.diagnostics.text());
  BOOST_TEST((plan.find("random_pet.dot")->action == ChangeAction::replace));
  BOOST_TEST((plan.find("random_pet.brackets")->action == ChangeAction::no_op));

  const Schemas schemas = directory.schemas(without_settings());
  const Diagnostics found = check(doc, {.schemas = &schemas, .lint = true});
  BOOST_TEST_REQUIRE(found.size() == 1U, found.text());
  BOOST_TEST(found[0].address == "random_pet.dot");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_real_providers_tests
