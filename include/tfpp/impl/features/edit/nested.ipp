// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/edit/nested.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/blocks_of_value.hpp>
#include <tfpp/impl/document/model/body_object.hpp>
#include <tfpp/impl/document/model/comment_functions.hpp>
#include <tfpp/impl/document/model/generated_content.hpp>
#include <tfpp/impl/document/model/item_paths.hpp>
#include <tfpp/impl/document/model/json_comments.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/features/edit/marked_keys.hpp>

#include <cstddef>
#include <string>
#include <vector>

namespace tfpp::detail {

/// Returns the blocks of `type` that the argument `item` of `block` represents.
inline std::vector<BlockView> blocks_in_argument(const BodyStore& block, ItemRef item,
                                                 std::string_view type) {
  if (!item.as_argument() || item.name() != type) return {};
  const Items rest = block.items().from(item);
  return BodyStore(block.row())
      .with_items(rest.before(rest.after(item).front()))
      .static_blocks(type);
}

/// Returns whether `item` is an argument that may supply blocks of `type` in another way than as
/// plain objects, as `ingress = var.rules` does.
inline bool may_hide_blocks(const BodyStore& block, ItemRef item, std::string_view type) {
  const ArgumentRef argument = item.as_argument();
  if (!argument || argument.name() != type || !allows_unlisted_blocks(block.row()) ||
      grammar::find_argument(block.row(), type) != nullptr)
    return false;
  for (const ValueRef part : argument.value().elements_or_self()) {
    const ValueReader value(part, place_of(block.node(), argument));
    if (value.is_expr() ? !value.as_expr().view().is_template
                        : part.is_object() && argument.value().is_list())
      return true;
  }
  return false;
}

/// Copies the items of a block, and lets a function replace the bodies of one type of nested block.
class BodyReplacer {
 public:
  /// Gets a copy of a body, and the name of its iterator if it has one. Returns its replacement, or
  /// null.
  using Replace = FunctionRef<const Body*(const Body&, std::string_view)>;

  BodyReplacer(const BodyStore& block, std::string_view type, Replace replace) : replace_(replace) {
    for (Items rest = block.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      const ItemRef item = next.item;
      if (is_block_of(item, type)) {
        copy_block(block.row(), block.node(), item.as_block());
      } else if (is_generator_of(item, type)) {
        copy_generator(item.as_block());
      } else if (const auto bodies = blocks_in_argument(block, item, type); !bodies.empty()) {
        copy_argument(block, next, bodies);
      } else if (may_hide_blocks(block, item, type)) {
        fail({block.describe(), ": cannot edit the blocks of ", type,
              ", because it is an argument whose value is an expression or plain data; change it "
              "with set or set_in"});
      } else {
        tape_.append(next.items);
      }
    }
  }

  [[nodiscard]] Items items() const noexcept { return tape_.items(); }

 private:
  /// Emits a body as the value of an argument, or as an element of that value.
  struct BodyValue {
    BodyObject body;
    bool in_list;
    friend void emit_value(ValueSink& sink, const BodyValue& value) {
      value.body.send(sink, {}, value.in_list);
    }
  };

  void copy_block(const grammar::BlockType& parent, BlockRef head, BlockRef nested) {
    const bool iterates = head && parent == grammar::dynamic_block;
    const Body* const body =
        replace_(BlockView(nested).copy<Body>(), iterates ? iterator_of(head) : "");
    if (body == nullptr) return tape_.append(nested);
    BodyStore single(parent);
    single.add_block(nested.type_node().as_key(), LabelTexts(nested), *body, nested.where());
    const std::size_t at = tape_.size();
    tape_.append(single.items());
    builder_.copy_flags(at, nested);
  }

  void copy_generator(BlockRef generator) {
    const std::size_t at = builder_.open_like(generator);
    for (const ItemRef item : generator.items()) {
      if (is_block_of(item, grammar::dynamic_content_block.name)) {
        copy_block(generator.row(), generator, item.as_block());
      } else {
        tape_.append(item);
      }
    }
    builder_.close_block(at);
  }

  using Meaning = BodyObject::Meaning;

  /// The comments of an argument that stands for blocks.
  struct SplitComments {
    /// Those that belong to the bodies, and the others.
    ValueComments inner{};
    ValueComments outer{};
  };

  static SplitComments split_comments(const CommentedItem& commented, bool is_attribute) {
    const ValueRef root = commented.item.as_argument().value();
    SplitComments out;
    if (commented.items.comments().empty()) return out;
    auto object = root.elements_or_self().begin();
    for_each_comment(commented, [&](CommentRef comment, const CommentSlot& slot) {
      while (slot.item != root && !(*object).contains(slot.item)) ++object;
      const bool is_inner =
          slot.item != root &&
          (slot.item != *object || (is_attribute && slot.place == CommentPlace::above));
      ValueComments& comments = is_inner ? out.inner : out.outer;
      comments.add(root, slot.item, slot.place, comment.own_text(), comment.origin());
      comments.finish_last();
    });
    return out;
  }

  /// Returns copies of `views`, or if they have comments, bodies that have these too.
  static std::vector<Body> bodies_of(ArgumentRef argument, const std::vector<BlockView>& views,
                                     const ValueComments& comments, const grammar::BlockType& row) {
    std::vector<Body> bodies;
    if (comments.empty()) {
      for (const BlockView& view : views) bodies.push_back(view.copy<Body>());
      return bodies;
    }
    Tape items;
    append_commented(items, argument, comments);
    Tape blocks;
    BlocksOfValue(blocks, no_location, JsonComments::attach)
        .append(row, {items.items(), items.items().arguments().front()});
    for (const BlockRef block : blocks.items().blocks())
      bodies.push_back(BlockView(block).copy<Body>());
    return bodies;
  }

  /// The caller says that the objects are blocks, which hold the comments of their items. That
  /// loses only to a call of `set`, and to comments that stand outside the objects already.
  static Meaning meaning_of(ArgumentRef argument, const SplitComments& comments) {
    for (const ValueRef object : argument.value().elements_or_self()) {
      const ValueRef comment = object.member(comment_property);
      if (comment && (comment.is_verbatim() || comment.is_list())) return Meaning::block;
    }
    if (is_open_to_blocks(argument) && comments.inner.empty()) return Meaning::block;
    return Meaning::unknown;
  }

  /// Returns whether `argument` is a list in which each object must keep all its members. A marked
  /// list was an argument in native syntax, so it can stand for blocks only as such an attribute.
  static bool has_complete_objects(ArgumentRef argument) noexcept {
    return argument.looks_like_blocks() ||
           (argument.value().is_list() && is_marked(argument.value()));
  }

  /// The lists of objects inside such an attribute are such attributes too.
  static void mark_inner_attributes(BodyStore& body) {
    Tape items;
    items.append(body.items());
    for (const ArgumentRef member : items.items().arguments()) {
      if (member.value().is_list() && is_body_value(member.value()))
        TapeBuilder(items).mark_known(items.offset_of(member), /*accepts_blocks=*/true);
    }
    body.replace_items(items.items());
  }

  /// A value does not record what is a block. Returns false where the writer would need to know.
  static bool fits_in_value(Items items, const AttributeBlocks& at) {
    for (const BlockRef nested : items.blocks())
      if (!at.block(nested.type()).empty()) return false;
    for (const ArgumentRef argument : items.arguments()) {
      if (at[argument.name()].is_implied() && !argument.is_from_data() &&
          !argument.looks_like_blocks() &&
          likeness_of(argument.value()) != BlockLikeness::impossible)
        return false;
    }
    return true;
  }

  void copy_argument(const BodyStore& parent, const CommentedItem& commented,
                     const std::vector<BlockView>& views) {
    const ArgumentRef argument = commented.item.as_argument();
    const AttributeBlocks at = attributes_of(parent.node())[argument.name()];
    const SplitComments comments =
        split_comments(commented, at.is_attribute() || has_complete_objects(argument));
    std::vector<Body> bodies = bodies_of(argument, views, comments.inner, parent.row());
    if (has_complete_objects(argument))
      for (Body& body : bodies) mark_inner_attributes(store_of(body));
    std::vector<const Body*> replacements;
    bool has_changed = false;
    bool needs_blocks = false;
    for (const Body& original : bodies) {
      const Body* const body = replace_(original, "");
      // An unchanged object stays as it is, unless it has to get its comments back.
      replacements.push_back(body == nullptr && !comments.inner.empty() ? &original : body);
      if (body == nullptr) continue;
      has_changed = true;
      needs_blocks = needs_blocks || !fits_in_value(store_of(*body).items(), at);
    }
    if (!has_changed) return tape_.append(commented.items);
    if (!needs_blocks) {
      const bool is_data =
          at.is_attribute() || argument.looks_like_blocks() || is_marked(argument.value());
      const Meaning meaning = is_data ? Meaning::data : meaning_of(argument, comments);
      return copy_value(argument, comments.outer, replacements, meaning);
    }
    BodyStore blocks(parent.row());
    Tape outer;
    append_commented(outer, argument, comments.outer);
    for (const CommentRef comment : outer.items().comments()) blocks.comment_at_end(comment.text());
    for (std::size_t i = 0; i < bodies.size(); ++i)
      blocks.add_block(at.name(), {}, replacements[i] != nullptr ? *replacements[i] : bodies[i],
                       no_location);
    tape_.append(blocks.items());
  }

  /// @param kept the comments of `argument` that no body has
  void copy_value(ArgumentRef argument, const ValueComments& kept,
                  const std::vector<const Body*>& replacements, Meaning meaning) {
    const std::size_t start = builder_.argument_like(argument);
    // The new value has no mark.
    if (is_marked(argument.value())) builder_.mark_known(start, /*accepts_blocks=*/true);
    const std::size_t root = tape_.size();
    ValueComments comments;
    const bool is_list = argument.value().is_list();
    const std::size_t at = is_list ? builder_.open_list() : 0;
    const CommentCode* const code = meaning == Meaning::block ? nullptr : &comment_code();
    auto replacement = replacements.begin();
    for (const ValueRef object : argument.value().elements_or_self()) {
      if (const BodyStore* const body = *replacement++) {
        const ValueRef model = has_complete_objects(argument) ? object : ValueRef();
        const Value value(BodyValue{{body->items(), code, meaning, model}, is_list});
        comments.append_part(comments_in(comments_of(value)), tape_.size() - root, 0);
        tape_.append(node_of(value));
      } else {
        tape_.append(object);
      }
    }
    if (is_list) builder_.close_value(at);
    comments.add_missing(kept.kept_in(argument.value(), tape_.cursor<ValueRef>(root)));
    attach_comments(tape_, start, comments);
  }

  Replace replace_;
  Tape tape_{};
  TapeBuilder builder_{tape_};
};

/// Edits copies of the nested bodies, and puts them into `block` as it is by then, because `edit`
/// may change it too. New bodies come last, so the others keep their numbers.
inline void edit_copies(BodyStore& block, const std::string& type, BodyEdit edit) {
  const auto is_same = [](const Body& a, const Body& b) {
    return store_of(a).items().is_copy_of(store_of(b).items());
  };
  std::vector<Body> before;
  std::vector<std::string> iterators;
  const BodyReplacer originals(block, type, [&](const Body& body, std::string_view iterator) {
    iterators.emplace_back(iterator);
    before.push_back(body);
    return nullptr;
  });
  std::vector<Body> after = before;
  std::size_t pending = 0;
  for (std::size_t i = 0; i < after.size(); ++i) {
    const OpenIterator open(iterators[i]);
    edit(after[i]);
    block.take_notes(type, after[i]);
    if (is_same(before[i], after[i])) continue;
    open.check_added(block, store_of(before[i]).items(), store_of(after[i]).items());
    ++pending;
  }
  if (pending == 0) return;
  std::size_t next = 0;
  const BodyReplacer edited(block, type, [&](const Body& body, std::string_view) -> const Body* {
    const std::size_t i = next++;
    if (i >= after.size() || is_same(before[i], after[i]) || !is_same(before[i], body))
      return nullptr;
    --pending;
    return &after[i];
  });
  if (pending != 0) {
    fail({block.describe(), ": a nested block \"", type,
          "\" was changed or erased while a callback was editing it, so one of the two changes "
          "would be lost; make the other change after edit_blocks has returned"});
  }
  block.replace_items(edited.items());
}

TFPP_INLINE void reject_nested(const BodyStore& block, std::string_view type,
                               std::string_view action) {
  const ArgumentRef argument = block.items().argument(type);
  if (argument && !block.items().after(argument).argument(type)) return;
  if (!block.items().block(type) && !resolve_step(block.row(), type, block.items()).generator)
    return;
  fail({"cannot ", action, ": ", type, " is a nested block; change it with edit_blocks(\"", type,
        "\", [](Body& body) { ... })"});
}

TFPP_INLINE void erase_nested(BodyStore& block, std::string_view type) {
  const ArgumentRef argument = block.items().argument(type);
  const bool with_argument =
      !blocks_in_argument(block, argument, type).empty() || may_hide_blocks(block, argument, type);
  const bool is_attribute = argument && argument.looks_like_blocks();
  const std::string own(type);
  block.erase_blocks_named(own, with_argument);
  if (with_argument) block.note_emptied(own, no_location, is_attribute);
}

TFPP_INLINE void edit_nested(BodyStore& block, std::string_view type, BodyEdit edit) {
  reject_path(block.row(), block.items(), type);
  block.change_or_restore([&] { edit_copies(block, std::string(type), edit); });
}

}  // namespace tfpp::detail
