// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/plan/planned_body.hpp>
#include <tfpp/plan/reader.hpp>

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Emits a value as plans do: the known parts, or a mask of the unknown or sensitive parts.
struct PlannedJson {
  enum class Part : std::uint8_t { known, unknown, sensitive };
  const EvaluatedValue& planned;
  Part part = Part::known;

  friend void emit_value(ValueSink& sink, const PlannedJson& json) {
    const EvaluatedValue& value = json.planned;
    const bool is_marked = json.part == Part::unknown
                               ? !value.is_known()
                               : has_mark(value.marks(), EvaluatedMarks::sensitive);
    const bool is_single = !value.has_content() || value.type().is_primitive();
    if (json.part != Part::known && (is_marked || is_single)) return sink.boolean(is_marked);
    if (!value.has_content()) return sink.null();
    if (value.kind() == EvaluatedKind::boolean) return sink.boolean(value.as_bool());
    if (value.kind() == EvaluatedKind::number) return sink.number(value.as_number().text());
    if (value.kind() == EvaluatedKind::string) return sink.text(value.as_string(), false);
    const bool is_list = value.type().is_sequence();
    is_list ? sink.begin_list() : sink.begin_object();
    for (std::size_t i = 0; i < value.size(); ++i) {
      const PlannedJson element{value.elements()[i], json.part};
      if (!is_list && element.is_left_out()) continue;
      if (!is_list) sink.key(value.key(i));
      emit_value(sink, element);
    }
    is_list ? sink.end_list() : sink.end_object();
  }

 private:
  [[nodiscard]] bool is_left_out() const noexcept {
    if (part == Part::known) return !planned.is_known();
    if (part == Part::unknown) return planned.is_wholly_known();
    return !has_mark(planned.deep_marks(), EvaluatedMarks::sensitive);
  }
};

/// Computes what a plan from an empty state knows without any provider.
class OfflinePlanner final : private Expansion {
 public:
  /// @param root Loaded with its schemas, and without errors.
  /// @param variables An object that must outlive the planner.
  OfflinePlanner(const LoadedDirectory& root, const std::optional<Target>& target,
                 const ValueReader& variables)
      : Expansion(root, target) {
    for (const ObjectMember& variable : variables.members()) give(variable.name, variable.value);
    for (const BlockView& import : root->blocks(grammar::import_block.name))
      imported_.insert(without_keys(text_in(import.get("to"))));
  }

  [[nodiscard]] Plan run() {
    add_module(root());
    std::vector<std::pair<std::string_view, Value>> outputs;
    for (const BlockView& block : root().module.merged().outputs()) {
      address_ = block.address();
      const EvaluatedValue value = output(root(), block);
      if (!value.is_null()) outputs.emplace_back(block.label(0), change_to(value, "create"));
    }
    Plan plan = plan_from(JsonValue({{"format_version", "1.2"},
                                     {"resource_changes", changes_},
                                     {"output_changes", outputs},
                                     {"complete", is_complete_},
                                     {"errored", diagnostics_.has_errors()}}));
    plan.diagnostics = std::move(diagnostics_);
    return plan;
  }

 private:
  EvaluatedValue value_of(const ValueReader& value, Scope& scope) override {
    EvaluatedArgument result = evaluate_value(value, scope);
    if (result.ok()) return std::move(result.value);
    for (const ValueProblem& problem : result.problems) report(problem);
    return {};
  }

  ReferencedValue resolve_object(ModuleInstance& module, const ReferencedBlock& found,
                                 const ReferenceSteps& /*steps*/) override {
    const BlockView& block = found.block;
    const auto one = [&](std::size_t i) {
      if (!is_created(module, block)) return EvaluatedValue();
      return planned(module, block, instances(module, block).all[i]).referenced;
    };
    return {remembered(module, 'r', block.node(), {},
                       [&] { return instances(module, block).collect(one); }),
            found.steps - 1};
  }

  EvaluatedValue unset_variable(std::string_view /*name*/, const EvaluatedType& type) override {
    return EvaluatedValue::unknown(type);
  }

  /// Returns false for data sources and imported resources, whose values come from the provider.
  [[nodiscard]] bool is_created(const ModuleInstance& module, const BlockView& block) const {
    return &block.row() == &grammar::resource_block &&
           !imported_.contains(without_keys(address_in(module, block)));
  }

  PlannedObject planned(ModuleInstance& module, const BlockView& block, const Instance& instance) {
    const SchemaItem schema = module.module.schemas().of(block);
    if (!schema) return {};
    const std::string outer = std::exchange(address_, address_in(module, block) + instance.key);
    Scope scope(*this, module, instance);
    const auto evaluate = [&](const ValueReader& value) { return value_of(value, scope); };
    PlannedObject object =
        PlannedBody(scope, base_of(module.module).types(), evaluate).object(block, schema);
    address_ = outer;
    return object;
  }

  void add_module(ModuleInstance& module) {
    for (const BlockView& block : module.module.merged().blocks()) {
      const bool is_call = &block.row() == &grammar::module_block;
      if (!is_call && &block.row() != &grammar::resource_block) continue;
      address_ = address_in(module, block);
      const InstanceList& list = instances(module, block);
      if (!list.is_known) {
        leave_out("Its count or for_each is not known without Terraform.");
      } else if (!is_call) {
        add_resource(module, block, list);
      } else if (const auto* const called = children(module, block)) {
        for (ModuleInstance* child : *called) add_module(*child);
      } else {
        leave_out("Its source is not a local directory that loads without errors.");
      }
    }
  }

  void add_resource(ModuleInstance& module, const BlockView& block, const InstanceList& list) {
    const bool creates = is_created(module, block);
    if (creates && !module.module.schemas().of(block) &&
        types_without_schema_.emplace(block.label(0)).second)
      report({rules::unplanned, "Unknown resource type",
              joined({"There is no schema for ", block.label(0),
                      ", so all its attributes count as unknown."})});
    const std::string_view module_address =
        std::string_view(module.prefix).substr(0, module.prefix.size() - 1);
    for (const Instance& instance : list.all) {
      const EvaluatedValue after =
          creates ? planned(module, block, instance).shown : EvaluatedValue();
      Object change{{"address", address_in(module, block) + instance.key}};
      if (!module_address.empty()) change.set("module_address", module_address);
      change.set("mode", "managed").set("type", block.label(0)).set("name", block.label(1));
      if (!instance.key.empty()) change.set("index", PlannedJson{instance.index});
      changes_.add(change.set("change", change_to(after, creates ? "create" : "import")));
    }
  }

  static Value change_to(const EvaluatedValue& after, std::string_view action) {
    using enum PlannedJson::Part;
    return {{"actions", List{action}},
            {"before", nullptr},
            {"after", PlannedJson{after, known}},
            {"after_unknown", PlannedJson{after, unknown}},
            {"before_sensitive", false},
            {"after_sensitive", PlannedJson{after, sensitive}}};
  }

  static std::string without_keys(std::string_view address) {
    std::string out;
    int depth = 0;
    for (const char c : address) {
      depth += c == '[' ? 1 : 0;
      if (depth == 0 && c != ' ') out += c;
      depth -= c == ']' ? 1 : 0;
    }
    return out;
  }

  void leave_out(std::string_view reason) {
    is_complete_ = false;
    report({rules::unplanned, joined({address_, " is left out of the plan. ", reason})});
  }

  void report(const Finding& finding) {
    Diagnostic diagnostic = to_diagnostic(finding);
    if (finding.violates(rules::unplanned)) diagnostic.severity = Severity::warning;
    diagnostic.address = address_;
    if (reported_.insert(diagnostic.text()).second) diagnostics_.add(std::move(diagnostic));
  }

  /// The address of the object that is being evaluated.
  std::string address_{};
  std::set<std::string> imported_{};
  std::set<std::string> types_without_schema_{};
  std::set<std::string> reported_{};
  List<> changes_{};
  Diagnostics diagnostics_{};
  bool is_complete_ = true;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
