// SPDX-License-Identifier: BSL-1.0
// Law S3 over whole histories. A team edits its program on several Git branches, answers the
// questions of each save, merges, and applies in two environments, of which `prod` lags behind.
// Terraform may destroy an object, or give it to another owner, only if the user accepted that.
//
// To repeat one history, set TFPP_TEST_HISTORY to its number, and keep TFPP_TEST_SEED.
#include "history_edits.hpp"
#include "history_environments.hpp"
#include "history_program.hpp"
#include "history_record.hpp"
#include "history_repository.hpp"
#include "history_sources.hpp"
#include "history_user.hpp"
#include "support/hostile_text.hpp"
#include "support/preconditions.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <filesystem>
#include <format>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace laws_histories_tests {

constexpr std::size_t histories_per_round = 16;
constexpr std::array branch_names{"main", "left", "right"};

class History {
 public:
  History(std::size_t number, Tally& tally)
      : random_(static_cast<std::uint32_t>(100000 + number)), record_{tally} {}

  const Record& play() {
    try {
      start();
      for (int left = random_.between(5, 8); left != 0; --left) take_step();
      finish();
    } catch (const std::exception& error) {
      record_.fail(error.what());
    }
    return record_;
  }

 private:
  void start() {
    save("main", "start", first_program(supply_), {});
    environments_.apply(Stage::prod, 0);
    if (supply_.one_in(4)) environments_.apply(Stage::dev, 0);
  }

  void take_step() {
    const std::string branch = random_.pick(branch_names);
    const std::string other = random_.pick(branch_names);
    if (!tips_.contains(branch)) {
      // The third branch is rare, so that edits often build on each other.
      if (tips_.size() == 2 && !supply_.one_in(3)) return edit("main");
      record_.note(std::format("branch {} from main", branch));
      repository_.create_branch(branch);
      tips_[branch] = tips_.at("main");
    }
    if (tips_.contains(other) && have_diverged(branch, other) && random_.flip())
      return merge(other, branch);
    edit(branch);
    if (supply_.one_in(8)) apply(Stage::dev, branch);
    if (supply_.one_in(25)) apply(Stage::prod, branch);
  }

  void finish() {
    for (const char* branch : branch_names) {
      if (!tips_.contains(branch) || record_.descends(tips_.at("main"), tips_.at(branch))) continue;
      if (have_diverged(branch, "main") && random_.flip()) merge("main", branch);
      merge(branch, "main");
    }
    for (const Stage stage : stages) environments_.apply(stage, tips_.at("main"));
  }

  [[nodiscard]] bool have_diverged(const std::string& one, const std::string& other) const {
    return !record_.descends(tips_.at(one), tips_.at(other)) &&
           !record_.descends(tips_.at(other), tips_.at(one));
  }

  void apply(Stage stage, const std::string& branch) {
    if (!environments_.can_apply(stage, tips_.at(branch))) return;
    if (!record_.descends(tips_.at("main"), tips_.at(branch)))
      ++record_.tally["applies of an unmerged branch"];
    environments_.apply(stage, tips_.at(branch));
  }

  void edit(const std::string& branch) {
    repository_.switch_to(branch);
    const std::size_t parent = tips_.at(branch);
    Program program = record_.versions[parent].program;
    std::set<int> touched;
    std::string title;
    bool is_harmless = true;
    for (int left = supply_.one_in(4) ? 2 : 1; left != 0; --left) {
      const Edit& made = make_edit(supply_, program, touched);
      ++record_.tally[std::format("edit: {}", made.name)];
      title += (title.empty() ? "" : " and ") + std::string(made.name);
      is_harmless = is_harmless && made.is_harmless;
    }
    const std::string place = program.blocks.at(*touched.begin()).place;
    if (supply_.one_in(15)) {
      const std::array<std::string, 3> names{program.file, "moved.tf.json", "prod.tfvars"};
      const std::string file = place + '/' + (random_.flip() ? names[0] : random_.pick(names));
      if (std::filesystem::remove(repository_.folder() / file)) {
        ++record_.tally["deleted generated files"];
        title += " after someone deletes " + file;
        is_harmless = false;
      }
    }
    const bool was_asked = save(branch, title, std::move(program), {parent});
    if (!is_harmless) return;
    ++record_.tally["harmless saves"];
    if (!was_asked) return;
    ++record_.tally["harmless saves that asked"];
    ++record_.tally["harmless saves that asked: " + title];
  }

  void merge(const std::string& from, const std::string& into) {
    const std::size_t ours = tips_.at(into);
    const std::size_t theirs = tips_.at(from);
    const bool is_real = have_diverged(from, into);
    if (is_real && !supply_.one_in(3)) apply(Stage::dev, random_.flip() ? from : into);
    std::size_t base = 0;
    for (const std::size_t number : record_.versions[ours].lineage)
      if (record_.descends(theirs, number)) base = number;
    repository_.switch_to(into);
    repository_.start_merge(from);
    const auto& versions = record_.versions;
    const bool was_asked = save(into, std::format("merge version {} of {}", theirs, from),
                                merged_program(versions[base].program, versions[ours].program,
                                               versions[theirs].program, random_),
                                {ours, theirs});
    const std::string kind = is_real ? "merges" : "merges into an unchanged branch";
    ++record_.tally[kind];
    if (was_asked) ++record_.tally[kind + " that asked"];
    if (!is_real || !keeps_all_of(ours) || !keeps_all_of(theirs)) return;
    ++record_.tally["harmless merges"];
    if (was_asked) ++record_.tally["harmless merges that asked"];
  }

  /// Returns whether the latest version has every object of an earlier one.
  [[nodiscard]] bool keeps_all_of(std::size_t earlier) const {
    const auto kept = std::views::values(record_.versions.back().objects);
    return std::ranges::all_of(
        std::views::values(record_.versions[earlier].objects),
        [&](const std::string& name) { return std::ranges::contains(kept, name); });
  }

  /// Saves and commits. Returns whether the save asked a question.
  bool save(const std::string& branch, const std::string& title, Program program,
            const std::vector<std::size_t>& parents) {
    make_valid(program, supply_);
    const std::size_t number = record_.versions.size();
    Version version{.program = std::move(program), .parents = parents, .lineage = {number}};
    version.objects = version.program.objects();
    for (const std::size_t parent : parents)
      version.lineage.insert(record_.versions[parent].lineage.begin(),
                             record_.versions[parent].lineage.end());
    record_.note(
        std::format("version {} on {}{}: {}", number, branch,
                    parents.empty() ? "" : std::format(", after {}", parents.front()), title),
        changes_between(parents.empty() ? Program() : record_.versions[parents.front()].program,
                        version.program));
    const bool was_asked = User(record_, repository_, environments_, random_, version).save();
    repository_.commit();
    record_.versions.push_back(std::move(version));
    tips_[branch] = number;
    return was_asked;
  }

  Random random_;
  Supply supply_{random_};
  Record record_;
  Repository repository_{};
  Environments environments_{record_};
  std::map<std::string, std::size_t> tips_{};
};

/// Fails if the histories rarely reach a situation that the law is about.
void expect_coverage(Tally& tally, std::size_t histories) {
  const auto expect = [&](const std::string& event, std::size_t per_hundred) {
    BOOST_TEST(tally[event] >= histories * per_hundred / 100,
               event << ": only " << tally[event] << " in " << histories << " histories");
  };
  for (const char* event : {"questions", "applies that skip versions", "objects destroyed"})
    expect(event, 100);
  for (const char* event : {"answers: renamed", "answers: losses", "objects moved", "merges"})
    expect(event, 50);
  for (const char* event :
       {"harmless saves", "conflicts in the manifest", "applies of an unmerged branch"})
    expect(event, 20);
  for (const char* event :
       {"answers: different objects", "questions about old states", "deleted generated files",
        "objects forgotten", "objects given to another owner"})
    expect(event, 1);
  for (const Edit& edit : edits) expect(std::format("edit: {}", edit.name), 1);
}

BOOST_AUTO_TEST_SUITE(laws_histories, *tfpp_test::needs_terraform())

BOOST_AUTO_TEST_CASE(a_team_loses_only_the_objects_whose_loss_it_accepted,
                     *tfpp_test::random_test()) {
  const std::string chosen = tfpp_test::environment_variable("TFPP_TEST_HISTORY");
  const std::size_t first = chosen.empty() ? 0 : std::stoul(chosen);
  const std::size_t count = chosen.empty() ? histories_per_round * tfpp_test::test_rounds() : 1;
  Tally tally;
  for (std::size_t number = first; number < first + count; ++number) {
    History history(number, tally);
    const Record& record = history.play();
    if (!record.faults.empty()) {
      BOOST_ERROR(std::format("TFPP_TEST_SEED={} TFPP_TEST_HISTORY={}\n{}The history:\n{}",
                              tfpp_test::test_seed(), number, record.faults, record.log));
    } else if (!chosen.empty()) {
      BOOST_TEST_MESSAGE(record.log);
    }
  }
  for (const auto& [event, times] : tally) BOOST_TEST_MESSAGE(std::format("{:6} {}", times, event));
  BOOST_TEST_MESSAGE(
      std::format("In {} histories, {} of {} harmless saves asked a question, and {} of {} saves "
                  "after a harmless merge.",
                  count, tally["harmless saves that asked"], tally["harmless saves"],
                  tally["harmless merges that asked"], tally["harmless merges"]));
  if (chosen.empty()) expect_coverage(tally, count);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_histories_tests
