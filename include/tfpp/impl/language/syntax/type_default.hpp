// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/language/grammar/type_conversion.hpp>
#include <tfpp/impl/language/grammar/type_keywords.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// Returns whether `node` is `optional(...)`.
inline bool is_optional_call(const SyntaxNode& node) noexcept {
  return node.kind() == SyntaxKind::call && type_keyword(node.text()) == TypeKeyword::optional;
}

/// Decides whether the default of an optional attribute converts to the attribute's type. For an
/// expression that needs evaluation (`1 + x`, `[for ...]`), only the result type of the outermost
/// operation is checked.
class DefaultFit {
 public:
  explicit DefaultFit(const SyntaxTree& tree) noexcept : tree_(tree) {}

  /// Returns whether `value` converts to `type`, which must be a valid type constraint.
  [[nodiscard]] bool fits(const SyntaxNode& type, const SyntaxNode& value) const {
    const Kind wanted = grammar::type_kind(type.text());
    if (value.kind() == SyntaxKind::text) return text_converts(value.text(), wanted);
    if (!kind_converts(result_kind(value), wanted)) return false;
    const bool has_parts = value.kind() == SyntaxKind::tuple || value.kind() == SyntaxKind::object;
    if (wanted == Kind::any || !has_parts) return true;
    const SyntaxNode inner = *type.begin();
    if (wanted == Kind::tuple) return fits_tuple(inner, value);
    return wanted == Kind::object ? fits_object(inner, value) : fits_collection(inner, value);
  }

 private:
  using Kind = grammar::TypeKind;

  /// Returns the kind of an expression's value, or `any` if the value is null or its kind is
  /// unknown.
  static Kind result_kind(const SyntaxNode& value) noexcept {
    switch (value.kind()) {
      case SyntaxKind::boolean:
        return Kind::boolean;
      case SyntaxKind::number:
        return Kind::number;
      case SyntaxKind::text:
      case SyntaxKind::template_text:
        return Kind::string;
      case SyntaxKind::unary:
        return value.op() == SyntaxOperator::negate ? Kind::number : Kind::boolean;
      case SyntaxKind::binary:
        return value.op() >= SyntaxOperator::add ? Kind::number : Kind::boolean;
      case SyntaxKind::tuple:
      case SyntaxKind::for_tuple:
        return Kind::tuple;
      case SyntaxKind::object:
      case SyntaxKind::for_object:
        return Kind::object;
      default:
        return Kind::any;
    }
  }

  [[nodiscard]] bool fits_collection(const SyntaxNode& element_type,
                                     const SyntaxNode& value) const {
    const Members elements = members(value);
    Kind common = Kind::any;
    for (const Member& element : elements.list) {
      if (!fits(element_type, at(element.value))) return false;
      const Kind kind = result_kind(at(element.value));
      if (common == Kind::any || kind == Kind::string) common = kind;
    }
    if (grammar::type_kind(element_type.text()) != Kind::any) return true;
    // The elements of `list(any)` need a common type.
    for (const Member& element : elements.list) {
      if (!kind_converts(result_kind(at(element.value)), common)) return false;
    }
    return true;
  }

  [[nodiscard]] bool fits_tuple(const SyntaxNode& element_types, const SyntaxNode& value) const {
    SyntaxNode::Iterator type = element_types.begin();
    for (const SyntaxNode element : value) {
      if (type == element_types.end() || !fits(*type, element)) return false;
      ++type;
    }
    return type == element_types.end();
  }

  [[nodiscard]] bool fits_object(const SyntaxNode& attributes, const SyntaxNode& value) const {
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

  /// Returns the elements of a tuple, or the members of an object sorted by key. If a key is
  /// repeated, the last value wins.
  static Members members(const SyntaxNode& parent) {
    Members out;
    if (parent.kind() == SyntaxKind::tuple) {
      for (const SyntaxNode element : parent) out.list.push_back({{}, element.index()});
      return out;
    }
    PlainArray<Member> all;
    for (SyntaxNode::Iterator item = parent.begin(); item != parent.end(); ++item) {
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

  const SyntaxTree& tree_;
};

}  // namespace tfpp::detail
