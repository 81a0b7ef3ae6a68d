// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace check_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(checking)

BOOST_AUTO_TEST_CASE(names_the_cpp_line_of_a_built_block) {
  Document doc;
  doc.add(Variable("image"));
  const Resource web = Resource("t", "web").set("ami", var("imagee"));
  doc.add(web, Resource("t", "b").set("x", var("image")));
  const Diagnostics found = tfpp::check(doc);
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].rule == "undeclared-variable");
  BOOST_TEST(found[0].address == "t.web");
  BOOST_TEST(found[0].path == "ami");
  BOOST_REQUIRE(found[0].built_at.has_value());
  BOOST_TEST(found[0].built_at->start.line == web.where().line());
  BOOST_TEST(found[0].built_at->file == web.where().file_name());
  // The snippet comes from the text that would be written.
  BOOST_TEST(found[0].snippet.find("\"ami\": \"${var.imagee}\"") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(documents_are_checked_as_files_of_one_module) {
  Document network;
  network.add(Variable("cidr"), Resource("t", "net").set("cidr", var("cidr")));
  Document services;
  const Resource web = Resource("t", "web").set("net", resource("t", "net").attr("id"));
  services.add(web);
  BOOST_TEST(tfpp::check({&network, &services}).text() == "");
  BOOST_TEST(tfpp::check(services).size() == 1U);
  BOOST_TEST(tfpp::check(ModuleFiles{&services}).size() == 1U);

  const Output wrong = Output("o").value(var("cidrr"));
  services.add(wrong);
  const Diagnostics found =
      tfpp::check({{"network.tf.json", &network}, {"services.tf.json", &services}});
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].rule == "undeclared-variable");
  BOOST_TEST(found[0].range.file == "services.tf.json");
  BOOST_TEST(found[0].detail.find("Did you mean \"cidr\"?") != std::string::npos);
  BOOST_REQUIRE(found[0].built_at.has_value());
  BOOST_TEST(found[0].built_at->start.line == wrong.where().line());

  const std::map<std::string, Document> files{{"b.tf.json", network}, {"a.tf.json", services}};
  const Diagnostics same = tfpp::check(files);
  BOOST_REQUIRE(same.size() == 1U);
  BOOST_TEST(same[0].range.file == "a.tf.json");
}

BOOST_AUTO_TEST_CASE(treats_files_in_memory_like_files_in_a_directory) {
  Document one;
  one.add(Variable("a").type(types::string), Output("o").value(var("a")));
  // Declared twice, in two files.
  const Diagnostics twice = tfpp::check({{"x.tf.json", &one}, {"y.tf.json", &one}});
  BOOST_REQUIRE(twice.size() == 2U);
  BOOST_TEST(twice[0].rule == "duplicate-declaration");
  BOOST_TEST(twice[0].range.file == "y.tf.json");
  BOOST_REQUIRE(twice[0].related.has_value());
  BOOST_TEST(twice[0].related->file == "x.tf.json");
  // The file name identifies an override file.
  BOOST_TEST(tfpp::check({{"x.tf.json", &one}, {"x_override.tf.json", &one}}).text() == "");
  // Test files and variable definitions files are part of the module too.
  TestFile tests;
  tests.add(Run("r").assert_(output("none") == 1, "m"));
  BOOST_TEST(tfpp::check({&one, &tests}).size() == 1U);
  // A file that fails to load.
  const Loaded broken = load("{", {.name = "b.tf.json"});
  const Diagnostics syntax = tfpp::check({&one, &broken.partial()});
  BOOST_REQUIRE(!syntax.empty());
  BOOST_TEST(syntax[0].rule == "json-syntax");
  BOOST_TEST(syntax[0].range.file == "b.tf.json");
}

BOOST_AUTO_TEST_CASE(requires_unique_file_names) {
  const Document one;
  BOOST_TEST(rejects([&] { return tfpp::check({{"x.tf.json", &one}, {"x.tf.json", &one}}); },
                     {"two files of the module are named x.tf.json"}));
  BOOST_TEST(rejects([&] { return tfpp::check({&one, nullptr}); }, {"is null"}));
  BOOST_TEST(tfpp::check(ModuleFiles(std::initializer_list<ModuleFile>{})).empty());
  BOOST_TEST(tfpp::check({&one, &one}).empty());
}

BOOST_AUTO_TEST_CASE(distinguishes_identical_blocks_by_their_order) {
  Document doc;
  const Moved first = Moved("t.a", "t.b");
  doc.add(first);
  doc.add(Locals().set("a", 1));
  const Locals second = Locals().set("b", var("x"));
  doc.add(second);
  const Diagnostics found = tfpp::check(doc, {.disabled = {}});
  bool is_named = false;
  for (const tfpp::Diagnostic& one : found) {
    if (one.rule == "undeclared-variable")
      is_named = one.built_at.has_value() && one.built_at->start.line == second.where().line();
  }
  BOOST_TEST(is_named);
}

BOOST_AUTO_TEST_CASE(names_the_location_of_a_loaded_block) {
  const Loaded loaded =
      load("{\n\"output\": {\"o\": {\"value\": \"${var.x}\"}}\n}", {.name = "main.tf.json"});
  const Diagnostics found = tfpp::check(loaded);
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].range.file == "main.tf.json");
  BOOST_TEST(found[0].range.start.line == 2U);
  BOOST_TEST(!found[0].built_at.has_value());
}

BOOST_AUTO_TEST_CASE(an_edited_document_is_checked_as_it_would_be_written) {
  Loaded loaded =
      load("{\n\"variable\": {\"x\": {}},\n\"output\": {\"o\": {\"value\": \"${var.x}\"}}\n}");
  BOOST_TEST(tfpp::check(*loaded).empty());
  loaded->erase("var.x");
  const Diagnostics found = tfpp::check(*loaded);
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].range.start.offset == to_json(*loaded).find("var.x"));
  BOOST_TEST(found[0].range.start.line == 4U);
  loaded->add(Output("p").value(var("y")));
  const Diagnostics more = tfpp::check(*loaded);
  BOOST_REQUIRE(more.size() == 2U);
  BOOST_TEST(!more[0].built_at.has_value());
  BOOST_TEST(more[1].built_at.has_value());
}

BOOST_AUTO_TEST_CASE(skips_a_block_with_a_load_error) {
  BOOST_TEST(broken_rules(R"({"output":{"o":{"value":"${var.x}","x":1}}})") == "unknown-property");
  BOOST_TEST(broken_rules(R"({"locals":{"a":1,}})") == "json-syntax");
}

BOOST_AUTO_TEST_CASE(lists_load_errors_first_and_still_checks_other_blocks) {
  BOOST_TEST(checked({{"a.tf.json", R"({"output":{"o":{}}})"},
                      {"b.tf.json", R"({"output":{"p":{"value":"${var.x}"}}})"}}) ==
             "a.tf.json:1:17 missing-argument: Missing required argument\n"
             "b.tf.json:1:28 undeclared-variable: Reference to undeclared input variable\n");
  BOOST_TEST(broken_rules(R"({"output":{"p":{"value":"${var.x}"}},"resource":{"terraform_data":{"a":
      {"provisioner":{"local-exec":{"command":"x","connection":{}}}}}}})") ==
             "missing-argument undeclared-variable");
  // An invalid block still counts as declared.
  BOOST_TEST(broken_rules(R"({"variable":{"v":{"x":1}},"locals":{"a":"${"},
      "output":{"p":{"value":"${var.v}${local.a}"}}})") == "unknown-property template-syntax");
  // A skipped part may declare anything.
  BOOST_TEST(broken_rules(R"({"variable":{"v":1},"output":{"p":{"value":"${var.v}"}}})") ==
             "wrong-json-type");
  BOOST_TEST(broken_rules(R"({"locals":{"a":1,"b":"${local.a +}"}})", {.lint = true}) ==
             "template-syntax");
}

BOOST_AUTO_TEST_CASE(lists_the_errors_that_terraform_reports_first) {
  const auto of_output = [](const std::string& value) {
    return broken_rules(R"({"output":{"o":{"value":")" + value + R"("}}})");
  };
  BOOST_TEST(of_output("${var.nope ? terraform_data.nope.id : null}") ==
             "undeclared-resource undeclared-variable");
  BOOST_TEST(of_output("${nofunc(var.nope)}") == "undeclared-variable unknown-function");
  BOOST_TEST(of_output("${local.nope}${module.nope.x}${nofunc(1)}") ==
             "undeclared-module undeclared-local unknown-function");
  BOOST_TEST(of_output("${var.nope}${each.nope}") == "undeclared-variable invalid-each");
  // A resource's provider-defined arguments are evaluated together, the others separately.
  BOOST_TEST(broken_rules(R"({"resource":{"terraform_data":{"a":{"count":"${var.nope}",
      "input":"${local.nope}","triggers_replace":["${terraform_data.nope.id}"]}}}})") ==
             "undeclared-variable undeclared-resource undeclared-local");
  BOOST_TEST(broken_rules(R"({"locals":{"a":"${var.nope}","b":"${terraform_data.nope.id}"}})") ==
             "undeclared-variable undeclared-resource");
  BOOST_TEST(broken_rules(R"({"variable":{"v":{"validation":{"condition":"${var.nope == var.v}",
      "error_message":"${terraform_data.no.x}"}}}})") == "undeclared-resource undeclared-variable");
}

BOOST_AUTO_TEST_CASE(keeps_the_earliest_errors_and_reports_the_limit_last) {
  std::string text = R"({"locals":{"first":"${nofunc(1)}")";
  for (int i = 0; i < 1500; ++i)
    text += ",\"b" + std::to_string(i) + "\":\"${var.x" + std::to_string(i) + "}\"";
  const Diagnostics found = tfpp::check(load(text + "}}", {.name = "main.tf.json"}));
  BOOST_REQUIRE(found.size() == 1001U);
  BOOST_TEST(found[0].rule == "unknown-function");
  BOOST_TEST(found[1000].rule == "too-many-problems");
}

BOOST_AUTO_TEST_CASE(the_severity_of_a_rule_can_be_raised) {
  const std::string text = R"({"variable":{"v":{}}})";
  BOOST_TEST(!tfpp::check(load(text), {.lint = true}).has_errors());
  BOOST_TEST(tfpp::check(load(text), {.lint = true, .errors = {"unused-variable"}}).has_errors());
  // Promoting a lint rule does not enable it.
  BOOST_TEST(tfpp::check(load(text), {.errors = {"unused-variable"}}).empty());
  BOOST_CHECK_EXCEPTION(
      static_cast<void>(tfpp::check(load(text), {.errors = {"unused-varable"}})), Error,
      [](const Error& error) {
        return std::string(error.what()).find("Did you mean \"unused-variable\"?") !=
               std::string::npos;
      });
}

BOOST_AUTO_TEST_CASE(a_comment_in_a_block_silences_a_rule_there) {
  const auto of = [](const std::string& comment) {
    return broken_rules(R"({"output":{"a":{"//":)" + comment +
                        R"(,"value":"${var.x}${nofunc(1)}"},"b":{"value":"${var.x}"}}})");
  };
  BOOST_TEST(of(R"("a comment")") == "undeclared-variable unknown-function undeclared-variable");
  BOOST_TEST(of(R"("tfpp:ignore undeclared-variable")") == "unknown-function undeclared-variable");
  BOOST_TEST(of(R"("known: tfpp:ignore undeclared-variable, unknown-function")") ==
             "undeclared-variable");
  BOOST_TEST(of(R"(["why","tfpp:ignore unknown-function"])") ==
             "undeclared-variable undeclared-variable");
  BOOST_TEST(of(R"({"tfpp:ignore":1})") ==
             "undeclared-variable unknown-function undeclared-variable");
}

BOOST_AUTO_TEST_CASE(reports_a_document_that_cannot_be_written) {
  Document doc;
  doc.add(Module("m").source("./${x}"));
  const Diagnostics found = tfpp::check(doc);
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].rule == "not-writable");
  BOOST_TEST(says(found[0].detail, {"source"}));
}

BOOST_AUTO_TEST_CASE(custom_rules_see_each_file_and_can_report_any_location) {
  const CheckRule tagged{"tagged", [](const Document& doc, RuleReport& report) {
                           for (const BlockView& block : doc.resources("aws_*"))
                             if (!block.get("tags"))
                               report.error(block, "Resource without tags", "Set its tags.");
                         }};
  const CheckRule quiet{"quiet", [](const Document& doc, RuleReport& report) {
                          for (const BlockView& block : doc.resources("*"))
                            report.warning(block.get("x"), "An x");
                        }};
  const CheckOptions options{.rules = {tagged, quiet}};
  BOOST_TEST(checked({{"a.tf.json", R"({"resource":{"aws_a":{"a":{"x":1}}}})"},
                      {"b.tf.json", R"({"resource":{"aws_b":{"b":{"tags":{},"x":2}}}})"}},
                     options) ==
             "a.tf.json:1:27 tagged: Resource without tags\n"
             "a.tf.json:1:32 quiet: An x\n"
             "b.tf.json:1:42 quiet: An x\n");
  const Diagnostics found = tfpp::check(load(R"({"resource":{"aws_a":{"a":{"x":1}}}})"), options);
  BOOST_REQUIRE(found.size() == 2U);
  BOOST_TEST(found[0].detail == "Set its tags.");
  BOOST_TEST((found[1].severity == Severity::warning));
}

BOOST_AUTO_TEST_CASE(a_rule_can_be_about_the_document_as_a_whole) {
  const CheckRule pinned{"pinned", [](const Document& doc, RuleReport& report) {
                           if (doc.blocks("terraform").empty())
                             report.error(doc, "No version", "Require one.");
                         }};
  const Diagnostics found = tfpp::check(load("{}", {.name = "main.tf.json"}), {.rules = {pinned}});
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].text() == "error: No version [pinned]\n  Require one.\n");
}

BOOST_AUTO_TEST_CASE(disables_rules_of_any_kind) {
  const std::string text = R"({"output":{"o":{"value":"${var.x + local.y}"}}})";
  BOOST_TEST(broken_rules(text, {.disabled = {"undeclared-variable"}}) == "undeclared-local");
  // With the load error disabled, the rest is checked.
  BOOST_TEST(broken_rules(R"({"output":{"o":{"value":"${var.x}","x":1}}})",
                          {.disabled = {"unknown-property"}}) == "undeclared-variable");
  const CheckRule own{"own", [](const Document& doc, RuleReport& report) {
                        report.error(doc.at("output.o"), "No");
                      }};
  BOOST_TEST(broken_rules(text, {.rules = {own}, .disabled = {"own", "undeclared-local"}}) ==
             "undeclared-variable");
}

BOOST_AUTO_TEST_CASE(throws_when_disabling_an_unknown_rule) {
  const Document doc;
  BOOST_TEST(
      rejects([&] { return tfpp::check(doc, {.disabled = {"undeclared-variabel"}}); },
              {"cannot disable unknown rule \"undeclared-variabel\"", "undeclared-variable"}));
}

BOOST_AUTO_TEST_CASE(tolerates_invalid_text_when_its_rules_are_disabled) {
  const std::string text =
      R"({"variable":{"v":{"type":"list("}},"output":{"o":{"value":["${var.x}",{"a":"${local.y}"}]}}})";
  const CheckOptions options{
      .lint = true,
      .disabled = {"json-syntax", "root-not-object", "invalid-type", "missing-argument",
                   "wrong-json-type", "missing-label", "missing-block", "template-syntax"}};
  for (std::size_t size = 0; size <= text.size(); ++size) {
    for (const std::string_view end : {"", "}", "]", ",", "\"", "\x01"}) {
      const Loaded loaded = load(text.substr(0, size) + std::string(end));
      for (const tfpp::Diagnostic& one : tfpp::check(loaded, options)) {
        BOOST_TEST(one.rule != "json-syntax");
        BOOST_TEST(one.range.start.offset <= size + 1);
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(stops_reporting_after_a_thousand_problems) {
  std::string text = R"({"locals":{"a":0)";
  for (int i = 0; i < 1'100; ++i)
    text += ",\"b" + std::to_string(i) + "\":\"${var.x" + std::to_string(i) + "}\"";
  text += "}}";
  const Diagnostics found = tfpp::check(load(text));
  BOOST_TEST(found.size() == 1001U);
  std::size_t too_many = 0;
  for (const tfpp::Diagnostic& one : found) too_many += one.rule == "too-many-problems" ? 1U : 0U;
  BOOST_TEST(too_many == 1U);
}

BOOST_AUTO_TEST_CASE(accepts_large_bodies_and_many_provider_configurations) {
  // Each text is a prefix, a repeated part in which # is a counter, and a suffix.
  constexpr std::string_view shapes[][3] = {
      {"variable v {}\nresource a_b c {\n", "a# = var.v\n", "}"},
      {"resource a_b c {\n", "b# { a = 1 }\n", "}"},
      {"resource a_b c {\n", "dynamic d# {\nfor_each = []\ncontent {}\n}\n", "}"},
      {"", "provider a { alias = \"p#\" }\nresource a_b r# { provider = a.p# }\n", ""},
  };
  for (const auto& shape : shapes) {
    BOOST_TEST_CONTEXT(shape[1]) {
      constexpr int count = 80;
      std::string text(shape[0]);
      for (int i = 0; i < count; ++i)
        for (const char c : shape[1]) text += c == '#' ? std::to_string(i) : std::string(1, c);
      BOOST_TEST(tfpp::check(load(text.append(shape[2]), {.name = "main.tf"})).empty());
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_tests
