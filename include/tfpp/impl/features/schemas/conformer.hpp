// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/body_parts.hpp>
#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/blocks_of_value.hpp>
#include <tfpp/impl/document/model/body_object.hpp>
#include <tfpp/impl/document/model/comment_functions.hpp>
#include <tfpp/impl/document/model/emptied_blocks.hpp>
#include <tfpp/impl/document/model/json_comments.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/write/data_blocks.hpp>
#include <tfpp/impl/features/schemas/legacy_bodies.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

#include <cstddef>
#include <map>
#include <set>
#include <source_location>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Copies blocks to another tape, and converts between arguments and nested blocks as their schemas
/// require. See `conform`.
class Conformer {
 public:
  Conformer(const ModuleSchemas& schemas, Tape& tape)
      : schemas_(schemas), tape_(tape), builder_(tape) {}

  /// Appends the converted copy of a top-level block.
  void append(BlockRef block) { append_block({}, property_of(block), element_of(block)); }

  /// Appends a copy of a block that converts only what native syntax would reject, and only if the
  /// program has set it. Every other item keeps its form.
  void append_corrected(BlockRef block, SchemaItem parent = {}) {
    const SchemaItem schema =
        schemas_.of(parent, block.row(), block.type(), block.label(0), block.label(1));
    if (!parent) resource_ = schema;
    const AttributeBlocks outer = enter(block.row(), block.type(), block.label(0), block.label(1));
    const std::size_t at = builder_.open_like(block);
    judge_emptied(at, block, schema);
    const Properties properties = properties_of(element_of(block));
    Siblings siblings = siblings_among(block.row(), schema, properties);
    std::map<std::string_view, BlockRef> first_blocks;
    for (const Property& property : properties) {
      const SchemaItem item = provider_item(block.row(), schema, property.name);
      BlockRef& first = first_blocks[property.name];
      if (!first && property.item) first = property.item.as_block();
      if (item && needs_correction(property, item, first)) {
        append_property(block.row(), schema, property, siblings);
      } else if (const BlockRef nested = property.item.as_block()) {
        append_corrected(nested, schema);
      } else {
        tape_.append(property.commented);
      }
    }
    builder_.close_block(at);
    position_ = outer;
  }

 private:
  /// An item of a block, or a member of an object that represents a block.
  struct Property {
    Tag tag = Tag::argument;
    std::string_view name{};
    /// The item, or null for a member.
    ItemRef item{};
    /// The value, unless the item is a block or a comment.
    ValueRef value{};
    std::source_location where{};
    /// The node of `name`, for a block or a member.
    ValueRef word{};
    /// An argument of a block, with its comments.
    Items commented{};
  };
  using Properties = std::vector<Property>;

  /// What the conversion of one property needs to know about the others in its body.
  struct Siblings {
    /// By type, the blocks that the schema defines as attributes.
    std::map<std::string_view, Tape> attributes;
    /// See `types_with_dynamic`.
    std::set<std::string_view> generated;
  };

  // Reading either form.

  static Property property_of(ItemRef item) {
    if (const ArgumentRef argument = item.as_argument())
      return {Tag::argument, argument.name(), item, argument.value(), argument.where()};
    if (const BlockRef block = item.as_block())
      return {Tag::block, block.type(), item, {}, block.where(), block.type_node()};
    return {Tag::comment, {}, item};
  }

  static Properties properties_of(const BodyElement& body) {
    Properties out;
    if (const BlockRef block = body.at.as_block()) {
      for (Items rest = block.items(); !rest.empty();) {
        const CommentedItem next = take_item(rest);
        out.push_back(property_of(next.item));
        out.back().commented = next.items;
      }
    } else {
      add_members(out, body.at.as_value());
    }
    return out;
  }

  static void add_members(Properties& out, ValueRef body) {
    for (const ValueRef part : body.elements()) add_members(out, part);
    for (const auto [key, value] : body.members()) {
      const std::string_view name = key.text();
      out.push_back(
          {name == comment_property ? Tag::comment : Tag::argument, name, {}, value, {}, key});
    }
  }

  /// Returns whether all keys of an object, or of a list of objects, are plain strings.
  static bool has_plain_keys(ValueRef body) {
    for (const ValueRef part : body.elements())
      if (!has_plain_keys(part)) return false;
    for (const MemberRef member : body.members())
      if (!member.key.is_text() || text::has_template_markers(member.key.text())) return false;
    return true;
  }

  // Blocks.

  void append_block(SchemaItem parent, const Property& property, const BodyElement& body) {
    std::string texts[max_labels];
    std::string_view labels[max_labels];
    for (std::size_t i = 0; i < body.label_count; ++i)
      labels[i] = texts[i] = written_label(body, i);
    const SchemaItem schema = schemas_.of(parent, *body.row, property.name, labels[0], labels[1]);
    if (!parent) resource_ = schema;
    const AttributeBlocks outer = enter(*body.row, property.name, labels[0], labels[1]);
    const text::KeyText type =
        property.word ? property.word.as_key() : text::KeyText::from_text(property.name);
    const std::size_t at =
        builder_.open_block(*body.row, type, {labels, body.label_count}, property.where);
    if (const BlockRef block = body.at.as_block()) {
      builder_.copy_flags(at, block);
      judge_emptied(at, block, schema);
    }
    const ValueRef object = body.at.as_value();
    const std::size_t items = tape_.size();
    append_comments_on(object, CommentPlace::above, Attachment::block);
    append_comments_on(object, CommentPlace::opening, Attachment::opening_brace);
    append_items(*body.row, schema, properties_of(body));
    append_comments_on(object, CommentPlace::closing, Attachment::none);
    append_comments_on(object, CommentPlace::after, Attachment::closing_brace);
    if (object) JsonComments::attach(tape_, items);
    if (body.row == grammar::provider_nested_block && schema.is_block()) {
      builder_.mark_known_block(at);
      builder_.set_in_array(at, schema.max_items() != 1 && schema.nesting() != NestingMode::map);
    }
    builder_.close_block(at);
    position_ = outer;
  }

  /// Notes on the copy at `at` what the schema says about the names that `block` has left empty.
  void judge_emptied(std::size_t at, BlockRef block, SchemaItem schema) {
    for (const MemberRef note : block.notes()) {
      if (note.key.text() != emptied_note) continue;
      SchemaItem item = schema;
      for (std::string_view rest = path_in(note); item && !rest.empty();)
        item = item[take_name_of(rest)];
      if (!item) continue;
      const std::string_view key =
          item.is_attribute_as_blocks() ? attribute_note : may_be_unset_note;
      if (!has_note_on(block.notes(), key, path_in(note))) builder_.note(at, key, path_in(note));
    }
  }

  /// Moves `position_` into a block, and returns the earlier position.
  AttributeBlocks enter(const grammar::BlockType& row, std::string_view type,
                        std::string_view first_label, std::string_view second_label) {
    const AttributeBlocks outer = position_;
    if (!second_label.empty()) {
      position_ = attributes_of(row, type, first_label);
    } else if (row != grammar::dynamic_content_block) {
      position_ = outer.block(row == grammar::dynamic_block ? first_label : type);
    }
    return outer;
  }

  /// Returns whether the program has given `property` a form that native syntax does not allow.
  /// @param first the first nested block of that name
  bool needs_correction(const Property& property, SchemaItem item, BlockRef first) {
    if (const ArgumentRef argument = property.item.as_argument()) {
      if (argument.is_never_blocks() || !may_hold_objects(argument.value())) return false;
      // The writer itself turns incomplete objects into blocks where the built-in table has a row.
      return item.is_block() ||
             (item.is_attribute_as_blocks() && !position_[property.name].is_attribute());
    }
    return first && first.origin() != Origin::loaded && !item.is_block() &&
           !(item.is_attribute_as_blocks() && legacy_.contains(resource_)) &&
           !position_[property.name].is_attribute();
  }

  static Siblings siblings_among(const grammar::BlockType& row, SchemaItem schema,
                                 const Properties& properties) {
    return {blocks_for_attributes(row, schema, properties), types_with_dynamic(properties)};
  }

  void append_items(const grammar::BlockType& row, SchemaItem schema,
                    const Properties& properties) {
    Siblings siblings = siblings_among(row, schema, properties);
    for (const Property& property : properties) append_property(row, schema, property, siblings);
  }

  void append_property(const grammar::BlockType& row, SchemaItem schema, const Property& property,
                       Siblings& siblings) {
    if (property.tag == Tag::comment) return append_comment(property);
    const SchemaItem item = provider_item(row, schema, property.name);
    const bool is_generated =
        siblings.generated.contains(property.name) && item.is_attribute_as_blocks();
    if (property.tag == Tag::argument) {
      if (property.item)
        read_comments(property.value, comments_of({property.commented, property.item}));
      if (is_generated && join_generators(row, schema, property)) return;
      if (!append_as_blocks(row, schema, property)) append_argument(row, item, property);
      return;
    }
    const auto found = siblings.attributes.find(property.name);
    if (found == siblings.attributes.end()) {
      append_block(schema, property, element_of(property.item.as_block()));
    } else if (is_generated) {
      append_next_to_generators(schema, property);
    } else if (!found->second.empty()) {
      append_as_argument(row, item, property, std::exchange(found->second, Tape()));
    }
  }

  /// Returns the block types that a `dynamic` block generates, or whose blocks contain one.
  static std::set<std::string_view> types_with_dynamic(const Properties& properties) {
    std::set<std::string_view> out;
    for (const Property& property : properties) {
      const BlockRef block = property.item.as_block();
      if (!block) continue;
      if (block.row() == grammar::dynamic_block) out.insert(block.label(0));
      if (block.generates_blocks()) out.insert(property.name);
    }
    return out;
  }

  /// JSON cannot combine the value of an attribute with `dynamic` blocks, so it needs a `dynamic`
  /// block with one element. The writer makes that where the built-in table has the attribute.
  void append_next_to_generators(SchemaItem parent, const Property& block) {
    if (position_[block.name].is_attribute())
      return append_block(parent, block, element_of(block.item.as_block()));
    Body content;
    store_of(content).add_items(BodyStore::copy_of(block.item.as_block()));
    Dynamic dynamic(block.name, block.where);
    dynamic.for_each(List{1}, block.where).iterator("once").content(content, block.where);
    append_block(parent, property_of(store_of(dynamic).node()),
                 element_of(store_of(dynamic).node()));
  }

  /// Does so for each object of an argument. Returns false if it is no list of objects.
  bool join_generators(const grammar::BlockType& row, SchemaItem parent, const Property& argument) {
    const ValueRef value = argument.value;
    const bool is_empty = value.is_null() || (value.is_list() && value.empty());
    if (!argument.item || (!is_empty && likeness_of(value) == BlockLikeness::impossible))
      return false;
    Tape blocks;
    BlocksOfValue(blocks, argument.where, JsonComments::attach)
        .append(row, {argument.commented, argument.item});
    for (const ItemRef item : blocks.items()) {
      if (item.as_block()) {
        append_next_to_generators(parent, property_of(item));
      } else {
        tape_.append(item);
      }
    }
    return true;
  }

  /// Appends the blocks that an argument represents. Returns false if it represents no blocks.
  bool append_as_blocks(const grammar::BlockType& row, SchemaItem schema,
                        const Property& argument) {
    const SchemaItem item = provider_item(row, schema, argument.name);
    const grammar::BlockType* nested =
        item.is_block() ? &grammar::provider_nested_block : grammar::find_block(row, argument.name);
    if (nested == nullptr || !schema) return false;
    BodyElements bodies(*nested, item.nesting() == NestingMode::map ? 1 : nested->labels.size());
    if (!bodies.add({.kind = BodyPart::Kind::value, .at = argument.value})) return false;
    for (const BodyElement& body : bodies.elements())
      if (!has_plain_keys(body.at.as_value())) return false;
    const bool is_one = bodies.elements().size() == 1 && bodies.elements()[0].at == argument.value;
    const ValueRef list = is_one ? ValueRef() : argument.value;
    append_comments_on(list, CommentPlace::above, Attachment::none);
    append_comments_on(list, CommentPlace::opening, Attachment::none);
    for (const BodyElement& body : bodies.elements()) append_block(schema, argument, body);
    append_comments_on(list, CommentPlace::closing, Attachment::none);
    append_comments_on(list, CommentPlace::after, Attachment::none);
    return true;
  }

  void read_comments(ValueRef root, ValueComments comments) {
    root_ = root;
    comments_ = std::move(comments);
  }

  /// Appends the comments on a part of the current argument that becomes blocks, if it is not null.
  void append_comments_on(ValueRef part, CommentPlace place, Attachment attachment) {
    if (part) append_comments(tape_, root_, comments_, part, place, attachment);
  }

  void append_comment(const Property& comment) {
    if (comment.item) return tape_.append(comment.commented);
    append_json_comment(tape_, comment.value);
  }

  // Arguments.

  /// Collects, by type, the blocks that the schema defines as attributes.
  static std::map<std::string_view, Tape> blocks_for_attributes(const grammar::BlockType& row,
                                                                SchemaItem schema,
                                                                const Properties& properties) {
    std::map<std::string_view, Tape> out;
    for (const Property& property : properties) {
      if (property.tag != Tag::block) continue;
      if (const SchemaItem item = provider_item(row, schema, property.name);
          item && !item.is_block())
        out[property.name].append(property.item);
    }
    return out;
  }

  /// Copies a block to `out`. In a map, `"//"` would be a key, so the comments of a block that
  /// becomes a map go to the body being written instead.
  void move_comments_out(BlockRef block, SchemaItem item, Tape& out) {
    const std::size_t at = TapeBuilder(out).open_like(block);
    TapeBuilder(out).set_in_array(
        at, item.nesting() == NestingMode::list || item.nesting() == NestingMode::set);
    const bool is_map =
        item.items().empty() || (item.nesting() == NestingMode::map && block.label_count() == 0);
    for (const ItemRef each : block.items()) {
      if (const BlockRef nested = each.as_block()) {
        move_comments_out(nested, item[nested.type()], out);
      } else {
        (is_comment_on(each, Attachment::block) && is_map ? tape_ : out).append(each);
      }
    }
    TapeBuilder(out).close_block(at);
  }

  /// Appends blocks of one type as an argument.
  void append_as_argument(const grammar::BlockType& row, SchemaItem item, Property first,
                          const Tape& blocks) {
    const std::size_t start = tape_.size();
    Tape stripped;
    for (const BlockRef block : blocks.items().blocks()) move_comments_out(block, item, stripped);
    Value body = nullptr;
    try {
      body = Value(BodyObject{stripped.items(), &comment_code(), BodyObject::Meaning::data});
    } catch (const Error&) {
      // Blocks that repeat a key cannot become an object. Keep them, so that `check` reports them.
      tape_.truncate(start);
      tape_.append(blocks.items());
      return;
    }
    read_comments(node_of(body), comments_in(comments_of(body)));
    first.item = {};
    first.value = node_of(body).member(first.name);
    is_from_blocks_ = true;
    append_argument(row, item, first);
    is_from_blocks_ = false;
  }

  void append_argument(const grammar::BlockType& row, SchemaItem item, const Property& argument) {
    const std::size_t at =
        argument.item ? builder_.argument_like(argument.item.as_argument())
                      : builder_.argument(argument.name, grammar::reading_of(row, argument.name),
                                          &argument.where);
    if (!item || item.is_block()) {
      tape_.append(argument.value);
    } else {
      builder_.mark_known(at, item.is_attribute_as_blocks());
      if (item.is_attribute_as_blocks() && legacy_.contains(resource_))
        builder_.mark_may_be_blocks(at);
      append_value(argument.value, item.type(), item.is_nested_attribute());
    }
    attach_comments(
        tape_, at,
        comments_.moved_to(root_, argument.value, tape_.cursor<ArgumentRef>(at).value()));
  }

  /// @param is_nested whether the objects belong to a nested attribute, and so may be incomplete
  void append_value(ValueRef value, SchemaType type, bool is_nested) {
    using enum SchemaType::Kind;
    const bool is_sequence = type.kind() == list || type.kind() == set;
    if (is_sequence && (value.is_list() || (value.is_object() && type.element().kind() == object)))
      return append_list(value, type.element(), is_nested);
    // Labeled blocks arrive as a list with one object for each label.
    const bool has_members =
        value.is_object() || (is_from_blocks_ && type.kind() == map && may_be_blocks(value, 1));
    if (has_members && (type.kind() == object || type.kind() == map))
      return append_object(value, type, is_nested);
    tape_.append(value);
  }

  void append_list(ValueRef value, SchemaType element, bool is_nested) {
    const std::size_t at = builder_.open_list();
    for (const ValueRef each : value.elements_or_self()) append_value(each, element, is_nested);
    builder_.close_value(at);
  }

  void append_object(ValueRef value, SchemaType type, bool is_nested) {
    const std::size_t at = builder_.open_object();
    for (const ValueRef part : value.elements_or_self()) append_members(part, type, is_nested);
    if (!is_nested && has_plain_keys(value)) {
      for (const SchemaItem attribute : type.attributes()) {
        if (!attribute.is_required() || value.member(attribute.name())) continue;
        builder_.text(attribute.name());
        builder_.null();
      }
    }
    builder_.close_value(at);
  }

  void append_members(ValueRef object, SchemaType type, bool is_nested) {
    for (const auto [key, value] : object.members()) {
      tape_.append(key);
      if (const SchemaItem attribute = type[key.text()]) {
        append_value(value, attribute.type(), attribute.is_nested_attribute());
      } else {
        append_value(value, type.element(), is_nested);
      }
    }
  }

  const ModuleSchemas& schemas_;
  Tape& tape_;
  TapeBuilder builder_;
  /// The schema of the outermost block that has one.
  SchemaItem resource_{};
  /// The position of the current block in the table of attributes that look like blocks.
  AttributeBlocks position_{};
  LegacyBodies legacy_{};
  bool is_from_blocks_ = false;
  /// The value of the argument that is being converted, and its comments.
  ValueRef root_{};
  ValueComments comments_{};
};

}  // namespace tfpp::detail
