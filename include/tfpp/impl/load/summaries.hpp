// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/diagnostic/finding.hpp>
#include <tfpp/error.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/document/model/declarations.hpp>
#include <tfpp/impl/language/diagnostic/versioned_summaries.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// Terraform's summaries for the rules whose summary depends on the block.
namespace tfpp::detail {

/// The summary for an invalid label.
struct LabelSummary {
  const grammar::BlockType* row;
  std::size_t label;
  std::string_view summary;
};
inline constexpr LabelSummary label_summaries[] = {
    {&grammar::variable_block, 0, "Invalid variable name"},
    {&grammar::output_block, 0, "Invalid output name"},
    {&grammar::module_block, 0, "Invalid module instance name"},
    {&grammar::resource_block, 0, "Invalid resource type name"},
    {&grammar::resource_block, 1, "Invalid resource name"},
    {&grammar::data_block, 0, "Invalid data source name"},
    {&grammar::data_block, 1, "Invalid data resource name"},
    {&grammar::scoped_data_block, 0, "Invalid data source name"},
    {&grammar::scoped_data_block, 1, "Invalid data resource name"},
    {&grammar::ephemeral_block, 0, "Invalid ephemeral resource type"},
    {&grammar::ephemeral_block, 1, "Invalid ephemeral resource name"},
    {&grammar::check_block, 0, "Invalid check block name"},
    {&grammar::run_block, 0, "Invalid run block name"},
};

inline std::string_view label_summary(const grammar::BlockType& row, std::size_t label) noexcept {
  if (row.labels[label].kind == grammar::NameKind::provider_local_name)
    return rules::invalid_provider_local_name.summary;
  for (const LabelSummary& entry : label_summaries) {
    if (entry.row == row && entry.label == label) return entry.summary;
  }
  return "Invalid name";
}

/// Returns the summary for an invalid argument name in `locals` or `required_providers`.
inline std::string_view argument_name_summary(grammar::NameKind kind) noexcept {
  if (kind == grammar::NameKind::identifier) return "Invalid local value name";
  return rules::invalid_provider_local_name.summary;
}

/// Returns the summary for a `word` that is not one of the argument's keywords.
inline std::string keyword_summary(const grammar::BlockType& row, const grammar::Argument& argument,
                                   std::string_view word) {
  const bool is_word = text::is_identifier(word);
  if (argument.name == grammar::language_block.name)
    return is_word ? "Unsupported language edition" : "Invalid language edition";
  if (row == grammar::action_trigger_block && argument.reading == grammar::Reading::keyword_list)
    return joined({"Invalid \"event\" value ", is_word ? word : ""});
  return joined({"Invalid \"", argument.name, "\" keyword"});
}

/// Returns whether `row` reserves the name for a block rather than for an argument.
inline bool is_reserved_block(const grammar::BlockType& row, std::string_view name) {
  for (const grammar::BlockType* block :
       {&grammar::locals_block, &grammar::resource_lifecycle_block, &grammar::provider_block,
        &grammar::postcondition_block, &grammar::required_providers_block}) {
    if (block->name == name) return grammar::is_reserved(row, name);
  }
  return false;
}

/// In native syntax, this replaces the summary of `rules::unsupported_argument`.
inline constexpr std::string_view native_unsupported_argument = "Unsupported argument";

/// Explains that a block is written as an argument, or the reverse. `written` says which.
inline std::string wrong_item_text(std::string_view name, Tag written) {
  return written == Tag::block ? joined({"\"", name, "\" is an argument, not a block; write ", name,
                                         " = ... instead."})
                               : joined({"\"", name, "\" is a block, not an argument; write ", name,
                                         " { ... } without =."});
}

inline Finding extraneous_label(std::string_view type, std::size_t most) {
  return {rules::label_count, joined({"Extraneous label for ", type}),
          joined({"This block takes ", most == 0 ? "no" : std::to_string(most),
                  most == 1 ? " label" : " labels", "; remove this one."})};
}

inline Finding missing_label(std::string_view type, std::string_view label) {
  return {rules::label_count, joined({"Missing ", label, " for ", type}),
          joined({"Expected the block's ", label, " as a label before the brace."})};
}

/// Turns the explanation of a syntax error into a sentence.
inline std::string sentence(std::string_view clause) {
  std::string out = joined({clause, "."});
  if (out[0] >= 'a' && out[0] <= 'z') out[0] = static_cast<char>(out[0] - 'a' + 'A');
  return out;
}

inline Finding native_syntax_finding(const SyntaxProblem& error) {
  if (error.is_too_deep) return {rules::too_deep, sentence(error.detail)};
  return {rules::native_syntax, error.summary, sentence(error.detail)};
}

/// Returns the summary for a property that `row` does not allow.
/// @param item whether native syntax spells it as an argument or as a block; null for JSON
inline std::string unknown_property_summary(const grammar::BlockType& row, std::string_view name,
                                            Tag item) {
  const bool is_reserved =
      grammar::is_reserved(row, name) && name != grammar::argument_escape_block.name &&
      (item == Tag::null || (item == Tag::block) == is_reserved_block(row, name));
  if (item == Tag::block && row.content == grammar::Content::free_form)
    return joined({"Unexpected \"", name, "\" block"});
  if (!is_reserved)
    return std::string(item == Tag::block      ? rules::unsupported_block.summary
                       : item == Tag::argument ? native_unsupported_argument
                                               : rules::unsupported_argument.summary);
  if (row == grammar::module_file) return "Invalid required_providers block";
  if (row == grammar::data_lifecycle_block) return "Invalid data resource lifecycle argument";
  if (row == grammar::ephemeral_lifecycle_block) return std::string(ephemeral_lifecycle_summary);
  if (row == grammar::scoped_data_block && name != grammar::locals_block.name)
    return name == grammar::data_lifecycle_block.name
               ? "Invalid lifecycle block"
               : joined({"Invalid \"", name, "\" attribute"});
  if (row == grammar::output_block) return "Postconditions are not allowed";
  return joined(
      {is_reserved_block(row, name) ? "Reserved block type name in " : "Reserved argument name in ",
       row.name, " block"});
}

/// Returns the summary for a label that Terraform reserves.
inline std::string reserved_label_summary(const grammar::BlockType& row, std::size_t label,
                                          std::string_view text) {
  if (row.name == grammar::provisioner_block.name)
    return joined({"The \"", text, "\" provisioner has been removed"});
  return std::string(label_summary(row, label));
}

/// Returns the summary for a second block where only one is allowed.
inline std::string repeated_block_summary(const grammar::BlockType& parent, std::string_view type) {
  if (type == grammar::argument_escape_block.name) return "Duplicate escaping block";
  if (parent == grammar::dynamic_block) return "Extraneous dynamic content block";
  if (parent == grammar::check_block) return "Multiple data resource blocks";
  if (type == grammar::backend_block.name) return std::string(second_backend_summary);
  if (type == grammar::cloud_block.name) return std::string(second_cloud_summary);
  if (type == grammar::variables_block.name) return "Multiple \"variables\" blocks";
  return joined({"Duplicate ", type, " block"});
}

/// Returns the summary for a missing required block.
inline std::string missing_block_summary(const grammar::BlockType& parent, std::string_view type) {
  if (parent == grammar::dynamic_block) return "Missing dynamic content block";
  if (parent == grammar::check_block) return "Zero assert blocks";
  return joined({"Missing ", type, " block"});
}

/// Returns the summary for a duplicate declaration in the top-level `block`.
inline std::string collision_summary(BlockRef block, const Collision& collision) {
  const grammar::BlockType& row = block.row();
  const std::string_view type = collision.is_within_block ? collision.item.name() : block.type();
  if (collision.is_within_block) return joined({"Duplicate ", type, " block"});
  if (row == grammar::variable_block) return "Duplicate variable declaration";
  if (row == grammar::output_block) return "Duplicate output definition";
  if (row == grammar::module_block) return "Duplicate module call";
  if (row == grammar::locals_block) return "Duplicate local value definition";
  if (row == grammar::provider_block) return "Duplicate provider configuration";
  if (row == grammar::mock_provider_block) return "Duplicate provider block";
  if (row == grammar::terraform_block && collision.item.as_block()) {
    const grammar::BlockType* nested = &collision.item.as_block().row();
    if (nested == grammar::required_providers_block)
      return "Duplicate required providers configuration";
    if (nested == grammar::backend_block || nested == grammar::cloud_block ||
        nested == grammar::provider_meta_block)
      return repeated_block_summary(row, nested->name);
  }
  if (row == grammar::run_block) return "Duplicate \"run\" block names";
  const std::string_view label = block.label(0);
  if (row == grammar::resource_block || row == grammar::data_block ||
      row == grammar::ephemeral_block || row == grammar::check_block)
    return joined({"Duplicate ", type, " \"", label, "\" configuration"});
  if (row == grammar::import_block && collision.item) {
    return joined({"Duplicate import configuration for \"",
                   collision.item.as_argument().value().text(), "\""});
  }
  if (row == grammar::variables_block || row == grammar::test_block)
    return joined({"Multiple \"", type, "\" blocks"});
  return joined({"Duplicate ", type, " block"});
}

/// Describes a conflict between the top-level `block` and an earlier declaration.
inline Finding collision_finding(BlockRef block, const Collision& collision, FileKind kind) {
  if (!collision.conflicts_with.empty()) {
    return {rules::excluded_block, backend_with_cloud_summary,
            joined({collision.what, " cannot be combined with ", collision.conflicts_with,
                    "; use only one of them."})};
  }
  return {rules::duplicate_declaration, collision_summary(block, collision),
          joined({collision.what, " is declared twice; it must be unique within ",
                  scope_of(collision, kind), "."})};
}

}  // namespace tfpp::detail
