// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/item_paths.hpp>
#include <tfpp/impl/document/model/json_comments.hpp>
#include <tfpp/impl/document/model/path_step.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/document/tape/item_encoder.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>
#include <tfpp/impl/document/view/block_address.hpp>

#include <algorithm>
#include <initializer_list>

namespace tfpp {

TFPP_INLINE BlockView::BlockView(const detail::BodyStore& body) noexcept
    : node_(body.node()), items_(body.items()), row_(&body.row()), owner_(body.tape().share()) {
  body.tape().lend();
}

TFPP_INLINE BlockView::BlockView(detail::ValueRef value, std::string_view name,
                                 const BlockView& parent)
    : node_(value),
      row_(&detail::unlisted_row(parent.row(), name)),
      name_(name),
      owner_(parent.owner_) {}

TFPP_INLINE std::vector<std::string_view> BlockView::labels() const {
  std::vector<std::string_view> out;
  out.reserve(label_count());
  for (std::size_t i = 0; i < label_count(); ++i) out.push_back(label(i));
  return out;
}

TFPP_INLINE std::string_view BlockView::label(std::size_t index) const noexcept {
  return node() ? node().label(index) : std::string_view();
}

TFPP_INLINE std::string BlockView::address() const {
  if (!node()) return std::string(type());
  using detail::BlockAddress;
  return (name_.empty() ? BlockAddress::of(node(), items_) : BlockAddress::of_local(name_)).text();
}

TFPP_INLINE std::source_location BlockView::where() const noexcept {
  return node() ? node().where() : std::source_location();
}

TFPP_INLINE void BlockView::require_readable(std::string_view name, bool reads_blocks) const {
  const detail::StepMeaning step = detail::resolve_step(row(), name, items_, node_.as_value());
  const auto reject = [&](std::initializer_list<std::string_view> problem) {
    ValueReader({}, {node(), name}).fail(problem);
  };
  if (step.generator)
    reject(
        {"a dynamic block generates these blocks, so only Terraform knows them all; to read only "
         "those that are written out, call static_blocks(\"",
         name, "\")"});
  if (reads_blocks && step.has_other_value)
    reject({"this argument holds something other than nested blocks; read it with get(\"", name,
            "\"), or call static_blocks(\"", name, "\") to skip it"});
  if (!reads_blocks && std::ranges::any_of(step.blocks, [](detail::NodeRef one) {
        return static_cast<bool>(one.as_block());
      }))
    reject(
        {"this is a nested block; read it with block(\"", name, "\") or blocks(\"", name, "\")"});
  // This throws for a path.
  if (!step.value && step.blocks.empty()) static_cast<void>(has(name));
}

TFPP_INLINE ValueReader BlockView::get(std::string_view name) const {
  require_readable(name, /*reads_blocks=*/false);
  return argument(name);
}

TFPP_INLINE ValueReader BlockView::argument(std::string_view name) const {
  if (const detail::ArgumentRef own = items_.argument(name))
    return {own.value(), detail::place_of(node(), own, owner_)};
  ValueReader found;
  if (!node_.as_value()) return found;
  for_each_argument([&](std::string_view own, const ValueReader& value) {
    if (!found.exists() && own == name) found = value;
  });
  return found;
}

TFPP_INLINE bool BlockView::has(std::string_view name) const {
  return exists() && detail::has_item(row(), name, items_, node_.as_value());
}

TFPP_INLINE std::vector<ArgumentView> BlockView::arguments() const {
  std::vector<ArgumentView> out;
  for_each_argument(
      [&](std::string_view name, const ValueReader& value) { out.push_back({name, value}); });
  return out;
}

TFPP_INLINE std::vector<BlockView> BlockView::blocks() const {
  std::vector<BlockView> out;
  for (const detail::BlockRef nested : items_.blocks()) out.emplace_back(nested, owner_);
  return out;
}

TFPP_INLINE BlockView BlockView::block(std::string_view type) const {
  const std::vector<BlockView> found = blocks(type);
  if (found.size() > 1) {
    ValueReader({}, {node(), type})
        .fail({"there are ", std::to_string(found.size()), " such blocks; loop over blocks(\"",
               type, "\"), or take one by its index"});
  }
  return found.empty() ? BlockView() : found.front();
}

TFPP_INLINE BlockView BlockView::static_block(std::string_view type) const {
  if (!node_.as_value()) {
    // Only an argument of that name can stand for such blocks.
    const detail::ItemRef item = items_.find(type);
    if (!item) return {};
    if (item.as_block()) return BlockView(item.as_block(), owner_);
  }
  const std::vector<BlockView> found = static_blocks(type);
  return found.empty() ? BlockView() : found.front();
}

namespace detail {

/// Returns the lines of a `"//"` as one text, or as JSON if any of them is data.
inline std::string text_of_property(const CommentLines& property) {
  std::string text;
  List<> all;
  bool has_data = false;
  for (const CommentLines::Line& line : property.lines()) {
    text.append("\n").append(line.with_path());
    line.value ? all.add(Stored{line.value}) : all.add(line.with_path());
    has_data = has_data || line.value;
  }
  return has_data ? ValueReader(node_of(all), {{}, {}, grammar::Reading::literal_data}).json()
                  : text.substr(1);
}

}  // namespace detail

TFPP_INLINE std::vector<BlockView> BlockView::blocks(std::string_view type) const {
  require_readable(type, /*reads_blocks=*/true);
  return static_blocks(type);
}

TFPP_INLINE std::vector<BlockView> BlockView::static_blocks(std::string_view type) const {
  std::vector<BlockView> out;
  const detail::StepMeaning step = detail::resolve_step(row(), type, items_, node_.as_value());
  for (const detail::NodeRef nested : step.blocks) {
    out.push_back(nested.as_block() ? BlockView(nested.as_block(), owner_)
                                    : BlockView(nested.as_value(), stored_name(type), *this));
  }
  return out;
}

TFPP_INLINE std::string_view BlockView::name_of_key(detail::ValueRef key) noexcept {
  return detail::unmarked_text(key);
}

TFPP_INLINE std::string_view BlockView::stored_name(std::string_view name) const {
  if (const detail::ItemRef item = items_.find(name)) return item.name();
  for_each_member([&](std::string_view own, detail::ValueRef /*value*/) {
    if (own == name) name = own;
  });
  return name;
}

TFPP_INLINE std::vector<std::string> BlockView::comments() const {
  std::vector<std::string> out;
  const auto add_value = [&](detail::ValueRef value) {
    const ValueReader comment(value, {{}, {}, grammar::Reading::literal_data});
    out.push_back(comment.is_string() ? comment.as_string() : comment.json());
  };
  for_each_member([&](std::string_view name, detail::ValueRef value) {
    if (name == detail::comment_property) add_value(value);
  });
  // A loaded comment is listed as its text has it: without a path, or as a whole `"//"`.
  using detail::CommentOrigin;
  detail::CommentLines property;
  std::size_t position = 0;
  for (const detail::ItemRef item : detail::comments_among(items_)) {
    const detail::CommentRef comment = item.as_comment();
    if (comment.origin().kind == CommentOrigin::json_line) {
      if (property.empty()) position = out.size();
      property.add_item(comment);
    } else if (comment.value()) {
      add_value(comment.value());
    } else {
      out.emplace_back(comment.origin().kind == CommentOrigin::program ? comment.text()
                                                                       : comment.own_text());
    }
  }
  if (!property.empty())
    out.insert(out.begin() + static_cast<std::ptrdiff_t>(position),
               detail::text_of_property(property));
  return out;
}

TFPP_INLINE ValueReader BlockView::at(std::string_view name) const {
  if (ValueReader value = get(name); value.exists()) return value;
  std::string message = node() ? detail::describe_with_place(node()) : address();
  message.append(" has no argument \"").append(name).append("\"");
  detail::SimilarNames similar(name);
  for (const ArgumentView& one : arguments()) similar.consider(one.name);
  if (!similar.best().empty())
    message += detail::joined({"; did you mean \"", similar.best(), "\"?"});
  detail::fail({message});
}

TFPP_INLINE BlockView BlockView::as_body(detail::ValueRef value, std::string_view name) const {
  if (!detail::is_body_value(value))
    detail::fail({name_, ", ", name, ": expected an object, as the body of a nested block"});
  return {value, name, *this};
}

TFPP_INLINE void BlockView::add_generators(detail::BodyStore& body, detail::ValueRef value) const {
  using namespace detail;
  as_body(value, "dynamic").for_each_member([&](std::string_view type, ValueRef generators) {
    for (const ValueRef generator : generators.elements_or_self()) {
      BodyStore block(grammar::dynamic_block, "dynamic", {&type, 1}, no_location);
      as_body(generator, type).for_each_key([&](ValueRef key, ValueRef member) {
        const std::string_view name = key.text();
        if (name == comment_property) return block.comment_value(Stored{member});
        if (name != grammar::dynamic_content_block.name) return block.set(name, Stored{member});
        for (const ValueRef content : member.elements_or_self())
          block.add_block(key.as_key(), {}, detail::Access::store(as_body(content, name)),
                          no_location);
      });
      body.add_block(block);
    }
  });
}

TFPP_INLINE detail::BodyStore BlockView::store() const {
  using namespace detail;
  if (node()) return BodyStore::copy_of(row(), node(), items_);
  BodyStore body = BodyStore(row()).with_items(items_);
  for_each_member([&](std::string_view name, ValueRef value) {
    if (name == comment_property) {
      Tape comment;
      append_json_comment(comment, value);
      body.append_items(comment.items());
    } else if (value.is_compound() && grammar::find_block(row(), name) == grammar::dynamic_block) {
      add_generators(body, value);
    } else if (!body.find_value(name)) {
      body.set_data(name, value);
    } else {
      // A repeated name stands for more blocks.
      for (const ValueRef more : value.elements_or_self())
        body.add_block(name, {}, as_body(more, name).store(), no_location);
    }
  });
  if (body.items().comments().empty()) return body;
  Tape items;
  items.append(body.items());
  JsonComments::attach(items, 0);
  return body.with_items(items.items());
}

}  // namespace tfpp
