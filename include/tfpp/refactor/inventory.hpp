// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/fingerprint.hpp>
#include <tfpp/plan/expansion.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// An instance of a resource, a data source or a remote module, or an output of the root module.
struct InventoryItem {
  /// The address. The instance key is `[*]` if the instances are unknown, or if there are none.
  std::string address{};
  /// Only items of one kind can be the same object: a resource type, or a module's source.
  std::string kind{};
  std::string name{};
  /// The evaluated body in a canonical form. References to other items are in `Inventory::marked`
  /// form, so that they can be compared after the items have moved.
  std::string content{};
  /// Whether Terraform keeps the object in its state, so that it needs a `moved` block.
  bool has_state = false;
};

/// Lists the objects of a configuration independently of how they are written: variables, local
/// values, module outputs and `each` are replaced with their values.
class Inventory final : private Expansion {
 public:
  /// The characters around an address in a content. No sensible configuration contains them.
  static constexpr char mark_begin = '\x01';
  static constexpr char mark_end = '\x02';

  /// @param root Loaded without errors.
  Inventory(const LoadedDirectory& root_directory, const std::optional<Target>& target)
      : Expansion(root_directory, target) {
    add_module(root());
    for (const BlockView& block : root().module.merged().outputs())
      items_.push_back({block.address(), "output", {}, text_of_value(output(root(), block))});
  }

  [[nodiscard]] const std::vector<InventoryItem>& items() const noexcept { return items_; }
  /// Returns the addresses of all module calls and their instances, even of empty ones.
  [[nodiscard]] const std::set<std::string, std::less<>>& modules() const noexcept {
    return modules_;
  }
  /// Returns the `from` and `to` of the `moved` blocks. `removed` blocks have no `to`, and `import`
  /// blocks no `from`.
  [[nodiscard]] const std::vector<std::pair<std::string, std::string>>& statements()
      const noexcept {
    return statements_;
  }

 private:
  static std::string marked(std::string_view address) {
    return joined({{&mark_begin, 1}, address, {&mark_end, 1}});
  }

  // Items.

  void add_module(ModuleInstance& module) {
    for (const BlockView& block : module.module.merged().blocks()) {
      const grammar::BlockType& row = block.row();
      if (&row == &grammar::moved_block || &row == &grammar::removed_block ||
          &row == &grammar::import_block) {
        const auto address = [&](std::string_view name) {
          return block.get(name) ? module.prefix + canonical_reference(text_in(block.get(name)))
                                 : "";
        };
        statements_.emplace_back(address("from"), address("to"));
      } else if (&row == &grammar::module_block) {
        add_call(module, block);
      } else if (&row == &grammar::resource_block || &row == &grammar::data_block) {
        add_items(module, block, joined({block.type(), " ", block.label(0)}));
      }
    }
  }

  void add_call(ModuleInstance& module, const BlockView& call) {
    const std::string address = address_in(module, call);
    modules_.insert(address);
    for (const Instance& instance : instances(module, call).all)
      modules_.insert(address + instance.key);
    const auto* const called = children(module, call);
    if (called == nullptr)
      return add_items(module, call, joined({"module ", text_in(call.get("source"))}));
    for (ModuleInstance* child : *called) add_module(*child);
  }

  void add_items(ModuleInstance& module, const BlockView& block, const std::string& kind) {
    const InstanceList& list = instances(module, block);
    const std::vector<Instance> any = {{"[*]"}};
    for (const Instance& instance : list.all.empty() ? any : list.all) {
      Scope scope(*this, module, instance);
      std::string content = body_text(block, scope);
      if (instance.key == any[0].key) {
        for (const std::string_view name : {"count", "for_each"})
          content += text_of_value(value_of(block.get(name), scope));
      }
      items_.push_back({address_in(module, block) + instance.key, kind,
                        std::string(block.label(block.label_count() - 1)), std::move(content),
                        &block.row() != &grammar::data_block});
    }
  }

  // Contents.

  std::string body_text(const BlockView& body, Scope& scope) {
    return text_of_value(body_value(body, scope));
  }

  /// Leaves out the meta-arguments, which do not describe the object, except for `provider`.
  EvaluatedValue body_value(const BlockView& body, Scope& scope) {
    const bool is_dynamic = &body.row() == &grammar::dynamic_block;
    std::vector<EvaluatedValue::Member> members;
    for (const ArgumentView& argument : body.arguments()) {
      if (is_provider(argument.value.place().reading)) {
        members.push_back(
            {std::string(argument.name), EvaluatedValue::string(argument.value.json())});
      } else if (is_dynamic || grammar::find_argument(body.row(), argument.name) == nullptr) {
        members.push_back({std::string(argument.name), value_of(argument.value, scope)});
      }
    }
    std::map<std::string, std::vector<EvaluatedValue>> blocks;
    for (const BlockView& nested : body.blocks()) {
      if (!is_dynamic && grammar::find_nested_block(body.row(), nested.type()) != nullptr) continue;
      blocks[joined({nested.type(), nested.label(0)})].push_back(body_value(nested, scope));
    }
    for (auto& [type, all] : blocks)
      members.push_back({type, all.size() == 1 ? all[0] : EvaluatedValue::tuple(std::move(all))});
    return EvaluatedValue::object(std::move(members));
  }

  /// Ignores the differences that type conversion removes.
  static std::string text_of_value(const EvaluatedValue& value) {
    if (!value.has_content()) return value.is_null() ? "" : "?";
    if (value.kind() == EvaluatedKind::boolean) return value.as_bool() ? "true" : "false";
    if (value.kind() == EvaluatedKind::number) return value.as_number().text();
    if (value.kind() == EvaluatedKind::string) return value.as_string();
    const bool is_list = value.type().is_sequence();
    std::string out = is_list ? "[" : "{";
    for (std::size_t i = 0; i < value.size(); ++i) {
      if (!is_list && value.elements()[i].is_null()) continue;
      out += joined({is_list ? "" : std::string_view(value.key(i)), "\x03",
                     text_of_value(value.elements()[i]), "\x04"});
    }
    return out + (is_list ? "]" : "}");
  }

  /// Every value is known here: what cannot be computed becomes a string that describes it.
  EvaluatedValue value_of(const ValueReader& value, Scope& scope) override {
    if (!value) return EvaluatedValue::null();
    if (value.is_list()) {
      std::vector<EvaluatedValue> elements;
      for (const ValueReader element : value) elements.push_back(value_of(element, scope));
      return EvaluatedValue::tuple(std::move(elements));
    }
    if (value.is_object()) {
      std::vector<EvaluatedValue::Member> members;
      for (const ObjectMember& member : value.members()) {
        if (member.name == comment_property) continue;
        members.push_back(
            {text_of_value(value_of(member.key, scope)), value_of(member.value, scope)});
      }
      return EvaluatedValue::object(std::move(members));
    }
    const EvaluatedArgument result = evaluate_value(value, scope);
    if (result.ok() && result.value.is_wholly_known()) return result.value;
    return EvaluatedValue::string(described(value, scope));
  }

  /// Returns the source of an expression with values in place of its references.
  std::string described(const ValueReader& value, Scope& scope) {
    const std::string_view source = text_of(value.node());
    std::string out;
    std::size_t done = 0;
    for_each_reference_in(value, [&](const SyntaxNode& reference, const ValueReader&) {
      const ReferencedValue found = scope.value_of(reference);
      if (reference.begin_offset() < done || !found.value.is_known()) return;
      out.append(source, done, reference.begin_offset() - done).append(text_of_value(found.value));
      done = ReferenceSteps(reference).end(found.steps);
    });
    out.append(source.substr(done));
    // Each level of local values could double the size.
    constexpr std::size_t longest = 1U << 14U;
    if (out.size() > longest) out = fingerprint(out);
    return out.starts_with(mark_begin) ? out : '\x05' + out;
  }

  [[nodiscard]] bool is_certain(std::string_view key) const override {
    return key.find_first_of("\x01\x05") == std::string_view::npos;
  }

  EvaluatedValue unset_variable(std::string_view name, const EvaluatedType& /*type*/) override {
    return EvaluatedValue::string(joined({"\x05var.", name}));
  }

  EvaluatedValue converted(const EvaluatedValue& value, const TypeConstraint& constraint) override {
    const Converted result = constraint.convert(value);
    return result.ok() ? result.value : value;
  }

  /// Yields the marked address of each instance, inside objects with the attributes that are read.
  ReferencedValue resolve_object(ModuleInstance& module, const ReferencedBlock& found,
                                 const ReferenceSteps& steps) override {
    const InstanceList& list = instances(module, found.block);
    const std::string address = address_in(module, found.block);
    if (!list.is_known) return {EvaluatedValue::string(marked(address + "[*]")), found.steps - 1};
    std::vector<std::string_view> attributes;
    std::string path;
    std::size_t index = 1;
    for (const SyntaxNode step : steps.node()) {
      if (index++ < found.steps) continue;
      if (step.kind() == SyntaxKind::attribute) {
        attributes.push_back(step.text());
        path.append(".").append(step.text());
      } else if (!attributes.empty()) {
        break;
      }
    }
    const auto one = [&](std::size_t i) {
      EvaluatedValue value = EvaluatedValue::string(marked(address + list.all[i].key) + path);
      for (std::size_t inner = attributes.size(); inner-- != 0;)
        value = EvaluatedValue::object({{std::string(attributes[inner]), value}});
      return value;
    };
    return {remembered(module, 'r', found.block.node(), path, [&] { return list.collect(one); }),
            found.steps - 1};
  }

  std::vector<InventoryItem> items_{};
  std::set<std::string, std::less<>> modules_{};
  std::vector<std::pair<std::string, std::string>> statements_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
