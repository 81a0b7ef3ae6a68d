// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/binary_state.hpp>
#include <tfpp/impl/base/compiler.hpp>

#include <compare>
#include <cstddef>
#include <cstdint>
#include <string_view>

/// The types that the grammar tables are written in. The tables are in `tables/`, and `grammar.hpp`
/// queries them.
namespace tfpp::grammar {

/// A view of a constant array. With `std::span`, the tables take three times as long to compile.
///
///     for (const Argument& argument : variable_block.arguments) std::cout << argument.name;
template <class T>
class List {
 public:
  constexpr List() = default;
  template <std::size_t N>
  constexpr List(const T (&items)[N]) : first_(items), size_(N) {}
  /// Views the `size` elements that start at `first`.
  constexpr List(const T* first, std::size_t size) : first_(first), size_(size) {}

  [[nodiscard]] constexpr const T* begin() const { return first_; }
  [[nodiscard]] constexpr const T* end() const { return first_ + size_; }
  /// Returns the number of elements.
  [[nodiscard]] constexpr std::size_t size() const { return size_; }
  /// Returns true if there are no elements, as in a default-constructed list.
  [[nodiscard]] constexpr bool empty() const { return size_ == 0; }
  /// Returns an element, without checking the index.
  [[nodiscard]] constexpr const T& operator[](std::size_t i) const { return first_[i]; }

 private:
  const T* first_ = nullptr;
  std::size_t size_ = 0;
};

/// A language version of one product. `{0, 0}` means "every version". OpenTofu's first release was
/// 1.6, which had every feature of Terraform 1.5.
struct Version {
  std::uint8_t major = 0;
  std::uint8_t minor = 0;
  friend constexpr auto operator<=>(Version, Version) = default;
};

/// Greater than every version; marks a feature that a product does not support.
inline constexpr Version never{255, 255};

/// Newer than every release; a target with this version has every feature of its product.
inline constexpr Version latest{254, 255};

/// The first version of each product that supports a feature.
struct Since {
  Version terraform{};
  Version opentofu{};
  friend constexpr bool operator==(Since, Since) = default;
};

/// Marks a feature that only experimental builds of Terraform accept.
inline constexpr Since experimental{never, never};

/// The two programs that implement the language.
enum class Product : std::uint8_t { terraform, opentofu };

/// The product and version that a configuration is written for.
struct Target {  // Write ::Target for a type of your own.
  Product product = Product::terraform;
  Version version = latest;
};

/// How Terraform interprets the value of an argument, and which JSON shapes it accepts. The reading
/// depends only on the position of the value, never on its content.
enum class Reading : std::uint8_t {
  /// Any value. Strings and object keys are templates: `${...}` and `%{...}` are evaluated.
  expression,
  /// A literal string. Numbers and bools are converted to strings.
  literal_string,
  /// `true` or `false`.
  literal_bool,
  /// A string that must be an identifier (a provider's `alias`, a dynamic block's `iterator`).
  literal_identifier,
  /// Any value. Strings and keys are literal at every depth (a variable's `default`).
  literal_data,
  /// A version constraint such as `>= 1.5, < 2.0`.
  version_constraint,
  /// One reference without `${ }`: `aws_instance.web`.
  traversal,
  /// A list of references.
  traversal_list,
  /// One of `Argument::keywords`.
  keyword,
  /// A list of words from `Argument::keywords`.
  keyword_list,
  /// The word `all`, or a list of references relative to the resource (`ignore_changes`).
  all_or_relative_traversals,
  /// The text of one native expression, not a template (an import's `to`).
  native_expression,
  /// A list of native expressions (`replace_triggered_by`).
  native_expression_list,
  /// The text of a type constraint: `list(string)`.
  type_expression,
  /// A provider configuration without `${ }`: `aws`, `aws.west`. OpenTofu 1.9 allows a constant
  /// instance key (`aws.by_region["eu"]`), and 1.11 any expression (`aws.by_region[each.key]`).
  provider_reference,
  /// An object whose keys and values are provider references (a module's `providers`). Keys never
  /// have an instance key.
  provider_references,
  /// An entry of `required_providers`: a version constraint, or an object of
  /// `provider_requirement_arguments`. The object is not a body, so it cannot contain comments.
  provider_requirement,
  /// A literal string up to Terraform 1.14; an expression from Terraform 1.15 and OpenTofu 1.8
  /// (a module's `source`).
  module_address,
  /// A version constraint up to Terraform 1.14; an expression from Terraform 1.15 and OpenTofu 1.8
  /// (a module's `version`).
  module_version,
  /// Literal data for Terraform; an expression from OpenTofu 1.8 (`backend` and `cloud` arguments).
  backend_argument,
  /// `true` or `false` for Terraform; an expression from OpenTofu 1.12 (`prevent_destroy` and
  /// `destroy` of a resource).
  lifecycle_bool,
  /// Literal data up to Terraform 1.14 and for OpenTofu; an expression from Terraform 1.15
  /// (values of mocks and overrides in test files).
  mock_data,
};

/// A word of the language and the versions that introduced it.
struct Word {
  std::string_view text;
  Since since{};
};

/// The special meaning of an argument. Code asks for the role rather than the name, because a name
/// such as `for_each` means different things in different blocks, and nothing in `locals`.
enum class Role : std::uint8_t {
  none,
  count,              ///< The number of instances.
  for_each,           ///< The instance keys: a map, an object or a set of strings, but no list.
  dynamic_for_each,   ///< The collection that a `dynamic` block iterates over.
  import_for_each,    ///< The collection that an `import` block iterates over.
  enabled,            ///< Whether the single instance exists.
  dependencies,       ///< Explicit dependencies.
  condition,          ///< The test of a custom condition or an action trigger.
  error_message,      ///< The message for a failed condition.
  generated_labels,   ///< The labels of generated blocks; the iterator is in scope.
  import_id,          ///< The provider's ID of the object to import.
  replace_triggers,   ///< The objects whose changes replace a resource.
  triggered_actions,  ///< The actions that a resource invokes.
  expected_failures,  ///< The objects whose conditions a test expects to fail.
};

/// An argument that the language defines.
struct Argument {
  std::string_view name;
  Reading reading = Reading::expression;
  /// The argument must be present, unless an item that it excludes is.
  bool required = false;
  Since since{};
  /// The words that `Reading::keyword` and `keyword_list` accept; empty to accept any word.
  List<Word> keywords{};
  /// The arguments and nested blocks that conflict with this argument, separated by spaces.
  std::string_view excludes{};
  /// The argument that must accompany this argument, if any.
  std::string_view needs{};
  Role role = Role::none;
  /// The order of the references or keywords matters. Terraform treats other such lists as sets.
  bool ordered = false;
};

/// The syntax that a name must follow.
enum class NameKind : std::uint8_t {
  /// An identifier: a name chosen by the author, or a type name.
  identifier,
  /// A provider's local name: lower-case letters, digits, single inner dashes.
  provider_local_name,
  /// Any string (the label of a block that a provider or backend defines).
  text,
};

/// A label of a block type.
struct Label {
  /// Terraform's term for the label: "type", "name" or "provider".
  std::string_view name;
  NameKind kind = NameKind::identifier;
  /// The values that the label must not have, such as `count` for a variable.
  List<Word> rejected{};
};

/// How many blocks of a type one body may hold.
enum class Occurrence : std::uint8_t { optional_once, exactly_once, any_number, at_least_once };

struct BlockType;

/// A block type as it appears in one particular parent.
struct NestedBlock {
  const BlockType* type = nullptr;
  Occurrence occurrence = Occurrence::any_number;
  /// Set if this parent accepts the block only in later versions than `type->since`.
  Since since{};
  /// The arguments and nested blocks that conflict with this block, separated by spaces.
  std::string_view excludes{};
};

/// Returns whether the parent must contain at least one such block.
///
///     is_required(*find_nested_block(resource_block, "lifecycle"));  // false
constexpr bool is_required(const NestedBlock& nested) noexcept {
  return nested.occurrence == Occurrence::exactly_once ||
         nested.occurrence == Occurrence::at_least_once;
}

/// The items that a body may contain in addition to its listed arguments and blocks. Comments are
/// allowed in every body.
enum class Content : std::uint8_t {
  /// Nothing else.
  closed,
  /// Any argument, read as `BlockType::rest`, but no blocks (`locals`, `required_providers`). In
  /// JSON, the body must be exactly one object, not `null` or a nested array.
  free_form,
  /// Arguments that are declared elsewhere, read as `BlockType::rest`, but no blocks (the variables
  /// of a child module, the schema of a provisioner).
  declared_arguments,
  /// Any argument, read as `BlockType::rest`, and any nested block except `dynamic` (backends).
  /// Nested blocks are open too.
  open,
  /// Like `open`, but `dynamic` blocks are allowed (resources, provider configurations).
  provider_schema,
};

/// Removes the first word from a space-separated list and returns it.
///
///     std::string_view words = "count for_each";
///     take_word(words);  // "count", and words is now "for_each"
constexpr std::string_view take_word(std::string_view& words) noexcept {
  const std::string_view word = words.substr(0, words.find(' '));
  words.remove_prefix(word.size() == words.size() ? word.size() : word.size() + 1);
  return word;
}

/// How two blocks of the same type in a module, test file or parent block must differ.
enum class Uniqueness : std::uint8_t {
  /// They need not differ. Each block is separate (`moved`) unless `BlockType::merges` is set.
  none,
  /// Labels must differ.
  labels,
  /// Labels or the identity must differ (`provider`).
  labels_and_identity,
  /// The names of their arguments must differ (`locals`).
  arguments,
  /// The identity must differ (`import`, `override_resource`).
  identity,
  /// A module may have only one such block, regardless of labels and parent (`backend`).
  module,
  /// Labels must differ across the module, regardless of the parent (`provider_meta`).
  labels_in_module,
};

/// Returns whether any of the `arguments` or nested `blocks` is required.
///
///     any_required(output_block.arguments, {});  // true, because of value
constexpr bool any_required(List<Argument> arguments, List<NestedBlock> blocks) noexcept {
  for (const Argument& argument : arguments) {
    if (argument.required) return true;
  }
  for (const NestedBlock& nested : blocks) {
    if (is_required(nested)) return true;
  }
  return false;
}

/// A row of the grammar: a block type in one context. The same name in another context has its own
/// row, so a resource and a data source have different `lifecycle` rows. Each kind of file is also
/// a row, with an empty name.
struct BlockType {
  std::string_view name;
  List<Label> labels{};
  Content content = Content::closed;
  /// The reading of unlisted arguments. Unused if `content` is `closed`.
  Reading rest = Reading::expression;
  /// The syntax of the names of unlisted arguments.
  NameKind rest_name = NameKind::text;
  List<Argument> arguments{};
  List<NestedBlock> blocks{};
  /// Names that Terraform rejects here, separated by spaces: they are reserved for future use or
  /// belong in another block. A name that is also listed as an argument or block is rejected only
  /// by the versions that do not support that item.
  std::string_view reserved{};
  Uniqueness uniqueness = Uniqueness::none;
  /// The argument that distinguishes blocks, such as a provider's `alias` or the `from` of `moved`.
  /// Its value need not be unique unless `uniqueness` says so.
  std::string_view identity{};
  /// The argument that expands the block into several, so that `identity` no longer applies.
  std::string_view multiplied_by{};
  /// The order among sibling blocks of this type matters even where their labels differ
  /// (`provisioner`). Blocks with the same type and labels keep their order in any case.
  bool ordered = false;
  /// Required arguments may appear in the escape block, because only the plugin checks for them.
  bool escape_may_hold_required = false;
  /// Several blocks are equivalent to a single block with all of their items (`locals`).
  bool merges = false;
  Since since{};
  /// Whether any argument or nested block is required. Derived from the lists above.
  bool has_required_items = any_required(arguments, blocks);
  /// @private Identifies the row, of which each binary may have its own copy.
  std::uint8_t number = 0;
  /// @private Returns the state of the binary that has this copy of the row.
  detail::BinaryState (*state)() noexcept = binary_state;

  /// Returns whether both are the same row of the grammar. Their addresses do not tell, because
  /// each shared library may have its own copy.
  TFPP_ALWAYS_INLINE friend constexpr bool operator==(const BlockType& a,
                                                      const BlockType& b) noexcept {
    return a.number == b.number;
  }
  /// Like the overload above, for a row that may be null.
  TFPP_ALWAYS_INLINE friend constexpr bool operator==(const BlockType* a,
                                                      const BlockType& b) noexcept {
    return a != nullptr && a->number == b.number;
  }
};

}  // namespace tfpp::grammar
