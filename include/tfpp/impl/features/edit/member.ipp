// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/edit/member.hpp>
#include <tfpp/api/features/edit/nested.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/data_for_blocks.hpp>
#include <tfpp/impl/document/model/emptied_blocks.hpp>
#include <tfpp/impl/document/model/item_paths.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/document/write/data_blocks.hpp>
#include <tfpp/impl/features/edit/argument_path.hpp>
#include <tfpp/impl/features/edit/member_setter.hpp>

#include <cstddef>
#include <vector>

namespace tfpp::detail {

/// Follows a path through nested blocks to an argument, and sets the value there.
///
/// `visit_values` does not escape keys, so its paths cannot always be parsed. A path is therefore
/// first matched against what exists, and parsed only if it names something new.
class PathSetter {
 public:
  PathSetter(std::string_view path, const ValueView& value) : path_(path), value_(value) {}

  /// Like `set_inside`.
  /// @param rest the part of the path that is inside `body`
  /// @param at the position of `body`
  std::optional<std::string> set(BodyStore& body, StepScanner rest,
                                 const AttributeBlocks& at) const {
    for (const ArgumentRef argument : body.items().arguments()) {
      StepScanner inner = rest;
      if (!inner.take_name(argument.name())) continue;
      std::vector<PathStep> steps{{std::string(argument.name())}};
      if (!match({argument.value(), place_of(body.node(), argument)}, inner, steps)) continue;
      return set_through(body, argument, steps, at);
    }
    StepScanner inside = rest;
    if (const BlockRef nested = block_at(body, inside, at)) {
      set_in_block(body, nested, inside, attributes_of(nested, at));
      return std::nullopt;
    }
    std::vector<PathStep> steps = read_path(rest.rest());
    if (steps.empty() || steps.front().is_index) {
      fail({"\"", path_,
            "\" does not begin with the name of an argument; write a path such as tags.Name"});
    }
    std::string name = steps.front().name;
    const StepMeaning meaning = resolve_step(body.row(), name, body.items());
    const bool is_blocks = meaning.generator || !meaning.blocks.empty();
    if (steps.size() == 1 && is_blocks && value_.is_absent())
      fail_without_index(path_, name, meaning, at[name]);
    if (steps.size() == 1) return name;
    reject_nested(body, name, joined({"set ", path_}));
    return set_through(body, body.items().argument(name), steps, at);
  }

 private:
  /// Like `set`, for steps that start with the name of an argument.
  /// @param argument null if it is not set
  std::optional<std::string> set_through(BodyStore& body, ArgumentRef argument,
                                         const std::vector<PathStep>& steps,
                                         const AttributeBlocks& at) const {
    if (!argument) {
      set_in_argument(body, argument, steps);
      return std::nullopt;
    }
    const ArgumentPath stored(path_, body, argument, steps, at, value_);
    const std::string& name = steps.front().name;
    if (stored.steps().size() == 1 && !stored.value()) return name;
    const bool had_block_syntax = argument.has_block_syntax();
    // If the new value has objects, the built-in table decides whether they must become blocks.
    const bool stays_attribute =
        argument.looks_like_blocks() && (!at[name].is_attribute() || value_.is_absent() ||
                                         !may_hold_objects(node_of(Value(value_))));
    if (stored.value()) {
      PathSetter(path_, *stored.value()).set_in_argument(body, argument, stored.steps());
    } else {
      set_in_argument(body, argument, stored.steps());
    }
    if (stays_attribute) mark_attribute(body, name, had_block_syntax);
    return std::nullopt;
  }

  static void mark_attribute(BodyStore& body, std::string_view name, bool has_block_syntax) {
    Tape items;
    items.append(body.items());
    const std::size_t at = items.offset_of(items.items().argument(name));
    TapeBuilder(items).mark_known(at, /*accepts_blocks=*/true);
    if (has_block_syntax) TapeBuilder(items).mark_may_be_blocks(at);
    body.replace_items(items.items());
  }

  /// Reads the steps that lead to a nested block, if there are such steps.
  BlockRef block_at(const BodyStore& body, StepScanner& rest, const AttributeBlocks& at) const {
    const bool is_only_name =
        text::is_identifier(rest.rest()) ||
        (rest.rest().starts_with('.') && text::is_identifier(rest.rest().substr(1)));
    const NamedBlocks named = take_block(body.items(), rest);
    if (named.has_index && (!rest.at_end() || is_whole_block())) return named.selected;
    if (!named.first || (is_only_name && !is_whole_block())) return {};
    const std::string_view type = named.first.type();
    const StepMeaning meaning = resolve_step(body.row(), type, body.items());
    if (!named.has_index) {
      if (meaning.value || meaning.generator) return {};
      const bool is_inside = text::identifier_length(rest.rest()) != 0;
      // An object for `backend` might be meant as the body, or as the label and the body.
      const bool lacks_label = is_only_name && named.first.label_count() != 0;
      const bool fits = lacks_label ? value_.is_absent() : is_whole_block();
      if (named.selected && (rest.at_end() ? fits : is_inside)) return named.selected;
    }
    fail_without_index(path_, type, meaning, at[type]);
  }

  /// Returns whether the new value can replace or remove a block.
  [[nodiscard]] bool is_whole_block() const {
    return value_.is_absent() || node_of(Value(value_)).is_object();
  }

  /// @param at the position of `nested`
  void set_in_block(BodyStore& body, BlockRef nested, const StepScanner& rest,
                    const AttributeBlocks& at) const {
    if (rest.at_end() && value_.is_absent()) return remove_block(body, nested, at);
    Tape tape;
    TapeBuilder(tape).open_like(nested);
    if (rest.at_end()) {
      BodyStore single(body.row());
      const Value object(value_);
      single.add_blocks(nested.type(), LabelTexts(nested), object, nested.where());
      Tape commented;
      DataForBlocks(object).append_with_old_comments(
          commented, nested, single.items().blocks().front(), node_of(object));
      tape.append(commented.items().blocks().front().items());
    } else {
      BodyStore inner = BodyStore::copy_of(nested).with_moving_comments();
      if (const auto name = set(inner, rest, at)) inner.set(*name, value_);
      tape.append(inner.items());
    }
    TapeBuilder(tape).close_block(0);
    splice(body, body.items().before(nested), tape.items(), body.items().after(nested));
  }

  /// Leaves what removing an element leaves of a list: a list, which may be empty.
  static void remove_block(BodyStore& body, BlockRef removed, const AttributeBlocks& at) {
    const std::string_view type = provided_type(removed);
    bool has_others = is_dynamic_block(removed) && body.items().argument(type);
    for (const BlockRef block : body.items().blocks())
      has_others = has_others || (block != removed && provided_type(block) == type);
    Tape kept;
    for (const ItemRef item : body.items()) {
      const std::size_t start = kept.size();
      if (item != removed) {
        kept.append(item);
        if (is_block_of(item, type) && removed.row() == grammar::provider_nested_block &&
            at.empty())
          TapeBuilder(kept).set_in_array(start, true);
      } else if (!has_others && at.is_attribute_today() && !removed.is_known()) {
        // Without the empty list, the provider would keep the last rule.
        BodyStore empty(body.row());
        empty.set(type, List<>());
        kept.append(empty.items());
      }
    }
    body.replace_items(kept.items());
  }

  /// Returns whether `rest` names a part of `value`, and then appends its steps.
  static bool match(const ValueReader& value, StepScanner rest, std::vector<PathStep>& steps) {
    if (rest.at_end()) return true;
    std::size_t index = 0;
    if (rest.take_index(index)) {
      if (!value.is_list() || index >= value.size()) return false;
      steps.push_back({.index = index, .is_index = true});
      return match(value[index], rest, steps);
    }
    const std::size_t depth = steps.size();
    if (!value.is_object()) return false;
    const NodeRange<MemberRef> all = node_of(value).members();
    // A step such as `.Name` can match only the key `Name`. One in brackets must be tried on each
    // key.
    const TextStep next = StepScanner(rest).next();
    for (const auto [key, member] :
         next.is_identifier ? node_of(value).members_from(next.text) : all) {
      if (StepScanner inner = rest; inner.take_name(key.text())) {
        steps.push_back({std::string(key.text())});
        if (node_of(find_member(value, key.text()).key) != key) {
          steps.back() = {.is_position = true};
          for (auto each = all.begin(); (*each).key != key; ++each) ++steps.back().index;
        }
        if (match({member, place_of(value)}, inner, steps)) return true;
        steps.resize(depth);
      }
    }
    return false;
  }

  /// Returns whether the steps lead through an object that is a nested block with a comment.
  static bool passes_comment(ValueReader value, const std::vector<PathStep>& steps) {
    for (const PathStep& step : steps)
      if (step.name == comment_property || step.may_be_index) return false;
    std::size_t last = 1;
    for (ValueReader at = value; !if_literal(at)[comment_property].exists(); ++last) {
      if (last + 1 == steps.size()) return false;
      at = inside(at, steps[last]);
    }
    if (!text::is_identifier(steps[last].name)) return false;
    for (std::size_t i = 1; i <= last; value = inside(value, steps[i++])) {
      // `edit_blocks` would rearrange these, and so change the paths of other values.
      if (steps[i].is_position || if_literal(value)["dynamic"].exists() ||
          if_literal(value)[0].is_list() ||
          likeness_of(node_of(value)) == BlockLikeness::impossible)
        return false;
    }
    return true;
  }

  static ValueReader inside(const ValueReader& value, const PathStep& step) {
    return step.is_index ? if_literal(value)[step.index] : if_literal(value)[step.name];
  }

  /// @param argument what the first step names, or null if it is not set
  void set_in_argument(BodyStore& body, ArgumentRef argument,
                       const std::vector<PathStep>& steps) const {
    const std::string& name = steps.front().name;
    if (steps.size() == 1) return body.set(name, value_);
    if (!argument && value_.is_absent()) return;
    const Items all = body.items();
    if (!argument ||
        (all.find(name) == argument && !all.after(argument).find(name) && !all.block("dynamic")))
      return set_in_only_argument(body, steps);
    // Other items of that name must stay as they are.
    Items after = all;
    const CommentedItem own = take_through(after, argument);
    BodyStore alone = body.with_items(own.items);
    set_in_only_argument(alone, steps);
    splice(body, all.before(own.items.front()), alone.items(), after);
  }

  void set_in_only_argument(BodyStore& body, const std::vector<PathStep>& steps) const {
    const std::string& name = steps.front().name;
    const ValueReader before = body.view().argument(name);
    if (!passes_comment(before, steps) || body.static_blocks(name).empty() ||
        (body.node() && is_built_in_resource(body.node())))
      return set_in_value(body, steps);
    const std::vector<PathStep> inner(steps.begin() + (steps[1].is_index ? 2 : 1), steps.end());
    std::size_t index = 0;
    edit_nested(body, name, [&](Body& block) {
      BodyStore& store = store_of(block);
      if (index++ == steps[1].index)
        set_in_argument(store, store.items().argument(inner.front().name), inner);
    });
  }

  /// `BodyStore::set` would search for the item of each comment, and could take an equal neighbor.
  /// The steps say which item has changed, so this places the comments itself.
  void set_in_value(BodyStore& body, const std::vector<PathStep>& steps) const {
    const std::string& name = steps.front().name;
    const MemberSetter setter(path_, steps, value_);
    const ValueReader before = body.view().argument(name);
    const Value changed = setter.apply(before, 1);
    const Items all = body.items();
    const ArgumentRef argument = all.argument(name);
    if (!argument) return body.set(name, changed);
    Items after = all;
    const CommentedItem old = take_through(after, argument);
    if (old.items.comments().empty()) return body.set(name, changed);

    BodyStore alone = body.with_items(all.from(argument).before(all.after(argument).front()));
    alone.set(name, changed);
    Items stored = alone.items();
    const CommentedItem now = take_item(stored);
    const ValueRef selected = node_of(setter.selected_in(before));
    const ValueRef replaced = value_.is_absent() ? ValueRef() : selected;
    const ValueRef removed = value_.is_absent() ? selected : ValueRef();
    Tape commented;
    append_with_older(commented, now,
                      comments_of(old).kept_in(argument.value(), now.item.as_argument().value(),
                                               replaced, removed));
    splice(body, all.before(old.items.front()), commented.items(), after);
  }

  /// Removes the items up to `argument` and its comments from `items`, and returns the latter.
  static CommentedItem take_through(Items& items, ArgumentRef argument) noexcept {
    CommentedItem next = take_item(items);
    while (next.item != argument) next = take_item(items);
    return next;
  }

  static void splice(BodyStore& body, Items before, Items changed, Items after) {
    Tape tape;
    for (const Items items : {before, changed, after}) tape.append(items);
    body.replace_items(tape.items());
  }

  std::string_view path_;
  const ValueView& value_;
};

/// Returns the names in a path of `set_in` that a provider may define, joined with dots.
inline std::string provider_names_in(std::string_view path) {
  std::string names;
  while (!path.empty()) {
    const std::string_view name = path.substr(0, text::identifier_length(path));
    path.remove_prefix(name.empty() ? 1 : name.size());
    if (name.empty() || name == grammar::dynamic_block.name ||
        name == grammar::dynamic_content_block.name)
      continue;
    names.append(names.empty() ? "" : ".").append(name);
  }
  return names;
}

/// Does what `set_inside` does for an absent value, and records the names that lose their last
/// block.
inline std::optional<std::string> remove_inside(BodyStore& body, const std::string& path) {
  const std::string names = provider_names_in(path);
  const BodyStore before = body;
  const ValueView absent = std::nullopt;
  std::optional<std::string> name =
      PathSetter(path, absent).set(body, StepScanner(path), attributes_of(body.node()));
  if (name) return name;
  if (!names.empty() && count_unset(body.items(), names) > count_unset(before.items(), names))
    body.note_emptied(names);
  for (const BlockRef block : before.items().blocks())
    if (is_dynamic_block(block) && count_unset(body.items(), block.label(0)) != 0)
      body.note_emptied(block.label(0));
  return std::nullopt;
}

/// Records that the caller is about to remove the argument `name`, if it may stand for blocks.
inline void note_removal(BodyStore& body, const std::string& name) {
  const ValueRef value = text::is_identifier(name) ? body.find_value(name) : ValueRef();
  if (value && (value.is_compound() || (value.is_expression() && !value.is_template())))
    body.note_emptied(name, no_location, body.items().argument(name).looks_like_blocks());
}

TFPP_INLINE std::optional<std::string> set_inside(BodyStore& body, std::string_view path,
                                                  const ValueView& value) {
  // The path may be a part of the body.
  std::string own(path);
  // An ordinary argument takes constant time.
  bool is_ordinary = text::is_identifier(own) && !body.may_have_blocks(own);
  if (const ValueRef old = is_ordinary ? body.find_value(own) : ValueRef())
    is_ordinary = !old.is_list();
  if (!value.is_absent()) {
    if (is_ordinary) return own;
    return PathSetter(own, value).set(body, StepScanner(own), attributes_of(body.node()));
  }
  std::optional<std::string> name = is_ordinary ? own : remove_inside(body, own);
  if (name) note_removal(body, *name);
  if (!name || !body.may_have_blocks(*name)) return name;
  // The path means only the argument, whereas `set` would also remove a `dynamic` block.
  body.erase(*name);
  return std::nullopt;
}

}  // namespace tfpp::detail
