// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/load/json/layout.hpp>

#include <algorithm>
#include <utility>

namespace tfpp::detail {

TFPP_INLINE JsonLayout::JsonLayout(std::string_view text, PlainArray<JsonToken> tokens)
    : text_(text), tokens_(std::move(tokens)) {
  lines_.push_back(0);
  for (std::size_t at = text.find('\n'); at != std::string_view::npos; at = text.find('\n', at + 1))
    lines_.push_back(at + 1);
  Id open = none;
  nodes_.reserve(tokens_.size() / 2 + 1);
  for (std::uint32_t token = 0; token < tokens_.size(); ++token) {
    switch (tokens_[token].type) {
      case JsonTokenType::name:
        break;
      case JsonTokenType::object_end:
      case JsonTokenType::array_end:
        nodes_[open].last = token;
        open = nodes_[open].parent;
        break;
      default:
        open = add(token, open);
    }
  }
}

TFPP_INLINE bool JsonLayout::is_named(Id id, std::string_view wanted) const {
  const JsonToken& token = name(id);
  const std::string_view spelled = slice(token.begin, token.end);
  const std::string_view inner = spelled.substr(1, spelled.size() - 2);
  if (inner == wanted) return !inner.contains('\\');
  for (const char c : inner) {
    if (c == '\\' || static_cast<unsigned char>(c) >= 0x80)
      return decode_json_string(spelled) == wanted;
  }
  return false;
}

TFPP_INLINE JsonLayout::Id JsonLayout::at_token(std::uint32_t token) const noexcept {
  const auto found = std::ranges::lower_bound(nodes_, token, {}, &Node::token);
  if (found == nodes_.end() || found->token != token) return none;
  return static_cast<Id>(found - nodes_.begin());
}

TFPP_INLINE std::string_view JsonLayout::indentation(std::size_t at) const noexcept {
  const std::size_t begin = *(std::ranges::upper_bound(lines_, at) - 1);
  std::size_t end = begin;
  while (end < at && (text_[end] == ' ' || text_[end] == '\t')) ++end;
  return slice(begin, end);
}

TFPP_INLINE std::string_view JsonLayout::line_end() const noexcept {
  const bool has_return = lines_.size() > 1 && lines_[1] > 1 && text_[lines_[1] - 2] == '\r';
  return has_return ? "\r\n" : "\n";
}

TFPP_INLINE JsonLayout::Id JsonLayout::add(std::uint32_t token, Id parent) {
  const Id id = size();
  Node node{.token = token, .last = token, .parent = parent};
  if (parent != none) {
    Node& around = nodes_[parent];
    node.previous = around.last_child;
    if (around.last_child == none) {
      around.first_child = id;
    } else {
      nodes_[around.last_child].next = id;
    }
    around.last_child = id;
    ++around.children;
  }
  nodes_.push_back(node);
  return is_container(id) ? id : parent;
}

}  // namespace tfpp::detail
