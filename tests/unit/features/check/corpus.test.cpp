// SPDX-License-Identifier: BSL-1.0
// Checks third-party configurations, each as its own module. Errors that need no provider must have
// Terraform's summary and line, and valid files must have no errors. `TFPP_SHOW_AGREEMENT=1` prints
// the agreement rate.
#include "support/checked.hpp"
#include "support/collected_files.hpp"
#include "support/scratch_directory.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <iostream>
#include <string>
#include <string_view>
#include <vector>

namespace check_corpus_tests {

using namespace tfpp;
using tfpp_test::CollectedFile;

constexpr Target terraform_1_11 = target(terraform, "1.11");

/// Errors that only a provider or a backend can detect.
constexpr std::string_view needs_more[] = {
    "Invalid backend configuration",
    "Invalid backend type",
    "Missing region value",
};

/// Invalid files that Terraform nevertheless loads when it has no providers.
constexpr std::string_view wrong_beyond_loading[] = {
    // An argument in `dynamic`, which Terraform reads when it knows the schema.
    "evilfactorylabs__area13__config.tf.json",
    // An attribute of a resource with `count`.
    "opentofu__opentofu__oldfix__basic@91a3405e.tf.json",
    "opentofu__opentofu__oldfix__basic@fa175113.tf.json",
    // Requires a Terraform version other than the recorded one.
    "gruberdev__provider-vultr__terraform__main.tf.json",
    // The `for_each` expression lacks `${}`, so it is a string.
    "hashicorp__terraform__cfg__valid-files__import-for-each.tf.json",
    "petros-marko__tie-policies-to-code__terraform__main.tf.json",
};

/// A file that passes `terraform validate`, and the error with which every plan of it fails.
constexpr std::string_view unplannable_file =
    "hashicorp__terraform-cdk__snap__cdktf__variable__"
    "validation-block-variable-self-reference-1.tf.json";
constexpr std::string_view plan_error = "Invalid variable validation result (line 7)";

/// Returns whether the error can be caused by the absence of the module's other files.
bool needs_other_files(const tfpp::Diagnostic& one) {
  return one.rule.starts_with("undeclared-") || one.rule == "unreadable-module" ||
         one.rule == "import-target" || one.detail.find("there is no file") != std::string::npos;
}

/// Terraform continues after invalid JSON, so its first error may be a follow-up error.
bool is_broken(const Diagnostics& own) {
  return std::ranges::any_of(own,
                             [](const tfpp::Diagnostic& one) { return one.rule == "json-syntax"; });
}

Diagnostics errors_of(const CollectedFile& file) {
  const tfpp_test::ScratchDirectory folder;
  // The verdicts come from Terraform, which ignores `.tofu.json` files.
  std::string name = file.name;
  if (constexpr std::string_view tofu = ".tofu.json"; name.ends_with(tofu))
    name.replace(name.size() - tofu.size(), tofu.size(), ".tf.json");
  folder.write({{name, file.text()}});
  const LoadedDirectory loaded = load_directory(folder.path().string(), {.target = terraform_1_11});
  Diagnostics errors;
  for (const tfpp::Diagnostic& one : tfpp::check(loaded, {.target = terraform_1_11}))
    if (one.severity == Severity::error) errors.add(one);
  return errors;
}

/// Returns whether any error matches Terraform's first: `Summary (line 12, in block): ...`.
bool agree(const Diagnostics& own, std::string_view terraform_error) {
  return std::ranges::any_of(own, [&](const tfpp::Diagnostic& one) {
    const std::string line = std::to_string(one.range.start.line);
    return terraform_error.starts_with(one.summary + " (line " + line + ")") ||
           terraform_error.starts_with(one.summary + " (line " + line + ",") ||
           terraform_error.starts_with(one.summary + ": ");
  });
}

bool starts_with_any(std::string_view text, const auto& summaries) {
  return std::ranges::any_of(summaries,
                             [&](std::string_view summary) { return text.starts_with(summary); });
}

/// Returns whether the recorded verdict covers everything Terraform checks without providers.
bool has_verdict(const CollectedFile& file) {
  return file.validate == "valid" || !file.first_error.empty();
}

BOOST_AUTO_TEST_SUITE(check_corpus)

BOOST_AUTO_TEST_CASE(agrees_with_terraform_on_summaries_and_lines,
                     *tfpp_test::needs_collected_configurations()) {
  std::size_t judged = 0;
  std::size_t agreed = 0;
  for (const CollectedFile& file : tfpp_test::collected_files()) {
    std::string_view expected = file.first_error;
    if (file.name == unplannable_file) expected = plan_error;
    if (constexpr std::string_view stage = "validate: "; expected.starts_with(stage))
      expected.remove_prefix(stage.size());
    if (!has_verdict(file) || starts_with_any(expected, needs_more)) continue;
    BOOST_TEST_CONTEXT(file.name) {
      const Diagnostics own = errors_of(file);
      const bool is_same = expected.empty() ? own.empty() : agree(own, expected) || is_broken(own);
      ++judged;
      if (is_same) ++agreed;
      BOOST_TEST(is_same, own << "Terraform finds " << expected);
    }
  }
  BOOST_TEST(judged > 150U);
  if (std::getenv("TFPP_SHOW_AGREEMENT") != nullptr) {
    std::cout << "check agrees with Terraform on " << agreed << " of " << judged
              << " collected files that need no provider (1 is compared with its plan)\n";
  }
}

BOOST_AUTO_TEST_CASE(reports_only_missing_declarations_in_a_partial_module,
                     *tfpp_test::needs_collected_configurations()) {
  std::size_t judged = 0;
  for (const CollectedFile& file : tfpp_test::collected_files()) {
    if (has_verdict(file)) continue;
    BOOST_TEST_CONTEXT(file.name) {
      ++judged;
      const Diagnostics own = errors_of(file);
      const bool is_fine = std::ranges::all_of(own, needs_other_files);
      const bool is_excused = std::ranges::count(wrong_beyond_loading, file.name) != 0;
      BOOST_TEST(is_fine != is_excused, own);
    }
  }
  BOOST_TEST(judged > 150U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_corpus_tests
