// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/document/expr/for_variables.hpp>
#include <tfpp/impl/document/model/body_blocks.hpp>
#include <tfpp/impl/document/model/body_store.hpp>
#include <tfpp/impl/document/model/data_for_blocks.hpp>
#include <tfpp/impl/document/model/item_paths.hpp>
#include <tfpp/impl/document/tape/loaded_file.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>

#include <cstddef>

namespace tfpp::detail {

TFPP_INLINE BodyStore::BodyStore(const BodyStore& other) : storage_(other.storage()) {}

// A chain on a temporary calls these two after each setter. Inlining them slows down the compiler.
// NOLINTNEXTLINE(modernize-use-equals-default): g++ then warns about the attribute.
TFPP_NOINLINE TFPP_INLINE BodyStore::~BodyStore() {}
TFPP_NOINLINE TFPP_INLINE BodyStore::BodyStore(BodyStore&& other) noexcept
    : alive_(static_cast<Addable&&>(other.alive_)),
      storage_(static_cast<BodyStorage&&>(other.storage_)),
      added_as_(static_cast<Opaque&&>(other.added_as_)) {
  other.storage_.mark_moved_from();
}

TFPP_INLINE BodyStore& BodyStore::operator=(BodyStore other) noexcept {
  swap(other);
  return *this;
}

TFPP_INLINE void BodyStore::swap(BodyStore& other) noexcept {
  swap_values(alive_, other.alive_);
  storage_.swap(other.storage_);
  swap_values(added_as_, other.added_as_);
}

/// The nested block that a plain body was added as.
struct AddedAs {
  std::string type{};
  std::source_location where{};
};

TFPP_INLINE void note_added(BodyStore& body, const Addition& addition) {
  const bool is_block = body.is_block();
  if (body.alive_.note_added() && !is_block)
    body.added_as_.ensure<AddedAs>() = {std::string(addition.type), addition.where};
}

TFPP_NOINLINE TFPP_COLD TFPP_INLINE void BodyStore::fail_change() const {
  if (is_block()) {
    fail({describe(), " (", to_text(where()),
          "): this block has already been added, so the change would be lost; make the change "
          "before you add the block, or call document.edit<Block>(address, [](Block& block) "
          "{...}); for a second block, make a copy with `auto copy = block;`, change it and add "
          "it"});
  }
  const AddedAs& block = *added_as_.get<AddedAs>();
  fail({"the body of ", block.type, " (", to_text(block.where),
        "): this body has already been added, so the change would be lost; make the change before "
        "you add the body, or call edit_blocks on its owner; for a second block, make a copy with "
        "`Body copy = body;`, change it and pass it on"});
}

TFPP_INLINE BodyStore::BodyStore(const grammar::BlockType& row, const Name& type, Labels labels,
                                 const std::source_location& where)
    : storage_(row) {
  try {
    if (!labels.empty() || !row.labels.empty()) check_labels(row, type.view(), labels);
    storage().start_block(Access::key(type), labels, where);
  } catch (const Error& error) {
    fail_head(type.view(), labels, where, error);
  }
}

TFPP_INLINE BodyStore BodyStore::copy_of(const grammar::BlockType& row, BlockRef head,
                                         Items items) {
  BodyStore copy(row);
  if (head) copy.storage().start_block(head);
  copy.storage().append(items);
  copy.storage().note_depth(depth_of(items));
  copy.storage().require_validation();
  return copy;
}

TFPP_INLINE BodyStore BodyStore::with_items(Items items) const {
  BodyStore copy = copy_of(row(), node(), items);
  copy.storage().note_comments(storage().comment_code());
  return copy;
}

TFPP_INLINE void BodyStore::take_comments(const Name& name, const StoredValue& value) {
  place_comments(storage(), name, value);
}

TFPP_INLINE std::string BodyStore::describe() const { return describe_body(storage()); }

TFPP_INLINE std::string_view BodyStore::referred_label(int index) const {
  if (!is_block()) throw Error("cannot refer to a moved-from block");
  return node().label(static_cast<std::size_t>(index));
}

TFPP_INLINE std::string_view BodyStore::label(int index) const noexcept {
  return is_block() ? tape().lasting_head().label(static_cast<std::size_t>(index))
                    : std::string_view();
}

TFPP_INLINE std::source_location BodyStore::where() const noexcept {
  return is_block() ? node().where() : std::source_location();
}

TFPP_INLINE ValueRef BodyStore::find_value(const Name& name) const {
  const ArgumentRef argument = storage().argument(Access::key(name));
  return argument ? argument.value() : ValueRef();
}

TFPP_INLINE bool BodyStore::has(std::string_view name) const {
  return has_item(row(), name, items());
}

TFPP_INLINE void BodyStore::set(const Name& name, const ValueView& value,
                                std::source_location where) {
  set_argument(storage(), name, value, where);
}

/// Moves the static and `dynamic` blocks called `type` from `body` to the result.
inline Tape take_blocks(BodyStore& body, std::string_view type) {
  Tape kept;
  Tape taken;
  if (!body.may_have_blocks(type)) return taken;
  for (const ItemRef item : body.items())
    (is_block_of(item, type) || is_generator_of(item, type) ? taken : kept).append(item);
  if (!taken.empty()) body.replace_items(kept.items());
  return taken;
}

/// Returns whether a `dynamic` block would take the place of an empty list `type` unnoticed.
/// Writing reports one that the program has built over nothing; see `add_generator`.
inline bool generates(const BodyStorage& body, std::string_view type) noexcept {
  for (BlockRef block = body.first_block(); block; block = block.next_block())
    if (is_generator_of(block, type) && !(block.is_built() && generates_nothing(block)))
      return true;
  return false;
}

/// Implements `set_item` for a body that has nested blocks.
TFPP_NOINLINE inline void set_among_blocks(BodyStore& body, BodyStorage& storage, const Name& name,
                                           const ValueView& value, std::source_location where) {
  if (value.is_absent() &&
      (storage.generates_blocks() || storage.index().may_be_block(Access::key(name)))) {
    // The name may be a part of what is erased.
    const std::string type(name.view());
    body.erase(type);
    take_blocks(body, type);
    return;
  }
  if (!storage.generates_blocks() || value.as_text() != nullptr || value.as_expr() != nullptr ||
      value.as_natural() != nullptr || value.as_boolean() != nullptr ||
      !generates(storage, name.view()))
    return set_argument(storage, name, value, where);
  // A range may be readable only once.
  Value copy(nullptr);
  try {
    copy = Value(value);
    if (node_of(copy).is_list() && node_of(copy).empty())
      fail(
          {"a dynamic block would still generate these blocks, although the list is empty; to "
           "remove it, call erase_blocks(\"",
           name.view(), "\") first; to keep it, set the list before you add that block"});
  } catch (...) {
    undo(storage, storage.tape().size(), name.view());
  }
  set_argument(storage, name, copy, where);
}

TFPP_INLINE void BodyStore::set_item(const Name& name, const ValueView& value,
                                     std::source_location where) {
  if (storage().first_block()) return set_among_blocks(*this, storage_, name, value, where);
  set_argument(storage_, name, value, where);
}

TFPP_INLINE void BodyStore::set_once(std::initializer_list<MemberView> arguments) {
  set_arguments(storage(), arguments);
}

/// Returns whether the argument or block `name` tells Terraform how to treat a block of this `row`.
inline bool is_meta_argument(const grammar::BlockType& row, std::string_view name) {
  using namespace grammar;
  if (find_block(row, name) != nullptr || is_reserved(row, name)) return true;
  if (row != unplaced_body) {
    if (find_argument(row, name) == nullptr) return false;
    if (row.content != grammar::Content::closed || row == dynamic_block) return true;
    if (row == file_provisioner_block) return is_meta_argument(provisioner_block, name);
  }
  // A standalone body may become any block, and a closed row lists its ordinary arguments too.
  for (const BlockType* open :
       {&resource_block, &module_block, &provider_block, &provisioner_block, &key_provider_block})
    if (is_meta_argument(*open, name)) return true;
  return false;
}

TFPP_INLINE void BodyStore::set_data(const Name& name, ValueRef value) {
  set_from_data(storage(), name, value, no_location);
}

TFPP_INLINE void BodyStore::set_ordinary(const ValueView& members, std::source_location where) {
  if (members.is_absent()) return;
  Value object(nullptr);
  try {
    const bool sets_variables = row() == grammar::module_block;
    object = sets_variables ? Value(ForVariables<ValueView>{members, 1}) : Value(members);
    if (!node_of(object).is_object())
      fail({"set_arguments expects an object, but found ", name_of(object.kind())});
    for (const MemberRef member : node_of(object).members()) {
      if (!member.key.is_text()) fail_name_is_expression();
      check_as_argument(member);
      if (!is_meta_argument(row(), member.key.text())) continue;
      fail({"\"", member.key.text(), "\" is a meta-argument, which set_arguments does not set",
            row() == grammar::unplaced_body
                ? "; a Body may become any block, so pass the object to block(type, object) if it "
                  "is for a provider's nested block"
                : ""});
    }
  } catch (...) {
    undo(storage(), tape().size(), {});
  }
  change_or_restore([&] {
    for (const auto [key, value] : node_of(object).members())
      DataForBlocks(object).set_in(storage(), Name(key.text()), value, where);
  });
}

TFPP_INLINE void BodyStore::erase(const Name& name) {
  if (const ArgumentRef argument = storage().argument(Access::key(name))) storage().erase(argument);
}

TFPP_INLINE void BodyStore::erase_items(std::string_view name) {
  // The name may be a part of what is erased.
  const std::string type(name);
  const ValueRef value = text::is_identifier(type) ? find_value(type) : ValueRef();
  const bool is_scalar = value && !value.is_null() && !value.is_compound() &&
                         (!value.is_expression() || value.is_template());
  erase_blocks_named(type, /*with_argument=*/true);
  if (!is_scalar && text::is_identifier(type)) note_blocks(storage(), may_be_unset_note, type);
}

TFPP_INLINE void BodyStore::erase_blocks_named(std::string_view name, bool with_argument) {
  const std::string type(name);
  change_or_undo(storage(), {}, [&] { reject_path(row(), items(), type); });
  if (with_argument) erase(type);
  const Tape erased = take_blocks(*this, type);
  for (const BlockRef block : erased.items().blocks())
    if (!block.is_known()) note_emptied(provided_type(block));
}

TFPP_INLINE void BodyStore::note_emptied(std::string_view path, const std::source_location& where,
                                         bool is_attribute) {
  TFPP_ATOMIC_STORE(emptied_finder, &find_emptied);
  const std::string own(path);
  note_blocks(storage(), emptied_note,
              is_known(where) ? joined({own, " ", text::printable(to_text(where))}) : own);
  if (is_attribute) note_blocks(storage(), attribute_note, own);
}

TFPP_INLINE void BodyStore::take_notes(std::string_view type, const BodyStore& edited) {
  pass_notes(storage(), type, edited.storage(), /*is_new=*/false);
}

TFPP_INLINE void BodyStore::add_to_list(const Name& name, std::initializer_list<ValueView> elements,
                                        void (*check)(std::string_view)) {
  extend_list(storage(), name, elements, check);
}

/// Inserts a comment, given as text or as a value, after the existing leading comments.
template <class Content>
void insert_comment(BodyStorage& body, Content content) {
  change_or_undo(body, {}, [&] {
    if (body.is_moved_from()) throw Error("cannot add a comment to a moved-from block");
    for (const ItemRef item : body.items()) {
      if (is_comment_on(item, Attachment::block)) continue;
      Tape comment;
      append_comment(comment, content);
      return body.splice(body.tape().offset_of(item), 0, comment);
    }
    append_comment(body.open_tape(), content);
    body.commit_comment();
  });
}

TFPP_INLINE void BodyStore::suspect_dotted_elements(const Name& name) {
  const ValueRef list = find_value(name);
  if (!list) return;
  Tape& tape = storage().open_tape();
  for (const ValueRef element : list.elements()) {
    if ((element.is_text() || element.is_expression()) && element.may_hold_text("."))
      TapeBuilder(tape).set_suspects(tape.offset_of(element), Suspect::text);
  }
}

TFPP_INLINE void BodyStore::comment(std::string_view text) { insert_comment(storage(), text); }

TFPP_INLINE void BodyStore::comment_value(const LiteralView& value) {
  insert_comment(storage(), node_of(raw(Literal(value))));
}

TFPP_INLINE void BodyStore::add_block(const Name& type, Labels labels, const BodyStore& body,
                                      const std::source_location& where) {
  if (&body == this) return add_block(type, labels, BodyStore(body), where);
  nest_body(storage(), type, labels, body.storage(), where);
}

TFPP_INLINE void BodyStore::add_block(const Name& type, Labels labels,
                                      std::initializer_list<MemberView> arguments,
                                      const std::source_location& where) {
  nest_arguments(storage(), type, labels, arguments, where);
}

TFPP_INLINE void BodyStore::add_blocks(const Name& type, Labels labels, const StoredValue& value,
                                       const std::source_location& where) {
  change_or_restore([&] { nest_objects(storage(), type, labels, value, node_of(value), where); });
  if (node_of(value).elements_or_self().empty()) note_emptied(type.view(), where);
}

TFPP_INLINE void BodyStore::add_blocks(const Name& type, Labels labels,
                                       const std::source_location& where,
                                       FunctionRef<void(BodySink)> list) {
  // `change_or_restore` keeps these items alive.
  const Items before = items();
  bool is_empty = true;
  change_or_restore([&] {
    list([&](const BodyStore& body) {
      is_empty = false;
      if (&body == this) return add_block(type, labels, with_items(before), where);
      add_block(type, labels, body, where);
    });
  });
  if (is_empty) note_emptied(type.view(), where);
}

TFPP_INLINE void BodyStore::add_block(const BodyStore& block) {
  if (&block == this) return add_block(BodyStore(block));
  nest_block(storage(), block.storage(), extend_argument);
}

TFPP_INLINE void BodyStore::add_generator(const BodyStore& generator) {
  if (!generator.is_block() || !generates_nothing(generator.node())) return add_block(generator);
  check_changeable();
  // The block would take the place of `ingress = []`, which alone deletes the deployed rules.
  if (items().argument(generator.label(0))) return;
  add_block(generator);
  note_emptied(generator.label(0), generator.where());
}

TFPP_INLINE void BodyStore::add_meta_block(const BodyStore& block) {
  nest_block(storage(), block.storage(), nullptr);
}

TFPP_INLINE void BodyStore::add_items(const BodyStore& body) {
  append_body(storage(), body.storage());
}

TFPP_INLINE void BodyStore::replace_items(Items others) {
  storage().assign(others);
  storage().note_depth(depth_of(others));
  storage().require_validation();
}

TFPP_INLINE void BodyStore::change_or_restore(FunctionRef<void()> change) {
  check_changeable();
  const TapeShare kept = tape().share();
  const grammar::BlockType& own_row = row();
  const BlockRef head = node();
  const Items before = items();
  const Opaque notes = storage().outside_notes();
  try {
    change();
  } catch (...) {
    if (head && is_block() && same_labels(head, node())) {
      replace_items(before);
    } else {
      *this = copy_of(own_row, head, before);
    }
    storage().restore_notes(head, notes);
    throw;
  }
}

TFPP_INLINE void BodyStore::edit_block(const Name& type, const std::source_location& where,
                                       FunctionRef<void(BodyStore&)> edit) {
  change_or_undo(storage(), type.view(), [&] {
    BodyStore body(nested_row(row(), type, {}));
    const BlockRef existing = storage().first_block(type.view());
    if (!existing) {
      edit(body);
      return add_block(type, {}, body, where);
    }
    const std::size_t at = tape().offset_of(existing);
    body.storage().append(existing.items());
    body.storage().note_depth(storage().depth());
    body.storage().note_comments(storage().comment_code());
    edit(body);
    const auto before = tape().cursor<BlockRef>(at);
    BodyStorage single(row());
    nest_body(single, type, {}, body.storage(), before.where());
    mark_loaded_like(single.open_tape(), 0, before);
    storage().splice(at, before.byte_size(), single.tape());
    storage().note_depth(single.depth());
    storage().note_comments(single.comment_code());
  });
}

}  // namespace tfpp::detail
