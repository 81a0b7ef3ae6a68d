// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/stable_sort.hpp>
#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/model/json_comments.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/document/write/data_blocks.hpp>
#include <tfpp/impl/document/write/hcl_writer.hpp>
#include <tfpp/impl/document/write/key_of_block.hpp>
#include <tfpp/impl/document/write/list_blocks.hpp>
#include <tfpp/impl/files/rewrite/hcl_value_rewriter.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Edits a text in native syntax to match a document, preserving the unchanged parts byte for byte.
class HclRewriter {
 public:
  /// @throws Error if the text has syntax errors.
  HclRewriter(const Source& source, FileKind kind, const WriteOptions& options)
      : options_(options), before_(reload(source, kind, source.text)), editor_(source.text) {
    options_.order = Order::insertion;
    if (!options_.target) options_.target = source.target;
    if (before_.is_whole) return;
    fail({source.name.empty() ? "the text" : source.name,
          " cannot be written as it was loaded, because it has syntax errors; fix them"});
  }

  /// Lets the text decide whether a list such as `ingress` is spelled as blocks.
  HclRewriter& keep_spelling_of_lists() noexcept {
    keeps_spelling_of_lists_ = true;
    return *this;
  }

  /// @param is_loaded whether `document` was loaded from this text, so that renamed blocks can be
  /// recognized
  void write(const Document& document, bool is_loaded, Output& out) {
    is_loaded_ = is_loaded;
    if (is_loaded) {
      for (const BlockTree::Entry& entry : document.tree().entries())
        origins_[document.tape().cursor(entry.block)] = entry.origin;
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
    ItemList items = list_of(file.header().items());
    const auto add = [&](std::size_t at) { items.push_back(file.tape().cursor<ItemRef>(at)); };
    file.tree().for_each(add, [&](std::uint32_t entry) { add(file.tree().entry(entry).block); });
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
  Matches match_items(const BodyPair& body) const {
    Matches matches(body.after.size(), unmatched);
    std::vector<bool> is_taken(body.before.size());
    if (!body.block) match_by_origin(body, matches, is_taken);
    KeyMatching matching;
    for (std::uint32_t i = 0; i < body.before.size(); ++i)
      if (body.before[i].tag() != Tag::comment && !is_taken[i])
        matching.add_before(matching_key(body.before[i]), i);
    for (std::uint32_t j = 0; j < body.after.size(); ++j)
      if (body.after[j].tag() != Tag::comment && matches[j] == unmatched)
        matching.add_after(matching_key(body.after[j]), j);
    matching.run([&](std::uint32_t i,
                     std::uint32_t j) { return has_same_content(body.before[i], body.after[j]); },
                 [&](std::uint32_t i, std::uint32_t j) { matches[j] = i; });
    // A block that has overtaken another in its sequence is written anew.
    std::unordered_map<std::string_view, std::uint32_t> last;
    for (std::size_t j = 0; j < matches.size(); ++j) {
      const std::string_view sequence = sequence_of(body, body.after[j]);
      if (sequence.empty() || matches[j] == unmatched) continue;
      std::uint32_t& latest = last[sequence];
      latest = (std::max)(latest, matches[j]);
      if (latest != matches[j]) matches[j] = unmatched;
    }
    if (body.before.size() == body.after.size()) match_renamed_arguments(body, matches);
    if (!body.block && !is_loaded_) match_renamed_blocks(body.before, body.after, matches);
    return matches;
  }

  void match_by_origin(const BodyPair& body, Matches& matches, std::vector<bool>& is_taken) const {
    std::unordered_map<std::size_t, std::uint32_t> blocks;
    for (std::uint32_t i = 0; i < body.before.size(); ++i)
      if (body.before[i].tag() == Tag::block) blocks[place(body.before[i]).whole.begin] = i;
    for (std::size_t j = 0; j < matches.size(); ++j) {
      const auto origin = origins_.find(body.after[j]);
      const auto found = origin == origins_.end() ? blocks.end() : blocks.find(origin->second);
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
    return added;
  }

  // Editing.

  /// Returns the start of a block or an argument, including the comments above it.
  [[nodiscard]] std::size_t begin_of(ItemRef item) const {
    const std::size_t begin = place(item).whole.begin;
    const Items items = item.as_block() ? item.as_block().items() : commented(item).items;
    return items.empty() ? begin : (std::min)(begin, place(items.front()).whole.begin);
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
    if (!parent) after = with_data_as_blocks(before, after);
    if (keeps_spelling_of_lists_ && !parent) {
      ListBlocks lists(respelled_.emplace_back());
      const BlockRef copy = lists.append(after, attributes_of(after), /*was_object=*/false, before,
                                         options_.attributes_as_blocks);
      if (lists.has_changed()) after = copy;
    }
    const HclPlace own = place(before);
    BodyPair body{.before = list_of(before.items()), .block = after};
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
    Matches matches = match_items(body);
    std::vector<bool> stays(body.before.size());
    for (std::size_t j = 0; j < matches.size(); ++j) {
      if (matches[j] == unmatched) continue;
      stays[matches[j]] = true;
      const ItemRef before = body.before[matches[j]];
      const ItemRef after = body.after[j];
      if (before.tag() == Tag::block) {
        rewrite_block(body.block, before.as_block(), after.as_block());
        continue;
      }
      if (before.name() != after.name())
        editor_.replace(place(before).core, after.name(), /*realigns=*/true);
      values_.rewrite_argument(body.block, commented(before), commented(after));
    }
    for (std::size_t i = 0; i < stays.size(); ++i)
      if (!stays[i] && body.before[i].tag() != Tag::comment)
        editor_.remove_lines({begin_of(body.before[i]), place(body.before[i]).whole.end});
    const std::vector<std::string> comments = update_comments(body, matches);
    insert_new(body, matches, comments);
  }

  /// The line before which the next new item goes.
  struct Cursor {
    std::size_t at = 0;
    /// The kind of item above it, or null at the start of the body.
    Tag previous = Tag::null;
  };

  /// Inserts each new argument after the previous argument, and anything else after the previous
  /// item.
  void insert_new(const BodyPair& body, const Matches& matches,
                  const std::vector<std::string>& comments) {
    Cursor any{body.start};
    Cursor argument = any;
    const std::vector<std::size_t> limits = limits_of(body, matches);
    std::vector<NewItem> added;
    for (std::size_t j = 0; j < matches.size(); ++j) {
      const ItemRef item = body.after[j];
      const Tag tag = item.tag();
      if (matches[j] != unmatched) {
        const std::size_t end = place(body.before[matches[j]]).whole.end;
        const Cursor below{editor_.next_line(end), tag};
        if (below.at > any.at && editor_.ends_line(end)) any = below;
        if (tag == Tag::argument || (tag == Tag::comment && !body.block))
          argument = tag == Tag::argument ? below : any;
      }
      if (tag == Tag::comment ? comments[j].empty() : matches[j] != unmatched) continue;
      Cursor cursor = tag == Tag::argument ? argument : any;
      if (limits[j] < cursor.at) cursor = {limits[j]};
      added.push_back({cursor, tag, tag == Tag::comment ? comments[j] : written(body, item)});
    }
    insert_all(added, body.margin);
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

  struct NewItem {
    Cursor cursor{};
    Tag tag = Tag::argument;
    std::string lines{};
  };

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
    return joined({writer_.take(), "\n"});
  }

  /// Inserts the items, with a blank line on each side of a block or comment.
  void insert_all(std::vector<NewItem>& items, std::string_view margin) {
    sort_stably(items.begin(), items.end(),
                [](const NewItem& a, const NewItem& b) { return a.cursor.at < b.cursor.at; });
    for (auto item = items.begin(); item != items.end();) {
      const std::size_t at = item->cursor.at;
      Tag previous = item->cursor.previous;
      std::string lines;
      for (; item != items.end() && item->cursor.at == at; previous = item++->tag) {
        if (previous != Tag::null && (previous != item->tag || previous != Tag::argument))
          lines += '\n';
        lines += item->lines;
      }
      std::string_view rest = editor_.text().substr(at);
      const std::string_view next = without_outer_space(take_line(rest));
      const bool is_block_next = next.ends_with('{') && next.find('=') == std::string_view::npos;
      if (!next.empty() && next[0] != '}' && (previous != Tag::argument || is_block_next))
        lines += '\n';
      editor_.insert_lines(at, lines, margin);
    }
  }

  WriteOptions options_;
  bool is_loaded_ = false;
  bool keeps_spelling_of_lists_ = false;
  Reloaded before_;
  HclEditor editor_;
  HclWriter blocks_{options_};
  HclValueWriter& writer_ = blocks_.values();
  HclCommentRewriter comments_{before_, editor_, writer_};
  HclValueRewriter values_{before_, editor_, writer_};
  /// Where each top-level block of the changed document began in the text.
  std::unordered_map<NodeRef, std::uint32_t, NodeHash> origins_{};
  std::unordered_map<NodeRef, CommentedItem, NodeHash> commented_{};
  std::deque<BlockExpansion> expansions_{};
  std::deque<Tape> respelled_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
