// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/base/text/misspelling.hpp>
#include <tfpp/impl/compare/secrets/secret_index.hpp>
#include <tfpp/impl/features/functions/evaluator/discarded_attributes.hpp>
#include <tfpp/impl/features/templates/input_problems.hpp>
#include <tfpp/impl/features/templates/typed_spelling.hpp>
#include <tfpp/impl/features/templates/yaml_scalars.hpp>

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
  /// Holds `given`, if that is a copy in which `YamlScalars` has changed a scalar.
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
  explicit FilledVariables(const Document& document) : document_(document) {
    for (const BlockView& variable : document.variables()) declared_[variable.label(0)] = variable;
    forget_locals();
  }

  /// @throws Error if the document does not declare the variable.
  [[nodiscard]] const BlockView& declaration(std::string_view name) const {
    const auto found = declared_.find(name);
    if (found == declared_.end()) fail_unknown(name);
    return found->second;
  }

  /// Converts a value of the caller, which must outlive this object. Skips the comments and anchors
  /// of a values file.
  void add(const ObjectMember& member) {
    if (is_skipped(member)) return;
    problems_.attempt([&] {
      FilledVariable& variable = start(member.name, member.value);
      if (node_of(member.value).yaml_note() == YamlNote::blank &&
          !variable.declaration.argument("default").is_null())
        variable.reject({"the key has no value; delete it to use the default, or write null"});
      retype_scalars(variable, type_for_scalars(variable), /*is_declared=*/true);
      prepare(variable);
      // A collection of `any` converts its numbers to strings if it also has a string.
      if (variable.constraint.type().has_dynamic() &&
          retype_scalars(variable, variable.value.type(), /*is_declared=*/false))
        prepare(variable);
      if (const ValueRef part = doubtful_yaml_in(node_of(variable.given)))
        variable.reject({yaml_doubt(part)});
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

  [[nodiscard]] bool is_skipped(const ObjectMember& member) const {
    const std::string_view name = member.name;
    if (declared_.contains(name)) return false;
    if (name == comment_property) return true;
    // A key with an anchor may also be a misspelled variable.
    return node_of(member.key).yaml_note() == YamlNote::holds_anchors &&
           similar_variable(name).empty();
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

  /// Returns the type that says where a variable takes strings, numbers or bools. Without a
  /// declared type, a default such as `true` or `"1.29"` says so, unless the number has that text
  /// anyway.
  static EvaluatedType type_for_scalars(const FilledVariable& variable) {
    if (variable.declaration.argument("type").exists()) return variable.constraint.type();
    const ValueKind fallback = variable.declaration.argument("default").kind();
    if (fallback == ValueKind::boolean) return EvaluatedType::boolean();
    if (fallback == ValueKind::number) return EvaluatedType::number();
    const bool is_respelled =
        fallback == ValueKind::text && node_of(variable.given).yaml_place() != 0;
    return is_respelled ? EvaluatedType::string() : variable.constraint.type();
  }

  /// Returns whether the value has changed.
  static bool retype_scalars(FilledVariable& variable, const EvaluatedType& type,
                             bool is_declared) {
    std::optional<Value> restored =
        YamlScalars::restored(node_of(variable.given), type, is_declared);
    if (!restored) return false;
    variable.retyped = std::move(restored);
    variable.given = ValueReader(node_of(*variable.retyped), place_of(variable.given));
    return true;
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
    if (!variable.has_default())
      reject_misspelled(variable, evaluated.value, variable.constraint.type(), {});
    if (!result.value.is_known() && node_of(value).is_compound() &&
        !may_refer_to_anything(node_of(value)))
      variable.reject(
          {"cannot check the type of the value, because it exceeds the limits of evaluation"});
    return result.value;
  }

  /// The conversion would silently discard a misspelled attribute, and use the default of the right
  /// one.
  void reject_misspelled(const FilledVariable& variable, const EvaluatedValue& value,
                         const EvaluatedType& type, const std::string& path) const {
    if (!has_parts_of(value, type)) return;
    for (std::size_t i = 0; i < value.size(); ++i) {
      const std::string step =
          type.is_sequence() ? joined({"[", std::to_string(i), "]"}) : "." + value.key(i);
      if (const EvaluatedType* const part = type_of_part(value, type, i)) {
        reject_misspelled(variable, value.elements()[i], *part, path + step);
        continue;
      }
      const std::string meant = similar_unset_attribute(value.key(i), value, type);
      if (meant.empty() || !misspells_key(value.key(i), meant)) continue;
      const bool is_secret = secrets()->messages().are_in_keys(node_of(variable.given));
      variable.reject(
          ConversionProblem{joined({"there is no such attribute; did you mean \"", meant, "\"?"}),
                            is_secret ? "" : path + step});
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
