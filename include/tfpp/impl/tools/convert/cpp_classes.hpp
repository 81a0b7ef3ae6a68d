// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/tools/convert/cpp_names.hpp>

#include <string>
#include <string_view>

namespace tfpp::detail::cpp {

/// A block class whose constructor takes the labels, or the arguments that identify the block.
struct UntypedClass {
  const grammar::BlockType* row;
  std::string_view name;
  /// The arguments and nested blocks that have a setter of the same name.
  std::string_view setters{};
  /// The arguments that the constructor takes.
  std::string_view leading{};
};
inline constexpr UntypedClass untyped_classes[] = {
    {&grammar::resource_block, "Resource",
     "count for_each depends_on provider lifecycle provisioner connection"},
    {&grammar::data_block, "Data", "count for_each depends_on provider lifecycle"},
    {&grammar::ephemeral_block, "Ephemeral", "count for_each depends_on provider lifecycle"},
    {&grammar::variable_block, "Variable",
     "type default description sensitive nullable ephemeral validation"},
    {&grammar::output_block, "Output",
     "value description sensitive ephemeral depends_on precondition"},
    {&grammar::module_block, "Module", "source version count for_each depends_on providers"},
    {&grammar::provider_block, "Provider", "alias"},
    {&grammar::locals_block, "Locals"},
    {&grammar::terraform_block, "Terraform", "required_version cloud encryption"},
    {&grammar::check_block, "Check", "assert data"},
    {&grammar::run_block, "Run",
     "assert command variables plan_options override_resource override_data override_module"},
    {&grammar::dynamic_block, "Dynamic", "for_each iterator labels content"},
    {&grammar::resource_lifecycle_block, "Lifecycle",
     "create_before_destroy prevent_destroy ignore_changes precondition postcondition "
     "replace_triggered_by action_trigger"},
    {&grammar::provisioner_block, "Provisioner", "connection when on_failure"},
    {&grammar::connection_block, "Connection", "type host"},
    {&grammar::action_block, "Action", "count for_each provider config"},
    {&grammar::action_trigger_block, "ActionTrigger", "events actions condition on_failure"},
    {&grammar::moved_block, "Moved", "", "from to"},
    {&grammar::removed_block, "Removed", "provisioner connection", "from"},
    {&grammar::import_block, "Import", "id identity for_each provider", "to"},
    {&grammar::cloud_block, "Cloud", "organization hostname token"},
    {&grammar::encryption_block, "Encryption", "key_provider method"},
    {&grammar::key_provider_block, "KeyProvider"},
    {&grammar::encryption_method_block, "EncryptionMethod"},
    {&grammar::language_block, "Language"},
    {&grammar::list_block, "ListResource", "count for_each config"},
    {&grammar::test_block, "Test"},
    {&grammar::variables_block, "Variables"},
    {&grammar::plan_options_block, "RunPlanOptions"},
    {&grammar::mock_provider_block, "MockProvider",
     "alias override_during mock_resource mock_data override_resource override_data"},
    {&grammar::mock_resource_block, "MockResource", "defaults override_during"},
    {&grammar::mock_data_block, "MockData", "defaults override_during"},
    {&grammar::mock_ephemeral_block, "MockEphemeral", "defaults override_during"},
    {&grammar::override_resource_block, "OverrideResource", "values override_during", "target"},
    {&grammar::override_data_block, "OverrideData", "values override_during", "target"},
    {&grammar::override_ephemeral_block, "OverrideEphemeral", "values override_during", "target"},
    {&grammar::override_module_block, "OverrideModule", "outputs override_during", "target"},
};

/// Returns the class for a block type, or null. Some classes serve several rows.
inline const UntypedClass* untyped_class(const grammar::BlockType& type) {
  const grammar::BlockType* row = &type;
  if (row->name == grammar::provisioner_block.name) row = &grammar::provisioner_block;
  if (row == grammar::scoped_data_block) row = &grammar::data_block;
  if (row == grammar::test_provider_block) row = &grammar::provider_block;
  if (row == grammar::data_lifecycle_block || row == grammar::ephemeral_lifecycle_block)
    row = &grammar::resource_lifecycle_block;
  for (const UntypedClass& one : untyped_classes)
    if (one.row == *row) return &one;
  return nullptr;
}

/// Returns the enumerator that the setter for `argument` takes for `word`, or an empty string.
inline std::string enumerator(std::string_view owner, std::string_view argument,
                              std::string_view word) {
  struct Enumeration {
    /// The class that has the setter, if several have one of that name.
    std::string_view owner;
    std::string_view arguments;
    std::string_view name;
    std::string_view words;
  };
  constexpr Enumeration enumerations[] = {
      {"", "events", "ActionEvent",
       "before_create after_create before_update after_update before_destroy after_destroy"},
      {"ActionTrigger", "on_failure", "ActionFailure", "halt taint continue"},
      {"Provisioner", "on_failure", "OnFailure", "fail continue"},
      {"", "when", "When", "create destroy"},
      {"", "command override_during", "Command", "plan apply"}};
  for (const Enumeration& each : enumerations) {
    if ((each.owner.empty() || each.owner == owner) &&
        grammar::has_word(each.arguments, argument) && grammar::has_word(each.words, word))
      return joined({each.name, "::", NameScope().claim(std::string(word))});
  }
  return "";
}

}  // namespace tfpp::detail::cpp
