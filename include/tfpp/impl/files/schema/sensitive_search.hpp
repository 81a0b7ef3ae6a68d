// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/diagnostic/secrets.hpp>
#include <tfpp/impl/meaning/compare/sensitive_arguments.hpp>
#include <tfpp/schema/item.hpp>

#include <set>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the values in a block that its schema marks as sensitive or write-only. Nested blocks may
/// be stored as values, as they are in JSON that was loaded without schemas.
class SensitiveSearch {
 public:
  explicit SensitiveSearch(SensitiveArguments::Found found) noexcept : found_(found) {}

  void in_block(const BlockView& block, SchemaItem schema) {
    top_ = schema;
    static_cast<void>(in_body(block, schema, /*is_top=*/true));
  }

  using Names = std::set<std::string_view>;

  /// Adds the names of the secrets in `item`, if `words` has all the names that lead to them.
  static void add_names(SchemaItem item, const Names& words, Names& names) {
    for (const SchemaItem part : item.items()) {
      if (part.is_read_only() || !words.contains(part.name())) continue;
      if (!part.is_block() && holds_secret(part)) names.insert(part.name());
      if (part.is_block()) add_names(part, words, names);
    }
  }

 private:
  /// Like the functions below, returns whether a secret may come from an iterator.
  [[nodiscard]] bool in_body(const BlockView& body, SchemaItem schema, bool is_top) {
    bool iterates = false;
    for (const ArgumentView& argument : body.arguments()) {
      if (is_top) member_ = argument.name;
      iterates = in_member(argument.name, argument.value, schema) || iterates;
    }
    for (const BlockView& nested : body.blocks()) {
      const bool is_dynamic = nested.row() == grammar::dynamic_block;
      const std::string_view name = is_dynamic ? nested.label(0) : nested.type();
      const bool is_wrapper = !schema[name] || nested.row() == grammar::dynamic_content_block;
      if (is_top) member_ = name;
      // A map may be written as a block by mistake.
      if (!is_wrapper && is_secret(schema[name]))
        for (const ArgumentView& entry : nested.arguments()) found_(member_, name, entry.value);
      if (!in_body(nested, is_wrapper ? schema : schema[name], /*is_top=*/false)) continue;
      iterates = true;
      if (is_dynamic) found_(member_, "for_each", nested.get("for_each"));
    }
    return iterates;
  }

  static bool is_secret(SchemaItem item) noexcept {
    return item.is_sensitive() || item.is_write_only();
  }

  /// Returns whether an expression for `item` may give a secret to it or to a part of it.
  static bool holds_secret(SchemaItem item) noexcept {
    bool any = is_secret(item);
    for (const SchemaItem part : item.items())
      any = any || (!part.is_block() && !part.is_read_only() && holds_secret(part));
    return any;
  }

  static bool misspells_secret(std::string_view name, SchemaItem parent) {
    bool any = false;
    for (const SchemaItem item : parent.items())
      any = any || (is_secret(item) &&
                    (resembles(name, item.name()) || edit_distance(name, item.name(), 1) <= 1));
    return any;
  }

  [[nodiscard]] bool in_member(std::string_view name, const ValueReader& value,
                               SchemaItem parent) const {
    const SchemaItem item = parent[name];
    if (item) return in_value(name, value, item);
    if (misspells_secret(name, parent) || is_secret(top_[name])) return report(name, value);
    // It may be a part of a `dynamic` block.
    return !value.is_expr() && in_value(name, value, parent);
  }

  [[nodiscard]] bool in_value(std::string_view name, const ValueReader& value,
                              SchemaItem item) const {
    if (is_secret(item) || (value.is_expr() && holds_secret(item))) return report(name, value);
    if (item.items().empty()) return false;
    bool iterates = false;
    for (const ValueReader element : value) iterates = in_value(name, element, item) || iterates;
    for (const ObjectMember& member : value.members()) {
      // The key of a map may be any name.
      const bool is_entry =
          item.nesting() == NestingMode::map &&
          (member.value.is_object() || (member.value.is_expr() && !item[member.name]));
      iterates = (is_entry ? in_value(name, member.value, item)
                           : in_member(member.name, member.value, item)) ||
                 iterates;
    }
    if (iterates && value["for_each"]) found_(member_, "for_each", value["for_each"]);
    return iterates;
  }

  [[nodiscard]] bool report(std::string_view name, const ValueReader& value) const {
    found_(member_, name, value);
    return value.node().may_hold_text(".value");
  }

  SensitiveArguments::Found found_;
  SchemaItem top_{};
  /// The member of the top-level block that is being searched.
  std::string_view member_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
