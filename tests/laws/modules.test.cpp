// SPDX-License-Identifier: BSL-1.0
// Law E1: `check`, the offline plan and the search for moves agree on which instances exist and
// what a name means, whatever the spacing.
// Law E2: Terraform accepts an offline plan without diagnostics, and refuses a failed one.
// Terraform plans random trees of modules, half of them with one mistake. A round has 10 trees.
#include "random_tree.hpp"
#include "support/hostile_text.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/check.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/terraform.hpp>

#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/replace.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <set>
#include <sstream>
#include <string>
#include <utility>

namespace laws_modules_tests {

using namespace tfpp;
using tfpp_test::TerraformJudge;
using Names = std::set<std::string>;

constexpr std::size_t trees_per_round = 10;

/// Writes `module . m [0] . o` for `module.m[0].o`.
Tree oddly_spaced(Tree tree) {
  for (auto& [path, text] : tree.files) {
    if (!path.ends_with(".tf")) continue;
    bool is_quoted = false;
    for (const char c : std::exchange(text, {})) {
      if (c == '"') is_quoted = !is_quoted;
      if (!is_quoted && (c == '.' || c == '[')) text += ' ';
      text += c;
      if (!is_quoted && c == '.') text += ' ';
    }
  }
  return tree;
}

/// Returns the directory of the root module.
std::filesystem::path save(const Tree& tree, const tfpp_test::ScratchDirectory& directory) {
  directory.write(tree.files);
  for (const auto& [link, target] : tree.links)
    std::filesystem::create_directory_symlink(target, directory.path() / link);
  return directory.path() / "root";
}

Plan ask_terraform(const Tree& tree) {
  const tfpp_test::ScratchDirectory directory;
  const std::filesystem::path root = save(tree, directory);
  const TerraformProgram program(TerraformJudge::program());
  const RunOptions run = tfpp_test::without_settings();
  const CommandOutput installed = program.run({"get", "-no-color"}, root, run);
  if (installed.status == 0) return WorkingDirectory(program, root).plan({.run = run});
  Plan refusal;
  refusal.diagnostics.add(Diagnostic{.summary = boost::replace_all_copy(installed.err, "\n", " ")});
  return refusal;
}

/// Returns the module and the alias of each resource's provider, which only a state tells exactly.
Names providers_in_state(const Tree& tree) {
  const tfpp_test::ScratchDirectory directory;
  const std::filesystem::path root = save(tree, directory);
  const TerraformProgram program(TerraformJudge::program());
  BOOST_TEST_REQUIRE(program.run({"get"}, root, tfpp_test::without_settings()).status == 0);
  BOOST_TEST_REQUIRE(
      program.run({"apply", "-auto-approve"}, root, tfpp_test::without_settings()).status == 0);
  Diagnostics problems;
  const JsonValue state = detail::parse_json_object(
      tfpp_test::read_file(root / "terraform.tfstate"), "state", problems);
  Names out;
  for (const ValueReader resource : state["resources"]) {
    // OpenTofu records an instance of a provider with each object.
    std::string provider =
        (resource["provider"] ? resource : resource["instances"][0])["provider"].as_string();
    boost::replace_all(provider, R"(provider["terraform.io/builtin/terraform"])", "terraform");
    out.insert(resource["name"].as_string() + ": " + provider.substr(0, provider.find('[')));
  }
  return out;
}

struct Answers {
  Diagnostics checked;
  Plan plan;
  /// What happens if the whole configuration is deleted.
  MoveSuggestions deletion;
};

Answers ask_tfpp(const Tree& tree) {
  const tfpp_test::ScratchDirectory directory;
  const Target target = TerraformJudge::target();
  const LoadedDirectory root = load_directory(save(tree, directory), {.target = target});
  Mocks mocks;
  if (tree.has_data_source)
    mocks.data("terraform_remote_state", {{"outputs", Object{{"keys", List{"a", "b"}}}}});
  return {.checked = check(root, {.target = target}),
          .plan = plan_offline(root, {.target = target, .mocks = mocks}),
          .deletion = suggest_moves(root, Document(), target)};
}

bool is_clean(const Plan& plan) { return plan.ok && plan.diagnostics.empty(); }

Names instances_in(const Plan& plan) {
  Names out;
  for (const ResourceChange& change : plan.changes)
    if (!change.is_data) out.insert(change.address);
  return out;
}

Names lost_in(const MoveSuggestions& moves) {
  Names out;
  for (const MoveWarning& object : moves.lost) out.insert(object.address);
  return out;
}

Names summaries_of(const Diagnostics& diagnostics) {
  Names out;
  for (const Diagnostic& one : diagnostics) out.insert(one.summary);
  return out;
}

/// Whether every part of `own` that `unknown` does not mark is known and equal in `real`.
bool agrees(const ValueReader& own, const ValueReader& unknown, const ValueReader& real) {
  if (unknown.kind() == ValueKind::boolean && unknown.as_bool()) return true;
  if (!real || own.kind() != real.kind()) return false;
  if (own.is_object()) {
    const auto is_same = [&](const ObjectMember& member) {
      return agrees(own[member.name], unknown[member.name], real[member.name]);
    };
    return std::ranges::all_of(own.members(), is_same) &&
           std::ranges::all_of(real.members(), is_same);
  }
  if (!own.is_list()) return own.json() == real.json();
  for (std::size_t i = 0; i < own.size(); ++i)
    if (!agrees(own[i], unknown[i], real[i])) return false;
  return own.size() == real.size();
}

/// Holds tfpp's answers about one tree against Terraform's plan.
class Trial {
 public:
  explicit Trial(Tree tree)
      : tree_(std::move(tree)), real_(ask_terraform(tree_)), own_(ask_tfpp(tree_)) {
    judge_generator();
    judge_plan();
    judge_check();
    judge_moves();
    judge_spacing();
  }

  bool has_passed() const { return faults_.empty(); }
  const Plan& offline_plan() const { return own_.plan; }

  std::string report() const {
    std::ostringstream out;
    out << "mistake: " << (tree_.mistake ? tree_.mistake->name : "none")
        << (tree_.is_mistake_dormant ? ", in a module without instances\n" : "\n") << faults_;
    const auto print = [&](const char* who, const Diagnostics& diagnostics) {
      out << "  " << who << (diagnostics.has_errors() ? " refuses: " : " accepts: ")
          << boost::join(summaries_of(diagnostics), "; ") << '\n';
    };
    print("Terraform", real_.diagnostics);
    print("plan_offline", own_.plan.diagnostics);
    print("check", own_.checked);
    for (const auto& [link, target] : tree_.links)
      out << "    " << link << " -> " << target << '\n';
    for (const auto& [path, text] : tree_.files)
      out << "    " << path << ": " << boost::replace_all_copy(text, "\n", "; ") << '\n';
    return out.str();
  }

 private:
  void expect(bool holds, const std::string& fault) {
    if (!holds) faults_ += "  " + fault + '\n';
  }

  void expect_same(const Names& found, const Names& expected, const std::string& fault) {
    std::string difference;
    for (const std::string& name : found)
      if (!expected.contains(name)) difference += " +" + name;
    for (const std::string& name : expected)
      if (!found.contains(name)) difference += " -" + name;
    expect(difference.empty(), fault + ':' + difference);
  }

  /// A part that is broken by accident would make everyone agree on a refusal.
  void judge_generator() {
    // The generator does not know that a data source also waits for the calls around it.
    const Names refusal = summaries_of(real_.diagnostics);
    const bool may_wait = tree_.has_data_source && (refusal == Names{"Invalid count argument"} ||
                                                    refusal == Names{"Invalid for_each argument"});
    if (!tree_.is_mistake_dormant && !may_wait)
      expect(real_.ok == (tree_.mistake == nullptr), "the generator intended another verdict");
  }

  void judge_plan() {
    if (!own_.plan.ok) expect(!real_.ok, "E2: the plan fails, but Terraform accepts");
    if (!is_clean(own_.plan)) return;
    expect(real_.ok, "E2: the plan is clean, but Terraform refuses");
    if (!real_.ok) return;
    expect_same(instances_in(own_.plan), instances_in(real_), "E2: other instances");
    expect(own_.plan.outputs.size() == real_.outputs.size(), "E2: other outputs");
    for (const OutputChange& real : real_.outputs) {
      const auto own = std::ranges::find(own_.plan.outputs, real.name, &OutputChange::name);
      std::ostringstream fault;
      fault << "E2: another value: Terraform has " << real.name << " = " << real.after;
      const bool exists = own != own_.plan.outputs.end();
      if (exists) fault << ", not " << own->after;
      expect(exists && agrees(own->after, own->after_unknown, real.after), fault.str());
    }
  }

  void judge_check() {
    if (real_.ok)
      expect(!own_.checked.has_errors(), "E1: check fails, but Terraform accepts");
    else if (tree_.mistake && tree_.mistake->is_structural && tree_.needs == Knowledge::constants)
      expect(own_.checked.has_errors(), "E1: check misses the mistake");
  }

  void judge_moves() {
    if (!real_.ok) return;
    // The search refuses a variable file with a reference, even if a later file replaces the value.
    if (summaries_of(own_.deletion.diagnostics) == Names{"Variables not allowed"}) return;
    Names lost = lost_in(own_.deletion);
    Names planned = instances_in(real_);
    if (tree_.needs == Knowledge::attributes) {
      // The search for moves knows no attributes, so it may name a block without its keys.
      for (const std::string& address : lost_in(own_.deletion)) {
        if (planned.contains(address) || !address.contains("[*]")) continue;
        lost.erase(address);
        std::erase_if(planned, [&](const std::string& one) {
          return !lost.contains(one) && without_keys(one) == without_keys(address);
        });
      }
    }
    expect_same(lost, planned, "E1: suggest_moves loses other instances");
  }

  void judge_spacing() {
    const Answers spaced = ask_tfpp(oddly_spaced(tree_));
    const std::string fault = "E1: spacing changes ";
    expect(spaced.checked.has_errors() == own_.checked.has_errors(), fault + "check's verdict");
    expect(spaced.plan.ok == own_.plan.ok && is_clean(spaced.plan) == is_clean(own_.plan),
           fault + "the plan's verdict");
    expect_same(instances_in(spaced.plan), instances_in(own_.plan), fault + "the instances");
    expect_same(lost_in(spaced.deletion), lost_in(own_.deletion), fault + "what is lost");
  }

  static std::string without_keys(std::string address) {
    for (auto open = address.find('['); open != std::string::npos; open = address.find('['))
      address.erase(open, address.find(']', open) + 1 - open);
    return address;
  }

  Tree tree_;
  Plan real_;
  Answers own_;
  std::string faults_;
};

BOOST_AUTO_TEST_SUITE(laws_modules, *tfpp_test::needs_terraform())

BOOST_AUTO_TEST_CASE(check_plans_and_moves_agree_with_terraform, *tfpp_test::random_test()) {
  tfpp_test::Random random(4101);
  const std::size_t trees = trees_per_round * tfpp_test::test_rounds();
  std::size_t accepted = 0;
  std::size_t refused = 0;
  Mistakes mistakes;
  for (std::size_t i = 0; i < trees; ++i) {
    const Part* mistake = i % 2 == 0 ? nullptr : mistakes.draw(random);
    const Trial trial(RandomTree::make(random, mistake));
    BOOST_TEST(trial.has_passed(),
               "seed " << tfpp_test::test_seed() << ", tree " << i << ", " << trial.report());
    if (is_clean(trial.offline_plan()))
      ++accepted;
    else if (!trial.offline_plan().ok)
      ++refused;
    else
      BOOST_TEST_MESSAGE("only warnings for tree " << i << ", " << trial.report());
  }
  const std::size_t warned = trees - accepted - refused;
  BOOST_TEST_MESSAGE(accepted << " offline plans are accepted, " << refused << " are refused, and "
                              << warned << " have only warnings");
  BOOST_TEST(accepted > 0U);
  BOOST_TEST(refused > 0U);
  // E2 says nothing about a plan with warnings. The constant allows for chance in a short run.
  BOOST_TEST(warned <= 2 + trees / 50);
}

BOOST_AUTO_TEST_CASE(each_object_has_the_provider_that_terraform_gives_it,
                     *tfpp_test::random_test()) {
  tfpp_test::Random random(4102);
  for (const Part& part : parts) {
    if (!part.name.contains("provider") || !fits_judge(part)) continue;
    for (std::size_t i = 0; i < trees_per_round * tfpp_test::test_rounds(); ++i) {
      const Tree tree = RandomTree::of(random, part, /*is_wrong=*/i % 5 == 0);
      const Trial trial(tree);
      BOOST_TEST(trial.has_passed(), trial.report());
      if (tree.mistake != nullptr) continue;
      Names own;
      for (const ResourceChange& change : trial.offline_plan().changes)
        own.insert(change.name + ": " +
                   boost::replace_all_copy(change.provider, "own", "terraform"));
      BOOST_TEST_INFO(trial.report());
      BOOST_TEST(boost::join(own, ", ") == boost::join(providers_in_state(tree), ", "));
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_modules_tests
