// SPDX-License-Identifier: BSL-1.0
// Saves several versions of random configurations in a row, and lets Terraform apply each to the
// states of earlier ones. The IDs in the states show which objects were destroyed.
#include "support/answers.hpp"
#include "support/random_refactoring.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/api/load/json_value.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>
#include <tfpp/project.hpp>
#include <tfpp/terraform.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <vector>

namespace conformance_move_history_tests {

using namespace tfpp;
using tfpp_test::RandomRefactoring;
using tfpp_test::without_settings;

/// One saved version, and the state after it was applied.
struct Version {
  MoveSuggestions report{};
  std::string state{};
  /// The address of each ID.
  std::map<std::string, std::string> objects{};
};

/// Returns the prefix of the refactoring that an address belongs to.
std::string owner_of(const std::string& address) {
  const std::size_t begin = address.find('.') + 1;
  return address.substr(begin, address.find('_', begin) - begin);
}

/// Counts the steps of an address that have a key of `for_each`.
std::size_t text_keys_in(const std::string& address) {
  std::size_t count = 0;
  for (std::size_t at = 0; (at = address.find("[\"", at)) != std::string::npos; ++at) ++count;
  return count;
}

bool is_about_older_states(const MoveWarning& object) {
  return object.reason.ends_with("skips versions may lose it");
}

bool is_about_a_rejection(const MoveWarning& move) {
  return move.reason.starts_with("Terraform rejects its move");
}

/// A root that holds many independent refactorings.
class Batch {
 public:
  Batch(tfpp_test::Random& random, int size) : has_own_values_(random.flip()) {
    parts_.reserve(static_cast<std::size_t>(size));
    for (int i = 0; i < size; ++i) parts_.emplace_back(random, "r" + std::to_string(i) + "_");
    if (has_own_values_) out_.write({{"root/terraform.tfvars", values}});
    save_and_apply();
  }

  /// Whether Terraform has rejected the latest version, as its report said. That ends the history.
  [[nodiscard]] bool is_rejected() const { return is_rejected_; }

  /// The report must list exactly the objects that Terraform destroys.
  void advance() {
    for (RandomRefactoring& part : parts_) part.change();
    save_and_apply();
    if (is_rejected_) return;
    const Version& next = versions_.back();
    std::set<std::string> destroyed;
    for (const auto& [id, address] : versions_[versions_.size() - 2].objects)
      if (!next.objects.contains(id)) destroyed.insert(address);
    std::set<std::string> listed;
    for (const MoveWarning& object : next.report.lost) {
      // A save repeats an earlier loss that may have been a rename.
      const bool is_repeated = object.reason.starts_with("an earlier save");
      if (!is_repeated || !destroyed_earlier_.contains(object.address))
        listed.insert(object.address);
    }
    destroyed_earlier_.insert(destroyed.begin(), destroyed.end());
    for (const std::string& address : destroyed)
      BOOST_TEST(listed.contains(address), address << " was destroyed\n" << next.report);
    for (const std::string& address : listed)
      BOOST_TEST(destroyed.contains(address), address << " was kept\n" << next.report);
    // Only a count that reads a variable can differ in another deployment. The trigger reads one
    // too, so tfpp cannot prove that it stays the same if `each.value` replaces a literal in it.
    std::set<std::string> in_doubt = with_variable_count_;
    for (const SuggestedMove& move : next.report.moves)
      if (text_keys_in(move.from) != text_keys_in(move.to)) in_doubt.insert(owner_of(move.from));
    for (const MoveWarning& object : next.report.unknown)
      BOOST_TEST((in_doubt.contains(owner_of(object.address)) || is_about_older_states(object)),
                 object.address << ": " << object.reason);
    BOOST_TEST(destroyed.size() < next.objects.size() / 2, next.report);
    BOOST_TEST_MESSAGE(next.objects.size() << " objects, " << next.report.moves.size() << " moves, "
                                           << destroyed.size() << " destroyed");
  }

  /// An older state may lose only the objects that a later report has named.
  void catch_up_from(std::size_t first) {
    out_.write({{"root/terraform.tfstate", versions_[first].state}});
    const Version result = apply({});
    std::set<std::string> refused;
    // A warning names the address in the version before it, which an older state may not have.
    std::set<std::string> warned;
    for (std::size_t i = first + 1; i < versions_.size(); ++i) {
      for (const RefusedMove& move : versions_[i].report.refused) refused.insert(move.from);
      for (const MoveWarning& object : versions_[i].report.unknown)
        if (is_about_older_states(object)) warned.insert(owner_of(object.address));
    }
    for (const auto& [id, address] : versions_[first].objects) {
      if (result.objects.contains(id) || !versions_.back().objects.contains(id)) continue;
      BOOST_TEST((refused.contains(address) || warned.contains(owner_of(address))),
                 address << " of version " << first << " was destroyed\n"
                         << moves_of(owner_of(address)));
      BOOST_TEST_MESSAGE("an older state loses "
                         << address << (refused.contains(address) ? "" : " after a deletion"));
    }
  }

 private:
  static constexpr const char* values = "tag = \"prod-\"\none = 1\n";

  void save_and_apply() {
    tfpp_test::Files files{{"main.tf", R"(
variable "tag" {}
variable "one" { default = 0 }
terraform {
  required_providers {
    terraform = { source = "terraform.io/builtin/terraform" }
  }
}
provider "terraform" {}
provider "terraform" { alias = "west" }
)"}};
    if (!has_own_values_) files["terraform.tfvars"] = values;
    for (std::size_t i = 0; i < parts_.size(); ++i) {
      tfpp_test::Files own;
      parts_[i].write(own);
      for (const auto& [path, text] : own)
        if (text.contains("count = var.")) with_variable_count_.insert('r' + std::to_string(i));
      files.merge(own);
    }
    Root root("root");
    for (const auto& [path, text] : files) root.file(path, text);
    const Project project = Project().add(root);
    ProjectOptions options = tfpp_test::accepting_all();
    SaveReport report = save_with_answer(project, options);
    BOOST_TEST(project.is_current(out_.path(), options));
    BOOST_TEST_REQUIRE(directory_.init({.run = without_settings()}));
    is_rejected_ = std::ranges::any_of(report.moves["root"].unknown, is_about_a_rejection);
    if (!is_rejected_) return versions_.push_back(apply(report.moves["root"]));
    const auto refusal = directory_.apply({.run = without_settings()});
    BOOST_TEST(refusal.diagnostics.text().contains("Cyclic dependency in move statements"),
               refusal);
  }

  /// No pattern accepts the loss of an object that looks renamed, so this copies the addresses
  /// from the question into `options`.
  SaveReport save_with_answer(const Project& project, ProjectOptions& options) const {
    try {
      return project.save(out_.path(), options);
    } catch (const Error& error) {
      const std::string question = error.what();
      const std::regex address(R"re(R"\((root:.*?)\)"|"(root:[^"]*)")re");
      for (std::sregex_iterator it(question.begin(), question.end(), address), end; it != end; ++it)
        options.accepted_losses.push_back(it->str(1) + it->str(2));
      return project.save(out_.path(), options);
    }
  }

  [[nodiscard]] Version apply(const MoveSuggestions& report) const {
    BOOST_TEST_REQUIRE(directory_.apply({.run = without_settings()}));
    const auto file = out_.path() / "root/terraform.tfstate";
    Version version{report, tfpp_test::read_file(file)};
    Diagnostics problems;
    const JsonValue state = detail::load_json_object(PathText(file), problems);
    for (const ValueReader resource : state["resources"]) {
      const std::string block = (resource["module"] ? resource["module"].as_string() + '.' : "") +
                                "terraform_data." + resource["name"].as_string();
      for (const ValueReader instance : resource["instances"]) {
        const ValueReader key = instance["index_key"];
        std::string address = block;
        if (key)
          address += key.is_string() ? detail::InstanceAddress::text_key(key.as_string())
                                     : '[' + key.json() + ']';
        version.objects[instance["attributes"]["id"].as_string()] = address;
      }
    }
    return version;
  }

  [[nodiscard]] std::string moves_of(const std::string& owner) const {
    std::string text = tfpp_test::read_file(out_.path() / "root" / (owner + "_main.tf"));
    for (const Version& version : versions_) {
      text += "A version:\n";
      for (const SuggestedMove& move : version.report.moves)
        if (owner_of(move.from) == owner) text += move.from + " -> " + move.to + '\n';
      for (const RefusedMove& move : version.report.refused)
        if (owner_of(move.from) == owner) text += move.from + ": " + move.reason + '\n';
    }
    return text;
  }

  bool has_own_values_;
  bool is_rejected_ = false;
  std::set<std::string> destroyed_earlier_{};
  std::set<std::string> with_variable_count_{};
  std::vector<RandomRefactoring> parts_{};
  std::vector<Version> versions_{};
  tfpp_test::ScratchDirectory out_{};
  WorkingDirectory directory_{TerraformProgram(tfpp_test::TerraformJudge::program()),
                              out_.path() / "root"};
};

BOOST_AUTO_TEST_SUITE(conformance_move_history, *tfpp_test::needs_terraform())

// A round makes 45 refactorings.
BOOST_AUTO_TEST_CASE(nothing_is_destroyed_without_notice, *tfpp_test::random_test()) {
  tfpp_test::Random random(322);
  // A history that Terraform rejects is rare, and is replaced with another.
  std::size_t rounds = tfpp_test::test_rounds();
  for (std::size_t round = 0; round < rounds; ++round) {
    BOOST_TEST_INFO_SCOPE("round " << round);
    Batch batch(random, 15);
    for (int i = 0; i < 3 && !batch.is_rejected(); ++i) batch.advance();
    if (batch.is_rejected()) {
      ++rounds;
      BOOST_TEST_REQUIRE(rounds <= 3 * tfpp_test::test_rounds());
      continue;
    }
    batch.catch_up_from(0);
    batch.catch_up_from(1);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace conformance_move_history_tests
