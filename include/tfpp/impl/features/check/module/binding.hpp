// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/root_values.hpp>

#include <cstdint>
#include <string_view>
#include <unordered_map>

namespace tfpp::detail {

/// The values that a `module` block gives to variables.
class CallValues {
 public:
  CallValues() = default;
  CallValues(const CheckedModule& module, const BlockView& call) {
    Access::for_each_argument(call, [&](std::string_view name, const ValueReader& value) {
      // In an older version, the name of a meta-argument may set a variable.
      const grammar::Argument* const listed = grammar::find_argument(grammar::module_block, name);
      if (listed == nullptr || !module.has(listed->since)) values_.emplace(name, value);
    });
    for (const BlockView& escape : call.static_blocks(grammar::argument_escape_block.name)) {
      for (const ArgumentView& argument : escape.arguments())
        values_.insert_or_assign(argument.name, argument.value);
    }
  }

  [[nodiscard]] ValueReader get(std::string_view name) const {
    const auto found = values_.find(name);
    return found == values_.end() ? ValueReader() : found->second;
  }

 private:
  std::unordered_map<std::string_view, ValueReader> values_{};
};

/// Which value a variable takes.
enum class Binding : std::uint8_t { given, by_default, missing, refused_null };

/// @param variable has its overrides applied
/// @param given null if nothing sets the variable
inline Binding binding_of(const BlockView& variable, const EvaluatedValue* given) {
  if (given != nullptr &&
      (!given->is_null() || variable.argument("nullable").try_as<bool>() != false))
    return Binding::given;
  if (variable.argument("default").exists()) return Binding::by_default;
  return given == nullptr ? Binding::missing : Binding::refused_null;
}

}  // namespace tfpp::detail
