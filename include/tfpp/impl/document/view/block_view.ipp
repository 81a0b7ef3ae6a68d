// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/document/tape/list_views.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/view/block_view.hpp>

#include <cstddef>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {

TFPP_INLINE BlockView::BlockView(const detail::BodyStore& body) noexcept
    : node_(body.tape().data()),
      end_(body.tape().at(body.tape().size())),
      row_(&body.row()),
      form_(body.is_block() ? TextForm::block : TextForm::items) {
  static constexpr char no_items[1] = {};
  if (node_ == nullptr) node_ = end_ = no_items;
}

TFPP_INLINE std::vector<std::string_view> BlockView::labels() const {
  std::vector<std::string_view> out;
  for (std::size_t i = 0; i < label_count(); ++i) out.push_back(label(i));
  return out;
}

TFPP_INLINE std::string_view BlockView::label(std::size_t index) const noexcept {
  if (index >= label_count()) return {};
  const char* text = detail::type_of_block(node_);
  for (++index; index > 0; --index) text = detail::after_value(text);
  return detail::text_of(text);
}

TFPP_INLINE std::string BlockView::address() const {
  return form_ == TextForm::block && exists() ? detail::BlockAddress::of(node_, end_).text()
                                              : std::string(type());
}

TFPP_INLINE std::source_location BlockView::where() const noexcept {
  return form_ == TextForm::block && exists() ? detail::read_head(node_).where
                                              : std::source_location();
}

TFPP_INLINE ValueReader BlockView::get(std::string_view name) const {
  if (exists() && form_ != TextForm::value) {
    const char* const item = detail::find_argument_item(first_item(), end_, name);
    return item == end_ ? ValueReader() : value_of(item);
  }
  ValueReader found;
  for_each_argument([&](std::string_view argument, const ValueReader& value) {
    if (!found && argument == name) found = value;
  });
  return found;
}

TFPP_INLINE std::vector<ArgumentView> BlockView::arguments() const {
  std::vector<ArgumentView> out;
  for_each_argument([&](std::string_view name, const ValueReader& value) {
    out.push_back({name, value});
  });
  return out;
}

TFPP_INLINE std::vector<BlockView> BlockView::blocks() const {
  std::vector<BlockView> out;
  for_each_block([&](const char* block) { out.emplace_back(block); });
  return out;
}

TFPP_INLINE BlockView BlockView::block(std::string_view type) const {
  if (exists() && form_ != TextForm::value) {
    // Only an argument of that name can stand for such blocks.
    const char* const item = detail::find_item(first_item(), end_, type);
    if (item == end_) return {};
    if (detail::read_node(item).tag == detail::Tag::block) return BlockView(item);
  }
  const std::vector<BlockView> found = blocks(type);
  return found.empty() ? BlockView() : found.front();
}

TFPP_INLINE BlockView::BlockView(const char* value, std::string_view name,
                                 const BlockView& parent) noexcept
    : node_(value),
      end_(detail::after_value(value)),
      row_(grammar::unlisted_block(*parent.row_)),
      name_(name),
      form_(TextForm::value) {}

TFPP_INLINE ValueReader BlockView::value_of(const char* argument) const noexcept {
  const detail::Node head = detail::read_node(argument);
  return {detail::value_of_argument(argument, head),
          {node(), detail::text_of(argument, head), static_cast<grammar::Reading>(head.aux & 0xFFU),
           (head.flags & detail::never_blocks) != 0}};
}

TFPP_INLINE bool BlockView::is_list_of_objects(const char* value) noexcept {
  const char* end = detail::after_value(value);
  const char* element = value + sizeof(detail::Node);
  if (detail::read_node(value).tag != detail::Tag::list || element == end) return false;
  for (; element != end; element = detail::after_value(element))
    if (!is_object(element)) return false;
  return true;
}

TFPP_INLINE void BlockView::append_bodies(std::vector<BlockView>& out, std::string_view name,
                                          const char* value) const {
  if (is_object(value)) return out.push_back(BlockView(value, name, *this));
  if (detail::read_node(value).tag != detail::Tag::list) return;
  const char* end = detail::after_value(value);
  const char* first = value + sizeof(detail::Node);
  // A body may be an array of objects.
  for (const char* p = first; p != end; p = detail::after_value(p))
    if (!is_object(p) && !is_list_of_objects(p)) return;
  for (const char* p = first; p != end; p = detail::after_value(p))
    out.push_back(BlockView(p, name, *this));
}

TFPP_INLINE std::vector<BlockView> BlockView::blocks(std::string_view type) const {
  std::vector<BlockView> out;
  if (!exists()) return out;
  const auto add_open = [&](std::string_view name, const char* value) {
    if (name == type && grammar::unlisted_block(*row_) != nullptr &&
        grammar::find_argument(*row_, name) == nullptr)
      append_bodies(out, name, value);
  };
  if (form_ == TextForm::value) {
    for_each_member(
        [&](const char* key, const char* value) { add_open(detail::text_of(key), value); });
    return out;
  }
  for (const char* item = first_item(); (item = detail::find_item(item, end_, type)) != end_;
       item = detail::after_item(item)) {
    const detail::Node node = detail::read_node(item);
    if (node.tag == detail::Tag::block) {
      out.emplace_back(item);
    } else if ((node.flags & detail::never_blocks) == 0) {
      add_open(type, detail::value_of_argument(item));
    }
  }
  return out;
}

TFPP_INLINE std::vector<std::string> BlockView::comments() const {
  std::vector<std::string> out;
  if (!exists()) return out;
  const auto add_value = [&](const char* value) {
    const ValueReader comment(value, {nullptr, {}, grammar::Reading::literal_data});
    out.push_back(comment.is_string() ? comment.as_string() : comment.json());
  };
  if (form_ == TextForm::value) {
    for_each_member([&](const char* key, const char* value) {
      if (detail::text_of(key) == detail::comment_property) add_value(value);
    });
    return out;
  }
  for_each_item([&](const char* item) {
    if (detail::read_node(item).tag != detail::Tag::comment) return;
    if (detail::is_value_comment(item)) return add_value(item + sizeof(detail::Node));
    out.emplace_back(detail::text_of(item));
  });
  return out;
}

TFPP_INLINE ValueReader BlockView::at(std::string_view name) const {
  if (const ValueReader value = get(name)) return value;
  std::string message = node() != nullptr ? detail::describe_with_place(node_) : address();
  message.append(" has no argument \"").append(name).append("\"");
  detail::SimilarNames similar(name);
  for (const ArgumentView& argument : arguments()) similar.consider(argument.name);
  if (!similar.best().empty())
    message += detail::joined({"; did you mean \"", similar.best(), "\"?"});
  detail::fail({message});
}

TFPP_INLINE detail::BodyStore BlockView::store() const {
  using namespace detail;
  if (form_ == TextForm::block) return BodyStore::copy_of(node_, end_);
  Tape items;
  if (form_ == TextForm::items) {
    items.append(node_, static_cast<std::size_t>(end_ - node_));
    return BodyStore(*row_).with_items_of(items);
  }
  for_each_member([&](const char* key, const char* value) {
    const std::string_view name = text_of(key);
    const Node node = read_node(value);
    if (name == detail::comment_property && node.tag == Tag::text) {
      items.append_scanned<detail::text::json_escape>(Node{Tag::comment, 0, 0, node.size},
                                                      text_of(value, node));
    } else if (name == detail::comment_property) {
      const auto size = static_cast<std::size_t>(after_value(value) - value);
      items.append(Node{Tag::comment, verbatim, 0, node_size(size)});
      items.append(value, size);
    } else {
      BodyStore single(*row_);
      single.set(Name(name), Stored{value});
      items.append(single.tape().data(), single.tape().size());
    }
  });
  return BodyStore(*row_).with_items_of(items);
}

}  // namespace v1
}  // namespace tfpp
