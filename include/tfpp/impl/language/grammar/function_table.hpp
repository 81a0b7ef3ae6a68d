// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/language/grammar/function_signature.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

/// The facts about the built-in functions of Terraform and OpenTofu, in one row for each. The rows
/// are in `function_table.def`. What a function computes is in `evaluate/functions/`.
namespace tfpp::detail {

/// The marks, such as "sensitive", that the result of a function inherits from the arguments.
enum class InheritedMarks : std::uint8_t {
  /// Those of all arguments and their parts. The parts of the result have none of their own.
  all,
  /// Those of all arguments, but only if the arguments are known.
  known,
  /// Those of the arguments after the first. The function handles the marks of the first itself.
  rest,
  /// The function handles marks itself.
  none,
};

/// What sets a function apart from an ordinary one.
struct FunctionTraits {
  /// The last parameter takes all remaining arguments.
  bool is_variadic = false;
  /// The Terraform that the table is generated from lacks the function. It has no wrapper in `fn`,
  /// and its row may have no signature.
  bool is_newer = false;
  /// The result changes with each call, and so is unknown in a plan.
  bool is_impure = false;
  /// The result is unknown as soon as one argument is. Not set for every such function.
  bool is_strict = false;
  /// The arguments are evaluated lazily, and their errors are suppressed.
  bool catches_errors = false;
  /// The second argument is a type constraint instead of a value.
  bool takes_type = false;
  /// The function runs even if an argument's type is unknown. Other functions return an unknown
  /// result without checking their remaining arguments.
  bool takes_unknown_type = false;
  /// An argument that the function refuses alone is refused among any others.
  bool checks_each_argument = false;
  /// The first argument is the path of a file to look up.
  bool reads_file = false;
  /// The function renders a template, which must not call such a function itself.
  bool renders_template = false;
  InheritedMarks marks = InheritedMarks::all;
  /// Terraform does not promise that an unknown result is not null.
  bool may_be_null = false;
};

/// A row of the table.
struct BuiltInFunction {
  std::string_view name{};
  /// Unused elements have no name.
  FunctionParameter parameters[3]{};
  std::string_view result{};
  grammar::Since since{};
  FunctionTraits traits{};

  [[nodiscard]] constexpr FunctionSignature signature() const noexcept {
    std::size_t size = 0;
    for (const FunctionParameter& parameter : parameters) size += parameter.name.empty() ? 0U : 1U;
    return {name, result, parameters, traits.is_variadic ? size - 1 : size, traits.is_variadic};
  }
};

/// Sorted by name.
inline constexpr BuiltInFunction function_table[] = {
#include <tfpp/impl/language/grammar/function_table.def>
};
inline constexpr std::size_t function_count = sizeof(function_table) / sizeof(BuiltInFunction);

/// Returns the index of a function's row, or `function_count`.
constexpr std::size_t function_index(std::string_view name) noexcept {
  const auto* row = std::ranges::lower_bound(function_table, name, {}, &BuiltInFunction::name);
  const auto index = static_cast<std::size_t>(row - function_table);
  return index != function_count && row->name == name ? index : function_count;
}

/// Returns the row of a function, or null.
inline const BuiltInFunction* find_function(std::string_view name) noexcept {
  const std::size_t index = function_index(name);
  return index == function_count ? nullptr : &function_table[index];
}

/// Returns the traits of a function. A function that is not built in has none.
inline FunctionTraits function_traits(std::string_view name) noexcept {
  const BuiltInFunction* function = find_function(name);
  return function == nullptr ? FunctionTraits() : function->traits;
}

/// Removes the namespace that any built-in function may be called with: `core::upper`.
constexpr std::string_view without_core(std::string_view name) noexcept {
  constexpr std::string_view core = "core::";
  return name.starts_with(core) ? name.substr(core.size()) : name;
}

/// Returns the function name that is most similar to `name`, or an empty view.
inline std::string_view similar_function(std::string_view name) {
  SimilarNames similar(name);
  for (const BuiltInFunction& function : function_table)
    if (!function.traits.is_newer) similar.consider(function.name);
  return similar.best();
}

// The versions that changed what a function does, each as `{Terraform, OpenTofu}`.

/// `element` counts a negative index from the end of a list.
inline constexpr grammar::Since negative_list_index_since{{1, 10}, {1, 10}};
/// `element` does so for a tuple too, rather than fail.
inline constexpr grammar::Since negative_tuple_index_since{{1, 12}, {1, 10}};
/// `contains` can search for null.
inline constexpr grammar::Since null_search_since{{1, 16}, {1, 13}};
/// `cidrsubnets` can extend a prefix by more than 32 bits.
inline constexpr grammar::Since wide_subnets_since{grammar::never, {1, 13}};
/// `yamldecode` merges a sequence of mappings.
inline constexpr grammar::Since yaml_merge_lists_since{grammar::never, {1, 12}};
/// `format` and `formatlist` look at an argument that has no type, such as a plain `null`. Earlier
/// versions return an unknown value of unknown type.
inline constexpr grammar::Since untyped_format_arguments_since{{1, 12}, {1, 10}};
/// The name in `\p{NAME}` may have any case, or be an alias such as `Letter`. These are the first
/// versions built with Go 1.25.
inline constexpr grammar::Since loose_class_names_since{{1, 14}, {1, 11}};
/// `jsonencode` writes `\b` and `\f` instead of `\u0008` and `\u000c`.
inline constexpr grammar::Since short_json_escapes_since{{1, 8}, {1, 10}};
/// `jsondecode` rejects a key that appears twice with values of different types.
inline constexpr grammar::Since strict_json_keys_since{{1, 15}, {1, 11}};
/// `yamldecode` reads `1_000` and `-0x1` as strings.
inline constexpr grammar::Since strict_yaml_integers_since{{1, 11}, {1, 11}};
/// The first versions that may have another compressor, YAML reader or Unicode version than those
/// that tfpp was compared with.
inline constexpr grammar::Since uncompared_encodings_since{{1, 16}, {1, 12}};
/// The unknown result of a function such as `file` has the marks of its path.
inline constexpr grammar::Since marked_unknown_files_since{{1, 10}, grammar::never};
/// A rendered template may call `templatefile` and `templatestring`.
inline constexpr grammar::Since nested_templates_since{grammar::never, {1, 7}};
/// A template that evaluates to null is an error.
inline constexpr grammar::Since rejected_null_templates_since{{1, 11}, grammar::never};

}  // namespace tfpp::detail
