// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/linked/linked.hpp>
#include <tfpp/impl/features/edit/rewriter.hpp>
#include <tfpp/impl/features/templates/filled_variables.hpp>
#include <tfpp/impl/features/templates/render/value_reducer.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace tfpp::detail {

/// Gives each variable of a template its value, as a call of a module does.
class TemplateInputs {
 public:
  /// @throws Error if a value is missing, ambiguous or invalid.
  TemplateInputs(const Document& model, const ValueReader& values, bool ignores_unknown_keys)
      : model_(model), variables_(model, ignores_unknown_keys) {
    add_values(values);
    variables_.problems().attempt([&] { reject_ambiguous_references(); });
    // A validation writes nothing, so it may use the linked libraries.
    variables_.validate_all(
        [&](const BlockView& validation) { return move_to_kept_variable(validation); });
    variables_.forget_locals();
  }

  [[nodiscard]] FilledVariables& variables() noexcept { return variables_; }

  /// Returns whether the caller keeps a variable or a local value by passing a reference to it.
  [[nodiscard]] bool is_kept(const std::string& address) const {
    return explicitly_kept_.contains(address);
  }

  /// Returns the kept local values that the value of a variable refers to.
  /// @param address such as `var.a`
  [[nodiscard]] std::span<const std::string> kept_locals_in(const std::string& address) const {
    const auto found = kept_locals_in_.find(address);
    if (found == kept_locals_in_.end()) return {};
    return found->second;
  }

  /// Returns the validations that move from substituted variables to the kept variable `name`.
  [[nodiscard]] std::span<const BlockRef> validations_moved_to(std::string_view name) const {
    const auto found = moved_validations_.find(std::string(name));
    if (found == moved_validations_.end()) return {};
    return found->second;
  }

  /// Returns a scope in which the variables are defined.
  RenderScope make_scope() {
    std::size_t steps = EvaluationBudget::default_steps;
    for (const FilledVariable* const variable : variables_.all())
      steps += 256 * variable->value.weight();
    RenderScope scope(steps);
    for (const BlockView& declaration : model_.variables()) {
      if (variables_.find(declaration.label(0)) == nullptr)
        scope.define(address_of(declaration),
                     {{TermForm::reference, unknown_value_of(declaration)}});
    }
    for (const FilledVariable* const variable : variables_.all())
      scope.define(address_of(variable->declaration), {term_for(*variable, scope), true});
    return scope;
  }

 private:
  static std::string address_of(const BlockView& variable) {
    return joined({"var.", variable.label(0)});
  }

  static EvaluatedMarks marks_of(const BlockView& variable) {
    EvaluatedMarks marks = EvaluatedMarks::none;
    if (variable.argument("sensitive").value_or(false)) marks = EvaluatedMarks::sensitive;
    if (variable.argument("ephemeral").value_or(false)) marks = marks | EvaluatedMarks::ephemeral;
    return marks;
  }

  static EvaluatedValue unknown_value_of(const BlockView& variable) {
    EvaluatedValue value;
    if (const ValueReader type = variable.argument("type"); type.exists())
      value = EvaluatedValue::unknown(TypeConstraint(type.as_type()).type().without_optional());
    if (!variable.argument("nullable").value_or(true)) value = value.never_null();
    return with_marks(value, marks_of(variable));
  }

  static bool is_expression(const ValueReader& value, std::string_view text) {
    return value.is_expr() && to_native(value) == text;
  }

  void keep_local(const ObjectMember& member) {
    const std::string address(member.name);
    const std::string_view name = member.name.substr(member.name.find('.') + 1);
    const auto reject = [&](std::initializer_list<std::string_view> message) {
      fail_with(
          joined(message),
          about_value({rules::undeclared_variable_value, "there is no such variable"}, address));
    };
    if (!is_declared(address)) {
      SimilarNames similar(name);
      for (const ArgumentView& local : model_.locals()) similar.consider(local.name);
      reject({"cannot keep ", address, ": the template has no such local value; ",
              similar.best().empty() ? "remove it from the values"
                                     : joined({"did you mean \"local.", similar.best(), "\"?"})});
    }
    if (!is_expression(member.value, address))
      reject({"cannot set ", address,
              ": a local value takes no value from the caller; pass local(\"", name,
              "\") to keep it, or make it a variable"});
    explicitly_kept_.insert(address);
  }

  void add_values(const ValueReader& values) {
    const HiddenLibraries hidden;
    for (const ObjectMember& member : values.members()) {
      const bool names_local = member.name.starts_with("local.");
      // A reference under the name of a local value is an instruction, and not data.
      if (!(names_local && member.value.is_expr()) && variables_.skips(member)) continue;
      if (names_local) {
        variables_.problems().attempt([&] { keep_local(member); });
      } else if (is_expression(member.value, joined({"var.", member.name}))) {
        variables_.problems().attempt(
            [&] { explicitly_kept_.insert(address_of(variables_.declaration(member.name))); });
      } else {
        variables_.add(member);
      }
    }
    std::string missing;
    Diagnostics unset;
    for (const BlockView& variable : model_.variables()) {
      const bool stays = marks_of(variable) != EvaluatedMarks::none ||
                         explicitly_kept_.contains(address_of(variable));
      if (stays || variables_.find(variable.label(0)) != nullptr) continue;
      if (variable.argument("default").exists()) {
        variables_.add_default(variable);
      } else {
        missing += joined({missing.empty() ? "" : ", ", address_of(variable)});
        unset.add(
            about_value({rules::invalid_variable_value, "a value is required"}, variable.label(0)));
      }
    }
    if (missing.empty()) return;
    variables_.problems().attempt([&] {
      fail_with(
          joined({"cannot render the template: there is no value and no default for ", missing,
                  "; pass a value, nullptr for null, or var(\"NAME\") to keep the variable"}),
          unset);
    });
  }

  /// Moves a validation to the kept variable that it reads, if there is one. The renderer drops one
  /// that has passed, so that the linked libraries change no byte.
  bool move_to_kept_variable(const BlockView& validation) {
    const std::optional<std::string> kept_variable = only_kept_variable_in(validation);
    if (kept_variable) moved_validations_[*kept_variable].push_back(node_of(validation));
    return kept_variable.has_value();
  }

  /// Returns the variable that is kept, if a validation reads nothing else but known values. With
  /// any other reference, moving the validation could close a cycle.
  [[nodiscard]] std::optional<std::string> only_kept_variable_in(
      const BlockView& validation) const {
    std::optional<std::string> open;
    for (const auto& [name, value] : validation.arguments()) {
      if (!may_refer_to_anything(node_of(value))) continue;
      for (const Reference& used : references(value.as_expr())) {
        if (used.address.kind != AddressKind::variable) return std::nullopt;
        if (const FilledVariable* const filled = variables_.find(used.address)) {
          if (!filled->uses.empty()) return std::nullopt;
          continue;
        }
        if (!model_.find(used.address.text())) return std::nullopt;
        if (open && *open != used.address.name) return std::nullopt;
        open = used.address.name;
      }
    }
    return open;
  }

  void reject_ambiguous_references() {
    for (const FilledVariable* const variable : variables_.all()) {
      for (const Reference& used : variable->uses) {
        const std::string address = used.address.text();
        const AddressKind kind = used.address.kind;
        if (kind == AddressKind::each || kind == AddressKind::count || kind == AddressKind::self_)
          variable->reject(
              {"the value refers to ", address,
               ", which exists only inside a block; render the template once for each element"});
        if (kind == AddressKind::local && is_kept(address))
          kept_locals_in_[address_of(variable->declaration)].push_back(address);
        if (!is_declared(address) || is_kept(address)) continue;
        variable->reject({"the value refers to ", address,
                          ", which the template declares too; pass "
                          "scope.outer(value), and add the result through that Scope"});
      }
    }
  }

  bool is_declared(const std::string& address) {
    if (declared_.empty()) {
      for (const BlockView& block : model_.blocks())
        for (const std::string& own : declared_by(node_of(block))) declared_.insert(own);
    }
    return declared_.contains(address);
  }

  static Term term_for(const FilledVariable& variable, RenderScope& scope) {
    const Term given = ValueReducer(scope, variable.given).reduce().term;
    // Only a known value shows what `any` stands for.
    const EvaluatedType& type =
        variable.value.is_wholly_known() ? variable.value.type() : variable.constraint.type();
    Term term = TermConversion(variable.spelling(type)).of(given);
    term.variable = variable.declaration.label(0);
    if (!variable.value.is_wholly_known() && converts_objects_in_collection(term)) {
      variable.reject(
          {"an expression cannot be converted to a collection of objects as a module's input "
           "is; pass the collection itself, whose members may be expressions, or call the template "
           "as a module"});
    }
    return with_marks(mark_dependent_and_fold(term), marks_of(variable.declaration));
  }

  static bool converts_objects_in_collection(const Term& term) {
    if (term.form == TermForm::conversion)
      return has_objects_in_collection(term.content->conversion->type());
    return term.is_compound() &&
           std::ranges::any_of(term.parts(), converts_objects_in_collection, &TermPart::term);
  }

  static bool has_objects_in_collection(const EvaluatedType& type) {
    if (type.depth() == 1) return false;
    if (type.is_collection() && type.element().is(EvaluatedKind::object)) return true;
    return std::ranges::any_of(part_types(type), has_objects_in_collection);
  }

  const Document& model_;
  FilledVariables variables_;
  /// See `is_kept`.
  std::unordered_set<std::string> explicitly_kept_{};
  std::unordered_map<std::string, std::vector<std::string>> kept_locals_in_{};
  /// The addresses that the template declares. `is_declared` collects them on demand.
  std::unordered_set<std::string> declared_{};
  std::unordered_map<std::string, std::vector<BlockRef>> moved_validations_{};
};

}  // namespace tfpp::detail
