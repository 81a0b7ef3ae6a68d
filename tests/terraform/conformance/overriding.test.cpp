// SPDX-License-Identifier: BSL-1.0
// Checks that `apply_override` gives the same result as Terraform's own merging of override files.
#include "support/loaded.hpp"
#include "support/terraform.hpp"
#include <tfpp/merge.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace terraform_overriding_tests {

using namespace tfpp;
using namespace tfpp_test;
namespace json = boost::json;

std::string content(const std::filesystem::path& path) {
  std::ifstream file(path);
  return {std::istreambuf_iterator<char>(file), {}};
}

bool says_uninitialized(const Verdict& verdict) {
  for (const auto& diagnostic : verdict.diagnostics)
    if (diagnostic.summary == "Module not installed") return true;
  return false;
}

/// Returns the outputs of a configuration, or Terraform's error summary.
std::string result_of(const Files& files) {
  Verdict verdict = TerraformJudge::validate(files);
  // Only modules and backends need initialization.
  if (verdict.valid || says_uninitialized(verdict))
    verdict = TerraformJudge::init_and_validate(files);
  if (!verdict.valid) {
    for (const auto& diagnostic : verdict.diagnostics)
      if (diagnostic.severity == "error") return diagnostic.summary;
    return "invalid";
  }
  try {
    json::object outputs;
    for (const auto& [name, value] : TerraformJudge::init_and_outputs(files)) outputs[name] = value;
    return json::serialize(outputs);
  } catch (const std::runtime_error& error) {
    const std::string_view said = error.what();
    const std::size_t at = said.find("Error: ");
    if (at == std::string_view::npos) throw;
    return std::string(said.substr(at, said.find('\n', at) - at));
  }
}

struct Case {
  std::string_view base;
  std::string_view override;
};

const std::string_view child =
    R"({"variable":{"v":{"default":1}},"output":{"o":{"value":"${var.v}"}}})";

/// Merges the files and returns the first error summary, or Terraform's result for the merged file.
std::string merged_result(Document base, const std::vector<Document>& overrides) {
  for (const Document& override : overrides) {
    const std::vector<OverrideProblem> problems = apply_override(base, override);
    if (!problems.empty()) return problems.front().summary;
  }
  return result_of({{"main.tf.json", to_json(base)}, {"child/main.tf.json", std::string(child)}});
}

BOOST_AUTO_TEST_SUITE(terraform_overriding, *needs_terraform())

BOOST_AUTO_TEST_CASE(merges_files_as_terraform_does) {
  const Case cases[] = {
      // Arguments.
      {R"({"resource":{"terraform_data":{"a":{"input":1,"triggers_replace":2}}},
           "output":{"o":{"value":"${[terraform_data.a.output, terraform_data.a.triggers_replace]}"}}})",
       R"({"resource":{"terraform_data":{"a":{"input":3}}}})"},
      {R"({"variable":{"v":{"default":"5","type":"string"}},"output":{"o":{"value":"${var.v}"}}})",
       R"({"variable":{"v":{"type":"number"}}})"},
      {R"({"variable":{"v":{"default":"5"}},"output":{"o":{"value":"${var.v}"}}})",
       R"({"variable":{"v":[{"default":6},{"nullable":false,"default":7}]}})"},
      {R"({"locals":[{"a":1},{"b":2}],"output":{"o":{"value":"${[local.a, local.b]}"}}})",
       R"({"locals":{"b":"${local.a + 5}"}})"},
      {R"({"module":{"m":{"source":"./child"}},"output":{"o":{"value":"${module.m.o}"}}})",
       R"({"module":{"m":{"v":"${1 + 1}","providers":{}}}})"},
      {R"({"module":{"m":{"source":"./child","_":{"v":2}}},"output":{"o":{"value":"${module.m.o}"}}})",
       R"({"module":{"m":{"v":3}}})"},
      {R"({"module":{"m":{"source":"./child","depends_on":["path.module"]}}})",
       R"({"module":{"m":{"depends_on":[]}}})"},
      // If both `count` and `for_each` are set, `count` wins.
      {R"({"resource":{"terraform_data":{"a":{"count":2}}},
           "output":{"o":{"value":"${length(terraform_data.a)}"}}})",
       R"({"resource":{"terraform_data":{"a":{"for_each":{"x":1}}}}})"},
      {R"({"resource":{"terraform_data":{"a":{"for_each":{"x":1}}}},
           "output":{"o":{"value":"${length(terraform_data.a)}"}}})",
       R"({"resource":{"terraform_data":{"a":{"count":3}}}})"},
      {R"({"module":{"m":{"source":"./child","count":2}},"output":{"o":{"value":"${module.m[*].o}"}}})",
       R"({"module":{"m":{"for_each":{"x":1}}}})"},
      // The escape block.
      {R"({"resource":{"terraform_data":{"a":{"_":{"input":2}}}},
           "output":{"o":{"value":"${terraform_data.a.output}"}}})",
       R"({"resource":{"terraform_data":{"a":{"input":3}}}})"},
      {R"({"resource":{"terraform_data":{"a":{"input":2}}},
           "output":{"o":{"value":"${terraform_data.a.output}"}}})",
       R"({"resource":{"terraform_data":{"a":{"_":{"input":3}}}}})"},
      // lifecycle, provisioners.
      {R"({"resource":{"terraform_data":{"a":{"lifecycle":{"precondition":
           {"condition":"${path.module == \"x\"}","error_message":"no"}}}}}})",
       R"({"resource":{"terraform_data":{"a":{"lifecycle":{"create_before_destroy":true}}}}})"},
      {R"({"resource":{"terraform_data":{"a":{"lifecycle":{"ignore_changes":["input"]}}}}})",
       R"({"resource":{"terraform_data":{"a":{"lifecycle":
           {"replace_triggered_by":["terraform_data.nope"],"ignore_changes":"all"}}}}})"},
      {R"({"resource":{"terraform_data":{"a":{"provisioner":[{"local-exec":{"command":"exit 1"}},
           {"local-exec":{"command":"exit 2"}}]}}}})",
       R"({"resource":{"terraform_data":{"a":{"provisioner":{"local-exec":{"command":"exit 0"}}}}}})"},
      // Settings.
      {R"({"terraform":[{"required_version":">= 99"},{"required_version":">= 98"}]})",
       R"({"terraform":[{"required_version":">= 1"},{"required_version":"< 90"}]})"},
      {R"({"terraform":{"required_version":">= 1"}})",
       R"({"terraform":[{"required_version":">= 1"},{"required_version":">= 90"}]})"},
      {R"({"terraform":{"required_providers":{"t":{"source":"terraform.io/builtin/terraform"}}},
           "output":{"o":{"value":"${provider::t::encode_expr(1)}"}}})",
       R"({"terraform":[{"required_providers":{"u":{"source":"terraform.io/builtin/terraform"}}},
           {"required_providers":{"t":{"source":"terraform.io/builtin/terraform"}}}]})"},
      {R"({"resource":{"terraform_data":{"a":{}}}})",
       R"({"terraform":{"provider_meta":{"terraform":{"a":1}}}})"},
      {R"({"terraform":{"backend":{"local":{"path":"a"}}}})",
       R"({"terraform":[{"backend":{"local":{}}},{"backend":{"local":{}}}]})"},
      {R"({"terraform":{"cloud":{"organization":"o","workspaces":{"name":"w"}}},
           "output":{"o":{"value":1}}})",
       R"({"terraform":{"backend":{"local":{}}}})"},
      {R"({"output":{"o":{"value":1}}})", R"({"provider":{"terraform":{}}})"},
      // Invalid overrides.
      {R"({"variable":{"v":{}}})",
       R"({"variable":{"v":{"validation":{"condition":"${var.v == 1}","error_message":"x"}}}})"},
      {R"({"output":{"o":{"value":1}}})", R"({"output":{"o":{"depends_on":["path.module"]}}})"},
      {R"({"module":{"m":{"source":"./child"}}})",
       R"({"module":{"m":{"depends_on":["path.module"]}}})"},
      {R"({"check":{"c":{"assert":{"condition":"${path.module == \"x\"}","error_message":"x"}}}})",
       R"({"check":{"c":{"assert":{"condition":"${path.module == \"x\"}","error_message":"x"}}}})"},
  };
  for (const Case& c : cases) {
    const std::string terraform = result_of({{"main.tf.json", std::string(c.base)},
                                             {"override.tf.json", std::string(c.override)},
                                             {"child/main.tf.json", std::string(child)}});
    BOOST_TEST_CONTEXT(c.base << "\noverridden by\n" << c.override) {
      BOOST_TEST(merged_result(loaded(c.base), {loaded(c.override)}) == terraform);
    }
  }
}

/// Runs every collected case whose name mentions overrides.
BOOST_AUTO_TEST_CASE(collected_cases_are_merged_as_terraform_does,
                     *needs_collected_configurations()) {
  int done = 0;
  const std::filesystem::path folder = collected_configurations("spec/cases");
  for (const auto& found : std::filesystem::directory_iterator(folder)) {
    const std::string name = found.path().filename().string();
    constexpr std::string_view suffix = ".expect.json";
    if (!name.ends_with(suffix) || name.find("-override") == std::string::npos) continue;
    const json::object expected = json::parse(content(found.path())).as_object();
    if (expected.contains("stub") || !expected.contains("files") || !expected.contains("as"))
      continue;
    const std::string stem = name.substr(0, name.size() - suffix.size());
    // Terraform ignores unknown arguments in an overridden block, but not in a merged file.
    if (stem.ends_with("hides-unknown-arguments")) continue;
    Files files;
    for (const auto& [file, text] : expected.at("files").as_object())
      files.emplace(std::string(file), std::string(text.as_string()));
    files.emplace(std::string(expected.at("as").as_string()),
                  content(folder / (stem + ".tf.json")));
    Document base;
    std::vector<std::pair<std::string, Document>> overrides;
    bool all_json = true;
    for (const auto& [file, text] : files) {
      if (!file.ends_with(".tf.json")) {
        all_json = false;
      } else if (detail::is_override_name(file)) {
        overrides.emplace_back(file, loaded(text));
      } else {
        BOOST_TEST(merge(base, loaded(text)).empty());
      }
    }
    if (!all_json) continue;
    std::vector<Document> in_order;
    for (auto& [file, document] : overrides) in_order.push_back(std::move(document));
    BOOST_TEST_CONTEXT(stem) { BOOST_TEST(merged_result(base, in_order) == result_of(files)); }
    ++done;
  }
  BOOST_TEST(done >= 12);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_overriding_tests
