// SPDX-License-Identifier: BSL-1.0
// Mutates the recorded cases at random. `check` must reject exactly the configurations that
// `terraform validate` rejects. Set TFPP_TEST_ROUNDS=50 to test fifty times as many.
#include "known_differences.hpp"
#include "support/mutated_case.hpp"
#include "support/terraform.hpp"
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

/// Returns whether a plugin's schema governs `path`, as it does for everything in a resource body
/// except the meta-arguments.
bool is_in_plugin_body(std::string_view path) {
  const auto keys = keys_of(path);
  if (keys.empty()) return false;
  const auto at = [&](std::size_t i) { return i < keys.size() ? keys[i] : std::string_view(); };
  if (is_any_of(at(0), {"resource", "data", "ephemeral", "check"})) {
    const std::size_t body = at(0) == "check" ? 5 : 3;
    if (at(0) == "check" && at(2) != "data") return false;
    if (at(0) == "resource" && at(body) == "provisioner")
      return at(body + 2) != "connection" && keys.size() >= body + 2;
    return !is_any_of(at(body), {"lifecycle", "count", "for_each", "depends_on", "provider"});
  }
  if (at(0) == "provider") return !is_any_of(at(2), {"alias", "version"});
  return at(0) == "terraform" && is_any_of(at(1), {"backend", "provider_meta"});
}

/// Returns whether an error depends on plugins, their schemas or installed modules.
bool is_out_of_scope(const Complaint& said, const PrintedTree& printed) {
  if (is_any_of(said.summary,
                {"Missing required provider", "Missing required provisioner plugin",
                 "Module not installed", "Invalid resource type", "Invalid data source",
                 "Failed to load plugin schemas", "Unknown provider function",
                 "Inconsistent dependency lock file", "Unreadable module directory",
                 "Invalid ephemeral resource", "Failed to read module directory"}))
    return true;
  // The built-in provider's attributes.
  if (said.summary == "Unsupported attribute" &&
      said.detail.find("exported attribute named") != std::string::npos)
    return true;
  const bool is_about_schema =
      is_any_of(
          said.summary,
          {"Unsupported argument", "Extraneous JSON object property", "Missing required argument",
           "Duplicate argument", "Incorrect attribute value type", "Unsupported block type",
           "Incorrect JSON value type", "Missing required block",
           "Invalid read-only attribute value", "Value for unconfigurable attribute",
           "Unset configuration attribute", "Invalid backend configuration",
           "Invalid default values", "Unsupported backend type",
           "Backend initialization required"}) ||
      said.summary.ends_with("attribute is read-only") ||
      said.detail.find("provider schema") != std::string::npos;
  return is_about_schema &&
         (said.filename != "main.tf.json" || is_in_plugin_body(printed.path_at(said.line)));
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

Judged judge(const RecordedCase& one) {
  const PrintedTree printed = print(one.root);
  const Files files = files_of(one, printed);
  const TemporaryDirectory directory;
  directory.write(files);
  Judged out;
  bool rejects = false;
  try {
    const tfpp::Target target{tfpp::Product::terraform, {1, 11}};
    for (const tfpp::Diagnostic& each :
         tfpp::check(tfpp::load_directory(directory.path().string(), {.target = target}),
                     {.target = target})) {
      if (each.severity != tfpp::Severity::error) continue;
      if (!rejects) {
        out.what = each.rule;
        out.detail = each.summary + ": " + each.detail;
        out.file = each.range.file;
        out.path = path_at(printed, each.range);
      }
      rejects = true;
    }
  } catch (const std::exception& error) {
    return {Judged::Result::exception, error.what(), {}, {}, {}};
  }
  const Verdict verdict = needs_modules(one.root) ? TerraformJudge::get_and_validate(files)
                                                  : TerraformJudge::validate(files);
  const Complaint* first = nullptr;
  for (const Complaint& said : verdict.diagnostics) {
    if (said.severity == "error" && !is_out_of_scope(said, printed) && first == nullptr)
      first = &said;
  }
  // tfpp cannot know what files in native syntax declare.
  const bool has_native_files =
      std::ranges::any_of(files, [](const auto& file) { return file.first.ends_with(".tf"); });
  if (verdict.valid) {
    if (rejects) out.result = Judged::Result::false_alarm;
  } else if (first == nullptr || (!rejects && has_native_files)) {
    out.result = Judged::Result::undecided;
  } else if (!rejects) {
    return {Judged::Result::missed, first->summary, first->detail, first->filename, {}};
  }
  return out;
}

bool is_known(const Judged& judged) {
  const bool missed = judged.result == Judged::Result::missed;
  return std::ranges::any_of(known_verdicts, [&](const KnownVerdict& each) {
    const std::string_view what = missed ? each.summary : each.rule;
    return missed == !each.summary.empty() && (what.empty() || what == judged.what) &&
           judged.file.ends_with(each.file) && judged.path.starts_with(each.path);
  });
}

/// Reduces a case to the smallest input that shows the same difference.
RecordedCase smallest(RecordedCase one, const Judged& judged) {
  for (const auto& [path, content] : Files(one.more)) {
    RecordedCase fewer = one;
    fewer.more.erase(path);
    if (judge(fewer).name() == judged.name()) one = fewer;
  }
  one.root = reduced(one.root, [&](const JsonTree& candidate) {
    RecordedCase smaller = one;
    smaller.root = candidate;
    return judge(smaller).name() == judged.name();
  });
  return one;
}

std::string explain(const RecordedCase& one, const Judged& judged) {
  std::string out = "TFPP_TEST_SEED=" + std::to_string(test_seed()) + ' ' + judged.name() + " (" +
                    judged.detail + ") at " + judged.path + ", of " + one.name + '\n';
  const RecordedCase small = smallest(one, judged);
  for (const auto& [path, content] : small.more) out += path + ": " + content + '\n';
  return out + print(small.root).text;
}

BOOST_AUTO_TEST_SUITE(terraform_mutations, *needs_terraform())

BOOST_AUTO_TEST_CASE(check_agrees_with_terraform_on_mutated_cases, *tfpp_test::random_test()) {
  Random random(71);
  const std::vector<RecordedCase> cases = recorded_cases();
  CaseMutator mutator(random, cases);
  std::size_t decided = 0;
  std::size_t differing = 0;
  std::map<std::string, std::size_t> kinds;
  for (std::size_t round = 0; round < 200 * test_rounds(); ++round) {
    const RecordedCase one = mutator.next();
    const Judged judged = judge(one);
    if (judged.result != Judged::Result::undecided) ++decided;
    if (!judged.differs() || is_known(judged)) continue;
    ++differing;
    // Two examples of each kind are enough for debugging.
    if (++kinds[judged.name()] <= 2) BOOST_ERROR(explain(one, judged));
  }
  for (const auto& [kind, count] : kinds) BOOST_TEST_MESSAGE(count << " times " << kind);
  BOOST_TEST_MESSAGE(decided << " verdicts, " << differing << " differ");
  BOOST_TEST(decided > 100 * test_rounds());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace mutations_tests
