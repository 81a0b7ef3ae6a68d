// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/api/load/schema/item.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/features/check/module/open_text.hpp>
#include <tfpp/impl/features/testing/outcomes.hpp>
#include <tfpp/impl/language/credentials/credential_names.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

struct TestedSecrets;
class NullSearch;
struct PossibleValue;
class PossibleValues;
struct TestedModule;

/// Prepares a value for a message: hides its passwords, and truncates it at a character boundary.
std::string shortened(std::string text);

/// What messages show in place of a sensitive value.
inline constexpr std::string_view sensitive_text = "(sensitive)";

/// Converts a string, number or bool as Terraform converts an argument of this type. Returns
/// nothing if that fails, or if the type is not one of these three.
std::optional<EvaluatedValue> converted_to(const EvaluatedValue& value, SchemaType type);

/// What a message says was expected or found.
struct Wording {
  enum class Kind : std::uint8_t {
    value,    ///< It may show a value, and so a secret.
    own,      ///< It has only words of tfpp.
    nothing,  ///< Those words say that nothing is there.
    advice,   ///< Those words say how to correct the path.
  };
  // NOLINTNEXTLINE(google-explicit-constructor): any text may show a value.
  Wording(std::string words, Kind of_kind = Kind::value) : text(std::move(words)), kind(of_kind) {}
  static Wording nothing() { return {"nothing", Kind::nothing}; }

  std::string text;
  Kind kind;
};

/// What a plan says about the nodes of a value. The lists are in the order of the nodes.
struct PlanMarks {
  /// Whether the value is a resource, whose members are arguments, rather than an output.
  bool is_resource = false;
  bool is_offline = false;
  /// Whether the provider may add attributes and read objects as blocks.
  bool lacks_schema = false;
  std::vector<ValueRef> sensitive{};
  /// The arguments that are certainly not blocks, if the schema is lacking.
  std::vector<ValueRef> plain{};
  /// The unknown or empty arguments that nobody set, and those that may or may not be set.
  std::vector<ValueRef> unset{};
  std::vector<ValueRef> unsure{};
  /// The attributes with an unknown part that Terraform may know.
  std::vector<ValueRef> not_computed{};
  /// The names of the unset arguments and blocks, at any depth, that may get a default.
  std::vector<std::string_view> defaults{};
  /// The lists in JSON text whose order depends on an unknown value.
  std::vector<ValueRef> unordered{};
  /// The lists in JSON text of which only some elements are known.
  std::vector<ValueRef> open{};
  /// The unknown strings that have a `known_content`.
  std::map<ValueRef, EvaluatedValue> texts{};
};

/// The target of a path, as the matchers see it in every subject. Valid until the document changes.
///
/// Without the provider's schema, a nested block looks like an object in JSON, and several blocks
/// look like a list of objects. A place can therefore be read in either way.
class TestedValue {
 public:
  struct Member;
  /// What an unset argument equals.
  enum class Blank : std::uint8_t {
    nothing,    ///< There is no such argument, key or element.
    null,       ///< null
    no_blocks,  ///< null, and the empty list
    open,       ///< Either of these, or neither.
  };

  /// Creates a place where there is certainly nothing.
  TestedValue() = default;
  /// Creates the place of plain data, in which null is a value like any other.
  /// @param module For a local value, the module that has it. See the constructor for blocks.
  TestedValue(ValueRef value, grammar::Reading reading, const TestedModule* module = nullptr,
              NullSearch* nulls = nullptr);
  /// Creates the place of a string, number or bool that no document holds.
  explicit TestedValue(EvaluatedValue primitive) { hold(std::move(primitive)); }
  /// Creates the place of an object in a plan. `marks` must outlive it.
  TestedValue(ValueRef value, const PlanMarks& marks, SchemaItem schema);
  /// Creates the place of a top-level block. `module` and `nulls` must outlive it.
  /// @param nulls Not null if there is a `module`. The blocks of one predicate share it.
  explicit TestedValue(const BlockView& block, SchemaItem schema = {},
                       const TestedModule* module = nullptr, NullSearch* nulls = nullptr);

  /// Returns the kind of the value. A single block is also a list of one, and the reverse.
  [[nodiscard]] Found form(Wanted wanted = Wanted::anything) const;
  /// Returns whether something is set here, or nothing if that cannot be told.
  [[nodiscard]] std::optional<bool> is_set() const;
  /// Makes `is_set` return false, but keeps the value.
  void count_as_unset() noexcept { counts_as_unset_ = true; }
  /// Returns the value that Terraform gives this unset argument of its own, or an unset place.
  [[nodiscard]] TestedValue by_default() const;
  [[nodiscard]] Blank blank() const noexcept { return blank_; }
  /// Returns why an unset argument may get a value, or a list more elements; or an empty string.
  [[nodiscard]] std::string_view doubt() const noexcept;

  /// Returns the stored value, or a null cursor for blocks and for nothing.
  [[nodiscard]] ValueRef value() const noexcept { return value_; }
  [[nodiscard]] grammar::Reading reading() const noexcept { return reading_; }
  [[nodiscard]] ValueReader reader() const noexcept { return {value_, {.reading = reading_}}; }
  /// Returns a string, number or bool, converted to the type that the schema gives it.
  [[nodiscard]] const EvaluatedValue& primitive() const noexcept { return primitive_; }
  [[nodiscard]] SchemaType type() const noexcept { return type_; }
  [[nodiscard]] SchemaItem item() const noexcept { return item_; }

  [[nodiscard]] bool is_in_plan() const noexcept { return marks_ != nullptr; }
  /// Returns true for an expression in a document, and for an unknown value in a plan.
  [[nodiscard]] bool is_expression() const {
    return value_ && is_live(reading_) && !primitive_.has_content() && reader().is_expr();
  }
  /// Returns true if it may be unknown only because the plan is offline.
  [[nodiscard]] bool is_not_computed() const noexcept { return is_not_computed_; }
  /// Returns an unknown string with what is known of it: the text around the interpolations of a
  /// template, or what a plan has given to `jsonencode`. Otherwise returns a plain unknown value.
  [[nodiscard]] EvaluatedValue partial_text() const;
  /// Returns the known pieces of a template, if it certainly yields a string.
  [[nodiscard]] std::optional<OpenText> open_text() const;
  /// Returns true if the order matters even though Terraform reads a set.
  [[nodiscard]] bool is_ordered() const noexcept { return is_ordered_; }
  /// Returns false if Terraform may have the elements at other indexes.
  [[nodiscard]] bool has_known_order() const;
  /// Returns true for a list of blocks that may have several, even if it has only one.
  [[nodiscard]] bool is_repeatable() const noexcept;
  /// Returns true if the path ends with a name that is known to be a provider's nested block.
  [[nodiscard]] bool is_provider_block() const noexcept;

  /// Returns true if messages must not show the value, nor its keys.
  [[nodiscard]] bool is_sensitive() const noexcept { return is_sensitive_; }
  /// Returns true if it is sensitive only because a password is written in its text.
  [[nodiscard]] bool has_only_password() const noexcept { return has_password_; }
  /// Returns true if it is sensitive only because some literals in its expression are.
  [[nodiscard]] bool has_only_secret_pieces() const noexcept { return has_secret_pieces_; }

  /// Returns what this expression may turn out to be, as far as local values, `merge` and the
  /// branches of conditionals say. Returns nothing if they say no more than this place does.
  [[nodiscard]] std::vector<TestedValue> possible_values() const;
  /// Returns the only one of `possible_values`, or else this place.
  [[nodiscard]] TestedValue resolved() const;
  /// For one of `possible_values`, returns the place that it was taken from. Otherwise this place.
  [[nodiscard]] const TestedValue& as_written() const noexcept;
  /// For one of `possible_values`, returns the expressions that lead to it.
  [[nodiscard]] std::span<const ValueRef> spellings() const noexcept;
  /// Returns true for the result of a `merge` that may have more keys than are known.
  [[nodiscard]] bool is_open_merge() const;
  /// Returns whether `expression` may be a part of what is written here, or of its local values.
  [[nodiscard]] bool may_include(ValueRef expression) const;
  /// Returns whether `condition` holds for the expression here, or for one in its local values.
  [[nodiscard]] bool any_expression(FunctionRef<bool(ValueRef)> condition) const;
  /// Returns the place of the data that this string encodes. It may use the same local values.
  [[nodiscard]] TestedValue decoded(ValueRef content, grammar::Reading reading) const;

  /// Follows one path step. The result is unknown if the step does not fit. Linear.
  [[nodiscard]] TestedValue at(const PathStep& step) const;
  /// Looks up an object member, an argument, a nested block type or a block label. Linear.
  [[nodiscard]] TestedValue member(std::string_view name) const;
  /// Returns all members except comments. Linear.
  [[nodiscard]] std::vector<Member> members() const;
  /// Returns all elements. Linear.
  [[nodiscard]] std::vector<TestedValue> elements() const;
  /// Returns this place for a message, so that it also hides what a diff would hide.
  /// @param secrets Those of the documents, which must outlive the result. A plan has none.
  [[nodiscard]] TestedValue screened(const TestedSecrets& secrets) const;
  /// Returns the argument of `screened`, or null.
  [[nodiscard]] const TestedSecrets* secrets() const noexcept { return secrets_; }
  /// Returns a part about which nothing is known. `found` says why.
  [[nodiscard]] TestedValue unknown(std::string found) const;

  /// Returns the content as compact JSON, for messages.
  [[nodiscard]] std::string text() const;
  /// Returns `text`, and whether it may show a value.
  [[nodiscard]] Wording wording() const;
  /// Like `text`, but shows the known pieces of an unknown string.
  [[nodiscard]] std::string text_with_pieces() const;
  /// Suggests a replacement for a missing name, from the members or else from the grammar. Returns
  /// an empty string if no name is similar. Linear.
  [[nodiscard]] std::string nearest_name(std::string_view name) const;

 private:
  struct Origin;
  /// How the expressions here reach their local values.
  struct Definitions {
    const Document* module = nullptr;
    /// Those of `module`, which differ from `secrets_` inside JSON text.
    const TestedSecrets* secrets = nullptr;
    /// Whether the schema makes whatever they define sensitive.
    bool are_sensitive = false;
    /// Owns the nodes that no document has. It is null until an expression is followed.
    std::shared_ptr<PossibleValues> values{};
    /// How many expressions were followed on the way here. A list may contain itself.
    std::size_t depth = 0;
  };

  [[nodiscard]] TestedValue with_value(PossibleValue value, const Definitions& definitions) const;

  /// Returns an empty place inside this one.
  [[nodiscard]] TestedValue part(SchemaType type, SchemaItem item = {}) const;
  [[nodiscard]] TestedValue named_part(std::string_view name) const;
  [[nodiscard]] TestedValue element(std::size_t index) const;

  void hold(ValueRef value, grammar::Reading reading);
  void hold(EvaluatedValue primitive);
  void hold(std::vector<BlockView> blocks);
  /// Holds the value of a member, which counts as unset if it is a null argument.
  void hold_member(ValueRef value, grammar::Reading reading);
  /// Makes the value sensitive if it is a secret of a document, or has a password in a plan.
  void screen_value();
  /// Makes a member of a plan sensitive if its name, or that in its `object`, is a credential's.
  void screen_member(std::string_view name, const TestedValue& object);
  void leave_unset(std::string_view name, const TestedValue& parent);
  void note_default(const grammar::BlockType& row, std::string_view name);
  /// Notes that the `dynamic` block at `generator` may add elements.
  void open(NodeRef generator);

  /// Returns the object node, unwrapping a one-element list that may be a block. Can be null.
  [[nodiscard]] ValueRef object() const noexcept;
  [[nodiscard]] bool is_computed(ValueRef key) const;
  [[nodiscard]] TestedValue in_object(std::string_view name) const;
  [[nodiscard]] TestedValue in_body(const BlockView& body, std::string_view name) const;
  [[nodiscard]] TestedValue with_label(std::string_view label) const;

  [[nodiscard]] bool is_marked(std::vector<ValueRef> PlanMarks::* list) const;
  static bool is_declared_sensitive(const BlockView& block);
  [[nodiscard]] bool has_sensitive_part() const;
  [[nodiscard]] std::string text_of_parts() const;

  Found form_ = Found::unset;
  Blank blank_ = Blank::nothing;
  ValueRef value_{};
  grammar::Reading reading_ = grammar::Reading::expression;
  EvaluatedValue primitive_{};
  /// Blocks of one type, and the number of labels that the path has consumed.
  std::vector<BlockView> blocks_{};
  std::size_t labels_ = 0;
  SchemaType type_{};
  SchemaItem item_{};
  /// For an unset place, the block of Terraform's own that it would be.
  const grammar::BlockType* unset_row_ = nullptr;
  /// For an unknown place without a value, what to show instead.
  std::string doubt_{};

  bool is_ordered_ = false;
  bool may_be_blocks_ = false;
  /// Whether the value is a list that the built-in table knows to stand for nested blocks.
  bool is_list_of_blocks_ = false;
  bool is_element_ = false;
  bool follows_generator_ = false;
  bool counts_as_unset_ = false;
  /// Whether a plan shows null here even if the argument is set.
  bool is_write_only_ = false;

  /// Whether it is sensitive only because some of its lines have a password.
  bool has_password_ = false;
  bool has_secret_pieces_ = false;
  /// Is set for one of `possible_values`.
  std::shared_ptr<const Origin> origin_{};

  // Parts inherit these.

  /// Whether a provider reads it.
  bool is_argument_ = false;
  bool is_sensitive_ = false;
  bool is_not_computed_ = false;
  HarmlessMembers harmless_members_ = HarmlessMembers::none;
  const TestedSecrets* secrets_ = nullptr;
  const PlanMarks* marks_ = nullptr;
  const TestedModule* module_ = nullptr;
  NullSearch* nulls_ = nullptr;
  BlockRef top_{};
  Definitions definitions_{};
};

/// A member of an object or body.
struct TestedValue::Member {
  std::string_view name{};
  TestedValue place{};
  /// The key, if it is an expression.
  ValueRef computed_key{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/tested_value.ipp>
#endif
