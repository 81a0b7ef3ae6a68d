// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/check/module/value_references.hpp>
#include <tfpp/impl/project/refactor/expansion.hpp>
#include <tfpp/impl/project/refactor/symbols.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Describes blocks independently of how they are written: variables, local values, module outputs
/// and `each` are replaced with their values, and everything else with a `ValueSymbol`.
class BlockContents : protected Expansion {
 protected:
  using Expansion::Expansion;
  ~BlockContents() = default;

  /// Returns the body of a resource, a data source or a module call, with its providers.
  std::string content_of(const BlockView& block, Scope& scope) {
    std::string text = text_of_value(body_value(block, scope));
    if (&block.row() != &grammar::module_block) {
      const std::string_view named = text_in(block.get("provider"));
      const std::string_view type = block.label(0);
      return text + provider_of(named.empty() ? type.substr(0, type.find('_')) : named, scope);
    }
    std::set<std::string> passed;
    for (const ObjectMember& member : block.get("providers").members())
      passed.insert(joined({member.name, "=", provider_of(text_in(member.value), scope)}));
    for (const std::string& provider : passed) text += provider;
    return text;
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

  /// Every value is known here: what cannot be computed becomes a symbol that describes it.
  EvaluatedValue value_of(const ValueReader& value, Scope& scope) override {
    if (!value) return EvaluatedValue::null();
    if (value.is_list() || value.is_object()) {
      const EvaluatedValue all = collection_of(value, scope);
      return all.is_known() ? all : ValueSymbol::described(fingerprint(value.json()));
    }
    SymbolScope symbols(scope, cache_);
    EvaluatedArgument result = evaluate_value(value, symbols);
    if (!result.ok() && symbols.has_met_symbols()) {
      // A loop variable that is a symbol has no attributes, but the keys may still be known.
      SymbolScope unknowns(scope, cache_, /*hides_symbols=*/true);
      result = evaluate_value(value, unknowns);
    }
    if (!result.ok() || !result.value.is_known()) return described(value, symbols);
    if (!result.value.is_wholly_known())
      result.value = completed(result.value, text_of_value(described(value, symbols)));
    // These functions hide the errors that come from a symbol's being a string.
    if (symbols.has_met_symbols() && !has_mark(result.value.deep_marks(), ValueSymbol::mark) &&
        (text_in(value).find("try(") != std::string_view::npos ||
         text_in(value).find("can(") != std::string_view::npos))
      result.value = result.value.with_marks(ValueSymbol::mark);
    if (has_mark(result.value.marks(), ValueSymbol::mark) &&
        decides_instances(scope.module(), value))
      return described(value, symbols);
    return result.value;
  }

  /// Describes what decides the instances of a block.
  std::string repetition_of(ModuleInstance& module, const BlockView& block) {
    Scope scope(*this, module);
    return joined({text_of_value(value_of(block.get("count"), scope)), "\x03",
                   text_of_value(value_of(block.get("for_each"), scope)), "\x03",
                   text_of_value(value_of(block.block("lifecycle").get("enabled"), scope))});
  }

  [[nodiscard]] SymbolScope::Cache& cache() noexcept { return cache_; }

  static constexpr std::size_t longest_description = 1U << 14U;

  /// Leaves out the meta-arguments, which do not describe the object.
  EvaluatedValue body_value(const BlockView& body, Scope& scope) {
    const bool is_dynamic = &body.row() == &grammar::dynamic_block;
    std::vector<EvaluatedValue::Member> members;
    for (const ArgumentView& argument : body.arguments()) {
      if (is_dynamic || grammar::find_argument(body.row(), argument.name) == nullptr)
        members.push_back({std::string(argument.name), value_of(argument.value, scope)});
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

  EvaluatedValue collection_of(const ValueReader& value, Scope& scope) {
    std::vector<EvaluatedValue> elements;
    for (const ValueReader element : value) elements.push_back(value_of(element, scope));
    if (value.is_list()) return EvaluatedValue::tuple(std::move(elements));
    std::vector<EvaluatedValue::Member> members;
    EvaluatedMarks marks = EvaluatedMarks::none;
    for (const ObjectMember& member : value.members()) {
      if (member.name == comment_property) continue;
      const EvaluatedValue key = value_of(member.key, scope);
      marks = marks | key.marks();
      members.push_back({text_of_value(key), value_of(member.value, scope)});
    }
    return EvaluatedValue::object(std::move(members)).with_marks(marks);
  }

  /// Returns the source of an expression with values in place of its references.
  static EvaluatedValue described(const ValueReader& value, SymbolScope& scope) {
    const std::string_view source = value.node().text();
    std::string out;
    std::size_t done = 0;
    for_each_reference_in(value, [&](const SyntaxNode& reference, const ValueReader&) {
      if (reference.begin_offset() < done) return;
      const ReferencedValue found = scope.value_of(reference);
      if (!found.value.is_known()) return;
      out.append(source, done, reference.begin_offset() - done).append(text_of_value(found.value));
      done = reference.begin_offset() + reference.text().size();
      std::size_t count = 0;
      for (const SyntaxNode step : reference)
        if (count++ < found.steps) done = step.end_offset();
    });
    out.append(source.substr(done));
    // Each level of local values could double the size.
    if (out.size() > longest_description) out = ValueSymbol::digest_of(out);
    return out.starts_with(ValueSymbol::object_begin) ? ValueSymbol::of_text(out)
                                                      : ValueSymbol::described(out);
  }

  /// Returns `value` with symbols in place of its unknown parts.
  static EvaluatedValue completed(const EvaluatedValue& value, const std::string& description) {
    const bool is_large = description.size() * value.weight() > 16 * longest_description;
    return filled(value, is_large ? ValueSymbol::digest_of(description) : description);
  }
  static EvaluatedValue filled(const EvaluatedValue& value, const std::string& description) {
    if (!value.is_known()) return ValueSymbol::described(description);
    if (value.is_wholly_known()) return value;
    return with_elements(value, [&](std::size_t i) {
      return filled(value.elements()[i],
                    joined({description, ".",
                            value.type().is_sequence() ? std::to_string(i) : value.key(i)}));
    });
  }

  /// Returns whether `value` is a `count` or a `for_each`, which a symbol must not decide.
  bool decides_instances(const ModuleInstance& module, const ValueReader& value) {
    const auto [nodes, is_new] = repetitions_.try_emplace(&module.module);
    if (is_new) {
      for (const BlockView& block : module.module.merged().blocks()) {
        for (const std::string_view name : {"count", "for_each"})
          if (const ValueReader argument = block.get(name)) nodes->second.insert(argument.node());
      }
    }
    return nodes->second.contains(value.node());
  }

  // Providers.

  /// Follows `providers` maps and inheritance to the configuration that `reference` ends up at.
  std::string provider_of(std::string_view reference, Scope& scope) {
    const ModuleInstance& module = scope.module();
    const ProviderName provider = provider_name(reference);
    const ModuleProviders& providers =
        providers_.try_emplace(&module.module, module.module).first->second;
    const std::string name = ModuleProviders::joined_name(provider.name, provider.alias);
    // Modules may have different local names for one provider.
    const std::string source = providers.source(std::string(provider.name));
    const std::string common = ModuleProviders::joined_name(
        source.empty() ? provider.name : std::string_view(source).substr(source.rfind('/') + 1),
        provider.alias);
    if (module.caller == nullptr) return common + provider_key(reference, scope);
    if (providers.configured().contains(name)) {
      Scope own(*this, scope.module());
      const BlockView block = module.module.find_provider(provider.name, provider.alias);
      return common + provider_key(reference, scope) + text_of_value(body_value(block, own));
    }
    Scope outer(*this, *module.caller, module.instance);
    for (const ObjectMember& passed : module.call.get("providers").members()) {
      const ProviderName inner = provider_name(passed.name);
      if (inner.name == provider.name && inner.alias == provider.alias)
        return provider_of(text_in(passed.value), outer);
    }
    return provider_of(common, outer);
  }

  /// Returns the value of the key in OpenTofu's `aws.by_region[each.key]`.
  std::string provider_key(std::string_view reference, Scope& scope) {
    if (!provider_name(reference).has_key) return {};
    const ParsedSyntax whole = parse_expression(reference);
    for (const SyntaxNode step : whole.tree().root()) {
      if (step.kind() != SyntaxKind::index) continue;
      const SyntaxNode key = *step.begin();
      const std::string_view source =
          reference.substr(key.begin_offset(), key.end_offset() - key.begin_offset());
      const ParsedSyntax parsed = parse_expression(source);
      if (!parsed.ok()) break;
      SymbolScope symbols(scope, cache_);
      const EvaluatedValue value = evaluate(parsed.tree(), source, symbols).value;
      if (value.has_content()) return '\x03' + text_of_value(value);
    }
    return std::string(reference);
  }

  // What the expansion leaves to this class.

  [[nodiscard]] bool is_certain(std::string_view key) const override {
    return !ValueSymbol::is_in(key);
  }

  EvaluatedValue unset_variable(std::string_view name, const EvaluatedType& /*type*/) override {
    return ValueSymbol::described(joined({"var.", name}));
  }

  EvaluatedValue converted(const EvaluatedValue& value, const TypeConstraint& constraint,
                           const BlockView& /*variable*/) override {
    const Converted result = constraint.convert(value);
    return result.ok() ? result.value : value;
  }

  ReferencedValue resolve_object(ModuleInstance& module, const ReferencedBlock& found,
                                 const ReferenceSteps& /*steps*/) override {
    const InstanceList& list = instances(module, found.block);
    const std::string address = address_in(module, found.block);
    const auto one = [&](std::size_t i) {
      return ValueSymbol::of_object(address + list.all[i].key);
    };
    if (!list.is_known) return {one(0), found.steps - 1};
    return {remembered(module, 'r', found.block.node(), {}, [&] { return list.collect(one); }),
            found.steps - 1};
  }

 private:
  SymbolScope::Cache cache_{};
  std::map<const CheckedModule*, std::set<NodeRef>> repetitions_{};
  std::map<const CheckedModule*, ModuleProviders> providers_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
