// SPDX-License-Identifier: BSL-1.0
// Law S3 across branches. Two branches rename, change, add and delete objects, and paste the lines
// that refused saves advise. Git then merges, rebases or cherry-picks, and the steps of
// docs/refactoring.md follow. Terraform plans the result against the state of each branch.
#include "support/hostile_text.hpp"
#include "support/process.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/project.hpp>
#include <tfpp/terraform.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <array>
#include <cstddef>
#include <filesystem>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

namespace laws_merges_tests {

using namespace tfpp;
using tfpp_test::Random;
using Line = std::pair<std::string, std::string>;

/// One resource. Its name ends with its number, so a plan shows which one it destroys.
struct Part {
  std::string name{};
  int version = 0;
  bool is_scoped = false;
  bool is_in_module = false;
  bool has_count = false;
  bool exists = true;
  std::vector<Line> pasted{};
  std::vector<Line> pasted_in_module{};

  friend bool operator==(const Part&, const Part&) = default;
};

int number_in(const std::string& address) {
  return std::stoi(address.substr(address.rfind("_p") + 2));
}

struct Program {
  std::map<int, Part> parts{};
  std::string scope = "blue";
  std::vector<Line> moved_scopes{};
  std::vector<std::string> accepted{};
  /// Whether blocks are sorted by name, so that a rename also moves their lines.
  bool is_sorted = false;
  bool has_moves_first = false;
  bool is_laid_over = false;
  std::string file = "main.tf.json";

  [[nodiscard]] Project project(const std::filesystem::path& folder) const {
    std::vector<std::pair<std::string, int>> names;
    std::vector<Moved> moves;
    std::vector<Moved> moves_of_module;
    for (const auto& [number, part] : parts) {
      if (part.exists)
        names.emplace_back(
            (part.is_scoped ? scope + '_' : "") + part.name + "_p" + std::to_string(number),
            number);
      for (const auto& [from, to] : part.pasted) moves.emplace_back(from, to);
      for (const auto& [from, to] : part.pasted_in_module) moves_of_module.emplace_back(from, to);
    }
    if (is_sorted) std::ranges::sort(names);
    Root root("app");
    LocalModule module("m");
    module.document(file).add(Output("o").value(1), moves_of_module);
    if (has_moves_first) root.document(file).add(moves);
    for (const auto& [name, number] : names) {
      const Part& part = parts.at(number);
      Resource block("terraform_data", name);
      block.set("input", {{"number", number}, {"version", part.version}});
      if (part.has_count) block.count(2);
      (part.is_in_module ? module.document(file) : root.document(file)).add(block);
    }
    root.document(file).add(root.call("m", module));
    if (!has_moves_first) root.document(file).add(moves);
    Project out;
    for (const auto& [from, to] : moved_scopes) out.move_scope(from, to);
    if (is_laid_over) out.laid_over(folder);
    return out.add(root, module);
  }

  [[nodiscard]] ProjectOptions options() const {
    return {.accepted_moves = {"*"}, .accepted_losses = accepted};
  }

  /// Follows docs/refactoring.md if a move in the root conflicts with those of a scope.
  void relocate_rejected_moves(const std::string& report) {
    const std::string call = "module.m.";
    const std::regex rejected(R"re(module\.m\.\S+(?= cannot be compared: Terraform rejects))re");
    for (std::sregex_iterator match(report.begin(), report.end(), rejected), end; match != end;
         ++match) {
      Part& part = parts.at(number_in(match->str()));
      for (const auto& [from, to] : std::exchange(part.pasted, {}))
        part.pasted_in_module.emplace_back(from.substr(call.size()), to.substr(call.size()));
    }
  }

  /// Saves as a user does who knows which objects are the same. Returns the report.
  std::string save(const std::filesystem::path& folder) {
    const std::regex advice(R"re((Moved|move_scope)\("([^"]*)", "([^"]*)"\)( to m)?)re");
    ProjectOptions dry = options();
    dry.dry_run = true;
    for (int tries = 0; tries < 40; ++tries) {
      dry.accepted_losses = accepted;
      relocate_rejected_moves(project(folder).save(folder, dry).text());
      const std::vector<std::string> losses = project(folder).save(folder, dry).unaccepted;
      if (losses.empty()) break;
      const std::string address = losses[0].substr(0, losses[0].find(": "));
      Part& part = parts.at(number_in(address));
      std::smatch line;
      const bool has_advice = std::regex_search(losses[0], line, advice);
      if (part.exists && has_advice && line[1] == "move_scope") {
        moved_scopes.emplace_back(line[2], line[3]);
      } else if (part.exists && has_advice && number_in(line[3]) == number_in(address)) {
        (line[4].matched ? part.pasted_in_module : part.pasted).emplace_back(line[2], line[3]);
      } else {
        accepted.push_back(address);
      }
    }
    ProjectOptions given = options();
    try {
      return project(folder).save(folder, given).text();
    } catch (const Error& error) {
      // No one edits by hand here, so the user discards what the save shows.
      given.overwrite_edits = std::string(error.what()).contains("overwrite_edits");
    }
    SaveReport report = project(folder).save(folder, given);
    // An address among the discarded lines is no notice of a loss.
    report.discarded.clear();
    return report.text();
  }

  void change(Random& random, const std::string& mark, int new_number) {
    const bool renames_scope = random.between(0, 3) == 0;
    if (renames_scope) scope = "s" + mark;
    for (auto& [number, part] : parts) {
      const int kind = random.between(0, 11);
      if (kind < 4) part.name = (random.flip() ? "a" : "z") + mark;
      if ((kind >= 2 && kind < 5) || (renames_scope && kind > 5))
        part.version = random.between(1, 1000);
      if (kind == 5 && random.flip()) part.exists = false;
    }
    if (random.flip()) parts[new_number] = {"new", 0, random.flip()};
  }
};

/// Takes each part from the branch that changed it. If both did, it takes either.
Program merged(const Program& base, const Program& ours, const Program& theirs, Random& random) {
  Program out = ours;
  for (const auto& [number, part] : theirs.parts) {
    const auto original = base.parts.find(number);
    if (original == base.parts.end() || ours.parts.at(number) == original->second ||
        (part != original->second && random.flip()))
      out.parts[number] = part;
  }
  if (theirs.scope != base.scope && (ours.scope == base.scope || random.flip())) {
    out.scope = theirs.scope;
    out.moved_scopes = theirs.moved_scopes;
  }
  out.accepted.insert(out.accepted.end(), theirs.accepted.begin(), theirs.accepted.end());
  return out;
}

class Repository {
 public:
  Repository() { BOOST_TEST_REQUIRE(git("init -qb main && echo .terraform >.gitignore")); }

  [[nodiscard]] std::filesystem::path folder() const { return top_.path() / "out"; }

  [[nodiscard]] bool git(const std::string& words) const {
    return tfpp_test::run_process({"sh", "-c",
                                   "cd \"$0\" && export GIT_CONFIG_GLOBAL=/dev/null "
                                   "GIT_EDITOR=true GIT_AUTHOR_NAME=a GIT_COMMITTER_NAME=a "
                                   "EMAIL=a@example.test && git " +
                                       words,
                                   top_.path().string()},
                                  tfpp_test::environment_without("GIT_"))
               .status == 0;
  }

  void commit() const { BOOST_TEST_REQUIRE(git("add -A && git commit -qm change --allow-empty")); }

  /// Returns the root, ready to run with the state `name`.
  [[nodiscard]] WorkingDirectory root(const std::string& name, RunOptions& run) const {
    WorkingDirectory out(TerraformProgram(tfpp_test::TerraformJudge::program()), folder() / "app");
    run = tfpp_test::without_settings();
    if (!exists(folder() / "app/.terraform")) BOOST_TEST_REQUIRE(out.init({.run = run}));
    run.arguments = {"-state=" + (states_.path() / name).string()};
    return out;
  }

 private:
  tfpp_test::ScratchDirectory top_{};
  tfpp_test::ScratchDirectory states_{};
};

struct Tally {
  std::size_t moved = 0;
  std::size_t destroyed = 0;
  /// The objects that the merged program still has, and that Terraform destroys after a warning.
  std::size_t unconnected = 0;
};

/// Runs the steps that a save prints, and returns its report.
std::string resolve(const Repository& repository, Program& program) {
  const std::filesystem::path folder = repository.folder();
  std::istringstream steps;
  try {
    return program.save(folder);
  } catch (const Error& error) {
    steps.str(error.what());
  }
  std::string report;
  for (std::string line; std::getline(steps, line);) {
    if (line.starts_with("  git ")) BOOST_TEST_REQUIRE(repository.git(line.substr(6)), line);
    if (line == "  save the project again") report = program.save(folder);
  }
  const std::regex step("run git (add .*)");
  for (std::sregex_iterator more(report.begin(), report.end(), step), end; more != end; ++more)
    BOOST_TEST_REQUIRE(repository.git((*more)[1]));
  BOOST_TEST(!repository.git("status --porcelain | grep '^.[^ ]'"), steps.str() << report);
  return report;
}

void try_branches(Random& random, std::size_t round, Tally& tally) {
  Program base{.is_sorted = random.flip(),
               .has_moves_first = random.flip(),
               .is_laid_over = random.flip(),
               .file = random.flip() ? "main.tf" : "main.tf.json"};
  for (int i = 0; i < 6; ++i)
    base.parts[i] = {"m", 0, random.flip(), random.between(0, 3) == 0, random.between(0, 3) == 0};
  const Repository repository;
  const std::filesystem::path folder = repository.folder();
  base.save(folder);
  repository.commit();
  BOOST_TEST_REQUIRE(repository.git("branch theirs && git tag base"));
  const std::array<std::string, 2> names{"theirs", "main"};
  std::map<std::string, Program> programs;
  std::string said;
  RunOptions run;
  int step = 0;
  for (const std::string& name : names) {
    BOOST_TEST_REQUIRE(repository.git("checkout -q " + name));
    Program& program = programs[name] = base;
    for (int left = random.between(1, 2); left != 0; --left, ++step) {
      program.change(random, std::to_string(step), 10 + step);
      program.save(folder);
      repository.commit();
    }
    const WorkingDirectory root = repository.root(name, run);
    BOOST_TEST_REQUIRE(root.apply({.run = run}));
  }

  Program result = merged(base, programs["main"], programs["theirs"], random);
  const std::array<std::string, 3> commands{"merge theirs", "rebase main theirs",
                                            "cherry-pick base..theirs"};
  const std::string& command = commands.at(round % commands.size());
  const std::string verb = command.substr(0, command.find(' '));
  bool is_done = repository.git(command);
  for (int stops = 0; !is_done; ++stops) {
    BOOST_TEST_REQUIRE(stops < 5);
    said += resolve(repository, result);
    repository.commit();
    is_done = verb == "merge" || repository.git(verb + " --continue") ||
              !repository.git("status --porcelain | grep -q .");
  }
  said += result.save(folder);
  BOOST_TEST(result.project(folder).is_current(folder, result.options()));
  for (const std::string& address : result.accepted) said += address + '\n';

  for (const std::string& name : names) {
    const WorkingDirectory root = repository.root(name, run);
    const Plan plan = root.plan({.run = run});
    BOOST_TEST(plan.ok, "round " << round << ": " << plan.diagnostics << said);
    for (const ResourceChange& change : plan.changes) {
      tally.moved += change.previous_address.empty() ? 0U : 1U;
      if (change.action != ChangeAction::destroy) continue;
      ++tally.destroyed;
      const int number = number_in(change.address);
      tally.unconnected += result.parts.at(number).exists ? 1U : 0U;
      const bool is_said = std::regex_search(
          said,
          std::regex("_p" + std::to_string(number) + R"((\[\d\])?(\n| would be| cannot be))"));
      BOOST_TEST(is_said, "round " << round << ": " << change.address << " is destroyed in " << name
                                   << '\n'
                                   << said);
    }
  }
}

BOOST_AUTO_TEST_SUITE(laws_merges, *tfpp_test::needs_terraform())

BOOST_AUTO_TEST_CASE(no_merged_branch_loses_an_object_without_notice, *tfpp_test::random_test()) {
  Random random(8601);
  Tally tally;
  const std::size_t rounds = 12 * tfpp_test::test_rounds();
  for (std::size_t round = 0; round < rounds; ++round) try_branches(random, round, tally);
  BOOST_TEST_MESSAGE(tally.moved << " objects move and " << tally.destroyed
                                 << " are destroyed, of which " << tally.unconnected
                                 << " could have moved");
  BOOST_TEST(tally.moved >= 2 * rounds);
  BOOST_TEST(10 * tally.unconnected <= tally.moved);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_merges_tests
