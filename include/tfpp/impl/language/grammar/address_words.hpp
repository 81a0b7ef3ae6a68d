// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/address_kind.hpp>
#include <tfpp/grammar.hpp>

#include <cstddef>
#include <string_view>

/// The words that references and addresses start with, and what may follow each of them.
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/references
/// @see https://github.com/hashicorp/terraform/blob/main/internal/addrs/parse_ref.go
namespace tfpp::detail {

/// A word that starts a reference and is not the type of a managed resource.
struct AddressRoot {
  std::string_view word;
  AddressKind kind;
  /// The number of names that complete the address: 2 (type and name), 1 (name) or 0.
  std::size_t names = 1;
  /// The block type that declares such objects, or null if they are built in.
  const grammar::BlockType* block = nullptr;
  /// The attributes of a built-in object, separated by spaces.
  std::string_view attributes{};
  /// The attribute that holds the key of the current instance, if any.
  std::string_view instance_key{};
};

inline constexpr AddressRoot address_roots[] = {
    {"data", AddressKind::data, 2, &grammar::data_block},
    {"ephemeral", AddressKind::ephemeral, 2, &grammar::ephemeral_block},
    {"action", AddressKind::action, 2, &grammar::action_block},
    {"resource", AddressKind::resource, 2, &grammar::resource_block},
    {"var", AddressKind::variable, 1, &grammar::variable_block},
    {"local", AddressKind::local, 1, &grammar::locals_block},
    {"module", AddressKind::module, 1, &grammar::module_block},
    {.word = "each", .kind = AddressKind::each, .attributes = "key value", .instance_key = "key"},
    {.word = "count", .kind = AddressKind::count, .attributes = "index", .instance_key = "index"},
    {.word = "path", .kind = AddressKind::path, .attributes = "module root cwd"},
    {.word = "terraform", .kind = AddressKind::terraform, .attributes = "workspace applying"},
    {.word = "tofu", .kind = AddressKind::terraform, .attributes = "workspace applying"},
    {.word = "self", .kind = AddressKind::self_, .names = 0},
};

/// OpenTofu's second name for `terraform`; see `grammar::tofu_object_since`. Terraform reads the
/// word as an ordinary resource type.
inline constexpr std::string_view tofu_root = "tofu";
/// The root that names the triggering resource inside an action; see `grammar::caller_since`.
inline constexpr std::string_view caller_root = "caller";

/// The attribute of `terraform` that is true during an apply; see `grammar::applying_since`.
inline constexpr std::string_view applying_attribute = "applying";

/// Returns the entry for `word`, or null if `word` is the type of a managed resource.
constexpr const AddressRoot* find_address_root(std::string_view word) noexcept {
  for (const AddressRoot& root : address_roots) {
    if (root.word == word) return &root;
  }
  return nullptr;
}

/// Returns the entry for the objects that `block` declares, or null if it has no root.
constexpr const AddressRoot* find_address_root(const grammar::BlockType& block) noexcept {
  for (const AddressRoot& root : address_roots) {
    if (root.block == block) return &root;
  }
  return nullptr;
}

/// Returns the word that starts addresses of this kind: "var" for `AddressKind::variable`.
constexpr std::string_view root_word(AddressKind kind) noexcept {
  for (const AddressRoot& root : address_roots) {
    if (root.kind == kind) return root.word;
  }
  return {};
}

/// Returns the kind of address that `word` introduces, or `unknown` if it is not a root.
constexpr AddressKind root_kind(std::string_view word) noexcept {
  for (const AddressRoot& root : address_roots) {
    if (root.word == word) return root.kind;
  }
  return AddressKind::unknown;
}

/// Returns the block type that declares objects of this kind.
/// @pre Such objects are declared rather than built in.
constexpr const grammar::BlockType& declaring_block(AddressKind kind) noexcept {
  for (const AddressRoot& root : address_roots) {
    if (root.kind == kind) return *root.block;
  }
  return grammar::resource_block;
}

/// Returns whether `kind` is a resource mode: managed, data or ephemeral.
constexpr bool is_resource_mode(AddressKind kind) noexcept {
  return kind == AddressKind::resource || kind == AddressKind::data ||
         kind == AddressKind::ephemeral;
}

/// Returns the entry for `word` if it is `resource`, `data` or `ephemeral`, and otherwise null.
constexpr const AddressRoot* find_resource_mode(std::string_view word) noexcept {
  for (const AddressRoot& root : address_roots) {
    if (is_resource_mode(root.kind) && root.word == word) return &root;
  }
  return nullptr;
}

/// Returns the number of names in an address, including its first word.
/// @param root null if the first word is the type of a managed resource
constexpr std::size_t address_size(const AddressRoot* root) noexcept {
  return root == nullptr ? 2 : root->names + 1;
}

/// Returns whether `kind` describes the current instance of a repeated block.
constexpr bool is_repetition(AddressKind kind) noexcept {
  return kind == AddressKind::count || kind == AddressKind::each;
}

/// Returns whether the built-in object `word` has the attribute `name`, as `path` has `cwd`.
constexpr bool has_built_in_attribute(std::string_view word, std::string_view name) noexcept {
  const AddressRoot* root = find_address_root(word);
  return root != nullptr && grammar::has_word(root->attributes, name);
}

/// Returns whether `word.name` is `count.index` or `each.key`.
constexpr bool is_instance_key(std::string_view word, std::string_view name) noexcept {
  const AddressRoot* root = find_address_root(word);
  return root != nullptr && !name.empty() && root->instance_key == name;
}

/// Returns whether Terraform reserves `word` as a root for future use.
constexpr bool is_reserved_root(std::string_view word) noexcept {
  return grammar::has_word("template lazy arg", word);
}

/// Returns whether Terraform also reserves `word` as a root in test files.
constexpr bool is_reserved_test_root(std::string_view word) noexcept {
  return grammar::has_word("plan state", word);
}

/// Returns whether a target address must write a resource of type `word` as `resource.word.name`.
constexpr bool is_reserved_in_targets(std::string_view word) noexcept {
  const AddressRoot* root = find_address_root(word);
  return root != nullptr ? root->names < 2 && word != tofu_root : is_reserved_root(word);
}

}  // namespace tfpp::detail
