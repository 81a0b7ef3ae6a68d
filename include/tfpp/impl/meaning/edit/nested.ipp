// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/edit/nested.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/body_object.hpp>
#include <tfpp/impl/document/model/comment_functions.hpp>
#include <tfpp/impl/document/model/generated_content.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/view/walk.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the blocks of `type` that the argument `item` of `block` represents.
inline std::vector<BlockView> blocks_in_argument(const BodyStore& block, ItemRef item,
                                                 std::string_view type) {
  if (!item.as_argument() || item.name() != type) return {};
  const Items rest = block.items().from(item);
  return BodyStore(block.row()).with_items(rest.before(rest.after(item).front())).blocks(type);
}

/// Returns whether `item` is an argument that may supply blocks of `type` in another way than as
/// plain objects, as `ingress = var.rules` does.
inline bool may_hide_blocks(const BodyStore& block, ItemRef item, std::string_view type) {
  const ArgumentRef argument = item.as_argument();
  if (!argument || argument.name() != type || grammar::unlisted_block(block.row()) == nullptr ||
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

  void copy_argument(const BodyStore& parent, const CommentedItem& commented,
                     const std::vector<BlockView>& bodies) {
    const AttributeBlocks at = attributes_of(parent.node())[commented.item.name()];
    std::vector<const Body*> replacements;
    bool needs_blocks = false;
    for (const BlockView& view : bodies) {
      const BodyStore* const body = replacements.emplace_back(replace_(view.copy<Body>(), ""));
      for (const BlockRef nested : (body == nullptr ? Items() : body->items()).blocks())
        needs_blocks = needs_blocks || !at[nested.type()].empty();
    }
    if (!needs_blocks) return copy_value(commented, replacements, at.is_attribute());
    // In a value, the writer would not find the new block of an attribute that looks like one.
    BodyStore blocks(parent.row());
    for (const CommentRef comment : commented.items.comments())
      blocks.comment_at_end(comment.text());
    for (std::size_t i = 0; i < bodies.size(); ++i)
      blocks.add_block(at.name(), {},
                       replacements[i] != nullptr ? *replacements[i] : bodies[i].copy<Body>(),
                       no_location);
    tape_.append(blocks.items());
  }

  void copy_value(const CommentedItem& commented, const std::vector<const Body*>& replacements,
                  bool is_data) {
    const ArgumentRef argument = commented.item.as_argument();
    const std::size_t start = builder_.argument_like(argument);
    const std::size_t root = tape_.size();
    ValueComments comments;
    const bool is_list = argument.value().is_list();
    const std::size_t at = is_list ? builder_.open_list() : 0;
    auto replacement = replacements.begin();
    for (const ValueRef object : argument.value().elements_or_self()) {
      if (const BodyStore* const body = *replacement++) {
        // A loaded `"//"` shows that the object is a block, which holds the comments of its items.
        using enum BodyObject::Meaning;
        const ValueRef comment = object.member(comment_property);
        const auto meaning = is_data ? data : comment && comment.is_verbatim() ? block : unknown;
        const Value value(BodyValue{
            {body->items(), meaning == block ? nullptr : &comment_code(), meaning}, is_list});
        comments.append_part(comments_in(comments_of(value)), tape_.size() - root, 0);
        tape_.append(value.node());
      } else {
        tape_.append(object);
      }
    }
    if (is_list) builder_.close_value(at);
    comments.add_missing(comments_of(commented).moved_to(argument.value(), argument.value(),
                                                         tape_.cursor<ValueRef>(root)));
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
  for (const ItemRef item : block.items()) {
    if (!is_block_of(item, type) && !is_generator_of(item, type)) continue;
    fail({"cannot ", action, ": ", type, " is a nested block; change it with edit_blocks(\"", type,
          "\", [](Body& body) { ... })"});
  }
}

TFPP_INLINE void erase_nested(BodyStore& block, std::string_view type) {
  const ArgumentRef argument = block.items().argument(type);
  block.erase_items(type, !blocks_in_argument(block, argument, type).empty() ||
                              may_hide_blocks(block, argument, type));
}

TFPP_INLINE void edit_nested(BodyStore& block, std::string_view type, BodyEdit edit) {
  block.change_or_restore([&] { edit_copies(block, std::string(type), edit); });
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
