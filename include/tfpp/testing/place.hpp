// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/base/similar_names.hpp>
#include <tfpp/compare/canonical_form.hpp>
#include <tfpp/compare/difference_recorder.hpp>
#include <tfpp/grammar/readings.hpp>
#include <tfpp/view/path.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Truncates a long string at a character boundary, for use in a message.
inline std::string shortened(std::string text) {
  constexpr std::size_t longest = 200;
  if (text.size() <= longest) return text;
  std::size_t end = longest;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
  text.resize(end);
  return text += "...";
}

/// The target of a path within a block: a value, nested blocks, or nothing. Valid until the
/// document changes.
///
/// Without the provider's schema, a nested block looks like an object in JSON, and several blocks
/// look like a list of objects. A place can therefore be read in either way.
class Place {
 public:
  struct Member;

  /// Creates a place that does not exist.
  Place() = default;
  /// @param is_ordered whether element order matters even though Terraform reads a set
  Place(const char* value, grammar::Reading reading, bool is_ordered = false) noexcept
      : value_(value), reading_(reading), is_ordered_(is_ordered) {}
  explicit Place(const BlockView& block) : blocks_{block}, labels_(block.label_count()) {}

  [[nodiscard]] bool exists() const noexcept { return value_ != nullptr || !blocks_.empty(); }
  /// Returns the value node, or null if the place is not a value.
  [[nodiscard]] const char* value() const noexcept { return value_; }
  [[nodiscard]] grammar::Reading reading() const noexcept { return reading_; }
  [[nodiscard]] bool is_ordered() const noexcept { return is_ordered_; }
  /// Returns true if a provider could read the value as nested blocks.
  [[nodiscard]] bool may_be_blocks() const noexcept { return may_be_blocks_; }
  [[nodiscard]] ValueReader reader() const noexcept { return {value_, {nullptr, {}, reading_}}; }

  /// Returns true for an object or a single block.
  [[nodiscard]] bool has_members() const {
    return value_ == nullptr ? blocks_.size() == 1 : object() != nullptr;
  }
  /// Returns true for a list or for blocks.
  [[nodiscard]] bool has_elements() const noexcept {
    return value_ == nullptr ? !blocks_.empty()
                             : is(Tag::list) || (may_be_blocks_ && is(Tag::object));
  }

  /// Follows one path step. Linear.
  [[nodiscard]] Place at(const PathStep& step) const {
    return step.is_index ? element(step.index) : member(step.name);
  }
  /// Returns why the target of `step` cannot be determined, or an empty string if it can.
  [[nodiscard]] std::string obstacle(const PathStep& step) const {
    if (!step.is_index && has_elements() && !has_members() && element(1).exists())
      return joined(
          {"several elements before ", step.name, "; select an element with an index such as [0]"});
    if (value_ != nullptr && reader().is_expr())
      return joined({"the expression ", text(), ", whose ",
                     step.is_index ? "elements are" : step.name, step.is_index ? "" : " is",
                     " unknown until Terraform evaluates it"});
    return {};
  }

  /// Suggests a replacement for a missing name, from the members or else from the grammar. Returns
  /// an empty string if no name is similar. Linear.
  [[nodiscard]] std::string nearest_name(std::string_view name) const;

  /// Looks up an object member, an argument, a nested block type or a block label. Linear.
  [[nodiscard]] Place member(std::string_view name) const;
  /// Returns all members except comments. Linear.
  [[nodiscard]] std::vector<Member> members() const;

  /// Returns the element at `index`, which may not exist. Linear.
  [[nodiscard]] Place element(std::size_t index) const {
    const std::vector<Place> all = elements();
    return index < all.size() ? all[index] : Place();
  }
  /// Returns all elements. Linear.
  [[nodiscard]] std::vector<Place> elements() const {
    std::vector<Place> out;
    if (value_ == nullptr) {
      for (const BlockView& block : blocks_) {
        out.emplace_back(block);
        out.back().labels_ = labels_;
      }
    } else if (is(Tag::list)) {
      for (const char* p = value_ + sizeof(Node); p != after_value(value_); p = after_value(p))
        out.push_back(inner(p, element_reading(reading_)));
    } else if (has_elements()) {
      out.push_back(*this);
    }
    return out;
  }

  /// Returns the content as compact JSON, for messages.
  [[nodiscard]] std::string text() const {
    if (!exists()) return "nothing";
    if (value_ != nullptr)
      return shortened(
          CompactText::of({.kind = Fragment::Kind::value, .reading = reading_, .at = value_}));
    std::string out;
    for (const BlockView& block : blocks_) {
      out += out.empty() ? "" : ", ";
      out += CompactText::of({.kind = Fragment::Kind::block, .at = block.node()});
      if (out.size() > 200) break;
    }
    return shortened(blocks_.size() == 1 ? out : joined({"[", out, "]"}));
  }

 private:
  [[nodiscard]] bool is(Tag tag) const noexcept { return read_node(value_).tag == tag; }

  /// Returns the object node, unwrapping a one-element list that may be a block. Can be null.
  [[nodiscard]] const char* object() const noexcept {
    if (is(Tag::object)) return value_;
    if (!may_be_blocks_ || !is(Tag::list)) return nullptr;
    const char* only = value_ + sizeof(Node);
    const bool is_single = only != after_value(value_) && after_value(only) == after_value(value_);
    return is_single && read_node(only).tag == Tag::object ? only : nullptr;
  }

  /// Returns the place of a nested value, which inherits `may_be_blocks`.
  [[nodiscard]] Place inner(const char* value, grammar::Reading reading) const noexcept {
    Place out(value, reading);
    out.may_be_blocks_ = may_be_blocks_;
    return out;
  }

  static Place of_argument(const BlockView& body, std::string_view name, const ValueReader& value) {
    const grammar::Argument* listed = grammar::find_argument(body.row(), name);
    Place out(value.node(), value.place().reading, listed != nullptr && listed->ordered);
    out.may_be_blocks_ = listed == nullptr && !value.place().is_data &&
                         grammar::unlisted_block(body.row()) != nullptr;
    return out;
  }

  /// Returns the argument or the nested blocks called `name`.
  static Place in_body(const BlockView& body, std::string_view name) {
    if (const ValueReader value = body.get(name)) return of_argument(body, name, value);
    Place out;
    out.blocks_ = body.blocks(name);
    return out;
  }

  /// Returns the blocks whose next label is `label`.
  [[nodiscard]] Place with_label(std::string_view label) const {
    Place out;
    out.labels_ = labels_ + 1;
    for (const BlockView& block : blocks_) {
      if (labels_ < block.label_count() && block.label(labels_) == label)
        out.blocks_.push_back(block);
    }
    return out;
  }

  const char* value_ = nullptr;
  grammar::Reading reading_ = grammar::Reading::expression;
  bool is_ordered_ = false;
  bool may_be_blocks_ = false;
  /// Blocks of one type, and the number of labels that the path has consumed.
  std::vector<BlockView> blocks_{};
  std::size_t labels_ = 0;
};

/// A member of an object or body.
struct Place::Member {
  std::string_view name{};
  Place place{};
  /// Whether the name is an expression.
  bool is_evaluated = false;
};

inline Place Place::member(std::string_view name) const {
  if (value_ != nullptr) {
    for (const Member& member : members()) {
      if (member.name == name && !member.is_evaluated) return member.place;
    }
    return {};
  }
  if (Place labeled = with_label(name); labeled.exists()) return labeled;
  return blocks_.size() == 1 ? in_body(blocks_.front(), name) : Place();
}

inline std::string Place::nearest_name(std::string_view name) const {
  std::string nearest;
  SimilarNames similar(name);
  for (const Member& member : members())
    if (similar.consider(member.name)) nearest = member.name;
  if (nearest.empty() && value_ == nullptr && blocks_.size() == 1)
    nearest = grammar::nearest_name(blocks_.front().row(), name);
  // A name that is spelled correctly but not set needs no suggestion.
  return nearest == name ? std::string() : nearest;
}

inline std::vector<Place::Member> Place::members() const {
  std::vector<Member> out;
  if (value_ == nullptr && blocks_.size() == 1) {
    const BlockView& body = blocks_.front();
    for (const ArgumentView& argument : body.arguments())
      out.push_back({argument.name, of_argument(body, argument.name, argument.value)});
    std::map<std::string_view, std::size_t> types;
    for (const BlockView& block : body.blocks()) {
      const auto [type, is_new] = types.emplace(block.type(), out.size());
      if (is_new) out.push_back({block.type()});
      out[type->second].place.blocks_.push_back(block);
    }
    return out;
  }
  const char* at = value_ == nullptr ? nullptr : object();
  if (at == nullptr) return out;
  for (const char* key = at + sizeof(Node); key != after_value(at);) {
    const char* value = after_value(key);
    const std::string_view name = text_of(key);
    const bool is_comment = may_be_blocks_ && name == comment_property;
    if (!is_comment) {
      out.push_back({name, inner(value, member_reading(reading_, name)),
                     read_node(key).tag == Tag::expression});
    }
    key = after_value(value);
  }
  return out;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
