// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/access.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/impl/load/problem.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <fstream>
#include <ostream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace load_tests {

using namespace tfpp;
using namespace tfpp_test;

constexpr WriteOptions compact{.layout = Layout::compact};

/// Loads the text and returns it as compact JSON, or returns its diagnostics.
std::string rewritten(const std::string& text, const LoadOptions& options = {}) {
  const Loaded loaded = load(text, options);
  return loaded ? to_json(*loaded, compact) : loaded.diagnostics().text();
}

/// Returns `line:column summary` for each diagnostic, separated by semicolons.
std::string reported(const std::string& text, const LoadOptions& options = {}) {
  std::string out;
  for (const tfpp::Diagnostic& one : load(text, options).diagnostics()) {
    if (!out.empty()) out += "; ";
    out += std::to_string(one.range.start.line) + ":" + std::to_string(one.range.start.column) +
           " " + one.summary;
  }
  return out;
}

/// Checks that the text is written back unchanged.
void check_kept(const std::string& text, const LoadOptions& options = {}) {
  BOOST_TEST(rewritten(text, options) == text);
}

BOOST_AUTO_TEST_SUITE(load_text)

BOOST_AUTO_TEST_CASE(written_text_round_trips_byte_for_byte) {
  Document doc;
  doc.comment("Generated.").comment("Two lines.");
  doc.add(Terraform()
              .required_version(">= 1.5")
              .required_provider("aws", {.source = "hashicorp/aws", .version = "~> 5.0"})
              .backend("s3", {{"bucket", "b"}, {"key", "k"}}),
          Provider("aws").alias("west").set("region", "us-west-2"),
          Variable("env").type(types::string).default_("${dev}"),
          Resource("aws_instance", "web")
              .comment("The ${server}.")
              .set("ami", "ami-1")
              .set("name", tmpl("web-{}", var("env")))
              .set("note", "a literal ${dollar}, %{percent} and $${both}")
              .set("count", 2)
              .block("disk", {{"size", 100}})
              .block("disk", Body().comment("logs").set("size", 200))
              .lifecycle(Lifecycle().ignore_changes({"ami", "tags"}))
              .depends_on(resource("aws_vpc", "main")),
          Output("ip").value(resource("aws_instance", "web").attr("ip")));
  const std::string text = to_json(doc);
  const Loaded loaded = load(text);
  BOOST_TEST(loaded.diagnostics().text() == "");
  BOOST_TEST(to_json(*loaded) == text);
  BOOST_TEST(to_json(*loaded, compact) == to_json(doc, compact));
}

BOOST_AUTO_TEST_CASE(numbers_keep_their_spelling) {
  check_kept(
      R"({"locals":{"a":1.50,"b":1e400,"c":-0,"d":123456789012345678901234567890,"e":1E+2}})");
}

BOOST_AUTO_TEST_CASE(strings_keep_their_value) {
  check_kept(
      R"({"locals":{"a":"\"\\\u0001/","b":"é日本","c":"","d":"$","e":"${var.a}","f":"$${a}"}})");
  BOOST_TEST(rewritten(R"({"locals":{"a":"\u00e9\/\ud83d\ude00"}})") ==
             R"({"locals":{"a":"é/😀"}})");
}

// The parser delivers a string with escapes in several parts.
BOOST_AUTO_TEST_CASE(no_part_of_a_string_leaks_into_the_next_token) {
  const std::string lines = [] {
    std::string text;
    for (int i = 0; i < 3000; ++i) text += R"(a\n)";
    return text;
  }();
  const std::string tokens[] = {R"("a\nb")", R"("\nb")",        R"("")",
                                "12",        '"' + lines + '"', R"("\n)" + lines + '"'};
  for (const std::string& first : tokens) {
    for (const std::string& second : tokens)
      check_kept(R"({"locals":{"a":[)" + first + ',' + second + R"(,{"k\n":)" + first + "}]}}");
  }
}

BOOST_AUTO_TEST_CASE(templates_keep_their_spelling) {
  check_kept(R"({"locals":{"a":"${ var.a }","b":"x${~ var.a ~}y","c":"%{ if true }1%{ endif }"}})");
  check_kept(R"({"locals":{"a":{"${var.k}":1,"$${k}":2}}})");
}

BOOST_AUTO_TEST_CASE(references_of_any_length_are_expressions) {
  for (std::size_t size = 1; size < 70; ++size) {
    const std::string name = "a." + std::string(size, 'b');
    const std::string text = R"({"locals":{"x":"${)" + name + R"(}"}})";
    const Loaded loaded = load(text);
    BOOST_REQUIRE(loaded);
    BOOST_TEST(same(loaded->local("x").as_expr(), expr(name)));
    check_kept(text);
    BOOST_TEST(reported(R"({"locals":{"x":"${)" + name + R"(.}"}})") != "");
    BOOST_TEST(reported(R"({"locals":{"x":"${)" + name + R"(.1a}"}})") != "");
  }
  for (const std::string word : {"true", "false", "null"}) {
    const std::string text = R"({"locals":{"x":"${)" + word + R"(}"}})";
    check_kept(text);
  }
}

BOOST_AUTO_TEST_CASE(labels_may_be_spelled_with_escapes) {
  BOOST_TEST(
      rewritten(R"({"resource":{"a\u0062c":{"\u0061":{},"b":{}},"d":{"e\u005f":{"x":1}}}})") ==
      R"({"resource":{"abc":{"a":{},"b":{}},"d":{"e_":{"x":1}}}})");
  BOOST_TEST(reported(R"({"resource":{"a":{"\u0031":{}}}})") == "1:19 Invalid resource name");
}

BOOST_AUTO_TEST_CASE(text_without_live_markers_is_text) {
  const Loaded loaded = load(R"({"output":{"o":{"value":"$${a} %%{b} $$${c} $"}}})");
  BOOST_TEST((*loaded == Document().add(Output("o").value("${a} %{b} $${c} $"))));
}

BOOST_AUTO_TEST_CASE(every_shape_of_labels_is_read) {
  const std::string expected = R"({"resource":{"t":{"a":{"x":1},"b":{"x":2}},"u":{"a":{"x":3}}}})";
  for (const char* text :
       {R"({"resource":{"t":{"a":{"x":1},"b":{"x":2}},"u":{"a":{"x":3}}}})",
        R"({"resource":[{"t":{"a":{"x":1}}},{"t":{"b":{"x":2}}},{"u":{"a":{"x":3}}}]})",
        R"({"resource":[{"t":[{"a":{"x":1}},{"b":[{"x":2}]}],"u":{"a":[{"x":3}]}}]})",
        R"({"resource":{"t":{"a":{"x":1}}},"resource":{"t":{"b":{"x":2}},"u":[{"a":{"x":3}}]}})",
        R"([{"resource":{"t":{"a":{"x":1},"b":{"x":2}}}},{"resource":{"u":{"a":{"x":3}}}}])"}) {
    BOOST_TEST(rewritten(text) == expected);
  }
}

BOOST_AUTO_TEST_CASE(reads_an_array_as_blocks_and_a_nested_array_as_one_body) {
  BOOST_TEST(rewritten(R"({"locals":[{"a":1},{"b":2}]})") == R"({"locals":[{"a":1},{"b":2}]})");
  BOOST_TEST(rewritten(R"({"provider":{"p":[[{"x":1},{"y":2}],{"alias":"z"}]}})") ==
             R"({"provider":{"p":[{"x":1,"y":2},{"alias":"z"}]}})");
}

BOOST_AUTO_TEST_CASE(reads_a_null_block_as_absent_and_a_null_element_as_empty) {
  BOOST_TEST(rewritten(R"({"terraform":null,"locals":[],"moved":null})") == "{}");
  BOOST_TEST(rewritten(R"({"provider":{"p":[null,{"alias":"z"}]}})") ==
             R"({"provider":{"p":[{},{"alias":"z"}]}})");
}

BOOST_AUTO_TEST_CASE(comments_of_any_type_keep_their_position) {
  check_kept(R"({"//":"about the file","variable":{"v":{"default":1,"//":"behind"}},)"
             R"("output":{"o":{"//":[],"value":1}}})");
  check_kept(R"({"variable":{"v":{}},"//":{"any":["${json",1,null]},"locals":{}})");
  check_kept(R"({"//":["two","lines"],"locals":{"//":"${not a template","a":1}})");
  // Inside a value, "//" is an ordinary key.
  check_kept(R"({"locals":{"a":{"//":"${var.x}"}}})");
}

BOOST_AUTO_TEST_CASE(a_possible_comment_does_not_affect_the_values_after_it) {
  for (const std::string comment : {R"("${")", R"(["${"])", R"({"a":["${"]})"}) {
    const std::string start = R"({"resource":{"t":{"a":{"disk":[{"//":)" + comment;
    BOOST_TEST(load(start + "}]}}}}").diagnostics().size() == 0U);
    BOOST_TEST(load(start + R"(,"size":"${"}]}}}})").diagnostics().size() == 1U);
    BOOST_TEST(load(start + R"(},"${"]}}}})").diagnostics().size() == 1U);
  }
}

BOOST_AUTO_TEST_CASE(keeps_properties_that_depend_on_a_provider_schema) {
  check_kept(
      R"({"resource":{"t":{"a":{"tags":{"a":"b"},"disk":[{"//":"${x","size":1},{"size":2}]}}}})");
  const Loaded loaded = load(R"({"resource":{"t":{"a":{"disk":[{"size":1},{"size":2}]}}}})");
  BOOST_TEST((*loaded ==
              Document().add(
                  Resource("t", "a").block("disk", {{"size", 1}}).block("disk", {{"size", 2}}))));
}

BOOST_AUTO_TEST_CASE(positions_are_read_as_the_grammar_says) {
  check_kept(R"({"variable":{"v":{"description":"${literal}","default":["${literal}"]}}})");
  check_kept(R"({"terraform":{"backend":{"s3":{"key":"${literal}"}}}})", {});
  check_kept(R"({"module":{"m":{"source":"./${literal}","providers":{"aws":"aws.west"}}}})");
  check_kept(
      R"({"moved":{"from":" a.b ","to":"a.c"},"import":{"to":"a.b[each.key]","id":"${x}"}})");
}

BOOST_AUTO_TEST_CASE(unknown_blocks_are_kept_and_reported) {
  const Loaded loaded = load(R"({"atlas":{"name":"x"},"variable":{"v":{}}})");
  BOOST_TEST(!loaded);
  BOOST_TEST(loaded.diagnostics()[0].summary == "Extraneous JSON object property");
  BOOST_TEST(to_json(loaded.partial(), compact) == R"({"atlas":{"name":"x"},"variable":{"v":{}}})");
}

BOOST_AUTO_TEST_CASE(unknown_arguments_are_kept_and_reported_with_a_suggestion) {
  const Loaded loaded = load(R"({"variable":{"v":{"descripton":"${","default":1}}})");
  BOOST_TEST_REQUIRE(loaded.diagnostics().size() == 1U);
  BOOST_TEST(says(loaded.diagnostics()[0].detail, {"descripton", "Did you mean \"description\"?"}));
  BOOST_TEST(loaded.diagnostics()[0].address == "var.v");
  BOOST_TEST(to_json(loaded.partial(), compact) ==
             R"({"variable":{"v":{"descripton":"${","default":1}}})");
}

BOOST_AUTO_TEST_CASE(reports_nothing_inside_an_unknown_block) {
  const std::string only = "1:2 Extraneous JSON object property";
  for (const std::string_view value : {R"(["x"])", R"([["x"]])", R"({"b":"${"})",
                                       R"({"a":1,"a":2})", "null", "1", R"([{"a":"${"}])"}) {
    BOOST_TEST_CONTEXT(value) {
      BOOST_TEST(reported(R"({"AZ":)" + std::string(value) + "}") == only);
    }
  }
  BOOST_TEST(reported(R"([{"AZ":[1]},{"output":{"o":{}}}])") ==
             "1:3 Extraneous JSON object property; 1:29 Missing required argument");
}

BOOST_AUTO_TEST_CASE(a_reserved_block_name_is_an_error_only_with_a_block) {
  const auto in_resource = [](const std::string& members) {
    return reported(R"({"resource":{"terraform_data":{"a":{)" + members + "}}}}");
  };
  for (const std::string value : {"null", "[]"}) {
    BOOST_TEST_CONTEXT(value) {
      BOOST_TEST(in_resource(R"("locals":)" + value) == "");
      BOOST_TEST(in_resource(R"("provisioner":{"local-exec":{"command":"x","lifecycle":)" + value +
                             "}}") == "");
      BOOST_TEST(reported(R"({"data":{"aws_x":{"a":{"locals":)" + value + "}}}}") == "");
      BOOST_TEST(reported(R"({"ephemeral":{"aws_x":{"a":{"locals":)" + value + "}}}}") == "");
      BOOST_TEST(reported(R"({"module":{"m":{"source":"./c","locals":)" + value +
                          R"(,"lifecycle":)" + value + "}}}") == "");
      BOOST_TEST(reported(R"({"provider":{"aws":{"locals":)" + value + R"(,"lifecycle":)" + value +
                          "}}}") == "");
      BOOST_TEST(reported(R"({"output":{"o":{"value":1,"postcondition":)" + value + "}}}") == "");
      BOOST_TEST(reported(R"({"required_providers":)" + value + "}") == "");
      // A label is still required, and argument names are reserved regardless of the value.
      BOOST_TEST(in_resource(R"("provisioner":)" + value) == "1:51 Missing block label");
      BOOST_TEST(reported(R"({"module":{"m":{"source":"./c","provider":)" + value + "}}}") ==
                 "1:43 Missing block label");
      BOOST_TEST(reported(R"({"provider":{"aws":{"count":)" + value + "}}}") ==
                 "1:21 Reserved argument name in provider block");
    }
  }
  for (const std::string value : {"{}", "[null]", "[{}]", "[[]]"}) {
    BOOST_TEST_CONTEXT(value) {
      BOOST_TEST(in_resource(R"("locals":)" + value) ==
                 "1:37 Reserved block type name in resource block");
      BOOST_TEST(reported(R"({"required_providers":)" + value + "}") ==
                 "1:2 Invalid required_providers block");
    }
  }
  BOOST_TEST(in_resource(R"("locals":1)") == "1:46 Incorrect JSON value type");
  BOOST_TEST(reported(R"({"required_providers":1})") == "1:23 Incorrect JSON value type");
  BOOST_TEST(reported(R"({"module":{"m":{"source":"./c","provider":{"x":null}}}})") == "");
  BOOST_TEST(reported(R"({"module":{"m":{"source":"./c","provider":{"x":{}}}}})") ==
             "1:32 Reserved block type name in module block");
  BOOST_TEST(reported(R"({"module":{"m":{"source":"./c","provider":{"x":1}}}})") ==
             "1:48 Incorrect JSON value type");
}

BOOST_AUTO_TEST_CASE(an_array_needs_at_least_one_object_with_labels) {
  for (
      const std::string_view text :
      {R"({"variable":[{},{"v":{}}]})", R"({"variable":[{"v":{}},{}]})",
       R"({"resource":[{},{"terraform_data":[{},{"a":{}}]}]})",
       R"({"resource":{"terraform_data":{"a":{"provisioner":[{},{"local-exec":{"command":"x"}}]}}}})"}) {
    BOOST_TEST_CONTEXT(text) { BOOST_TEST(reported(std::string(text)) == ""); }
  }
  BOOST_TEST(reported(R"({"variable":[{}]})") == "1:13 Missing block label");
  BOOST_TEST(reported(R"({"variable":[{},{}]})") == "1:13 Missing block label");
  BOOST_TEST(reported(R"({"variable":[]})") == "1:13 Missing block label");
  BOOST_TEST(reported(R"({"resource":[{},{"terraform_data":[{},{}]}]})") ==
             "1:35 Missing block label");
  BOOST_TEST(reported(R"({"resource":[{"x":{}},{"terraform_data":{"a":{}}}]})") ==
             "1:19 Missing block label");
  BOOST_TEST(reported(R"([{"variable":[{}]},{"variable":{"v":{}}}])") ==
             "1:14 Missing block label");
}

BOOST_AUTO_TEST_CASE(checks_connections_as_provisioners_use_them) {
  const auto in_resource = [](const std::string& members) {
    std::string out;
    for (const tfpp::Diagnostic& one :
         load(R"({"resource":{"terraform_data":{"a":{)" + members + "}}}}").diagnostics()) {
      out += (one.severity == Severity::error ? "" : "warning ") + one.rule + "; ";
    }
    return out;
  };
  const std::string plain = R"(,"provisioner":{"local-exec":{"command":"x"}})";
  const std::string own = R"(,"provisioner":{"local-exec":{"command":"x","connection":{"a":1}}})";
  // Without a provisioner, Terraform ignores the connection.
  BOOST_TEST(in_resource(R"("connection":{"a":1})") ==
             "warning unknown-property; warning missing-argument; ");
  BOOST_TEST(in_resource(R"("connection":{"a":1})" + plain) ==
             "unknown-property; missing-argument; ");
  // A single connection must be complete and have no unknown arguments.
  BOOST_TEST(in_resource(R"("input":1)" + own) == "unknown-property; missing-argument; ");
  BOOST_TEST(in_resource(R"("connection":null)" + own) == "unknown-property; missing-argument; ");
  // With two connections, only the outer one must be complete, and unknown names are ignored.
  BOOST_TEST(in_resource(R"("connection":{"host":"h"})" + own) == "");
  BOOST_TEST(in_resource(R"("connection":{"host":"h","b":1})" + own) == "");
  BOOST_TEST(in_resource(R"("connection":{"b":1})" + own) == "missing-argument; ");
  BOOST_TEST(in_resource(R"("provisioner":{"local-exec":{"command":"x","connection":{"a":1}}},
                            "connection":{"host":"h"})") == "");
  BOOST_TEST(in_resource(R"("connection":{"host":"h","b":1},"provisioner":[{"local-exec":
      {"command":"x","connection":{"a":1}}},{"local-exec":{"command":"x"}}])") ==
             "unknown-property; ");
}

BOOST_AUTO_TEST_CASE(only_warns_about_parts_that_terraform_does_not_read) {
  const auto found = [](const std::string& text) {
    std::string out;
    for (const tfpp::Diagnostic& one : load(text).diagnostics())
      out += (one.severity == Severity::error ? "" : "warning ") + one.rule + "; ";
    return out;
  };
  const auto in_removed = [&](const std::string& members) {
    return found(R"({"removed":{"from":"terraform_data.a",)" + members + "}}");
  };
  const auto in_provisioner = [&](const std::string& members) {
    return in_removed(R"("provisioner":{"local-exec":{"when":"destroy",)" + members + "}}");
  };
  for (const std::string invalid : {R"({"host":"h","host":"g"})", R"({"host":"${1+}"})", "[false]",
                                    R"({"host":{"a":1,"a":2}})"}) {
    BOOST_TEST_CONTEXT(invalid) {
      const std::string in_unused =
          found(R"({"resource":{"terraform_data":{"a":{"connection":)" + invalid + "}}}}");
      BOOST_TEST(in_unused.starts_with("warning "));
      BOOST_TEST(in_removed("\"connection\":" + invalid) == in_unused);
    }
  }
  BOOST_TEST(in_provisioner(R"("output":{})") ==
             "warning unknown-property; warning missing-argument; ");
  BOOST_TEST(in_provisioner(R"("command":"x","command":"y")") == "warning duplicate-argument; ");
  BOOST_TEST(in_provisioner(R"("command":"${1+}")") == "warning template-syntax; ");
  // Terraform does read these parts.
  BOOST_TEST(in_provisioner(R"("command":"x","when":"destroy")") == "duplicate-argument; ");
  BOOST_TEST(in_provisioner(R"("command":"x","on_failure":"x")") == "invalid-keyword; ");
  BOOST_TEST(in_provisioner(R"("command":"x","lifecycle":{})") == "unknown-property; ");
  BOOST_TEST(in_provisioner(R"("command":"x","connection":[{"host":"a"},{"host":"b"}])") ==
             "repeated-block; ");
}

BOOST_AUTO_TEST_CASE(a_repeated_name_is_an_error_unless_both_may_be_blocks) {
  const auto in_resource = [](const std::string& members) {
    return reported(R"({"resource":{"t":{"a":{)" + members + "}}}}");
  };
  BOOST_TEST(in_resource(R"("x":{"n":1,"n":2})") == "1:35 Duplicate object attribute");
  BOOST_TEST(in_resource(R"("x":{"n":1,"n":{}})") == "1:35 Duplicate object attribute");
  BOOST_TEST(in_resource(R"("x":{"n":{},"n":1})") == "1:36 Duplicate object attribute");
  BOOST_TEST(in_resource(R"("x":[{"y":{"n":"a","n":"b"}}])") == "1:43 Duplicate object attribute");
  BOOST_TEST(in_resource(R"("x":1,"x":{})") == "1:30 Duplicate argument");
  BOOST_TEST(in_resource(R"("x":{},"x":1)") == "1:31 Duplicate argument");
  BOOST_TEST(in_resource(R"("x":{"n":{},"n":[{}],"n":null})") == "");
  BOOST_TEST(in_resource(R"("x":{},"x":[{}],"x":null)") == "");
}

BOOST_AUTO_TEST_CASE(reports_a_state_or_plan_with_a_single_finding) {
  BOOST_TEST(reported(R"({"format_version":"1.2","planned_values":{},"resource_changes":[]})") ==
             "1:2 This is a plan, not a configuration");
  BOOST_TEST(reported(R"({"format_version":"1.2","terraform_version":"1.11.4","variables":{},
      "planned_values":{"root_module":{}},"resource_changes":[],"configuration":{},"errored":false})") ==
             "1:2 This is a plan, not a configuration");
  BOOST_TEST(reported(R"({"version":4,"terraform_version":"1.11.4","serial":1,"lineage":"x",
      "outputs":{},"resources":[{"a":"${"}],"check_results":null})") ==
             "1:2 This is a state, not a configuration");
  BOOST_TEST(reported(R"({"format_version":"1.0","terraform_version":"1.11.4","values":{}})") ==
             "1:2 This is a state, not a configuration");
  BOOST_TEST(reported(R"({"format_version":"1.0","provider_schemas":{}})") ==
             "1:2 This is a list of provider schemas, not a configuration");
  BOOST_TEST(reported(R"({"values":{},"variable":{"v":{}}})") ==
             "1:2 Extraneous JSON object property");
}

BOOST_AUTO_TEST_CASE(a_diagnostic_address_can_be_passed_to_at) {
  const auto address_in = [](const std::string& text) {
    const Loaded loaded = load(text);
    BOOST_REQUIRE(loaded.diagnostics().size() == 1U);
    BOOST_TEST(loaded.partial().at(loaded.diagnostics()[0].address).exists());
    return loaded.diagnostics()[0].address;
  };
  BOOST_TEST(address_in(R"({"provider":{"aws":{"count":1,"alias":"west"}}})") ==
             "provider.aws.west");
  BOOST_TEST(address_in(R"({"provider":{"aws":[{},{"alias":"west","count":1}]}})") ==
             "provider.aws.west");
  BOOST_TEST(address_in(R"({"moved":{"x":1,"from":"a.b","to":"a.c"}})") == "moved.a.b");
  BOOST_TEST(address_in(R"({"variable":{"v":{"x":1}}})") == "var.v");
}

BOOST_AUTO_TEST_CASE(a_language_edition_must_be_a_keyword) {
  const auto edition = [](const std::string& value) {
    return reported(R"({"terraform":{"language":)" + value + "}}");
  };
  BOOST_TEST(edition(R"("TF2021 ")") == "");
  BOOST_TEST(edition(R"("x")") == "1:26 Unsupported language edition");
  for (const std::string value :
       {"1", "null", "[]", "{}", "true", R"("${x}")", R"("a.b")", R"("")"})
    BOOST_TEST(edition(value) == "1:26 Invalid language edition", value);
}

BOOST_AUTO_TEST_CASE(reports_the_problem_limit_last) {
  std::string text = R"({"locals":{)";
  for (int i = 0; i < 1500; ++i)
    text += (i == 0 ? "\"b" : ",\"b") + std::to_string(i) + "\":\"${\"";
  const Loaded loaded = load(text + "}}", {.name = "main.tf.json"});
  BOOST_REQUIRE(loaded.diagnostics().size() == 1001U);
  BOOST_TEST(loaded.diagnostics()[0].rule == "template-syntax");
  BOOST_TEST(loaded.diagnostics()[1000].rule == "too-many-problems");
}

BOOST_AUTO_TEST_CASE(details_say_what_to_write) {
  const auto detail = [](const std::string& text, const LoadOptions& options = {}) {
    const Loaded loaded = load(text, options);
    return loaded.diagnostics().empty() ? std::string() : loaded.diagnostics()[0].detail;
  };
  const std::string reference = "Expected a static reference, written without ${ }.";
  const std::string head = R"({"resource":{"a":{"b":{)";
  BOOST_TEST(detail(head + R"("depends_on":["${a.c}"]}}}})") == reference);
  BOOST_TEST(detail(head + R"("lifecycle":{"replace_triggered_by":["${a.c}"]}}}}})") == reference);
  BOOST_TEST(detail(head + R"("lifecycle":{"ignore_changes":["${tags}"]}}}}})") == reference);
  BOOST_TEST(detail(head + R"("lifecycle":{"action_trigger":{"events":["before_create"],
      "actions":["${action.x.b}"]}}}}}})") == reference);
  BOOST_TEST(detail(R"({"moved":{"from":"${a.b}","to":"a.c"}})") == reference);
  const std::string local_name =
      "\" is not a provider's local name; use only lowercase letters and digits, optionally "
      "separated by single dashes.";
  BOOST_TEST(detail(R"({"provider":{"Aws":{}}})") == "\"Aws" + local_name);
  BOOST_TEST(detail(R"({"terraform":{"required_providers":{"a_b":{"source":"a/b"}}}})") ==
             "\"a_b" + local_name);
  BOOST_TEST(detail(head + R"("provider":"Aws.west"}}}})") == "\"Aws" + local_name);
  BOOST_TEST(
      detail(R"({"provider":{"aws":{"alias":"x","for_each":"${toset([])}"}}})",
             {.target = Target{Product::terraform, {1, 11}}}) ==
      "Terraform 1.11 does not support \"for_each\" here. It requires OpenTofu 1.9 or later.");
}

BOOST_AUTO_TEST_CASE(newer_names_are_known_unless_the_target_is_older) {
  const std::string text = R"({"action":{"a":{"b":{}}}})";
  BOOST_TEST(reported(text) == "");
  BOOST_TEST(reported(text, {.target = Target{Product::terraform, {1, 14}}}) == "");
  BOOST_TEST(reported(text, {.target = Target{Product::terraform, {1, 11}}}) ==
             "1:2 Extraneous JSON object property");
}

BOOST_AUTO_TEST_CASE(reports_all_problems_with_their_locations) {
  const std::string text =
      "{\n"
      "  \"variable\": {\n"
      "    \"1v\": { \"sensitive\": \"yes\" },\n"
      "    \"w\": { \"type\": \"list(strin)\" }\n"
      "  },\n"
      "  \"output\": { \"o\": { } },\n"
      "  \"locals\": { \"a\": \"${1 +}\", \"a\": 2 },\n"
      "  \"resource\": { \"t\": { \"x\": { \"count\": 1, \"for_each\": {} } } }\n"
      "}\n";
  BOOST_TEST(reported(text) ==
             "3:5 Invalid variable name; 3:26 Unsuitable value type; 4:26 Invalid type "
             "specification; 6:22 Missing required argument; 7:26 Invalid expression; "
             "7:30 Duplicate attribute definition; "
             "8:43 Invalid combination of \"count\" and \"for_each\"");
}

BOOST_AUTO_TEST_CASE(a_diagnostic_shows_the_line_and_the_earlier_declaration) {
  const Loaded loaded = load(
      "{\n  \"output\": {\n    \"o\": { \"value\": 1 },\n"
      "    \"o\": { \"value\": 2 }\n  }\n}\n",
      {.name = "main.tf.json"});
  BOOST_TEST(loaded.diagnostics().text() ==
             "main.tf.json:4:10: error: Duplicate output definition [duplicate-declaration]\n"
             "  in output.o\n"
             "    4 |     \"o\": { \"value\": 2 }\n"
             "      |          ^\n"
             "  output \"o\" is declared twice; it must be unique within a module.\n"
             "  main.tf.json:3:10: first declared here\n");
}

BOOST_AUTO_TEST_CASE(locates_a_template_error_after_escapes) {
  BOOST_TEST(reported(R"({"locals": {"a": "\u00e9\"\\${1 +}"}})") == "1:34 Invalid expression");
}

BOOST_AUTO_TEST_CASE(keeps_everything_before_a_syntax_error) {
  const Loaded loaded = load(R"({"variable":{"v":{"default":[1,{"a":2,"b")");
  BOOST_TEST(!loaded);
  BOOST_TEST(loaded.diagnostics()[0].rule == "json-syntax");
  BOOST_TEST(detail::json_to_print(loaded.partial(), compact) ==
             R"({"variable":{"v":{"default":[1,{"a":2}]}}})");
  BOOST_TEST(detail::json_to_print(load(R"({"locals":{"a":1,"b")").partial(), compact) ==
             R"({"locals":{"a":1}})");
  BOOST_TEST(detail::json_to_print(load(R"({"locals":{"a":1,}})").partial(), compact) ==
             R"({"locals":{"a":1}})");
}

BOOST_AUTO_TEST_CASE(explains_malformed_json) {
  BOOST_TEST(reported("") == "1:1 Missing value; 1:1 Root value must be object");
  BOOST_TEST(reported("{\"a\": 1,}") ==
             "1:1 Root value must be object; 1:8 Trailing comma in object");
  BOOST_TEST(reported("\xEF\xBB\xBF{}").starts_with("1:1 Invalid start of value"));
  BOOST_TEST(reported("{} {}") == "1:4 Extraneous data after value");
  BOOST_TEST(reported("[1]") == "1:2 Incorrect JSON value type");
  BOOST_TEST(reported("1").starts_with("1:1 Root value must be object"));
}

BOOST_AUTO_TEST_CASE(repairs_invalid_unicode_as_terraform_does) {
  BOOST_TEST(rewritten("{\"locals\":{\"a\":\"x\xFFy\",\"b\":\"\\ud800\"}}") ==
             "{\"locals\":{\"a\":\"x\uFFFDy\",\"b\":\"\uFFFD\"}}");
}

// The parser does not validate UTF-8 at first, so every path of the loader must notice it.
BOOST_AUTO_TEST_CASE(invalid_utf8_is_repaired_wherever_it_occurs) {
  const std::string texts[] = {
      R"({"@":{"@":1}})",
      R"({"//":"@","locals":{"//":["@"]}})",
      R"({"resource":{"@":{"a":{}},"t":{"@":{}}}})",
      R"({"resource":{"t":{"@":null}}})",
      R"({"resource":{"t":{"a":[[["@"]],"@"]}}})",
      R"({"resource":{"t":{"a":{"@":1,"x":{"@":1,"@":2},"depends_on":["@"],"provider":"@"}}}})",
      R"({"locals":{"@":1}})",
      R"({"locals":{"a":"\n@"}})",
      R"({"locals":{"a":"$${@"}})",
      R"({"locals":{"a":"${b}@"}})",
      R"({"locals":{"a":"${f(\"@\")}"}})",
      R"({"locals":{"a":"${@}"}})",
      R"({"variable":{"v":{"default":"@","@":1}}})"};
  // Strings far from the end of the text take another path.
  for (const std::string& padding : {std::string(), std::string(64, ' ')}) {
    for (const std::string& text : texts) {
      const auto outcome = [&](std::string_view character) {
        std::string filled = text + padding;
        for (std::size_t at = 0; (at = filled.find('@')) != std::string::npos;)
          filled.replace(at, 1, character);
        const Loaded loaded = load(filled);
        std::string out = detail::json_to_print(loaded.partial(), compact);
        for (const tfpp::Diagnostic& one : loaded.diagnostics())
          if (one.rule != "invalid-unicode") out += one.summary + one.detail;
        return out;
      };
      for (const std::string_view invalid : {"\xFF", "\x80", "\xC3"})
        BOOST_TEST(outcome(invalid) == outcome("\uFFFD"));
    }
  }
}

BOOST_AUTO_TEST_CASE(rejects_excessive_nesting) {
  const auto nested = [](std::size_t depth) {
    return R"({"locals":{"a":)" + std::string(depth, '[') + std::string(depth, ']') + "}}";
  };
  BOOST_TEST(reported(nested(1000)) == "");
  BOOST_TEST(reported(nested(1001)) == "1:1016 Nested too deep");
  BOOST_TEST(reported(nested(10'000)) == "1:1016 Nested too deep");
  BOOST_TEST(reported(std::string(10'000, '[')).find("Unclosed object") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(reports_duplicates_among_many_names) {
  std::string text = R"({"locals":{)";
  std::string object = R"("o":{)";
  for (int i = 0; i < 100; ++i) {
    text += "\"n" + std::to_string(i) + "\":1,";
    object += "\"n" + std::to_string(i) + "\":1,";
  }
  const std::string all = text + object + "\"n77\":2},\"n99\":2}}";
  const Loaded loaded = load(all);
  BOOST_TEST_REQUIRE(loaded.diagnostics().size() == 2U);
  BOOST_TEST(loaded.diagnostics()[0].summary == "Duplicate object attribute");
  BOOST_TEST(loaded.diagnostics()[1].summary == "Duplicate attribute definition");
  // The same name every time.
  std::string same = R"({"locals":{)";
  for (int i = 0; i < 1'100; ++i) same += "\"n\":1,";
  const Loaded repeated = load(same + "\"n\":1}}");
  BOOST_TEST(repeated.diagnostics().size() == detail::max_load_problems + 1);
}

BOOST_AUTO_TEST_CASE(a_very_long_string_is_kept) {
  const std::string text = R"({"locals":{"a":")" + std::string(10'000'000, 'x') + R"("}})";
  BOOST_TEST((rewritten(text) == text));
}

BOOST_AUTO_TEST_CASE(values_of_variables_are_literal) {
  const LoadOptions options{.name = "terraform.tfvars.json"};
  check_kept(R"({"//":"c","a":"${literal}","b":{"//":["x"],"$${k}":null}})", options);
  BOOST_TEST(reported(R"({"a":1,"a":2})", options) == "1:8 Duplicate attribute definition");
  BOOST_TEST(reported(R"([{"a":1}])", options) == "1:1 Incorrect JSON value type");
}

BOOST_AUTO_TEST_CASE(test_files_have_a_grammar_of_their_own) {
  const LoadOptions options{.name = "tests/a.tftest.json"};
  check_kept(R"({"variables":{"v":"${1 + 1}"},"run":[{"one":{"command":"plan",)"
             R"("assert":{"condition":"${var.v == 2}","error_message":"m"}}},{"two":{}}]})",
             options);
  BOOST_TEST(reported(R"({"run":{"r":{"command":"${plan}"}}})", options) ==
             "1:24 Invalid \"command\" keyword");
}

BOOST_AUTO_TEST_CASE(a_provisioner_escape_block_may_set_required_arguments) {
  const auto in_provisioner = [](const std::string& body) {
    return reported(R"({"resource":{"terraform_data":{"a":{"provisioner":{)" + body + "}}}}}");
  };
  BOOST_TEST(in_provisioner(R"("local-exec":{"_":{"command":"true"}})") == "");
  BOOST_TEST(in_provisioner(R"("file":{"destination":"d","_":{"content":"c"}})") == "");
  BOOST_TEST(in_provisioner(R"("local-exec":{"_":{"quiet":true}})") ==
             "1:84 Missing required argument");
  // A module's meta-arguments cannot be in the escape block.
  BOOST_TEST(reported(R"({"module":{"m":{"_":{"source":"./x"}}}})") ==
             "1:37 Missing required argument");
}

BOOST_AUTO_TEST_CASE(override_files_may_omit_required_arguments) {
  const std::string text = R"({"output":{"o":{"description":"d"}}})";
  BOOST_TEST(reported(text) == "1:34 Missing required argument");
  BOOST_TEST(reported(text, {.name = "x_override.tf.json"}) == "");
  BOOST_TEST(reported(text, {.override_file = true}) == "");
}

BOOST_AUTO_TEST_CASE(a_traversal_has_no_legacy_indexes_or_parentheses) {
  for (const std::string traversal : {"a.b.0", "a.b[0].c.0", "(a.b)", "a.b[(0)]"}) {
    BOOST_TEST(reported(R"({"resource":{"a":{"c":{"lifecycle":{"ignore_changes":[")" + traversal +
                        R"("]}}}}})") == "1:55 Invalid expression",
               traversal);
  }
}

BOOST_AUTO_TEST_CASE(counts_a_scalar_among_unused_connections) {
  const Loaded loaded = load(R"({"resource": {"a": {"b": {"connection": ["a", {}]}}}})");
  BOOST_TEST(!loaded);
  BOOST_TEST(loaded.diagnostics().text().find("Duplicate connection block") != std::string::npos);
  BOOST_TEST(!!load(R"({"resource": {"a": {"b": {"connection": ["a"]}}}})"));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(load_files)

BOOST_AUTO_TEST_CASE(a_file_is_read_and_named) {
  const ScratchDirectory folder;
  const std::string path = (folder.path() / "main.tf.json").string();
  std::ofstream(path) << R"({"output": {"o": {}}})";
  const Loaded loaded = load_file(path);
  BOOST_TEST_REQUIRE(loaded.diagnostics().size() == 1U);
  BOOST_TEST(loaded.diagnostics()[0].range.file == path);
}

BOOST_AUTO_TEST_CASE(a_file_that_cannot_be_read_is_a_diagnostic) {
  const Loaded missing = load_file("/no/such/file.tf.json");
  BOOST_TEST(!missing);
  BOOST_TEST(says(missing.diagnostics().text(),
                  {"/no/such/file.tf.json", "Failed to read file", "No such file"}));
  BOOST_TEST(!load_file("/"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace load_tests
