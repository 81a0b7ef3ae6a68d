// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/schema/item.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/load/schema/sensitive_arguments.hpp>

#include <set>
#include <string_view>

namespace tfpp::detail {

/// Finds the values in a block that its schema marks as sensitive or write-only. Nested blocks may
/// be stored as values, as they are in JSON that was loaded without schemas.
class SensitiveSearch {
 public:
  explicit SensitiveSearch(SensitiveArguments::Found found) noexcept : found_(found) {}

  void in_block(const BlockView& block, SchemaItem schema) {
    top_ = schema;
    in_body(block, schema);
  }

  using Names = std::set<std::string_view>;

  /// Returns whether `words` has all the names that lead to some secret in `item`.
  static bool is_named(SchemaItem item, const Names& words) {
    for (const SchemaItem part : item.items()) {
      if (part.is_read_only() || !words.contains(part.name())) continue;
      if (part.is_block() ? is_named(part, words) : holds_secret(part)) return true;
    }
    return false;
  }

 private:
  void in_body(const BlockView& body, SchemaItem schema) const {
    for (const ArgumentView& argument : body.arguments())
      in_member(argument.name, argument.value, schema);
    for (const BlockView& nested : body.blocks()) {
      const SchemaItem item =
          schema[nested.row() == grammar::dynamic_block ? nested.label(0) : nested.type()];
      const bool is_wrapper = !item || nested.row() == grammar::dynamic_content_block;
      // A map may be written as a block by mistake.
      if (!is_wrapper && is_secret(item))
        for (const ArgumentView& entry : nested.arguments()) found_(entry.value);
      in_body(nested, is_wrapper ? schema : item);
    }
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

  void in_member(std::string_view name, const ValueReader& value, SchemaItem parent) const {
    if (parent[name]) return in_value(value, parent[name]);
    // A secret argument stays secret if it is misspelled, or is in a nested block by mistake.
    for (const SchemaItem item : parent.items())
      if (is_secret(item) && misspells(name, item.name())) return found_(value);
    if (is_secret(top_[name])) return found_(value);
    // The member may be a part of a `dynamic` block.
    if (!value.is_expr()) in_value(value, parent);
  }

  void in_value(const ValueReader& value, SchemaItem item) const {
    if (is_secret(item) || (value.is_expr() && holds_secret(item))) return found_(value);
    if (item.items().empty()) return;
    for (const ValueReader element : if_literal(value)) in_value(element, item);
    for (const ObjectMember& member : if_literal(value).members()) {
      // The key of a map may be any name.
      const bool is_entry =
          item.nesting() == NestingMode::map &&
          (member.value.is_object() || (member.value.is_expr() && !item[member.name]));
      is_entry ? in_value(member.value, item) : in_member(member.name, member.value, item);
    }
  }

  SensitiveArguments::Found found_;
  SchemaItem top_{};
};

}  // namespace tfpp::detail
