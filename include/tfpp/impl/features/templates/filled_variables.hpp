// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/compare/secrets/secret_index.hpp>
#include <tfpp/impl/features/functions/evaluator/discarded_attributes.hpp>
#include <tfpp/impl/features/templates/any_values.hpp>
#include <tfpp/impl/features/templates/given_data.hpp>
#include <tfpp/impl/features/templates/input_problems.hpp>
#include <tfpp/impl/features/templates/typed_spelling.hpp>

#include <cstddef>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A variable and its new value.
struct FilledVariable {
  BlockView declaration;
  ValueReader given;
  TypeConstraint constraint{};
  /// The default, if it replaces null.
  std::optional<EvaluatedValue> fallback{};
  /// What is known of the converted value.
  EvaluatedValue value{};
  bool is_sensitive = false;
  /// What `given` refers to.
  std::vector<Reference> uses{};
  /// See `TypedSpelling::with_typed_nulls`.
  bool types_nulls = false;
  /// Holds `given`, if that is a copy from `GivenData`.
  std::optional<Value> retyped{};
  /// Whether the value could not be converted, so that nothing is known of it.
  bool is_rejected = false;

  [[nodiscard]] bool has_default() const {
    return node_of(given) == node_of(declaration.argument("default"));
  }

  /// Throws an error about the value. A default of the wrong type is the template's fault.
  /// @param inside See `about_value`.
  [[noreturn]] void reject(std::string_view reason, Finding finding,
                           std::string_view inside = {}) const {
    if (has_default() && finding.violates(rules::invalid_variable_value))
      finding = {rules::invalid_template, finding.detail};
    fail_with(joined({"cannot fill var.", declaration.label(0), ": ", reason}),
              about_value(finding, declaration.label(0), inside));
  }
  [[noreturn]] void reject(std::initializer_list<std::string_view> reason,
                           const Rule& rule = rules::invalid_variable_value) const {
    reject(joined(reason), {rule, joined(reason)});
  }
  [[noreturn]] void reject(const ConversionProblem& problem) const {
    reject(problem.text(), {rules::invalid_variable_value, problem.message}, problem.path);
  }

  /// Returns the addresses that take the variable's place in `depends_on`.
  [[nodiscard]] std::vector<std::string> dependencies() const {
    std::vector<std::string> addresses;
    for (const Reference& used : uses)
      if (used.address.kind <= AddressKind::module) addresses.push_back(used.address.text());
    return addresses;
  }

  [[nodiscard]] TypedSpelling spelling(const EvaluatedType& type) const {
    return TypedSpelling(type, constraint.defaults(), fallback ? &*fallback : nullptr);
  }

  /// See `TypedSpelling::of`.
  [[nodiscard]] Value spelled(bool is_exact) const {
    // Only a literal shows what `any` stands for.
    const bool is_literal = !may_refer_to_anything(node_of(given)) && value.is_wholly_known();
    TypedSpelling how = spelling(is_literal ? value.type() : constraint.type());
    if (types_nulls) how = how.with_typed_nulls();
    Value typed = how.of(given, is_exact);
    if (!is_sensitive) return typed;
    const ValueView view(typed);
    return call("sensitive", {&view});
  }
};

/// Converts and validates the values for a template, and evaluates its expressions with them.
class FilledVariables final : public EvaluationHooks {
 public:
  FilledVariables(const Document& document, bool ignores_unknown_keys)
      : document_(document), ignores_unknown_keys_(ignores_unknown_keys) {
    for (const BlockView& variable : document.variables()) declared_[variable.label(0)] = variable;
    forget_locals();
  }

  /// @throws Error if the document does not declare the variable.
  [[nodiscard]] const BlockView& declaration(std::string_view name) const {
    const auto found = declared_.find(name);
    if (found == declared_.end()) fail_unknown(name);
    return found->second;
  }

  /// Returns whether a key of the values is left out: a comment, a holder of anchors, or an unknown
  /// key that the caller allows.
  [[nodiscard]] bool skips(const ObjectMember& member) const {
    if (declared_.contains(member.name)) return false;
    const KeyFate fate = fate_of(node_of(member.key), KeyTarget::unknown_name);
    return fate == KeyFate::ordinary ? ignores_unknown_keys_ || member.name == comment_property
                                     : fate == KeyFate::left_out;
  }

  /// Converts a value of the caller, which must outlive this object.
  void add(const ObjectMember& member) {
    if (skips(member)) return;
    problems_.attempt([&] {
      if (is_holder(node_of(member.key)) && !declared_.contains(member.name)) {
        const std::string problem = holder_in_layers(member.name);
        fail_with(joined({"cannot fill var.", member.name, ": ", problem}),
                  about_value({rules::undeclared_variable_value, problem}, member.name));
      }
      const BlockView& block = declaration(member.name);
      if (is_blank_key(node_of(member.value)) && !block.argument("default").is_null())
        return add_blank(block, member.value);
      FilledVariable& variable = start(member.name, member.value);
      has_data_notes(node_of(member.value)) ? prepare_data(variable) : prepare(variable);
    });
  }

  /// Converts the default of a variable.
  void add_default(const BlockView& variable) {
    problems_.attempt([&] { prepare(start(variable.label(0), variable.at("default"))); });
  }

  /// Returns the errors of `add` and `add_default`, until `validate_all` throws them.
  [[nodiscard]] InputProblems& problems() noexcept { return problems_; }

  /// Returns the variables in the order in which they were added.
  [[nodiscard]] const std::vector<FilledVariable*>& all() noexcept { return in_order_; }

  /// @param is_postponed Returns whether a validation stays in the result, so that Terraform can
  ///   decide it.
  /// @throws Error with all wrong values and failed validations.
  void validate_all(FunctionRef<bool(const BlockView&)> is_postponed) {
    for (const FilledVariable* const variable : in_order_) {
      if (variable->is_rejected) continue;
      for (const BlockView& validation : variable->declaration.static_blocks("validation")) {
        problems_.attempt([&] {
          const bool has_passed = passes(*variable, validation);
          if (!is_postponed(validation) && !has_passed) reject_undecided(*variable, validation);
        });
      }
    }
    problems_.reject();
  }

  /// Returns false if the validation cannot be decided.
  /// @throws Error if it fails.
  bool passes(const FilledVariable& variable, const BlockView& validation) {
    EvaluationBudget budget = conversion_budget(variable.value);
    const EvaluatedArgument result = evaluate_value(validation.at("condition"), *this, budget);
    if (!result.ok() && variable.value.is_null() && !variable.has_default())
      variable.reject(joined({subject_of(validation), " fails: ", detail_of(result)}),
                      {rules::failed_validation, "The value must not be null."});
    if (!result.ok() && reads_given_value(validation) &&
        !any_values().always_has(result.problems.front()))
      variable.reject(joined({subject_of(validation), " fails: ", detail_of(result)}),
                      {rules::failed_validation, "The value is not valid."});
    if (!result.ok())
      variable.reject({subject_of(validation), " fails: ", detail_of(result)},
                      rules::invalid_template);
    const EvaluatedValue verdict = convert(result.value, EvaluatedType::boolean()).value;
    if (!verdict.is_known()) return false;
    if (verdict.has_content() && verdict.as_bool()) return true;
    const ValueReader source = validation.argument("error_message");
    const EvaluatedValue message = evaluate_value(source, *this).value;
    const bool is_shown = message.has_content() && message.kind() == EvaluatedKind::string &&
                          marks_of(message) == EvaluatedMarks::none &&
                          may_show(node_of(source), message.as_string());
    variable.reject(
        joined({subject_of(validation), " fails", is_shown ? ": " + message.as_string() : ""}),
        {reads_given_value(validation) ? rules::failed_validation : rules::invalid_template,
         is_shown ? message.as_string() : "The value is not valid."});
  }

  [[noreturn]] void reject_undecided(const FilledVariable& variable,
                                     const BlockView& validation) const {
    variable.reject(
        {"cannot decide ", subject_of(validation), "; ",
         lacks_library_ ? "link tfpp::functions" : "pass literals for all that it reads",
         ", or first remove it from the variable with erase_blocks(\"validation\")"},
        rules::invalid_template);
  }

  [[nodiscard]] const Document& document() const noexcept { return document_; }

  /// Returns an evaluator to which the filled variables are unknown, apart from their types.
  [[nodiscard]] AnyValues any_values() const {
    return {document_, [this](std::string_view name) {
              const FilledVariable* const variable = find(name);
              return variable == nullptr ? std::nullopt
                                         : std::optional(variable->constraint.type());
            }};
  }

  /// Searches the document and the values for secrets. Call it only to report an error.
  [[nodiscard]] std::unique_ptr<SecretIndex> secrets() const {
    auto index = std::make_unique<SecretIndex>();
    index->add(document_);
    for (const FilledVariable* const variable : in_order_) {
      if (!variable->has_default())
        index->add_given({variable->declaration.label(0), variable->given});
    }
    return index;
  }

  /// Returns whether an error may quote `text`, the result of the `error_message` at `source`.
  [[nodiscard]] bool may_show(ValueRef source, std::string_view text) const {
    return !may_refer_to_anything(source) || !secrets()->messages().are_in_result(source, text);
  }

  /// Has the local values evaluated anew when they are next read.
  void forget_locals() {
    for (const BlockView& block : document_.blocks(grammar::locals_block.name))
      for (const auto& [name, value] : block.arguments()) locals_[name] = {value};
  }

  /// Counts the evaluated references that depend on a filled variable.
  [[nodiscard]] std::size_t reads() const noexcept { return reads_; }

  [[nodiscard]] const FilledVariable* find(std::string_view name) const {
    const auto found = filled_.find(name);
    return found == filled_.end() ? nullptr : &found->second;
  }
  [[nodiscard]] const FilledVariable* find(const Address& address) const {
    return address.kind == AddressKind::variable ? find(address.name) : nullptr;
  }

  /// Evaluates `value`. The result is unknown and has no problems unless it uses a filled variable.
  EvaluatedArgument effect_on(const ValueReader& value) {
    const std::size_t before = reads_;
    const EvaluatedArgument result = evaluate_value(value, *this);
    return reads_ == before ? EvaluatedArgument() : result;
  }

  ReferencedValue value_of(const SyntaxNode& reference) override {
    const Address address = read_address(reference).address;
    if (const FilledVariable* variable = find(address)) {
      ++reads_;
      return {variable->is_rejected ? EvaluatedValue() : variable->value, 1};
    }
    const auto found = locals_.find(address.name);
    if (address.kind != AddressKind::local || found == locals_.end()) return {};
    Local& local = found->second;
    if (local.source.exists() && depth_ < max_local_depth) {
      const std::size_t before = reads_;
      ++depth_;
      local.value = evaluate_value(std::exchange(local.source, {}), *this).value;
      --depth_;
      local.uses_filled = reads_ != before;
    }
    if (local.uses_filled) ++reads_;
    return {local.value, 1};
  }

  void lacks_library(std::string_view /*operation*/) override { lacks_library_ = true; }

 private:
  struct Local {
    /// Absent once evaluation has started, so that a cycle is unknown.
    ValueReader source{};
    EvaluatedValue value{};
    bool uses_filled = false;
  };
  static constexpr std::size_t max_local_depth = 16;
  static constexpr std::size_t most_shown = 100;

  [[nodiscard]] std::string_view similar_variable(std::string_view name) const {
    SimilarNames similar(name);
    for (const BlockView& variable : document_.variables()) similar.consider(variable.label(0));
    return similar.best();
  }

  [[noreturn]] void fail_unknown(std::string_view name) const {
    const std::string_view similar = similar_variable(name);
    const std::string hint = similar.empty() ? "" : joined({"; did you mean \"", similar, "\"?"});
    fail_with(
        joined({"cannot fill var.", name, ": the document does not declare it", hint}),
        about_value({rules::undeclared_variable_value, "there is no such variable" + hint}, name));
  }

  FilledVariable& start(std::string_view name, const ValueReader& value) {
    const BlockView& block = declaration(name);
    FilledVariable& variable = filled_[name];
    variable = {.declaration = block, .given = value, .is_rejected = true};
    in_order_.push_back(&variable);
    if (const ValueReader type = block.argument("type"); type.exists())
      variable.constraint = TypeConstraint(type.as_type());
    return variable;
  }

  static EvaluatedValue default_of(const BlockView& variable) {
    const ValueReader source = variable.argument("default");
    EvaluationHooks nothing;
    return source.exists() ? evaluate_value(source, nothing).value : EvaluatedValue();
  }

  /// Handles a key without a value for a variable that has a default.
  void add_blank(const BlockView& variable, const ValueReader& blank) {
    const ValueReader type = variable.argument("type");
    const TypeConstraint constraint =
        type.exists() ? TypeConstraint(type.as_type()) : TypeConstraint();
    const std::string problem =
        problem_of_blank(is_empty_default(default_of(variable), constraint.defaults())
                             ? BlankEffect::empty
                             : BlankEffect::overrides_default);
    if (!problem.empty()) start(variable.label(0), blank).reject({problem});
    // Without a value, these stay variables.
    if (!variable.argument("sensitive").value_or(false) &&
        !variable.argument("ephemeral").value_or(false))
      add_default(variable);
  }

  /// Like `prepare`, for a value with parts from a YAML file or a table.
  void prepare_data(FilledVariable& variable) const {
    const auto prepare_with = [&](Value copy) {
      variable.is_rejected = true;
      variable.retyped = std::move(copy);
      variable.given = ValueReader(node_of(*variable.retyped), place_of(variable.given));
      prepare(variable);
    };
    const TypeConstraint& constraint = variable.constraint;
    const bool is_open = constraint.type().has_dynamic();
    const GivenData data(node_of(variable.given),
                         {constraint.type(), constraint.defaults(),
                          is_open ? default_of(variable.declaration).type() : EvaluatedType()},
                         ignores_unknown_keys_);
    reject_all(variable, data.problems());
    prepare_with(data.value());
    // A collection of `any` converts its numbers to strings if it also has a string.
    if (is_open && !constraint.type().is_dynamic())
      prepare_with(GivenData::with_strings(node_of(variable.given), variable.value.type()));
    if (const ValueRef part = doubtful_yaml_in(node_of(variable.given)))
      variable.reject({yaml_doubt(part)});
  }

  /// Throws if there are any `problems`, with a diagnostic for each of the first hundred.
  /// @param remedy is for the program, so the diagnostics lack it
  void reject_all(const FilledVariable& variable, const std::vector<ConversionProblem>& problems,
                  std::string_view remedy = {}) const {
    if (problems.empty()) return;
    const bool has_secret_keys = secrets()->messages().are_in_keys(node_of(variable.given));
    InputProblems all;
    for (std::size_t i = 0; i < problems.size() && i < most_shown; ++i) {
      const ConversionProblem shown{problems[i].message, has_secret_keys ? "" : problems[i].path};
      all.attempt([&] {
        variable.reject(joined({shown.text(), remedy}),
                        {rules::invalid_variable_value, shown.message}, shown.path);
      });
    }
    all.reject();
  }

  /// Returns whether a value or one of its parts is a constant other than null.
  static bool has_literal(ValueRef value) {
    for (const ValueRef element : value.elements())
      if (has_literal(element)) return true;
    for (const MemberRef member : value.members())
      if (has_literal(member.value)) return true;
    if (value.is_null() || value.is_compound()) return false;
    const ValueReader reader(value, {});
    EvaluationHooks nothing;
    return !reader.is_expr() || evaluate_value(reader, nothing).value.is_wholly_known();
  }

  [[nodiscard]] std::string detail_of(const EvaluatedArgument& failed) const {
    const ValueProblem& problem = failed.problems.front();
    return secrets()->messages().detail_of(problem, node_of(problem.at));
  }

  [[nodiscard]] EvaluatedValue converted(const FilledVariable& variable,
                                         const ValueReader& value) const {
    EvaluationHooks nothing;
    EvaluationBudget budget(EvaluationBudget::default_steps + node_of(value).byte_size());
    const EvaluatedArgument evaluated = evaluate_value(value, nothing, budget);
    if (!evaluated.ok()) variable.reject({detail_of(evaluated)});
    const Converted result = variable.constraint.convert(evaluated.value);
    if (result.problem) {
      // The message quotes the keys that lead to the problem, unless the value has a mark.
      if (!secrets()->messages().are_in_keys(node_of(value))) variable.reject(*result.problem);
      const Converted hidden =
          variable.constraint.convert(with_marks(evaluated.value, EvaluatedMarks::sensitive));
      variable.reject(hidden.problem.value_or(ConversionProblem{"the value has the wrong type"}));
    }
    if (!variable.has_default() && !ignores_unknown_keys_) {
      std::vector<ConversionProblem> discarded;
      find_discarded(evaluated.value, variable.constraint.type(), {}, discarded);
      reject_all(variable, discarded, " (to skip such keys, pass {.ignore_unknown_keys = true})");
    }
    if (!result.value.is_known() && node_of(value).is_compound() &&
        !may_refer_to_anything(node_of(value)))
      variable.reject(
          {"cannot check the type of the value, because it exceeds the limits of evaluation"});
    return result.value;
  }

  /// Adds a problem for each attribute that the conversion to `type` would silently discard.
  static void find_discarded(const EvaluatedValue& value, const EvaluatedType& type,
                             const std::string& path, std::vector<ConversionProblem>& found) {
    if (!has_parts_of(value, type)) return;
    for (std::size_t i = 0; i < value.size() && found.size() < most_shown; ++i) {
      const std::string step =
          type.is_sequence() ? joined({"[", std::to_string(i), "]"}) : "." + value.key(i);
      if (const EvaluatedType* const part = type_of_part(value, type, i)) {
        find_discarded(value.elements()[i], *part, path + step, found);
      } else if (value.key(i) != comment_property) {
        const std::string meant = similar_unset_attribute(value.key(i), value, type);
        found.push_back(
            {meant.empty() ? "there is no such attribute; remove it, or add it to the type"
                           : joined({"there is no such attribute; did you mean \"", meant, "\"?"}),
             path + step});
      }
    }
  }

  void prepare(FilledVariable& variable) const {
    const BlockView& block = variable.declaration;
    for (const std::string_view mark : {"sensitive", "ephemeral"}) {
      if (block.argument(mark).value_or(false) && has_literal(node_of(variable.given)))
        variable.reject({"it is ", mark,
                         ", and a literal would be written to the file; pass a reference, or leave "
                         "the variable unfilled"});
    }
    variable.is_sensitive = block.argument("sensitive").value_or(false);
    variable.value = converted(variable, variable.given);
    if (may_refer_to_anything(node_of(variable.given)))
      variable.uses = references(variable.given.as_expr());
    if (!block.argument("nullable").value_or(true)) replace_null(variable);
    variable.is_rejected = false;
  }

  void replace_null(FilledVariable& variable) const {
    if (const ValueReader value = variable.declaration.argument("default"); value.exists())
      variable.fallback = converted({variable.declaration, value, variable.constraint}, value);
    if (!variable.value.is_null()) return;
    if (!variable.fallback)
      variable.reject({"the value is null, but the variable is not nullable"});
    variable.value = *variable.fallback;
  }

  /// A validation that reads only defaults fails for every caller.
  [[nodiscard]] bool reads_given_value(const BlockView& validation) const {
    for (const Reference& used : references(validation.at("condition").as_expr()))
      if (const FilledVariable* const read = find(used.address);
          read == nullptr || !read->has_default())
        return true;
    return false;
  }

  [[nodiscard]] std::string subject_of(const BlockView& validation) const {
    if (secrets()->nodes().are_in(node_of(validation.at("condition")))) return "a validation";
    const Expr condition = to_expr(syntax(validation.at("condition").as_expr()), false);
    return joined({"the validation `", to_native(condition), "`"});
  }

  const Document& document_;
  bool ignores_unknown_keys_;
  std::unordered_map<std::string_view, BlockView> declared_{};
  std::unordered_map<std::string_view, FilledVariable> filled_{};
  std::vector<FilledVariable*> in_order_{};
  std::unordered_map<std::string_view, Local> locals_{};
  InputProblems problems_{};
  std::size_t reads_ = 0;
  std::size_t depth_ = 0;
  bool lacks_library_ = false;
};

}  // namespace tfpp::detail
