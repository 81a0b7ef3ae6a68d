// SPDX-License-Identifier: BSL-1.0
// Law S3 for whole states: when roots are renamed, split or merged, a save names each state that
// is left behind and each root that takes another's objects. The judge resolves the paths of local
// states itself. A round makes 40 changes.
#include "support/answers.hpp"
#include "support/folder_contents.hpp"
#include "support/hostile_text.hpp"
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace laws_states_tests {

using namespace tfpp;
using tfpp_test::Random;

/// Where a root's settings are written.
struct Setup {
  std::string path{};
  /// The path of its own state, or nothing for the default.
  std::string own{};
  /// The path in a file for `-backend-config`, or nothing.
  std::string other{};
  bool is_backend_by_hand = false;
  bool is_file_by_hand = false;
  /// The name and the content of its only resource.
  std::string object{};

  [[nodiscard]] bool has_backend() const { return !own.empty() || !other.empty(); }

  [[nodiscard]] std::set<std::string> states() const {
    std::set<std::string> out;
    for (const std::string& name : {has_backend() ? own : "terraform.tfstate", other}) {
      if (!name.empty())
        out.insert((std::filesystem::path(path) / name).lexically_normal().generic_string());
    }
    return out;
  }

  /// Writes the files that are kept by hand, and returns the rest.
  [[nodiscard]] Root root(const tfpp_test::ScratchDirectory& out) const {
    Root root = Root(path).add(Resource("terraform_data", object).set("input", object));
    const auto put = [&](bool is_by_hand, const std::string& name, const std::string& text) {
      if (is_by_hand) return out.write({{path + '/' + name, text}});
      root.file("generated_" + name, text);
    };
    const std::string setting = own.empty() ? "" : "path = \"" + own + '"';
    if (has_backend())
      put(is_backend_by_hand, "b.tf", "terraform {\nbackend local {\n" + setting + "\n}\n}\n");
    if (!other.empty()) put(is_file_by_hand, "p.tfbackend", "path = \"" + other + '"');
    return root;
  }
};
using Version = std::vector<Setup>;

void change(Setup& root, Random& random) {
  const auto pick = [&](const std::vector<std::string>& all) {
    return all[random.between<std::size_t>(0, all.size() - 1)];
  };
  const int kind = random.between(0, 5);
  if (kind < 2) root.path = pick({"a", "b", "c", "env/d"});
  if (kind == 2) root.own = pick({"", "s", "../s1", "../s2", "../s3", "../a/terraform.tfstate"});
  if (kind == 3) root.other = pick({"", "p", "../s1", "../s2", "../s3"});
  if (kind == 4) root.is_backend_by_hand = !root.is_backend_by_hand;
  if (kind == 5) root.is_file_by_hand = !root.is_file_by_hand;
}

/// Returns the root of each state, or nothing if two roots have one folder or one state.
std::map<std::string, const Setup*> users_in(const Version& version) {
  std::map<std::string, const Setup*> out;
  std::set<std::string> taken;
  for (const Setup& root : version) {
    // A save refuses the default state twice, even if a file replaces it.
    const Setup plain{.path = root.path, .own = root.own};
    if (!taken.insert(root.path).second || !taken.insert(*plain.states().begin()).second) return {};
    for (const std::string& state : root.states())
      if (!out.emplace(state, &root).second) return {};
  }
  return out;
}

Version changed(const Version& version, int changes, Random& random) {
  for (;;) {
    Version next = version;
    for (int i = 0; i < changes; ++i) change(next[random.flip() ? 1 : 0], random);
    if (!users_in(next).empty()) return next;
  }
}

SaveReport save(const Version& version, const tfpp_test::ScratchDirectory& out,
                std::string_view note = "") {
  Project project = Project().file("note.txt", note);
  for (const Setup& root : version) project.add(root.root(out));
  return project.save(out.path(), tfpp_test::accepting_all());
}

BOOST_AUTO_TEST_SUITE(laws_states)

BOOST_AUTO_TEST_CASE(no_state_changes_hands_without_notice, *tfpp_test::random_test()) {
  Random random(4005);
  std::size_t harmful = 0;
  for (std::size_t round = 0; round < 40 * tfpp_test::test_rounds(); ++round) {
    const Version first =
        changed({{.path = "a", .object = "x"}, {.path = "b", .object = "y"}}, 12, random);
    const Version second = changed(first, random.between(1, 3), random);
    const tfpp_test::ScratchDirectory out;
    save(first, out);
    for (const Setup& root : first) {
      // Settings may stay behind in a folder that is no longer a root.
      if (root.path != second[0].path && root.path != second[1].path && random.flip()) continue;
      for (const char* name : {"b.tf", "p.tfbackend"})
        std::filesystem::remove(out.path() / root.path / name);
    }
    // Only a save that changes a file looks at a backend that was edited by hand.
    SaveReport report = save(second, out, "changed");
    BOOST_TEST_CONTEXT("round " << round << ":\n" << report) {
      const auto users = users_in(second);
      for (const auto& [state, root] : users_in(first)) {
        const auto user = users.find(state);
        if (user != users.end() && user->second->object == root->object) continue;
        ++harmful;
        const std::string said =
            report.moves[(user == users.end() ? root : user->second)->path].text();
        BOOST_TEST(
            (said.contains("the state of " + root->path) || said.contains('.' + root->object)),
            state);
      }
      if (first[0].states() == second[0].states() && first[1].states() == second[1].states() &&
          first[0].has_backend() && first[1].has_backend())
        BOOST_TEST(report.text().find("left behind") == std::string::npos);
      // A second save repeats only the renames that still lack a move.
      for (const auto& [root, again] : save(second, out, "changed").moves) {
        BOOST_TEST((again.moves.empty() && again.refused.empty() && again.unknown.empty()), root);
        for (const MoveWarning& loss : again.lost)
          BOOST_TEST(loss.reason.find("add Moved(") != std::string::npos, loss.reason);
      }
    }
  }
  BOOST_TEST(harmful >= 10 * tfpp_test::test_rounds());
}

BOOST_AUTO_TEST_CASE(a_backend_that_is_pointed_by_hand_at_a_removed_roots_state_is_reported) {
  const tfpp_test::ScratchDirectory out;
  Setup kept{.path = "a", .own = "../s1", .is_backend_by_hand = true, .object = "x"};
  const Setup removed{.path = "b", .own = "../s2", .object = "y"};
  save({kept, removed}, out);
  kept.own = removed.own;
  const std::string said = save({kept}, out).moves["a"].text();
  BOOST_TEST(said.find("the state of b") != std::string::npos, said);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_states_tests
