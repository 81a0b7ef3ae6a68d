// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/block_likeness.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/features/edit/filter.hpp>
#include <tfpp/impl/features/edit/override_body.hpp>

namespace tfpp::detail {

TFPP_INLINE OverriddenBody::OverriddenBody(BodyStore base, const BlockView& over,
                                           std::vector<OverrideProblem>& problems)
    : body_(std::move(base)), over_(over), problems_(problems) {
  if (const BlockView escape = body_.view().static_block("_")) {
    escape_ = Access::store(escape);
    body_ = without_blocks(body_, "_");
  }
  const BlockView over_escape = over.static_block("_");
  replace_blocks(over);
  if (over_escape) replace_blocks(over_escape);
  for (const ItemRef item : Access::items(over)) apply(item);
  for (const ItemRef item : Access::items(over_escape)) apply_escaped(item);
  if (escape_.is_block()) body_.add_block(escape_);
}

TFPP_INLINE void OverriddenBody::replace_blocks(const BlockView& over) {
  for (const BlockRef block : Access::items(over).blocks())
    if (is_open(block)) remove_type(provided_type(block), true);
}

TFPP_INLINE void OverriddenBody::remove_type(std::string_view type, bool argument_too) {
  const auto stays = [&](ItemRef item) {
    if (const BlockRef block = item.as_block())
      return !is_open(block) || provided_type(block) != type;
    const bool represents_blocks =
        argument_too && item.as_argument() && item.name() == type && !is_listed(type);
    return !represents_blocks;
  };
  body_ = with_items(body_, stays);
  if (escape_.is_block()) escape_ = with_items(escape_, stays);
}

TFPP_INLINE bool OverriddenBody::has_blocks(std::string_view type) const {
  for (const Items items : {body_.items(), escape_.items()}) {
    for (const BlockRef block : items.blocks())
      if (is_open(block) && provided_type(block) == type) return true;
  }
  return false;
}

TFPP_INLINE void OverriddenBody::apply(ItemRef item) {
  if (const ArgumentRef argument = item.as_argument()) return apply_argument(argument);
  const BlockRef block = item.as_block();
  if (!block) return;
  const std::string_view type = block.type();
  if (is_open(block)) return body_.add_block(Access::store(BlockView(block)));
  const grammar::BlockType& row = block.row();
  // The constructor merges the escape block.
  if (row == grammar::schema_escape_block || row == grammar::argument_escape_block) return;
  if (row == grammar::config_block) {
    const BlockView over(block);
    return body_.edit_block(type, over.where(), [&](BodyStore& config) {
      config = OverriddenBody(config, over, problems_).take();
    });
  }
  const OverrideEffect effect = nested_block_override(row);
  if (effect == OverrideEffect::merges) return apply_lifecycle(BlockView(block));
  if (effect == OverrideEffect::rejected) return reject_condition(type);
  if (replaced_types_.insert(type).second) body_ = without_blocks(body_, type);
  body_.add_block(Access::store(BlockView(block)));
}

TFPP_INLINE void OverriddenBody::apply_escaped(ItemRef item) {
  if (const BlockRef block = item.as_block()) {
    escape().add_block(Access::store(BlockView(block)));
  } else if (const ArgumentRef argument = item.as_argument()) {
    const std::string_view name = argument.name();
    const bool is_outside = !is_listed(name) && !is_escaped(name) && body_.find_value(Name(name));
    set(is_outside ? body_ : escape(), argument);
  }
}

TFPP_INLINE void OverriddenBody::apply_argument(ArgumentRef argument) {
  const std::string_view name = argument.name();
  const ValueRef value = argument.value();
  const bool is_empty =
      value.is_null() || ((value.is_compound() || value.is_text()) && value.empty());
  if (is_listed(name)) {
    const ArgumentOverride rule = argument_override(body_.row(), name);
    if (rule.effect == OverrideEffect::rejected) {
      if (!is_empty)
        report("Unsupported override",
               "The depends_on argument cannot be overridden. Set it in the original block.", name);
      return;
    }
    if (rule.effect == OverrideEffect::replaces_unless_empty && is_empty) return;
    if (!rule.loses_to.empty() && body_.find_value(Name(rule.loses_to))) return;
    if (!rule.wins_over.empty()) body_.erase(Name(rule.wins_over));
    return set(body_, argument);
  }
  if (has_blocks(name)) {
    // An empty list of blocks overrides nothing.
    if (means_no_blocks(value)) return;
    remove_type(name, false);
  }
  set(is_escaped(name) ? escape_ : body_, argument);
}

TFPP_INLINE void OverriddenBody::set(BodyStore& body, ArgumentRef argument) {
  const grammar::Argument* const listed = grammar::find_argument(body.row(), argument.name());
  if (listed == nullptr || is_live(listed->reading))
    return body.set(Name(argument.name()), Stored{argument.value()});
  // A file may compute a constant, as in `default = 1 / 3`, which `set` refuses.
  Tape items;
  for (const ItemRef item : body.items()) {
    const ArgumentRef old = item.as_argument();
    items.append(old && old.name() == argument.name() ? NodeRef(argument) : NodeRef(item));
  }
  if (!body.find_value(Name(argument.name()))) items.append(argument);
  body.replace_items(items.items());
}

TFPP_INLINE void OverriddenBody::apply_lifecycle(const BlockView& over) {
  for (const BlockView& nested : over.blocks()) {
    if (nested_block_override(nested.row()) == OverrideEffect::rejected)
      reject_condition(nested.type());
  }
  std::vector<ArgumentView> changes;
  const ValueReader before = body_.view().static_block("lifecycle").argument("ignore_changes");
  const bool ignores_all = before.exists() && before.kind() == ValueKind::text;
  for (const ArgumentView& argument : over.arguments()) {
    const OverrideEffect effect = argument_override(over.row(), argument.name).effect;
    if (effect == OverrideEffect::ignored) continue;
    const bool no_change = effect == OverrideEffect::replaces_unless_empty &&
                           (ignores_all || node_of(argument.value).elements().empty()) &&
                           argument.value.kind() == ValueKind::list;
    if (!no_change) changes.push_back(argument);
  }
  if (changes.empty()) return;
  body_.edit_block("lifecycle", over.where(), [&](BodyStore& lifecycle) {
    for (const ArgumentView& argument : changes)
      lifecycle.set(Name(argument.name), Stored{node_of(argument.value)});
  });
}

TFPP_INLINE BodyStore& OverriddenBody::escape() {
  if (!escape_.is_block()) {
    const grammar::BlockType* row = grammar::find_block(body_.row(), "_");
    escape_ = BodyStore(*row, "_", {}, over_.static_block("_").where());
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

}  // namespace tfpp::detail
