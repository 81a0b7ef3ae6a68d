// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/features/check/instances/instance_scope.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Strings that stand in for the values that only a real plan knows, so that expressions over them
/// can be evaluated and compared. No sensible configuration contains the characters used here.
struct ValueSymbol {
  /// The characters around the address of an object.
  static constexpr char object_begin = '\x01';
  static constexpr char object_end = '\x02';
  /// The character before the description of any other value.
  static constexpr char description = '\x05';
  /// The character in the description of a value whose source tfpp cannot see.
  static constexpr char unseen = '\x06';
  /// The evaluator passes marks on to results, so this shows what was computed from a symbol.
  static constexpr EvaluatedMarks mark = EvaluatedMarks::ephemeral;

  static EvaluatedValue of_text(std::string_view text) {
    return with_marks(EvaluatedValue::string(text), mark);
  }
  static EvaluatedValue of_object(std::string_view address) {
    return of_text(joined({{&object_begin, 1}, address, {&object_end, 1}}));
  }
  static EvaluatedValue described(std::string_view text) {
    return of_text(joined({{&description, 1}, text}));
  }

  /// Shortens a description, and keeps `unseen`.
  static std::string digest_of(std::string_view text) {
    return fingerprint(text).append(text.contains(unseen) ? 1 : 0, unseen);
  }

  static std::string without_addresses(std::string text) {
    for (std::size_t at = 0; (at = text.find(object_begin, at)) != std::string::npos; ++at)
      text.erase(at + 1, text.find(object_end, at) - at - 1);
    return text;
  }

  static bool is(const EvaluatedValue& value) {
    return value.has_content() && value.kind() == EvaluatedKind::string &&
           (value.as_string().contains(object_begin) || value.as_string().contains(description));
  }
};

/// Returns a tuple or an object with `element(index)` in place of each element of `value`.
template <class Element>
EvaluatedValue with_elements(const EvaluatedValue& value, const Element& element) {
  if (value.size() == 0) return value;
  std::vector<EvaluatedValue> elements;
  std::vector<EvaluatedValue::Member> members;
  const bool is_sequence = value.type().is_sequence();
  for (std::size_t i = 0; i < value.size(); ++i) {
    if (is_sequence) {
      elements.push_back(element(i));
    } else {
      members.push_back({value.key(i), element(i)});
    }
  }
  // NOLINTNEXTLINE(performance-move-const-arg): `tuple` does take it by value.
  return with_marks((is_sequence ? EvaluatedValue::tuple(std::move(elements))
                                 : EvaluatedValue::object(std::move(members))),
                    marks_of(value));
}

/// Lets references read attributes of symbols. `module.m.lb.id` thus has the same value as
/// `aws_lb.x.id` if the output `lb` is the whole resource.
class SymbolScope final : public ForwardingScope {
 public:
  /// By collection and remaining steps: the collection, and what references yield for it.
  using Cache =
      std::map<std::pair<const void*, std::string>, std::pair<EvaluatedValue, EvaluatedValue>>;

  /// @param hides_symbols Whether references yield unknown values in place of symbols.
  SymbolScope(EvaluationHooks& scope, Cache& cache, bool hides_symbols = false)
      : ForwardingScope(scope), cache_(cache), hides_symbols_(hides_symbols) {}

  [[nodiscard]] bool has_met_symbols() const noexcept { return has_met_symbols_; }

  /// Makes references such as `a.b[*].id` yield the result of the splat, which is remembered.
  /// Manifests record descriptions that were made without this.
  void apply_splats() noexcept { applies_splats_ = true; }

  ReferencedValue value_of(const SyntaxNode& reference) override {
    ReferencedValue found = ForwardingScope::value_of(reference);
    std::vector<SyntaxNode> steps;
    for (const SyntaxNode step : reference) steps.push_back(step);
    for (; found.steps < steps.size(); ++found.steps) {
      std::optional<EvaluatedValue> next = after_step(found.value, steps[found.steps]);
      if (!next) break;
      found.value = *std::move(next);
    }
    if (!has_mark(deep_marks_of(found.value), ValueSymbol::mark)) return found;
    has_met_symbols_ = true;
    if (found.value.size() == 0)
      return {hides_symbols_ ? hidden(found.value) : found.value, found.steps};
    if (found.steps == steps.size() && !hides_symbols_) return found;
    std::string path;
    for (std::size_t i = found.steps; i < steps.size() && !hides_symbols_; ++i)
      path += steps[i].kind() == SyntaxKind::attribute ? joined({".", steps[i].text()}) : "[]";
    if (const std::optional<EvaluatedValue> all = splat(found, steps, path))
      return {*all, steps.size()};
    // The entry keeps the collection alive, so that its address stays unique.
    const auto [entry, is_new] = cache_.try_emplace({&found.value.elements(), std::move(path)});
    if (is_new) {
      const EvaluatedValue all = unmarked(found.value);
      entry->second = {all, hides_symbols_ ? hidden(all) : readable(all, steps, found.steps)};
    }
    return {with_marks(entry->second.second, marks_of(found.value)), found.steps};
  }

  /// Returns `value` with unknown values in place of symbols.
  static EvaluatedValue hidden(const EvaluatedValue& value) {
    if (has_mark(marks_of(value), ValueSymbol::mark)) return {};
    if (!has_mark(deep_marks_of(value), ValueSymbol::mark)) return value;
    return with_elements(value, [&](std::size_t i) { return hidden(value.elements()[i]); });
  }

 private:
  /// Returns the name or key of a step if it is constant within one instance of a block.
  std::optional<std::string> key_of(const SyntaxNode& step) {
    if (step.kind() == SyntaxKind::splat) return std::nullopt;
    const SyntaxNode key = step.kind() == SyntaxKind::index ? *step.begin() : step;
    if (key.kind() == SyntaxKind::attribute || key.kind() == SyntaxKind::text ||
        key.kind() == SyntaxKind::number)
      return std::string(key.text());
    if (key.kind() != SyntaxKind::reference) return std::nullopt;
    const ReferenceSteps steps(key);
    if (!steps.is_whole() || steps.size() != 2 || !is_repetition(root_kind(steps[0])))
      return std::nullopt;
    const EvaluatedValue value = ForwardingScope::value_of(key).value;
    if (!value.has_content() || has_mark(marks_of(value), ValueSymbol::mark)) return std::nullopt;
    if (value.kind() == EvaluatedKind::number) return value.as_number().text();
    return value.kind() == EvaluatedKind::string ? std::optional(value.as_string()) : std::nullopt;
  }

  /// Returns nothing if the step is computed or does not fit the value.
  std::optional<EvaluatedValue> after_step(const EvaluatedValue& value, const SyntaxNode& step) {
    const std::optional<std::string> key = value.has_content() ? key_of(step) : std::nullopt;
    if (!key) return std::nullopt;
    if (ValueSymbol::is(value)) return ValueSymbol::of_text(joined({value.as_string(), ".", *key}));
    std::size_t index = value.size();
    if (value.kind() == EvaluatedKind::object || value.kind() == EvaluatedKind::map) {
      index = value.find(*key);
    } else if (const auto number = EvaluatedNumber::parse(*key);
               number && value.kind() != EvaluatedKind::set) {
      index = static_cast<std::size_t>(number->integer().value_or(-1));
    }
    if (index >= value.size()) return std::nullopt;
    return with_marks(value.elements()[index], marks_of(value));
  }

  /// Returns nothing unless the remaining steps are a splat and attributes that each element has.
  std::optional<EvaluatedValue> splat(const ReferencedValue& found,
                                      const std::vector<SyntaxNode>& steps,
                                      const std::string& path) {
    if (!applies_splats_ || path.rfind("[]") != 0 || found.value.kind() != EvaluatedKind::tuple ||
        steps[found.steps].kind() != SyntaxKind::splat)
      return std::nullopt;
    const auto [entry, is_new] = cache_.try_emplace({&found.value.elements(), '*' + path});
    if (is_new) {
      bool fits = true;
      const EvaluatedValue all = unmarked(found.value);
      const EvaluatedValue result = with_elements(all, [&](std::size_t i) {
        std::optional<EvaluatedValue> part = all.elements()[i];
        for (std::size_t at = found.steps + 1; part && at < steps.size(); ++at)
          part = after_step(*part, steps[at]);
        fits = fits && part;
        return part.value_or(EvaluatedValue());
      });
      entry->second = {all, fits ? result : EvaluatedValue()};
    }
    if (!entry->second.second.is_known()) return std::nullopt;
    return with_marks(entry->second.second, marks_of(found.value));
  }

  /// Returns `value` with objects in place of the symbols whose attributes the steps read.
  EvaluatedValue readable(const EvaluatedValue& value, const std::vector<SyntaxNode>& steps,
                          std::size_t at) {
    if (at == steps.size() || !has_mark(deep_marks_of(value), ValueSymbol::mark)) return value;
    if (steps[at].kind() == SyntaxKind::attribute) {
      const std::optional<EvaluatedValue> next = after_step(value, steps[at]);
      if (!next) return value;
      return EvaluatedValue::object(
          {{std::string(steps[at].text()), readable(*next, steps, at + 1)}});
    }
    return with_elements(
        value, [&](std::size_t i) { return readable(value.elements()[i], steps, at + 1); });
  }

  Cache& cache_;
  bool hides_symbols_;
  bool applies_splats_ = false;
  bool has_met_symbols_ = false;
};

}  // namespace tfpp::detail
