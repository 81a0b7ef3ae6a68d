// SPDX-License-Identifier: BSL-1.0
// What a predicate sees behind local values, `merge` and conditionals.
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace possible_values_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::says;

/// Returns whether something matches: `y`, `n` or `?`.
char answer_of(const Verdict& guard) {
  if (guard.undecided()) return '?';
  return guard.passed() ? 'n' : 'y';
}

std::string module_with(const std::string& value, const std::string& locals) {
  return "locals {\n" + locals + "\n}\nresource t_a r {\nv = " + value + "\n}\n";
}

/// Returns whether `v = value` meets the expectation, and requires that JSON gives the same answer.
char matches(const std::string& value, const Expectation& expected,
             const std::string& locals = {}) {
  const Loaded native = load(module_with(value, locals), {.name = "main.tf"});
  const char answer = answer_of(none(native, resources(), expected));
  BOOST_TEST(answer_of(none(load(to_json(*native)), resources(), expected)) == answer, value);
  return answer;
}

const std::string definitions = R"(
  pw     = var.pw
  alias  = local.pw
  name   = "web"
  port   = -22
  none   = null
  db     = var.db
  ids    = t_b.b[*].id
  zones  = ["a", local.name, var.zone]
  ports  = [80, local.port]
  tags   = { Name = local.name, Secret = var.pw, Size = { cpu = 2 } }
  key    = "Name"
  prefix = "${local.name}-${var.env}"
  open   = merge(var.tags, { Team = "shop" })
  either = var.on ? { a = 1, b = 2 } : { a = 1 }
)";

char sees(const std::string& value, const Expectation& expected) {
  return matches(value, expected, definitions);
}

BOOST_AUTO_TEST_SUITE(possible_values)

BOOST_AUTO_TEST_CASE(a_local_value_reads_as_its_definition) {
  BOOST_TEST(sees("local.alias", with("v", var("pw"))) == 'y');
  BOOST_TEST(sees("local.alias", with("v", not_(var("pw")))) == 'n');
  BOOST_TEST(sees("local.alias", with("v", var("other"))) == 'n');
  BOOST_TEST(sees("local.alias", with("v", "web")) == '?');
  BOOST_TEST(sees("local.name", with("v", regex("^w"))) == 'y');
  BOOST_TEST(sees("local.name", with("v", "db")) == 'n');
  BOOST_TEST(sees("local.port", with("v", less_than(0))) == 'y');
  BOOST_TEST(sees("local.none", without("v")) == 'y');
  BOOST_TEST(sees("[local.pw]", with("v", contains(var("pw")))) == 'y');
  BOOST_TEST(sees("local.zones", with("v", contains("web"))) == 'y');
  BOOST_TEST(sees("local.zones", with("v", contains("c"))) == '?');
  BOOST_TEST(sees("local.tags", with("v.Size.cpu", 2)) == 'y');
  BOOST_TEST(sees("local.tags", with("v.Owner")) == 'n');
  BOOST_TEST(sees("local.tags", with("v", superset({{"Name", "web"}}))) == 'y');
  const auto is_two_ports = [](const std::vector<int>& all) { return all == std::vector{80, -22}; };
  BOOST_TEST(sees("local.ports", with("v", satisfies(is_two_ports))) == 'y');
}

BOOST_AUTO_TEST_CASE(steps_select_a_part_of_a_local_value) {
  for (const char* value : {"local.tags.Name", R"(local.tags["Name"])", "local.tags[local.key]",
                            "local.zones[1]", "local.zones.1"}) {
    BOOST_TEST(sees(value, with("v", "web")) == 'y', value);
    BOOST_TEST(sees(value, with("v", var("pw"))) == 'n', value);
  }
  BOOST_TEST(sees("merge(local.tags, {}).Name", with("v", "web")) == 'y');
  BOOST_TEST(sees("local.db.password", with("v", expr("var.db.password"))) == 'y');
  BOOST_TEST(sees("local.db[count.index].id", with("v", expr("var.db[count.index].id"))) == 'y');
  BOOST_TEST(sees("local.ids[0]", with("v", expr("t_b.b[*].id[0]"))) != 'y');
  BOOST_TEST(sees("local.tags[var.k]", with("v", var("pw"))) == '?');
  BOOST_TEST(sees("local.zones[7]", with("v", "a")) == '?');
}

BOOST_AUTO_TEST_CASE(a_template_has_the_text_of_its_local_values) {
  BOOST_TEST(sees(R"("${local.name}:${local.port}")", with("v", "web:-22")) == 'y');
  BOOST_TEST(sees(R"("${local.prefix}-a")", with("v", regex("^web-"))) == 'y');
  BOOST_TEST(sees(R"("${local.prefix}-a")", with("v", "db-a")) == 'n');
  BOOST_TEST(sees(R"("${local.prefix}-a")", with("v", "web-x-a")) == '?');
  BOOST_TEST(matches(R"("${local.a}${var.x}")", with("v", substring("${b}$")), R"(a = "$${b}$")") ==
             'y');
}

BOOST_AUTO_TEST_CASE(a_local_value_inside_an_expected_expression_proves_no_difference) {
  BOOST_TEST(sees(R"("${local.pw}/*")", with("v", tmpl("{}/*", var("pw")))) == 'y');
  BOOST_TEST(sees(R"("${local.pw}/a")", with("v", tmpl("{}/*", var("pw")))) == 'n');
  BOOST_TEST(sees("lower(local.alias)", with("v", expr("lower(var.pw)"))) == '?');
  BOOST_TEST(sees("lower(local.alias)", with("v", expr("lower(var.other)"))) == 'n');
  BOOST_TEST(sees("upper(local.alias)", with("v", expr("lower(var.pw)"))) == 'n');
  BOOST_TEST(sees("t_b.b[local.port].id", with("v", expr("t_b.b[0].id"))) == '?');
  BOOST_TEST(sees("trimspace(local.pw)", with("v", source_text(substring("var.pw")))) == '?');
  BOOST_TEST(sees("local.zones", with("v", source_text(substring("var.zone")))) == '?');
}

BOOST_AUTO_TEST_CASE(a_step_after_an_unknown_choice_may_complete_the_expected_reference) {
  const std::string locals =
      "all = { a = t_b.public, b = t_b.private }\ndb = merge(var.db, { a = 1 })";
  for (const char* value : {"(var.on ? t_b.public : t_b.private).id", "local.all[var.k].id"}) {
    BOOST_TEST(matches(value, with("v", expr("t_b.public.id")), locals) == '?', value);
    BOOST_TEST(matches(value, with("v", expr("t_b.other.id")), locals) == 'n', value);
  }
  for (const char* value : {"local.db.password", R"(trimspace(var.db["password"]))"})
    BOOST_TEST(matches(value, with("v", expr("var.db.password")), locals) == '?', value);
}

BOOST_AUTO_TEST_CASE(a_test_may_still_name_the_local_value) {
  BOOST_TEST(sees("local.tags", with("v", local("tags"))) == 'y');
  BOOST_TEST(sees("local.tags", with("v", not_(local("tags")))) == 'n');
  BOOST_TEST(sees("local.alias", with("v", local("pw"))) == 'y');
  BOOST_TEST(sees("local.name", with("v", all_of(local("name"), "web"))) == 'y');
  BOOST_TEST(sees(R"("web")", with("v", local("name"))) == 'n');
  BOOST_TEST(sees("local.name", with("v", source_text("${local.name}"))) == 'y');
  BOOST_TEST(sees("local.name", with("v", regex(R"(local\.name)"))) == 'y');
  BOOST_TEST(sees("local.name", with("v", source_text(substring("var.pw")))) == 'n');
  BOOST_TEST(sees("local.alias", with("v", source_text(substring("var.pw")))) == '?');
  BOOST_TEST(sees("local.alias", with("v", regex(R"(var\.pw)"))) == '?');
}

BOOST_AUTO_TEST_CASE(a_capture_takes_the_definition_unless_it_can_take_the_expression) {
  Value written = nullptr;
  std::string defined;
  BOOST_TEST(sees("local.name", with("v", all_of(capture(written), capture(defined)))) == 'y');
  BOOST_TEST(to_native(written) == "local.name");
  BOOST_TEST(defined == "web");
  BOOST_TEST(sees(R"(var.on ? "a" : "b")", with("v", capture(defined))) == '?');
}

BOOST_AUTO_TEST_CASE(a_conditional_is_decided_if_its_branches_agree) {
  const std::string value = R"(var.on ? "a" : var.off ? local.name : "b")";
  BOOST_TEST(sees(value, with("v", "web")) == '?');
  BOOST_TEST(sees(value, with("v", not_("web"))) == '?');
  BOOST_TEST(sees(value, with("v", "c")) == 'n');
  BOOST_TEST(sees(value, with("v", one_of("a", "b", "web"))) == 'y');
  BOOST_TEST(sees("var.on ? t_b.a.id : t_b.b.id", with("v", expr("t_b.a.id"))) == '?');
  BOOST_TEST(sees("var.on ? t_b.a.id : t_b.b.id", with("v", expr("t_b.c.id"))) == 'n');
  BOOST_TEST(sees("local.either", with("v.a", 1)) == 'y');
  BOOST_TEST(sees("local.either", with("v.b")) == '?');
  BOOST_TEST(sees("local.either", with("v.c")) == 'n');
  BOOST_TEST(sees("local.either.a", with("v", 1)) == 'y');
}

BOOST_AUTO_TEST_CASE(the_last_argument_of_merge_that_has_a_key_decides) {
  BOOST_TEST(sees("local.open", with("v.Team", "shop")) == 'y');
  BOOST_TEST(sees("local.open", with("v", superset({{"Team", "shop"}}))) == 'y');
  BOOST_TEST(sees("local.open", with("v", exactly({{"Team", "shop"}}))) == '?');
  BOOST_TEST(sees("local.open", with("v.Owner")) == '?');
  BOOST_TEST(sees("local.open.Team", with("v", "web")) == 'n');
  BOOST_TEST(sees("merge(local.tags, local.open)", with("v.Team", "shop")) == 'y');
  BOOST_TEST(sees("merge(local.tags, local.open)", with("v.Name", "web")) == '?');
  BOOST_TEST(sees("merge(local.tags, local.open)", with("v.Name")) == 'y');
  BOOST_TEST(sees("merge(local.tags, { (var.k) = 1 })", with("v.Name", "web")) == '?');
  BOOST_TEST(sees("merge(local.tags, var.all...)", with("v.Name", "web")) == '?');
  BOOST_TEST(sees("merge([local.tags, { Name = 1 }]...)", with("v.Name", 1)) == 'y');
  BOOST_TEST(sees("merge(local.tags, null, { Size = {} })", with("v.Size.cpu")) == 'n');
  BOOST_TEST(sees("merge({ b = 3 }, local.either)", with("v.b", at_least(2))) == 'y');
  BOOST_TEST(sees("merge({ b = 3 }, local.either)", with("v.b", 3)) == '?');
  std::string many = "merge(";
  for (int i = 0; i < 30; ++i) many += "var.on ? { k" + std::to_string(i) + " = 1 } : {}, ";
  BOOST_TEST(sees(many + "{ Team = 1 })", with("v.Team", 1)) == 'y');
}

BOOST_AUTO_TEST_CASE(an_expression_that_is_only_a_part_cannot_tell) {
  for (const char* value :
       {"trimspace(var.pw)", R"("x:${var.pw}")", "upper(local.alias)", "{ a = [var.pw] }",
        "{ (var.pw) = 1 }", "var.pw.hash", "jsonencode(local.tags)", R"(var.pw == "" ? 0 : 1)",
        "merge(local.tags, {})", "local.undeclared"})
    BOOST_TEST(sees(value, with("v", var("pw"))) == '?', value);
  for (const char* value : {"var.pw2", "upper(local.tags.Name)", R"("var.pw")", "var.db.pw"})
    BOOST_TEST(sees(value, with("v", var("pw"))) == 'n', value);
}

BOOST_AUTO_TEST_CASE(json_text_reads_local_values) {
  BOOST_TEST(sees("jsonencode(local.tags)", with("v", json_text(superset({{"Name", "web"}})))) ==
             'y');
  BOOST_TEST(matches("local.policy", with("v", json_text(superset({{"Action", "*"}}))),
                     "all = \"*\"\npolicy = jsonencode({ Action = local.all })") == 'y');
}

BOOST_AUTO_TEST_CASE(a_cycle_or_a_huge_value_cannot_tell) {
  const auto anything_known = satisfies([](const ValueReader&) { return true; });
  for (const char* locals : {"a = local.b\nb = local.a", "a = local.a.x", "a = [local.a, local.a]",
                             "a = merge(local.a, local.a)", "a = \"${local.a}${local.a}\"",
                             "a = var.on ? local.a : local.a"}) {
    BOOST_TEST(matches("local.a", with("v", "x"), locals) == '?', locals);
    BOOST_TEST(matches("local.a", with("v", anything_known), locals) == '?', locals);
  }
  std::string chain = "a0 = var.pw\nb0 = { k = 1 }\n";
  for (int i = 1; i <= 300; ++i) {
    const std::string before = std::to_string(i - 1);
    chain += "a" + std::to_string(i) + " = local.a" + before + "\n";
    chain += "b" + std::to_string(i) + " = merge(local.b" + before;
    chain += ", local.b" + before + ")\n";
  }
  BOOST_TEST(matches("local.a300", with("v", var("pw")), chain) == 'y');
  BOOST_TEST(matches("local.b40", with("v.k", 1), chain) != 'n');
}

BOOST_AUTO_TEST_CASE(each_module_has_its_own_local_values) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"main.tf", "module m { source = \"./m\" }\nresource t_a r { v = local.v }"},
                {"locals.tf.json", R"({"locals": {"v": "outer"}})"},
                {"m/main.tf", "resource t_b r { v = local.v }"},
                {"m/locals.tf", "locals { v = \"inner\" }"}});
  BOOST_TEST(all(folder.path(), resources("t_a"), with("v", "outer")));
  BOOST_TEST(all(folder.path(), resources("t_b"), with("v", "inner")));
}

BOOST_AUTO_TEST_CASE(a_selected_local_value_reads_the_others) {
  const Loaded doc = load(module_with("1", definitions), {.name = "main.tf"});
  BOOST_TEST(all(doc, locals("alias"), with("", var("pw"))));
  BOOST_TEST(all(doc, locals("tags"), with("Name", "web")));
  BOOST_TEST(all(doc, locals("open"), with("Team", "shop")));
  BOOST_TEST(none(doc, locals("alias"), with("", var("other"))));
}

BOOST_AUTO_TEST_CASE(a_built_document_has_the_same_answers) {
  const Document doc = Document().add(
      Locals({{"p", var("pw")}, {"tags", Object{{"Owner", "me"}}}}), Output("o").value(local("p")),
      Resource("t_a", "r").set("tags", fn::merge(var("tags"), local("tags"))));
  BOOST_TEST(!none(doc, outputs(), with("value", var("pw"))));
  BOOST_TEST(all(doc, resources(), with("tags.Owner", "me")));
}

BOOST_AUTO_TEST_CASE(a_failure_shows_the_definition_unless_that_is_secret) {
  const auto message = [](const std::string& text, const char* path, const Matcher& wrong) {
    static const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
      "registry.terraform.io/hashicorp/s": {"resource_schemas": {"s_a": {"block": {"attributes": {
        "v": {"type": "string", "optional": true, "sensitive": true}}}}}}}})");
    const Loaded doc =
        load(text, {.name = "main.tf", .schemas = text.contains("s_a") ? &schemas : nullptr});
    return all(doc, text.contains("output") ? outputs() : resources(), with(path, wrong)).message();
  };
  BOOST_TEST(says(message(module_with("local.a", "a = \"quince\""), "v", "x"), {"\"quince\""}));
  const std::string plain = "locals { a = \"quince\" }\n";
  const std::vector<std::string> texts{
      module_with("local.password", "password = \"quince\""),
      module_with("\"a-${local.password}\"", "password = \"quince\""),
      module_with("local.a.password", "a = { password = \"quince\" }"),
      module_with("local.secrets", "secrets = { k = \"quince\" }"),
      module_with("merge(local.a, { k = 1 })", "a = { password = \"quince\" }"),
      module_with("merge(local.a, var.b)", "a = { password = \"quince\" }"),
      module_with("local.a", "a = merge({ password = \"quince\" }, {})"),
      module_with("local.token", "token = var.on ? \"quince\" : \"quince2\""),
      module_with("jsonencode({ k = local.password })", "password = \"quince\""),
      module_with("{ password = local.a }", "a = \"quince\""),
      module_with("jsonencode({ password = local.a })", "a = \"quince\""),
      module_with(R"("{\"password\": \"${local.a}\", \"k\": \"${var.k}\"}")", "a = \"quince\""),
      module_with("\"pg://app:${local.a}@db\"", "a = \"quince\""),
      module_with("[\"--token\", local.a]", "a = \"quince\""),
      plain + "resource t_a r {\npassword = local.a\nv = local.a\n}",
      plain + "resource s_a r { v = local.a }",
      plain + "resource s_a r { v = jsonencode({ k = local.a }) }",
      "locals { a = upper(\"quince\") }\nresource s_a r { v = local.a }",
      plain + "output o {\nvalue = local.a\nsensitive = true\n}"};
  for (const std::string& text : texts) {
    for (const char* path : {"v", "v.k", "v.password", "v[1]", "value"}) {
      for (const Matcher& wrong :
           {Matcher("x"), Matcher(nullptr), Matcher(Object{}), json_text(Object{}),
            json_text(superset({{"k", "x"}, {"password", "x"}}))}) {
        const std::string found = message(text, path, wrong);
        BOOST_TEST(!found.contains("quince"), text << '\n' << found);
      }
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace possible_values_tests
