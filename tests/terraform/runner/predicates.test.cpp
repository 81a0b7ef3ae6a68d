// SPDX-License-Identifier: BSL-1.0
#include "support/fake_program.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/api/tools/predicates/terraform.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>
#include <netinet/in.h>
#include <sys/socket.h>

#include <cstdlib>
#include <string>

namespace terraform_predicates_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::needs_terraform;

AcceptOptions clean() { return {.run = tfpp_test::without_settings()}; }

Document good() {
  return Document().add(Variable("v").type(types::string),
                        Resource("terraform_data", "a").set("input", var("v")));
}

BOOST_AUTO_TEST_SUITE(terraform_predicates)

BOOST_AUTO_TEST_CASE(a_valid_document_validates_and_plans, *needs_terraform()) {
  AcceptOptions options = clean();
  options.variables = {{"v", "x"}};
  BOOST_TEST(accepted_by_terraform(good(), options));
  BOOST_TEST(plans_in_terraform(good(), options));
  BOOST_TEST(accepted_by_terraform(good(), options).message() == "terraform validate succeeded");
}

BOOST_AUTO_TEST_CASE(a_document_finds_its_local_modules_in_a_directory, *needs_terraform()) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"m/main.tf", "variable v {}"}, {"old.tf", "not valid"}});
  AcceptOptions options = clean();
  options.directory = folder.path().string();
  BOOST_TEST(accepted_by_terraform(Document().add(Module("m").source("./m").set("v", 1)), options));
  BOOST_TEST(!accepted_by_terraform(Document().add(Module("m").source("./m")), options));
  BOOST_TEST(std::filesystem::exists(folder.path() / "m/main.tf"));
}

BOOST_AUTO_TEST_CASE(reports_terraform_diagnostics, *needs_terraform()) {
  Document doc;
  doc.add(Resource("terraform_data", "a"), Output("o").value(expr("local.no")));
  for (const TerraformVerdict& outcome :
       {accepted_by_terraform(doc, clean()), plans_in_terraform(doc, clean())}) {
    BOOST_TEST(!outcome);
    BOOST_TEST(!outcome.skipped());
    BOOST_TEST(outcome.message().find("output.o, value") != std::string::npos, outcome);
    BOOST_TEST(outcome.message().find("predicates.test.cpp:") != std::string::npos, outcome);
  }
}

BOOST_AUTO_TEST_CASE(a_plan_time_error_passes_validation, *needs_terraform()) {
  Document doc;
  doc.add(Variable("v").type(types::string),
          Resource("terraform_data", "a").set("input", expr("tonumber(var.v)")));
  AcceptOptions options = clean();
  options.variables = {{"v", "x"}};
  BOOST_TEST(accepted_by_terraform(doc, options));
  const TerraformVerdict outcome = plans_in_terraform(doc, options);
  BOOST_TEST(!outcome);
  BOOST_TEST(outcome.message().find("Invalid function argument") != std::string::npos, outcome);
}

BOOST_AUTO_TEST_CASE(does_not_contact_the_backend, *needs_terraform()) {
  Document doc;
  doc.add(Terraform().backend("s3", {{"bucket", "b"}, {"key", "k"}, {"region", "r"}}),
          Resource("terraform_data", "a"));
  BOOST_TEST(accepted_by_terraform(doc, clean()));
  BOOST_TEST(plans_in_terraform(doc, clean()));
}

BOOST_AUTO_TEST_CASE(a_missing_variable_fails_the_plan, *needs_terraform()) {
  const TerraformVerdict outcome = plans_in_terraform(good(), clean());
  BOOST_TEST(!outcome);
  BOOST_TEST(outcome.message().find("No value for required variable") != std::string::npos,
             outcome);
}

BOOST_AUTO_TEST_CASE(accepts_a_custom_program) {
  const tfpp_test::FakeProgram program("echo '{\"valid\": true}'");
  BOOST_TEST(
      accepted_by_terraform(good(), {.program = TerraformProgram(program.path())}).message() ==
      "terraform validate succeeded");
}

BOOST_AUTO_TEST_CASE(skips_without_terraform) {
  const std::string path = std::getenv("PATH");
  const char* named = std::getenv("TFPP_TERRAFORM");
  const std::string before = named == nullptr ? "" : named;
  ::setenv("PATH", "/nowhere", 1);
  ::unsetenv("TFPP_TERRAFORM");
  const bool is_available = terraform_is_available();
  const TerraformVerdict outcome = accepted_by_terraform(good());
  const TerraformVerdict planned = plans_in_terraform(good());
  ::setenv("PATH", path.c_str(), 1);
  if (named != nullptr) ::setenv("TFPP_TERRAFORM", before.c_str(), 1);
  BOOST_TEST(!is_available);
  BOOST_TEST(outcome.undecided());
  BOOST_TEST(outcome.skipped());
  BOOST_TEST(planned.skipped());
  BOOST_TEST(outcome.message().starts_with("skipped: found neither terraform"));
}

BOOST_AUTO_TEST_CASE(works_as_a_boost_test_precondition,
                     *boost::unit_test::precondition(terraform_is_available)) {
  BOOST_TEST(terraform_is_available());
}

BOOST_AUTO_TEST_CASE(only_a_source_without_a_connection_is_a_failed_download,
                     *tfpp_test::needs_terraform()) {
  const auto with_source = [](const std::string& source) {
    return accepted_by_terraform(Project().add(Root("app").add(Module("m").source(source))),
                                 clean());
  };
  // A socket that does not listen refuses each connection.
  const detail::system::File socket(::socket(AF_INET, SOCK_STREAM, 0));
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof address;
  auto* const generic = reinterpret_cast<sockaddr*>(&address);
  BOOST_TEST_REQUIRE(::bind(socket.descriptor(), generic, size) == 0);
  BOOST_TEST_REQUIRE(::getsockname(socket.descriptor(), generic, &size) == 0);
  const TerraformVerdict unreached =
      with_source("http://127.0.0.1:" + std::to_string(ntohs(address.sin_port)) + "/m.zip");
  BOOST_TEST((unreached.has_failed_download() && unreached.rejected_roots().empty()), unreached);

  const tfpp_test::ScratchDirectory empty;
  const TerraformVerdict wrong = with_source("git::file://" + empty.path().string() + "?ref=v9");
  BOOST_TEST((!wrong.has_failed_download() && wrong.rejected_roots().size() == 1), wrong);
}

BOOST_AUTO_TEST_CASE(validate_sees_the_files_of_a_version_manager, *tfpp_test::needs_terraform()) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{".terraform-version", "1.11"}, {"app/.terraform-version", "1.11"}});
  const auto reads = [](const char* path) {
    return Document().add(Output("v").value(fn::file(path)));
  };
  AcceptOptions options = clean();
  BOOST_TEST(
      accepted_by_terraform(Project()
                                .laid_over(folder.path())
                                .add(Root("app").file("main.tf", reads("../.terraform-version"))),
                            options));
  options.directory = folder.path() / "app";
  BOOST_TEST(accepted_by_terraform(reads(".terraform-version"), options));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_predicates_tests
