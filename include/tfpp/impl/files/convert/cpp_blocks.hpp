// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/body.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/files/convert/cpp_classes.hpp>
#include <tfpp/impl/files/convert/cpp_types.hpp>
#include <tfpp/impl/files/convert/cpp_values.hpp>
#include <tfpp/type.hpp>
#include <tfpp/view/block_view.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail::cpp {

/// Translates blocks to chains of calls.
class BlockTranslator {
 public:
  explicit BlockTranslator(ValueTranslator translator) : values_(translator) {}

  [[nodiscard]] const ValueTranslator& values() const noexcept { return values_; }

  /// Returns an expression that builds a block with an untyped class.
  [[nodiscard]] std::string block(BlockRef at) const {
    const UntypedClass* own = class_of(at);
    Pieces arguments = labels_of(at);
    if (own == nullptr)
      return with_items(called("Block", {literal(at.type()), bracketed("{", arguments, "}")}), at,
                        own);
    for (std::string_view names = own->leading; !names.empty();) {
      const ArgumentRef each = at.items().argument(grammar::take_word(names));
      arguments.push_back(values_.value(each.value(), each.reading()));
    }
    return with_items(called(own->name, arguments), at, own);
  }

  /// Returns the call that adds an item to `parent`, which is null for a file.
  [[nodiscard]] std::string item(BlockRef parent, ItemRef at) const {
    return item(parent, parent ? class_of(parent) : nullptr, at);
  }

 private:
  [[nodiscard]] std::string item(BlockRef parent, const UntypedClass* own, ItemRef at) const {
    if (at.as_block()) return nested(own, at.as_block());
    if (at.as_argument()) return argument(parent, own, at.as_argument());
    const CommentRef comment = at.as_comment();
    if (const ValueRef data = comment.value())
      return called(".comment_value",
                    {ValueTranslator::json(data, grammar::Reading::literal_data)});
    return called(".comment", {literal(comment.text())});
  }

  /// Returns the class of a block, unless its constructor would reject or reorder the arguments.
  [[nodiscard]] const UntypedClass* class_of(BlockRef at) const {
    const UntypedClass* own = untyped_class(at.row());
    if (own == nullptr || own->leading.empty()) return own;
    std::vector<std::string_view> order;
    for (const ItemRef each : at.items())
      if (!each.as_comment()) order.push_back(each.name());
    std::size_t position = 0;
    for (std::string_view names = own->leading; !names.empty(); ++position) {
      const std::string_view name = grammar::take_word(names);
      const ArgumentRef each = at.items().argument(name);
      if (!each || !is_set_unchanged(at.row(), name, each.value()) ||
          (values_.keeps_spelling() && order[position] != name) ||
          (own->row == grammar::removed_block &&
           each.value().text().find('[') != std::string_view::npos))
        return nullptr;
    }
    return own;
  }

  /// Returns the setter that a class has for an item, or an empty string.
  static std::string setter_of(const UntypedClass* own, std::string_view name) {
    return own != nullptr && grammar::has_word(own->setters, name)
               ? '.' + NameScope().claim(std::string(name))
               : "";
  }

  static Pieces labels_of(BlockRef block) {
    Pieces out;
    for (const ValueRef label : block.labels()) out.push_back(literal(label.text()));
    return out;
  }

  /// Returns `head` followed by the calls that add the items of `block`.
  [[nodiscard]] std::string with_items(const std::string& head, BlockRef block,
                                       const UntypedClass* own) const {
    ++depth_;
    const Pieces all =
        block.row() == grammar::dynamic_block ? dynamic_calls(block, own) : calls(block, own);
    --depth_;
    return depth_ > deepest_indented ? head + separated(all, "\n") : chained(head, all);
  }

  /// The iterator is in scope in `labels` and `content`, and must be named before the content.
  [[nodiscard]] Pieces dynamic_calls(BlockRef block, const UntypedClass* own) const {
    const ArgumentRef named = block.items().argument("iterator");
    const std::string name(named ? named.value().text() : block.label(0));
    std::vector<CodeScope::Binding>& open = values_.scope().bindings();
    // For a lambda, the builder would rename or reject an iterator that hides another name.
    bool takes_lambda = depth_ <= deepest_indented && !OpenIterator::shadows(name) &&
                        values_.scope().binding(name) == nullptr;
    std::vector<ItemRef> items;
    for (const ItemRef at : block.items()) items.push_back(at);
    const auto is_iterator = [](ItemRef at) { return at.as_argument() && at.name() == "iterator"; };
    const auto content = std::ranges::find_if(items, [](ItemRef at) { return !!at.as_block(); });
    if (const auto late = std::find_if(content, items.end(), is_iterator); late != items.end()) {
      if (values_.keeps_spelling()) {
        takes_lambda = false;
      } else {
        std::rotate(content, late, late + 1);
      }
    }
    Pieces out;
    for (const ItemRef at : items) {
      const BlockRef body = at.as_block();
      const bool is_inside = body || (at.as_argument() && at.name() == "labels");
      if (is_inside) open.push_back({.name = name, .is_iterator = true});
      out.push_back(body && takes_lambda ? content_of(body) : item(block, own, at));
      if (is_inside) open.pop_back();
    }
    return out;
  }

  /// Returns the call that adds the content for the innermost iterator.
  [[nodiscard]] std::string content_of(BlockRef block) const {
    CodeScope& scope = values_.scope();
    const std::size_t index = scope.bindings().size() - 1;
    const std::string iterator = scope.parameter_for(scope.bindings().back().name);
    scope.bindings().back().parameter = iterator;
    const std::size_t mark = scope.mark();
    ++depth_;
    const Pieces all = calls(block, nullptr);
    --depth_;
    if (!scope.is_used(index, mark)) return called(".content", {chained("Body()", all)});
    const std::string body = numbered("body", index + 1);
    return called(".content",
                  {lambda(scope.end_lambda(index, mark),
                          {"Body& " + body, "const Iterator& " + iterator}, chained(body, all))});
  }

  /// Returns the call that adds a nested block.
  [[nodiscard]] std::string adding(std::string_view setter, const Pieces& arguments) const {
    return depth_ > deepest_indented ? joined({setter, "(", separated(arguments, ", "), ")"})
                                     : called(setter, arguments);
  }

  [[nodiscard]] Pieces calls(BlockRef block, const UntypedClass* type) const {
    Pieces out;
    std::map<std::string_view, int> uses;
    for (const ArgumentRef each : block.items().arguments()) ++uses[each.name()];
    for (const ItemRef at : block.items()) {
      const ArgumentRef own = at.as_argument();
      if (own && type != nullptr && grammar::has_word(type->leading, own.name())) continue;
      const bool is_blocks =
          own && is_undecided(block, own) && (uses[own.name()] > 1 || repeats_key(own.value()));
      if (!is_blocks) {
        out.push_back(item(block, type, at));
        continue;
      }
      const BlockExpansion blocks(block, own);
      for (const BlockRef each : blocks.items().blocks()) out.push_back(nested(type, each));
    }
    return out;
  }

  /// Only blocks can repeat a key in JSON.
  static bool repeats_key(ValueRef value) {
    std::set<std::string_view> names;
    for (const ValueRef element : value.elements())
      if (repeats_key(element)) return true;
    for (const auto [key, member] : value.members())
      if ((key.is_text() && !names.insert(key.text()).second) || repeats_key(member)) return true;
    return false;
  }

  [[nodiscard]] std::string nested(const UntypedClass* parent, BlockRef at) const {
    const std::string_view type = at.type();
    const grammar::BlockType& row = at.row();
    const std::string setter = setter_of(parent, type);
    if (class_of(at) != nullptr)
      return adding(row == grammar::dynamic_block ? ".dynamic"
                    : setter.empty()              ? ".block"
                                                  : setter,
                    {block(at)});
    if (!setter.empty() && at.items().size() == 2) {
      const ArgumentRef first = at.items().front().as_argument();
      const ArgumentRef second = at.items().after(first).front().as_argument();
      if (second && grammar::role_of(row, first.name()) == grammar::Role::condition &&
          grammar::role_of(row, second.name()) == grammar::Role::error_message)
        return called(setter, {values_.value(first.value(), row.rest),
                               values_.value(second.value(), row.rest)});
    }
    const std::string body = with_items("Body()", at, nullptr);
    if (!setter.empty() && (row == grammar::dynamic_content_block || row == grammar::config_block))
      return adding(setter, {body});
    if (at.label_count() == 0) return adding(".block", {literal(type), body});
    return adding(".block", {literal(type), bracketed("{", labels_of(at), "}"), body});
  }

  [[nodiscard]] std::string argument(BlockRef parent, const UntypedClass* type,
                                     ArgumentRef at) const {
    const std::string_view name = at.name();
    const ValueRef own = at.value();
    const grammar::Reading reading = at.reading();
    if (parent && !is_set_unchanged(parent.row(), name, own))
      return called(".set", {literal(name), called("raw", {ValueTranslator::json(own, reading)})});
    const std::string setter = setter_of(type, name);
    const Pieces parameters = setter.empty() ? Pieces() : parameters_of(name, own, reading);
    return parameters.empty() ? called(".set", {literal(name), values_.value(own, reading)})
                              : called(setter, parameters);
  }

  /// The builder rejects or corrects some likely mistakes that the loader accepts.
  static bool is_set_unchanged(const grammar::BlockType& row, std::string_view name,
                               ValueRef value) {
    try {
      BodyStore body(row);
      body.set(Name(name), Stored{value});
      return body.find_value(Name(name)).tag() == value.tag();
    } catch (const Error&) {
      return false;
    }
  }

  /// Returns what a named setter takes for a value, or nothing if its C++ type does not fit.
  [[nodiscard]] Pieces parameters_of(std::string_view name, ValueRef at,
                                     grammar::Reading reading) const {
    using enum grammar::Reading;
    switch (reading) {
      case literal_string:
      case literal_identifier:
      case version_constraint:
        return at.is_text() ? Pieces{literal(at.text())} : Pieces();
      case literal_bool:
        return at.tag() == Tag::boolean ? Pieces{values_.value(at, reading)} : Pieces();
      case type_expression:
        return type_of(at.text());
      case provider_reference: {
        const std::string* provider =
            values_.object_at(joined({grammar::provider_block.name, ".", at.text()}));
        return provider != nullptr ? Pieces{*provider} : Pieces();
      }
      case traversal_list:
        return objects_of(at);
      case keyword:
      case keyword_list:
        return enumerators_of(name, at);
      case native_expression_list: {
        Pieces out;
        for (const ValueRef element : at.elements()) out.push_back(values_.value(element, reading));
        return out;
      }
      default:
        return {values_.value(at, reading)};
    }
  }

  [[nodiscard]] Pieces type_of(std::string_view text) const {
    const ParsedType parsed = parse_type(text);
    if (!parsed.ok() || (values_.keeps_spelling() && parsed.type().text() != text)) return {};
    if (has_comment(text)) return {called("type", {source_literal(text)})};
    return {TypeTranslator(parsed.type(), values_.scope()).code()};
  }

  static Pieces enumerators_of(std::string_view name, ValueRef at) {
    Pieces out;
    const auto add = [&](ValueRef word) {
      out.push_back(word.is_text() ? enumerator(name, word.text()) : "");
    };
    if (!at.is_list()) add(at);
    for (const ValueRef element : at.elements()) add(element);
    return std::ranges::count(out, "") == 0 ? out : Pieces();
  }

  [[nodiscard]] Pieces objects_of(ValueRef list) const {
    Pieces out;
    for (const ValueRef element : list.elements()) {
      const std::string* object = values_.object_at(element.text());
      if (object == nullptr) return {};
      out.push_back(*object);
    }
    return out;
  }

  ValueTranslator values_;
  /// The number of bodies around the current item.
  mutable std::size_t depth_ = 0;
};

}  // namespace detail::cpp
}  // namespace v1
}  // namespace tfpp
