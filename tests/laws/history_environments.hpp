// SPDX-License-Identifier: BSL-1.0
// The two environments of histories.test.cpp. Terraform applies a version, and the states show what
// became of each object.
#pragma once

#include "history_addresses.hpp"
#include "history_program.hpp"
#include "history_record.hpp"
#include "support/scratch_directory.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/terraform.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include <cstddef>
#include <filesystem>
#include <format>
#include <map>
#include <stdexcept>
#include <string>
#include <utility>

namespace laws_histories_tests {

class Environments {
 public:
  explicit Environments(Record& record) : record_(record) {}

  /// Whether `version` may be applied. Going back, or over to another branch, would destroy objects
  /// that no save can know about.
  [[nodiscard]] bool can_apply(Stage stage, std::size_t version) const {
    return !applied_.contains(stage) || record_.descends(version, applied_.at(stage));
  }

  void apply(Stage stage, std::size_t version) {
    if (applied_.contains(stage) && applied_.at(stage) == version) return;
    record_.note(std::format("apply version {} in {}", version, name_of(stage)));
    const Version& next = record_.versions[version];
    // An answer counts only for the states that have not applied its version yet.
    Version skipped;
    std::size_t count = 0;
    for (const std::size_t number : next.lineage) {
      if (!applied_.contains(stage) || record_.descends(applied_.at(stage), number)) continue;
      const Version& between = record_.versions[number];
      skipped.accepted.insert(between.accepted.begin(), between.accepted.end());
      skipped.blocked.insert(between.blocked.begin(), between.blocked.end());
      skipped.released.insert(between.released.begin(), between.released.end());
      ++count;
    }
    if (count > 1) ++record_.tally["applies that skip versions"];
    for (const char* root : root_names) {
      Objects wanted = next.program.objects(stage);
      std::erase_if(wanted, [&](const auto& object) { return object.first.root != root; });
      State& state = states_[{stage, root}];
      if (wanted.empty() && state.empty()) continue;
      check_out(version);
      install_module(root, next.program);
      const std::string output = run(stage, root);
      const State before = std::exchange(state, read_state(stage, root, wanted));
      for (const auto& [id, object] : before)
        judge(stage, object, state.contains(id) ? &state.at(id) : nullptr,
              output.contains("Destroying... [id=" + id), skipped);
    }
    applied_[stage] = version;
  }

 private:
  struct Deployed {
    Address address{};
    std::string name{};
  };
  /// The objects of a state, by the `id` that Terraform gave them when it created them.
  using State = std::map<std::string, Deployed>;

  static const char* name_of(Stage stage) { return stage == Stage::dev ? "dev" : "prod"; }

  [[nodiscard]] std::filesystem::path state_file(Stage stage, const std::string& root) const {
    return top_.path() / std::format("{}-{}.tfstate", root, name_of(stage));
  }

  void judge(Stage stage, const Deployed& before, const Deployed* after, bool is_destroyed,
             const Version& skipped) {
    if (after != nullptr && after->name == before.name) {
      if (after->address != before.address) ++record_.tally["objects moved"];
      return;
    }
    const bool is_forgotten = after == nullptr && !is_destroyed;
    const char* const fate = after != nullptr ? "given to another owner"
                             : is_destroyed   ? "destroyed"
                                              : "forgotten";
    ++record_.tally[std::format("objects {}", fate)];
    const std::string event = std::format("{} at {} is {} in {}", before.name,
                                          before.address.text(), fate, name_of(stage));
    const auto is_blocked = [&](const Address& block) { return block.covers(before.address); };
    if (std::ranges::any_of(skipped.blocked, is_blocked) ||
        skipped.accepted.contains(before.name) ||
        skipped.accepted.contains(name_at(before.name, before.address)) ||
        skipped.accepted.contains(call_of(before.name)) ||
        (is_forgotten && skipped.released.contains(before.name))) {
      record_.note("", event);
    } else {
      record_.fail("not accepted: " + event);
    }
  }

  void check_out(std::size_t version) {
    const tfpp_test::Files& files = record_.versions[version].files;
    if (files == files_) return;
    for (const auto& [name, text] : files_) std::filesystem::remove(top_.path() / name);
    top_.write(files_ = files);
  }

  /// Lists the module calls as `terraform get` would, which saves a process for each apply.
  void install_module(const std::string& root, const Program& program) const {
    std::string calls;
    for (const auto& [number, block] : program.blocks)
      if (block.place == root && block.is_call && block.is_declared())
        calls += std::format(R"(, {{"Key": "{0}", "Source": "../{1}", "Dir": "../{1}"}})",
                             block.naming.name, module_path);
    top_.write({{root + "/.terraform/modules/modules.json",
                 R"({"Modules": [{"Key": "", "Source": "", "Dir": "."})" + calls + "]}"}});
  }

  /// Applies a root, and returns what Terraform prints.
  [[nodiscard]] std::string run(Stage stage, const std::string& root) const {
    const auto result =
        terraform_.run({"apply", "-auto-approve", "-no-color", "-refresh=false", "-lock=false",
                        "-backup=-", "-parallelism=1", "-state=" + state_file(stage, root).string(),
                        stage == Stage::prod ? "-var-file=prod.tfvars" : "-var=stage=dev"},
                       top_.path() / root, tfpp_test::without_settings());
    if (result.status != 0) throw std::runtime_error("Terraform fails:\n" + result.err);
    return result.out;
  }

  /// Reads a state, and makes sure that it holds exactly the objects that the program wants.
  [[nodiscard]] State read_state(Stage stage, const std::string& root,
                                 const Objects& wanted) const {
    State out;
    const auto state = boost::json::parse(tfpp_test::read_file(state_file(stage, root)));
    for (const auto& resource : state.at("resources").as_array()) {
      std::string block = "terraform_data." + std::string(resource.at("name").as_string());
      if (const auto* call = resource.as_object().if_contains("module"))
        block.insert(0, std::string(call->as_string()) + '.');
      for (const auto& instance : resource.at("instances").as_array()) {
        Address address = parse_address(root, block);
        if (const auto* key = instance.as_object().if_contains("index_key"))
          address.steps.back().key = '[' + boost::json::serialize(*key) + ']';
        const auto& trigger = instance.at("attributes").at("triggers_replace");
        const auto found = wanted.find(address);
        if (found == wanted.end() ||
            (!trigger.is_null() &&
             found->second != root + '/' + std::string(trigger.at("value").as_string())))
          throw std::runtime_error("the state has an unexpected object at " + address.text());
        out[std::string(instance.at("attributes").at("id").as_string())] = {address, found->second};
      }
    }
    if (out.size() != wanted.size()) throw std::runtime_error("the state lacks an object");
    return out;
  }

  Record& record_;
  tfpp::TerraformProgram terraform_{tfpp_test::TerraformJudge::program()};
  tfpp_test::ScratchDirectory top_{};
  tfpp_test::Files files_{};
  std::map<Stage, std::size_t> applied_{};
  std::map<std::pair<Stage, std::string>, State> states_{};
};

}  // namespace laws_histories_tests
