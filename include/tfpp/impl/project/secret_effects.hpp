// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/project/refactor/inventory.hpp>
#include <tfpp/load/json_value.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// What may be recorded of the secrets of a root. A secret could be guessed from its digest, so
/// that is only its shape, and the addresses that follow from it, which every plan shows.
class SecretEffects {
 public:
  /// Text for each block, by its address.
  using Effects = std::map<std::string, std::string>;
  using Outputs = decltype(Deployment::outputs);
  /// The blocks that an edit may change unnoticed, by the name of the secret.
  using Doubts = std::map<std::string, std::set<std::string>>;

  /// @param version Must outlive this object.
  /// @param output If given, this output is the only block, with an empty address.
  SecretEffects(const RootVersion& version, std::optional<std::string> output)
      : version_(version), output_(std::move(output)) {
    for (const BlockView& variable : (*version.directory)->variables()) {
      const std::string name(variable.label(0));
      const ValueReader usual = defaults_[name] = variable.get("default");
      if (is_secret_variable(variable)) {
        secrets_.insert(name);
      } else if (!usual) {
        const std::string_view type = text_in(variable.get("type"));
        defaults_[name] = stand_ins_[type.empty() ? "string" : type];
      }
      open_.tags[name] = secrets_.contains(name) ? shape_of(usual) : usual ? usual.json() : "";
    }
  }

  /// Returns the deployment in which every variable is open.
  [[nodiscard]] const Deployment& open() const noexcept { return open_; }

  /// Takes note of the inventory for `open`. Call this before the functions below.
  void start_from(Inventory& inventory) {
    usual_ = outlines_of(inventory);
    std::erase_if(secrets_,
                  [&](const std::string& name) { return !inventory.variables().contains(name); });
  }

  /// Returns whether a variable is secret, and matters to any block.
  [[nodiscard]] bool is_secret(const std::string& name) const { return secrets_.contains(name); }
  [[nodiscard]] const Doubts& doubts() const noexcept { return doubts_; }

  /// Describes a secret without its strings and numbers.
  static std::string shape_of(const ValueReader& value) {
    if (!value || value.is_null() || value.kind() == ValueKind::boolean)
      return value ? value.json() : "";
    if (!value.is_list() && !value.is_object()) return value.json() == "\"\"" ? "empty" : "some";
    std::multiset<std::string> parts;
    for (const ValueReader element : value) parts.insert(shape_of(element));
    for (const ObjectMember& member : value.members())
      parts.insert(joined({member.name, "=", shape_of(member.value)}));
    std::string out;
    for (const std::string& part : parts) out += joined({"(", part, ")"});
    return fingerprint(out);
  }

  /// Returns the effects of the secrets among the defaults.
  Effects of_defaults() { return with_each_alone(defaults_, likely({})); }
  /// Returns the effects of the secrets in a variable file.
  Effects of_file(const VariableSources& values) { return with_each_alone(values, likely(values)); }

  /// Returns the effects of the secret outputs of other roots.
  /// @param partial The outputs that secrets decide, and whose values are not certain.
  Effects of_outputs(const Outputs& outputs, const std::set<Outputs::key_type>& partial) {
    Effects out = outputs.empty() ? Effects() : likely({}, outputs);
    Outputs all = outputs;
    for (const auto& name : partial) all[name] = {};
    for (const auto& entry : all) {
      Deployment one = open_;
      one.outputs.insert(entry);
      const std::string& name = entry.first.second;
      add_effects(one, name.empty() ? "the outputs of another root" : "the output " + name, out);
    }
    return out;
  }

  /// Returns the effects of the secrets in likely deployments, which have `values` or the defaults.
  [[nodiscard]] Effects likely(const VariableSources& values, const Outputs& outputs = {}) const {
    if (secrets_.empty() && outputs.empty()) return {};
    Effects out;
    for (const std::string_view workspace :
         {grammar::default_workspace, std::string_view("other")}) {
      Deployment known = with_defaults(values, workspace);
      known.outputs = outputs;
      const Outlines with = outlines_in(known);
      for (const std::string& name : secrets_) known.values.erase(name);
      known.outputs.clear();
      Outlines without = outlines_in(known);
      for (const auto& [block, outline] : with)
        if (usual_.contains(block) && without[block].shown != outline.shown)
          out[block] += joined({workspace, outline.shown});
    }
    return out;
  }

  /// Returns the output in a likely deployment if it is sensitive, and an unknown value otherwise.
  /// A reader sees no marks, so it may make keys of it.
  [[nodiscard]] EvaluatedValue secret_output(const VariableSources& values) const {
    if (!output_ || secrets_.empty()) return {};
    const Deployment known = with_defaults(values, grammar::default_workspace);
    Inventory inventory(version_, &known);
    return inventory.has_secret_output(*output_) ? inventory.output_value(*output_)
                                                 : EvaluatedValue();
  }

 private:
  struct Outline {
    /// What a plan shows: the addresses, or the value of an output.
    std::string shown{};
    /// The descriptions of what is still open. They may contain secrets.
    std::set<std::string> open{};
  };
  using Outlines = std::map<std::string, Outline>;

  /// Returns a value of each type, for the variables that need one. Keys that a secret gives may
  /// contain those too.
  static JsonValue stand_ins() {
    return JsonValue(Object{{"string", "any"}, {"any", "any"}, {"bool", true}, {"number", 1}});
  }

  /// Returns whether `shape_of` leaves nothing out.
  static bool is_told_by_shape(const ValueReader& value) {
    if (!value.is_list() && !value.is_object()) return shape_of(value) != "some";
    // The shape of a list has no order.
    if (value.is_list()) return value.empty();
    bool is_told = true;
    for (const ObjectMember& member : value.members())
      is_told = is_told && is_told_by_shape(member.value);
    return is_told;
  }

  [[nodiscard]] Deployment with_defaults(const VariableSources& values,
                                         std::string_view workspace) const {
    Deployment known{.values = values, .workspace = workspace};
    known.values.insert(defaults_.begin(), defaults_.end());
    return known;
  }

  [[nodiscard]] Outlines outlines_in(const Deployment& deployment) const {
    Inventory inventory(version_, &deployment);
    return outlines_of(inventory);
  }

  [[nodiscard]] Outlines outlines_of(Inventory& inventory) const {
    Outlines out;
    if (output_) {
      Outline& outline = out[""];
      if (!inventory.output_value(*output_).is_wholly_known()) {
        outline.open.insert(inventory.output_text(*output_));
      } else if (!inventory.has_secret_output(*output_)) {
        outline.shown = inventory.output_text(*output_);
      }
      return out;
    }
    for (const InventoryItem& item : inventory.items()) {
      if (!item.has_state) continue;
      Outline& outline = out[item.place.without_keys().text()];
      outline.shown += item.address;
      if (!item.is_object()) continue;
      outline.open.insert(item.unknowns.begin(), item.unknowns.end());
      if (item.trigger) outline.open.insert(*item.trigger);
    }
    return out;
  }

  /// A deployment may replace any other value, so each secret counts with all others open.
  Effects with_each_alone(const VariableSources& values, Effects effects) {
    for (const auto& [name, value] : values) {
      if (!secrets_.contains(name) || is_told_by_shape(value)) continue;
      Deployment one = open_;
      one.values[name] = value;
      add_effects(one, "var." + name, effects);
    }
    return effects;
  }

  /// The addresses tell everything, unless the secret has entered what is still open.
  void add_effects(const Deployment& one, const std::string& secret, Effects& effects) {
    for (const auto& [block, outline] : outlines_in(one)) {
      const auto usual = usual_.find(block);
      if (usual == usual_.end()) continue;
      if (outline.shown != usual->second.shown) effects[block] += outline.shown;
      if (!std::ranges::includes(usual->second.open, outline.open)) doubts_[secret].insert(block);
    }
  }

  const RootVersion& version_;
  std::optional<std::string> output_;
  JsonValue stand_ins_ = stand_ins();
  VariableSources defaults_{};
  std::set<std::string> secrets_{};
  Deployment open_{};
  Outlines usual_{};
  Doubts doubts_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
