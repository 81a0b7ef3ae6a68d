// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar/type_keywords.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/syntax/tree.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether `node` is `optional(...)`.
inline bool is_optional_call(const SyntaxNode& node) noexcept {
  return node.kind() == SyntaxKind::call &&
         grammar::type_keyword(node.text()) == grammar::TypeKeyword::optional;
}

/// Returns whether Terraform can convert the string `text` to a number. Accepts decimal notation
/// and `inf`, but not hexadecimal notation.
inline bool is_number_text(std::string_view text) noexcept {
  if (text.starts_with('+') || text.starts_with('-')) text.remove_prefix(1);
  if (text == "inf" || text == "Inf") return true;
  std::size_t at = 0;
  const auto digits = [&] {
    const std::size_t start = at;
    while (at < text.size() && text[at] >= '0' && text[at] <= '9') ++at;
    return at - start;
  };
  std::size_t mantissa = digits();
  if (at < text.size() && text[at] == '.') {
    ++at;
    mantissa += digits();
  }
  if (mantissa == 0) return false;
  constexpr std::string_view exponents = "eEpP";
  if (at < text.size() && exponents.find(text[at]) != std::string_view::npos) {
    ++at;
    if (at < text.size() && (text[at] == '+' || text[at] == '-')) ++at;
    if (digits() == 0) return false;
  }
  return at == text.size();
}

/// Decides whether the default of an optional attribute converts to the attribute's type. For an
/// expression that needs evaluation (`1 + x`, `[for ...]`), only the result type of the outermost
/// operation is checked.
///
/// `Tree` is always `SyntaxTree`.
template <class Tree>
class DefaultFit {
 public:
  explicit DefaultFit(const Tree& tree) noexcept : tree_(tree) {}

  /// Returns whether `value` converts to `type`, which must be a valid type constraint.
  [[nodiscard]] bool fits(const SyntaxNode& type, const SyntaxNode& value) const {
    const Shape shape = shape_of(value);
    const grammar::TypeKeyword word = grammar::type_keyword(type.text());
    if (shape == Shape::unknown || shape == Shape::null || word == grammar::TypeKeyword::any)
      return true;
    if (word == grammar::TypeKeyword::string) return is_scalar(shape);
    if (word == grammar::TypeKeyword::number) {
      return shape == Shape::number || shape == Shape::some_text ||
             (shape == Shape::text && is_number_text(value.text()));
    }
    if (word == grammar::TypeKeyword::boolean) return fits_bool(shape, value.text());
    const SyntaxNode inner = *type.begin();
    if (word == grammar::TypeKeyword::list || word == grammar::TypeKeyword::set)
      return fits_sequence(inner, shape, value);
    if (word == grammar::TypeKeyword::map) return fits_map(inner, shape, value);
    return word == grammar::TypeKeyword::tuple ? fits_tuple(inner, shape, value)
                                               : fits_object(inner, shape, value);
  }

 private:
  enum class Shape : std::uint8_t {
    unknown,
    null,
    boolean,
    number,
    text,
    some_text,  ///< `some_` means that the contents are unknown.
    tuple,
    some_tuple,
    object,
    some_object,
  };

  static bool is_scalar(Shape shape) noexcept {
    return shape >= Shape::boolean && shape <= Shape::some_text;
  }
  static bool fits_bool(Shape shape, std::string_view text) noexcept {
    return shape == Shape::boolean || shape == Shape::some_text ||
           (shape == Shape::text && grammar::converts_to_bool(text));
  }

  static Shape shape_of(const SyntaxNode& value) noexcept {
    switch (value.kind()) {
      case SyntaxKind::null:
        return Shape::null;
      case SyntaxKind::boolean:
        return Shape::boolean;
      case SyntaxKind::number:
        return Shape::number;
      case SyntaxKind::text:
        return Shape::text;
      case SyntaxKind::template_text:
        return Shape::some_text;
      case SyntaxKind::unary:
        return value.op() == SyntaxOperator::negate ? Shape::number : Shape::boolean;
      case SyntaxKind::binary:
        return value.op() >= SyntaxOperator::add ? Shape::number : Shape::boolean;
      case SyntaxKind::tuple:
        return Shape::tuple;
      case SyntaxKind::for_tuple:
        return Shape::some_tuple;
      case SyntaxKind::object:
        return Shape::object;
      case SyntaxKind::for_object:
        return Shape::some_object;
      default:
        return Shape::unknown;
    }
  }

  /// Tracks whether the elements of a collection have a common type, as `list(any)` requires.
  class CommonType {
   public:
    void add(Shape shape) noexcept {
      has_text_ = has_text_ || shape == Shape::text || shape == Shape::some_text;
      has_number_ = has_number_ || shape == Shape::number;
      has_boolean_ = has_boolean_ || shape == Shape::boolean;
      has_tuple_ = has_tuple_ || shape == Shape::tuple || shape == Shape::some_tuple;
      has_object_ = has_object_ || shape == Shape::object || shape == Shape::some_object;
    }
    [[nodiscard]] bool exists() const noexcept {
      const bool has_scalar = has_text_ || has_number_ || has_boolean_;
      if ((has_scalar && (has_tuple_ || has_object_)) || (has_tuple_ && has_object_)) return false;
      return has_text_ || !has_number_ || !has_boolean_;
    }

   private:
    bool has_text_ = false;
    bool has_number_ = false;
    bool has_boolean_ = false;
    bool has_tuple_ = false;
    bool has_object_ = false;
  };

  [[nodiscard]] bool fits_sequence(const SyntaxNode& element_type, Shape shape,
                                   const SyntaxNode& value) const {
    if (shape != Shape::tuple) return shape == Shape::some_tuple;
    CommonType common;
    for (const SyntaxNode element : value) {
      if (!fits(element_type, element)) return false;
      common.add(shape_of(element));
    }
    return grammar::type_keyword(element_type.text()) != grammar::TypeKeyword::any ||
           common.exists();
  }

  [[nodiscard]] bool fits_map(const SyntaxNode& element_type, Shape shape,
                              const SyntaxNode& value) const {
    if (shape != Shape::object) return shape == Shape::some_object;
    CommonType common;
    for (const Member& member : members(value).list) {
      if (!fits(element_type, at(member.value))) return false;
      common.add(shape_of(at(member.value)));
    }
    return grammar::type_keyword(element_type.text()) != grammar::TypeKeyword::any ||
           common.exists();
  }

  [[nodiscard]] bool fits_tuple(const SyntaxNode& element_types, Shape shape,
                                const SyntaxNode& value) const {
    if (shape != Shape::tuple) return shape == Shape::some_tuple;
    SyntaxNode::Iterator type = element_types.begin();
    for (const SyntaxNode element : value) {
      if (type == element_types.end() || !fits(*type, element)) return false;
      ++type;
    }
    return type == element_types.end();
  }

  [[nodiscard]] bool fits_object(const SyntaxNode& attributes, Shape shape,
                                 const SyntaxNode& value) const {
    if (shape != Shape::object) return shape == Shape::some_object;
    const Members given = members(value);
    for (SyntaxNode::Iterator item = attributes.begin(); item != attributes.end(); ++item) {
      const std::string_view name = (*item).text();
      const SyntaxNode type = *++item;
      const bool is_optional = is_optional_call(type);
      const SyntaxIndex found = given.find(name);
      if (found == no_node) {
        if (is_optional || !given.are_all_known) continue;
        return false;
      }
      if (!fits(is_optional ? *type.begin() : type, at(found))) return false;
    }
    return true;
  }

  struct Member {
    std::string_view name{};
    SyntaxIndex value = no_node;
  };
  struct Members {
    PlainArray<Member> list{};
    /// Whether every key is a literal.
    bool are_all_known = true;

    [[nodiscard]] SyntaxIndex find(std::string_view name) const noexcept {
      std::size_t low = 0;
      std::size_t high = list.size();
      while (low < high) {
        const std::size_t middle = (low + high) / 2;
        if (list[middle].name == name) return list[middle].value;
        if (list[middle].name < name) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return no_node;
    }
  };

  /// Returns the members sorted by key. If a key is repeated, the last value wins.
  static Members members(const SyntaxNode& object) {
    Members out;
    PlainArray<Member> all;
    for (SyntaxNode::Iterator item = object.begin(); item != object.end(); ++item) {
      const SyntaxNode key = *item;
      const SyntaxIndex value = (*++item).index();
      if (key.kind() == SyntaxKind::text || key.kind() == SyntaxKind::number) {
        all.push_back({key.text(), value});
      } else {
        out.are_all_known = false;
      }
    }
    sort(all, [](const Member& a, const Member& b) { return a.name < b.name; });
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (i + 1 == all.size() || all[i + 1].name != all[i].name) out.list.push_back(all[i]);
    }
    return out;
  }

  [[nodiscard]] SyntaxNode at(SyntaxIndex index) const noexcept { return {tree_, index}; }

  const Tree& tree_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
