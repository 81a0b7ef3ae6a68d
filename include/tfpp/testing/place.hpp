// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/base/similar_names.hpp>
#include <tfpp/compare/canonical_form.hpp>
#include <tfpp/compare/difference_recorder.hpp>
#include <tfpp/grammar/readings.hpp>
#include <tfpp/view/path.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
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

/// What messages show in place of a sensitive value.
inline constexpr std::string_view sensitive_text = "(sensitive)";

/// The doubt about an argument that is certainly not set, but may get a value.
inline constexpr std::string_view default_doubt = "the provider may have a default";

/// What a plan says about the nodes of a value. The lists are in the order of the nodes.
struct PlanMarks {
  std::vector<const char*> sensitive{};
  /// Whether the provider may add attributes, convert values and read objects as blocks.
  bool lacks_schema = false;
  /// The arguments that are certainly not blocks, if the schema is lacking.
  std::vector<const char*> plain{};
  /// The names of the unset arguments, at any depth, that may get a default.
  std::vector<std::string_view> defaults{};
};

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
  /// Creates the place of an object in a plan. `marks` must outlive it.
  Place(const char* value, const PlanMarks& marks)
      : value_(value), may_be_blocks_(marks.lacks_schema), marks_(&marks) {
    is_sensitive_ = is_in(marks.sensitive, value);
  }
  explicit Place(const BlockView& block) : blocks_{block}, labels_(block.label_count()) {}

  [[nodiscard]] bool exists() const noexcept { return value_ != nullptr || !blocks_.empty(); }
  /// Returns the value node, or null if the place is not a value.
  [[nodiscard]] const char* value() const noexcept { return value_; }
  [[nodiscard]] grammar::Reading reading() const noexcept { return reading_; }
  [[nodiscard]] bool is_ordered() const noexcept { return is_ordered_; }
  /// Returns true if a provider could read the value as nested blocks.
  [[nodiscard]] bool may_be_blocks() const noexcept { return may_be_blocks_; }
  [[nodiscard]] ValueReader reader() const noexcept { return {value_, {nullptr, {}, reading_}}; }

  /// Returns true for an expression, or an unknown value in a plan.
  [[nodiscard]] bool is_unknown() const {
    return value_ != nullptr && is_live(reading_) && reader().is_expr();
  }
  [[nodiscard]] bool is_in_plan() const noexcept { return marks_ != nullptr; }
  /// Returns true if a provider may still convert between strings, numbers and bools.
  [[nodiscard]] bool may_be_converted() const noexcept {
    return marks_ != nullptr ? marks_->lacks_schema : may_be_converted_;
  }
  /// Returns why there may be a value, or more blocks, that the place does not show; or nothing.
  [[nodiscard]] std::string_view doubt() const noexcept { return doubt_; }

  /// Returns true if messages must not show the value, nor its keys.
  [[nodiscard]] bool is_sensitive() const noexcept { return is_sensitive_; }
  [[nodiscard]] bool has_sensitive_part() const {
    if (is_sensitive_ || marks_ == nullptr || value_ == nullptr) return is_sensitive_;
    const auto next =
        std::lower_bound(marks_->sensitive.begin(), marks_->sensitive.end(), value_, std::less<>());
    return next != marks_->sensitive.end() && *next < after_value(value_);
  }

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
    Place out = step.is_index ? element(step.index) : member(step.name);
    if (out.doubt_.empty()) out.doubt_ = doubt_;
    return out;
  }
  /// Returns why the target of `step` cannot be determined, or an empty string if it can.
  [[nodiscard]] std::string obstacle(const PathStep& step) const {
    if (!step.is_index && has_elements() && !has_members() && element(0).exists())
      return joined({element(1).exists() ? "several elements" : "a list", " before ", step.name,
                     "; select an element with an index such as [0]"});
    if (is_in_plan() && is_unknown()) return text();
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
    if (is_in_plan() && is_unknown()) return "an unknown value";
    if (is_sensitive_) return std::string(sensitive_text);
    if (has_sensitive_part()) return shortened(text_of_parts());
    if (value_ != nullptr)
      return shortened(
          CompactText::of({.kind = Fragment::Kind::value, .reading = reading_, .at = value_}));
    std::string out;
    for (const BlockView& block : blocks_) {
      out += out.empty() ? "" : ", ";
      out += is_declared_sensitive(block)
                 ? std::string(sensitive_text)
                 : CompactText::of({.kind = Fragment::Kind::block, .at = block.node()});
      if (out.size() > 200) break;
    }
    return shortened(blocks_.size() == 1 ? out : joined({"[", out, "]"}));
  }

 private:
  [[nodiscard]] bool is(Tag tag) const noexcept { return read_node(value_).tag == tag; }

  static bool is_in(const std::vector<const char*>& nodes, const char* node) {
    return std::binary_search(nodes.begin(), nodes.end(), node, std::less<>());
  }
  static bool is_declared_sensitive(const BlockView& block) {
    return (&block.row() == &grammar::variable_block || &block.row() == &grammar::output_block) &&
           block.get("sensitive").try_as<bool>().value_or(false);
  }

  /// Formats a list or an object that has sensitive parts.
  [[nodiscard]] std::string text_of_parts() const;
  /// Returns why the member `name` may exist, or have more blocks, when Terraform evaluates this.
  [[nodiscard]] std::string_view doubt_about(std::string_view name, bool is_found) const;

  /// Returns the object node, unwrapping a one-element list that may be a block. Can be null.
  [[nodiscard]] const char* object() const noexcept {
    if (is(Tag::object)) return value_;
    if (!may_be_blocks_ || !is(Tag::list)) return nullptr;
    const char* only = value_ + sizeof(Node);
    const bool is_single = only != after_value(value_) && after_value(only) == after_value(value_);
    return is_single && read_node(only).tag == Tag::object ? only : nullptr;
  }

  /// Returns the place of a nested value, which inherits `may_be_blocks`.
  [[nodiscard]] Place inner(const char* value, grammar::Reading reading) const {
    Place out(value, reading);
    out.marks_ = marks_;
    out.may_be_blocks_ = may_be_blocks_ && (marks_ == nullptr || !is_in(marks_->plain, value));
    out.may_be_converted_ = may_be_converted_;
    out.is_sensitive_ = is_sensitive_ || (marks_ != nullptr && is_in(marks_->sensitive, value));
    return out;
  }

  static Place of_argument(const BlockView& body, std::string_view name, const ValueReader& value) {
    const grammar::Argument* listed = grammar::find_argument(body.row(), name);
    Place out(value.node(), value.place().reading, listed != nullptr && listed->ordered);
    out.may_be_blocks_ = listed == nullptr && !value.place().is_data &&
                         grammar::unlisted_block(body.row()) != nullptr;
    out.may_be_converted_ = listed == nullptr;
    out.is_sensitive_ =
        (name == "default" || name == "value") && !value.is_expr() && is_declared_sensitive(body);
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
  bool may_be_converted_ = false;
  bool is_sensitive_ = false;
  const PlanMarks* marks_ = nullptr;
  std::string_view doubt_{};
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
  Place out;
  if (value_ != nullptr) {
    for (const Member& member : members()) {
      if (member.name == name && !member.is_evaluated && !out.exists()) out = member.place;
    }
  } else {
    out = with_label(name);
    if (!out.exists() && blocks_.size() == 1) out = in_body(blocks_.front(), name);
  }
  out.doubt_ = doubt_about(name, out.exists());
  return out;
}

inline std::string_view Place::doubt_about(std::string_view name, bool is_found) const {
  constexpr std::string_view generated = "a dynamic block may generate it";
  if (!has_members()) return {};
  if (is_in_plan() && !is_found &&
      std::find(marks_->defaults.begin(), marks_->defaults.end(), name) != marks_->defaults.end())
    return default_doubt;
  if (is_in_plan())
    return may_be_blocks_ && !is_found ? "without a schema, the provider may set it" : "";
  if (value_ == nullptr) {
    for (const BlockView& block : blocks_.front().blocks())
      if (&block.row() == &grammar::dynamic_block && block.label(0) == name) return generated;
    return {};
  }
  for (const Member& member : members()) {
    if (!is_found && member.is_evaluated) return "a key is an expression";
    if (!may_be_blocks_ || member.name != grammar::dynamic_block.name) continue;
    for (const Place& generators : member.place.elements())
      if (generators.reader()[name]) return generated;
  }
  return {};
}

inline std::string Place::text_of_parts() const {
  constexpr std::size_t enough = 200;
  std::string out;
  if (is(Tag::list)) {
    for (const Place& part : elements())
      if (out.size() <= enough) out.append(out.empty() ? "" : ",").append(part.text());
    return joined({"[", out, "]"});
  }
  for (const Member& member : members()) {
    if (out.size() > enough) break;
    text::append_quoted(out.append(out.empty() ? "" : ","), member.name);
    out.append(":").append(member.place.text());
  }
  return joined({"{", out, "}"});
}

inline std::string Place::nearest_name(std::string_view name) const {
  std::string nearest;
  if (is_sensitive_) return nearest;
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
                     ValueReader(key, {nullptr, {}, reading_}).is_expr()});
    }
    key = after_value(value);
  }
  return out;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
