// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/edit/override_body.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/meaning/edit/filter.hpp>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE OverriddenBody::OverriddenBody(BodyStore base, const BlockView& over,
                                           std::vector<OverrideProblem>& problems)
    : body_(std::move(base)), over_(over), problems_(problems) {
  if (const BlockView escape = body_.view().block("_")) {
    escape_ = escape.store();
    body_ = without_blocks(body_, "_");
  }
  const BlockView over_escape = over.block("_");
  replace_blocks(over);
  if (over_escape) replace_blocks(over_escape);
  over.for_each_item([&](const char* item) { apply(item); });
  if (over_escape) over_escape.for_each_item([&](const char* item) { apply_escaped(item); });
  if (escape_.is_block()) body_.add_block(escape_);
}

TFPP_INLINE std::string_view OverriddenBody::effective_type(const char* block) noexcept {
  const char* type = type_of_block(block);
  return text_of(read_head(block).row == &grammar::dynamic_block ? after_value(type) : type);
}

TFPP_INLINE void OverriddenBody::replace_blocks(const BlockView& over) {
  over.for_each_item([&](const char* item) {
    if (read_node(item).tag == Tag::block && is_open(item)) remove_type(effective_type(item), true);
  });
}

TFPP_INLINE void OverriddenBody::remove_type(std::string_view type, bool argument_too) {
  const auto stays = [&](const char* item) {
    const Node node = read_node(item);
    if (node.tag == Tag::block) return !is_open(item) || effective_type(item) != type;
    const bool represents_blocks = argument_too && node.tag == Tag::argument &&
                                   text_of(item, node) == type && !is_listed(type);
    return !represents_blocks;
  };
  body_ = with_items(body_, stays);
  if (escape_.is_block()) escape_ = with_items(escape_, stays);
}

TFPP_INLINE bool OverriddenBody::has_blocks(std::string_view type) const {
  bool found = false;
  const auto look = [&](const char* item) {
    if (read_node(item).tag == Tag::block && is_open(item) && effective_type(item) == type)
      found = true;
  };
  body_.view().for_each_item(look);
  if (escape_.is_block()) escape_.view().for_each_item(look);
  return found;
}

TFPP_INLINE void OverriddenBody::apply(const char* item) {
  const Node node = read_node(item);
  if (node.tag == Tag::argument) return apply_argument(text_of(item, node), item);
  if (node.tag != Tag::block) return;
  const std::string_view type = text_of(type_of_block(item));
  if (is_open(item)) return body_.add_block(BlockView(item).store());
  const grammar::BlockType& row = *read_head(item).row;
  // The constructor merges the escape block.
  if (&row == &grammar::schema_escape_block || &row == &grammar::argument_escape_block) return;
  const grammar::OverrideEffect effect = grammar::nested_block_override(row);
  if (effect == grammar::OverrideEffect::merges) return apply_lifecycle(BlockView(item));
  if (effect == grammar::OverrideEffect::rejected) return reject_condition(type);
  if (replaced_types_.insert(type).second) body_ = without_blocks(body_, type);
  body_.add_block(BlockView(item).store());
}

TFPP_INLINE void OverriddenBody::apply_escaped(const char* item) {
  const Node node = read_node(item);
  if (node.tag == Tag::block) {
    escape().add_block(BlockView(item).store());
  } else if (node.tag == Tag::argument) {
    const std::string_view name = text_of(item, node);
    const bool is_outside =
        !is_listed(name) && !is_escaped(name) && body_.find_value(Name(name)) != nullptr;
    set(is_outside ? body_ : escape(), name, item);
  }
}

TFPP_INLINE void OverriddenBody::apply_argument(std::string_view name, const char* item) {
  const char* value = value_of_argument(item);
  const Node node = read_node(value);
  const bool is_empty =
      node.tag == Tag::null ||
      ((node.tag == Tag::list || node.tag == Tag::object || node.tag == Tag::text) &&
       node.size == 0);
  if (is_listed(name)) {
    const grammar::ArgumentOverride rule = grammar::argument_override(body_.row(), name);
    if (rule.effect == grammar::OverrideEffect::rejected) {
      if (!is_empty)
        report("Unsupported override",
               "The depends_on argument cannot be overridden. Set it in the original block.", name);
      return;
    }
    if (rule.effect == grammar::OverrideEffect::replaces_unless_empty && is_empty) return;
    if (!rule.loses_to.empty() && body_.find_value(Name(rule.loses_to)) != nullptr) return;
    if (!rule.wins_over.empty()) body_.erase(Name(rule.wins_over));
    return set(body_, name, item);
  }
  if (has_blocks(name)) {
    // An empty list of blocks overrides nothing.
    if (node.tag == Tag::null || (node.tag == Tag::list && node.size == 0)) return;
    remove_type(name, false);
  }
  set(is_escaped(name) ? escape_ : body_, name, item);
}

TFPP_INLINE void OverriddenBody::set(BodyStore& body, std::string_view name, const char* item) {
  body.set(Name(name), Stored{value_of_argument(item)});
}

TFPP_INLINE void OverriddenBody::apply_lifecycle(const BlockView& over) {
  for (const BlockView& nested : over.blocks()) {
    if (grammar::nested_block_override(nested.row()) == grammar::OverrideEffect::rejected)
      reject_condition(nested.type());
  }
  std::vector<ArgumentView> changes;
  const ValueReader before = body_.view().block("lifecycle").get("ignore_changes");
  const bool ignores_all = before && before.kind() == ValueKind::text;
  for (const ArgumentView& argument : over.arguments()) {
    const grammar::OverrideEffect effect =
        grammar::argument_override(over.row(), argument.name).effect;
    if (effect == grammar::OverrideEffect::ignored) continue;
    const bool no_change = effect == grammar::OverrideEffect::replaces_unless_empty &&
                           (ignores_all || argument.value.begin() == argument.value.end()) &&
                           argument.value.kind() == ValueKind::list;
    if (!no_change) changes.push_back(argument);
  }
  if (changes.empty()) return;
  body_.edit_block("lifecycle", over.where(), [&](BodyStore& lifecycle) {
    for (const ArgumentView& argument : changes)
      lifecycle.set(Name(argument.name), Stored{argument.value.node()});
  });
}

TFPP_INLINE BodyStore& OverriddenBody::escape() {
  if (!escape_.is_block()) {
    const grammar::BlockType* row = grammar::find_block(body_.row(), "_");
    escape_ = BodyStore(*row, "_", {}, over_.block("_").where());
  }
  return escape_;
}

TFPP_INLINE void OverriddenBody::reject_condition(std::string_view type) {
  report(joined({"Can't override ", type, " blocks"}),
         "An override file cannot change or add conditions. Put them in the original block.", type);
}

TFPP_INLINE void OverriddenBody::report(std::string_view summary, std::string detail,
                                        std::string_view item) {
  problems_.push_back({{rules::override, summary, std::move(detail)},
                       over_.address(),
                       over_.where(),
                       std::string(item)});
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
