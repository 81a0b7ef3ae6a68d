// SPDX-License-Identifier: BSL-1.0
// Which modules and files a predicate covers, and what it says about the others.
#include "support/policies.hpp"
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>

namespace testing_called_modules_tests {

using namespace tfpp;
using namespace tfpp::testing;
using namespace tfpp_test;

Document inner() {
  const auto key = Resource("aws_key_pair", "k");
  return Document().add(Module("git").source("git::https://example.com/m.git"), key,
                        Provider("aws").set("access_key", var("key")),
                        Variable("key").nullable(false),
                        Resource("aws_instance", "web").set("key_name", key.attr("id")),
                        Resource("aws_sqs_queue", "jobs").set("name", "inner"));
}

Document with_remote_call() {
  return Document().add(Module("vpc").source("terraform-aws-modules/vpc/aws"), Variable("env"),
                        Resource("aws_sqs_queue", "jobs").set("name", "jobs"));
}

void expect_violations(const Subject& subject) {
  BOOST_TEST(result_of(none(subject, modules(), with("source", substring("git::")))) == "fails");
  BOOST_TEST(result_of(none(subject, providers("aws"))) == "fails");
  BOOST_TEST(references(subject, "aws_instance.*", "aws_key_pair.*"));
  BOOST_TEST(result_of(all(subject, resources("aws_sqs_queue.jobs"), with("name", "jobs"))) ==
             "fails");
  BOOST_TEST(count_is(subject, modules(), 3));
  BOOST_TEST(count_is(subject, modules().without_modules(), 2));
  BOOST_TEST(none(subject, providers("google")));
  BOOST_TEST(none(subject, variables("key")));
}

BOOST_AUTO_TEST_SUITE(called_modules)

BOOST_AUTO_TEST_CASE(calls_providers_and_references_are_found_in_local_modules) {
  const ScratchDirectory folder;
  folder.write(
      {{"main.tf", to_hcl(with_remote_call().add(Module("m").source("./m").set("key", "a")))},
       {"m/main.tf", to_hcl(inner())}});
  expect_violations(std::filesystem::path(folder.path()));

  const auto module = LocalModule("m").add(inner());
  Root prod("prod");
  prod.add(with_remote_call(), prod.call("m", module).set("key", "a"));
  expect_violations(Project().add(module, prod));
}

BOOST_AUTO_TEST_CASE(references_of_an_output_are_not_those_of_its_namesake_in_a_module) {
  const ScratchDirectory folder;
  folder.write(
      {{"main.tf", to_hcl(Document().add(Variable("t"), Output("id").value(1),
                                         Module("m").source("./m").set("t", 2)))},
       {"m/main.tf", to_hcl(Document().add(Variable("t"), Output("id").value(var("t"))))}});
  const std::filesystem::path& path = folder.path();
  BOOST_TEST(!references(path, "output.id", "var.t"));
  BOOST_TEST(references(path, "output.*", "var.t"));
}

BOOST_AUTO_TEST_CASE(an_installed_module_adds_resources_but_no_calls_or_providers) {
  const ScratchDirectory folder;
  folder.write(
      {{"main.tf", "module \"far\" { source = \"git::https://example.com/far.git\" }"},
       {".terraform/modules/modules.json",
        R"({"Modules":[{"Key":"far","Source":"git::https://example.com/far.git","Dir":".terraform/modules/far"}]})"},
       {".terraform/modules/far/main.tf", to_hcl(inner().add(Module("gone").source("./gone")))}});
  const std::filesystem::path& path = folder.path();
  BOOST_TEST(has_resource(path, "aws_key_pair"));
  BOOST_TEST(count_is(path, modules(), 1));
  BOOST_TEST(none(path, providers()));
}

BOOST_AUTO_TEST_CASE(only_a_missing_local_module_puts_calls_and_providers_in_doubt) {
  Document doc = with_remote_call();
  BOOST_TEST(count_is(doc, modules(), 1));
  BOOST_TEST(none(doc, providers()));
  BOOST_TEST(!references(doc, "aws_sqs_queue", "var.*"));
  doc.add(Module("m").source("./m"), Output("o").value(1));
  BOOST_TEST(count_is(doc, modules(), 2).undecided());
  BOOST_TEST(none(doc, providers()).undecided());
  BOOST_TEST(references(doc, "aws_sqs_queue", "var.*").undecided());
  BOOST_TEST(count_is(doc, modules("m"), 1));
  BOOST_TEST(!references(doc, "aws_sqs_queue", "var.env"));
  BOOST_TEST(!references(doc, "aws_sqs_queue.jobs", "var.*"));
  BOOST_TEST(!references(doc, "output.*", "var.*"));
}

BOOST_AUTO_TEST_CASE(a_missing_module_puts_no_declared_address_in_doubt) {
  const Document doc = with_remote_call();
  BOOST_TEST(all(doc, resources("aws_sqs_queue.jobs"), with("name", "jobs")));
  BOOST_TEST(!has_resource(doc, "aws_sqs_queue.jobs", with("name", "other")));
  for (const char* open : {"aws_sqs_queue.dead_letters", "aws_sqs_queue.j*", "aws_sqs_queue"})
    BOOST_TEST(has_resource(doc, open, with("name", "other")).undecided(), open);
  BOOST_TEST(says(has_resource(doc, "aws_eip").message(),
                  {R"(has(doc, resources("aws_eip").without_modules()))"}));
}

BOOST_AUTO_TEST_CASE(a_guard_cannot_tell_about_blocks_that_the_file_cannot_have) {
  const Loaded values = load("db_password = \"a\"", {.name = "prod.tfvars"});
  for (const Selector& selector : {variables("db_password"), resources(), locals()}) {
    BOOST_TEST(none(values, selector).undecided());
    BOOST_TEST(has(values, selector).undecided());
  }
  const Loaded tests = load("run \"a\" {}", {.name = "a.tftest.hcl"});
  BOOST_TEST(none(tests, resources()).undecided());
  BOOST_TEST(none(tests, blocks("run", "other")));
  BOOST_TEST(none(with_remote_call(), blocks("run")).undecided());
}

BOOST_AUTO_TEST_CASE(a_guard_cannot_tell_if_its_pattern_for_types_matches_only_a_name) {
  const Document doc = Document().add(Resource("aws_db_instance", "legacy_db"),
                                      Resource("aws_iam_access_key", "google_bucket"));
  for (const char* slip : {"*legacy*", "legacy*", "*legacy_db*", "aws_iam_access_keys"})
    BOOST_TEST(none(doc, resources(slip)).undecided(), slip);
  for (const char* right : {"*legacy*.*", "*modern*", "google_*", "*_bucket"})
    BOOST_TEST(none(doc, resources(right)), right);
  BOOST_TEST(has_resource(doc, "*.*legacy*"));
}

BOOST_AUTO_TEST_CASE(an_unknown_rule_is_an_error) {
  const Document doc = Document().add(Output("o").value(var("missing")));
  BOOST_TEST(rejects([&] { return has_diagnostic(doc, "undeclared-varable"); },
                     {"did you mean undeclared-variable?"}));
  BOOST_TEST(rejects([&] { return has_diagnostic(doc, "tagged"); }, {"there is no rule"}));
  const CheckOptions options{.rules = {{"tagged", [](const Document&, RuleReport&) {}}}};
  BOOST_TEST(!has_diagnostic(doc, "tagged", "*", options));
  BOOST_TEST(!has_diagnostic(check(doc, options), "tagged"));
  BOOST_TEST(!has_diagnostic(doc, "unused-*"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace testing_called_modules_tests
