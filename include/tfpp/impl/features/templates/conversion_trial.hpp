// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/filled_variables.hpp>

#include <cstddef>

namespace tfpp::detail {

/// Chooses how `fill_variables` has Terraform convert an expression to a type with nested parts.
/// The short form fails for some values, so it needs a proof.
class ConversionTrial {
 public:
  ConversionTrial(FilledVariables& variables, FilledVariable& variable)
      : variables_(variables), variable_(variable) {}

  /// @throws Error if no form has the value that a module's input would have.
  void choose_spelling() {
    const EvaluatedType& type = variable_.constraint.type();
    if (type.depth() <= 2 || !may_refer_to_anything(node_of(variable_.given))) return;
    const EvaluatedValue given = evaluate_value(variable_.given, variables_).value;
    EvaluatedArgument converted = evaluate_spelling();
    variable_.types_nulls = !converted.ok() || hides_shape(given, TypedSpelling(type), false);
    if (variable_.types_nulls) converted = evaluate_spelling();
    const bool spreads_secret = !variable_.is_sensitive && !variable_.uses.empty() &&
                                marks_of(converted.value) != marks_of(given);
    if (converted.ok() && !spreads_secret) return;
    variable_.reject(
        {"no expression converts the value to the variable's type as a module's input "
         "is converted; pass the collection itself, or call the template as a module"});
  }

 private:
  EvaluatedArgument evaluate_spelling() {
    const Value spelled = variable_.spelled(/*is_exact=*/true);
    return evaluate_value({node_of(spelled), {}}, variables_);
  }

  /// Returns whether an object in a collection may have a null or empty part that is unknown here.
  static bool hides_shape(const EvaluatedValue& value, const TypedSpelling& spelling,
                          bool is_in_collection) {
    const EvaluatedType& type = spelling.type();
    if (type.depth() == 1 || value.is_null()) return false;
    if (!value.is_known()) return is_in_collection || type.depth() > 3;
    for (std::size_t i = 0; i < value.size(); ++i) {
      std::size_t part = i;
      if (type.is(EvaluatedKind::object)) {
        if (value.type().is_sequence()) return false;
        part = type.find(value.key(i));
      }
      if (!type.is_collection() && part >= type.attributes().size() + type.elements().size())
        continue;
      if (hides_shape(value.elements()[i], spelling.part(part),
                      is_in_collection || type.is_collection()))
        return true;
    }
    return false;
  }

  FilledVariables& variables_;
  FilledVariable& variable_;
};

}  // namespace tfpp::detail
