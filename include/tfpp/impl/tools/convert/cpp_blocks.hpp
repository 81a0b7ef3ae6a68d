// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/body.hpp>
#include <tfpp/impl/document/model/emptied_blocks.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/document/write/suspect_syntax.hpp>
#include <tfpp/impl/tools/convert/cpp_classes.hpp>
#include <tfpp/impl/tools/convert/cpp_types.hpp>
#include <tfpp/impl/tools/convert/cpp_values.hpp>
#include <tfpp/type.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail::cpp {

/// Lists the items of a body, each argument together with its comments.
inline std::vector<CommentedItem> commented_items(Items items) {
  std::vector<CommentedItem> out;
  while (!items.empty()) out.push_back(take_item(items));
  return out;
}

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

  /// Returns the calls that add an item to `parent`, which is null for a file.
  [[nodiscard]] std::string item(BlockRef parent, const CommentedItem& at) const {
    return item(parent, parent ? class_of(parent) : nullptr, at);
  }

 private:
  /// Compilers take long for deeper lambdas.
  static constexpr std::size_t deepest_lambda = 16;

  [[nodiscard]] std::string item(BlockRef parent, const UntypedClass* own,
                                 const CommentedItem& at) const {
    if (at.item.as_block()) return nested(own, at.item.as_block());
    if (at.item.as_argument()) return argument(parent, own, at);
    const CommentRef comment = at.item.as_comment();
    if (const ValueRef data = comment.value())
      return called(".comment_value", {values_.json(data, grammar::Reading::literal_data)});
    const std::string text = literal(comment.text());
    switch (comment.attachment()) {
      case Attachment::block:
        return called(".comment", {text});
      case Attachment::opening_brace:
        return called(".comment_after", {literal("{"), text});
      case Attachment::closing_brace:
        if (parent) return called(".comment_after", {literal("}"), text});
        [[fallthrough]];
      default:
        return called(".comment_here", {text});
    }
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
          (own->row == grammar::removed_block && each.value().text().contains('[')))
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
    const bool is_tall = block.type() == grammar::required_providers_block.name;
    return chained(head, is_tall ? on_own_lines(all) : all);
  }

  /// Returns calls for a chain, of which each starts a line if there are several.
  static Pieces on_own_lines(const Pieces& calls) {
    return calls.size() < 2 ? calls : Pieces{separated(calls, "\n")};
  }

  /// The iterator is in scope in `labels` and `content`, and must be named before the content.
  [[nodiscard]] Pieces dynamic_calls(BlockRef block, const UntypedClass* own) const {
    const ArgumentRef named = block.items().argument("iterator");
    const std::string name(named ? named.value().text() : block.label(0));
    std::vector<CodeScope::Binding>& open = values_.scope().bindings();
    // For a lambda, the builder would rename or reject an iterator that hides another name.
    bool takes_lambda = depth_ <= deepest_lambda && !OpenIterator::shadows(name) &&
                        values_.scope().binding(name) == nullptr;
    std::vector<CommentedItem> items = commented_items(block.items());
    const auto is_iterator = [](const CommentedItem& at) {
      return at.item.as_argument() && at.item.name() == "iterator";
    };
    const auto content =
        std::ranges::find_if(items, [](const CommentedItem& at) { return !!at.item.as_block(); });
    if (const auto late = std::find_if(content, items.end(), is_iterator); late != items.end()) {
      if (values_.keeps_spelling()) {
        takes_lambda = false;
      } else {
        std::rotate(content, late, late + 1);
      }
    }
    Pieces out;
    for (const CommentedItem& at : items) {
      const BlockRef body = at.item.as_block();
      const bool is_inside = body || (at.item.as_argument() && at.item.name() == "labels");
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

  [[nodiscard]] Pieces calls(BlockRef block, const UntypedClass* type) const {
    Pieces out;
    std::map<std::string_view, int> uses;
    for (const ArgumentRef each : block.items().arguments()) ++uses[each.name()];
    for (const CommentedItem& at : with_empty_lists_first(block)) {
      const ArgumentRef own = at.item.as_argument();
      if (own && type != nullptr && grammar::has_word(type->leading, own.name())) {
        out.append_range(CommentCalls(at).on(own.value()).calls(own.name()));
        continue;
      }
      const bool is_blocks =
          own && is_undecided(block, own) && (uses[own.name()] > 1 || repeats_key(own.value()));
      if (!is_blocks) {
        out.push_back(item(block, type, at));
        continue;
      }
      const BlockExpansion blocks(block, at);
      for (const ItemRef each : blocks.items()) out.push_back(item(block, type, {{}, each}));
    }
    return out;
  }

  /// Returns the items of `block`. `set` rejects an empty list after a `dynamic` block of its name,
  /// so that list moves before it.
  static std::vector<CommentedItem> with_empty_lists_first(BlockRef block) {
    std::vector<CommentedItem> items = commented_items(block.items());
    std::map<std::string_view, CommentedItem*> generators;
    for (CommentedItem& at : items) {
      if (is_dynamic_block(at.item) && !generates_nothing(at.item.as_block()))
        generators.emplace(at.item.as_block().label(0), &at);
      const ArgumentRef own = at.item.as_argument();
      if (!own || !own.value().is_list() || !own.value().empty()) continue;
      if (const auto first = generators.extract(own.name()))
        std::rotate(first.mapped(), &at, &at + 1);
    }
    return items;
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
      return called(row == grammar::dynamic_block ? ".dynamic"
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
    if (!setter.empty() && (row == grammar::dynamic_content_block || row == grammar::config_block))
      return called(setter, {with_items("Body()", at, nullptr)});
    if (std::string own = parent == nullptr ? "" : usual_calls(*parent, at); !own.empty())
      return own;
    const std::string body = is_flat(at) ? members_of(at) : with_items("Body()", at, nullptr);
    if (at.label_count() == 0) return called_with_name(".block", literal(type), body);
    return called(".block", {literal(type), bracketed("{", labels_of(at), "}"), body});
  }

  /// Returns whether a block has only arguments, which braces would set as they are.
  /// @param with_comments whether the arguments may have comments
  static bool is_flat(BlockRef block, bool with_comments = false) {
    std::set<std::string_view> names;
    for (const CommentedItem& at : commented_items(block.items())) {
      const ArgumentRef own = at.item.as_argument();
      if (!with_comments && !at.items.comments().empty()) return false;
      if (!own || !names.insert(own.name()).second || repeats_key(own.value()) ||
          !is_set_unchanged(block.row(), own.name(), own.value()))
        return false;
    }
    return !names.empty();
  }

  [[nodiscard]] std::string members_of(BlockRef block) const {
    Pieces members;
    for (const ArgumentRef at : block.items().arguments())
      members.push_back(entry_of(literal(at.name()), values_.value(at.value(), at.reading())));
    return bracketed("{", members, "}");
  }

  /// Returns the calls for a nested block whose setter does not take its class, or an empty string.
  [[nodiscard]] std::string usual_calls(const UntypedClass& parent, BlockRef at) const {
    const std::string_view type = at.type();
    if (parent.row == grammar::removed_block && type == "lifecycle" && at.items().size() == 1) {
      const ArgumentRef destroy = at.items().argument("destroy");
      if (!destroy || destroy.value().tag() != Tag::boolean) return {};
      return destroy.value().is_true() ? ".destroy(true)" : ".destroy(false)";
    }
    if (parent.row == grammar::cloud_block && type == "workspaces" && is_flat(at))
      return called(".workspaces", {members_of(at)});
    if (parent.row != grammar::terraform_block) return {};
    if (type == "required_providers") return required_providers(at);
    if (type == "provider_meta" ? !is_flat(at) : type != "backend") return {};
    return called(
        joined({".", type}),
        {literal(at.label(0)), is_flat(at) ? members_of(at) : with_items("Body()", at, nullptr)});
  }

  /// Returns a call for each provider, unless that would move a comment or change an entry.
  [[nodiscard]] std::string required_providers(BlockRef block) const {
    Pieces out;
    if (!is_flat(block, /*with_comments=*/true)) return {};
    for (const CommentedItem& entry : commented_items(block.items())) {
      const ArgumentRef provider = entry.item.as_argument();
      const CommentCalls comments(entry);
      if (comments.has_end(provider.value())) return {};
      Pieces parts;
      std::string order;
      for (const std::string_view name : {"source", "version", "configuration_aliases"}) {
        const ValueRef value = provider.value().member(name);
        if (!value) continue;
        Pieces texts;
        for (const ValueRef element : value.elements()) texts.push_back(literal(element.text()));
        if (name.ends_with("aliases") ? texts.empty() : !value.is_text() || value.text().empty())
          return {};
        parts.push_back(followed(joined({".", name, " ="}), texts.empty()
                                                                ? literal(value.text())
                                                                : bracketed("{", texts, "}")));
        order += name;
      }
      std::string given;
      for (const MemberRef member : provider.value().members()) given += member.key.text();
      if (parts.empty() ||
          (values_.keeps_spelling() ? given != order : given.size() != order.size()))
        return {};
      out.push_back(
          called(".required_provider", {literal(provider.name()), bracketed("{", parts, "}")}));
      CommentSlots::for_each(provider, [&](const CommentSlot& slot) {
        if (slot.place != CommentPlace::above) return;
        out.append_range(comments.on(slot.item).calls(joined({block.type(), ".", slot.path})));
      });
    }
    return separated(out, "\n");
  }

  [[nodiscard]] std::string argument(BlockRef parent, const UntypedClass* type,
                                     const CommentedItem& commented) const {
    const ArgumentRef at = commented.item.as_argument();
    const std::string_view name = at.name();
    const ValueRef own = at.value();
    const grammar::Reading reading = at.reading();
    const CommentCalls comments(commented);
    const ValueTranslator values = values_.with(comments);
    if (parent && !is_set_unchanged(parent.row(), name, own)) {
      return called(".set", {literal(name),
                             comments.on(own).around(called("raw", {values.json(own, reading)}))});
    }
    const std::string setter = setter_of(type, name);
    if (!setter.empty() && (reading == grammar::Reading::expression || name == "default"))
      return called(setter, {values.commented(own, reading)});
    // The other setters take plain C++ values, which cannot carry a comment.
    const Pieces parameters = setter.empty() || comments.are_inside(own)
                                  ? Pieces()
                                  : parameters_of(*type, name, own, reading);
    if (parameters.empty())
      return called_with_name(".set", literal(name), values.commented(own, reading));
    Pieces calls = comments.on(own).calls(name);
    calls.insert(calls.begin(), called(setter, parameters));
    return separated(calls, std::string(1, break_point));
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
  [[nodiscard]] Pieces parameters_of(const UntypedClass& type, std::string_view name, ValueRef at,
                                     grammar::Reading reading) const {
    using enum grammar::Reading;
    // Only `set` takes such an entry.
    if (name == "ignore_changes" && has_dotted_key(at)) return {};
    switch (reading) {
      case literal_string:
      case literal_identifier:
      case version_constraint:
        return at.is_text() ? Pieces{literal(at.text())} : Pieces();
      case literal_bool:
        return at.tag() == Tag::boolean ? Pieces{values_.value(at, reading)} : Pieces();
      case type_expression:
        return type_of(at.text());
      case provider_reference:
        return provider_of(at.text());
      case provider_references:
        return providers_of(at);
      case traversal_list:
        return objects_of(at);
      case keyword:
      case keyword_list:
        return enumerators_of(type.name, name, at);
      case native_expression_list: {
        Pieces out;
        for (const ValueRef element : at.elements()) out.push_back(values_.value(element, reading));
        return out;
      }
      default:
        return {values_.value(at, reading)};
    }
  }

  static bool has_dotted_key(ValueRef entries) {
    for (const ValueRef entry : entries.elements())
      if (!entry.is_compound() && !advice_on_dotted_key(entry.text()).empty()) return true;
    return false;
  }

  [[nodiscard]] Pieces type_of(std::string_view text) const {
    const ParsedType parsed = parse_type(text);
    if (!parsed.ok() || (values_.keeps_spelling() && parsed.type().text() != text)) return {};
    if (!InnerComments(text).are_in("")) return {};
    return {TypeTranslator(parsed.type(), values_.scope()).code()};
  }

  static Pieces enumerators_of(std::string_view owner, std::string_view name, ValueRef at) {
    Pieces out;
    const auto add = [&](ValueRef word) {
      out.push_back(word.is_text() ? enumerator(owner, name, word.text()) : "");
    };
    if (!at.is_list()) add(at);
    for (const ValueRef element : at.elements()) add(element);
    return std::ranges::count(out, std::string_view()) == 0 ? out : Pieces();
  }

  [[nodiscard]] Pieces provider_of(std::string_view text) const {
    if (const std::optional<CodeObject> object =
            values_.scope().object(joined({grammar::provider_block.name, ".", text})))
      return {object->code};
    Pieces names;
    for (std::size_t start = 0, end = 0; start <= text.size(); start = end + 1) {
      end = (std::min)(text.find('.', start), text.size());
      if (names.size() == 2 || !text::is_identifier(text.substr(start, end - start))) return {};
      names.push_back(literal(text.substr(start, end - start)));
    }
    return {called("ProviderReference", names)};
  }

  [[nodiscard]] Pieces providers_of(ValueRef map) const {
    Pieces entries;
    for (const MemberRef member : map.members()) {
      const Pieces provider = provider_of(member.value.text());
      if (provider.empty()) return {};
      entries.push_back(entry_of(literal(member.key.text()), provider[0]));
    }
    return entries.empty() ? entries : Pieces{bracketed("{", entries, "}")};
  }

  [[nodiscard]] Pieces objects_of(ValueRef list) const {
    Pieces out;
    for (const ValueRef element : list.elements()) {
      const std::optional<CodeObject> object = values_.scope().object(element.text());
      if (!object) return {};
      out.push_back(object->code);
    }
    return out;
  }

  ValueTranslator values_;
  /// The number of bodies around the current item.
  mutable std::size_t depth_ = 0;
};

}  // namespace tfpp::detail::cpp
