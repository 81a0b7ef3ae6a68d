// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_origins.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/document_watch.hpp>
#include <tfpp/impl/document/model/file_comments.hpp>
#include <tfpp/impl/document/model/joined_requirements.hpp>
#include <tfpp/impl/document/model/repeated_provider_meta.hpp>
#include <tfpp/impl/document/model/settings_note.hpp>
#include <tfpp/impl/document/tape/item_encoder.hpp>

namespace tfpp {

namespace detail {

/// Returns the end of a message about two blocks that come from the same C++ line or file.
inline const char* repeat_advice(BlockRef block) noexcept {
  const bool is_renamed_by_scope =
      block.row() == grammar::locals_block ||
      (block.label_count() != 0 && block.row() != grammar::provider_block);
  if (!is_renamed_by_scope)
    return "; add it once, and keep it out of a part that is added repeatedly";
  if (!block.is_built())
    return "; to add a file more than once, use a Scope with another name each time";
  return "; if that line runs twice, look for a repeat in your data, give each block its own name, "
         "or use a Scope";
}

}  // namespace detail

TFPP_INLINE Document::Document() noexcept = default;

TFPP_INLINE Document::Document(const Document& other) = default;
TFPP_INLINE Document::Document(Document&& other) noexcept = default;
// NOLINTBEGIN(cppcoreguidelines-slicing): `Watched` takes its own part by value.
TFPP_INLINE Document& Document::operator=(const Document& other) = default;
TFPP_INLINE Document& Document::operator=(Document&& other) noexcept = default;
// NOLINTEND(cppcoreguidelines-slicing)
TFPP_INLINE Document::~Document() = default;

TFPP_INLINE void Document::add_comment(std::string_view text) {
  check_changeable();
  if (detail::holds_values(kind_)) return header_.comment_at_end(text);
  const std::size_t at = tape_.size();
  detail::append_comment(tape_, text, detail::Attachment::none);
  tree_.add_comment(tape_, tape_.cursor<detail::CommentRef>(at));
}

TFPP_INLINE void Document::add_block(const detail::BodyStore& block) {
  check_changeable();
  using namespace detail;
  const grammar::BlockType& row = top_level_row(kind_, block);
  if (settings_noter != nullptr && !is_from_settings(block.node())) [[unlikely]]
    return add_block((*settings_noter)(block));
  if (row == grammar::terraform_block && join_requirements(block)) [[unlikely]]
    return;
  const std::size_t at = tape_.size();
  try {
    append_top_level(tape_, block, row);
    declarations_.enter(
        tree_, tape_, tape_.cursor<BlockRef>(at), BlockTree::none,
        [&](const Collision& collision) { fail_collision(collision, block.node()); });
    // Saves 5 % of the time to build and write. It comes last, so that the lookup of the name does
    // not wait behind it.
    tape_.prefetch_free_space();
  } catch (...) {
    tape_.truncate(at);
    throw;
  }
}

TFPP_NOINLINE TFPP_INLINE bool Document::join_requirements(const detail::BodyStore& block) {
  using namespace detail;
  const std::uint32_t entry = entry_to_join(*this, block.node());
  if (entry == BlockTree::none) return false;
  const BlockRef added = block.items().block(grammar::required_providers_block.name);
  const BodyStore both = with_requirements(block_of(*this, entry), added);
  Tape rest;
  for (const ItemRef item : block.items())
    if (item != added) rest.append(item);
  // The rest comes first, because it may conflict and throw.
  if (!rest.items().empty()) add_block(block.with_items(rest.items()));
  const std::size_t at = tape_.size();
  append_top_level(tape_, both, grammar::terraform_block);
  unused_ += block_of(*this, entry).byte_size();
  DocumentWatch::move_block(*this, entry, at);
  return true;
}

TFPP_INLINE void Document::add_part(const Document& other) {
  check_changeable();
  if (&other.checked() == &checked()) return add_part(Document(other));
  check_addition(other);
  append(other, [this](const detail::BodyStore& block) {
    const std::optional<detail::BodyStore> rest =
        detail::without_repeated_provider_meta(*this, block);
    if (!rest) return add_block(block);
    if (!rest->items().empty()) add_block(*rest);
  });
}

TFPP_INLINE void Document::check_addition(const Document& other) const {
  using namespace detail;
  if (other.kind_ != kind_) {
    fail({file_row(other.kind_).name, " cannot be added to ", file_row(kind_).name,
          "; save it as a file of its own, in a root with file(name, document)"});
  }
  // A document that loaded with errors can conflict with itself.
  Document alone(kind_);
  for (const BlockTree::Entry& entry : other.tree_.entries()) {
    const BlockRef block = block_of(other, entry);
    declarations_.check(tree_, tape_, block, [&](const Collision& collision) {
      if (repeats_provider_meta(*this, collision.item)) return;
      if (collision.what != grammar::required_providers_block.name ||
          entry_to_join(*this, block) == BlockTree::none)
        fail_collision(collision, block);
    });
    alone.add_block(BodyStore::copy_of(block));
  }
}

TFPP_INLINE void Document::append(const Document& other,
                                  detail::FunctionRef<void(const detail::BodyStore&)> add_one) {
  using namespace detail;
  const bool is_first = tape_.empty() && header_.items().empty();
  if (!holds_values(kind_)) {
    add_leading_comments(*this, other);
  } else if (!other.header_.items().empty()) {
    BodyStore combined = header_;
    combined.add_items(other.header_);
    header_.swap(combined);
  }
  DocumentAccess::inherit_loss(*this, other);
  OriginCopier origins(*this, other);
  other.tree_.for_each(
      [&](std::size_t at) {
        const auto comment = other.tape_.cursor<CommentRef>(at);
        if (is_first || comment.attachment() != Attachment::block ||
            !has_header_comment(*this, comment))
          add_comment_between(*this, comment, comment.attachment());
      },
      [&](std::uint32_t entry) {
        const std::size_t next = size();
        add_one(BodyStore::copy_of(block_of(other, entry)));
        if (size() > next) origins.copy(entry, next);
      });
}

TFPP_NOINLINE TFPP_COLD TFPP_INLINE void Document::fail_change() const {
  using namespace detail;
  std::string name(file_row(checked().kind_).name);
  if (!empty()) name += " with " + describe_with_place(block_of(*this, 0));
  fail({name,
        ": this document has already been added, or its root or module has, so the change would "
        "be lost; make the change before you add it; to reuse the document, change a copy, as in "
        "`auto copy = document;`"});
}

TFPP_INLINE void Document::fail_collision(const detail::Collision& collision,
                                          detail::BlockRef later) const {
  const std::string here = detail::block_place(later);
  if (collision.earlier == tree_.entries().size()) {
    detail::fail({collision.what, " is declared twice in the block created at ", here,
                  "; it must be unique within ", detail::scope_of(collision, kind_)});
  }
  const std::string there = detail::block_place(detail::block_of(*this, collision.earlier));
  if (collision.what == grammar::required_providers_block.name) {
    detail::fail({collision.what, " is declared twice, at ", there, " and at ", here,
                  "; give a provider the same source and version in both, or change the first "
                  "with edit<Terraform>"});
  }
  if (!collision.conflicts_with.empty()) {
    detail::fail({collision.what, ", at ", here, ", cannot be combined with ",
                  collision.conflicts_with, ", at ", there, "; use only one of them"});
  }
  detail::fail({collision.what, " is declared twice, at ", there,
                detail::is_from_settings(later) ? "," : "", " and at ", here,
                "; it must be unique within ", detail::scope_of(collision, kind_),
                there == here ? detail::repeat_advice(later) : ""});
}

}  // namespace tfpp
