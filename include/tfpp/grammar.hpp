// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/tables/files.hpp>
#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/base/text/short_text.hpp>

#include <string_view>
#include <type_traits>

/// The Terraform and OpenTofu language as data, and the functions that query it.
///
/// Given a block type and a name, the grammar answers whether the name is allowed, how its value is
/// read, and which versions support it. It knows nothing about documents, JSON or provider schemas.
/// Every function is `constexpr`; a failed lookup returns null rather than throwing.
///
///     static_assert(reading_of(resource_block, "depends_on") == Reading::traversal_list);
///
/// Comments need no lookup: `//` is a comment in every body, including a file. Elsewhere it is a
/// label, an object key or (in a `required_providers` entry) an error.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json
namespace tfpp::grammar {

// Versions.

/// Returns whether a `version` of a `product`, or a `target`, supports a feature introduced in
/// `since`.
///
///     available(import_block.since, Product::terraform, {1, 4});  // false
[[nodiscard]] constexpr bool available(Since since, Product product, Version version) {
  return version >= (product == Product::terraform ? since.terraform : since.opentofu);
}

[[nodiscard]] constexpr bool available(Since since, Target target) {
  return available(since, target.product, target.version);
}

/// Returns the first versions that support both features `a` and `b`.
///
///     later({{1, 2}, {1, 9}}, {{1, 5}, {1, 7}});  // {{1, 5}, {1, 9}}
[[nodiscard]] constexpr Since later(Since a, Since b) {
  return {a.terraform < b.terraform ? b.terraform : a.terraform,
          a.opentofu < b.opentofu ? b.opentofu : a.opentofu};
}

/// Returns the first versions that allow a nested block in its parent.
///
///     since_of(*find_nested_block(removed_block, "provisioner"));  // {{1, 9}, {1, 10}}
[[nodiscard]] constexpr Since since_of(const NestedBlock& nested) {
  return later(nested.since, nested.type->since);
}

// Names.

/// Returns whether `a` and `b` are equal. Compares addresses before characters, because a setter
/// and the grammar usually share a literal.
[[nodiscard]] constexpr bool is_same_name(std::string_view a, std::string_view b) noexcept {
  return std::is_constant_evaluated() ? a == b : detail::text::same_name(a, b);
}

/// Returns whether a space-separated `list` contains `word`.
///
///     has_word("count for_each", "for");  // false
[[nodiscard]] constexpr bool has_word(std::string_view list, std::string_view word) {
  if (word.empty() || word.find(' ') != std::string_view::npos) return false;
  while (true) {
    const auto space = list.find(' ');
    if (list.substr(0, space) == word) return true;
    if (space == std::string_view::npos) return false;
    list.remove_prefix(space + 1);
  }
}

/// Returns the element of `arguments` that is called `name`, or null.
[[nodiscard]] constexpr const Argument* find_argument(List<Argument> arguments,
                                                      std::string_view name) {
  for (const Argument& argument : arguments) {
    if (is_same_name(argument.name, name)) return &argument;
  }
  return nullptr;
}

/// Returns the argument that `block` lists as `name`, or null. An unlisted argument may still be
/// allowed; see `accepts_argument`.
///
///     find_argument(output_block, "value")->required;  // true
[[nodiscard]] constexpr const Argument* find_argument(const BlockType& block,
                                                      std::string_view name) {
  return find_argument(block.arguments, name);
}

/// Returns the entry that `parent` lists for the nested block `name`, or null.
///
///     find_nested_block(check_block, "assert")->occurrence;  // Occurrence::at_least_once
[[nodiscard]] constexpr const NestedBlock* find_nested_block(const BlockType& parent,
                                                             std::string_view name) {
  for (const NestedBlock& nested : parent.blocks) {
    if (is_same_name(nested.type->name, name)) return &nested;
  }
  return nullptr;
}

/// Returns the row of the block `name` inside `parent`, or null. Finds `dynamic` wherever it is
/// allowed. An unlisted block may still be allowed; see `unlisted_block`.
///
///     find_block(data_block, "lifecycle");  // &data_lifecycle_block
[[nodiscard]] constexpr const BlockType* find_block(const BlockType& parent,
                                                    std::string_view name) {
  if (const NestedBlock* nested = find_nested_block(parent, name)) return nested->type;
  if (parent.content == Content::provider_schema && name == dynamic_block.name) {
    return &dynamic_block;
  }
  return nullptr;
}

/// Returns the row shared by the nested blocks that a provider, backend or key provider defines in
/// `parent`, or null if `parent` allows only listed blocks.
///
///     unlisted_block(resource_block);  // &provider_nested_block
[[nodiscard]] constexpr const BlockType* unlisted_block(const BlockType& parent) {
  switch (parent.content) {
    case Content::provider_schema:
      return &provider_nested_block;
    case Content::open:
      return parent.rest == Reading::backend_argument ? &backend_nested_block
                                                      : &encryption_nested_block;
    case Content::closed:
    case Content::free_form:
    case Content::declared_arguments:
      break;
  }
  return nullptr;
}

/// Returns whether `row` may appear at the top level of some kind of file. This includes the row
/// for block types that the grammar does not know.
///
///     is_top_level(run_block);  // true
constexpr bool is_top_level(const BlockType& row) {
  for (const BlockType* file : {&module_file, &test_file, &mock_file, &query_file}) {
    for (const NestedBlock& nested : file->blocks) {
      if (nested.type == row) return true;
    }
  }
  return row == provider_nested_block;
}

/// Returns the row for a provisioner type. The rows of built-in types list their arguments.
///
///     provisioner_block_of("local-exec");  // local_exec_block
[[nodiscard]] constexpr const BlockType& provisioner_block_of(std::string_view type) {
  if (type == "local-exec") return local_exec_block;
  if (type == "remote-exec") return remote_exec_block;
  if (type == "file") return file_provisioner_block;
  return provisioner_block;
}

/// Returns whether any version of either product allows the argument `name` in `block`.
///
///     accepts_argument(resource_block, "ami");  // true: the provider decides
[[nodiscard]] constexpr bool accepts_argument(const BlockType& block, std::string_view name) {
  return find_argument(block, name) != nullptr || block.content != Content::closed;
}

/// Returns whether `block` reserves `name`. If the name is also listed as an argument or nested
/// block, it is reserved only in the versions that do not support that item.
///
///     is_reserved(provider_block, "count");  // true
[[nodiscard]] constexpr bool is_reserved(const BlockType& block, std::string_view name) {
  return has_word(block.reserved, name);
}

/// Returns whether `target` rejects `value` as this `label`.
///
///     is_rejected(variable_block.labels[0], "count", Target());  // true
[[nodiscard]] constexpr bool is_rejected(const Label& label, std::string_view value,
                                         Target target) {
  for (const Word& word : label.rejected) {
    if (word.text == value) return available(word.since, target);
  }
  return false;
}

/// Returns whether any version of either product accepts `word` for a keyword `argument`. If the
/// argument lists no keywords, it accepts every word.
///
///     has_keyword(provisioner_when, "destroy");  // true
[[nodiscard]] constexpr bool has_keyword(const Argument& argument, std::string_view word) {
  if (argument.keywords.empty()) {
    return argument.reading == Reading::keyword || argument.reading == Reading::keyword_list;
  }
  for (const Word& keyword : argument.keywords) {
    if (keyword.text == word) return true;
  }
  return false;
}

/// Returns whether `target` accepts `word` for a keyword argument.
[[nodiscard]] constexpr bool has_keyword(const Argument& argument, std::string_view word,
                                         Target target) {
  for (const Word& keyword : argument.keywords) {
    if (keyword.text == word) return available(keyword.since, target);
  }
  return has_keyword(argument, word);
}

/// Returns the role of an `argument` of `block`; `Role::none` if the argument is not listed.
///
///     role_of(dynamic_block, "for_each");  // Role::dynamic_for_each
[[nodiscard]] constexpr Role role_of(const BlockType& block, std::string_view argument) {
  const Argument* listed = find_argument(block, argument);
  return listed != nullptr ? listed->role : Role::none;
}

// Readings.

/// Returns how an `argument` of `block` is read, whether or not it is listed.
///
///     reading_of(variable_block, "type");  // Reading::type_expression
[[nodiscard]] constexpr Reading reading_of(const BlockType& block, std::string_view argument) {
  const Argument* listed = find_argument(block, argument);
  return listed != nullptr ? listed->reading : block.rest;
}

/// Returns the first versions that treat a version-dependent reading as an expression. Returns
/// `Since()` for a reading that is the same in all versions.
///
///     expression_since(Reading::module_address);  // {{1, 15}, {1, 8}}
[[nodiscard]] constexpr Since expression_since(Reading reading) {
  switch (reading) {
    case Reading::module_address:
    case Reading::module_version:
      return {{1, 15}, {1, 8}};
    case Reading::backend_argument:
      return {never, {1, 8}};
    case Reading::lifecycle_bool:
      return {never, {1, 12}};
    case Reading::mock_data:
      return {{1, 15}, never};
    default:
      return {};
  }
}

/// Returns the first versions that allow an instance key in a provider reference, as in
/// `aws.by_region["eu"]`.
/// @param is_constant whether the key is a literal string
[[nodiscard]] constexpr Since provider_instance_since(bool is_constant) {
  return is_constant ? Since{never, {1, 9}} : Since{never, {1, 11}};
}

/// Resolves a version-dependent `reading` for `target`. Provider references are returned unchanged,
/// although only OpenTofu allows instance keys in them.
///
///     reading_for(Reading::module_address, {Product::opentofu, {1, 8}});  // Reading::expression
[[nodiscard]] constexpr Reading reading_for(Reading reading, Target target) {
  const Since since = expression_since(reading);
  if (since != Since() && available(since, target)) return Reading::expression;
  switch (reading) {
    case Reading::module_address:
      return Reading::literal_string;
    case Reading::module_version:
      return Reading::version_constraint;
    case Reading::backend_argument:
    case Reading::mock_data:
      return Reading::literal_data;
    case Reading::lifecycle_bool:
      return Reading::literal_bool;
    default:
      return reading;
  }
}

// Suggestions.

/// Returns the argument or nested block of `block` whose name is most similar to `name`, or an
/// empty view if no name is similar.
///
///     nearest_name(variable_block, "typ");  // "type"
[[nodiscard]] constexpr std::string_view nearest_name(const BlockType& block,
                                                      std::string_view name) {
  tfpp::detail::SimilarNames similar(name);
  for (const Argument& argument : block.arguments) similar.consider(argument.name);
  for (const NestedBlock& nested : block.blocks) similar.consider(nested.type->name);
  return similar.best();
}

}  // namespace tfpp::grammar
