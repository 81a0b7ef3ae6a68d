// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/model/name_check.hpp>
#include <tfpp/impl/files/load/frames.hpp>
#include <tfpp/impl/files/load/reused_stack.hpp>
#include <tfpp/impl/files/schema/module_schemas.hpp>

#include <algorithm>
#include <optional>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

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

  /// Returns whether the target has a feature. Without a target, every feature is available.
  [[nodiscard]] bool has(grammar::Since since) const noexcept {
    return !target || grammar::available(since, *target);
  }
  [[nodiscard]] grammar::Target target_or_default() const noexcept {
    return target.value_or(grammar::Target{grammar::Product::terraform, newest_common_version});
  }
};

/// The loader's position in a file. The loader classes modify it; the checks only read it.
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
  [[nodiscard]] const ReusedStack<LoadFrame>& frames() const noexcept { return frames_; }
  /// Returns the open bodies. Index 0 is the file, and index 1 is a top-level block.
  [[nodiscard]] const ReusedStack<OpenBody>& bodies() const noexcept { return bodies_; }
  [[nodiscard]] const OpenProperty& property() const noexcept { return property_; }

  /// Returns whether blocks of this row are of a top-level type that the grammar does not know.
  [[nodiscard]] bool is_unknown_type(const grammar::BlockType& row) const noexcept {
    return &row == &grammar::provider_nested_block && bodies_.size() == 1;
  }
  /// Returns the type of the blocks of this row that the innermost body's current property holds.
  [[nodiscard]] std::string_view block_type(const grammar::BlockType& row) const noexcept {
    return row.name.empty() ? bodies_.top().nested.name() : row.name;
  }

  /// These two require the current property to be an argument.
  [[nodiscard]] std::string_view property_name() const noexcept {
    return text_of(tape_.at(property_.at));
  }
  [[nodiscard]] const char* property_value() const noexcept { return tape_.at(property_.value); }

  /// Returns the token of a node within the current property's value. Linear in the value.
  [[nodiscard]] TokenIndex token_of(const char* part) const {
    TokenIndex token = property_.value_token;
    if (context_.syntax == Syntax::native) {
      const ValueToken* after =
          std::partition_point(value_tokens_.begin(), value_tokens_.end(),
                               [&](const ValueToken& each) { return tape_.at(each.at) <= part; });
      return after == value_tokens_.begin() ? token : (after - 1)->token;
    }
    for (const char* at = property_value(); at < part;) {
      const Node node = read_node(at);
      const bool has_brackets = node.tag == Tag::list || node.tag == Tag::object;
      const bool closes_before_part = has_brackets && after_value(at, node) <= part;
      token += closes_before_part ? 2U : 1U;
      at = has_brackets ? at + sizeof node : after_value(at, node);
    }
    return token;
  }

 protected:
  using Kind = LoadFrame::Kind;

  Document& document() noexcept { return document_; }
  Tape& tape() noexcept { return tape_; }
  ReusedStack<LoadFrame>& frames() noexcept { return frames_; }
  LoadFrame& top() noexcept { return frames_.top(); }
  ReusedStack<OpenBody>& bodies() noexcept { return bodies_; }
  OpenProperty& property() noexcept { return property_; }
  void next_token() noexcept { ++token_; }
  void set_token(std::size_t offset) noexcept { token_ = static_cast<TokenIndex>(offset); }

  /// The tape offset and the token of a node in the current value. JSON does not need these,
  /// because its tokens can be counted.
  struct ValueToken {
    std::size_t at = 0;
    TokenIndex token = no_token;
  };
  PlainArray<ValueToken>& value_tokens() noexcept { return value_tokens_; }

  LoadFrame& push(Kind kind) {
    LoadFrame& frame = frames().push();
    frame.kind = kind;
    frame.token = token();
    frame.has_labels = false;
    return frame;
  }

 private:
  Tape& tape_;
  TokenIndex token_ = no_token;
  ReusedStack<LoadFrame> frames_{};
  ReusedStack<OpenBody> bodies_{};
  OpenProperty property_{};
  Document& document_;
  LoadContext context_;
  PlainArray<ValueToken> value_tokens_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
