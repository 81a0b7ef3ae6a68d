// SPDX-License-Identifier: BSL-1.0
// Folding the form of `once_iterator` while loading gives the document that `JsonReading` gives.
#include <tfpp/impl/document/write/block_check.hpp>
#include <tfpp/impl/load/json_reading.hpp>
#include <tfpp/impl/load/once_folding.hpp>
#include <tfpp/impl/load/reload.hpp>
#include <tfpp/load.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <vector>

namespace once_folding_tests {

using namespace tfpp;
using namespace tfpp::detail;
using Texts = std::vector<std::string>;

std::string once(const std::string& content) {
  return R"({"for_each":[0],"iterator":"tfpp_once","content":{)" + content + "}}";
}
std::string dynamic(const std::string& type, const std::string& blocks) {
  return R"("dynamic":{")" + type + "\":" + blocks + "}";
}
std::string resource(const std::string& type, const std::string& body) {
  return R"("resource":{")" + type + R"(":{"a":{)" + body + "}}}";
}
std::string group(const std::string& body) { return resource("aws_security_group", body); }

const Texts exact_forms = {once(""),
                           once(R"("from_port":22,"cidr_blocks":["${var.a}"])"),
                           once(R"("//":"Admins.")"),
                           once(R"("//":{"a":"b: c"},"a":1)"),
                           once(R"("a":"tfpp_once","b":"fpp_once.")"),
                           R"({"content":{"a":1},"iterator":"tfpp\u005fonce","for_each":[1.5]})"};

const Texts near_misses = {once(R"("a":"${tfpp_once.key}")"),
                           R"({"for_each":[0,1],"iterator":"tfpp_once","content":{}})",
                           R"({"for_each":["0"],"iterator":"tfpp_once","content":{}})",
                           R"({"for_each":0,"iterator":"tfpp_once","content":{}})",
                           R"({"for_each":[0],"iterator":"other","content":{}})",
                           R"({"for_each":[0],"iterator":["tfpp_once"],"content":{}})",
                           R"({"for_each":[0],"iterator":"tfpp_once"})",
                           R"({"iterator":"tfpp_once","iterator":"tfpp_once","content":{}})",
                           R"({"for_each":[0],"iterator":"tfpp_once","content":[{},{}]})",
                           R"({"for_each":[0],"iterator":"tfpp_once","labels":[],"content":{}})",
                           R"({"//":"Why.","for_each":[0],"iterator":"tfpp_once","content":{}})"};

/// Returns the members of files that have `form` at different positions.
Texts files_with(const std::string& form) {
  const std::string rule = dynamic("ingress", form);
  const std::string restriction = dynamic("ip_restriction", form);
  const std::string plain = once(R"("a":1)");
  return {
      group(rule),
      group(R"("name":"a",)" + dynamic("ingress", "[" + plain + "," + form + "," + plain + "]") +
            R"(,"lifecycle":{},"tags":{"a":"b"})"),
      group(dynamic("egress", near_misses[4]) + "," + rule),
      group(R"("//":"name: Why.","name":"a",)" + rule),
      group(dynamic("unknown", form)),
      group(dynamic("ingress", once(dynamic(R"(im\"plied)", form) + R"(,"b":2)"))),
      group(dynamic("ingress", R"({"for_each":[1,2],"content":{)" + dynamic("x", form) + "}}")),
      R"("//":"First.",)" + group(rule) + R"(,"//":"Second.","locals":{"a":1},)" + group(rule),
      resource("other_group", rule),
      resource("azurerm_virtual_network", dynamic("subnet", once(dynamic("delegation", form)))),
      resource("azurerm_linux_web_app", R"("site_config":{)" + restriction + "}"),
      resource("azurerm_linux_web_app", dynamic("site_config", once(restriction))),
      group(rule) + "," + resource("aws_emr_cluster", R"("step":[{"name":"my_tfpp_once"}])"),
      R"("data":{"azurerm_batch_account":{"a":{)" + dynamic("encryption", form) + "}}}",
      R"("check":{"c":{"data":{"azurerm_batch_account":{"a":{)" + dynamic("encryption", form) +
          "}}}}}",
      R"("check":{"c":{"data":{"azurerm_logic_app_standard":{"a":{"site_config":{)" + restriction +
          "}}}}}}",
      R"("unknown":{)" + rule + "}"};
}

/// Returns how `items` are stored, with the number of each block's row in place of its address,
/// because each object file may have its own copy of a row.
std::string stored_form(Items items) {
  std::string out;
  for (const ItemRef item : items) {
    const BlockRef block = item.as_block();
    if (!block) {
      out += item.bytes();
      continue;
    }
    std::string start(block.first_byte(), block.items().bytes().data());
    BlockHead head = read_head(start.data());
    head.row = nullptr;
    write_head(start.data(), head);
    out += start + std::to_string(block.row().number) + stored_form(block.items());
  }
  return out;
}

void check_against_second_pass(const std::string& text, const LoadOptions& options = {}) {
  BOOST_TEST_CONTEXT(text) {
    Loaded loaded = load(text, options);
    Reloaded expected =
        reload(DocumentAccess::source(loaded.partial()), FileKind::configuration, text);
    if (expected.needs_reading) JsonReading::apply(expected.document);
    exempt_unfinished_blocks(expected.document, options.name == "override.tf.json");
    BOOST_TEST((stored_form(detail::tape_of(loaded.partial()).items()) ==
                stored_form(detail::tape_of(expected.document).items())));
    BOOST_REQUIRE(loaded.partial().size() == expected.document.size());
    for (std::size_t i = 0; i < loaded.partial().size(); ++i) {
      const BlockTree::Entry& entry = detail::tree_of(loaded.partial()).entries()[i];
      BOOST_TEST(entry.block == detail::tree_of(expected.document).entries()[i].block);
      BOOST_TEST(entry.origin == detail::tree_of(expected.document).entries()[i].origin);
    }
  }
}

bool is_folded(const std::string& form) {
  const Loaded loaded = load("{" + group(dynamic("ingress", form)) + "}");
  return static_cast<bool>(
      detail::tape_of(loaded.partial()).cursor<BlockRef>().items().block("ingress"));
}

BOOST_AUTO_TEST_SUITE(once_folding)

BOOST_AUTO_TEST_CASE(only_the_exact_form_is_folded) {
  for (const std::string& form : exact_forms) BOOST_TEST(is_folded(form), form);
  for (const std::string& form : near_misses) BOOST_TEST(!is_folded(form), form);
}

BOOST_AUTO_TEST_CASE(one_pass_stores_what_two_passes_store) {
  const Schemas schemas = *parse_schemas(R"({"format_version":"1.0","provider_schemas":{
    "hashicorp/aws":{"resource_schemas":{"aws_security_group":{"version":0,"block":{
      "attributes":{"ingress":{"optional":true,"type":["set",["object",{"a":"number"}]]}}}}}},
    "hashicorp/azurerm":{"resource_schemas":{"azurerm_linux_web_app":{"version":0,"block":{
      "block_types":{"site_config":{"nesting_mode":"list","block":{
        "block_types":{"ip_restriction":{"nesting_mode":"list","block":{}}}}}}}}}}}})");
  for (const Texts& forms : {exact_forms, near_misses}) {
    for (const std::string& form : forms) {
      for (const std::string& members : files_with(form)) {
        const std::string text = "{" + members + "}";
        check_against_second_pass(text);
        check_against_second_pass(text, {.name = "override.tf.json"});
        check_against_second_pass(text, {.schemas = &schemas});
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(a_text_that_breaks_off_is_folded_as_far_as_it_goes) {
  const std::string text = "{" + files_with(exact_forms[1])[5] + "}";
  for (std::size_t size = 0; size < text.size(); ++size)
    check_against_second_pass(text.substr(0, size));
}

BOOST_AUTO_TEST_CASE(findings_are_those_of_a_block_with_another_iterator) {
  const auto findings = [](const std::string& text) {
    std::string out;
    const Loaded loaded = load(text);
    for (const Diagnostic& one : loaded.diagnostics())
      out += one.summary + one.detail + one.address + std::to_string(one.range.start.column) + '\n';
    return out;
  };
  Texts forms = near_misses;
  forms.push_back(once(R"("a":"${","a":2)"));
  for (const std::string& form : forms) {
    for (const std::string& members : files_with(form)) {
      const std::string text = "{" + members + "," + group(R"("count":1,"for_each":{})") + "}";
      std::string renamed = text;
      for (std::size_t at = 0; (at = renamed.find("tfpp_once")) != std::string::npos;)
        renamed[at] = 'x';
      BOOST_TEST(findings(text) == findings(renamed));
    }
  }
}

BOOST_AUTO_TEST_CASE(only_a_form_inside_an_argument_needs_the_second_pass) {
  const Texts files = files_with(once(""));
  const auto needs_pass = [](const std::string& members) {
    return OnceFolding::may_be_in_argument(
        reload(Source(), FileKind::configuration, "{" + members + "}").document);
  };
  BOOST_TEST(!needs_pass(files[0]));
  BOOST_TEST(needs_pass(files[10]));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace once_folding_tests
