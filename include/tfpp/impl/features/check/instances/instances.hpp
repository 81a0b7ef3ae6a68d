// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// One instance of a resource or a module call.
struct Instance {
  /// The end of its address: `[0]`, `["a"]`, nothing, or `[*]` if it stands for unknown instances.
  std::string key{};
  /// `count.index` or `each.key`, and `each.value`.
  EvaluatedValue index{};
  EvaluatedValue value{};
};

/// The instances of a resource or a module call.
struct InstanceList {
  enum class Kind : std::uint8_t { single, by_count, by_for_each };
  Kind kind = Kind::single;
  /// If false, `all` has one element that stands for any number of instances.
  bool is_known = true;
  /// In the order of their keys. A single block that is not enabled has none.
  std::vector<Instance> all{};

  /// `check` treats more instances of one block as unknown.
  static constexpr std::size_t most_checked = 1000;

  static InstanceList unknown(Kind of_kind) { return {of_kind, false, {{"[*]"}}}; }

  /// Returns the argument that decides the instances of a block, if it has one.
  /// @param block has its overrides applied
  static ValueReader source_in(const BlockView& block) {
    if (ValueReader count = block.argument("count"); count.exists()) return count;
    if (ValueReader each = block.argument("for_each"); each.exists()) return each;
    return block.static_block(grammar::resource_lifecycle_block.name).argument("enabled");
  }

  /// Returns why Terraform refuses `value` for that argument.
  static std::optional<Finding> problem_of(const CheckedModule& module, grammar::Role role,
                                           const EvaluatedValue& value) {
    if (role != grammar::Role::count)
      return role == grammar::Role::enabled ? check_enabled(value) : check_for_each(value);
    std::optional<Finding> problem = check_count(value, !module.is_for_terraform());
    if (problem || module.target()) return problem;
    // Only OpenTofu accepts an ephemeral count.
    problem = check_count(value, false);
    if (problem) problem->severity = Severity::warning;
    return problem;
  }

  /// Returns the instances for the value of `source`. They are unknown if it is invalid, or unless
  /// `admits(their number)`.
  static InstanceList of(const ValueReader& source, const EvaluatedValue& value,
                         FunctionRef<bool(std::size_t)> admits) {
    if (source.exists() && place_of(source).role() == grammar::Role::count) {
      const std::optional<std::size_t> count = count_of(value);
      return count && admits(*count) ? counted(*count) : unknown(Kind::by_count);
    }
    if (source.exists() && place_of(source).role() != grammar::Role::enabled)
      return admits(value.size()) ? keyed(value) : unknown(Kind::by_for_each);
    const EvaluatedValue is_on = source.exists() ? convert(value, EvaluatedType::boolean()).value
                                                 : EvaluatedValue::boolean(true);
    if (!is_on.has_content() || !admits(1)) return unknown(Kind::single);
    return is_on.as_bool() ? InstanceList{.all = {Instance()}} : InstanceList();
  }

  /// Returns whether an instance is certain to exist.
  [[nodiscard]] bool has_any() const noexcept { return is_known && !all.empty(); }

  /// Returns whether it is certain that no instance has this number or string as its key.
  [[nodiscard]] bool lacks(const EvaluatedValue& key) const {
    const Kind wanted = key.kind() == EvaluatedKind::string ? Kind::by_for_each : Kind::by_count;
    return kind != wanted || (is_known && find(key) == all.size());
  }

  /// Returns the value of a `count`, or nothing if it is unknown or invalid.
  static std::optional<std::size_t> count_of(const EvaluatedValue& value) {
    const EvaluatedValue number = convert(value, EvaluatedType::number()).value;
    const auto count = number.has_content() ? number.as_number().integer() : std::nullopt;
    if (!count || *count < 0) return std::nullopt;
    return static_cast<std::size_t>(*count);
  }

  static InstanceList counted(std::size_t count) {
    InstanceList list{Kind::by_count};
    list.all.reserve(count);
    for (std::size_t i = 0; i < count; ++i)
      list.all.push_back({joined({"[", std::to_string(i), "]"}), EvaluatedValue::count(i)});
    return list;
  }

  /// Returns the instances for a `for_each`. They are unknown if it is invalid.
  static InstanceList keyed(const EvaluatedValue& value) {
    const bool is_set = value.kind() == EvaluatedKind::set;
    if (!value.has_content() || marks_of(value) != EvaluatedMarks::none ||
        value.type().is_primitive() || (value.type().is_sequence() && !is_set))
      return unknown(Kind::by_for_each);
    InstanceList list{Kind::by_for_each};
    for (std::size_t i = 0; i < value.size(); ++i) {
      const EvaluatedValue& element = value.elements()[i];
      const EvaluatedValue key = is_set ? element : EvaluatedValue::string(value.key(i));
      if (!key.has_content() || key.kind() != EvaluatedKind::string)
        return unknown(Kind::by_for_each);
      list.all.push_back({InstanceAddress::text_key(key.as_string()), key, element});
    }
    return list;
  }

  /// Returns the place in `all` of the instance with this index, or `all.size()`. Logarithmic.
  [[nodiscard]] std::size_t find(const EvaluatedValue& index) const {
    if (kind == Kind::by_count) return (std::min)(count_of(index).value_or(all.size()), all.size());
    const EvaluatedValue key = convert(index, EvaluatedType::string()).value;
    if (!key.has_content()) return all.size();
    const auto found = std::ranges::lower_bound(
        all, key.as_string(), {},
        [](const Instance& one) -> decltype(auto) { return one.index.as_string(); });
    if (found == all.end() || found->index.as_string() != key.as_string()) return all.size();
    return static_cast<std::size_t>(found - all.begin());
  }

  /// Returns what a reference to the block yields, given `value_of(index in all)`.
  template <class ValueOf>
  [[nodiscard]] EvaluatedValue collect(const ValueOf& value_of) const {
    if (!is_known) return {};
    if (kind == Kind::single) return all.empty() ? EvaluatedValue::null() : value_of(0);
    std::vector<EvaluatedValue> elements;
    std::vector<EvaluatedValue::Member> members;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (kind == Kind::by_count) {
        elements.push_back(value_of(i));
      } else {
        members.push_back({all[i].index.as_string(), value_of(i)});
      }
    }
    return kind == Kind::by_count ? EvaluatedValue::tuple(std::move(elements))
                                  : EvaluatedValue::object(std::move(members));
  }
};

/// Returns the `key` and `value` of an element, as `dynamic` and `import` blocks see them.
inline EvaluatedValue iterator_at(const EvaluatedValue& all, std::size_t i) {
  const EvaluatedValue& element = all.elements()[i];
  const EvaluatedValue key = all.kind() == EvaluatedKind::set ? element
                             : all.type().is_sequence()       ? EvaluatedValue::count(i)
                                                              : EvaluatedValue::string(all.key(i));
  return with_marks(EvaluatedValue::object({{"key", key}, {"value", element}}), marks_of(all));
}

/// Returns the address of a block, without an instance key.
/// @param prefix the start of the addresses in its module: `module.a[0].`, or nothing
inline std::string address_after(std::string_view prefix, const BlockView& block) {
  if (block.label_count() == 0) return joined({prefix, block.type()});
  if (block.row() == grammar::resource_block)
    return joined({prefix, block.label(0), ".", block.label(1)});
  const std::string_view word = block.row() == grammar::variable_block ? "var" : block.type();
  return joined(
      {prefix, word, ".", block.label(0), block.label_count() > 1 ? "." : "", block.label(1)});
}

}  // namespace tfpp::detail
