// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/scope.hpp>
#include <tfpp/evaluate/convert.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The instances that `count` or `for_each` gives to a resource, data source or module.
struct Instances {
  enum class Kind : std::uint8_t { single, by_count, by_for_each };
  /// More are taken as not known.
  static constexpr std::size_t most = 1000;

  Kind kind = Kind::single;
  /// Whether it is known how many there are, and their keys.
  bool is_known = true;
  /// With `count`.
  std::size_t count = 0;
  /// With `for_each`.
  std::vector<std::string> keys{};

  /// Whether there certainly is an instance.
  [[nodiscard]] bool has_any() const noexcept {
    return kind == Kind::single || (is_known && count + keys.size() > 0);
  }
  [[nodiscard]] bool has(std::string_view key) const {
    return std::find(keys.begin(), keys.end(), key) != keys.end();
  }

  /// Of a block as the whole module has it. Evaluates `count` or `for_each`.
  static Instances of(const BlockView& block, ModuleScope& scope) {
    Instances out;
    // Of OpenTofu: it may switch the block off.
    if (block.block(grammar::resource_lifecycle_block.name).get("enabled").exists())
      out.is_known = false;
    if (const ValueReader count = block.get("count"); count.exists()) {
      out.kind = Kind::by_count;
      out.read_count(scope.evaluate(count), scope);
    } else if (const ValueReader for_each = block.get("for_each"); for_each.exists()) {
      out.kind = Kind::by_for_each;
      out.read_for_each(scope.evaluate(for_each).value);
    }
    return out;
  }

 private:
  void read_count(const EvaluatedArgument& argument, ModuleScope& scope) {
    is_known = false;
    const Converted number = convert(argument.value, EvaluatedType::number(), scope.budget());
    if (!argument.ok() || !number.ok() || !number.value.has_content()) return;
    const auto known = number.value.as_number().integer();
    if (!known || *known < 0 || static_cast<std::size_t>(*known) > most) return;
    count = static_cast<std::size_t>(*known);
    is_known = true;
  }

  void read_for_each(const EvaluatedValue& value) {
    using enum EvaluatedKind;
    is_known = false;
    if (!value.has_content() || value.size() > most || value.marks() != EvaluatedMarks::none)
      return;
    if (value.kind() == object || value.kind() == map) {
      for (std::size_t i = 0; i < value.size(); ++i) keys.push_back(value.key(i));
    } else if (value.kind() == set && value.is_wholly_known() &&
               value.type().element().is(string)) {
      for (const EvaluatedValue& element : value.elements()) {
        if (!element.has_content()) return;
        keys.push_back(element.as_string());
      }
    } else {
      return;
    }
    is_known = true;
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
