// SPDX-License-Identifier: BSL-1.0
// Compares `check` with the recorded verdicts of three programs (scripts/generate/record_cases.py).
// Errors that need no provider must have the same summary and line, and valid cases must have no
// errors. The verdict must agree in 99 % of the cases, and never be a false alarm.
// `TFPP_SHOW_AGREEMENT=1` prints the figures.
#include "support/checked.hpp"
#include "support/scratch_directory.hpp"
#include "terraform/known_differences.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <ostream>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace check_cases_tests {

using namespace tfpp;
namespace json = boost::json;

const std::filesystem::path cases_folder = TFPP_TESTS "/terraform/cases";

/// Errors that only a backend or the installed plugins can reveal.
constexpr std::string_view needs_provider[] = {"455", "475", "480"};

struct Finding {
  std::string file;
  std::int64_t line = 0;
  std::string summary;
  friend auto operator<=>(const Finding&, const Finding&) = default;
};
using Findings = std::set<Finding>;

std::ostream& operator<<(std::ostream& out, const Findings& findings) {
  for (const Finding& one : findings)
    out << one.file << ':' << one.line << ' ' << one.summary << "; ";
  return out;
}

Findings recorded(const json::value& diagnostics) {
  Findings out;
  for (const json::value& one : diagnostics.as_array()) {
    if (one.at("severity").as_string() != "error") continue;
    const json::value* file = one.as_object().if_contains("file");
    const json::value* line = one.as_object().if_contains("line");
    out.insert({file == nullptr ? "" : std::string(file->as_string()),
                line == nullptr ? 0 : line->as_int64(),
                std::string(one.at("summary").as_string())});
  }
  return out;
}

Findings found(const Diagnostics& diagnostics, const std::filesystem::path& folder) {
  Findings out;
  for (const tfpp::Diagnostic& one : diagnostics) {
    if (one.severity != Severity::error) continue;
    const std::string file =
        one.range.file.empty()
            ? ""
            : std::filesystem::path(one.range.file).lexically_relative(folder).generic_string();
    out.insert({file, static_cast<std::int64_t>(one.range.start.line), one.summary});
  }
  return out;
}

/// Returns whether both sets share an error. Some of Terraform's errors have no location.
bool agree(const Findings& own, const Findings& terraform) {
  return std::ranges::any_of(terraform, [&](const Finding& theirs) {
    return std::ranges::any_of(own, [&](const Finding& ours) {
      if (ours.summary != theirs.summary) return false;
      return theirs.file.empty() || (ours.file == theirs.file && ours.line == theirs.line);
    });
  });
}

/// Treats the case as a module directory.
class CaseFolder {
 public:
  CaseFolder(const std::string& name, const json::value& verdict) {
    tfpp_test::Files files;
    const json::value* as = verdict.as_object().if_contains("as");
    files[as == nullptr ? "main.tf.json" : std::string(as->as_string())] =
        tfpp_test::read_file(cases_folder / (name + ".tf.json"));
    if (const json::value* more = verdict.as_object().if_contains("files")) {
      for (const auto& [path, text] : more->as_object())
        files[std::string(path)] = std::string(text.as_string());
    }
    directory_.write(files);
  }
  [[nodiscard]] Findings check(Target program) const {
    // The provider with which the cases were recorded.
    static const Schemas stub = *load_schemas(TFPP_TESTS "/unit/features/schemas/stub.json");
    const CheckOptions options{.target = program, .schemas = &stub};
    const LoadedDirectory loaded =
        load_directory(directory_.path().string(), {.target = options.target});
    return found(tfpp::check(loaded, options), directory_.path());
  }

 private:
  tfpp_test::ScratchDirectory directory_;
};

void compare_with(std::string_view title, Target program, std::string_view file,
                  std::span<const tfpp_test::KnownCase> known) {
  const json::value verdicts =
      json::parse(tfpp_test::read_file(cases_folder / file), {}, {.max_depth = 100});
  std::size_t judged = 0;
  std::size_t agreed = 0;
  std::size_t same_verdicts = 0;
  std::size_t plan_errors = 0;
  std::size_t excused = 0;
  for (const auto& [key, verdict] : verdicts.as_object()) {
    const std::string name(key);
    const std::string_view number = std::string_view(name).substr(0, 3);
    BOOST_TEST_CONTEXT(name) {
      const Findings terraform = recorded(verdict.at("diagnostics"));
      const Findings own = CaseFolder(name, verdict).check(program);
      if (std::ranges::count(needs_provider, number) != 0) {
        BOOST_TEST(!terraform.empty(), "the case needs no excuse");
        BOOST_TEST((own.empty() || agree(own, terraform)), "a false alarm: " << own);
        continue;
      }
      ++judged;
      // `check` may report an error that `terraform validate` misses, if `terraform plan` has it.
      const json::value* plan = verdict.as_object().if_contains("plan");
      const Findings planned = plan == nullptr ? Findings() : recorded(*plan);
      const bool is_confirmed = !terraform.empty() || !planned.empty();
      BOOST_TEST((own.empty() || is_confirmed), "a false alarm: " << own);
      if (own.empty() ? terraform.empty() : is_confirmed) ++same_verdicts;
      const bool is_plan_error = terraform.empty() && agree(own, planned);
      if (is_plan_error) ++plan_errors;
      const bool is_same =
          is_plan_error || (terraform.empty() ? own.empty() : agree(own, terraform));
      if (is_same) ++agreed;
      const bool is_excused = std::ranges::count(known, number, &tfpp_test::KnownCase::number) != 0;
      if (is_excused) ++excused;
      BOOST_TEST(is_same != is_excused, (is_same ? "the case needs no excuse; found " : "found ")
                                            << own << "; " << title << " finds " << terraform);
    }
  }
  BOOST_TEST(judged + std::size(needs_provider) == 594U);
  BOOST_TEST(excused == known.size());
  BOOST_TEST(100 * same_verdicts >= 99 * judged);
  if (std::getenv("TFPP_SHOW_AGREEMENT") != nullptr) {
    std::cout << "check agrees with " << title << " on the verdict in " << same_verdicts << " of "
              << judged << " cases, and also on summary and line in " << agreed << " ("
              << agreed - plan_errors << " with validate, " << plan_errors << " with plan only)\n";
  }
}

BOOST_AUTO_TEST_SUITE(check_cases)

BOOST_AUTO_TEST_CASE(agree_with_terraform_on_summaries_and_lines) {
  compare_with("Terraform 1.11", tfpp_test::terraform_1_11, "verdicts.json",
               tfpp_test::known_cases_of_check);
}

BOOST_AUTO_TEST_CASE(agree_with_terraform_1_15) {
  compare_with("Terraform 1.15", tfpp_test::terraform_1_15, "verdicts/terraform-1.15.json",
               tfpp_test::known_cases_of_terraform_1_15);
}

BOOST_AUTO_TEST_CASE(agree_with_opentofu_1_11) {
  compare_with("OpenTofu 1.11", tfpp_test::opentofu_1_11, "verdicts/opentofu-1.11.json",
               tfpp_test::known_cases_of_opentofu_1_11);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_cases_tests
