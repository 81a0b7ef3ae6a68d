// SPDX-License-Identifier: BSL-1.0
// Mutates the recorded cases at random. `check` must reject exactly the configurations that
// `terraform validate` rejects, except for the known differences. Where those say that every plan
// fails, a plan is run. Set TFPP_TEST_ROUNDS=50 to test fifty times as many.
#include "support/mutated_case.hpp"
#include "support/terraform.hpp"
#include "terraform/known_differences.hpp"
#include <tfpp/check.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <array>
#include <cstddef>
#include <exception>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mutations_tests {

using namespace tfpp_test;

constexpr const char* stub_path = TFPP_TESTS "/unit/features/schemas/stub.json";

/// Splits a path into its keys.
std::vector<std::string_view> keys_of(std::string_view path) {
  std::vector<std::string_view> out;
  while (!path.empty()) {
    const std::size_t end = std::min(path.find('\n'), path.size());
    out.push_back(path.substr(0, end));
    path.remove_prefix(std::min(end + 1, path.size()));
  }
  return out;
}

bool is_any_of(std::string_view text, std::initializer_list<std::string_view> texts) {
  return std::ranges::find(texts, text) != texts.end();
}

/// Returns whether an error depends on which plugins and modules are installed.
bool is_out_of_scope(const Complaint& said) {
  return is_any_of(said.summary,
                   {"Missing required provider", "Missing required provisioner plugin",
                    "Module not installed", "Failed to load plugin schemas",
                    "Inconsistent dependency lock file", "Unreadable module directory",
                    "Failed to read module directory", "Backend initialization required"});
}

/// The result of comparing tfpp with Terraform on one configuration.
struct Judged {
  enum class Result { same, undecided, false_alarm, missed, exception };
  Result result = Result::same;
  /// tfpp's rule or Terraform's summary, depending on which of them rejects the configuration.
  std::string what{};
  std::string detail{};
  std::string file{};
  /// The keys from the root to the error, separated by dots.
  std::string path{};
  /// The line at which Terraform reports an error that tfpp missed.
  std::string line{};
  bool is_in_empty_dynamic = false;
  /// What a plan says about a configuration that only tfpp rejects.
  enum class Plan { not_run, succeeds, same_error, other_error };
  Plan plan = Plan::not_run;

  [[nodiscard]] bool differs() const { return result > Result::undecided; }
  [[nodiscard]] std::string name() const {
    constexpr std::array<std::string_view, 5> words{"same", "undecided", "false alarm", "missed",
                                                    "exception"};
    return std::string(words[static_cast<std::size_t>(result)]) + ": " + what;
  }
};

Files files_of(const RecordedCase& one, const PrintedTree& printed) {
  Files files = one.more;
  files["main.tf.json"] = printed.text;
  return files;
}

/// Returns whether the configuration calls local modules and none that need the network.
bool needs_modules(const JsonTree& root) {
  bool any = false;
  std::vector<const JsonTree*> values;
  append_values(root, values);
  for (const JsonTree* value : values) {
    for (std::size_t i = 0; i < value->keys.size(); ++i) {
      if (value->keys[i] != "source" || !value->children[i].is_text()) continue;
      const std::string source = value->children[i].as_text();
      if (!source.starts_with("./") && !source.starts_with("../")) {
        // Anything without a colon may be a provider source.
        if (source.find("::") != std::string::npos || source.find(':') != std::string::npos)
          return false;
        continue;
      }
      any = true;
    }
  }
  return any;
}

std::string path_at(const PrintedTree& printed, const tfpp::SourceRange& range) {
  if (!range.file.ends_with("main.tf.json")) return {};
  std::string out;
  for (const std::string_view key : keys_of(printed.path_at(range.start.line)))
    out += (out.empty() ? "" : ".") + std::string(key);
  return out;
}

/// Returns the schemas of the provider with which the cases were recorded.
const tfpp::Schemas& stub() {
  static const tfpp::Schemas schemas = *tfpp::load_schemas(stub_path);
  return schemas;
}

Judged::Plan plan_for(const Files& files, const Judged& judged) {
  // A plan would contact the backend.
  if (files.at("main.tf.json").find("terraform_remote_state") != std::string::npos)
    return Judged::Plan::not_run;
  const Verdict verdict = TerraformJudge::get_and_plan(files);
  if (verdict.valid) return Judged::Plan::succeeds;
  const bool is_same = std::ranges::any_of(verdict.diagnostics, [&](const Complaint& said) {
    return judged.detail.starts_with(said.summary + ": ");
  });
  return is_same ? Judged::Plan::same_error : Judged::Plan::other_error;
}

Judged judge(const RecordedCase& one, bool has_stub) {
  const PrintedTree printed = print(one.root);
  const Files files = files_of(one, printed);
  const ScratchDirectory directory;
  directory.write(files);
  Judged out;
  bool rejects = false;
  try {
    const tfpp::Target target = tfpp_test::TerraformJudge::target();
    for (const tfpp::Diagnostic& each :
         tfpp::check(tfpp::load_directory(directory.path().string(), {.target = target}),
                     {.target = target, .schemas = has_stub ? &stub() : nullptr})) {
      if (each.severity != tfpp::Severity::error) continue;
      if (!rejects) {
        out.what = each.rule;
        out.detail = each.summary + ": " + each.detail;
        out.file = each.range.file;
        out.path = path_at(printed, each.range);
        out.is_in_empty_dynamic = out.path.find(".content") != std::string::npos &&
                                  (printed.text.find(R"("for_each": [])") != std::string::npos ||
                                   printed.text.find(R"("for_each": {})") != std::string::npos);
      }
      rejects = true;
    }
  } catch (const std::exception& error) {
    return {Judged::Result::exception, error.what(), {}, {}, {}};
  }
  Verdict verdict;
  try {
    verdict = has_stub                  ? ReplayJudge(stub_path).validate(files)
              : needs_modules(one.root) ? TerraformJudge::get_and_validate(files)
                                        : TerraformJudge::validate(files);
  } catch (const std::runtime_error& error) {
    // A crash is no verdict. A null backend in terraform_remote_state causes one.
    if (std::string_view(error.what()).find("TERRAFORM CRASH") == std::string_view::npos) throw;
  }
  const Complaint* first = nullptr;
  for (const Complaint& said : verdict.diagnostics) {
    if (said.severity == "error" && !is_out_of_scope(said) && first == nullptr) first = &said;
  }

  if (verdict.valid) {
    if (!rejects) return out;
    out.result = Judged::Result::false_alarm;
    if (!has_stub) out.plan = plan_for(files, out);
    // A variable's value can cause an error in its validation, which is in another file.
    for (const auto& [path, content] : one.more) {
      if (!path.ends_with(".tfvars.json")) continue;
      RecordedCase without = one;
      without.more.erase(path);
      if (!judge(without, has_stub).differs()) out.file = path;
    }
  } else if (first == nullptr) {
    out.result = Judged::Result::undecided;
  } else if (!rejects) {
    const std::string text = files.contains(first->filename) ? files.at(first->filename) : "";
    const std::size_t begin = text.rfind('\n', first->offset) + 1;
    return {Judged::Result::missed,
            first->summary,
            first->detail,
            first->filename,
            {},
            text.substr(begin, text.find('\n', begin) - begin)};
  }
  return out;
}

bool is_known(const Judged& judged) {
  const bool missed = judged.result == Judged::Result::missed;
  return std::ranges::any_of(known_verdicts, [&](const KnownVerdict& each) {
    if (each.is_in_empty_dynamic) return judged.is_in_empty_dynamic;
    if (missed != (!each.summary.empty() || !each.subject.empty())) return false;
    if (missed)
      return judged.what.find(each.summary) != std::string::npos &&
             judged.line.find(each.subject) != std::string::npos;
    if (judged.plan == Judged::Plan::succeeds && each.fails_every_plan) return false;
    return (each.rule.empty() || each.rule == judged.what) && judged.file.ends_with(each.file) &&
           judged.path.starts_with(each.path);
  });
}

/// Reduces a case to the smallest input that shows the same difference.
RecordedCase smallest(RecordedCase one, const Judged& judged, bool has_stub) {
  for (const auto& [path, content] : Files(one.more)) {
    RecordedCase fewer = one;
    fewer.more.erase(path);
    if (judge(fewer, has_stub).name() == judged.name()) one = fewer;
  }
  one.root = reduced(one.root, [&](const JsonTree& candidate) {
    RecordedCase smaller = one;
    smaller.root = candidate;
    return judge(smaller, has_stub).name() == judged.name();
  });
  return one;
}

std::string explain(const RecordedCase& one, const Judged& judged, bool has_stub) {
  std::string out = "TFPP_TEST_SEED=" + std::to_string(test_seed()) + ' ' + judged.name() + " (" +
                    judged.detail + ") at " + judged.path + ", of " + one.name + '\n';
  const RecordedCase small = smallest(one, judged, has_stub);
  for (const auto& [path, content] : small.more) out += path + ": " + content + '\n';
  return out + print(small.root).text;
}

void compare_mutants(const std::vector<RecordedCase>& cases, std::size_t count, bool has_stub) {
  Random random(71);
  CaseMutator mutator(random, cases);
  std::size_t decided = 0;
  std::size_t confirmed = 0;
  std::size_t known = 0;
  std::size_t differing = 0;
  std::map<std::string, std::size_t> kinds;
  for (std::size_t round = 0; round < count; ++round) {
    const RecordedCase one = mutator.next();
    const Judged judged = judge(one, has_stub);
    if (judged.result != Judged::Result::undecided) ++decided;
    if (!judged.differs()) continue;
    if (is_known(judged)) {
      const bool is_confirmed = judged.plan == Judged::Plan::same_error;
      ++(is_confirmed ? confirmed : known);
      ++kinds[(is_confirmed ? "confirmed by a plan: " + judged.what : "known " + judged.name())];
      continue;
    }
    ++differing;
    // Two examples of each kind are enough for debugging.
    if (++kinds[judged.name()] <= 2) BOOST_ERROR(explain(one, judged, has_stub));
  }
  for (const auto& [kind, times] : kinds) BOOST_TEST_MESSAGE(times << " times " << kind);
  BOOST_TEST_MESSAGE(decided << " verdicts, " << confirmed << " errors that only a plan confirms, "
                             << known << " other known differences, " << differing
                             << " unknown differences");
  BOOST_TEST(decided > count / 2);
}

BOOST_AUTO_TEST_SUITE(terraform_mutations, *needs_terraform())

BOOST_AUTO_TEST_CASE(check_agrees_with_terraform_on_mutated_cases, *tfpp_test::random_test()) {
  compare_mutants(recorded_cases(), 200 * test_rounds(), /*has_stub=*/false);
}

BOOST_AUTO_TEST_CASE(check_agrees_on_mutated_cases_that_use_a_provider,
                     *tfpp_test::random_test() * needs_recorded_schemas()) {
  std::vector<RecordedCase> cases = recorded_cases();
  // A recorded provider cannot run functions.
  std::erase_if(cases, [](const RecordedCase& one) {
    const std::string text = print(one.root).text;
    return text.find("stub_") == std::string::npos ||
           text.find("provider::") != std::string::npos || needs_modules(one.root);
  });
  compare_mutants(cases, 10 * test_rounds(), /*has_stub=*/true);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace mutations_tests
