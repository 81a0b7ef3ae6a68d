// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/edit/deep_merge.hpp>
#include <tfpp/api/features/edit/nested.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/tape/yaml_doubts.hpp>
#include <tfpp/impl/features/edit/marked_keys.hpp>
#include <tfpp/impl/features/edit/merge_call.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Returns a value as an expression. JSON loads `"${f(x)}"` as a template, but Terraform reads a
/// single interpolation as the expression inside it, so this returns `f(x)`.
inline Expr unwrapped(const ValueReader& value) {
  Expr whole = value.as_expr();
  if (!whole.view().is_template) return whole;
  const ParsedSyntax parsed = parse_template(whole.view().text);
  if (!parsed.ok() || !Access::has(parsed.tree().root(), enclosed)) return whole;
  std::string_view inner = whole.view().text.substr(2);
  inner.remove_suffix(inner.ends_with("~}") ? 2 : 1);
  if (inner.starts_with('~')) inner.remove_prefix(1);
  inner = without_outer_space(inner);
  text::ShortText out;
  out += is_self_contained(inner) ? std::string(inner) : joined({"(\n", inner, "\n)"});
  return from_native(std::move(out), operand_precedence(parsed.tree().root()));
}

/// Returns whether a value is an expression whose result might be an object.
inline bool may_yield_object(const ValueReader& value) {
  if (!value.is_expr()) return false;
  const Expr expression = unwrapped(value);
  if (expression.view().is_template) return false;
  // After a loop of merges the call is long, so avoid parsing it.
  if (expression.view().precedence == Precedence::primary &&
      expression.view().text.starts_with("merge("))
    return true;
  const ParsedSyntax parsed = parse_expression(expression.view().text);
  if (!parsed.ok()) return true;
  using enum SyntaxKind;
  const SyntaxKind kind = parsed.tree().root().kind();
  return kind == null || kind == reference || kind == postfix || kind == conditional ||
         kind == call || kind == object || kind == for_object;
}

inline Value deep_merge(const ValueReader& before, const ValueReader& added);

/// Returns the expression for a member of `object`.
inline Expr member_of(const Expr& object, const ObjectMember& member) {
  if (member.key.is_expr()) return object[member.key.as_expr()];
  const std::string name = member.key.as_string();
  return text::is_identifier(name) ? object.attr(name) : object[name];
}

/// Returns what to pass to Terraform's `merge` after `base` for a member. That function is shallow,
/// so a nested object gets a call of its own.
inline Value member_over(const Expr& base, const ObjectMember& member) {
  if (!member.value.is_object()) return member.value.to_value();
  const Expr own = member_of(base, member);
  Object inner;
  for (const ObjectMember& each : member.value.members()) {
    reject_doubtful_key(node_of(each.key));
    set_member(inner, each, member_over(own, each));
  }
  return fn::merge(fn::try_(own, Object()), inner);
}

/// Merges the members of `added` into those of `before`.
/// @param base the expression that the result overrides, or null
inline Object merged_members(const ValueReader& before, const ValueReader& added,
                             const Expr* base) {
  Object merged = before.is_object() ? Object(before) : Object();
  for (const ObjectMember& member : if_literal(added).members()) {
    reject_doubtful_key(node_of(member.key));
    const std::optional<std::string_view> name = constant_name(member);
    if (const ObjectMember own = name ? find_member(before, *name) : ObjectMember();
        own.key.exists()) {
      set_member(merged, node_of(member.key).is_filled_content() ? member : own,
                 deep_merge(own.value, member.value));
    } else if (name && base == nullptr && !node_of(member.key).is_filled_content()) {
      // The key is new, so `set_member` need not search for a marked one.
      merged.set(*name, member.value);
    } else {
      set_member(merged, member,
                 base == nullptr ? member.value.to_value() : member_over(*base, member));
    }
  }
  return merged;
}

/// Returns whether merging `added` should give `base` a name. Each nested object repeats the base,
/// so without a name the text would double with every merge.
inline bool needs_name(const Expr& base, const ValueReader& added) {
  constexpr std::size_t longest_repeated = 200;
  if (base.view().text.size() <= longest_repeated) return false;
  for (const ObjectMember& member : if_literal(added).members())
    if (member.value.is_object()) return true;
  return false;
}

/// Merges an object into an expression. A call of `merge` that ends with an object is extended, so
/// that merging the same members again changes nothing.
inline Value merge_into_expression(const Expr& before, const ValueReader& added) {
  const MergeCall call(before);
  const bool can_name = !added.as_expr().view().text.contains(MergeCall::base_name);
  if (const std::optional<Expr> body = can_name ? call.named_body() : std::nullopt) {
    const Value merged = merge_into_expression(*body, added);
    return call.with_named_body(ValueReader(node_of(merged), {}).as_expr());
  }
  const auto named = [&] {
    const Expr name = expr(MergeCall::base_name);
    return MergeCall::naming(before, fn::merge(name, merged_members({}, added, &name)));
  };
  if (const std::optional<Value> last = call.members_to_merge_with(added)) {
    const Expr base = call.without_last();
    const ValueReader members(node_of(*last), {});
    const Value merged = merged_members(members, added, &base);
    const Expr changed = ValueReader(node_of(merged), {}).as_expr();
    if (changed.view().text == members.as_expr().view().text) return before;
    const bool repeats_base =
        changed.view().text.size() > members.as_expr().view().text.size() + base.view().text.size();
    if (can_name && repeats_base && needs_name(base, added)) return named();
    if (const auto extended = call.with_last(members, ValueReader(node_of(merged), {})))
      return *extended;
  }
  if (can_name && needs_name(before, added)) return named();
  return call.followed_by(fn::merge(merged_members({}, added, &before)));
}

/// Returns `merged` with the suspects of its two sources, which parsing their text has lost.
inline Value with_suspects_of(const Value& merged, const ValueReader& before,
                              const ValueReader& added) {
  const Expr whole = ValueReader(node_of(merged), {}).as_expr();
  ExprView view = whole.view();
  view.suspects = before.as_expr().view().suspects | added.as_expr().view().suspects;
  return view.suspects == whole.view().suspects ? merged : Value(Expr(view));
}

/// Merges an expression into an object.
/// @param added yields an object
/// @param source the same without `try`, for reading its members
inline Expr merge_expression(const ValueReader& before, const Expr& added, const Expr& source) {
  Object nested;
  bool has_nested = false;
  for (const ObjectMember& member : if_literal(before).members()) {
    if (!member.value.is_object()) continue;
    const Expr own = member_of(source, member);
    set_member(nested, member, merge_expression(member.value, fn::try_(own, Object()), own));
    has_nested = true;
  }
  return has_nested ? fn::merge(before.as_expr(), added, nested)
                    : fn::merge(before.as_expr(), added);
}

/// Merges two expressions, unless `before` is already the result of that.
inline Value merge_expressions(const Expr& before, const Expr& added) {
  if (before.view().text == added.view().text) return before;
  const MergeCall call(before);
  return call.ends_with(added) ? before : call.followed_by(fn::merge(added));
}

/// Merges two objects, at least one of which is written out. For other values, `added` wins.
inline Value deep_merge(const ValueReader& before, const ValueReader& added) {
  if (before.is_object() && added.is_object()) return merged_members(before, added, nullptr);
  if (before.is_object() && may_yield_object(added))
    return merge_expression(before, unwrapped(added), unwrapped(added));
  if (!may_yield_object(before)) return added.to_value();
  if (added.is_object() && is_marked_empty(before) && before.as_expr().view().is_template)
    return with_mark(Object(added));
  if (added.is_object())
    return with_suspects_of(merge_into_expression(unwrapped(before), added), before, added);
  const bool is_merged =
      added.is_expr() && MergeCall(unwrapped(before)).ends_with(unwrapped(added));
  return is_merged ? before.to_value() : added.to_value();
}

TFPP_INLINE void merge_into(BodyStore& body, const Name& name, const ValueView& members) {
  if (members.is_absent()) return;
  const Value stored(members);
  const ValueReader added(node_of(stored), {});
  const ValueReader before = body.view().argument(name.view());
  for (const ValueReader& side : {before, added}) {
    if (side.is_null() || side.is_object() || may_yield_object(side)) continue;
    const bool is_text = side.is_expr() && unwrapped(side).view().is_template;
    if (side.is_expr() && !is_text)
      fail({body.describe(), ", ", name.view(), ": cannot merge ",
            excerpt(unwrapped(side).view().text, 0), "; expected an object"});
    fail({body.describe(), ", ", name.view(), ": cannot merge ",
          is_text ? "a string" : name_of(side.kind()), "; expected an object"});
  }
  if (added.is_null()) return;
  reject_nested(body, name.view(), "merge");
  const bool are_expressions = before.is_expr() && added.is_expr();
  body.set(name, are_expressions ? merge_expressions(unwrapped(before), unwrapped(added))
                                 : deep_merge(before, added));
  body.take_comments(name, stored);
}

}  // namespace tfpp::detail
