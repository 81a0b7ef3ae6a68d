// SPDX-License-Identifier: BSL-1.0
#include "support/offline_plans.hpp"
#include "support/written.hpp"
#include <tfpp/built_in.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/project.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <optional>
#include <string>
#include <vector>

namespace testing_guards_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::says;

const Schemas& schemas() {
  static const Schemas all = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/acme": {"resource_schemas": {
      "acme_disk": {"block": {"attributes": {"size": {"type": "number", "optional": true}}}},
      "acme_server": {"block": {
        "attributes": {
          "id": {"type": "string", "optional": true, "computed": true},
          "arn": {"type": "string", "computed": true},
          "key": {"type": "string", "optional": true, "computed": true},
          "name": {"type": "string", "optional": true},
          "port": {"type": "number", "optional": true},
          "public": {"type": "bool", "optional": true},
          "tags": {"type": ["map", "string"], "optional": true},
          "groups": {"type": ["set", "string"], "optional": true},
          "zones": {"type": ["list", "string"], "optional": true}},
        "block_types": {
          "boot": {"nesting_mode": "list", "max_items": 1, "block": {"attributes": {
            "encrypted": {"type": "bool", "optional": true}}}},
          "nic": {"nesting_mode": "list", "block": {"attributes": {
            "ip": {"type": "string", "optional": true, "computed": true}}}},
          "peer": {"nesting_mode": "set", "block": {
            "attributes": {"ip": {"type": "string", "optional": true, "computed": true}},
            "block_types": {"link": {"nesting_mode": "list", "block": {"attributes": {
              "mac": {"type": "string", "optional": true, "computed": true}}}}}}},
          "rule": {"nesting_mode": "set", "block": {"attributes": {
            "protocol": {"type": "string", "required": true},
            "ports": {"type": ["list", "string"], "optional": true}}}}}}}}}}})");
  return all;
}

char letter_for(const Verdict& guard) {
  if (guard.undecided()) return '?';
  return guard ? 'n' : 'y';
}

/// Returns whether a server with this body matches (`y`, `n` or `?`): in its document, in that with
/// schemas, in its offline plan, and in that with schemas.
std::string matches(const std::string& body, const Expectation& expected,
                    const std::string& more = {}) {
  const std::string text = "resource \"acme_server\" \"main\" {\n" + body + "\n}\n" + more;
  const Loaded plain = load(text, {.name = "main.tf"});
  const Loaded typed = load(text, {.name = "main.tf", .schemas = &schemas()});
  const Plan plan = plan_offline(*typed);
  BOOST_TEST_REQUIRE(plan.ok, plan);
  return {letter_for(none(plain, resources("acme_server"), expected)),
          letter_for(none(typed, resources("acme_server"), expected)),
          letter_for(none(plan_offline(*plain), creates("acme_server"), expected)),
          letter_for(none(plan, creates("acme_server"), expected))};
}

BOOST_AUTO_TEST_SUITE(guards)

BOOST_AUTO_TEST_CASE(a_schema_converts_both_sides) {
  BOOST_TEST(matches("name = 4096", with("name", 4096)) == "yyyy");
  BOOST_TEST(matches("name = 4096", with("name", "4096")) == "?y?y");
  BOOST_TEST(matches("name = 512", with("name", "4096")) == "nnnn");
  BOOST_TEST(matches(R"(port = "22.0")", with("port", 22)) == "?y?y");
  BOOST_TEST(matches(R"(public = "1")", with("public", true)) == "?y?y");
  BOOST_TEST(matches(R"(public = "1")", with("public", "true")) == "?y?y");
  BOOST_TEST(matches(R"(name = "8.0")", with("name", 8.0)) == "????");
  BOOST_TEST(matches(R"(public = "0")", with("public", true)) == "nnnn");
  BOOST_TEST(matches("zones = [22]", with("zones", contains("22"))) == "?y?y");
  BOOST_TEST(matches(R"(groups = ["b", "a", "a"])", with("groups", List{"a", "b"})) == "?y?y");
  BOOST_TEST(matches(R"(groups = ["b", "a"])", with("groups", List{"a"})) == "????");
}

BOOST_AUTO_TEST_CASE(a_matcher_for_another_kind_of_value_cannot_tell) {
  const std::string body = R"(
    name = "{\"Effect\": \"Allow\"}"
    port = 22
    public = false
    zones = ["22"]
    tags = { PASSWORD = "1" }
    boot { encrypted = false })";
  for (const Expectation& slip :
       {with("zones", 22), with("name", contains("Allow")), with("tags", contains("PASSWORD")),
        with("tags", "1"), with("name.Effect", "Allow"),
        with("name", superset({{"Effect", "Allow"}})), with("name[0]", "{"),
        with("port", regex("^22$")), with("port", substring("2")), with("public", 0),
        with("public", "no"), with("public", at_most(1)), with("boot.0.encrypted", false),
        with("boot.*.encrypted", false), with("zones.0", "22"), without("port.number")})
    BOOST_TEST(matches(body, slip) == "????");
  BOOST_TEST(matches(body, with("zones", "23")) == "n?n?");
}

BOOST_AUTO_TEST_CASE(what_nobody_set_is_absent) {
  for (const char* body : {"", "name = null\nkey = null\ntags = null"}) {
    for (const char* path :
         {"name", "key", "tags", "tags.Owner", "boot", "rule", "boot.encrypted"}) {
      BOOST_TEST(matches(body, with(path)) == "nnnn", path);
      BOOST_TEST(matches(body, without(path)) == "yyyy", path);
    }
    BOOST_TEST(matches(body, with("tags", nullptr)).substr(2) == "?y");
    BOOST_TEST(matches(body, with("rule", List{})) == "???y");
  }
  BOOST_TEST(matches("", with("tags", nullptr)) == "???y");
  BOOST_TEST(matches("zones = []", with("zones")) == "yyyy");
  BOOST_TEST(matches("", with("key", "k")) == "nn??");
  BOOST_TEST(matches("", with("boot[0].encrypted", false)) == "nn??");
  BOOST_TEST(matches("", with("boot", contains(superset({{"encrypted", false}})))) == "nn??");
  BOOST_TEST(matches("", with("rule", contains(superset({{"protocol", "tcp"}})))) == "nn?n");
}

BOOST_AUTO_TEST_CASE(an_expression_is_not_certainly_set_if_the_configuration_can_make_it_null) {
  const std::string more = R"(
    variable "none" { default = null }
    variable "some" { default = "x" }
    variable "shape" {
      type    = object({ a = string, b = optional(string) })
      default = { a = "x" }
    }
    locals {
      none = var.none
      map  = { a = "x", b = null }
    })";
  for (const std::string value :
       {"var.none", "local.none", "var.shape.b", R"(var.shape != null ? var.shape.b : "x")",
        R"(var.none == null ? var.none : "x")", R"(zipmap(["a"], [var.none]).a)",
        R"(jsondecode("null"))", R"(jsondecode("[null]")[0])", R"(var.some == "y" ? "a" : null)",
        R"(try(local.map.c, null))"})
    BOOST_TEST(matches("name = " + value, with("name"), more) == "??nn", value);
  BOOST_TEST(matches("name = local.map.b", with("name"), more) == "nnnn");
  for (const std::string value : {"var.some", "local.map.a", "var.shape.a", R"(upper(var.some))",
                                  R"(var.none != null ? var.none : "x")"})
    BOOST_TEST(matches("name = " + value, with("name"), more) == "yyyy", value);
}

BOOST_AUTO_TEST_CASE(an_output_that_can_be_null_does_not_certainly_set_an_argument) {
  const tfpp_test::ScratchDirectory folder;
  folder.write(
      {{"main.tf",
        "module m { source = \"./m\" }\nresource t_a a {\nx = module.m.x\ny = module.m.y\n}"},
       {"m/main.tf",
        "resource t_b b {}\noutput x { value = t_b.b.on ? 1 : null }\noutput y { value = t_b.b.id "
        "}"}});
  const LoadedDirectory root = load_directory(folder.path());
  BOOST_TEST(all(root, resources("t_a"), with("x")).undecided());
  BOOST_TEST(all(plan_offline(root), creates("t_a"), with("x")).undecided());
  BOOST_TEST(all(root, resources("t_a"), with("y")));
  BOOST_TEST(all(plan_offline(root), creates("t_a"), with("y")));
}

BOOST_AUTO_TEST_CASE(a_guard_sees_an_edited_address) {
  Plan plan = plan_offline(Document().add(Resource("terraform_data", "a").count(600)));
  const auto guard = [&] { return none(plan, creates("terraform_data.other")); };
  BOOST_TEST(guard());
  plan.changes[1].address = "terraform_data.other";
  for (int i = 0; i < 300; ++i) BOOST_TEST(!guard());
  plan.changes[1].address = "terraform_data.a[1]";
  BOOST_TEST(guard());
}

BOOST_AUTO_TEST_CASE(a_real_plan_shows_what_nobody_set_in_three_ways) {
  Plan plan = parse_plan(R"({"format_version": "1.2", "resource_changes": [
    {"address": "acme_server.a", "type": "acme_server", "name": "a", "change": {
      "actions": ["create"], "after": {"tags": null, "rule": [], "zones": [], "boot": [{"encrypted": null}]},
      "after_unknown": {"id": true, "key": true, "name": true, "port": true}}}],
    "configuration": {"root_module": {"resources": [{"address": "acme_server.a", "expressions": {
      "zones": {"constant_value": []}, "boot": [{}], "name": {"references": ["acme_disk.d.id"]},
      "port": {"references": ["var.port"]}}}]}}})");
  const auto is_set = [&] {
    std::string out;
    for (const char* path :
         {"tags", "rule", "boot.encrypted", "zones", "boot", "id", "name", "port", "key"})
      out += letter_for(none(plan, creates(), with(path)));
    return out;
  };
  BOOST_TEST(is_set() == "nnnyyyy??");
  BOOST_TEST(creates(plan, "acme_server", with("tags", nullptr), with("rule", List{})));
  plan.schemas = schemas();
  BOOST_TEST(is_set() == "nnnyyyy?n");
  BOOST_TEST(none(plan, creates(), with("pubilc", true)).undecided());
}

BOOST_AUTO_TEST_CASE(a_real_plan_shows_which_block_of_a_list_sets_an_argument) {
  const auto is_set = [](const std::string& written) {
    Plan plan = parse_plan(R"({"format_version": "1.2", "resource_changes": [
      {"address": "acme_server.a", "type": "acme_server", "name": "a", "change": {
        "actions": ["create"], "after": {"nic": [{}, {}]},
        "after_unknown": {"nic": [{"ip": true}, {"ip": true}]}}}],
      "configuration": {"root_module": {"resources": [
        {"address": "acme_server.a", "expressions": {"nic": )" +
                           written + "}}]}}}");
    plan.schemas = schemas();
    return std::string{letter_for(none(plan, creates(), with("nic[0].ip"))),
                       letter_for(none(plan, creates(), with("nic[1].ip")))};
  };
  const std::string given = R"({"ip": {"references": ["acme_disk.d.id"]}})";
  BOOST_TEST(is_set('[' + given + ", {}]") == "yn");
  BOOST_TEST(is_set("[{}, " + given + ']') == "ny");
  // A dynamic block, which the plan does not list, has added the other one.
  BOOST_TEST(is_set('[' + given + ']') == "??");
}

BOOST_AUTO_TEST_CASE(a_list_that_is_too_short_differs_whatever_the_last_matcher_accepts) {
  BOOST_TEST(matches(R"(zones = ["a"])", with("zones", elements("a", absent()))) == "nnnn");
  BOOST_TEST(matches(R"(zones = ["a"])", with("zones", elements("a", not_("b")))) == "nnnn");
  BOOST_TEST(matches(R"(zones = ["a", "c"])", with("zones", elements("a", not_("b")))) == "yyyy");
}

BOOST_AUTO_TEST_CASE(an_offline_plan_joins_equal_blocks_of_a_set_before_the_provider_fills_them) {
  const auto has_one = [](const std::string& first, const std::string& second) {
    return matches("peer {\n" + first + "\n}\npeer {\n" + second + "\n}",
                   with("peer", elements(anything())), "resource acme_server other {}")
        .back();
  };
  BOOST_TEST(has_one("ip = null", "") == 'y');
  BOOST_TEST(has_one("link {}", "link {}") == 'y');
  BOOST_TEST(has_one("ip = \"a\"", "") == 'n');
  BOOST_TEST(has_one("link {}", "") == 'n');
  // These may turn out to differ.
  BOOST_TEST(has_one("ip = acme_server.other.id", "ip = acme_server.other.key") != 'y');
  BOOST_TEST(has_one("link { mac = acme_server.other.id }", "link {}") != 'y');
}

BOOST_AUTO_TEST_CASE(an_offline_plan_does_not_know_the_order_of_a_set_of_blocks) {
  const std::string body = "rule { protocol = \"udp\" }\nrule { protocol = \"tcp\" }";
  const Matcher tcp = superset({{"protocol", "tcp"}});
  BOOST_TEST(matches(body, with("rule[0].protocol", "tcp")) == "nnn?");
  BOOST_TEST(matches(body, with("rule[0].protocol", "icmp")) == "nnnn");
  BOOST_TEST(matches(body, with("rule[1].protocol", regex("p$"))) == "yyyy");
  BOOST_TEST(matches(body, with("rule", elements(tcp, anything()))) == "nnn?");
  BOOST_TEST(matches(body, with("rule", elements(tcp))) == "nnnn");
  BOOST_TEST(matches(body, with("rule", contains(tcp))) == "yyyy");
  BOOST_TEST(matches(R"(groups = ["b", "a"])", with("groups[0]", "a")) == "nnny");
}

BOOST_AUTO_TEST_CASE(a_single_block_needs_no_index) {
  BOOST_TEST(matches("boot { encrypted = false }", with("boot.encrypted", false)) == "yyyy");
  BOOST_TEST(matches("boot { encrypted = true }", with("boot.encrypted", false)) == "nnnn");
  BOOST_TEST(matches("rule {\nprotocol = \"tcp\"\nports = [\"22\"]\n}",
                     with("rule", {{"ports", contains("22")}})) == "????");
}

BOOST_AUTO_TEST_CASE(schemas_check_the_guard_itself) {
  const Document doc = Document().add(Resource("acme_server", "app_admin").set("public", true),
                                      Resource("acme_disk", "d").set("size", 8));
  const Document typed = conform(doc, schemas());
  const Plan plan = plan_offline(doc, {.schemas = &schemas()});
  const Project project = Project().add(Root("r").file("main.tf.json", typed));
  const auto expect = [&](const char* pattern, const Expectation& expected, const char* advice) {
    for (const Verdict& verdict :
         {none(typed, resources(pattern), expected), none(project, resources(pattern), expected),
          none(plan, creates(pattern), expected),
          none(plan_offline(project, {.schemas = &schemas()}), creates(pattern), expected)}) {
      BOOST_TEST(verdict.undecided(), pattern << ": " << verdict);
      BOOST_TEST(says(verdict.message(), {advice}));
    }
  };
  expect("acme_server", with("pubilc", true), "did you mean public?");
  expect("*", without("pubilc"), "did you mean public?");
  expect("acme_server", with("ports", contains("22")), "did you mean rule.ports?");
  expect("acme_server", with("rule", contains(superset({{"port", 22}}))), "did you mean ports?");
  expect("acme_server", with("rule", contains({{"ports", List{}}})), "always has protocol");
  expect("acme_server", with("rule.0.protocol"), "did you mean rule[0]?");
  expect("acme_server", with("boot[1]"), "cannot have 2 elements");
  expect("acme_server", with("port", not_(one_of(22, "ssh"))), "port is a number");
  for (const char* type : {"acme_sever", "acme_servers", "server", "acne_server", "*acme_sever.*"})
    expect(type, with("public", true), "did you mean acme_server?");
  for (const char* address : {"acme_server.app_admn", "acme_server.admin"})
    expect(address, with("public", true), "did you mean acme_server.app_admin?");
  BOOST_TEST(none(typed, resources(), with("arn")).undecided());
  BOOST_TEST(none(plan, creates(), with("lifecycle.prevent_destroy")).undecided());
  BOOST_TEST(none(doc, resources(), with("lifecycle.prevent_destory")).undecided());

  BOOST_TEST(none(typed, resources(), with("size", 9)));
  BOOST_TEST(none(typed, resources(), with("lifecycle.prevent_destroy", true)));
  BOOST_TEST(none(plan, creates(), with("size", 9)));
  BOOST_TEST(none(plan, creates("acme_server.admin")));
  BOOST_TEST(none(plan, creates("other_thing"), with("anything", 1)));
}

BOOST_AUTO_TEST_CASE(a_policy_may_spell_one_element_without_a_list) {
  const Matcher allows_all =
      superset({{"Effect", "Allow"}, {"Action", is_or_contains(regex(R"(\*$)"))}});
  const Expectation wide =
      with("name", json_text(superset({{"Statement", is_or_contains(allows_all)}})));
  const auto spellings = [](const std::string& one) { return std::vector{one, "[" + one + "]"}; };
  for (const std::string action : {R"("*")", R"("s3:Get")"}) {
    for (const std::string& actions : spellings(action)) {
      for (const std::string& statements :
           spellings("{ Effect = \"Allow\", Action = " + actions + " }"))
        BOOST_TEST(matches("name = jsonencode({ Statement = " + statements + " })", wide) ==
                   (action == R"("*")" ? "yyyy" : "nnnn"));
    }
  }
}

BOOST_AUTO_TEST_CASE(matchers_compare_and_combine_with_three_outcomes) {
  const auto outcomes = [](const Matcher& matcher) {
    std::string out;
    for (const char* body : {"port = 22", "port = 80", "port = 443", "port = var.open", ""})
      out += matches(body, with("port", matcher), "variable \"open\" {}").front();
    return out;
  };
  BOOST_TEST(outcomes(less_than(80)) == "ynn?n");
  BOOST_TEST(outcomes(at_most(80)) == "yyn?n");
  BOOST_TEST(outcomes(greater_than(80.0)) == "nny?n");
  BOOST_TEST(outcomes(at_least(number("8e1"))) == "nyy?n");
  BOOST_TEST(outcomes(one_of(22, 443)) == "yny?n");
  BOOST_TEST(outcomes(one_of(22, anything())) == "yyyyn");
  BOOST_TEST(outcomes(one_of(22, contains(80))) == "y?n?n");
  BOOST_TEST(outcomes(one_of(contains(22), nullptr)) == "?nn??");
  BOOST_TEST(outcomes(all_of(at_least(80), not_(443))) == "nyn?n");
  BOOST_TEST(outcomes(all_of(22, not_(absent()))) == outcomes(22));
  BOOST_TEST(outcomes(not_(22)) == "nyy?y");
  BOOST_TEST(outcomes(not_(contains(22))) == "?yy?y");
  BOOST_TEST(outcomes(satisfies([](int port) { return port % 2 == 0; })) == "yyn?n");
  BOOST_TEST(outcomes(satisfies([](const ValueReader& port) { return port.as_int() % 2 == 0; })) ==
             "yyn?n");
  BOOST_TEST(outcomes(satisfies([](const std::string& text) { return text.empty(); })) == "????n");
  BOOST_TEST(outcomes(satisfies([](int port) {
               return port == 80 ? std::nullopt : std::optional(port < 80);
             })) == "y?n?n");
  BOOST_TEST(
      matches("zones = [1, 2]", with("zones", satisfies([](const std::vector<std::string>& all) {
                                       return all.size() == 2;
                                     }))) == "?y?y");
}

BOOST_AUTO_TEST_CASE(a_template_of_plain_strings_is_known) {
  const Expr arn = tmpl("arn:{}:{}", std::string("01"), "${x}");
  const Document doc = Document().add(Resource("terraform_data", "a").set("input", arn));
  for (const Matcher& matcher : {substring(":01:"), regex(R"(^arn:\d+:\$\{x\}$)"), Matcher(arn)}) {
    BOOST_TEST(has_resource(doc, "terraform_data.a", with("input", matcher)));
    BOOST_TEST(creates(plan_offline(doc), "terraform_data.a", with("input", matcher)));
  }
  for (const Matcher& matcher : {substring(":02:"), regex("01$"), Matcher("arn:02:${x}")})
    BOOST_TEST(none(doc, resources("terraform_data.*"), with("input", matcher)));
}

BOOST_AUTO_TEST_CASE(text_matchers_judge_the_value_of_a_template) {
  const auto outcome = [](const Matcher& matcher) {
    return matches(R"(name = "web-${var.prod_name}.net")", with("name", matcher),
                   R"(variable "prod_name" { default = "dev" })");
  };
  for (const char* pattern : {"^web", R"(\.net$)", R"(^web-.*\.net$)", "^(web|app)-", "eb.*et"})
    BOOST_TEST(outcome(regex(pattern)) == "yyyy", pattern);
  for (const char* pattern : {"prod", "^.{12,}$", "web-$", "^web-(?!dev)", R"(^web-.*\d.*net)"})
    BOOST_TEST(outcome(regex(pattern)).substr(1) == "?nn", pattern);
  BOOST_TEST(outcome(regex(R"(web-dev\.)")) == "??yy");
  for (const char* pattern : {"^db", R"(^\.net)"}) BOOST_TEST(outcome(regex(pattern)) == "nnnn");
  BOOST_TEST(outcome(substring(".net")) == "yyyy");
  BOOST_TEST(outcome(substring("prod")) == "??nn");
  BOOST_TEST(outcome(source_text(substring("prod"))) == "yy??");
  BOOST_TEST(outcome(source_text(regex(R"(local\.)"))) == "nn??");
}

BOOST_AUTO_TEST_CASE(unknown_does_not_match_what_only_the_offline_plan_lacks) {
  const std::string more = "variable \"open\" {}\nresource \"terraform_data\" \"d\" {}";
  BOOST_TEST(matches("name = terraform_data.d.id", with("name", known_after_apply()), more) ==
             "??yy");
  BOOST_TEST(matches("name = timestamp()", with("name", known_after_apply()), more) == "??yy");
  BOOST_TEST(matches("name = var.open", with("name", unknown()), more) == "??yy");
  BOOST_TEST(matches("name = var.open", with("name", known_after_apply()), more) == "????");
  BOOST_TEST(matches("name = \"a\"", with("name", known_after_apply()), more) == "nnnn");
}

BOOST_AUTO_TEST_CASE(a_pattern_that_misses_a_module_shows_what_to_write) {
  const tfpp_test::Files files{
      {"main.tf",
       "module \"store\" {\nsource = \"./m\"\ncount = 2\n}\nresource \"acme_disk\" \"d\" {}"},
      {"m/main.tf", R"(resource "acme_server" "main" { public = true })"}};
  const Plan plan = tfpp_test::plan_of_files(files);
  const Expectation open = with("public", true);
  for (const char* pattern :
       {"module.store", "module.store[*]", "*module.store", "*acme_server.main",
        "module.store.acme_server", "module.store[1].acme_server.*"})
    BOOST_TEST(letter_for(none(plan, creates(pattern), open)) == 'y', pattern);
  for (const std::string pattern : {"acme_server.*", "acme_server.main"})
    BOOST_TEST(
        says(none(plan, creates(pattern), open).message(), {"cannot tell", "\"*" + pattern}));
  BOOST_TEST(none(plan, creates("module.stoer"), open).undecided());
  BOOST_TEST(none(plan, creates("acme_disk.*"), with("size")));

  const Plan mocked =
      tfpp_test::plan_of_files(files, {.mocks = Mocks().module("module.store", {})});
  for (const char* pattern : {"module.store", "module.store[0].*", "*module.store.acme_server"})
    BOOST_TEST(none(mocked, creates(pattern), open).undecided(), pattern);
  const Verdict elsewhere = none(mocked, creates("acme_server"), open);
  BOOST_TEST(elsewhere);
  BOOST_TEST(says(elsewhere.message(), {"mocks: module.store[0], module.store[1]"}));
}

BOOST_AUTO_TEST_CASE(an_unknown_value_that_may_be_null_is_not_certainly_set) {
  const std::string other = R"(resource "acme_disk" "d" {})"
                            "\nresource \"terraform_data\" \"a\" {}";
  const std::string maybe = R"(terraform_data.a.id == "" ? null : "x")";
  BOOST_TEST(matches("name = " + maybe, without("name"), other) == "????");
  BOOST_TEST(matches("boot {\nencrypted = " + maybe + "\n}", without("boot.encrypted"), other) ==
             "????");
  BOOST_TEST(matches("name = terraform_data.a.id", without("name"), other) == "nnnn");
}

BOOST_AUTO_TEST_CASE(braces_that_may_mean_less_than_they_say_cannot_tell) {
  const Matcher no_owner = superset({{"Owner", absent()}});
  BOOST_TEST(matches("", with("tags", no_owner)) == "????");
  BOOST_TEST(matches("", with("tags", all_of(anything(), no_owner))) == "nnnn");
  BOOST_TEST(matches("tags = { A = 1 }", with("tags", no_owner)) == "yyyy");
  const std::string rule = "rule {\nprotocol = \"tcp\"\nports = [\"22\"]\n}";
  const Object tcp{{"protocol", "tcp"}};
  BOOST_TEST(matches(rule, with("rule", contains(tcp))) == "????");
  BOOST_TEST(matches(rule, with("rule", contains(exactly(tcp)))) == "nnnn");
  BOOST_TEST(matches(rule, with("rule", contains(Object{{"protocol", "udp"}}))) == "nnnn");
}

BOOST_AUTO_TEST_CASE(what_is_not_set_neither_is_nor_contains_anything) {
  BOOST_TEST(matches("", with("zones", is_or_contains(not_("a")))) == "nn?n");
}

BOOST_AUTO_TEST_CASE(a_schema_checks_the_parameter_of_a_callable) {
  BOOST_TEST(matches("", with("zones", satisfies([](int n) { return n > 1; }))) == "n???");
}

BOOST_AUTO_TEST_CASE(a_name_that_is_no_type_cannot_tell) {
  const Loaded doc = load(R"(resource "acme_server" "main" { public = true }
                             resource "acme_big_disk" "a" {})",
                          {.name = "main.tf"});
  const Document typed =
      conform(Document().add(doc->at("acme_server.main").copy<Resource>()), schemas());
  for (const char* slip : {"*.acme_server", "^acme_server$", "ACME::Server", "rds", "*_sevrer"}) {
    BOOST_TEST(none(typed, resources(slip), with("public", true)).undecided(), slip);
    BOOST_TEST(none(plan_offline(typed), creates(slip), with("public", true)).undecided(), slip);
  }
  BOOST_TEST(none(doc, resources("*.acme_big_disk")).undecided());
  BOOST_TEST(none(doc, blocks("provisioner")).undecided());
  BOOST_TEST(none(typed, resources("other_server"), with("public", true)));
}

BOOST_AUTO_TEST_CASE(alternatives_may_be_for_different_kinds_of_value) {
  const auto is_open = [](const std::string& principal) {
    const Matcher anyone = one_of("*", superset({{"AWS", is_or_contains("*")}}));
    return matches("name = jsonencode({ P = " + principal + " })",
                   with("name", json_text(superset({{"P", anyone}}))));
  };
  BOOST_TEST(is_open(R"("*")") == "yyyy");
  BOOST_TEST(is_open(R"({ AWS = ["*"] })") == "yyyy");
  BOOST_TEST(is_open(R"({ Service = "ec2" })") == "nnnn");
  BOOST_TEST(is_open(R"("me")") == "nnnn");
  BOOST_TEST(is_open(R"(["*"])") == "????");
}

BOOST_AUTO_TEST_CASE(a_guard_against_a_default_of_terraform_does_not_pass_where_it_applies) {
  const Document doc = Document().add(Output("o").value(1), Resource("terraform_data", "a"));
  BOOST_TEST(none(doc, outputs(), with("sensitive", false)).undecided());
  BOOST_TEST(none(doc, resources(), with("lifecycle.prevent_destroy", false)).undecided());
  BOOST_TEST(none(doc, outputs(), with("sensitive", true)));
  BOOST_TEST(all(doc, outputs(), with("sensitive", not_(true)), without("sensitive")));
}

BOOST_AUTO_TEST_CASE(a_key_for_a_resource_without_keys_cannot_tell) {
  const Plan plan = plan_offline(Document().add(Resource("terraform_data", "a")));
  BOOST_TEST(none(plan, creates("terraform_data.a[0]")).undecided());
  BOOST_TEST(none(plan, creates("terraform_data.other[0]")));
}

BOOST_AUTO_TEST_CASE(a_meta_block_is_no_string) {
  BOOST_TEST(matches("", with("provisioner.local_exec")) == "????");
  BOOST_TEST(matches("", with("provisioner")) == "nn??");
  BOOST_TEST(matches(R"(public = "true")", with("public", 1)) == "????");
  BOOST_TEST(matches("", with("connection", "ssh")).substr(0, 2) == "??");
}

BOOST_AUTO_TEST_CASE(a_pattern_that_no_instance_can_match_cannot_tell) {
  const Plan plan = parse_plan(R"({"format_version": "1.2", "resource_changes": [
    {"address": "module.app[\"a\"].t_db.main[0]", "mode": "managed", "type": "t_db", "name": "main",
     "change": {"actions": ["delete"], "before": {}, "after": null}}]})");
  for (const char* slip :
       {"module.app[a]", "module.app['a'].*", "modules.app.*", "module.pap.*", "module.ap.*",
        "module.apps", "module.app[0]", "module.app.t_db.main[\"0\"]", "module..app"})
    BOOST_TEST(none(plan, destroys(slip)).undecided(), slip);
  for (const char* right : {"module.app[\"b\"]", "module.app.t_db.main[1]", "module.web.*"})
    BOOST_TEST(none(plan, destroys(right)));
}

BOOST_AUTO_TEST_CASE(a_star_in_a_key_can_be_literal) {
  const std::string text =
      R"(resource "terraform_data" "c" { for_each = toset(["*.x", "www.x"]) })";
  const std::string star = R"(terraform_data.c["\*.x"])";
  BOOST_TEST(count_is(tfpp_test::plan_of(text), creates(R"(terraform_data.c["*.x"])"), 2));
  BOOST_TEST(count_is(tfpp_test::plan_of(text), creates(star), 1));
  for (const Mocks& mocks :
       {Mocks().resource(star, {{"id", "i"}}),
        Mocks().add(
            OverrideResource(resource("terraform_data", "c")["*.x"]).values({{"id", "i"}}))}) {
    const Plan plan = tfpp_test::plan_of(text, {.mocks = mocks});
    BOOST_TEST(creates(plan, star, with("id", "i")));
    BOOST_TEST(creates(plan, R"(terraform_data.c["www.x"])", with("id", unknown())));
  }
}

BOOST_AUTO_TEST_CASE(a_name_that_no_block_can_have_cannot_tell) {
  const Document doc = Document().add(Resource("acme_server", "web").count(2));
  for (const char* name :
       {"acme_server.web[0]", "acme_server.web.id", "data.acme_server.web", "web", ""})
    BOOST_TEST(none(doc, resources(name)).undecided(), name);
  for (const char* pattern : {"acme_server.web.id", "data.acme_server.web", "web", ""})
    BOOST_TEST(none(plan_offline(doc), creates(pattern)).undecided(), pattern);
}

BOOST_AUTO_TEST_CASE(a_generated_class_selects_its_type) {
  const Document doc = Document().add(built_in::Data("a").input(1), Resource("acme_disk", "a"));
  BOOST_TEST(count_is(doc, resources<built_in::Data>(), 1));
  BOOST_TEST(none(doc, resources<built_in::Data>("b")));
  BOOST_TEST(none(doc, data_sources<built_in::data::RemoteState>()));
  BOOST_TEST(count_is(plan_offline(doc), creates<built_in::Data>("a"), 1, with("input", 1)));
  BOOST_TEST(none(plan_offline(doc), creates<built_in::Data>("z")));
}

BOOST_AUTO_TEST_CASE(a_misspelled_key_cannot_tell_where_it_decides_the_verdict) {
  const std::string body = R"(
    tags = { Owner = "me", open = "TRUE", "zone-1a" = "x", https = "x" }
    name = jsonencode({ Statement = [{ Action = "*" }] }))";
  for (const char* key : {"tags.owner", "tags.Onwer", "tags.Owners", "tags.Ownr"}) {
    BOOST_TEST(matches(body, with(key, "me")) == "????", key);
    BOOST_TEST(matches(body, with(key, "you")) == "nnnn", key);
    BOOST_TEST(matches(body, with(key, all_of(anything(), "me"))) == "nnnn", key);
  }
  const auto policy = [&](const char* list, const char* key) {
    return matches(body, with("name", json_text({{list, contains(superset({{key, "*"}}))}})));
  };
  BOOST_TEST(policy("Statement", "Action") == "yyyy");
  BOOST_TEST(policy("Statements", "Action") == "????");
  BOOST_TEST(policy("Statement", "action") == "????");
  BOOST_TEST(policy("Statement", "NotAction") == "nnnn");
  BOOST_TEST(matches(body, with("tags.open", true)) == "????");
  BOOST_TEST(matches(body, with("tags.open", false)) == "nnnn");
  BOOST_TEST(matches(body, with("tags.zone-1b", "x")) == "nnnn");
  BOOST_TEST(matches(body, with("tags.http", "x")) == "nnnn");

  Document doc =
      Document().add(Module("m").source("a/b/c"), Resource("t_a", "a").set("isOn", true));
  BOOST_TEST(says(none(doc, modules(), with("sorce", "a/b/c")).message(),
                  {"cannot tell", "did you mean source?"}));
  BOOST_TEST(all(doc, resources(), with("is_on", not_(true))).undecided());
  BOOST_TEST(none(doc.add(Resource("t_b", "b").set("is_on", false)), resources().without_modules(),
                  with("is_on", true)));
}

BOOST_AUTO_TEST_CASE(a_guard_that_passes_says_only_what_it_did_not_search) {
  Document doc;
  doc.add(
      Resource("t_a", "a").set("acl", "public-read").set("tags", {{"Env", "x"}, {"Name", "y"}}));
  const auto remark = [&](const char* name, const Expectation& expected) {
    const Verdict verdict = none(doc, resources(name), expected);
    BOOST_TEST(verdict);
    return verdict.message();
  };
  BOOST_TEST(remark("*", with("acl", "private")) == "there is no matching resource");
  BOOST_TEST(remark("*", with("acl", "public-*")) == "there is no matching resource");
  BOOST_TEST(says(remark("t_a.primary", with("acl")), {"nothing is selected"}));
  const Root root = Root("a").add(Module("vpc").source("a/b/c"));
  BOOST_TEST(
      says(none(root, resources().without_modules()).message(), {"not searched", "module.vpc"}));
}

BOOST_AUTO_TEST_CASE(a_real_plan_doubts_an_unknown_argument_whose_source_is_missing_or_null) {
  const auto is_set = [](const std::string& references) {
    const Plan plan = parse_plan(R"({"format_version": "1.2", "resource_changes": [
      {"address": "t.a", "type": "t", "change": {"actions": ["create"], "after": {}, "after_unknown": {"key": true}}},
      {"address": "k.on[0]", "type": "k", "change": {"actions": ["create"], "after": {"alias": null}}},
      {"address": "module.m.k.on", "type": "k", "change": {"actions": ["create"], "after": {}}}],
      "configuration": {"root_module": {
        "module_calls": {"m": {"module": {"resources": [{"address": "k.on"}, {"address": "k.off"}], "outputs": {
          "on": {"expression": {"references": ["k.on.id", "k.on"]}},
          "off": {"expression": {"references": ["k.off"]}}}}}},
        "resources": [{"address": "k.on"}, {"address": "k.off"},
          {"address": "t.a", "expressions": {"key": {"references": [)" +
                                 references + "]}}}]}}}");
    return letter_for(none(plan, creates("t.a"), with("key")));
  };
  BOOST_TEST(is_set(R"("k.on[0].id", "k.on[0]", "k.on")") == 'y');
  BOOST_TEST(is_set(R"("module.m.on", "module.m")") == 'y');
  for (const char* references :
       {R"("k.off")", R"("k.on[1].id", "k.on[1]", "k.on")", R"("k.on[0].alias", "k.on[0]", "k.on")",
        R"("module.m.off", "module.m")"})
    BOOST_TEST(is_set(references) == '?', references);
}

BOOST_AUTO_TEST_CASE(braces_with_a_path_and_all_of_two_values_cannot_tell) {
  BOOST_TEST(matches("name = jsonencode({ a = { b = { c = 1 } } })",
                     with("name", json_text(superset({{"a.b.c", 1}})))) == "????");
  BOOST_TEST(matches("port = 22", with("port", all_of(22, 3389))) == "????");
}

BOOST_AUTO_TEST_CASE(a_computed_key_may_replace_an_earlier_member) {
  BOOST_TEST(matches("name = jsonencode({ a = 1, (local.k) = 2 })",
                     with("name", json_text(superset({{"a", 2}}))),
                     R"(locals { k = "a" })") == "??yy");
}

BOOST_AUTO_TEST_CASE(an_argument_that_reads_an_unset_one_is_not_certainly_set) {
  const auto is_set = [](const std::string& body) {
    return matches("port = acme_disk.d.size", with("port"),
                   "resource \"acme_disk\" \"d\" {\n" + body + "\n}");
  };
  BOOST_TEST(is_set("size = 1") == "yyyy");
  BOOST_TEST(is_set("") == "y?yn");
  BOOST_TEST(is_set("size = null").find('y') == std::string::npos);
  BOOST_TEST(
      matches("name = acme_server.b.name", with("name"), "resource acme_server b {}").find('y') ==
      std::string::npos);
}

BOOST_AUTO_TEST_CASE(an_alternative_for_text_cannot_tell_about_a_number) {
  BOOST_TEST(matches("name = 443", with("name", one_of("a", substring("443")))) == "?y?y");
}

BOOST_AUTO_TEST_CASE(a_move_or_a_replacement_does_not_slip_past_a_guard) {
  const Plan plan = parse_plan(R"({"format_version": "1.2", "resource_changes": [
    {"address": "t.db", "previous_address": "t.old", "type": "t", "change": {
      "actions": ["delete", "create"], "before": {"env": "prod"}, "after": {"env": "dev"}}}]})");
  BOOST_TEST(none(plan, destroys("t.old")).undecided());
  BOOST_TEST(none(plan, destroys("t"), with("env", "prod")).undecided());
  BOOST_TEST(none(plan, creates("t"), with("env", "dev")).undecided());
  BOOST_TEST(none(plan, creates("t"), with("env", "prod")));
  BOOST_TEST(none(plan, creates("t")));
  BOOST_TEST(none(plan, updates("t.old")));
}

BOOST_AUTO_TEST_CASE(a_predicate_sees_each_change_since_the_last) {
  Root root("r");
  Document& doc = root.document();
  const auto has_port = [&](int port) {
    const bool in_document = static_cast<bool>(has_resource(doc, "t.a", with("port", port)));
    BOOST_TEST(static_cast<bool>(has_resource(root, "t.a", with("port", port))) == in_document);
    return in_document;
  };
  BOOST_TEST(!has_port(1));
  doc.add(Resource("t", "a").set("port", 1));
  BOOST_TEST(has_port(1));
  const auto edit_and_fail = [&](Resource& /*other*/) {
    doc.edit<Resource>("t.a", [](Resource& r) { r.set("port", 2); });
    BOOST_TEST(has_port(2));
    throw Error("undo");
  };
  doc.add(Resource("t", "b"));
  BOOST_CHECK_THROW(doc.edit<Resource>("t.b", edit_and_fail), Error);
  BOOST_TEST(has_port(1));
  doc.erase("t.a").add(Resource("t", "a").set("port", 3));
  BOOST_TEST(has_port(3));

  Project project = Project().add(root, LocalModule("modules/idle").add(Resource("t", "c")));
  BOOST_TEST(says(none(project, resources("t.c")).message(), {"no root calls them: modules/idle"}));
  project.for_each<Resource>("t.a", [](Resource& r) { r.set("port", 4); });
  BOOST_TEST(has_resource(project, "t.a", with("port", 4)));
  const Project moved = std::move(project);
  BOOST_TEST(has_diagnostic(moved, "uncalled-module", "*", {.lint = true}));

  Plan plan = plan_offline(doc);
  BOOST_TEST(none(plan, creates("t.z")));
  plan.changes.front().address = "t.z";
  BOOST_TEST(creates(plan, "t.z"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace testing_guards_tests
