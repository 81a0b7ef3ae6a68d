// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/model/name_check.hpp>
#include <tfpp/impl/load/open_items.hpp>
#include <tfpp/impl/load/reused_stack.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>

namespace tfpp::detail {

/// The settings that determine how a file is read.
struct LoadContext {
  /// The grammar row of the file.
  const grammar::BlockType* file = &grammar::module_file;
  std::optional<grammar::Target> target{};
  /// Whether this is an override file, which may omit required items.
  bool is_override = false;
  /// The schemas that tell arguments from nested blocks, or null.
  const ModuleSchemas* schemas = nullptr;
  Syntax syntax = Syntax::json;
  /// The `lasting_name` of the file, or null.
  const char* file_name = nullptr;
  /// See `Source::keeps_number_keys`.
  bool keeps_number_keys = false;

  /// Returns whether the target has a feature. Without a target, every feature is available.
  [[nodiscard]] bool has(grammar::Since since) const noexcept {
    return !target || grammar::available(since, *target);
  }
  [[nodiscard]] grammar::Target target_or_default() const noexcept {
    return target.value_or(grammar::Target{grammar::Product::terraform, newest_common_version});
  }
  /// Returns the row of the blocks called `name` in a body of `row`, or null if the target has
  /// none.
  [[nodiscard]] const grammar::BlockType* find_block(const grammar::BlockType& row,
                                                     std::string_view name) const {
    if (const grammar::NestedBlock* nested = grammar::find_nested_block(row, name))
      return has(grammar::since_of(*nested)) ? nested->type : nullptr;
    return grammar::find_block(row, name);
  }
};

/// A loader's position in a file. The parts of the loader modify it; the checks only read it.
class LoadState {
 public:
  LoadState(Document& document, const LoadContext& context)
      : tape_(DocumentAccess::tape(document)), document_(document), context_(context) {}
  LoadState(const LoadState&) = delete;
  LoadState& operator=(const LoadState&) = delete;
  ~LoadState() = default;

  [[nodiscard]] const LoadContext& context() const noexcept { return context_; }
  [[nodiscard]] const Document& document() const noexcept { return document_; }
  [[nodiscard]] const Tape& tape() const noexcept { return tape_; }
  /// Returns the most recently read token.
  [[nodiscard]] TokenIndex token() const noexcept { return token_; }
  /// Returns the open bodies. Index 0 is the file, and index 1 is a top-level block.
  [[nodiscard]] const ReusedStack<OpenBody>& bodies() const noexcept { return bodies_; }
  [[nodiscard]] const OpenProperty& property() const noexcept { return property_; }

  Document& document() noexcept { return document_; }
  Tape& tape() noexcept { return tape_; }
  ReusedStack<OpenBody>& bodies() noexcept { return bodies_; }
  OpenProperty& property() noexcept { return property_; }
  void next_token() noexcept { ++token_; }
  void set_token(std::size_t offset) noexcept { token_ = static_cast<TokenIndex>(offset); }

  /// Returns whether blocks of this row are of a top-level type that the grammar does not know.
  [[nodiscard]] bool is_unknown_type(const grammar::BlockType& row) const noexcept {
    return row == grammar::provider_nested_block && bodies_.size() == 1;
  }
  /// Returns the type of the blocks of this row that the innermost body's current property holds.
  [[nodiscard]] std::string_view block_type(const grammar::BlockType& row) const noexcept {
    return row.name.empty() ? bodies_.top().nested.name() : row.name;
  }

  /// These two require the current property to be an argument.
  [[nodiscard]] std::string_view property_name() const noexcept {
    return tape_.cursor<ArgumentRef>(property_.at).name();
  }
  [[nodiscard]] ValueRef property_value() const noexcept {
    return tape_.cursor<ValueRef>(property_.value);
  }

  /// Records the token of the next node in the current value. JSON does not need this, because its
  /// tokens can be counted.
  void note_value_token(std::size_t offset) {
    value_tokens_.push_back({tape_.size(), static_cast<TokenIndex>(offset)});
  }
  void clear_value_tokens() noexcept { value_tokens_.clear(); }

  /// Returns the token of a node within the current property's value. Linear in the value.
  [[nodiscard]] TokenIndex token_of(ValueRef part) const {
    if (context_.syntax == Syntax::json)
      return property_.value_token + json_tokens_before(part, property_value());
    const std::size_t at = tape_.offset_of(part);
    const ValueToken* after =
        std::partition_point(value_tokens_.begin(), value_tokens_.end(),
                             [at](const ValueToken& each) { return each.at <= at; });
    return after == value_tokens_.begin() ? property_.value_token : (after - 1)->token;
  }

 private:
  /// The tape offset and the token of a node in the current value.
  struct ValueToken {
    std::size_t at = 0;
    TokenIndex token = no_token;
  };

  /// Counts the tokens of `value` that precede `part`.
  static TokenIndex json_tokens_before(ValueRef part, ValueRef value) noexcept {
    if (value >= part) return 0;
    const bool closes_before_part = value.is_compound() && !value.contains(part);
    TokenIndex count = closes_before_part ? 2U : 1U;
    for (const ValueRef inner : value.parts()) {
      if (inner >= part) break;
      count += json_tokens_before(part, inner);
    }
    return count;
  }

  Tape& tape_;
  TokenIndex token_ = no_token;
  ReusedStack<OpenBody> bodies_{};
  OpenProperty property_{};
  Document& document_;
  LoadContext context_;
  PlainArray<ValueToken> value_tokens_{};
};

}  // namespace tfpp::detail
