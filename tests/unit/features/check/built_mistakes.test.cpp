// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/load.hpp>
#include <tfpp/project.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <thread>
#include <utility>

namespace built_mistakes_tests {

using namespace tfpp;
using tfpp_test::line_of;
using tfpp_test::says;

template <class Subject>
std::string errors(const Subject& subject, const Rule& rule) {
  std::string out;
  for (const Diagnostic& one : check(subject))
    if (one.violates(rule) && one.severity == Severity::error) out += one.text();
  return out;
}

Document with_value(const ValueView& value) {
  return Document().add(Variable("env"), Resource("t_r", "a"), Output("o").value(value));
}

BOOST_AUTO_TEST_SUITE(built_mistakes)

BOOST_AUTO_TEST_CASE(an_ambiguous_reference_names_both_lines_across_files) {
  const Variable outside("name");
  const Variable inside("name");
  Root root("app");
  Scope(root, "db").add(inside, Output("o").value(outside));
  BOOST_TEST(errors(root, rules::ambiguous_reference) == "");
  root.document("other.tf").add(outside);
  const ModuleFiles files{&root.document(), &root.document("other.tf")};
  for (const std::string& text :
       {errors(root, rules::ambiguous_reference), errors(files, rules::ambiguous_reference),
        errors(Project().add(std::as_const(root)), rules::ambiguous_reference)})
    BOOST_TEST(says(text, {line_of(inside), line_of(outside)}));
  root.for_each<Output>("*", [&](Output& output) { output.value(outside); });
  BOOST_TEST(errors(root, rules::ambiguous_reference) == "");
}

BOOST_AUTO_TEST_CASE(an_ambiguous_local_value_can_move_to_another_document) {
  Document from;
  Document to = Document().add(Variable("a"));
  Scope(from, "db").add(Variable("a"), Locals{{"l", var("a")}});
  move_block(from, "local.db_l", to);
  BOOST_TEST(says(errors(to.add(from), rules::ambiguous_reference), {"var.db_a"}));
}

BOOST_AUTO_TEST_CASE(reports_a_resolve_before_the_declaration) {
  Document doc;
  Scope db(doc, "db");
  doc.add(Variable("a"), Output("o").value(db.resolve(var("a"))));
  db.add(Variable("a"));
  BOOST_TEST(says(errors(doc, rules::ambiguous_reference), {"resolve"}));
}

BOOST_AUTO_TEST_CASE(reports_a_dollar_before_a_placeholder) {
  Document doc = with_value(fn::upper(tmpl("web-${}", var("env"))));
  BOOST_TEST(errors(doc, rules::stray_dollar) != "");
  BOOST_TEST(errors(with_value(tmpl("${}", var("env"))), rules::stray_dollar) != "");
  BOOST_TEST(errors(with_value(tmpl("WEB${}", var("env"))), rules::stray_dollar) != "");
  BOOST_TEST(errors(with_value(tmpl("$HOME/US${}$", var("env"))), rules::stray_dollar) == "");
  BOOST_TEST(
      errors(load(to_json(with_value(as_is(tmpl("${}", var("env")))))), rules::stray_dollar) == "");
  doc.edit<Output>("output.o", [](Output& o) { o.comment("tfpp:ignore stray-dollar"); });
  BOOST_TEST(errors(doc, rules::stray_dollar) == "");
}

BOOST_AUTO_TEST_CASE(reports_a_comparison_of_a_converted_element_with_a_number) {
  const auto is_reported = [](const ValueView& all, const Expr& test) {
    const auto block = Resource("t_r", "a").for_each(all).set("a", cond(test, 1, 2));
    return !errors(Document().add(block), rules::string_key_compared).empty();
  };
  BOOST_TEST(is_reported(std::vector{80, 443}, each::value == 80));
  BOOST_TEST(is_reported(List{true}, each::value != true));
  BOOST_TEST(is_reported(List{80}, each::value == -1));
  BOOST_TEST(is_reported(List{80}, fn::contains(List{443}, each::value)));
  BOOST_TEST(is_reported({{"80", 1}}, each::key == 80));
  BOOST_TEST(!is_reported(List{80}, each::value == "80"));
  BOOST_TEST(!is_reported(List{80}, fn::tonumber(each::value) == 80));
  BOOST_TEST(!is_reported({{"http", 80}}, each::value == 80));
}

BOOST_AUTO_TEST_CASE(a_former_name_in_a_scope_needs_inner_or_outer) {
  Document doc;
  Scope db(doc, "db");
  const Resource now("t_r", "now");
  db.add(Moved(db.inner(resource("t_r", "a")), now), Removed(db.outer(resource("t_r", "b"))),
         Removed("t_r.db_c"), Moved(now, now[0]));
  db.add(now);
  BOOST_TEST((doc.find("moved.t_r.db_a") && doc.find("removed.t_r.b")));
  BOOST_TEST(errors(doc, rules::unprefixed_move) == "");
  db.add(*load(R"({"removed": {"from": "t_r.gone"}})"));
  db.add(Document().add(Resource("t_r", "old")).rename("t_r.old", "t_r.new", {.moved = true}));
  BOOST_TEST(says(errors(doc, rules::unprefixed_move), {"t_r.gone", "t_r.old"}));
}

BOOST_AUTO_TEST_CASE(a_validation_means_its_own_variable) {
  Document doc = Document().add(Variable("n"));
  Scope(doc, "db").add(Variable("n").validation(var("n") > 0, "It must be positive."));
  BOOST_TEST(errors(doc, rules::ambiguous_reference) == "");
}

BOOST_AUTO_TEST_CASE(reports_an_iterator_that_braced_content_hides) {
  const auto found = [](Dynamic inner, bool uses_outer) {
    const auto fill = [&](Body& body, const Iterator& outer) {
      body.dynamic(inner.for_each(outer.value).content({{"a", uses_outer ? outer.key : var("a")}}));
    };
    const auto block =
        Resource("t_r", "a").dynamic(Dynamic("rule").for_each(var("a")).content(fill));
    return errors(Document().add(block), rules::shadowed_iterator);
  };
  BOOST_TEST(found(Dynamic("rule"), true) != "");
  BOOST_TEST(found(Dynamic("rule"), false) == "");
  BOOST_TEST(found(Dynamic("rule").iterator("inner"), true) == "");
}

BOOST_AUTO_TEST_CASE(reports_a_reference_in_the_value_of_a_variable_file) {
  const auto found = [](const LiteralView& value) {
    return errors(VariableValues().set("name", value), rules::not_writable);
  };
  BOOST_TEST(says(found("web-${var.env}"), {"the value of name", "as_is("}));
  BOOST_TEST(found(as_is("web-${var.env}")) == "");
}

BOOST_AUTO_TEST_CASE(reports_a_hidden_iterator_in_a_value_or_from_another_thread) {
  const auto found = [](const auto& add) {
    const auto fill = [&](Body& body, const Iterator& outer) {
      add(body, outer.key);
      body.set("after", outer.value);
    };
    const auto block =
        Resource("t_r", "a").dynamic(Dynamic("rule").for_each(var("a")).content(fill));
    return errors(Document().add(block), rules::shadowed_iterator);
  };
  const auto filled = [](const Expr& outer) {
    return Dynamic("rule").for_each(outer).content([&](Body& body) { body.set("a", outer); });
  };
  const auto in_value = [&](Dynamic inner) {
    return found([&](Body& body, const Expr& outer) {
      body.block_in_list("m", Body().dynamic(inner.for_each(outer).content({{"a", outer}})));
    });
  };
  BOOST_TEST(says(in_value(Dynamic("rule")), {"the inner one. Give it"}));
  BOOST_TEST(in_value(Dynamic("rule").iterator("inner")) == "");
  BOOST_TEST(found([&](Body& body, const Expr& outer) {
               body.block_in_list("m", Body().dynamic(filled(outer)).dynamic(filled(outer)));
             }) == "");
  BOOST_TEST(says(found([&](Body& body, const Expr& outer) {
                    Dynamic inner("rule");
                    std::thread([&] { inner = filled(outer); }).join();
                    body.dynamic(inner);
                  }),
                  {"the inner one ("}));
}

BOOST_AUTO_TEST_CASE(reports_a_hidden_iterator_in_labels_and_after_changes) {
  const Dynamic outer =
      Dynamic("rule").for_each(var("a")).content([](Body& body, const Iterator& rule) {
        body.dynamic(Dynamic("rule").for_each(var("b")).labels(List{rule.key}).content({{"a", 1}}));
      });
  Resource block = Resource("t_r", "a").block_in_list("m", Body().dynamic(outer));
  block.set_in("m[0].dynamic.rule.content.b", 2);
  const Document doc = Document().add(block, Resource("t_r", "b").dynamic(outer));
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/t": {"resource_schemas": {"t_r": {"block": {"block_types": {
      "m": {"nesting_mode": "list", "block": {"block_types": {
        "rule": {"nesting_mode": "list", "block": {"block_types": {
          "rule": {"nesting_mode": "map", "block": {}}}}}}}}}}}}}}})");
  for (const Document& one : {doc, conform(doc, schemas)})
    BOOST_TEST(says(errors(one, rules::shadowed_iterator), {"t_r.a", "t_r.b"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace built_mistakes_tests
