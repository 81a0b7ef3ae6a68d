// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/body.hpp>
#include <tfpp/edit/filter.hpp>
#include <tfpp/view/block_view.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

/// Defines `erase_blocks` and `edit_blocks`, which work on both built and loaded nested blocks.
namespace tfpp {
inline namespace v1 {

namespace detail {

/// Emits bodies as a list of JSON objects.
struct BodyObjects {
  const std::vector<Body>& bodies;
  friend void emit_value(ValueSink& sink, const BodyObjects& list) {
    sink.begin_list();
    for (const Body& body : list.bodies) body.as_object().emit(sink, {}, true);
    sink.end_list();
  }
};

/// Returns a copy of `block` with `edit` applied to each nested block of one type.
template <class F>
BodyStore with_edited_blocks(const BodyStore& block, std::string_view type, const F& edit) {
  Tape tape;
  tape.append(block.tape().data(), block.items());
  const char* end = block.tape().at(block.tape().size());
  for (const char* item = block.tape().at(block.items()); item != end; item = after_item(item)) {
    if (!is_block_of(item, type)) {
      tape.append(item, static_cast<std::size_t>(after_item(item) - item));
      continue;
    }
    const BlockView before(item);
    const std::vector<std::string_view> labels = before.labels();
    auto body = before.copy<Body>();
    edit(body);
    BodyStore single(block.row());
    single.add_block(Name(type), {labels.data(), labels.size()}, body, before.where());
    tape.append(single.tape().data(), single.tape().size());
  }
  return block.with_items_of(tape);
}

/// Applies `edit` to each body that an argument represents.
template <class F>
void edit_bodies(BodyStore& block, std::string_view name, const F& edit) {
  const ValueReader value = block.get(name);
  std::vector<Body> bodies;
  for (const BlockView& before : block.blocks(name)) bodies.push_back(before.copy<Body>());
  for (Body& body : bodies) edit(body);
  if (value.is_object()) {
    block.set(Name(name), bodies.front().as_object());
  } else {
    block.set(Name(name), BodyObjects{bodies});
  }
}

/// Returns whether `BlockView::blocks` reads the argument as nested blocks.
inline bool represents_blocks(const BodyStore& block, std::string_view name) {
  if (!block.get(name)) return false;
  for (const BlockView& found : block.blocks(name))
    if (found.node() == nullptr) return true;
  return false;
}

}  // namespace detail

/// Removes any nested blocks of one type, including those that a loaded document stores as an
/// argument (see `BlockView::blocks`). Takes linear time.
///
///     doc.edit<Resource>("aws_instance.web", [](Resource& r) { r.erase_blocks("timeouts"); });
template <class Derived>
template <detail::Included>
Derived& FluentBody<Derived>::erase_blocks(std::string_view type) {
  if (detail::represents_blocks(*this, type)) BodyStore::erase(Name(type));
  static_cast<BodyStore&>(*this) = detail::without_blocks(*this, type);
  return self();
}

/// Calls `edit(Body&)` for each nested block of one type, including those that a loaded document
/// stores as an argument. The blocks keep their positions, labels and source locations. Takes
/// linear time.
///
///     r.edit_blocks("ebs_block_device", [](Body& disk) { disk.set("encrypted", true); });
///
/// @throws Error if an edited block is invalid. Exceptions from `edit` propagate. In both cases the
///   enclosing block is unchanged.
template <class Derived>
template <detail::BodyFunction F, detail::Included>
Derived& FluentBody<Derived>::edit_blocks(std::string_view type, const F& edit) {
  static_assert(!detail::takes_copy<F, Body>(),
                "take the body by reference: [](Body& body) { ... }");
  detail::BodyStore edited = detail::with_edited_blocks(*this, type, edit);
  if (detail::represents_blocks(edited, type)) detail::edit_bodies(edited, type, edit);
  static_cast<BodyStore&>(*this) = std::move(edited);
  return self();
}

}  // namespace v1
}  // namespace tfpp
