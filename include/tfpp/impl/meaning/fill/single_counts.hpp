// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/edit/rename_options.hpp>
#include <tfpp/blocks/changes.hpp>
#include <tfpp/impl/document/tape/content_key.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/meaning/edit/document_editor.hpp>
#include <tfpp/impl/meaning/fill/destroy_provisioners.hpp>
#include <tfpp/impl/meaning/fill/replaced_values.hpp>
#include <tfpp/impl/meaning/fill/single_count_expression.hpp>
#include <tfpp/impl/meaning/fill/single_count_moves.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace tfpp::detail {

/// Implements `remove_single_counts`.
class SingleCountRemover {
 public:
  SingleCountRemover(Document& document, const RenameOptions& options)
      : document_(document), options_(options) {}

  void run() {
    MovesByBlock moves(document_);
    for (const BlockTree::Entry& entry : tree_of(document_).entries()) {
      const BlockRef block = block_of(document_, entry);
      if (!has_single_count(block)) continue;
      if (block.row() == grammar::module_block && !options_.moved) continue;
      if (const std::optional<Address> address = BlockAddress::of(block).reference())
        choose(block, address->text(), moves.of(address->text()));
    }
    if (addresses_.empty() && new_moves_.empty()) return;
    Checkpoint::change_or_restore(document_, [this](const Watch&) {
      DocumentEditor(document_).rebuild(
          [this](BlockRef block, std::uint32_t, Tape& tape) { return rewrite(block, tape); });
      document_.add(new_moves_);
    });
  }

 private:
  using Fate = DocumentEditor::Fate;

  static bool has_single_count(BlockRef block) {
    if (grammar::find_argument(block.row(), "count") == nullptr) return false;
    const ValueRef count = block.items().value("count");
    if (!count || block.items().argument("for_each")) return false;
    if (count.tag() == Tag::number) return without_final_zeros(count.text()) == "1";
    if (!count.is_text() && !count.is_expression()) return false;
    const TextRole role = role_of(count, grammar::Reading::expression, /*is_key=*/false);
    if (role == TextRole::data) return count.text() == "1";
    const ParsedSyntax parsed = parse_as(role, count.text());
    return parsed.ok() && parsed.tree().root().text() == "1";
  }

  /// Release 0.10 removed this `count` too, so a state may have the object without an index.
  void keep_count(const std::string& address, const SingleCountMoves& moves) {
    if (!moves.adding_index.empty()) return;
    const std::string instance = address + "[0]";
    if (moves.removes_index || moves.ends_at_first_instance) {
      const std::string remedy =
          moves.removes_index
              ? joined({"Remove the moved block from ", instance, " to ", address})
              : joined({"Let the moved block that ends at ", instance, " end at ", address});
      fail({"cannot remove the single counts: ", address,
            " keeps its count, because a provisioner reads count.index on destruction. It needs a "
            "move from ",
            address, " to ", instance, ", which conflicts with another move. ", remedy});
    }
    new_moves_.emplace_back(address, instance, options_.where);
  }

  /// Plans to remove the `count` of `block`, and to keep its objects.
  void choose(BlockRef block, const std::string& address, const SingleCountMoves& moves) {
    if (moves.needs_count) return;
    if (reads_index_on_destruction(block)) return keep_count(address, moves);
    addresses_.insert(address);
    blocks_.insert(block);
    const bool is_module = block.row() == grammar::module_block;
    if (!is_module && block.row() != grammar::resource_block) return;
    dropped_moves_.insert(moves.adding_index.begin(), moves.adding_index.end());
    if (moves.removes_index || (!is_module && !moves.is_named)) return;
    const std::string instance = address + "[0]";
    for (const BlockRef move : moves.from_other_instance) new_targets_.emplace(move, instance);
    new_moves_.emplace_back(instance, address, options_.where);
  }

  Fate rewrite(BlockRef block, Tape& tape) const {
    if (block.row() == grammar::moved_block) return rewrite_move(block, tape);
    const bool is_single = blocks_.contains(block);
    ReplacedValues values;
    bool has_changed = is_single;
    walk_block(block, [&](const ValuePosition& at) {
      const std::optional<Value> value = updated(at, is_single);
      if (!value) return;
      values.replace(node_of(at.value), {*value});
      has_changed = true;
    });
    if (!has_changed) return Fate::kept;
    Tape copy;
    values.copy(copy, block);
    if (is_single) {
      append_without_count(tape, copy.cursor<BlockRef>());
    } else {
      tape.append(copy.cursor<BlockRef>());
    }
    return Fate::rewritten;
  }

  /// The lines above `count` are often about the whole block, as a scanner's directive is. They
  /// stay, as a comment that stands alone.
  static void append_without_count(Tape& tape, BlockRef block) {
    Tape copy;
    const std::size_t start = TapeBuilder(copy).open_like(block);
    for (const ItemRef item : block.items()) {
      const CommentRef comment = item.as_comment();
      if (comment && comment.attachment() == Attachment::next_argument &&
          comment.path() == "count") {
        append_comment(copy, comment.own_text(), Attachment::none);
      } else {
        copy.append(item);
      }
    }
    BodyStore result = BodyStore::copy_of(TapeBuilder(copy).close_block(start));
    result.erase("count");
    tape.append(result.node());
  }

  /// The addresses in a move describe earlier states, so they keep their indexes.
  Fate rewrite_move(BlockRef move, Tape& tape) const {
    if (dropped_moves_.contains(move)) return Fate::dropped;
    const auto target = new_targets_.find(move);
    if (target == new_targets_.end()) return Fate::kept;
    BodyStore result = BodyStore::copy_of(move);
    result.set("to", target->second);
    tape.append(result.node());
    return Fate::rewritten;
  }

  /// Returns the new form of a value or key, or nothing if it does not change.
  [[nodiscard]] std::optional<Value> updated(const ValuePosition& at, bool is_single) const {
    const ValuePlace& place = place_of(at.value);
    const TextRole role = role_at(at);
    if (role == TextRole::data || is_json_comment(at)) return std::nullopt;
    const SingleCountExpression expression(addresses_, at, role, is_single);
    if (node_of(at.value).is_text() && role != TextRole::template_text) return expression.source();
    std::optional<Value> value = expression.result();
    if (!value) return std::nullopt;
    if (place.role() == grammar::Role::condition) return with_reference(*value);
    if (!at.is_key || node_of(*value).is_text()) return value;
    if (node_of(*value).tag() == Tag::number) return Value(node_of(*value).text());
    return to_expr(*value);
  }

  Document& document_;
  const RenameOptions& options_;
  SingleBlocks addresses_{};
  std::unordered_set<BlockRef, NodeHash> blocks_{};
  std::unordered_set<BlockRef, NodeHash> dropped_moves_{};
  /// The new `to` of existing moves.
  std::unordered_map<BlockRef, std::string, NodeHash> new_targets_{};
  std::vector<Moved> new_moves_{};
};

}  // namespace tfpp::detail
