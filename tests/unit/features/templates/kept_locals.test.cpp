// SPDX-License-Identifier: BSL-1.0
#include "unit/features/templates/rendering.hpp"
#include <tfpp/scope.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace kept_locals_tests {

using namespace tfpp;
using namespace tfpp_test;

std::string with_names(const std::string& blocks) {
  return "variable \"n\" { type = list(string) }\nlocals { names = var.n }\n" + blocks;
}

std::string kept(const std::string& blocks, const Value& names = List{"x", "y"}) {
  return rendered_hcl(with_names(blocks), {{"n", names}, {"local.names", local("names")}});
}

BOOST_AUTO_TEST_SUITE(kept_locals)

BOOST_AUTO_TEST_CASE(a_local_value_that_is_given_itself_is_kept_with_its_uses) {
  const std::string uses = R"(
resource "a_b" "c" {
  for_each = toset(local.names)

  first = "${local.names[0]}-a"

  dynamic "d" {
    for_each = local.names

    content {
      e = d.value
    }
  }
}
)";
  BOOST_TEST(kept(uses) ==
             "locals {\n  names = [\"x\", \"y\"]\n}\n" + to_hcl(template_of(uses)).insert(0, "\n"));
}

BOOST_AUTO_TEST_CASE(a_kept_local_value_stays_without_a_use) {
  BOOST_TEST(kept("resource \"a_b\" \"c\" {\n count = 0 * length(var.n)\n d = local.names\n}") ==
             "locals {\n  names = [\"x\", \"y\"]\n}\n");
}

BOOST_AUTO_TEST_CASE(a_kept_constant_is_not_inlined) {
  const std::string text = rendered_hcl(
      "variable \"n\" {}\nlocals { p = \"a\" }\noutput \"o\" { value = \"${local.p}-${var.n}\" }",
      {{"n", "b"}, {"local.p", local("p")}});
  BOOST_TEST(text == "locals {\n  p = \"a\"\n}\n\noutput \"o\" {\n  value = \"${local.p}-b\"\n}\n");
}

BOOST_AUTO_TEST_CASE(a_kept_local_value_decides_no_count) {
  const std::string text = kept(
      "resource \"a_b\" \"c\" {\n count = length(local.names)\n d = local.names[0]\n}", List{});
  BOOST_TEST(text.find("count = length(local.names)") != std::string::npos, text);
  // Terraform's validation would reject the index, because it knows the empty list.
  BOOST_TEST(text.find("local.names[0] if count.index >= 0][0]") != std::string::npos, text);
}

BOOST_AUTO_TEST_CASE(a_scope_renames_a_kept_local_value) {
  const Document model = template_of(with_names(R"(output "o" { value = toset(local.names) })"));
  Document doc;
  Scope(doc, "a").add(render_template(model, {{"n", List{"x"}}, {"local.names", local("names")}}));
  BOOST_TEST(
      to_hcl(doc) ==
      "locals {\n  a_names = [\"x\"]\n}\n\noutput \"a_o\" {\n  value = toset(local.a_names)\n}\n");
}

BOOST_AUTO_TEST_CASE(a_value_may_refer_to_a_kept_local_value_unless_that_closes_a_cycle) {
  const std::string text =
      rendered_hcl(with_names("variable \"m\" {}\noutput \"o\" { value = var.m }"),
                   {{"n", List{"x"}}, {"m", local("names")}, {"local.names", local("names")}});
  BOOST_TEST(text.ends_with("value = local.names\n}\n"), text);
  BOOST_TEST(kept("", local("names")).ends_with("local.names closes a cycle; remove it"));
}

BOOST_AUTO_TEST_CASE(another_name_or_value_is_an_error) {
  BOOST_TEST(rendered_hcl(with_names(""), {{"n", List{"a"}}, {"local.name", local("name")}}) ==
             "cannot keep local.name: the template has no such local value; did you mean "
             "\"local.names\"?");
  BOOST_TEST(rendered_hcl(with_names(""), {{"n", List{"a"}}, {"local.names", List{"x"}}}) ==
             "cannot set local.names: a local value takes no value from the caller; pass "
             "local(\"names\") to keep it, or make it a variable");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace kept_locals_tests
