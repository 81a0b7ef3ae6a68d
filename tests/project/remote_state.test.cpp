// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace remote_state_tests {

using namespace tfpp;
using tfpp_test::rejects;

/// Returns the backend and the settings with which `prod/app` reads a root with these settings.
std::string read_of(std::string_view settings) {
  Root base("base");
  base.file("backend.tf", "terraform {\n" + std::string(settings) + "\n}\n");
  Root app("prod/app");
  app.add(Output("a").value(app.read(base).attr("a")), Output("b").value(app.read(base).attr("b")));
  for (const auto& [path, document] : Project().add(base, app).documents()) {
    if (const BlockView block = document.find("data.terraform_remote_state.base"))
      return block.get("backend").as_string() + ' ' + block.get("config").json();
  }
  return "";
}

BOOST_AUTO_TEST_SUITE(remote_states)

BOOST_AUTO_TEST_CASE(local_paths_are_relative_to_the_reader) {
  BOOST_TEST(read_of("") == R"(local {"path":"../../base/terraform.tfstate"})");
  BOOST_TEST(read_of(R"(backend "local" { path = "../s/b" })") == R"(local {"path":"../../s/b"})");
  BOOST_TEST(read_of(R"(backend "local" { path = "/s/b" })") == R"(local {"path":"/s/b"})");
}

BOOST_AUTO_TEST_CASE(settings_are_copied_as_literals) {
  BOOST_TEST(read_of("backend \"s3\" {\nbucket = \"b\"\nkey = \"$${k}\"\nassume_role = { role_arn "
                     "= \"r\" }\n}") ==
             R"(s3 {"bucket":"b","key":"$${k}","assume_role":{"role_arn":"r"}})");
  BOOST_TEST(read_of("cloud {\norganization = \"o\"\nworkspaces { name = \"w\" }\n}") ==
             R"(remote {"organization":"o","workspaces":{"name":"w"}})");
}

BOOST_AUTO_TEST_CASE(a_backend_that_cannot_be_mapped_is_an_error) {
  BOOST_TEST(rejects([] { return read_of(R"(backend "s3" { bucket = "b" })"); },
                     {"lacks the setting key"}));
  BOOST_TEST(
      rejects([] { return read_of(R"(backend "other" {})"); }, {"does not know the backend"}));
  BOOST_TEST(rejects(
      [] { return read_of("cloud {\norganization = \"o\"\nworkspaces { tags = [\"t\"] }\n}"); },
      {"single workspace"}));
}

BOOST_AUTO_TEST_CASE(an_output_is_declared_once_where_it_is_read) {
  const Root base("base");
  Root a("a");
  Root b("b");
  a.add(Output("o").value(a.read(base, Output("id").value(1))));
  b.add(Output("o").value(b.read(base, Output("id").value(1))));
  BOOST_TEST(check(Project().add(base, a, b)).text() == "");
  b.add(Output("p").value(b.read(base, Output("id").value(2))));
  BOOST_TEST(rejects([&] { return Project().add(base, a, b).documents(); },
                     {"two different outputs named id"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace remote_state_tests
