// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/model/name_check.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/load/reporter.hpp>
#include <tfpp/impl/load/state.hpp>
#include <tfpp/impl/load/summaries.hpp>

#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Checks the items of the innermost body against each other and against its grammar row:
/// duplicates, mutually exclusive items and required items.
class BodyCheck {
 public:
  BodyCheck(const LoadState& state, LoadReporter& reporter) noexcept
      : state_(state), tape_(state.tape()), body_(state.bodies().top()), reporter_(reporter) {}

  /// Checks an argument name that the author chose, such as that of a local value.
  void check_argument_name(std::string_view name) const {
    const grammar::NameKind kind = body_.row->rest_name;
    if (is_valid_name(kind, name)) return;
    reporter_.add(
        {rules::invalid_name, argument_name_summary(kind), invalid_name_text(kind, name) + '.'},
        state_.property().token);
  }

  /// Checks the current argument, which has the same name as `earlier`.
  void check_repeated_argument(const SeenNames::Seen& earlier) const {
    // A provider's nested blocks may be spread over several properties with the same name.
    if (state_.property().is_open && may_spell_blocks(state_.property_value()) &&
        may_spell_blocks(tape_.cursor<ArgumentRef>(earlier.at).value()))
      return;
    const bool is_free_form = body_.row->content == grammar::Content::free_form;
    Finding finding(is_free_form ? rules::duplicate_attribute : rules::duplicate_argument,
                    joined({"The argument \"", state_.property_name(),
                            "\" is already set in this body; keep only one."}));
    if (state_.context().syntax == Syntax::native)
      finding = {rules::redefined_argument, std::move(finding.detail)};
    reporter_.add(std::move(finding), state_.property().token).earlier = earlier.token;
  }

  /// Reports each earlier argument that excludes the current one.
  void check_excluded_arguments() const {
    const OpenProperty& property = state_.property();
    const Items earlier = tape_.items(body_.items).before(tape_.cursor<ItemRef>(property.at));
    for (std::string_view names = property.listed->excludes; !names.empty();) {
      const std::string_view name = grammar::take_word(names);
      for (const ArgumentRef item : earlier.arguments()) {
        if (item.name() != name) continue;
        // Terraform always names count before for_each.
        const bool is_swapped = property.listed->role == grammar::Role::count;
        report_combination(rules::excluded_argument, is_swapped ? property.listed->name : name,
                           is_swapped ? name : property.listed->name, token_of_conflict(item));
      }
    }
  }

  /// Checks the nested block that has just been opened against the earlier items of `parent`.
  void check_siblings(const OpenBody& parent) const {
    const std::string_view type = body_.row->name;
    const grammar::NestedBlock* nested = grammar::find_nested_block(*parent.row, type);
    if (nested == nullptr) return;
    const Items earlier = tape_.items(parent.items).before(tape_.cursor<ItemRef>(body_.at));
    // `DeclarationCheck` handles the conflicts that span a whole module.
    if (nested->type->uniqueness == grammar::Uniqueness::none) {
      for (std::string_view names = nested->excludes; !names.empty();) {
        const std::string_view name = grammar::take_word(names);
        if (earlier.find(name)) report_combination(rules::excluded_block, name, type, body_.token);
      }
    }
    const bool is_limited =
        is_single(*nested) || (body_.row == grammar::removed_lifecycle_block && is_for_opentofu());
    if (!is_limited || !earlier.block(type)) return;
    reporter_.add({rules::repeated_block, repeated_block_summary(*parent.row, type),
                   joined({"Only one ", type, " block is allowed here."})},
                  body_.token);
  }

  /// Reports the required items that are missing when the body closes.
  void check_complete() const {
    if (state_.context().is_override) return;
    for_each_missing(
        *body_.row, tape_.items(body_.items),
        [&](const grammar::Argument& argument) {
          if (!state_.context().has(argument.since)) return;
          if (argument.role == grammar::Role::import_id && has_import_identity()) {
            reporter_.add({rules::missing_argument, "Invalid import block",
                           "An import block must set either \"id\" or \"identity\"."},
                          body_.token);
            return;
          }
          reporter_.add({rules::missing_argument, joined({"The argument \"", argument.name,
                                                          "\" is required, but it is not set."})},
                        state_.token());
        },
        [&](const grammar::NestedBlock& nested) {
          reporter_.add({rules::missing_block, missing_block_summary(*body_.row, nested.type->name),
                         joined({"At least one ", nested.type->name, " block is required here."})},
                        body_.row == grammar::dynamic_block ? state_.token() : body_.token);
        });
  }

 private:
  [[nodiscard]] bool is_for_opentofu() const noexcept {
    return state_.context().target_or_default().product == grammar::Product::opentofu;
  }

  [[nodiscard]] bool has_import_identity() const noexcept {
    return state_.context().target &&
           state_.context().has(grammar::find_argument(grammar::import_block, "identity")->since);
  }

  /// Terraform points at the later of two conflicting arguments, and OpenTofu at the earlier.
  [[nodiscard]] TokenIndex token_of_conflict(ArgumentRef earlier) const {
    const grammar::Role role = state_.property().listed->role;
    const bool is_repeating = role == grammar::Role::count || role == grammar::Role::for_each;
    const SeenNames::Seen* seen = body_.names.find(tape_.offset_of(earlier));
    return is_repeating && is_for_opentofu() && seen != nullptr ? seen->token
                                                                : state_.property().token;
  }

  TFPP_COLD void report_combination(const Rule& rule, std::string_view first,
                                    std::string_view second, TokenIndex token) const {
    reporter_.add({rule, joined({"Invalid combination of \"", first, "\" and \"", second, "\""}),
                   joined({"Use either \"", first, "\" or \"", second, "\" here, not both."})},
                  token);
  }

  const LoadState& state_;
  const Tape& tape_;
  const OpenBody& body_;
  LoadReporter& reporter_;
};

}  // namespace tfpp::detail
