// SPDX-License-Identifier: BSL-1.0
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <fstream>
#include <string>

namespace repeated_template_tests {

using namespace tfpp;

Document native(const std::string& text) {
  auto loaded = load(text, {.name = "main.tf"});
  BOOST_REQUIRE_MESSAGE(static_cast<bool>(loaded), loaded.diagnostics());
  return *loaded;
}

std::string as_loaded(const Document& doc) { return to_hcl(doc, {.layout = Layout::as_loaded}); }

std::string meta(const std::string& agent) {
  return "terraform {\nprovider_meta \"aws\" { user_agent = [\"" + agent + "\"] }\n}\n";
}

BOOST_AUTO_TEST_SUITE(repeated_templates)

BOOST_AUTO_TEST_CASE(equal_provider_meta_blocks_become_one) {
  const Document model = native(meta("a") + R"(output "o" { value = local.x })");
  Document doc;
  for (const char* name : {"a", "b"}) {
    Scope scope(doc, name);
    scope.add(model);
    scope.add(Locals().set("x", 1));
  }
  doc.add(*load(to_json(native(meta("a")))));
  BOOST_TEST(to_hcl(doc) == to_hcl(native(meta("a") + R"(output "a_o" { value = local.a_x }
    locals { a_x = 1 }
    output "b_o" { value = local.b_x }
    locals { b_x = 1 })")));
  BOOST_CHECK_THROW(Scope(doc, "c").add(native(meta("b"))), Error);
}

BOOST_AUTO_TEST_CASE(the_other_settings_next_to_provider_meta_stay) {
  const Document model = native(R"(terraform {
      required_version = ">= 1.5"
      required_providers { aws = { source = "hashicorp/aws" } }
      provider_meta "aws" { user_agent = ["a"] }
    })");
  Document doc;
  for (const char* name : {"a", "b"}) Scope(doc, name).add(model);
  BOOST_TEST(to_hcl(doc) == to_hcl(model) + "\nterraform {\n  required_version = \">= 1.5\"\n}\n");
}

BOOST_AUTO_TEST_CASE(a_scope_refuses_to_move_one_address_to_two) {
  const Document model = native("resource \"a\" \"b\" {}\nmoved {\nfrom = a.old\nto = a.b\n}");
  Document doc;
  Scope(doc, "x").add(model);
  const Document before = doc;
  BOOST_CHECK_EXCEPTION(Scope(doc, "y").add(model), Error, [](const Error& error) {
    return std::string(error.what())
        .starts_with("cannot move a.old both to a.x_b, at main.tf, and to a.y_b, at main.tf: ");
  });
  BOOST_TEST((doc == before));
}

BOOST_AUTO_TEST_CASE(a_scope_accepts_moves_that_do_not_conflict) {
  const Document model = native(
      "resource \"a\" \"b\" { count = 1 }\nmoved {\nfrom = a.b\nto = a.b[0]\n}\n"
      "moved {\nfrom = a.old\nto = a.outer\n}");
  Document doc;
  for (const char* name : {"x", "y"}) Scope(doc, name).add(model);
  BOOST_TEST(doc.blocks("moved").size() == 4U);
}

const std::string grouped = R"(variable "n" {}

locals {
  a = b.c.d

  long = b.c.e
}

resource "a" "b" {
  count = 1

  input = var.n # Why.
  x     = var.n == 1 ? null : 2

  # Above.
  triggers_replace = [local.a, local.long]
  script           = <<-E
    run
  E

  tags = {
    a = 1

    long = 2
  }

  dynamic "rule" {
    for_each = [1]
    content {
      a = rule.value

      long = 2
    }
  }
}
)";

BOOST_AUTO_TEST_CASE(blank_lines_survive_a_scope) {
  const std::string expected = R"(locals {
  s_a = b.c.d

  s_long = b.c.e
}

resource "a" "s_b" {
  count = 1

  input = 1 # Why.

  # Above.
  triggers_replace = [local.s_a, local.s_long]
  script           = <<-EOT
    run
  EOT

  tags = {
    a = 1

    long = 2
  }

  rule {
    a = 1

    long = 2
  }
}
)";
  Document built;
  Document loaded = native("variable \"v\" {}\n");
  for (Document* doc : {&built, &loaded}) {
    Scope(*doc, "s").add(render_template(native(grouped), {{"n", 1}}));
  }
  BOOST_TEST(as_loaded(built) == expected);
  BOOST_TEST(as_loaded(loaded) == "variable \"v\" {}\n\n" + expected);
  BOOST_TEST(to_json(built, {.layout = Layout::as_loaded}) == to_json(built));
}

BOOST_AUTO_TEST_CASE(blank_lines_survive_in_a_template_of_several_files) {
  const std::string block = "resource \"a\" \"b\" {\n  count = 2\n\n  long_name = 1\n}\n";
  const TemporaryDirectory folder;
  std::ofstream(folder.path() / "main.tf") << "# Note.\n" << block;
  std::ofstream(folder.path() / "variables.tf") << "variable \"n\" {}\n";
  BOOST_TEST(as_loaded(render_template(*load_directory(folder.path()), {{"n", 1}})) ==
             "# Note.\n" + block);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace repeated_template_tests
