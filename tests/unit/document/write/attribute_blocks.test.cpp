// SPDX-License-Identifier: BSL-1.0
// Attributes that look like blocks. In laws/syntaxes.test.cpp, Terraform judges their JSON.
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/stream_writer.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/verify.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>

namespace attribute_blocks_tests {

using namespace tfpp;
using tfpp_test::says;
using tfpp_test::written;

Resource group() { return Resource("aws_security_group", "web"); }

Body complete_rule(int port) {
  return {{"from_port", port},
          {"to_port", port},
          {"protocol", "tcp"},
          {"cidr_blocks", nullptr},
          {"description", nullptr},
          {"ipv6_cidr_blocks", nullptr},
          {"prefix_list_ids", nullptr},
          {"security_groups", nullptr},
          {"self", nullptr}};
}

std::string once(const std::string& content) {
  return R"({"for_each":[0],"iterator":"tfpp_once","content":)" + content + "}";
}

bool has_form(const std::string& json) { return json.contains("tfpp_once"); }

Schemas schemas_with(const std::string& type, const std::string& block) {
  return *parse_schemas(R"({"format_version":"1.0","provider_schemas":{"hashicorp/)" +
                        type.substr(0, type.find('_')) + R"(":{"resource_schemas":{")" + type +
                        R"(":{"version":0,"block":)" + block + "}}}}}");
}

constexpr const char* ingress_attribute =
    R"("ingress":{"optional":true,"type":["set",["object",{"from_port":"number","self":"bool"}]]})";

Document network() {
  const auto headers = Body().set("name", "door").block("headers", {{"x_azure_fdid", List{"a"}}});
  return Document().add(
      group()
          .set("name", "web")
          .block("ingress", Body{{"from_port", 22}}.comment("Admins only."))
          .dynamic(Dynamic("ingress").for_each(List{0}).content({{"from_port", 443}}))
          .block("ingress", {{"from_port", 80}}),
      Resource("azurerm_virtual_network", "main")
          .block("subnet", Body().block("delegation", {{"name", "a"}})),
      Resource("azurerm_linux_web_app", "shop")
          .block("site_config", Body().block("ip_restriction", headers)));
}

BOOST_AUTO_TEST_SUITE(attribute_blocks)

BOOST_AUTO_TEST_CASE(a_rule_becomes_a_dynamic_block_with_one_element) {
  BOOST_TEST(written(group().block("ingress", {{"from_port", 80}}).block("timeouts", {})) ==
             R"({"resource":{"aws_security_group":{"web":{"dynamic":{"ingress":)" +
                 once(R"({"from_port":80})") + R"(},"timeouts":{}}}}})");
  BOOST_TEST(
      !has_form(written(Resource("other_group", "a").block("ingress", {{"from_port", 80}}))));
  BOOST_TEST(!has_form(written(Data("aws_security_group", "a").block("ingress", {}))));
}

BOOST_AUTO_TEST_CASE(several_complete_rules_stay_a_list) {
  auto web = group().block("ingress", complete_rule(80));
  BOOST_TEST(has_form(written(web)));
  BOOST_TEST(!has_form(to_json(Document().add(Resource(web)), {.form = Form::general})));
  BOOST_TEST(written(web.block("ingress", complete_rule(81))) ==
             written(group()
                         .block_in_list("ingress", complete_rule(80))
                         .block_in_list("ingress", complete_rule(81))));
  BOOST_TEST(has_form(written(Resource(web).block("ingress", complete_rule(82).erase("self")))));
  BOOST_TEST(has_form(written(Resource(web).block("ingress", complete_rule(82).comment("Why.")))));
  BOOST_TEST(has_form(written(web.dynamic(Dynamic("ingress").for_each(var("a")).content({})))));
}

BOOST_AUTO_TEST_CASE(complete_rules_are_counted_for_each_type) {
  auto web = group().block("ingress", complete_rule(80)).block("egress", complete_rule(81));
  BOOST_TEST(says(written(web), {R"("ingress":{"for_each")", R"("egress":{"for_each")"}));
  web.block("ingress", complete_rule(82));
  BOOST_TEST(says(written(web), {R"("ingress":[{"from_port":80)", R"("egress":{"for_each")"}));
  BOOST_TEST(!has_form(written(web.block("egress", complete_rule(83)))));
}

BOOST_AUTO_TEST_CASE(rules_that_are_completed_for_an_older_version_stay_a_list) {
  const auto twice = [](const ValueView& id) {
    const Body subnet{{"name", "a"}, {"address_prefix", "b"}, {"security_group", "c"}, {"id", id}};
    return written(
        Resource("azurerm_virtual_network", "a").block("subnet", subnet).block("subnet", subnet));
  };
  BOOST_TEST(!has_form(twice(nullptr)));
  BOOST_TEST(has_form(twice("d")));
}

BOOST_AUTO_TEST_CASE(the_loader_reads_the_form_back_as_blocks) {
  const Document built = network();
  for (const WriteOptions& options : {WriteOptions{},
                                      {.order = Order::sorted},
                                      {.order = Order::canonical},
                                      {.form = Form::general}}) {
    const std::string text = to_json(built, options);
    const Document loaded = *load(text);
    BOOST_TEST(has_form(text));
    BOOST_TEST(verify(built, options));
    BOOST_TEST(to_json(loaded, options) == text);
    BOOST_TEST(to_json(loaded, {.layout = Layout::as_loaded}) == text);
    BOOST_TEST(to_hcl(loaded, {.order = Order::sorted}) == to_hcl(built, {.order = Order::sorted}));
    BOOST_TEST(loaded.at("aws_security_group.web").static_blocks("ingress").size() == 2U);
  }
}

BOOST_AUTO_TEST_CASE(native_syntax_converts_without_a_warning) {
  const Document native = *load(to_hcl(network()), {.name = "main.tf"});
  BOOST_TEST(assumptions(native, Syntax::json).empty());
  BOOST_TEST(has_form(to_json(native)));
  BOOST_TEST(to_hcl(*load(to_json(native))) == to_hcl(native));
}

BOOST_AUTO_TEST_CASE(a_stream_has_the_same_form) {
  const auto web = group().block("ingress", {{"from_port", 80}});
  std::string text;
  StreamWriter stream([&](const char* data, std::size_t size) { text.append(data, size); });
  stream.add(web);
  stream.finish();
  BOOST_TEST(has_form(text));
  BOOST_TEST(text == to_json(Document().add(web)));
}

BOOST_AUTO_TEST_CASE(an_edit_of_a_loaded_rule_changes_only_its_value) {
  std::string text = to_json(network(), {.layout = Layout::compact});
  Document doc = *load(text);
  doc.edit<Resource>("aws_security_group.web", [](Resource& web) {
    web.edit_blocks("ingress", [](Body& rule) {
      if (rule.get("from_port").as_int() == 80) rule.set("from_port", 81);
    });
  });
  BOOST_TEST(to_json(doc, {.layout = Layout::as_loaded}) == text.replace(text.find("80"), 2, "81"));
}

BOOST_AUTO_TEST_CASE(a_rule_added_to_a_list_gets_its_nulls) {
  const auto listed = group().block_in_list("ingress", complete_rule(80));
  BOOST_TEST(written(Resource(listed).block(
                 "ingress", {{"from_port", 1}, {"to_port", 1}, {"protocol", "tcp"}})) ==
             written(Resource(listed).block_in_list("ingress", complete_rule(1))));
  BOOST_TEST(says(written(Resource(listed).block("ingress", {{"form_port", 1}})),
                  {once(R"({"form_port":1})")}));
  BOOST_TEST(written(group().set("ingress", List{}).block("ingress", {{"from_port", 1}})) ==
             written(group().block("ingress", {{"from_port", 1}})));
}

BOOST_AUTO_TEST_CASE(a_rule_added_inside_a_loaded_block_gets_the_form) {
  Document built;
  built.add(Resource("azurerm_linux_web_app", "a").block("site_config", {{"always_on", true}}));
  Document loaded = *load(to_json(built));
  for (Document* const doc : {&built, &loaded}) {
    doc->edit<Resource>("azurerm_linux_web_app.a", [](Resource& app) {
      app.edit_blocks("site_config",
                      [](Body& site) { site.block("ip_restriction", {{"name", "a"}}); });
    });
  }
  BOOST_TEST(has_form(to_json(loaded)));
  BOOST_TEST(to_json(loaded) == to_json(built));
}

BOOST_AUTO_TEST_CASE(schemas_win_over_the_table) {
  const Schemas schemas = schemas_with(
      "aws_security_group", R"({"block_types":{"ingress":{"nesting_mode":"list","block":{}}}})");
  const std::string text =
      to_json(Document().add(group().block("ingress", {})), {.schemas = &schemas});
  BOOST_TEST(!has_form(text));
  BOOST_TEST(to_json(*load(text, {.schemas = &schemas})) == text);
}

BOOST_AUTO_TEST_CASE(a_finding_in_a_rule_has_its_path_and_its_lines) {
  auto web = group().block("ingress", {{"from_port", 1}});
  const std::size_t line = __LINE__ + 1;
  web.block("ingress", Body().set("from_port", var("missing")));
  const Diagnostics found = check(Document().add(web));
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].path == "ingress[1].from_port");
  BOOST_TEST(found[0].range.start.line == 22U);
  BOOST_TEST(found[0].built_at.value_or(SourceRange()).start.line == line);
}

BOOST_AUTO_TEST_CASE(an_option_spells_a_list_as_blocks) {
  const Body rule = complete_rule(22).comment("Admins only.").comment_after("to_port", "SSH");
  const Document doc = Document().add(group().block_in_list("ingress", rule).set("egress", List{}));
  BOOST_TEST(to_hcl(doc, {.attributes_as_blocks = true}) == R"(resource "aws_security_group" "web" {
  # Admins only.
  ingress {
    from_port = 22
    to_port   = 22 # SSH
    protocol  = "tcp"
  }

  egress = []
}
)");
  BOOST_TEST(to_json(doc, {.attributes_as_blocks = true}) == to_json(doc));
}

BOOST_AUTO_TEST_CASE(the_option_drops_the_nulls_of_a_partial_rule) {
  const Object rule{{"to_port", 22}, {"self", nullptr}};
  const Document doc = Document().add(group().set("ingress", List{rule}));
  BOOST_TEST(
      says(to_hcl(doc, {.attributes_as_blocks = true}), {"ingress {\n    to_port = 22\n  }"}));
}

BOOST_AUTO_TEST_CASE(the_option_follows_the_schemas_of_other_providers) {
  const auto text_with = [](const std::string& more) {
    const Schemas schemas =
        schemas_with("other_group", R"({"attributes":{)" + (ingress_attribute + more) + "}}");
    return to_hcl(Document().add(Resource("other_group", "a").block("ingress", {{"from_port", 1}})),
                  {.schemas = &schemas, .attributes_as_blocks = true});
  };
  BOOST_TEST(says(text_with(""), {"ingress {\n    from_port = 1\n  }"}));
  // Terraform accepts no blocks for attributes in a resource that has an object.
  BOOST_TEST(says(text_with(R"(,"a":{"optional":true,"type":["object",{}]})"), {"ingress = ["}));
}

BOOST_AUTO_TEST_CASE(a_comment_on_a_rule_never_becomes_a_member) {
  const Schemas schemas = schemas_with(
      "aws_security_group", std::string(R"({"attributes":{)") + ingress_attribute + "}}");
  const auto rule = complete_rule(22).comment("Admins only.");
  const Document plain = Document().add(group().block("ingress", rule));
  auto edited = group().block_in_list("ingress", complete_rule(22));
  edited.edit_blocks("ingress", [](Body& body) { body.comment("Admins only."); });
  for (const Document& doc :
       {Document().add(group().block_in_list("ingress", rule)), Document().add(edited),
        conform(plain, schemas), conform(*load(to_hcl(plain), {.name = "main.tf"}), schemas),
        conform(*load(to_json(plain)), schemas)}) {
    BOOST_TEST(says(to_hcl(doc), {"ingress = [\n    # Admins only.\n    {\n      from_port"}));
    BOOST_TEST(says(to_json(doc, {.layout = Layout::compact}),
                    {R"("//":"ingress[0]: Admins only.","ingress":[{"from_port")"}));
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace attribute_blocks_tests
