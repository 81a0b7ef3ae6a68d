// SPDX-License-Identifier: BSL-1.0
// Nested blocks that arrive as data. In laws/syntaxes.test.cpp, Terraform judges the results.
#include "support/written.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/json.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/verify.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/json/parse.hpp>
#include <boost/test/unit_test.hpp>

#include <optional>
#include <string>

namespace data_blocks_tests {

using namespace tfpp;
using boost::json::parse;
using tfpp_test::says;
using tfpp_test::written;

Resource group() { return Resource("aws_security_group", "web"); }
Resource network() { return Resource("azurerm_virtual_network", "main"); }
Dynamic more_rules() { return Dynamic("ingress").for_each(List{1}).content({{"from_port", 1}}); }

void check_same_texts(const Resource& given, const Resource& expected) {
  const Document doc = Document().add(given);
  BOOST_TEST(to_json(doc) == to_json(Document().add(expected)));
  BOOST_TEST(to_hcl(doc) == to_hcl(Document().add(expected)));
  BOOST_TEST(verify(doc));
}

Resource reloaded(const Resource& resource, Syntax syntax = Syntax::json) {
  const Document doc = Document().add(resource);
  const std::string text = syntax == Syntax::json ? to_json(doc) : to_hcl(doc);
  return load(text, {.syntax = syntax})->blocks().front().copy<Resource>();
}

BOOST_AUTO_TEST_SUITE(data_blocks)

BOOST_AUTO_TEST_CASE(rules_that_lack_members_are_written_as_blocks) {
  const auto expected =
      group().set("name", "${a}").block("ingress", {{"to_port", 1}}).block("ingress", {});
  check_same_texts(
      group().set_arguments(parse(R"({"name": "${a}", "ingress": [{"to_port": 1}, {}]})")),
      expected);
  check_same_texts(
      group().set("name", "${a}").set("ingress", parse(R"({"to_port": 1})")).block("ingress", {}),
      expected);
}

BOOST_AUTO_TEST_CASE(the_table_decides_at_any_depth) {
  const auto service = Body().block("service_delegation", {{"name", "a"}});
  check_same_texts(
      network().block("subnet",
                      parse(R"([{"delegation": {"service_delegation": [{"name": "a"}]}}])")),
      network().block("subnet", Body().block("delegation", service)));
  const auto headers = Body().block("headers", {{"x_azure_fdid", List{"a"}}});
  const Resource app("azurerm_linux_web_app", "a");
  check_same_texts(
      Resource(app).set_arguments(parse(
          R"({"site_config": {"ip_restriction": [{"headers": [{"x_azure_fdid": ["a"]}]}]}})")),
      Resource(app).block("site_config", Body().block("ip_restriction", headers)));
}

BOOST_AUTO_TEST_CASE(data_that_terraform_accepts_stays_as_it_is) {
  const auto stays = [](const char* type, const std::string& arguments) {
    return says(written(Resource(type, "a").set_arguments(parse(arguments))), {arguments});
  };
  BOOST_TEST(stays("aws_security_group", R"({"ingress":[],"egress":null,"timeouts":{"a":1}})"));
  BOOST_TEST(stays("azurerm_container_group", R"({"exposed_port":[{"port":1,"protocol":"a"}]})"));
  BOOST_TEST(stays("google_compute_instance", R"({"guest_accelerator":{"count":1}})"));
  BOOST_TEST(stays("other_group", R"({"ingress":[{"to_port":1}]})"));
  BOOST_TEST(says(written(group().set("ingress", List{Object{{"a", 1}}, var("rule")})),
                  {R"("ingress":[{"a":1},"${var.rule}"])"}));
}

BOOST_AUTO_TEST_CASE(a_map_in_a_rule_stays_a_map) {
  const auto runbook = Resource("azurerm_automation_runbook", "a")
                           .set_arguments(parse(R"({"job_schedule": [{"parameters": {"a": 1}}]})"));
  BOOST_TEST(says(to_hcl(Document().add(runbook)), {"job_schedule {\n    parameters = {"}));
}

BOOST_AUTO_TEST_CASE(comments_in_data_stay_with_their_items) {
  const List<> ranges{"a", comment_above("office", "b")};
  const Object rule{{"from_port", comment_next_to("SSH", 22)}, {"cidr_blocks", ranges}};
  check_same_texts(group().set("ingress", List{Object{{"to_port", 1}}, comment_above("why", rule)}),
                   group()
                       .block("ingress", {{"to_port", 1}})
                       .block("ingress", Body()
                                             .comment("why")
                                             .set("from_port", comment_next_to("SSH", 22))
                                             .set("cidr_blocks", ranges)));
}

BOOST_AUTO_TEST_CASE(a_dynamic_block_replaces_an_empty_list_and_joins_another) {
  check_same_texts(group().set("ingress", List{}).dynamic(more_rules()),
                   group().dynamic(more_rules()));
  const auto ports = Dynamic("exposed_port").for_each(var("a")).content({});
  const Body port{{"port", 1}, {"protocol", "TCP"}};
  const Resource empty("azurerm_container_group", "a");
  check_same_texts(Resource(empty).block_in_list("exposed_port", port).dynamic(ports),
                   Resource(empty).block("exposed_port", port).dynamic(ports));
}

BOOST_AUTO_TEST_CASE(schemas_join_a_list_and_a_dynamic_block) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "hashicorp/other": {"resource_schemas": {"other_group": {"version": 0, "block": {"attributes": {
      "ingress": {"optional": true, "type": ["set", ["object", {"from_port": "number"}]]}}}}}}}})");
  const auto loaded =
      reloaded(Resource("other_group", "a").set("ingress", parse(R"([{"from_port": 2}])")));
  const Document doc = conform(Document().add(Resource(loaded).dynamic(more_rules())), schemas);
  BOOST_TEST(!check(doc, {.schemas = &schemas}).has_errors());
  BOOST_TEST(says(to_hcl(doc), {"from_port = 2", "from_port = 1"}));
}

BOOST_AUTO_TEST_CASE(a_block_inside_an_attribute_needs_no_row) {
  const auto built =
      network().block("subnet", Body().block("service_endpoint", {{"service", "a"}}));
  BOOST_TEST(says(written(built), {R"("content":{"dynamic":{"service_endpoint":{"for_each")"}));
  check_same_texts(reloaded(built), built);
  check_same_texts(network().block("subnet", parse(R"({"service_endpoint": [{"service": "a"}]})")),
                   built);
  check_same_texts(network().set("subnet", parse(R"({"service_endpoint": {"service": "a"}})")),
                   built);
  BOOST_TEST(
      says(written(network().block("subnet", {{"other", {{"a", 1}}}})), {R"("other":{"a":1})"}));
}

BOOST_AUTO_TEST_CASE(the_table_covers_vault) {
  BOOST_TEST(says(written(Resource("vault_auth_backend", "a").block("tune", {})), {"tfpp_once"}));
}

BOOST_AUTO_TEST_CASE(the_direct_form_has_the_bytes_of_the_copy) {
  const auto mixed = group()
                         .block("ingress", Body{{"to_port", 1}}.comment("why"))
                         .block("timeouts", {})
                         .block("egress", {})
                         .set("name", "a")
                         .block("ingress", {{"to_port", 2}});
  // Only the general path keeps the spelling of native syntax.
  const Document native = *load(to_hcl(Document().add(mixed).erase_comments("")), {.name = "a.tf"});
  for (const Layout layout : {Layout::pretty, Layout::compact}) {
    std::string copied = to_json(native, {.layout = layout});
    const std::string direct = to_json(*load(copied), {.layout = layout});
    BOOST_TEST(direct == copied);
    BOOST_TEST(parse(to_json(Document().add(mixed), {.layout = layout}))
                   .at_pointer("/resource/aws_security_group/web/dynamic") ==
               parse(copied).at_pointer("/resource/aws_security_group/web/dynamic"));
  }
}

BOOST_AUTO_TEST_CASE(an_edit_in_place_writes_data_as_blocks) {
  const auto with_port = [](int port) {
    return Document().add(group().set("ingress", List{Object{{"to_port", port}}}));
  };
  BOOST_TEST(rewrite(to_json(with_port(1)), with_port(2)) == to_json(with_port(2)));
  BOOST_TEST(rewrite(to_hcl(with_port(1)), with_port(2), {.name = "a.tf"}) == to_hcl(with_port(2)));
}

BOOST_AUTO_TEST_CASE(new_data_replaces_loaded_blocks) {
  const auto request = [](const std::string& rules) {
    return parse(R"({"ingress": )" + rules + R"(, "name": "a"})");
  };
  const auto first = group().set_arguments(request(R"([{"to_port": 1}, {"to_port": 2}])"));
  for (const char* rules : {R"([{"to_port": 3}])", "[]"})
    check_same_texts(reloaded(first).set_arguments(request(rules)),
                     group().set_arguments(request(rules)));
  check_same_texts(group().block("ingress", {}).set_arguments(request("[]")),
                   group().set_arguments(request("[]")));
  BOOST_CHECK_THROW(
      static_cast<void>(
          Resource("aws_instance", "a").block("disk", {}).set_arguments(parse(R"({"disk": []})"))),
      Error);
}

BOOST_AUTO_TEST_CASE(one_path_reaches_a_single_block) {
  const auto built = Resource("aws_instance", "a").block("root_block_device", {{"size", 8}});
  const Resource from_native = reloaded(built, Syntax::native);
  const std::string list = to_json(*load(to_hcl(Document().add(built)), {.name = "a.tf"}));
  for (const Resource& start :
       {built, reloaded(built), from_native, load(list)->blocks().front().copy<Resource>()}) {
    for (const std::string path : {"root_block_device", "root_block_device[0]"}) {
      Resource changed = start;
      changed.set_in(path + ".size", 9)
          .set_in(path + ".iops", 3)
          .comment_above("why", path + ".size");
      BOOST_TEST(says(to_hcl(Document().add(changed)),
                      {"root_block_device {\n    # why\n    size = 9\n    iops = 3\n  }"}));
    }
  }
  BOOST_CHECK_THROW(
      static_cast<void>(reloaded(Resource(built).set("tags", {{"a", 1}})).set_in("tags[0].a", 2)),
      Error);
}

BOOST_AUTO_TEST_CASE(a_path_replaces_or_removes_one_rule) {
  const auto built = group().block("ingress", {{"to_port", 1}}).block("ingress", {{"to_port", 2}});
  const auto data = group().set("ingress", parse(R"([{"to_port": 1}, {"to_port": 2}])"));
  for (Resource changed : {built, reloaded(built), data}) {
    changed.set_in("ingress[1]", {{"to_port", 3}}).set_in("ingress[0]", std::optional<int>());
    check_same_texts(changed, group().block("ingress", {{"to_port", 3}}));
    check_same_texts(changed.set_in("ingress[0]", std::optional<int>()),
                     group().set("ingress", List{}));
  }
}

BOOST_AUTO_TEST_CASE(views_of_blocks_compare_and_print) {
  const Document built = Document().add(group().block("timeouts", {{"create", "5m"}}), network());
  const Document loaded = *load(to_json(built));
  const BlockView web = built.at("aws_security_group.web");
  BOOST_TEST(web == loaded.at("aws_security_group.web"));
  BOOST_TEST(web.block("timeouts") == loaded.at("aws_security_group.web").block("timeouts"));
  BOOST_TEST(web != loaded.at("azurerm_virtual_network.main"));
  BOOST_TEST(web != BlockView());
  BOOST_TEST(built == loaded);
}

BOOST_AUTO_TEST_CASE(check_finds_a_loop_that_terraform_cannot_expand) {
  const auto found_for = [](const ValueView& inner, const ValueView& outer) {
    const auto subnet = Body().dynamic(Dynamic("delegation").for_each(inner).content({}));
    return check(
        Document().add(Variable("a"), Variable("b"),
                       network().dynamic(Dynamic("subnet").for_each(outer).content(subnet))));
  };
  const Diagnostics found = found_for(var("a"), var("b"));
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].violates(rules::invalid_dynamic_for_each));
  BOOST_TEST(says(found[0].detail, {"var.a", "for expression"}));
  BOOST_TEST(found_for(var("a").attr("x"), var("a")).empty());
  BOOST_TEST(found_for(expr("subnet.value"), var("b")).empty());
  BOOST_TEST(found_for(List{1}, var("b")).empty());
}

BOOST_AUTO_TEST_CASE(the_arguments_of_a_dynamic_block_never_become_blocks) {
  const std::string text = R"(resource "azurerm_linux_web_app" "a" {
  site_config {
    ip_restriction {
      dynamic "headers" {
        for_each = [{ id = "1" }]

        content {
          x_azure_fdid = [headers.value.id]
        }
      }
    }
  }
}
)";
  const Document doc = load(text, {.name = "main.tf"}).value();
  BOOST_TEST(to_hcl(doc, {.attributes_as_blocks = true}) == to_hcl(doc));
  const Document from_json = load(to_json(doc)).value();
  BOOST_TEST((from_json == doc));
  BOOST_TEST(to_hcl(from_json).find("for_each = [") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace data_blocks_tests
