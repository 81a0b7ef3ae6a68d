// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <utility>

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

BOOST_AUTO_TEST_CASE(nested_blocks_have_the_shape_of_their_backend) {
  BOOST_TEST(read_of("backend \"oss\" {\nbucket = \"b\"\nassume_role { role_arn = \"r\" }\n}") ==
             R"(oss {"bucket":"b","assume_role":[{"role_arn":"r"}]})");
  BOOST_TEST(
      read_of("backend \"kubernetes\" {\nsecret_suffix = \"s\"\nexec { command = \"./t\" }\n}") ==
      R"(kubernetes {"secret_suffix":"s","exec":{"command":"../../base/t"}})");
  BOOST_TEST(
      read_of("cloud {\norganization = \"o\"\nworkspaces {\nname = \"w\"\nproject = \"p\"\n}\n}") ==
      R"(remote {"organization":"o","workspaces":{"name":"w"}})");
}

BOOST_AUTO_TEST_CASE(paths_of_credentials_are_relative_to_the_reader) {
  BOOST_TEST(read_of("backend \"gcs\" {\nbucket = \"b\"\nencryption_key = \"k.txt\"\n}") ==
             R"(gcs {"bucket":"b","encryption_key":"../../base/k.txt"})");
  BOOST_TEST(tfpp_test::says(
      read_of("backend \"s3\" {\nbucket = \"b\"\nkey = \"k\"\n"
              "assume_role_with_web_identity = { web_identity_token_file = \"t\" }\n}"),
      {R"("web_identity_token_file":"../../base/t")"}));
}

BOOST_AUTO_TEST_CASE(credentials_are_not_copied) {
  BOOST_TEST(read_of("backend \"s3\" {\nbucket = \"b\"\nkey = \"k\"\nsecret_key = var.s\n"
                     "access_key = \"x\"\nhttp_proxy = \"http://u:x@p.test\"\n"
                     "assume_role_with_web_identity = { web_identity_token = \"x\" }\n}") ==
             R"(s3 {"bucket":"b","key":"k","http_proxy":"http://p.test"})");
  BOOST_TEST(
      read_of("backend \"gcs\" {\nbucket = \"b\"\ncredentials = \" {}\"\nencryption_key = \"" +
              std::string(42, 'x') + "/=\"\n}") == R"(gcs {"bucket":"b"})");
  BOOST_TEST(read_of("backend \"http\" {\naddress = \"https://u:x@s.test/a\"\n"
                     "headers = { X-Api-Key = \"x\", Team = \"t\" }\n}") ==
             R"(http {"address":"https://s.test/a","headers":{"Team":"t"}})");
  for (const std::string text :
       {"postgres://u:x@db/s", "postgres://db/s?password=x", "password = x"})
    BOOST_TEST(read_of("backend \"pg\" { conn_str = \"" + text + "\" }") == "pg {}");
  BOOST_TEST(read_of(R"(backend "pg" { conn_str = "postgres://u@db/s" })") ==
             R"(pg {"conn_str":"postgres://u@db/s"})");

  const Root base = Root("base").backend("consul", {{"path", "p"}, {"access_token", "hunter2"}});
  Root app("app");
  app.add(Output("o").value(app.read(base)));
  const std::string found = check(Project().add(base, app)).text();
  BOOST_TEST(tfpp_test::says(found, {"omitted-credentials", "access_token"}));
  BOOST_TEST(found.find("hunter2") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(reading_an_output_that_may_be_null_is_a_warning) {
  const auto rules_for = [](const Value& value, bool is_guarded = false) {
    const Root base = Root("base").add(Variable("v").default_(nullptr), Variable("on"),
                                       Locals().set("a", local("b")).set("b", var("v")));
    Root app("app");
    const Expr read = app.read(base, Output("id").value(value));
    app.add(Output("o").value(is_guarded ? fn::try_(read, nullptr) : read));
    std::string rules;
    for (const Diagnostic& each : check(Project().add(base, app))) rules += each.rule;
    return rules;
  };
  BOOST_TEST(rules_for(nullptr) == "null-root-output");
  BOOST_TEST(rules_for(nullptr, true) == "");
  for (const char* text : {"var.on ? 1 : null", "local.a", "try(var.on.a, null)", "one(var.on)"})
    BOOST_TEST(rules_for(expr(text)) == "null-root-output", text);
  for (const char* text : {"var.on", "[null]", "var.v == null ? 1 : var.v", "coalesce(var.v, 1)"})
    BOOST_TEST(rules_for(expr(text)) == "", text);
}

BOOST_AUTO_TEST_CASE(null_is_followed_through_modules_and_terraform_data) {
  Root base("base");
  base.file("m/main.tf", R"(
variable "v" { default = null }
variable "w" { default = 1 }
variable "s" {
  default  = 1
  nullable = false
}
output "v" { value = var.v }
output "w" { value = var.w }
output "s" { value = var.s }
)");
  base.file("more.tf", R"(
module "m" { source = "./m" }
module "g" {
  source = "./m"
  count  = 1
  v      = 1
  w      = null
  s      = null
}
resource "terraform_data" "a" {}
resource "terraform_data" "b" { input = 1 }
)");
  const auto rules_for = [&](const char* text) {
    Root app("app");
    app.add(Output("o").value(app.read(base, Output("id").value(expr(text)))));
    std::string rules;
    for (const Diagnostic& each : check(Project().add(base, app))) rules += each.rule;
    return rules;
  };
  for (const char* text : {"module.m.v", "module.g[0].w", "terraform_data.a.output"})
    BOOST_TEST(rules_for(text) == "null-root-output", text);
  for (const char* text : {"module.m.w", "module.g[0].v", "module.g[0].s", "module.g[*].w",
                           "terraform_data.a.id", "terraform_data.b.output"})
    BOOST_TEST(rules_for(text) == "", text);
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
  BOOST_TEST(check(Project().add(std::as_const(base), std::as_const(a), std::as_const(b))).text() ==
             "");
  b.add(Output("p").value(b.read(base, Output("id").value(2))));
  BOOST_TEST(rejects(
      [&] {
        return Project().add(std::as_const(base), std::as_const(a), std::as_const(b)).documents();
      },
      {"two different outputs named id"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace remote_state_tests
