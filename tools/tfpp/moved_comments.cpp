// SPDX-License-Identifier: BSL-1.0
#include "moved_comments.hpp"

#include <tfpp/access.hpp>
#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace tfpp_command {

namespace {

using tfpp::detail::Attachment;
using tfpp::detail::joined;

/// Where one line of a comment stands.
struct LinePlace {
  /// Such as `aws_instance.web.ports[1]`.
  std::string path{};
  /// The path without its indexes, and the value if the item is an element. It stays the same when
  /// other elements or blocks come and go.
  std::string identity{};
};

/// Collects the places of the lines, by the address of their top-level block and their text.
class LinePlaces {
 public:
  using Places = std::map<std::pair<std::string, std::string>, std::vector<LinePlace>>;

  static Places of(const tfpp::Document& document) {
    LinePlaces lines;
    lines.add_items(tfpp::detail::header_of(document).items(), "");
    for (const tfpp::BlockView& block : document.blocks()) {
      lines.address_ = block.address();
      lines.add_items(tfpp::detail::Access::items(block), lines.address_);
    }
    return std::move(lines.places_);
  }

 private:
  void add_items(tfpp::detail::Items items, const std::string& path) {
    std::map<std::string_view, int> counts;
    const std::string prefix = path.empty() ? "" : path + '.';
    while (!items.empty()) {
      const tfpp::detail::CommentedItem next = tfpp::detail::take_item(items);
      if (const tfpp::detail::BlockRef block = next.item.as_block()) {
        std::string own = joined({prefix, block.type()});
        for (const tfpp::detail::ValueRef label : block.labels())
          own.append(".").append(label.text());
        const int index = counts[block.type()]++;
        add_items(block.items(), index == 0 ? own : joined({own, "[", std::to_string(index), "]"}));
      } else if (const tfpp::detail::CommentRef comment = next.item.as_comment()) {
        const bool is_inside = comment.attachment() != Attachment::block;
        add(comment, path.empty() ? "the file" : is_inside ? "the inside of " + path : path, {});
      } else if (!next.items.comments().empty()) {
        add_argument(next, prefix);
      }
    }
  }

  void add_argument(const tfpp::detail::CommentedItem& argument, const std::string& prefix) {
    using tfpp::detail::CommentSlot;
    tfpp::detail::for_each_comment(argument, [&](tfpp::detail::CommentRef comment,
                                                 const CommentSlot& slot) {
      const tfpp::detail::ValueRef item = slot.item;
      const std::string path(slot.path);
      add(comment, prefix + path, path.ends_with(']') && !item.is_compound() ? item.text() : "");
    });
  }

  void add(tfpp::detail::CommentRef comment, const std::string& path, std::string_view element) {
    if (comment.value()) return;
    const std::string identity = joined({without_indexes(path), " ", element});
    for (std::string_view rest = comment.own_text(); !rest.empty();)
      places_[{address_, std::string(tfpp::detail::take_line(rest))}].push_back({path, identity});
  }

  static std::string without_indexes(std::string_view path) {
    std::string out;
    for (std::size_t at = 0; at < path.size(); ++at) {
      const std::size_t end = path[at] == '[' ? path.find_first_not_of("0123456789", at + 1) : at;
      if (end < path.size() && end > at && path[end] == ']') {
        at = end;
      } else {
        out += path[at];
      }
    }
    return out;
  }

  Places places_{};
  std::string address_{};
};

void append_detached(tfpp::detail::Tape& out, tfpp::detail::ItemRef item) {
  using namespace tfpp::detail;
  if (const BlockRef block = item.as_block()) {
    const std::size_t start = TapeBuilder(out).open_like(block);
    for (const ItemRef inner : block.items()) append_detached(out, inner);
    TapeBuilder(out).close_block(start);
    return;
  }
  const CommentRef comment = item.as_comment();
  const bool is_attached =
      comment && !comment.path().empty() && comment.origin().kind != CommentOrigin::json_line;
  is_attached ? TapeBuilder(out).comment(comment.own_text()) : out.append(item);
}

/// Removes the pairs of places from `a` and `b` that agree in `field`.
void remove_pairs(std::vector<LinePlace>& a, std::vector<LinePlace>& b,
                  std::string LinePlace::* field) {
  std::map<std::string, int> in_b;
  std::map<std::string, int> paired;
  for (const LinePlace& place : b) ++in_b[place.*field];
  std::erase_if(a, [&](const LinePlace& place) {
    const bool has_pair = in_b[place.*field]-- > 0;
    paired[place.*field] += has_pair ? 1 : 0;
    return has_pair;
  });
  std::erase_if(b, [&](const LinePlace& place) { return paired[place.*field]-- > 0; });
}

}  // namespace

std::vector<std::string> moved_comments(const tfpp::Document& before, const tfpp::Document& after) {
  LinePlaces::Places old = LinePlaces::of(before);
  if (old.empty()) return {};
  LinePlaces::Places now = LinePlaces::of(after);
  std::set<std::string> notes;
  for (auto& [line, from] : old) {
    std::vector<LinePlace>& to = now[line];
    remove_pairs(from, to, &LinePlace::path);
    remove_pairs(from, to, &LinePlace::identity);
    for (std::size_t i = 0; i < std::min(from.size(), to.size()); ++i)
      notes.insert(joined({"a comment has moved from ", from[i].path, " to ", to[i].path}));
  }
  return {notes.begin(), notes.end()};
}

tfpp::Document with_comments_on_blocks(tfpp::Document document) {
  using namespace tfpp::detail;
  Tape header;
  for (const ItemRef item : tfpp::detail::header_of(document).items())
    append_detached(header, item);
  DocumentAccess::header(document).replace_items(header.items());
  DocumentEditor(document).rebuild([](BlockRef block, std::uint32_t /*entry*/, Tape& out) {
    append_detached(out, block);
    return DocumentEditor::Fate::rewritten;
  });
  return document;
}

}  // namespace tfpp_command
