// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/load/json/scanner.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// The values of a JSON text as a tree of byte ranges. The text must outlive the layout.
class JsonLayout {
 public:
  /// Identifies a value. Values are numbered in source order, so the root is 0.
  using Id = std::uint32_t;
  static constexpr Id none = UINT32_MAX;

  /// Builds the tree from the tokens of `text`, in linear time.
  JsonLayout(std::string_view text, PlainArray<JsonToken> tokens);

  [[nodiscard]] std::string_view text() const noexcept { return text_; }
  /// Returns the number of values.
  [[nodiscard]] Id size() const noexcept { return static_cast<Id>(nodes_.size()); }

  [[nodiscard]] Id parent(Id id) const noexcept { return nodes_[id].parent; }
  [[nodiscard]] Id first(Id id) const noexcept { return nodes_[id].first_child; }
  [[nodiscard]] Id next(Id id) const noexcept { return nodes_[id].next; }
  [[nodiscard]] Id previous(Id id) const noexcept { return nodes_[id].previous; }
  [[nodiscard]] std::uint32_t children(Id id) const noexcept { return nodes_[id].children; }

  [[nodiscard]] bool is_object(Id id) const noexcept {
    return id != none && type(id) == JsonTokenType::object_begin;
  }
  [[nodiscard]] bool is_array(Id id) const noexcept {
    return id != none && type(id) == JsonTokenType::array_begin;
  }
  [[nodiscard]] bool is_container(Id id) const noexcept { return is_object(id) || is_array(id); }
  [[nodiscard]] bool is_null(Id id) const noexcept { return text_[begin(id)] == 'n'; }
  /// Returns whether the value is a member of an object.
  [[nodiscard]] bool is_member(Id id) const noexcept { return is_object(nodes_[id].parent); }

  [[nodiscard]] std::size_t begin(Id id) const noexcept { return tokens_[nodes_[id].token].begin; }
  [[nodiscard]] std::size_t end(Id id) const noexcept { return tokens_[nodes_[id].last].end; }
  /// Returns the offset of the value's name if it is a member, and of the value otherwise.
  [[nodiscard]] std::size_t item_begin(Id id) const noexcept {
    return tokens_[nodes_[id].token - (is_member(id) ? 1U : 0U)].begin;
  }
  /// These two return the range between the brackets.
  [[nodiscard]] std::size_t inner_begin(Id id) const noexcept { return begin(id) + 1; }
  [[nodiscard]] std::size_t inner_end(Id id) const noexcept { return end(id) - 1; }

  [[nodiscard]] const JsonToken& name(Id id) const noexcept {
    return tokens_[nodes_[id].token - 1];
  }
  /// Returns whether the member's decoded name is `wanted`.
  [[nodiscard]] bool is_named(Id id, std::string_view wanted) const;

  /// Returns the value that starts with `token`, or `none`.
  [[nodiscard]] Id at_token(std::uint32_t token) const noexcept;

  [[nodiscard]] std::string_view slice(std::size_t begin, std::size_t end) const noexcept {
    return text_.substr(begin, end - begin);
  }
  /// Returns whether the range contains a line break.
  [[nodiscard]] bool is_broken(std::size_t begin, std::size_t end) const noexcept {
    return slice(begin, end).find('\n') != std::string_view::npos;
  }
  /// Returns whether the value spans several lines.
  [[nodiscard]] bool is_tall(Id id) const noexcept { return is_broken(begin(id), end(id)); }
  /// Returns the leading whitespace of the line that contains the offset `at`.
  [[nodiscard]] std::string_view indentation(std::size_t at) const noexcept;
  /// Returns the line ending that the text uses, judging by its first line.
  [[nodiscard]] std::string_view line_end() const noexcept;

 private:
  struct Node {
    /// The value's first and last tokens.
    std::uint32_t token = 0;
    std::uint32_t last = 0;
    Id parent = none;
    Id first_child = none;
    Id last_child = none;
    Id next = none;
    Id previous = none;
    std::uint32_t children = 0;
  };

  [[nodiscard]] JsonTokenType type(Id id) const noexcept { return tokens_[nodes_[id].token].type; }

  /// Adds the value that starts at `token`, and returns the innermost open container.
  Id add(std::uint32_t token, Id parent);

  std::string_view text_;
  PlainArray<JsonToken> tokens_;
  std::vector<Node> nodes_{};
  /// The offset of each line.
  std::vector<std::size_t> lines_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/json/layout.ipp>
#endif
