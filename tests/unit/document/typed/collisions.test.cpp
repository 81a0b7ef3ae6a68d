// SPDX-License-Identifier: BSL-1.0
#include "unit/document/typed/bodies.hpp"
#include <tfpp/check.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/schema.hpp>

namespace typed_collisions_tests {

using namespace tfpp_test::typed;

BOOST_AUTO_TEST_SUITE(typed_collisions)

void check_member(const Resource& block, const Expr& reference, const std::string& name) {
  BOOST_TEST(body_of(block) == '"' + name + R"(":"x")");
  BOOST_TEST(to_native(reference).ends_with(".a." + name));
}

#define TFPP_CHECK_MEMBER(Class, member, name) \
  check_member(odd::Class("a").member("x"), odd::Class("a").member(), name)

BOOST_AUTO_TEST_CASE(a_schema_name_hides_an_inherited_member) {
  TFPP_CHECK_MEMBER(Inherited, arguments, "arguments");
  TFPP_CHECK_MEMBER(Inherited, begin, "begin");
  TFPP_CHECK_MEMBER(Inherited, block, "block");
  TFPP_CHECK_MEMBER(Inherited, blocks, "blocks");
  TFPP_CHECK_MEMBER(Inherited, comment, "comment");
  TFPP_CHECK_MEMBER(Inherited, copy, "copy");
  TFPP_CHECK_MEMBER(Inherited, depth, "depth");
  TFPP_CHECK_MEMBER(Inherited, derived, "derived");
  TFPP_CHECK_MEMBER(Inherited, describe, "describe");
  TFPP_CHECK_MEMBER(Inherited, end, "end");
  TFPP_CHECK_MEMBER(Inherited, erase, "erase");
  TFPP_CHECK_MEMBER(Inherited, escape, "escape");
  TFPP_CHECK_MEMBER(Inherited, find_value, "find_value");
  TFPP_CHECK_MEMBER(Inherited, first, "first");
  TFPP_CHECK_MEMBER(Inherited, get, "get");
  TFPP_CHECK_MEMBER(Inherited, has_value, "has_value");
  TFPP_CHECK_MEMBER(Inherited, is_block, "is_block");
  TFPP_CHECK_MEMBER(Inherited, items, "items");
  TFPP_CHECK_MEMBER(Inherited, label, "label");
  TFPP_CHECK_MEMBER(Inherited, name, "name");
  TFPP_CHECK_MEMBER(Inherited, node, "node");
  TFPP_CHECK_MEMBER(Inherited, reference, "reference");
  TFPP_CHECK_MEMBER(Inherited, required, "required");
  TFPP_CHECK_MEMBER(Inherited, row, "row");
  TFPP_CHECK_MEMBER(Inherited, second, "second");
  TFPP_CHECK_MEMBER(Inherited, self, "self");
  TFPP_CHECK_MEMBER(Inherited, set, "set");
  TFPP_CHECK_MEMBER(Inherited, swap, "swap");
  TFPP_CHECK_MEMBER(Inherited, tape, "tape");
  TFPP_CHECK_MEMBER(Inherited, value, "value");
  TFPP_CHECK_MEMBER(Inherited, where, "where");
}

BOOST_AUTO_TEST_CASE(keywords_and_macros_get_an_underscore) {
  TFPP_CHECK_MEMBER(Reserved, default_, "default");
  TFPP_CHECK_MEMBER(Reserved, delete_, "delete");
  TFPP_CHECK_MEMBER(Reserved, linux_, "linux");
  TFPP_CHECK_MEMBER(Reserved, major_, "major");
  TFPP_CHECK_MEMBER(Reserved, max_, "max");
  TFPP_CHECK_MEMBER(Reserved, min_, "min");
  TFPP_CHECK_MEMBER(Reserved, minor_, "minor");
  TFPP_CHECK_MEMBER(Reserved, namespace_, "namespace");
  TFPP_CHECK_MEMBER(Reserved, operator_, "operator");
  TFPP_CHECK_MEMBER(Reserved, stdin_, "stdin");
  TFPP_CHECK_MEMBER(Reserved, template_, "template");
}

BOOST_AUTO_TEST_CASE(an_attribute_shares_its_name_with_the_struct_of_names) {
  TFPP_CHECK_MEMBER(Reserved, names, "names");
  BOOST_TEST(std::string(odd::Reserved::names::names_) == "names");
}

BOOST_AUTO_TEST_CASE(names_that_the_class_needs_get_an_underscore) {
  TFPP_CHECK_MEMBER(Reserved, as_, "as");
  TFPP_CHECK_MEMBER(Reserved, attr_, "attr");
  TFPP_CHECK_MEMBER(Reserved, known_type_, "known_type");
  TFPP_CHECK_MEMBER(Reserved, names_, "names");
  TFPP_CHECK_MEMBER(Reserved, ref_, "ref");
  TFPP_CHECK_MEMBER(Reserved, splat_, "splat");
  TFPP_CHECK_MEMBER(Reserved, std_, "std");
  TFPP_CHECK_MEMBER(Reserved, tf_, "tf");
  TFPP_CHECK_MEMBER(Reserved, tfpp_, "tfpp");
  TFPP_CHECK_MEMBER(Reserved, untyped_, "untyped");
  TFPP_CHECK_MEMBER(Reserved, view_, "view");
}

#undef TFPP_CHECK_MEMBER

BOOST_AUTO_TEST_CASE(hidden_members_still_work_for_the_library_and_through_untyped) {
  auto block = odd::Inherited("a").comment("value").count(1);
  block.untyped().comment("note");
  Document doc;
  doc.add(block, Output("o").value(List{block, block[0], block.splat().label()}).depends_on(block))
      .add_or_replace(block);
  doc.edit<odd::Inherited>("odd_inherited.a", [](odd::Inherited& it) { it.tape("t"); });
  block = odd::Inherited(block);
  BOOST_TEST((doc.at("odd_inherited.a").copy<odd::Inherited>() == block.tape("t")));
  BOOST_TEST(body_of(block) == R"("//":"note","comment":"value","count":1,"tape":"t")");
  std::string out;
  StreamWriter writer([&](const char* data, std::size_t size) { out.append(data, size); });
  writer.add(block).finish();
  BOOST_TEST(out == to_json(Document().add(block)));
}

BOOST_AUTO_TEST_CASE(a_top_level_meta_name_goes_into_the_escape_block) {
  BOOST_TEST(body_of(odd::Meta("a").count(1).count_(2).provider_(3).lifecycle_({}).lifecycle_(
                 odd::Meta::Lifecycle().days(4))) ==
             R"("count":1,"_":{"count":2,"provider":3,"lifecycle":{"days":4}})");
  BOOST_TEST(written(odd::Provider().alias("a").alias_("b")) ==
             R"({"provider":{"odd":{"alias":"a","_":{"alias":"b"}}}})");
}

BOOST_AUTO_TEST_CASE(a_nested_meta_name_is_an_ordinary_name) {
  BOOST_TEST(
      body_of(odd::Meta("a").nested(
          odd::Meta::Nested().count(1).lifecycle(2).provider(3).connection(4).comment(5).dynamic(
              6))) ==
      R"("nested":{"count":1,"lifecycle":2,"provider":3,"connection":4,"comment":5,"dynamic":6})");
  BOOST_TEST(body_of(odd::Meta("a").outer(odd::Meta::Outer().lifecycle({}).connection({}))) ==
             R"("outer":{"lifecycle":{},"connection":{}})");
}

BOOST_AUTO_TEST_CASE(check_accepts_an_attribute_called_dynamic) {
  const Schemas schemas = *load_schemas(TFPP_TESTS "/unit/document/typed/collisions.json");
  Document doc;
  doc.add(Terraform().required_provider("odd", {"acme/odd"}),
          odd::Meta("a").nested(odd::Meta::Nested().dynamic("x")));
  BOOST_TEST(tfpp::check(doc, {.schemas = &schemas}).text() == "");
}

BOOST_AUTO_TEST_CASE(nested_classes_have_distinct_names) {
  using R = odd::Rule;
  BOOST_TEST(body_of(R("a")
                         .rule(R::Rule().rule(R::Rule::Rule().id(1)))
                         .required(R::Required_())
                         .ipv4(R::Ipv4())
                         .ipv_4(R::Ipv4_2())
                         .rule_attributes(R::RuleAttributes())) ==
             R"("rule":{"rule":{"id":1}},"required":{},"ipv4":{},"ipv_4":{},"rule_attributes":{})");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace typed_collisions_tests
