// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/item_encoder.hpp>
#include <tfpp/impl/document/tape/loaded_file.hpp>
#include <tfpp/impl/document/write/block_check.hpp>
#include <tfpp/impl/load/body_check.hpp>
#include <tfpp/impl/load/declaration_check.hpp>
#include <tfpp/impl/load/label.hpp>
#include <tfpp/impl/load/lazy_parts.hpp>
#include <tfpp/impl/load/once_folding.hpp>

#include <cstddef>
#include <source_location>
#include <string_view>

namespace tfpp::detail {

/// Opens and closes the file and its blocks, and registers top-level blocks with the document.
class BlockLoader {
 public:
  BlockLoader(LoadState& state, LoadReporter& reporter) noexcept
      : state_(state), reporter_(reporter), declarations_(state, reporter) {}

  void begin_file() { push_body(*state_.context().file, 0); }

  void end_file() {
    if (state_.context().file->has_required_items) BodyCheck(state_, reporter_).check_complete();
    state_.bodies().pop();
    // The arguments have been copied to the header.
    if (holds_values(*state_.context().file)) state_.tape().truncate(0);
  }

  /// Opens a block with the first `labels` stored labels. Terraform reports it at `token`.
  void begin_block(const grammar::BlockType& listed, std::string_view type, std::size_t labels,
                   TokenIndex token) {
    std::string_view views[max_labels];
    // Asking for the last label grows the array now, so that the views stay valid.
    LoadedLabel* const stored = &label(max_labels - 1) - (max_labels - 1);
    for (std::size_t i = 0; i < labels; ++i) views[i] = stored[i].text();
    const grammar::BlockType& row =
        listed == grammar::provisioner_block    ? grammar::provisioner_block_of(views[0])
        : listed == grammar::provider_map_block ? grammar::provider_nested_block
                                                : listed;

    Tape& tape = state_.tape();
    const std::size_t at = tape.size();
    append_block_head(tape, row, key_of_type(row, type), {views, labels}, std::source_location());
    mark_loaded(tape, at, state_.context().file_name);
    for (std::size_t i = 0; i < listed.labels.size(); ++i)
      stored[i].check(listed, i, state_.context(), reporter_);
    OpenBody& body = push_body(row, token);
    body.begin = state_.token();
    body.label = labels == 0 ? no_token : stored[labels - 1].token();
    body.at = at;
    body.items = tape.size();
    if (state_.context().schemas != nullptr) {
      body.schema = state_.context().schemas->of(parent().schema, row, type, views[0], views[1]);
      if (row == grammar::provider_nested_block && parent().array_row != nullptr)
        add_flag(tape.bytes_at(at), BlockFlag::in_array);
      if (body.schema.is_block()) add_flag(tape.bytes_at(at), BlockFlag::is_known);
    }
    body.is_open = row.content == grammar::Content::provider_schema && !body.schema;
    if (parent().last_block != OpenBody::no_block)
      BodyCheck(state_, reporter_).check_siblings(parent());
  }

  /// Offers the `dynamic` blocks that close from now on to `folding`, unless that is null.
  void fold_with(OnceFolding* folding) noexcept { folding_ = folding; }

  void end_block() {
    OpenBody& body = state_.bodies().top();
    finish_block(state_.tape(), body.at);
    if (body.generates) add_flag(state_.tape().bytes_at(body.at), BlockFlag::generates_blocks);
    may_have_unfinished_ = may_have_unfinished_ || may_be_unfinished(*body.row);
    if (body.row->has_required_items) {
      // A folded block had all its required items, so it needs no check.
      const bool is_folded = folding_ != nullptr && folding_->fold(state_);
      if (!is_folded) BodyCheck(state_, reporter_).check_complete();
    }
    if (state_.bodies().size() > 2) {
      add_to_parent(body);
    } else {
      add_to_document(body);
    }
    state_.bodies().pop();
  }

  [[nodiscard]] bool may_have_unfinished() const noexcept { return may_have_unfinished_; }

  /// Returns label number `i` of the next block in the innermost body.
  LoadedLabel& label(std::size_t i) {
    const std::size_t at = (state_.bodies().size() - 1) * max_labels + i;
    while (labels_.size() <= at) labels_.push();
    return labels_[at];
  }

 private:
  OpenBody& parent() noexcept { return state_.bodies()[state_.bodies().size() - 2]; }

  /// Prefers the grammar's spelling of the type, which needs no copy.
  static text::KeyText key_of_type(const grammar::BlockType& row, std::string_view type) noexcept {
    return !type.empty() && text::same_name(type, row.name)
               ? text::KeyText::from_static_identifier(row.name)
               : text::KeyText::from_text(type);
  }

  OpenBody& push_body(const grammar::BlockType& row, TokenIndex token) {
    OpenBody& body = state_.bodies().push();
    body.row = &row;
    body.at = body.items = 0;
    body.last_block = OpenBody::no_block;
    body.token = token;
    body.generates = false;
    body.is_open = false;
    body.names.clear();
    body.blocks.clear();
    return body;
  }

  void add_to_parent(const OpenBody& body) {
    OpenBody& outer = parent();
    if (outer.last_block != OpenBody::no_block)
      set_next_of_block(state_.tape().bytes_at(outer.last_block),
                        node_size(body.at - outer.last_block));
    outer.last_block = body.at;
    if (outer.row->content == grammar::Content::closed)
      outer.blocks.push_back({body.at - outer.at, body.token, body.label});
    outer.generates = outer.generates || body.row == grammar::dynamic_block;
  }

  void add_to_document(const OpenBody& body) {
    DocumentAccess::declarations(state_.document())
        .enter(DocumentAccess::tree(state_.document()), state_.tape(),
               state_.tape().cursor<BlockRef>(body.at), body.begin,
               [&](const Collision& collision) { declarations_.report(collision, body); });
    declarations_.remember(body);
    if (!reporter_.findings().empty()) LazyParts(state_).resolve(reporter_.findings());
  }

  LoadState& state_;
  LoadReporter& reporter_;
  DeclarationCheck declarations_;
  OnceFolding* folding_ = nullptr;
  bool may_have_unfinished_ = false;
  /// `max_labels` entries for each open body.
  ReusedStack<LoadedLabel> labels_{};
};

}  // namespace tfpp::detail
