// SPDX-License-Identifier: BSL-1.0
// Checks the catalog against docs/rules. Each rule has exactly one entry, which quotes its summary.
// Its invalid example must violate only that rule, and its valid example must pass. The examples
// that the manual does not show are in rule_examples.md.
#include "support/checked.hpp"
#include "support/scratch_directory.hpp"
#include "support/shapes.hpp"
#include <tfpp/api/language/grammar/version_text.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace check_rules_tests {

using namespace tfpp;
using tfpp_test::Files;

const std::filesystem::path pages = std::filesystem::path(TFPP_DOCS) / "rules";

/// Returns the section of a Markdown file with this heading, or nothing.
std::string section(const std::filesystem::path& file, std::string_view heading) {
  const std::string text = tfpp_test::read_file(file);
  const std::size_t begin = text.find(detail::joined({"\n## ", heading, "\n"}));
  if (begin == std::string::npos) return {};
  return text.substr(begin, text.find("\n## ", begin + 1) - begin);
}

/// Returns the text that `Rule::page` leads to.
std::string entry_of(const Rule& rule) {
  const std::string link = rule.page();
  const std::size_t anchor = link.find('#');
  return section(pages / "../.." / link.substr(0, anchor), link.substr(anchor + 1));
}

/// Rules that cannot be demonstrated in a few lines of JSON.
constexpr std::string_view without_example[] = {"assumed-spelling",
                                                "ignored-file",
                                                "invalid-schemas",
                                                "invalid-setting",
                                                "invalid-template",
                                                "invalid-unicode",
                                                "json-limit",
                                                "not-writable",
                                                "too-deep",
                                                "too-many-problems",
                                                "unplanned",
                                                "unreadable-file",
                                                "unreadable-folder",
                                                "failed-condition",
                                                "invalid-mock",
                                                "missing-library",
                                                "evaluation-limit",
                                                "uninstalled-module",
                                                "ambiguous-reference",
                                                "emptied-attribute",
                                                "stray-dollar",
                                                "streamed-reference",
                                                "string-key-compared",
                                                "uncalled-module",
                                                "shadowed-iterator",
                                                "unprefixed-move",
                                                "repeated-key",
                                                "null-root-output",
                                                "omitted-credentials",
                                                "shared-state",
                                                "unchecked-folder",
                                                "uncopied-state",
                                                "undeclared-root-output",
                                                "unknown-state-location",
                                                "unread-path",
                                                "undeclared-move-target"};

/// An example from a page: the code blocks between a line that begins with `word` and a line that
/// begins with `until`. A file name in backticks names the block below it; the default is
/// `main.tf.json`.
struct Example {
  Files files{};
  std::optional<Target> target{};
  const Schemas* schemas = nullptr;
};

Example example(const std::string& page, std::string_view word, std::string_view until) {
  Example out;
  std::istringstream lines(page);
  std::string name = "main.tf.json";
  std::string line;
  bool is_inside = false;
  while (std::getline(lines, line)) {
    if (line.starts_with(word) && line.ends_with(':')) {
      is_inside = true;
      if (line.find("shapes.json") != std::string::npos) out.schemas = &tfpp_test::shapes();
      for (const Product product : {terraform, opentofu}) {
        const std::string marker = " for " + std::string(grammar::product_name(product)) + " ";
        if (const std::size_t at = line.find(marker); at != std::string::npos) {
          const std::size_t version = at + marker.size();
          out.target = target(product, line.substr(version, line.size() - 1 - version));
        }
      }
    }
    if (!until.empty() && line.starts_with(until)) is_inside = false;
    if (!is_inside) continue;
    if (line.starts_with("```")) {
      std::string text;
      while (std::getline(lines, line) && line != "```") (text += line) += '\n';
      BOOST_TEST(out.files.emplace(name, text).second, "two blocks are " << name);
    } else if (line.size() > 2 && line.starts_with('`') && line.ends_with('`')) {
      name = line.substr(1, line.size() - 2);
    }
  }
  return out;
}

/// Returns whether a summary matches a rule's pattern, in which `...` is a wildcard.
bool is_summary_of(std::string_view summary, std::string_view pattern) {
  const std::size_t gap = pattern.find("...");
  if (gap == std::string_view::npos) return summary == pattern;
  return summary.starts_with(pattern.substr(0, gap)) && summary.ends_with(pattern.substr(gap + 3));
}

/// Checks an example, ignoring lint rules other than `about`.
std::vector<Diagnostic> found(const Example& example, const Rule& about) {
  const tfpp_test::ScratchDirectory folder;
  folder.write(example.files);
  const LoadedDirectory loaded = load_directory(folder.path().string(), {.target = example.target});
  std::vector<Diagnostic> out;
  for (const Diagnostic& one :
       tfpp::check(loaded, {.target = example.target, .schemas = example.schemas, .lint = true})) {
    const Rule* rule = find_rule(one.rule);
    if (rule == nullptr || rule->level != RuleLevel::lint || rule->id == about.id)
      out.push_back(one);
  }
  return out;
}

BOOST_AUTO_TEST_SUITE(check_rule_table)

BOOST_AUTO_TEST_CASE(is_in_order_without_duplicates) {
  const auto key = [](const Rule& rule) { return std::pair(rule.stage, rule.id); };
  BOOST_TEST(std::ranges::is_sorted(all_rules, {}, key));
  std::set<std::string_view> ids;
  for (const Rule& rule : all_rules) BOOST_TEST(ids.insert(rule.id).second, rule.id);
}

BOOST_AUTO_TEST_CASE(evaluation_rules_have_distinct_summaries) {
  std::set<std::string_view> summaries;
  for (const Rule& rule : all_rules)
    if (rule.stage == RuleStage::evaluation)
      BOOST_TEST(summaries.insert(rule.summary).second, rule.id);
}

BOOST_AUTO_TEST_CASE(finds_rules_of_every_stage_by_id) {
  BOOST_TEST(find_rule("json-syntax") == &*std::ranges::find(all_rules, "json-syntax", &Rule::id));
  BOOST_TEST(find_rule("undeclared-variable")->summary == "Reference to undeclared input variable");
  BOOST_TEST(find_rule("unknown-function")->summary == "Call to unknown function");
  BOOST_TEST(find_rule("no-such-rule") == nullptr);
}

BOOST_AUTO_TEST_CASE(each_rule_has_an_entry_that_quotes_its_summary) {
  for (const Rule& rule : all_rules) {
    BOOST_TEST_CONTEXT(rule.id) {
      const std::string page = entry_of(rule);
      BOOST_TEST(page.starts_with(detail::joined({"\n## ", rule.id, "\n\n"})));
      const std::string_view who = rule.level == RuleLevel::language ? "Terraform" : "tfpp";
      if (rule.summary == "...") continue;
      BOOST_TEST(page.find(detail::joined({"\n", who, " says: *", rule.summary, "*\n"})) !=
                 std::string::npos);
    }
  }
}

BOOST_AUTO_TEST_CASE(examples_behave_as_documented) {
  for (const Rule& rule : all_rules) {
    BOOST_TEST_CONTEXT(rule.id) {
      const std::string page =
          entry_of(rule) + section(TFPP_TESTS "/unit/language/rule_examples.md", rule.id);
      const bool is_warning = page.find("\nWarned about") != std::string::npos;
      const Example wrong = example(page, is_warning ? "Warned about" : "Rejected", "Accepted");
      Example accepted = example(page, "Accepted", "");
      if (std::ranges::count(without_example, rule.id) != 0) {
        BOOST_TEST(wrong.files.empty());
        continue;
      }
      BOOST_TEST(!wrong.files.empty());
      BOOST_TEST(!accepted.files.empty());
      const std::vector<Diagnostic> reported = found(wrong, rule);
      BOOST_TEST(!reported.empty());
      for (const Diagnostic& one : reported) {
        BOOST_TEST(one.rule == rule.id);
        BOOST_TEST(is_summary_of(one.summary, rule.summary), one.summary);
        BOOST_TEST((one.severity == Severity::warning) == is_warning);
      }
      if (!accepted.target) accepted.target = wrong.target;
      accepted.schemas = wrong.schemas;
      for (const Diagnostic& one : found(accepted, rule))
        BOOST_ERROR(one.rule << ": " << one.summary << ". " << one.detail);
    }
  }
}

BOOST_AUTO_TEST_CASE(each_entry_has_a_rule) {
  std::size_t count = 0;
  for (const auto& page : std::filesystem::directory_iterator(pages)) {
    std::istringstream lines(tfpp_test::read_file(page.path()));
    for (std::string line; std::getline(lines, line);) {
      if (!line.starts_with("## ")) continue;
      ++count;
      BOOST_TEST(find_rule(line.substr(3)) != nullptr, line);
    }
  }
  BOOST_TEST(count == std::size(all_rules));
}

BOOST_AUTO_TEST_CASE(every_rule_that_a_case_breaks_is_listed_with_its_summary) {
  std::size_t count = 0;
  for (const auto& entry : std::filesystem::directory_iterator(TFPP_TESTS "/terraform/cases")) {
    if (!entry.path().string().ends_with(".tf.json")) continue;
    BOOST_TEST_CONTEXT(entry.path().filename()) {
      const Loaded loaded = load(tfpp_test::read_file(entry.path()));
      for (const Diagnostic& one : tfpp::check(loaded, {.lint = true})) {
        ++count;
        const Rule* rule = find_rule(one.rule);
        BOOST_REQUIRE(rule != nullptr);
        BOOST_TEST(is_summary_of(one.summary, rule->summary),
                   one.rule << ": " << one.summary << " is not " << rule->summary);
      }
    }
  }
  BOOST_TEST(count > 300U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_rules_tests
