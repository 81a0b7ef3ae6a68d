// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/load/declaration_check.hpp>
#include <tfpp/impl/files/load/label.hpp>
#include <tfpp/impl/files/load/lazy_parts.hpp>
#include <tfpp/impl/files/load/property_loader.hpp>

#include <cstddef>
#include <source_location>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The third level of the loader: opens and closes the file and its blocks, and registers top-level
/// blocks with the document.
class BlockLoader : public PropertyLoader {
 public:
  using PropertyLoader::PropertyLoader;

 protected:
  void begin_file() { push_body(*context().file, 0); }

  void end_file() {
    reporter().set_muted(false);
    if (!reporter().findings().empty()) foreign_document().report(reporter());
    if (context().file->has_required_items) body_check().check_complete();
    bodies().pop();
    // The arguments have been copied to the header.
    if (holds_values(*context().file)) tape().truncate(0);
  }

  /// Stores a label for the blocks that follow.
  [[gnu::noinline]] void start_label(std::string_view text) {
    LoadFrame& frame = top();
    frame.has_labels = true;
    label(frame.labels).assign(text, strings().is_in_source(text), token());
  }

  /// Opens a block with the first `labels` stored labels. Terraform reports it at `token`.
  void begin_block(const grammar::BlockType& listed, std::size_t labels, TokenIndex token) {
    const bool is_unknown = is_unknown_type(listed);
    if (is_unknown && std::exchange(property().is_reserved_block, false)) {
      reporter().unknown_property(*context().file, unknown_type(), property().token);
      reporter().set_muted(true);
    }
    begin_block(listed, is_unknown ? unknown_type() : block_type(listed), labels, token);
  }
  void begin_block(const grammar::BlockType& listed, std::string_view type, std::size_t labels,
                   TokenIndex token) {
    std::string_view views[max_labels];
    // Asking for the last label grows the array now, so that the views stay valid.
    LoadedLabel* const stored = &label(max_labels - 1) - (max_labels - 1);
    for (std::size_t i = 0; i < labels; ++i) views[i] = stored[i].text();
    if (labels != 0) document().tree().expect(views[labels - 1]);
    const grammar::BlockType& row =
        &listed == &grammar::provisioner_block    ? grammar::provisioner_block_of(views[0])
        : &listed == &grammar::provider_map_block ? grammar::provider_nested_block
                                                  : listed;

    const std::size_t at = tape().size();
    append_block_head(tape(), row, key_of_type(row, type), {views, labels}, std::source_location());
    for (std::size_t i = 0; i < listed.labels.size(); ++i)
      stored[i].check(listed, i, context(), reporter());
    OpenBody& body = push_body(row, token);
    body.begin = this->token();
    body.label = labels == 0 ? no_token : stored[labels - 1].token();
    body.at = at;
    body.items = tape().size();
    if (context().schemas != nullptr) [[unlikely]] {
      body.schema = context().schemas->of(parent().schema, row, type, views[0], views[1]);
      if (&row == &grammar::provider_nested_block && top().kind == Kind::blocks)
        add_flag(tape().at(at), in_array);
    }
    body.is_open = row.content == grammar::Content::provider_schema && !body.schema;
    if (parent().last_block != OpenBody::no_block) body_check().check_siblings(parent());
  }

  void end_block() {
    OpenBody& body = bodies().top();
    Node node = read_node(tape().at(body.at));
    node.size = node_size(tape().size() - body.at - sizeof node);
    if (body.generates) node.flags |= generates_blocks;
    write_node(tape().at(body.at), node);
    if (body.row->has_required_items) body_check().check_complete();
    if (bodies().size() > 2) {
      add_to_parent(body);
    } else {
      add_to_document(body);
    }
    bodies().pop();
  }

  /// Returns label number `i` of the next block in the innermost body.
  LoadedLabel& label(std::size_t i) {
    const std::size_t at = (bodies().size() - 1) * max_labels + i;
    while (labels_.size() <= at) labels_.emplace_back();
    return labels_[at];
  }

 private:
  OpenBody& parent() noexcept { return bodies()[bodies().size() - 2]; }

  /// Prefers the grammar's spelling of the type, which needs no copy.
  static text::KeyText key_of_type(const grammar::BlockType& row, std::string_view type) noexcept {
    return !type.empty() && text::same_name(type, row.name)
               ? text::KeyText::from_static_identifier(row.name)
               : text::KeyText::from_text(type);
  }

  OpenBody& push_body(const grammar::BlockType& row, TokenIndex token) {
    OpenBody& body = bodies().push();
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
      set_next_of_block(tape().at(outer.last_block), node_size(body.at - outer.last_block));
    outer.last_block = body.at;
    if (outer.row->content == grammar::Content::closed)
      outer.blocks.push_back({body.at - outer.at, body.token, body.label});
    outer.generates = outer.generates || body.row == &grammar::dynamic_block;
  }

  void add_to_document(const OpenBody& body) {
    DocumentAccess::declarations(document())
        .enter(DocumentAccess::tree(document()), tape().data(), tape().at(body.at), body.begin,
               [&](const Collision& collision) { declarations_.report(collision, body); });
    declarations_.remember(body);
    if (!reporter().findings().empty()) [[unlikely]]
      LazyParts(*this).resolve(reporter().findings());
  }

  /// `max_labels` entries for each open body.
  std::vector<LoadedLabel> labels_{};
  DeclarationCheck declarations_{*this, reporter()};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
