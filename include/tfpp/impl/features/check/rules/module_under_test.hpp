// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/rules/references.hpp>
#include <tfpp/impl/features/check/rules/test_targets.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// A module that a `run` block tests, with the checks for references into that module.
class ModuleUnderTest {
 public:
  ModuleUnderTest(const CheckedModule& module, CheckProblems& problems)
      : module_(module), references_(module, problems), targets_(module, problems) {}

  [[nodiscard]] ReferenceCheck& references() noexcept { return references_; }
  [[nodiscard]] TestTargetCheck& targets() noexcept { return targets_; }

  [[nodiscard]] bool has_output(std::string_view name) const {
    return !module_.is_whole() || module_.find(grammar::output_block.name, {name}).exists();
  }
  /// Returns false if the module is only partly known.
  [[nodiscard]] bool lacks_variable(std::string_view name) const {
    return module_.is_whole() && !module_.find(grammar::variable_block.name, {name}).exists();
  }
  [[nodiscard]] std::string suggest_output(std::string_view name) const {
    return module_.suggest_label(grammar::output_block, name);
  }

  /// The status of the object that an entry of `expect_failures` names.
  enum class Expected : std::uint8_t {
    can_fail,
    has_no_condition,
    is_missing,
  };
  /// @param steps a reference to a variable, an output, a `check` block or a resource
  [[nodiscard]] Expected expected(const ReferenceSteps& steps) const {
    if (!module_.is_whole()) return Expected::can_fail;
    if (steps.starts_with(grammar::check_block))
      return classify(module_.find(grammar::check_block.name, {steps[1]}), "");
    if (steps.starts_with(grammar::output_block))
      return classify(module_.find(grammar::output_block.name, {steps[1]}),
                      grammar::precondition_block.name);
    if (steps.starts_with(AddressKind::variable))
      return classify(module_.find(grammar::variable_block.name, {steps[1]}),
                      grammar::validation_block.name);
    return expected_resource(steps);
  }

 private:
  /// @param condition the type of the nested blocks that can fail; empty if `block` can always fail
  static Expected classify(const BlockView& block, std::string_view condition) {
    if (!block) return Expected::is_missing;
    const bool can_fail = condition.empty() || !block.static_blocks(condition).empty();
    return can_fail ? Expected::can_fail : Expected::has_no_condition;
  }
  [[nodiscard]] Expected expected_resource(const ReferenceSteps& steps) const {
    const ObjectSteps object = ObjectSteps::read(steps);
    if (!object.is_complete) return Expected::can_fail;
    if (object.kind == AddressKind::data &&
        module_.find_scoped_data(object.type, object.name) != nullptr)
      return Expected::can_fail;
    const BlockView block =
        module_.find(declaring_block(object.kind).name, {object.type, object.name});
    if (!block || has_wrong_key(block, steps, object.end)) return Expected::is_missing;
    const std::vector<BlockView> lifecycles =
        block.static_blocks(grammar::resource_lifecycle_block.name);
    const bool can_fail = std::ranges::any_of(lifecycles, [](const BlockView& lifecycle) {
      return !lifecycle.static_blocks(grammar::precondition_block.name).empty() ||
             !lifecycle.static_blocks(grammar::postcondition_block.name).empty();
    });
    return can_fail ? Expected::can_fail : Expected::has_no_condition;
  }

  /// Returns whether step `i` is a key that no instance of the block can have.
  [[nodiscard]] bool has_wrong_key(const BlockView& block, const ReferenceSteps& steps,
                                   std::size_t i) const {
    if (!steps.is_key(i)) return false;
    const auto [has_count, has_for_each] = module_.repetition_of(block);
    return steps.kind(i) == ReferenceSteps::Kind::number_key ? !has_count : !has_for_each;
  }

  const CheckedModule& module_;
  ReferenceCheck references_;
  TestTargetCheck targets_;
};

/// The modules that a module's test files exercise: the module itself, and the local modules that
/// `run` blocks select.
class ModulesUnderTest {
 public:
  /// @param folders the cache that loads the modules of `run` blocks
  ModulesUnderTest(const CheckedModule& module, ModuleFolders& folders, CheckProblems& problems)
      : module_(module), folders_(folders), problems_(problems), own_(module, problems) {}

  /// Returns the module that the test files belong to.
  [[nodiscard]] ModuleUnderTest& own() noexcept { return own_; }

  /// Returns the module that `run` tests, or null if it is unknown.
  ModuleUnderTest* tested_by(const BlockView& run) {
    const BlockView call = run.static_block(grammar::run_module_block.name);
    if (!call) return &own_;
    const std::optional<std::string> path = path_of(call);
    const ModuleFolder* folder = path ? folders_.find(*path) : nullptr;
    if (folder == nullptr || folder->module() == nullptr) return nullptr;
    return &others_.try_emplace(folder->module(), *folder->module(), problems_).first->second;
  }

  /// Reports a run whose module directory does not exist.
  void check_source(const BlockView& run) {
    const BlockView call = run.static_block(grammar::run_module_block.name);
    const std::optional<std::string> path = call ? path_of(call) : std::nullopt;
    if (!path || folders_.find(*path) != nullptr) return;
    problems_.add({rules::unreadable_module,
                   joined({"The module directory ", *path, " for the run \"", run.label(0),
                           "\" does not exist. The source is relative to the module that the test "
                           "file belongs to, even if the file is in the tests directory."})},
                  part_of(call.argument("source")));
  }

 private:
  /// Returns the directory of a run's module, if its source is a local path that can be resolved.
  [[nodiscard]] std::optional<std::string> path_of(const BlockView& call) const {
    const auto source = call.argument("source").try_as<std::string>();
    if (!source || !is_local_source(*source) || !is_in_its_folder()) return std::nullopt;
    return ModuleFolders::path_of(module_.folder(), *source);
  }
  /// Returns false for a directory with only test files, because their module is elsewhere.
  [[nodiscard]] bool is_in_its_folder() const {
    return !module_.folder().empty() && !module_.files(FileKind::configuration).empty();
  }

  const CheckedModule& module_;
  ModuleFolders& folders_;
  CheckProblems& problems_;
  ModuleUnderTest own_;
  std::map<const CheckedModule*, ModuleUnderTest> others_{};
};

}  // namespace tfpp::detail
