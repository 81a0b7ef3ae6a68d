// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/plans/pending_changes.hpp>
#include <tfpp/impl/tools/plans/plan_imports.hpp>
#include <tfpp/impl/tools/plans/plan_mocks.hpp>
#include <tfpp/impl/tools/plans/plan_scope.hpp>
#include <tfpp/impl/tools/plans/planned_body.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// One instance of a resource, a data source or a module call, as references see it.
class PlanObject {
 public:
  /// @pre The instances of `block` are known.
  PlanObject(PlanContext& plan, BlockInstances& block, std::size_t index)
      : plan_(plan), block_(block), index_(index), object_(plan.planned(block).objects[index]) {}

  /// Evaluates the body of a resource or a data source, once. Returns false in a cycle.
  bool ensure() const {
    return plan_.ensure(object_.state, site(), [object = *this] { object.evaluate(); });
  }

  /// Returns an attribute or an output, or nothing if there is certainly none of this name.
  [[nodiscard]] std::optional<Traced> attribute(std::string_view name) const {
    if (block_.is_call()) return output(name);
    const SchemaItem item = block_.schema[name];
    if (block_.schema && !item) return std::nullopt;
    if (!ensure()) return Traced::failed();
    Traced result;
    const PlannedAttribute* const given = find_attribute(object_.attributes, name);
    if (given != nullptr) {
      result = {given->referenced, given->causes};
      if (given->is_made_up && result.value.size() == 0)
        plan_.inputs.made_up.insert(joined({address_after({}, block_.block), ".", name}));
    } else if (item && !is_imported()) {
      result.value = shape().unset(item);
    }
    if (result.value.is_wholly_known()) return result;
    if (given == nullptr && (item.is_computed() || !block_.block.argument(name).exists()))
      Access::leave_to_provider(result.value);
    if (result.causes.flags == 0 || (!item && given != nullptr && given->shown.is_known()))
      result.causes.add(cause(name, given == nullptr ? "" : first_unknown_in(result.value)));
    if (given != nullptr && (!item || item.is_block() || item.is_nested_attribute()))
      result.causes.flags |= Causes::other;
    if (given != nullptr && item.is_block()) note_unset(result, result.value, item);
    return result;
  }

  /// Returns the object with all its attributes or outputs.
  [[nodiscard]] Traced whole() const {
    if (block_.is_call()) return outputs();
    if (!ensure()) return Traced::failed();
    Traced result;
    for (const PlannedAttribute& given : object_.attributes) result.causes.add(given.causes);
    result.causes.add(cause({}));
    if (block_.schema && !is_imported() && plan_.spend(2 * block_.schema.items().size(), site()))
      result.value = shape().referenced(block_.schema, object_.attributes, origins());
    for (std::size_t i = 0; i < result.value.size(); ++i) {
      const SchemaItem item = block_.schema[result.value.key(i)];
      if (item.is_block() || find_attribute(object_.attributes, item.name()) == nullptr)
        note_unset(result, result.value.elements()[i], item);
    }
    return result;
  }

 private:
  [[nodiscard]] Site site() const { return block_.site(index_); }
  [[nodiscard]] ObjectShape shape() const { return ObjectShape(block_, object_.has_mock_provider); }
  [[nodiscard]] bool is_imported() const { return object_.origin != PlannedOrigin::created; }

  // Resources and data sources.

  /// Returns a function that tells each unknown attribute its own causes, which it then keeps in a
  /// loop.
  [[nodiscard]] std::function<void(SchemaItem, EvaluatedValue&)> origins() const {
    Traced computed{{}, cause({})};
    plan_.inputs.notes.record(computed);
    return [this, shared = Access::origin(computed.value)](SchemaItem item, EvaluatedValue& value) {
      if (value.is_known() || Access::origin(value) != 0) return;
      const PlannedAttribute* const given = find_attribute(object_.attributes, item.name());
      if (given == nullptr ? !item.is_computed() : given->causes.flags == 0) return;
      if (given == nullptr && item.name() != "id") return Access::set_origin(value, shared);
      Traced own{value, given != nullptr ? given->causes : cause("id")};
      plan_.inputs.notes.record(own);
      value = std::move(own.value);
    };
  }

  /// Records the arguments in `value` that are unknown although they are not computed.
  void note_unset(Traced& whole, const EvaluatedValue& value, SchemaItem item) const {
    if (value.is_wholly_known()) return;
    if (item.is_computed() && item.name() != "id") plan_.computed_names.insert(item.name());
    if (item.is_computed()) return;
    if (!value.is_known()) {
      plan_.unset_names.insert(item.name());
      whole.causes.flags |= Causes::unset;
    }
    const bool is_object = value.kind() == EvaluatedKind::object;
    for (std::size_t i = 0; i < value.size() && item.is_block(); ++i)
      note_unset(whole, value.elements()[i], is_object ? item[value.key(i)] : item);
  }

  void evaluate() const {
    object_.origin = PlanImports::origin_of(plan_, site());
    PlanScope scope(plan_, block_.site(index_));
    PlanMocks(plan_).describe(object_, site());
    const ObjectShape own = shape();
    PlannedBody body(scope, own);
    body.make_up_values(object_.is_made_up);
    const bool is_computed = PlanMocks(plan_).computes(site());
    PlannedBody::Attributes arguments;
    if (is_computed)
      arguments = PlannedBody(scope, own).attributes(block_.block, block_.schema, {});
    if (is_computed) compute_mock(arguments);
    PlannedBody::Attributes given = body.attributes(block_.block, block_.schema, object_.mock);
    object_.waits = block_.is_data() ? reason_to_wait(given) : 0;
    // In a deployed root, the resources before a read exist, so its mock applies.
    if (object_.waits != 0 && (!plan_.inputs.allows_deferral || object_.is_made_up)) {
      if (object_.mock.is_known() && !is_computed && !PlanMocks(plan_).overrides(site()))
        warn_of_waiting();
      body.make_up_values(false);
      if (object_.mock.is_known() || object_.is_made_up)
        given = body.attributes(block_.block, block_.schema,
                                is_computed ? object_.mock : EvaluatedValue());
    } else if (is_imported()) {
      // The provider's values stay wherever the configuration does not replace them whole.
      const bool ignores =
          block_.block.static_block("lifecycle").argument("ignore_changes").exists();
      std::erase_if(given, [&](const PlannedAttribute& one) {
        const SchemaItem item = block_.schema[one.name];
        return ignores || item.is_block() || item.is_nested_attribute();
      });
      PlannedBody::merge(given, body.mocked(given, block_.schema, object_.mock));
    } else if (ObjectShape::is_built_in(block_)) {
      if (block_.is_data()) add_unmocked_outputs(given);
      PlannedBody::merge(given, built_in(given));
      if (block_.is_data() && !object_.is_made_up) add_default_outputs(given);
      if (block_.is_data() && object_.is_made_up) warn_of_null_outputs(given);
    }
    if (block_.is_data() && object_.waits == 0 && object_.mock.is_known()) warn_of_imports();
    if (is_computed) explain_json_texts(given);
    for (PlannedAttribute& one : given) {
      if (block_.is_data() && one.shown.has_content() && one.shown.kind() == EvaluatedKind::string)
        plan_.data_arguments.insert(one.shown.as_string());
      // The mock may have a copy of this string, which only the same parts show.
      const PlannedAttribute* const first = find_attribute(arguments, one.name);
      if (first != nullptr && Access::text_parts(first->shown) != nullptr) one = *first;
    }
    object_.attributes = std::move(given);
    object_.nested_defaults = body.nested_defaults();
  }

  void compute_mock(const PlannedBody::Attributes& arguments) const {
    std::vector<EvaluatedValue::Member> members;
    members.reserve(arguments.size());
    for (const PlannedAttribute& one : arguments)
      members.push_back({std::string(one.name), one.shown});
    const MockInput input{
        site().address(), block_.block.label(0), EvaluatedValue::object(std::move(members)),
        block_.is_data() && reason_to_wait(arguments) != 0, plan_.inputs.allows_deferral};
    if (plan_.spend(input.arguments.weight(), site()))
      object_.mock = PlanMocks(plan_).of(block_, index_, &input);
  }

  /// The unknown parts of the JSON text that a mock has computed come from the arguments.
  void explain_json_texts(PlannedBody::Attributes& given) const {
    Causes arguments;
    for (const PlannedAttribute& one : given) arguments.add(one.causes);
    for (PlannedAttribute& one : given) {
      if (Access::json_content(one.shown) == nullptr || one.causes.flags != 0) continue;
      one.causes = cause(one.name);
      if (!arguments.notes.empty()) one.causes.notes = arguments.notes;
    }
  }

  /// Warns once for all instances of the block.
  void warn_once(std::string_view summary, std::string_view detail) const {
    if (plan_.findings.is_new(joined({summary, " ", block_.site().address()})))
      plan_.findings.warn(summary, std::string(detail), block_.site(), part_of(block_.block));
  }

  void warn_of_null_outputs(const PlannedBody::Attributes& given) const {
    if (find_attribute(given, remote_state_outputs) != nullptr) return;
    warn_once("Mocked state has no outputs",
              "terraform test leaves them null, so reading one fails. Give the override a value "
              "for outputs.");
  }

  void warn_of_waiting() const {
    warn_once("Mock does not apply",
              "Terraform reads this data source only during apply, so its values are unknown. "
              "To plan a deployed root with the mock, set OfflineOptions::allow_deferral.");
  }

  void warn_of_imports() const {
    if (!PendingChanges::may_precede(plan_, block_)) return;
    warn_once("Data source depends on an import",
              "If the imported object needs a change, Terraform reads this only during apply, and "
              "the mocked values are unknown in the plan.");
  }

  [[nodiscard]] unsigned reason_to_wait(const PlannedBody::Attributes& given) const {
    if (PendingChanges::precede(plan_, block_)) return Causes::late;
    unsigned flags = 0;
    for (const PlannedAttribute& one : given) {
      if (one.shown.is_wholly_known()) continue;
      if (one.causes.is_unknown_in_real_plan()) return Causes::late;
      if (one.causes.has(Causes::other) && !one.causes.has(Causes::offline)) flags = Causes::other;
    }
    return flags;
  }

  /// Returns what the built-in provider adds.
  [[nodiscard]] PlannedBody::Attributes built_in(const PlannedBody::Attributes& given) const {
    if (block_.is_data()) {
      const Traced* const state = known_state();
      if (state == nullptr || find_attribute(given, remote_state_outputs) != nullptr) return {};
      return {{remote_state_outputs, state->value, state->value, state->causes}};
    }
    if (find_attribute(given, data_resource_output) != nullptr) return {};
    // A test makes up null for an attribute of any type.
    if (object_.is_made_up)
      return {{data_resource_output, EvaluatedValue::null(), EvaluatedValue::null()}};
    // The output of `terraform_data` is unknown until apply, but has the type of the input.
    const PlannedAttribute* const input = find_attribute(given, data_resource_input);
    const EvaluatedValue value = input == nullptr ? EvaluatedValue::null() : input->referenced;
    const EvaluatedValue output = value.is_null() ? EvaluatedValue::null(value.type())
                                                  : EvaluatedValue::unknown(value.type());
    constexpr std::string_view name = data_resource_output;
    return {{name, output, output, output.is_known() ? Causes() : cause(name)}};
  }

  /// Returns the outputs of the project's root that this data source reads, or null.
  [[nodiscard]] const Traced* known_state() const {
    const auto state = plan_.remote_states.find(block_.block.label(1));
    return block_.module.call != nullptr || state == plan_.remote_states.end() ? nullptr
                                                                               : &state->second;
  }

  /// Adds the members of `weaker` that the outputs of a state lack.
  static void add_outputs(PlannedBody::Attributes& given, const EvaluatedValue& weaker,
                          const Causes& causes) {
    const auto outputs = std::ranges::find(given, remote_state_outputs, &PlannedAttribute::name);
    if (outputs == given.end() || !outputs->referenced.has_content()) return;
    std::vector<EvaluatedValue::Member> members;
    for (const EvaluatedValue* all : {&weaker, &std::as_const(outputs->referenced)}) {
      for (std::size_t i = 0; i < all->size() && grammar::has_keys(all->kind()); ++i)
        members.push_back({all->key(i), all->elements()[i]});
    }
    outputs->shown = outputs->referenced = EvaluatedValue::object(std::move(members));
    if (!outputs->referenced.is_wholly_known()) outputs->causes.add(causes);
  }

  /// A mock goes over the outputs of another root, but the override of a test replaces them.
  void add_unmocked_outputs(PlannedBody::Attributes& given) const {
    const Traced* const state = known_state();
    if (state != nullptr && object_.mock.is_known() && !PlanMocks(plan_).overrides(site()))
      add_outputs(given, state->value, state->causes);
  }

  /// A state's outputs go over the `defaults` of its reader.
  static void add_default_outputs(PlannedBody::Attributes& given) {
    if (const PlannedAttribute* const defaults = find_attribute(given, remote_state_defaults))
      add_outputs(given, defaults->referenced, defaults->causes);
  }

  [[nodiscard]] Causes why_it_waits(unsigned flags, const std::string& what) const {
    CauseNotes& notes = plan_.inputs.notes;
    if (PendingChanges::precede(plan_, block_))
      return notes.cause(flags,
                         what + " is read during apply, because it waits for a new resource");
    if (object_.waits == Causes::late)
      return notes.cause(flags,
                         what + " is read during apply, because an argument is unknown until then");
    Causes arguments;
    for (const PlannedAttribute& one : object_.attributes) arguments.add(one.causes);
    return notes.consequence(
        flags, what + " is read during apply unless the provider plans what it needs: ",
        arguments.notes.empty() ? "an argument" : arguments.notes.front()->first_cause());
  }

  /// Returns the paths of the first few unknown parts of a value that a mock gives only in part.
  static std::string first_unknown_in(const EvaluatedValue& value, const std::string& path = {}) {
    constexpr std::size_t enough = 100;
    if (!value.is_known()) return path;
    std::string out;
    for (std::size_t i = 0; i < value.size() && out.size() < enough; ++i) {
      if (value.elements()[i].is_wholly_known()) continue;
      out += (out.empty() ? "" : " and ") +
             first_unknown_in(value.elements()[i], value.type().is_sequence()
                                                       ? joined({path, "[", std::to_string(i), "]"})
                                                       : joined({path, ".", value.key(i)}));
    }
    return out;
  }

  /// Returns why an attribute is unknown, or why some are if `name` is empty.
  /// @param parts the paths of its unknown parts, if it is mocked
  [[nodiscard]] Causes cause(std::string_view name, std::string_view parts = {}) const {
    CauseNotes& notes = plan_.inputs.notes;
    const std::string what =
        joined({name.empty() ? "part of " : "", address_after(block_.module.prefix, block_.block),
                name.empty() ? "" : ".", name,
                evaluated_member(object_.mock, name) == nullptr ? "" : parts});
    if (const EvaluatedValue* const mocked = evaluated_member(object_.mock, name);
        mocked != nullptr && !mocked->is_known() && Access::known_content(*mocked) == nullptr &&
        block_.is_resource())
      return notes.cause(Causes::late, what + " is mocked with override_during = apply");
    if (!block_.schema && (name.empty() || find_attribute(object_.attributes, name) != nullptr))
      return notes.offline(what + " needs the provider's schema (use OfflineOptions::schemas)");
    const SchemaItem item = block_.schema[name];
    if (item && !item.is_computed() && !is_imported() &&
        find_attribute(object_.attributes, name) == nullptr)
      return notes.offline(what + " is not set, and the provider may have a default");
    if (object_.waits == Causes::other)
      return why_it_waits(Causes::other | Causes::may_be_read, what);
    if (object_.waits != 0) return why_it_waits(name.empty() ? Causes::other : object_.waits, what);
    if (block_.is_data()) {
      const bool is_partial = evaluated_member(object_.mock, name) != nullptr && parts.empty();
      const char* const remedy =
          name.ends_with("json")
              ? "a fixed mock would replace the text under test; test the arguments with "
                "data_sources, or compute it as docs/policies.md shows"
              : "use Mocks::data";
      return notes.unmocked_data(
          joined({is_partial ? "part of " : "", what, " is not mocked (", remedy, ")"}));
    }
    if (is_imported())
      return notes.offline(joined({what, " comes from the imported object",
                                   !item || item.is_computed() ? " (use Mocks::resource)" : ""}));
    if (object_.is_made_up) return notes.offline(what + " is made up by terraform test");
    // The older plugin SDK, whose `id` is optional, never plans one.
    const bool has_new_id = block_.schema["id"] &&
                            (block_.schema["id"].is_optional() || ObjectShape::is_built_in(block_));
    if (has_new_id && (name.empty() || name == "id" || ObjectShape::is_built_in(block_)))
      return notes.cause(name.empty()   ? Causes::whole
                         : name == "id" ? Causes::new_id
                                        : Causes::late,
                         what + " comes from the provider (use Mocks::resource)");
    // Only the schema says what else is computed.
    const unsigned offline = !block_.schema && name != "id" ? Causes::offline : 0U;
    return notes.cause(Causes::other | offline,
                       what + " comes from the provider (use Mocks::resource)");
  }

  // Modules.

  [[nodiscard]] Traced output(std::string_view name) const {
    const EvaluatedValue* const mocked = evaluated_member(object_.mock, name);
    Traced result =
        mocked != nullptr ? Traced{*mocked} : unmocked(joined({site().address(), ".", name}));
    if (block_.called == nullptr) return result;
    const BlockView declared = block_.called->find(grammar::output_block.name, {name});
    if (has_mark(declared_marks(declared), EvaluatedMarks::sensitive)) {
      plan_.note_secret_output(*block_.called);
      if (mocked == nullptr) result.causes.flags |= Causes::secret;
    }
    // A `List` may stand for a set and a string for a number, but not in the override of a test.
    if (mocked != nullptr && PlanMocks(plan_).overrides(site()))
      return {with_marks(*mocked, declared_marks(declared)), result.causes};
    if (mocked != nullptr && declared) {
      const EvaluatedType type = plan_.output_type(*block_.called, declared);
      result.value = with_all_attributes(result.value, type);
      if (!result.value.is_wholly_known())
        result.causes.add(unmocked(joined({"a part of ", site().address(), ".", name})).causes);
      if (type.is(EvaluatedKind::set))
        result.value = convert(result.value, EvaluatedType::set({})).value;
      if (type.is_primitive() ||
          (type.is(EvaluatedKind::list) && is_surely_list(declared.argument("value")))) {
        if (const Converted same = convert(result.value, type); same.ok())
          result.value = same.value;
      }
    }
    result.value =
        with_marks(block_.called->constraint(declared.argument("type")).convert(result.value).value,
                   declared_marks(declared));
    return result;
  }

  /// @pre The module cannot be read.
  [[nodiscard]] Traced outputs() const {
    if (!object_.mock.is_known()) return unmocked(site().address());
    warn_once(
        "Mocked module is used as a whole",
        "It cannot be read, so the plan takes the mocked outputs for all that it has, and may be "
        "wrong or fail. Install the module, or refer to each output by its name.");
    return {object_.mock, {Causes::partial}};
  }

  [[nodiscard]] Traced unmocked(const std::string& what) const {
    return {{}, plan_.inputs.notes.offline(what + " is not mocked (use Mocks::module)")};
  }

  PlanContext& plan_;
  BlockInstances& block_;
  std::size_t index_;
  PlannedObject& object_;
};

}  // namespace tfpp::detail
