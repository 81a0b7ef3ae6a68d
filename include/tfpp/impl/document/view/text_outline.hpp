// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/file_kind.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/language/hcl/body_parser.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The names and positions in a text that has been loaded before, in the shape of JSON. The block
/// `a "b" { c = 1 }` has the parts of `"a": {"b": {"c": 1}}`. Nothing is validated.
class TextOutline {
 public:
  struct Part {
    std::string name{};
    /// Includes the name.
    TextSpan span{};
    bool is_list = false;
    std::vector<const Part*> parts{};
  };

  TextOutline(std::string_view text, Syntax syntax) : text_(text) {
    open_.push_back(&parts_.emplace_back());
    if (syntax == Syntax::json) {
      read_json();
    } else {
      BodyParser<TextOutline>(*this).read_file(text);
    }
  }
  TextOutline(const TextOutline&) = delete;
  TextOutline& operator=(const TextOutline&) = delete;
  ~TextOutline() = default;

  /// Returns the body of the block with this `BlockTree::Entry::origin`, or null.
  [[nodiscard]] const Part* body_at(std::uint32_t token) const {
    const auto found = bodies_.find(token);
    return found == bodies_.end() ? nullptr : found->second;
  }

 private:
  friend class BodyParser<TextOutline>;

  Part& add(Part& parent, std::string_view name, TextSpan span) {
    parts_.push_back({std::string(name), span});
    parent.parts.push_back(&parts_.back());
    return parts_.back();
  }

  void argument(const HclArgument& item) {
    const SyntaxNode value = item.tree.root();
    const TextSpan span{item.name.begin, item.extent(value).outer.end};
    add_elements(add(*open_.back(), item.name.in(text_), span), item, value);
  }

  void add_elements(Part& parent, const HclArgument& item, const SyntaxNode& value) {
    parent.is_list = value.kind() == SyntaxKind::tuple;
    if (!parent.is_list && value.kind() != SyntaxKind::object) return;
    bool is_key = false;
    for (const SyntaxNode element : value) {
      // Keys and values alternate.
      is_key = !parent.is_list && !is_key;
      if (!is_key) add_elements(add(parent, {}, item.extent(element).outer), item, element);
    }
  }

  void open_block(const HclBlockHead& head) {
    Part* body = &add(*open_.back(), head.type.in(text_), head.type);
    for (const HclBlockHead::Label& label : head.labels)
      body = &add(*body, label.text.text(), head.type);
    bodies_[head.type.begin] = body;
    open_.push_back(body);
  }

  void close_block(std::size_t end) {
    open_.back()->span.end = end;
    if (open_.size() > 1) open_.pop_back();
  }

  /// Counts tokens as the loader does: one for each bracket, name and scalar.
  void read_json() {
    constexpr std::string_view separators = " \t\r\n,:";
    Part* named = nullptr;
    std::size_t at = text_.find_first_of("{[");
    for (std::size_t token = 0; at < text_.size(); ++token) {
      const TextSpan span{at, json_token_end(at)};
      const char first = text_[at];
      at = text_.find_first_not_of(separators, span.end);
      if (first == '}' || first == ']') {
        close_block(span.end);
      } else if (first == '"' && named == nullptr && !open_.back()->is_list) {
        if (at >= text_.size()) return;
        named = &add(*open_.back(), decode_json_string(span.in(text_)), span);
      } else {
        Part* value = std::exchange(named, nullptr);
        if (value == nullptr) value = &add(*open_.back(), {}, span);
        value->span.end = span.end;
        value->is_list = first == '[';
        if (first != '{' && first != '[') continue;
        bodies_[token] = value;
        open_.push_back(value);
      }
    }
  }

  [[nodiscard]] std::size_t json_token_end(std::size_t at) const {
    if (std::string_view("{}[]").contains(text_[at])) return at + 1;
    if (text_[at] != '"') return (std::min)(text_.find_first_of(",}]", at), text_.size());
    return (std::min)(closing_quote(text_, at) + 1, text_.size());
  }

  std::string_view text_;
  std::deque<Part> parts_{};
  std::vector<Part*> open_{};
  std::unordered_map<std::size_t, const Part*> bodies_{};
};

}  // namespace tfpp::detail
