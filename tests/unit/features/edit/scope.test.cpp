// SPDX-License-Identifier: BSL-1.0
#include "support/references.hpp"
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace scope_tests {

using namespace tfpp;
using tfpp_test::line_of;
using tfpp_test::rejects;

std::string value_of(const Document& doc, std::string_view address, std::string_view name) {
  return doc.find(address).get(name).json();
}

void add_service(Scope& scope) {
  const auto size = Variable("size").default_(1);
  const auto web = Resource("terraform_data", "web").set("input", size);
  scope.add(size, web, Locals().set("id", web.attr("id")),
            Output("ip").value(tmpl("{} in {}", local("id"), var("region"))).depends_on({web}));
}

BOOST_AUTO_TEST_SUITE(scopes)

BOOST_AUTO_TEST_CASE(a_component_can_be_added_twice) {
  Document doc;
  doc.add(Variable("region"));
  Scope blue(doc, "blue");
  Scope green(doc, "green");
  add_service(blue);
  add_service(green);
  BOOST_TEST(value_of(doc, "terraform_data.blue_web", "input") == R"("${var.blue_size}")");
  BOOST_TEST(value_of(doc, "output.green_ip", "value") ==
             R"("${local.green_id} in ${var.region}")");
  BOOST_TEST(value_of(doc, "output.green_ip", "depends_on") == R"(["terraform_data.green_web"])");
  BOOST_TEST(check(doc).text() == "");
  BOOST_TEST(to_native(blue.resolve(local("id"))) == "local.blue_id");
}

BOOST_AUTO_TEST_CASE(references_follow_a_later_declaration) {
  Document doc;
  Scope blue(doc, "blue");
  blue.add(Output("o").value(var("late")));
  const Variable late = blue.add(Variable("late"));
  BOOST_TEST(value_of(doc, "output.blue_o", "value") == R"("${var.blue_late}")");
  BOOST_TEST(to_native(late.ref()) == "var.blue_late");
}

BOOST_AUTO_TEST_CASE(the_innermost_declaration_wins) {
  Document doc;
  Scope blue(doc, "blue");
  blue.add(Variable("a"), Variable("b"));
  Scope db(blue, "db");
  db.add(Output("o").value(var("a") + var("b")));
  db.add(Variable("b"));
  BOOST_TEST(value_of(doc, "output.blue_db_o", "value") == R"("${var.blue_a + var.blue_db_b}")");
}

BOOST_AUTO_TEST_CASE(literal_text_and_loop_variables_stay) {
  Document doc;
  Scope blue(doc, "blue");
  blue.add(Variable("a"), Output("text").value("var.a ${var.a}"),
           Output("loop").value(expr("[for var in var.a : var.a]")));
  BOOST_TEST(value_of(doc, "output.blue_text", "value") == R"("var.a $${var.a}")");
  BOOST_TEST(value_of(doc, "output.blue_loop", "value") ==
             R"("${[for var in var.blue_a : var.a]}")");
}

BOOST_AUTO_TEST_CASE(a_collision_names_both_lines) {
  const Resource first("a_b", "blue_web");
  const Resource second("a_b", "web");
  Document doc;
  doc.add(first);
  Scope blue(doc, "blue");
  const std::string message = tfpp_test::rejection([&] { return blue.add(second); });
  BOOST_TEST(tfpp_test::says(message, {line_of(first)}));
  BOOST_TEST(tfpp_test::says(message, {line_of(second)}));
  BOOST_TEST(rejects([&] { return Scope(doc, "a b").name("x"); }, {"not an identifier"}));
}

BOOST_AUTO_TEST_CASE(inner_and_outer_work_inside_other_expressions) {
  Document doc;
  Scope db(doc, "db");
  const Variable name("name");
  db.add(Output("o").value(fn::upper(tmpl("{}-{}", db.outer(name), db.inner(name)))));
  db.add(name, Output("loop").value(for_list(
                   db.outer(name), [&](const Expr& x) { return db.outer(x.attr("id")); })));
  BOOST_TEST(to_native(doc.at("output.db_o").get("value").as_expr()) ==
             R"x(upper("${var.name}-${var.db_name}"))x");
  BOOST_TEST(to_json(doc).find("tfpp") == std::string::npos);
  BOOST_TEST(to_native(db.resolve(db.outer(name) + name)) == "var.name + var.db_name");
}

BOOST_AUTO_TEST_CASE(a_marked_reference_is_never_written) {
  Document doc;
  const Scope db(doc, "db");
  doc.add(Output("o").value(db.outer(var("name"))));
  BOOST_TEST(rejects([&] { return to_json(doc); }, {"Scope::outer"}));
  BOOST_TEST(rejects([&] { return to_hcl(doc); }, {"Scope::outer"}));
}

BOOST_AUTO_TEST_CASE(a_later_declaration_leaves_a_returned_reference_alone) {
  Document doc;
  Scope blue(doc, "blue");
  const Variable added = blue.add(Variable("a"));
  Scope db(blue, "db");
  db.add(Output("o").value(added + var("a")));
  db.add(Variable("a"));
  BOOST_TEST(value_of(doc, "output.blue_db_o", "value") == R"("${var.blue_a + var.blue_db_a}")");
}

BOOST_AUTO_TEST_CASE(a_forward_reference_survives_the_erasure_of_another_block) {
  Document doc = Document().add(Variable("gone"));
  Scope db(doc, "db");
  db.add(Output("o").value(var("a")));
  doc.erase("var.gone");
  db.add(Variable("a"));
  BOOST_TEST(tfpp_test::references_to(doc, "var.db_a") == 1U);
}

BOOST_AUTO_TEST_CASE(an_add_that_throws_changes_nothing) {
  Document doc;
  Scope db(doc, "db");
  db.add(Variable("taken"), Output("o").value(var("a")));
  const std::string before = to_json(doc);
  BOOST_CHECK_THROW(db.add(Variable("a"), Variable("taken")), Error);
  BOOST_TEST(to_json(doc) == before);
  doc.erase("var.db_taken").rename("output.db_o", "output.other");
  BOOST_TEST(rejects([&] { return db.add(Variable("a")); }, {"rearranged"}));
  BOOST_TEST(doc.size() == 1U);
  BOOST_TEST(to_native(db.resolve(var("a"))) == "var.a");
}

BOOST_AUTO_TEST_CASE(a_reference_from_outside_gets_the_prefixed_name_as_a_hint) {
  Document doc;
  const Resource web("terraform_data", "web");
  Scope(doc, "blue").add(web);
  doc.add(Output("id").value(web.attr("id")));
  BOOST_TEST(tfpp_test::says(check(doc).text(), {"terraform_data.blue_web?", "Scope::resolve"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace scope_tests
