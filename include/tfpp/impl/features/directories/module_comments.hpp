// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/file_comments.hpp>

#include <cstddef>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace tfpp::detail {

/// Gives a module the comments that precede the first block of each file. Each distinct header
/// appears once: a license at the top, and any other above the blocks of its file. The files must
/// outlive this object.
class ModuleComments {
 public:
  /// Call this before adding the blocks of `file` to `module`.
  void add(Document& module, const Document& file) {
    const CommentRef heading = first_heading(file);
    const Items comments = header_of(file).items();
    for (const CommentRef comment : comments.comments()) {
      if (comment != heading && is_repeat(comment)) continue;
      const bool belongs_at_top = !is_native_text(comment) || is_license_notice(comment);
      if (tape_of(module).empty()) {
        top_.push_back(comment);
        if (belongs_at_top) notices_end_ = top_.size();
      } else if (belongs_at_top) {
        top_.insert(top_.begin() + static_cast<std::ptrdiff_t>(notices_end_), comment);
        ++notices_end_;
      } else {
        add_comment_between(module, comment,
                            comment == heading ? Attachment::none : Attachment::block);
      }
    }
    for (const CommentRef comment : comments.before(heading).comments())
      if (!comment.value()) seen_.insert(comment.text());
  }

  /// Stores the comments for the top of `module`, as separate paragraphs.
  void finish(Document& module) const {
    if (top_.empty()) return;
    Tape header;
    for (const CommentRef comment : top_)
      append_file_comment(header, comment, header.empty() ? Attachment::block : Attachment::none);
    DocumentAccess::header(module).append_items(header.items());
  }

 private:
  [[nodiscard]] bool is_repeat(CommentRef comment) const {
    if (!comment.value()) return seen_.contains(comment.text());
    for (const CommentRef other : top_)
      if (is_same_file_comment(other, comment)) return true;
    return false;
  }

  std::unordered_set<std::string_view> seen_{};
  std::vector<CommentRef> top_{};
  /// The comments in `top_` from this index on are about the first blocks, and stay next to them.
  std::size_t notices_end_ = 0;
};

}  // namespace tfpp::detail
