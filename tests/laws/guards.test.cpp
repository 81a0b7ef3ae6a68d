// SPDX-License-Identifier: BSL-1.0
// A guard that passes is a proof. Random guards run on six forms of a random configuration, and a
// plain evaluator judges them on Terraform's plan:
//
//     G1  A guard that the plan violates, or leaves open, passes on no subject.
//     G2  No guard passes on one subject and certainly fails on another.
//     G3  A guard with a slip passes on no subject that has schemas.
//     G4  A right guard passes on every subject that knows its values.
//
// guard_doubts.hpp has the exceptions. TFPP_TEST_ROUNDS multiplies the number of configurations.
#include "guard.hpp"
#include "guard_doubts.hpp"
#include "guard_judge.hpp"
#include "guard_slips.hpp"
#include "guard_subjects.hpp"
#include "random_configuration.hpp"
#include "random_guard.hpp"
#include "schema_shape.hpp"
#include "support/hostile_text.hpp"
#include "support/terraform.hpp"
#include <tfpp/schema.hpp>

#include <boost/json/parse.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace laws_guards_tests {

/// The counts of one run, and the wrong verdicts by law and category.
struct Tally {
  std::size_t violated = 0;
  std::size_t right = 0;
  std::map<std::string_view, std::size_t> covered{};
  std::map<std::string, std::map<std::string, std::size_t>> wrong{};
  std::map<std::string, std::size_t> shown{};

  void cover(const Test& test) {
    ++covered[test_names[static_cast<std::size_t>(test.kind)]];
    for (const Test& part : test.parts) cover(part);
  }
};

/// Judges guards on one configuration.
class Trial {
 public:
  Trial(const std::vector<Shape>& types, const tfpp::Schemas& schemas,
        const Configuration& configuration, const json::value& plan, Tally& tally)
      : types_(types),
        resources_(configuration.resources),
        instances_(instances_of(plan, types)),
        subjects_(configuration.files, schemas, plan),
        tally_(tally) {}

  /// Tries `count` guards that the plan violates, as many right ones, and those that turn up
  /// between.
  void run(Random& random, std::size_t count) {
    RandomGuard guards(random);
    RandomSlip slips(random, types_, resources_);
    const std::size_t violated = tally_.violated + count;
    const std::size_t right = tally_.right + count;
    for (std::size_t left = 20 * count; left > 0; --left) {
      const Instance& instance = random.pick(instances_);
      drawn_for_ = &*std::ranges::find(resources_, instance.name, &WrittenResource::name);
      const Guard guard = guards.about(instance, drawn_for_->is_in_module);
      if (!has_one_meaning(guard) || has_constant_part(guard)) continue;
      const Truth holds = Judge::of(guard, instances_);
      if (holds == Truth::no ? tally_.violated >= violated : tally_.right >= right) continue;
      const Doubts doubts(guard, resources_);
      judge(guard, holds, doubts);
      if (holds == Truth::no && !doubts.has(Doubt::unspecified)) judge(slips.in(guard), doubts);
      if (holds == Truth::no && !doubts.has(Doubt::unspecified))
        judge_with_wrong_key(guard, doubts, random);
      if (tally_.violated >= violated && tally_.right >= right) return;
    }
  }

 private:
  /// A wildcard can select a type in which the same name has another kind of value, or is
  /// read-only.
  bool has_one_meaning(const Guard& guard) const {
    if (!guard.type.ends_with('*')) return true;
    for (const WrittenResource& resource : resources_) {
      if (!guard.can_select(resource.type->name)) continue;
      for (const Test& test : guard.expectations)
        if (fit_of(test, *resource.type) >= Fit::wrong_kind) return false;
    }
    return true;
  }

  void judge(const Guard& guard, Truth holds, const Doubts& doubts) {
    const std::vector<testing::Expectation> expected = expectations_of(guard);
    const bool is_specified = !doubts.has(Doubt::unspecified);
    std::size_t passes_on = subject_count;
    std::size_t fails_on = subject_count;
    bool is_known = false;
    for (std::size_t subject = 0; subject < subject_count; ++subject) {
      if (doubts.may_err(subject)) continue;
      const testing::Verdict verdict = subjects_.run(subject, guard, expected);
      if (!verdict.undecided()) (verdict ? passes_on : fails_on) = subject;
      if (!is_specified) continue;
      // Without a plan's schemas, nothing shows that the provider will compute a value.
      const bool sees_doubt = subject > 2 || !doubts.has(Doubt::computed_value);
      if (verdict.passed() && holds == Truth::no)
        report("G1: a violated guard passes", doubts.category(), guard, subject);
      if (verdict.passed() && holds == Truth::unknown && sees_doubt)
        report("G1: a guard passes without proof", doubts.category(), guard, subject);
      if (holds != Truth::yes || !doubts.must_decide(subject)) continue;
      is_known = true;
      ++tally_.covered[subject_names[subject]];
      if (!verdict.passed())
        report("G4: a right guard does not pass", doubts.category(), guard, subject);
    }
    if (passes_on != subject_count && fails_on != subject_count)
      report("G2: a guard fails that passes on another subject",
             doubts.category() + "; passes on " + std::string(subject_names[passes_on]), guard,
             fails_on);
    if (is_known) ++tally_.right;
    if (is_specified && holds == Truth::no) ++tally_.violated;
    for (const Test& test : guard.expectations) tally_.cover(test);
    for (std::size_t i = 0; i < std::size(doubt_rows); ++i)
      if (doubts.has(static_cast<Doubt>(i))) ++tally_.covered[doubt_rows[i].name];
  }

  void judge(const Slipped& slipped, const Doubts& doubts) {
    const std::string_view name = slip_names[static_cast<std::size_t>(slipped.slip)];
    const std::vector<testing::Expectation> expected = expectations_of(slipped.guard);
    ++tally_.covered[name];
    for (std::size_t subject = 0; subject < subject_count; ++subject) {
      // A missing module needs no schemas. In a document, it is no slip at all.
      if (slipped.slip == Slip::missing_module ? is_document(subject) || doubts.may_err(subject)
                                               : !has_schemas(subject))
        continue;
      if (subjects_.run(subject, slipped.guard, expected).passed())
        report("G3: a guard with a slip passes", std::string(name), slipped.guard, subject);
    }
  }

  /// A subject that knows the values notices this slip even without schemas.
  void judge_with_wrong_key(Guard guard, const Doubts& doubts, Random& random) {
    if (!misspell_key(guard.expectations.back(), random)) return;
    ++tally_.covered["misspelled key"];
    const std::vector<testing::Expectation> expected = expectations_of(guard);
    for (std::size_t subject = 0; subject < subject_count; ++subject) {
      if (doubts.must_decide(subject) && subjects_.run(subject, guard, expected).passed())
        report("G3: a guard with a slip passes", "misspelled key", guard, subject);
    }
  }

  /// Counts a wrong verdict. Shows the first of each category, and at most ten for each law.
  void report(const std::string& law, const std::string& category, const Guard& guard,
              std::size_t subject) {
    const std::string where = category + " (" + std::string(subject_names[subject]) + ')';
    if (++tally_.wrong[law][where] > 1 || ++tally_.shown[law] > 10) return;
    const testing::Verdict verdict = subjects_.run(subject, guard, expectations_of(guard));
    BOOST_ERROR(law << ": " << where << "\nguard: " << text_of(guard) << "\nverdict: " << verdict
                    << "\ndrawn for:\n"
                    << drawn_for_->source);
  }

  const std::vector<Shape>& types_;
  const std::vector<WrittenResource>& resources_;
  std::vector<Instance> instances_;
  Subjects subjects_;
  Tally& tally_;
  const WrittenResource* drawn_for_ = nullptr;
};

struct Provider {
  const char* schemas;
  /// Types with JSON text, sets of blocks and converted ports, which every configuration has.
  std::vector<std::string_view> favorites;
};

/// Adds random types in pairs. Neighbors often share a prefix, so a wildcard selects both.
std::vector<const Shape*> choose_types(Random& random, const std::vector<Shape>& types,
                                       const Provider& provider) {
  std::vector<const Shape*> out;
  for (const Shape& type : types)
    if (std::ranges::count(provider.favorites, type.name) > 0) out.push_back(&type);
  while (out.size() < 12) {
    const auto first = random.between<std::size_t>(0, types.size() - 2);
    for (const Shape* type : {&types[first], &types[first + 1]})
      if (std::ranges::count(out, type) == 0) out.push_back(type);
  }
  return out;
}

tfpp_test::ReplayJudge::Plan terraform_plan(const Provider& provider, tfpp_test::Files files) {
  // This is what `terraform get` would write.
  files[".terraform/modules/modules.json"] =
      R"({"Modules": [{"Key": "", "Source": "", "Dir": "."},
                      {"Key": "inner", "Source": "./inner", "Dir": "inner"}]})";
  return tfpp_test::ReplayJudge(provider.schemas).plan(files);
}

void try_provider(Random& random, const Provider& provider, Tally& tally) {
  const std::string text = tfpp_test::read_file(
      std::filesystem::path(tfpp_test::environment_variable("TFPP_SCHEMAS")) / provider.schemas);
  json::parse_options deep;
  deep.max_depth = 200;
  const std::vector<Shape> types = resource_types(json::parse(text, {}, deep));
  const tfpp::Schemas schemas = *tfpp::parse_schemas(text);
  std::size_t refused = 0;
  for (std::size_t round = 0; round < tfpp_test::test_rounds() + refused; ++round) {
    const Configuration configuration =
        RandomConfiguration::of(random, choose_types(random, types, provider));
    const auto plan = terraform_plan(provider, configuration.files);
    if (plan.verdict.valid) {
      Trial(types, schemas, configuration, plan.planned, tally).run(random, 340);
    } else {
      // Terraform cannot convert some maps of nested attributes. That is rare, so draw again.
      BOOST_TEST_REQUIRE(++refused <= 1 + round / 4, plan.verdict);
    }
  }
}

BOOST_AUTO_TEST_SUITE(laws_guards)

BOOST_AUTO_TEST_CASE(a_guard_passes_exactly_if_terraforms_plan_proves_it,
                     *tfpp_test::needs_recorded_schemas() * tfpp_test::random_test()) {
  const Provider providers[] = {
      {"aws-v6-popular__assembled.json",
       {"aws_iam_policy", "aws_iam_role", "aws_instance", "aws_security_group"}},
      {"google-v6-popular__assembled.json", {"google_compute_firewall", "google_storage_bucket"}},
      {"awscc-v1-nested-subset__assembled.json", {"awscc_ec2_security_group", "awscc_iam_role"}}};
  Random random(3901);
  Tally tally;
  for (const Provider& provider : providers) try_provider(random, provider, tally);

  for (const auto& [law, categories] : tally.wrong) {
    std::string lines;
    std::size_t total = 0;
    for (const auto& [category, count] : categories) {
      lines += "\n  " + std::to_string(count) + ' ' + category;
      total += count;
    }
    BOOST_ERROR(law << ", " << total << " times:" << lines);
  }

  BOOST_TEST_MESSAGE(tally.violated << " violated guards, " << tally.right << " right guards");
  // Five rounds give 5,000 of each.
  BOOST_TEST(tally.violated >= 1000 * tfpp_test::test_rounds());
  BOOST_TEST(tally.right >= 1000 * tfpp_test::test_rounds());
  const auto expect_covered = [&](std::string_view name, std::size_t least) {
    BOOST_TEST_MESSAGE(name << ": " << tally.covered[name]);
    BOOST_TEST(tally.covered[name] >= least, "only " << tally.covered[name] << " of: " << name);
  };
  for (const std::string_view name : subject_names) expect_covered(name, 400);
  for (const std::string_view name : test_names) expect_covered(name, 1);
  for (const std::string_view name : slip_names) expect_covered(name, 1);
  expect_covered("misspelled key", 10);
  for (const DoubtRow& row : doubt_rows) expect_covered(row.name, 1);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_guards_tests
