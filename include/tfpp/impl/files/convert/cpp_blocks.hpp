// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/files/convert/cpp_values.hpp>
#include <tfpp/impl/files/places/item_places.hpp>
#include <tfpp/type.hpp>
#include <tfpp/view/block_view.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail::cpp {

/// A block class whose constructor takes the labels.
struct UntypedClass {
  const grammar::BlockType* row;
  std::string_view name;
  /// The arguments and nested blocks that have a setter of the same name.
  std::string_view setters{};
};
inline constexpr UntypedClass untyped_classes[] = {
    {&grammar::resource_block, "Resource",
     "count for_each depends_on provider lifecycle provisioner connection"},
    {&grammar::data_block, "Data", "count for_each depends_on provider lifecycle"},
    {&grammar::ephemeral_block, "Ephemeral", "count for_each depends_on provider lifecycle"},
    {&grammar::variable_block, "Variable",
     "type default description sensitive nullable ephemeral validation"},
    {&grammar::output_block, "Output",
     "value description sensitive ephemeral depends_on precondition"},
    {&grammar::module_block, "Module", "source version count for_each depends_on"},
    {&grammar::provider_block, "Provider", "alias"},
    {&grammar::locals_block, "Locals"},
    {&grammar::terraform_block, "Terraform", "required_version"},
    {&grammar::check_block, "Check", "assert"},
    {&grammar::run_block, "Run", "assert"},
    {&grammar::dynamic_block, "Dynamic", "for_each iterator labels content"},
    {&grammar::resource_lifecycle_block, "Lifecycle",
     "create_before_destroy prevent_destroy ignore_changes precondition postcondition"},
    {&grammar::provisioner_block, "Provisioner", "connection"},
    {&grammar::connection_block, "Connection", "type host"},
};

/// Translates blocks to chains of calls.
class BlockTranslator : public ValueTranslator {
 public:
  using ValueTranslator::ValueTranslator;

  /// Returns an expression that builds a block with an untyped class.
  [[nodiscard]] std::string block(const char* at) const {
    const UntypedClass* own = class_of(at);
    const std::string head =
        own != nullptr
            ? called(own->name, labels_of(at))
            : called("Block", {literal(BlockView(at).type()), bracketed("{", labels_of(at), "}")});
    return with_items(head, at);
  }

  /// Returns the call that adds an item to `parent`, which is null for a file.
  [[nodiscard]] std::string item(const char* parent, const char* at) const {
    const Tag tag = read_node(at).tag;
    if (tag == Tag::block) return nested(parent, at);
    if (tag == Tag::argument) return argument(parent, at);
    if (is_value_comment(at))
      return called(".comment_value", {json(at + sizeof(Node), grammar::Reading::literal_data)});
    return called(".comment", {literal(text_of(at))});
  }

 private:
  static const UntypedClass* class_of(const char* block) {
    const grammar::BlockType* row = read_head(block).row;
    if (row->name == grammar::provisioner_block.name) row = &grammar::provisioner_block;
    const UntypedClass* found = std::ranges::find(untyped_classes, row, &UntypedClass::row);
    return found == std::end(untyped_classes) ? nullptr : found;
  }

  /// Returns the setter for an item of `parent`, or an empty string.
  static std::string setter_of(const char* parent, std::string_view name) {
    const UntypedClass* own = parent == nullptr ? nullptr : class_of(parent);
    return own != nullptr && grammar::has_word(own->setters, name)
               ? '.' + NameScope().claim(std::string(name))
               : "";
  }

  static Pieces labels_of(const char* block) {
    Pieces out;
    for (std::size_t i = 0; i < read_node(block).aux; ++i)
      out.push_back(literal(BlockView(block).label(i)));
    return out;
  }

  /// Returns `head` followed by the calls that add the items of `block`.
  [[nodiscard]] std::string with_items(const std::string& head, const char* block) const {
    ++depth_;
    const Pieces own = calls(block);
    --depth_;
    return depth_ > deepest_indented ? head + separated(own, "\n") : chained(head, own);
  }

  /// Returns the call that adds a nested block.
  [[nodiscard]] std::string adding(std::string_view setter, const Pieces& arguments) const {
    return depth_ > deepest_indented ? joined({setter, "(", separated(arguments, ", "), ")"})
                                     : called(setter, arguments);
  }

  [[nodiscard]] Pieces calls(const char* block) const {
    Pieces out;
    std::map<std::string_view, int> uses;
    for (const ArgumentView& each : BlockView(block).arguments()) ++uses[each.name];
    for (const char* at : items_of(block)) {
      const bool is_blocks = read_node(at).tag == Tag::argument && is_undecided(block, at) &&
                             (uses[text_of(at)] > 1 || repeats_key(value_of_argument(at)));
      if (!is_blocks) {
        out.push_back(item(block, at));
        continue;
      }
      const BlockExpansion blocks(block, at);
      for (const char* each : items_of(blocks.begin(), blocks.end()))
        out.push_back(nested(block, each));
    }
    return out;
  }

  /// Only blocks can repeat a key in JSON.
  static bool repeats_key(const char* value) {
    const ValueReader reader(value, {});
    std::set<std::string_view> names;
    for (const ValueReader element : reader)
      if (repeats_key(element.node())) return true;
    for (const ObjectMember& member : reader.members())
      if ((read_node(member.key.node()).tag == Tag::text && !names.insert(member.name).second) ||
          repeats_key(member.value.node()))
        return true;
    return false;
  }

  [[nodiscard]] std::string nested(const char* parent, const char* at) const {
    const std::string_view type = text_of(type_of_block(at));
    const grammar::BlockType& row = *read_head(at).row;
    const std::string setter = setter_of(parent, type);
    if (class_of(at) != nullptr)
      return adding(&row == &grammar::dynamic_block ? ".dynamic"
                    : setter.empty()                ? ".block"
                                                    : setter,
                    {block(at)});
    const BodyItems items = items_of(at);
    const auto has_role = [&](std::size_t i, grammar::Role role) {
      return read_node(items[i]).tag == Tag::argument &&
             grammar::role_of(row, text_of(items[i])) == role;
    };
    if (!setter.empty() && items.size() == 2 && has_role(0, grammar::Role::condition) &&
        has_role(1, grammar::Role::error_message))
      return called(setter, {value(value_of_argument(items[0]), row.rest),
                             value(value_of_argument(items[1]), row.rest)});
    const std::string body = with_items("Body()", at);
    if (&row == &grammar::dynamic_content_block) return adding(setter, {body});
    if (read_node(at).aux == 0) return adding(".block", {literal(type), body});
    return adding(".block", {literal(type), bracketed("{", labels_of(at), "}"), body});
  }

  [[nodiscard]] std::string argument(const char* parent, const char* at) const {
    const std::string_view name = text_of(at);
    const char* own = value_of_argument(at);
    const auto reading = static_cast<grammar::Reading>(read_node(at).aux & 0xFFU);
    if (parent != nullptr && !is_set_unchanged(*read_head(parent).row, name, own))
      return called(".set", {literal(name), called("raw", {json(own, reading)})});
    const std::string setter = setter_of(parent, name);
    const Pieces parameters = setter.empty() ? Pieces() : parameters_of(own, reading);
    return parameters.empty() ? called(".set", {literal(name), value(own, reading)})
                              : called(setter, parameters);
  }

  /// The builder rejects or corrects some likely mistakes that the loader accepts.
  static bool is_set_unchanged(const grammar::BlockType& row, std::string_view name,
                               const char* value) {
    try {
      BodyStore body(row);
      body.set(Name(name), Stored{value});
      return read_node(body.find_value(Name(name))).tag == read_node(value).tag;
    } catch (const Error&) {
      return false;
    }
  }

  /// Returns what a named setter takes for a value, or nothing if its C++ type does not fit.
  [[nodiscard]] Pieces parameters_of(const char* at, grammar::Reading reading) const {
    using enum grammar::Reading;
    const Tag tag = read_node(at).tag;
    switch (reading) {
      case literal_string:
      case literal_identifier:
      case version_constraint:
        return tag == Tag::text ? Pieces{literal(text_of(at))} : Pieces();
      case literal_bool:
        return tag == Tag::boolean ? Pieces{value(at, reading)} : Pieces();
      case type_expression:
        return type_of(text_of(at));
      case provider_reference: {
        const std::string* provider =
            object_at(joined({grammar::provider_block.name, ".", text_of(at)}));
        return provider != nullptr ? Pieces{*provider} : Pieces();
      }
      case traversal_list:
        return objects_of(at);
      default:
        return {value(at, reading)};
    }
  }

  [[nodiscard]] Pieces type_of(std::string_view text) const {
    const ParsedType parsed = parse_type(text);
    if (!parsed.ok() || (keeps_spelling() && parsed.type().text() != text)) return {};
    if (grammar::is_complete_type(grammar::type_keyword(text)))
      return {joined({"types::", NameScope().claim(std::string(text))})};
    return {called("type", {source_literal(text)})};
  }

  [[nodiscard]] Pieces objects_of(const char* list) const {
    Pieces out;
    for (const ValueReader element : ValueReader(list, {})) {
      const std::string* object = object_at(text_of(element.node()));
      if (object == nullptr) return {};
      out.push_back(*object);
    }
    return out;
  }

  /// The number of bodies around the current item.
  mutable std::size_t depth_ = 0;
};

}  // namespace detail::cpp
}  // namespace v1
}  // namespace tfpp
