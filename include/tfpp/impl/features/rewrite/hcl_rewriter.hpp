// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/json_comments.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/document/write/backend_arguments.hpp>
#include <tfpp/impl/document/write/data_blocks.hpp>
#include <tfpp/impl/document/write/hcl_writer.hpp>
#include <tfpp/impl/document/write/key_of_block.hpp>
#include <tfpp/impl/document/write/list_blocks.hpp>
#include <tfpp/impl/features/rewrite/hcl_insertion.hpp>
#include <tfpp/impl/features/rewrite/hcl_value_rewriter.hpp>
#include <tfpp/impl/features/rewrite/original_blank_lines.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Edits a text in native syntax to match a document, preserving the unchanged parts byte for byte.
class HclRewriter {
 public:
  /// @throws Error if the text has syntax errors.
  HclRewriter(const Source& source, FileKind kind, const WriteOptions& options)
      : options_(options), before_(reload(source, kind, source.text)), editor_(source.text) {
    options_.order = Order::insertion;
    writer_.keep_parentheses();
    if (!options_.target) options_.target = source.target;
    if (before_.is_whole) return;
    fail({source.name.empty() ? "the text" : source.name,
          " cannot be written as it was loaded, because it has syntax errors; fix them"});
  }

  /// Lets the text decide all that a save takes for layout: whether a list such as `ingress` is
  /// spelled as blocks, and the spaces at the end of a comment.
  HclRewriter& keep_saved_layout() noexcept {
    keeps_spelling_of_lists_ = true;
    comments_.ignore_final_spaces();
    return *this;
  }

  /// @param is_loaded whether `document` was loaded from this text, so that renamed blocks can be
  /// recognized
  void write(const Document& document, bool is_loaded, Output& out) {
    is_loaded_ = is_loaded;
    if (is_loaded) {
      for (const BlockTree::Entry& entry : tree_of(document).entries())
        entries_[tape_of(document).cursor(entry.block)] = entry;
      blank_lines_.emplace(document);
    }
    const std::size_t start = editor_.line_begin(0);
    rewrite_items({.before = items_of_file(before_.document),
                   .after = items_of_file(document),
                   .start = start});
    editor_.write(out);
  }

 private:
  using ItemList = std::vector<ItemRef>;

  /// Both versions of the body of a block or file.
  struct BodyPair {
    ItemList before{};
    ItemList after{};
    /// The changed block, or null for the file.
    BlockRef block{};
    /// The body of the old block.
    Items old_items{};
    HclCommentRewriter::Anchors anchors{};
    /// Where a first item goes.
    std::size_t start = 0;
    std::string margin{};
  };

  /// Lists `items` without the comments on arguments, which `commented` then returns.
  ItemList list_of(Items items) {
    ItemList out;
    while (!items.empty()) {
      const CommentedItem next = take_item(items);
      if (next.item.as_argument() && !next.items.comments().empty()) commented_[next.item] = next;
      out.push_back(next.item);
    }
    return out;
  }
  [[nodiscard]] CommentedItem commented(ItemRef item) const {
    const auto found = commented_.find(item);
    return found == commented_.end() ? CommentedItem{{}, item} : found->second;
  }
  ItemList items_of_file(const Document& file) {
    ItemList items = list_of(header_of(file).items());
    const auto add = [&](std::size_t at) { items.push_back(tape_of(file).cursor<ItemRef>(at)); };
    tree_of(file).for_each(add,
                           [&](std::uint32_t entry) { add(tree_of(file).entry(entry).block); });
    return items;
  }

  [[nodiscard]] HclPlace place(NodeRef node) const { return values_.place(node); }

  /// Returns the items of a changed block. Where JSON left it open, the text says what is a block.
  ItemList changed_items(BlockRef block, const ItemList& before) {
    std::unordered_map<std::string_view, Tag> spelled;
    for (const ItemRef item : before)
      if (item.tag() != Tag::comment) spelled[item.name()] = item.tag();
    AssumedBlocks assumed(block);
    const auto is_blocks = [&](ArgumentRef argument) {
      const auto found = spelled.find(argument.name());
      if (found == spelled.end() || !is_undecided(block, argument))
        return assumed.contains(argument);
      return found->second == Tag::block &&
             likeness_of(argument.value()) != BlockLikeness::impossible;
    };
    ItemList out;
    for (const ItemRef item : list_of(block.items())) {
      if (const ArgumentRef argument = item.as_argument(); argument && is_blocks(argument)) {
        const BlockExpansion& blocks = expansions_.emplace_back(block, commented(argument));
        for (const ItemRef each : blocks.items()) out.push_back(each);
      } else {
        out.push_back(item);
      }
    }
    return out;
  }

  // Matching.

  /// Returns the name shared by the blocks whose order matters relative to this one, if there is
  /// one.
  static std::string_view sequence_of(const BodyPair& body, ItemRef item) {
    const BlockRef block = item.as_block();
    if (!block || (!body.block && !block.row().ordered)) return {};
    return is_dynamic_block(block) ? block.label(0) : block.type();
  }

  /// Matches the arguments and blocks.
  Pairs match_items(const BodyPair& body) const {
    Matches matches(body.after.size(), unmatched);
    if (!body.block) match_by_origin(body, matches);
    const Pairs alike = pair_left_over(body.before, body.after, matches);
    for (std::size_t j = 0; j < matches.size(); ++j)
      matches[j] = (std::min)({matches[j], alike.in_order[j], alike.moved[j]});
    if (body.before.size() == body.after.size()) match_renamed_arguments(body, matches);
    if (!body.block && !is_loaded_) RenamedBlocks::match(body.before, body.after, matches);
    return with_moves(body, std::move(matches));
  }

  /// The text owns the order, except among the blocks of a sequence.
  Pairs with_moves(const BodyPair& body, Matches matches) const {
    Matches moved =
        release_moved(body.after, matches, [&](ItemRef item) { return sequence_of(body, item); });
    for (std::uint32_t& i : moved)
      if (i != unmatched && !has_own_lines(body.before[i])) i = unmatched;
    return {std::move(matches), std::move(moved)};
  }

  /// The order of comments is a part of the document, so a heading can move. It takes along the
  /// blocks that stand under it in both versions.
  void move_with_headings(const BodyPair& body, Pairs& pairs) const {
    std::vector<std::string_view> old_headings;
    std::string_view heading;
    for (const ItemRef item : body.before) {
      if (item.as_comment()) heading = heading_of(item);
      old_headings.push_back(heading);
    }
    heading = {};
    for (std::size_t j = 0; j < body.after.size(); ++j) {
      std::uint32_t& i = pairs.in_order[j];
      if (body.after[j].as_comment()) {
        heading = i == unmatched ? heading_of(body.after[j]) : std::string_view();
      } else if (i != unmatched && !heading.empty() && old_headings[i] == heading &&
                 has_own_lines(body.before[i])) {
        pairs.moved[j] = std::exchange(i, unmatched);
      }
    }
  }

  [[nodiscard]] bool has_own_lines(ItemRef item) const {
    const TextSpan span = span_of(item);
    return editor_.starts_line(span.begin) && editor_.ends_line(span.end);
  }

  void match_by_origin(const BodyPair& body, Matches& matches) const {
    std::vector<bool> is_taken(body.before.size());
    std::unordered_map<std::size_t, std::uint32_t> blocks;
    for (std::uint32_t i = 0; i < body.before.size(); ++i)
      if (body.before[i].tag() == Tag::block) blocks[place(body.before[i]).whole.begin] = i;
    for (std::size_t j = 0; j < matches.size(); ++j) {
      const auto entry = entries_.find(body.after[j]);
      const auto found = entry == entries_.end() ? blocks.end() : blocks.find(entry->second.origin);
      if (found == blocks.end() || is_taken[found->second] ||
          body.before[found->second].as_block().label_count() !=
              body.after[j].as_block().label_count())
        continue;
      matches[j] = found->second;
      is_taken[found->second] = true;
    }
  }

  static void match_renamed_arguments(const BodyPair& body, Matches& matches) {
    const std::unordered_set<std::uint32_t> taken(matches.begin(), matches.end());
    for (std::uint32_t i = 0; i < matches.size(); ++i) {
      const ArgumentRef before = body.before[i].as_argument();
      const ArgumentRef after = body.after[i].as_argument();
      if (matches[i] != unmatched || taken.contains(i) || !before || !after) continue;
      if (before.reading() == after.reading() && text::is_identifier(after.name()) &&
          spells_same(before.value(), after.value()))
        matches[i] = i;
    }
  }

  // The comments of a block or file itself.

  HclCommentLines own_lines(const BodyPair& body, const ItemList& items,
                            decltype(&HclCommentRewriter::add_old) add) {
    HclCommentLines out;
    std::size_t done = 0;
    for (const ItemRef item : items) {
      const CommentRef comment = item.as_comment();
      if (comment)
        (comments_.*add)(out, comment, body.block ? place_of(comment) : CommentPlace::closing);
      for (; !comment && done < out.size(); ++done)
        if (out[done].place == CommentPlace::closing) out[done].next_item = matching_key(item);
    }
    return out;
  }

  static CommentPlace place_of(CommentRef comment) noexcept {
    if (comment.attachment() == Attachment::block) return CommentPlace::above;
    if (comment.attachment() == Attachment::opening_brace) return CommentPlace::opening;
    return comment.attachment() == Attachment::closing_brace ? CommentPlace::after
                                                             : CommentPlace::closing;
  }

  /// Updates and matches these comments. Returns, by item, the new ones that stand alone.
  std::vector<std::string> update_comments(const BodyPair& body, Matches& matches) {
    const HclCommentLines old = own_lines(body, body.before, &HclCommentRewriter::add_old);
    const HclCommentLines now = own_lines(body, body.after, &HclCommentRewriter::add_new);
    const Matches lines = comments_.update(old, now, body.anchors);
    std::vector<std::string> added(body.after.size());
    for (std::uint32_t line = 0, i = 0, j = 0; line < now.size(); ++line) {
      while (body.after[j] != now[line].comment) ++j;
      if (lines[line] == unmatched) {
        if (now[line].place == CommentPlace::closing) added[j] += now[line].text + '\n';
      } else if (old[lines[line]].place == CommentPlace::closing) {
        while (body.before[i] != old[lines[line]].comment) ++i;
        matches[j] = i;
      }
    }
    for (std::string& text : added)
      if (!text.empty()) text = editor_.styled(text, body.margin);
    return added;
  }

  // Editing.

  /// Returns the start of a block or an argument, including the comments above it.
  [[nodiscard]] std::size_t begin_of(ItemRef item) const {
    const std::size_t begin = place(item).whole.begin;
    const Items items = item.as_block() ? item.as_block().items() : commented(item).items;
    return items.empty() ? begin : (std::min)(begin, place(items.front()).whole.begin);
  }

  [[nodiscard]] TextSpan span_of(ItemRef item) const {
    return {begin_of(item), place(item).whole.end};
  }

  /// A list that the text has already may be right for a version that the table does not cover.
  BlockRef with_data_as_blocks(BlockRef before, BlockRef after) {
    const DataBlocks data(Syntax::native, JsonComments::attach);
    const AttributeBlocks at = attributes_of(after);
    if (at.empty()) return after;
    for (const ArgumentRef argument : before.items().arguments())
      if (data.is_rejected(argument.value(), at[argument.name()])) return after;
    return data.apply(after, at, respelled_.emplace_back());
  }

  void rewrite_block(BlockRef parent, BlockRef before, BlockRef after) {
    if (spells_same_item(before, after)) return;
    if (keeps_spelling_of_lists_ && !parent) {
      ListBlocks lists(respelled_.emplace_back());
      const BlockRef copy = lists.append(after, attributes_of(after), /*was_object=*/false, before,
                                         options_.attributes_as_blocks);
      if (lists.has_changed()) after = copy;
    }
    if (!parent) after = with_data_as_blocks(before, after);
    if (parent && after.label_count() == 1)
      after = with_backend_arguments(after, respelled_.emplace_back());
    const HclPlace own = place(before);
    BodyPair body{.before = list_of(before.items()), .block = after, .old_items = before.items()};
    body.after = changed_items(after, body.before);
    writer_.enter(parent, editor_.indentation(own.whole.begin).size());
    if (!editor_.ends_line(own.core.begin + 1) && !fits_on_its_line(body)) {
      // A block on one line has no room for more.
      std::size_t end = own.whole.end;
      for (const ItemRef item : body.before) end = (std::max)(end, place(item).whole.end);
      blocks_.write_block(after);
      return editor_.replace({begin_of(before), end}, writer_.take());
    }
    if (!same_labels(before, after)) {
      writer_.write_type_and_labels(after);
      editor_.replace(
          {own.whole.begin, place(key_of_block(before, before.label_count())).whole.end},
          writer_.take());
    }
    body.anchors = {own.whole, own.core};
    body.start = editor_.next_line(own.core.begin + 1);
    const auto sample =
        std::ranges::find_if(body.before, [](ItemRef item) { return item.tag() != Tag::comment; });
    body.margin = sample == body.before.end()
                      ? editor_.inner_indentation(own.whole.begin)
                      : std::string(editor_.indentation(place(*sample).whole.begin));
    rewrite_items(body);
  }

  /// Returns whether a block has the same argument as before, if any, and no comment beside it.
  [[nodiscard]] bool fits_on_its_line(const BodyPair& body) const {
    const auto inside = [this](const ItemList& items) {
      std::string out;
      for (const ItemRef item : items) {
        if (!item.as_comment() || is_comment_on(item, Attachment::none)) out += matching_key(item);
        for (const CommentRef comment : commented(item).items.comments()) out += comment.text();
      }
      return out;
    };
    return inside(body.before) == inside(body.after);
  }

  void rewrite_items(const BodyPair& body) {
    Pairs pairs = match_items(body);
    Matches& matches = pairs.in_order;
    std::vector<std::string> lines = update_comments(body, matches);
    if (!body.block) move_with_headings(body, pairs);
    const std::vector<bool> is_kept = Alignment::taken(body.before.size(), matches);
    for (std::size_t j = 0; j < matches.size(); ++j) {
      if (body.after[j].as_comment()) continue;
      if (matches[j] != unmatched) rewrite_item(body, matches[j], j);
      const std::uint32_t i = pairs.moved[j];
      if (i == unmatched) continue;
      lines[j] = editor_.cut_lines(span_of(body.before[i]), [&] { rewrite_item(body, i, j); });
    }
    for (std::size_t i = 0; i < is_kept.size(); ++i)
      if (!is_kept[i] && body.before[i].tag() != Tag::comment)
        editor_.remove_lines(span_of(body.before[i]));
    insert_new(body, matches, std::move(lines));
  }

  void rewrite_item(const BodyPair& body, std::size_t i, std::size_t j) {
    const ItemRef before = body.before[i];
    const ItemRef after = body.after[j];
    if (before.tag() == Tag::block)
      return rewrite_block(body.block, before.as_block(), after.as_block());
    if (before.name() != after.name())
      editor_.replace(place(before).core, after.name(), /*realigns=*/true);
    values_.rewrite_argument(body.block, commented(before), commented(after));
  }

  /// @param lines the text of each item that has moved, and of each new comment
  void insert_new(const BodyPair& body, const Matches& matches, std::vector<std::string> lines) {
    const auto is_new = [&](std::size_t j) {
      return body.after[j].as_comment() ? !lines[j].empty() : matches[j] == unmatched;
    };
    std::size_t first = 0;
    while (first < matches.size() && !is_new(first)) ++first;
    if (first == matches.size()) return;

    const std::vector<bool> is_kept = Alignment::taken(body.before.size(), matches);
    std::vector<HclInsertion::OldItem> old;
    for (const ItemRef item : body.before)
      old.push_back({item.tag(), span_of(item), is_kept[old.size()]});
    HclInsertion insertion(editor_, std::move(old), body.start, /*is_file=*/!body.block,
                           spacing_of(body));
    const std::vector<std::size_t> limits = limits_of(body, matches);
    for (std::size_t j = 0; j < matches.size(); ++j) {
      if (matches[j] != unmatched) insertion.pass(matches[j]);
      if (!is_new(j)) continue;
      if (lines[j].empty()) lines[j] = editor_.styled(written(body, body.after[j]), body.margin);
      insertion.add(body.after[j], std::move(lines[j]), limits[j]);
    }
    insertion.finish();
  }

  /// The body's own blocks decide, or else those of the file.
  BlockSpacing spacing_of(const BodyPair& body) {
    if (!body.block) return {};
    const auto whole = [this](ItemRef item) { return place(item).whole; };
    if (!file_spacing_) {
      file_spacing_.emplace();
      for (const BlockRef block : tape_of(before_.document).items().blocks())
        file_spacing_->count(editor_.text(), block.items(), whole);
    }
    BlockSpacing spacing;
    spacing.count(editor_.text(), body.old_items, whole);
    spacing.fall_back_on(*file_spacing_);
    return spacing;
  }

  /// Returns, for each new block, the line of the next kept block in its sequence.
  [[nodiscard]] std::vector<std::size_t> limits_of(const BodyPair& body,
                                                   const Matches& matches) const {
    std::vector<std::size_t> limits(matches.size(), SIZE_MAX);
    std::unordered_map<std::string_view, std::size_t> next;
    for (std::size_t j = matches.size(); j-- != 0;) {
      const std::string_view sequence = sequence_of(body, body.after[j]);
      if (sequence.empty()) continue;
      if (matches[j] != unmatched)
        next[sequence] = editor_.line_begin(begin_of(body.before[matches[j]]));
      if (next.contains(sequence)) limits[j] = next[sequence];
    }
    return limits;
  }

  std::string written(const BodyPair& body, ItemRef item) {
    writer_.enter(body.block, body.margin.size());
    if (const BlockRef block = item.as_block()) {
      blocks_.write_block(block);
    } else if (const auto found = commented_.find(item); found != commented_.end()) {
      for (const CommentRef comment : found->second.items.before(item).comments())
        writer_.write_comment_above(comment);
      writer_.write_argument(found->second);
    } else {
      writer_.write_argument({{}, item});
    }
    std::string text = joined({writer_.take(), "\n"});
    const auto entry = entries_.find(item);
    if (!blank_lines_ || entry == entries_.end()) return text;
    return blank_lines_->restore(std::move(text), {&entry->second, 1});
  }

  WriteOptions options_;
  bool is_loaded_ = false;
  bool keeps_spelling_of_lists_ = false;
  Reloaded before_;
  HclEditor editor_;
  std::optional<BlockSpacing> file_spacing_{};
  HclWriter blocks_{options_};
  HclValueWriter& writer_ = blocks_.values();
  HclCommentRewriter comments_{before_, editor_, writer_};
  HclValueRewriter values_{before_, editor_, writer_, comments_, options_.line_width};
  /// The entry of each top-level block of the changed document, which says where it was loaded.
  std::unordered_map<NodeRef, BlockTree::Entry, NodeHash> entries_{};
  std::optional<OriginalBlankLines> blank_lines_{};
  std::unordered_map<NodeRef, CommentedItem, NodeHash> commented_{};
  std::deque<BlockExpansion> expansions_{};
  std::deque<Tape> respelled_{};
};

}  // namespace tfpp::detail
