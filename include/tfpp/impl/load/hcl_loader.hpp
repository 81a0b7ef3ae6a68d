// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/document/model/comment_slots.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/document/write/tall_values.hpp>
#include <tfpp/impl/load/block_loader.hpp>
#include <tfpp/impl/load/hcl_value_loader.hpp>
#include <tfpp/impl/load/node_encoder.hpp>
#include <tfpp/impl/load/property_loader.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Loads native syntax, as `JsonLoader` loads JSON: a handler for `BodyParser` that decides what
/// each item and comment belongs to. It needs no schemas.
class HclLoader {
 public:
  /// @param places receives the place of every node; may be null
  HclLoader(Document& document, std::string_view source, const LoadContext& context,
            HclPlaces* places)
      : text_(source),
        state_(document, context),
        all_places_(places),
        places_(places == nullptr ? nullptr : &places->header) {
    state_.tape().reserve(source.size() + source.size() / 2);
    blocks_.begin_file();
  }

  void argument(const HclArgument& argument) {
    if (skipped_ != 0) return;
    const std::string_view name = argument.name.in(text_);
    const TextSpan value = argument.extent(argument.tree.root()).outer;
    const bool is_misplaced = is_at_top() && !holds_values(*state_.context().file);
    append_comments_before(argument.name.begin,
                           is_misplaced ? Attachment::none : Attachment::next_argument, name);
    state_.set_token(argument.name.begin);
    if (is_misplaced) {
      reporter_.unknown_property(*state_.context().file, name, state_.token(), Tag::argument);
      has_dropped_text_ = true;
      return skip_to(value.end);
    }
    note_place({argument.name.begin, value.end}, argument.name);
    properties_.start_native_argument(name);
    state_.set_token(value.begin);
    properties_.begin_value();
    values_.append_value(argument, places_);
    properties_.finish();
    if (!values_.inner_comments().empty()) append_inner_comments();
    last_name_ = name;
    last_value_ = value;
    done_ = value.end;
    trailing_ = Attachment::previous_argument;
  }

  void open_block(const HclBlockHead& head) {
    if (skipped_ != 0) {
      ++skipped_;
      return;
    }
    const grammar::BlockType* row = row_of(head);
    const std::size_t own = append_comments_before(
        head.type.begin, row == nullptr ? Attachment::none : Attachment::block);
    if (row == nullptr) {
      has_dropped_text_ = true;
      skipped_ = 1;
      return;
    }
    leave_header();
    state_.set_token(head.type.begin);
    done_ = head.type.end;
    for (std::size_t i = 0; i < head.labels.size(); ++i) {
      const TextSpan span = head.labels[i].span;
      blocks_.label(i).assign(head.labels[i].text.text(), /*is_stable=*/true,
                              static_cast<TokenIndex>(span.begin));
      comments_.find({std::exchange(done_, span.end), span.begin}, groups_);
    }
    comments_.find({std::exchange(done_, head.brace + 1), head.brace}, groups_);
    open_.push_back({head.brace, places_ == nullptr ? 0 : places_->size()});
    blocks_.begin_block(*row, head.type.in(text_), head.labels.size(), state_.token());
    if (places_ != nullptr) note_head(head);
    for (std::size_t i = own; i < groups_.size(); ++i)
      append_comment(groups_[i].span, Attachment::block);
    append_comment_of_one_line(head.brace);
    trailing_ = Attachment::opening_brace;
  }

  /// @param end the offset past the closing brace
  void close_block(std::size_t end) {
    if (skipped_ != 0) {
      if (--skipped_ == 0) skip_to(end);
      return;
    }
    append_comments_before((std::max)(done_, end - 1), Attachment::none);
    skip_to(end);
    append_closing_comment();
    const OpenBlock open = open_.back();
    open_.pop_back();
    if (places_ != nullptr)
      (*places_)[open.place].whole.end = (*places_)[open.place].core.end = end;
    state_.set_token(open.brace);  // Terraform reports missing items here.
    blocks_.end_block();
    if (state_.bodies().size() == muted_depth_) reporter_.set_muted(false);
  }

  /// Returns whether there was an item that a document cannot hold.
  [[nodiscard]] bool has_dropped_text() const noexcept { return has_dropped_text_; }

  /// Returns the findings. Those that a syntax error may have caused are left out.
  [[nodiscard]] LeanVector<LoadProblem> finish(const PlainArray<SyntaxProblem>& errors) {
    append_comments_before(text_.size(), Attachment::none);
    leave_header();
    properties_.end_file();
    blocks_.end_file();
    LeanVector<LoadProblem> out = std::move(reporter_.findings());
    if (errors.empty()) return out;
    std::size_t damaged = 0;
    for (const BlockTree::Entry& entry : tree_of(state_.document()).entries())
      if (entry.origin <= errors.front().offset) damaged = entry.origin;
    out.erase_if([damaged](const LoadProblem& finding) { return finding.token >= damaged; });
    for (const SyntaxProblem& error : errors)
      out.push_back({native_syntax_finding(error), static_cast<TokenIndex>(error.offset), no_token,
                     0, error.length});
    return out;
  }

 private:
  struct OpenBlock {
    std::size_t brace = 0;
    /// The index of its place.
    std::size_t place = 0;
  };

  [[nodiscard]] bool is_at_top() const noexcept { return state_.bodies().size() == 1; }

  void skip_to(std::size_t offset) noexcept {
    done_ = offset;
    trailing_ = Attachment::none;
  }

  /// The items before the first block were copied to the document's header, at the same offsets.
  void leave_header() {
    if (!std::exchange(is_in_header_, false)) return;
    state_.tape().truncate(0);
    if (places_ != nullptr) places_ = &all_places_->blocks;
  }

  /// Records the place of the node that is appended next.
  void note_place(TextSpan whole, TextSpan core) {
    if (places_ != nullptr) places_->push_back({state_.tape().size(), whole, core});
  }

  // Blocks.

  /// Returns the row of a block, or null after reporting a block that cannot be stored.
  const grammar::BlockType* row_of(const HclBlockHead& head) {
    const grammar::BlockType& parent = *state_.bodies().top().row;
    const std::string_view type = head.type.in(text_);
    const bool may_be_listed =
        parent.content == grammar::Content::closed || Name::is_listed(text::hash(type));
    if (const grammar::BlockType* row =
            may_be_listed ? state_.context().find_block(parent, type) : nullptr)
      return check_labels(head, row->labels, row->labels.size()) ? row : nullptr;
    const bool is_taken = may_be_listed && (grammar::is_reserved(parent, type) ||
                                            grammar::find_argument(parent, type) != nullptr);
    if (allows_unlisted_blocks(parent) && !is_taken)
      return check_labels(head, {}, max_labels) ? &unlisted_row(parent, type) : nullptr;

    reporter_.unknown_property(parent, type, static_cast<TokenIndex>(head.type.begin), Tag::block);
    // The document keeps a block that a later version of Terraform may know.
    if (parent.content != grammar::Content::closed || head.labels.size() > max_labels ||
        grammar::find_nested_block(parent, type) != nullptr)
      return nullptr;
    if (!reporter_.is_muted()) muted_depth_ = state_.bodies().size();
    reporter_.set_muted(true);
    return &grammar::provider_nested_block;
  }

  bool check_labels(const HclBlockHead& head, grammar::List<grammar::Label> required,
                    std::size_t most) {
    const std::size_t count = head.labels.size();
    if (count >= required.size() && count <= most) return true;
    const std::string_view type = head.type.in(text_);
    if (count > most) {
      reporter_.add(extraneous_label(type, most), head.labels[most].span);
    } else {
      reporter_.add(missing_label(type, required[count].name),
                    TextSpan{head.brace, head.brace + 1});
    }
    return false;
  }

  /// Records the places of the block that has just been opened, and of its type and labels.
  void note_head(const HclBlockHead& head) {
    const Tape& tape = state_.tape();
    const auto block = tape.cursor<BlockRef>(state_.bodies().top().at);
    places_->push_back({tape.offset_of(block), {head.type.begin, 0}, {head.brace, 0}});
    places_->push_back({tape.offset_of(block.type_node()), head.type, head.type});
    std::size_t i = 0;
    for (const ValueRef label : block.labels()) {
      const TextSpan span = head.labels[i++].span;
      places_->push_back({tape.offset_of(label), span, span});
    }
  }

  // Comments.

  /// Appends the comments up to `offset`. Those directly above it get the attachment `above`.
  /// A block's own comments go inside it, so they stay in `groups_`, from the returned index on.
  /// @param name the argument at `offset`, if that is one
  std::size_t append_comments_before(std::size_t offset, Attachment above,
                                     std::string_view name = {}) {
    groups_.clear();
    comments_.find({done_, offset}, groups_);
    for (std::size_t i = 0; i < groups_.size(); ++i) {
      const CommentGroup& group = groups_[i];
      if (group.is_trailing && trailing_ == Attachment::previous_argument) {
        append_comment(group.span, trailing_, last_name_,
                       origin_after(state_.property_value(), last_value_));
      } else if (group.is_trailing) {
        append_comment(group.span, trailing_);
      } else if (group.is_detached || (done_ == 0 && i == 0 && is_license(group.span))) {
        append_comment(group.span, done_ == 0 && i == 0 ? Attachment::block : Attachment::none);
      } else if (above != Attachment::block) {
        append_comment(group.span, done_ == 0 && i == 0 && name.empty() ? Attachment::block : above,
                       name);
      } else {
        return i;
      }
    }
    return groups_.size();
  }

  /// A license at the top of a file is about the file, even without a blank line after it.
  bool is_license(TextSpan span) {
    read_comment_text(lines_, text_, span);
    return lines_.starts_with("Copyright") || lines_.starts_with("SPDX-");
  }

  /// Returns the comment that ends the line directly after `offset`, or an empty span.
  [[nodiscard]] TextSpan comment_after(std::size_t offset) const {
    const std::size_t at = text_.find_first_not_of(" \t", offset);
    if (at == std::string_view::npos || (text_[at] != '#' && text_.substr(at, 2) != "//"))
      return {};
    return find_comment(text_, {at, text_.size()});
  }

  void append_closing_comment() {
    const TextSpan span = comment_after(done_);
    if (span.end == 0) return;
    if (span.end != taken_comment_) append_comment(span, Attachment::closing_brace);
    done_ = span.end;
  }

  /// The writer gives `a { b = 1 } # text` three lines. Scanners look for the comment on the first.
  void append_comment_of_one_line(std::size_t brace) {
    const std::size_t first = text_.find_first_not_of(" \t", brace + 1);
    if (first == std::string_view::npos || text::identifier_length(text_.substr(first)) == 0)
      return;
    Lexer lexer(text_.substr(first), Lexer::Start::expression);
    for (int depth = 1; depth != 0; depth += nesting_change(lexer.token().type))
      if (lexer.next().type == TokenType::end || has_line_break(lexer.text(lexer.token()))) return;
    const TextSpan span = comment_after(first + lexer.token().end);
    taken_comment_ = span.end;
    if (span.end != 0) append_comment(span, Attachment::opening_brace);
  }

  /// Returns the origin of a comment after `value`, which is at `span`.
  [[nodiscard]] CommentOrigin::Kind origin_after(ValueRef value, TextSpan span) const {
    // Aligning its `=` can push a shorter line past the usual width of 100.
    constexpr std::size_t safe_width = 80;
    const std::string_view source = span.in(text_);
    const bool is_long =
        span.end > safe_width && !has_line_break(text_.substr(span.end - safe_width, safe_width));
    const bool has_brackets =
        !source.starts_with('"') && source.find_first_of("[{") != std::string_view::npos;
    const bool may_break = is_tall(value) || (is_long && has_brackets);
    return may_break && !has_line_break(source) ? CommentOrigin::native_line
                                                : CommentOrigin::native;
  }

  void append_inner_comments() {
    // Appending may move the original.
    Tape copy;
    copy.append(state_.tape().cursor<ArgumentRef>(state_.property().at));
    const HclValueLoader::InnerComment* next = values_.inner_comments().begin();
    CommentSlots::for_each(copy.cursor<ArgumentRef>(), [&](const CommentSlot& slot) {
      for (; next != values_.inner_comments().end(); ++next) {
        const Attachment side =
            next->group.is_trailing ? Attachment::after_element : Attachment::above_element;
        if (!slot.reaches(side, next->position)) break;
        append_comment(next->group.span, slot.attachment(), slot.path,
                       slot.place == CommentPlace::after ? origin_after(slot.item, next->after)
                                                         : CommentOrigin::native,
                       slot.position);
      }
    });
  }

  void append_comment(TextSpan span, Attachment attachment, std::string_view path = {},
                      CommentOrigin::Kind origin = CommentOrigin::native,
                      std::size_t position = 0) {
    const std::size_t at = state_.tape().size();
    note_place(span, span);
    if (attachment > Attachment::none || !append_value_comment(span.in(text_), attachment)) {
      read_comment_text(lines_, text_, span);
      if (attachment >= Attachment::next_argument) lines_ = joined({path, ": ", lines_});
      NodeEncoder(state_.tape()).comment(lines_, attachment, origin, position);
    }
    if (is_in_header_) {
      DocumentAccess::header(state_.document()).append_items(state_.tape().items(at));
    } else if (is_at_top()) {
      DocumentAccess::tree(state_.document())
          .add_comment(state_.tape(), state_.tape().cursor<CommentRef>(at));
    }
  }

  bool append_value_comment(std::string_view comment, Attachment attachment) {
    if (!comment.starts_with(value_comment_marker)) return false;
    const ParsedSyntax parsed = parse_expression(comment.substr(value_comment_marker.size()));
    if (!parsed.ok()) return false;
    try {
      const LiteralSyntax literal{parsed.tree().root()};
      // The elements of the outermost list are lines.
      const Value value =
          literal.node.kind() == SyntaxKind::tuple ? raw(List{literal}) : raw(literal);
      NodeEncoder nodes(state_.tape());
      const std::size_t at = nodes.open_comment(attachment, CommentOrigin::native);
      state_.tape().append(node_of(value));
      nodes.close_comment(at);
      return true;
    } catch (const Error&) {
      return false;
    }
  }

  std::string_view text_;
  LoadState state_;
  LoadReporter reporter_{state_};
  CommentFinder comments_{text_};
  HclValueLoader values_{state_, reporter_, text_, comments_};
  PropertyLoader properties_{state_, reporter_, text_};
  BlockLoader blocks_{state_, reporter_};

  HclPlaces* all_places_;
  /// The part of `all_places_` that is being recorded.
  LeanVector<HclPlace>* places_;
  PlainArray<OpenBlock> open_{};
  /// The number of open blocks that are not stored.
  std::size_t skipped_ = 0;
  bool has_dropped_text_ = false;
  /// The number of bodies around the unknown block whose findings are dropped.
  std::size_t muted_depth_ = 0;
  bool is_in_header_ = true;
  /// The offset up to which comments have been collected.
  std::size_t done_ = 0;
  PlainArray<CommentGroup> groups_{};
  /// What a comment on the current line belongs to.
  Attachment trailing_ = Attachment::none;
  /// The name and the value of the most recent argument.
  std::string_view last_name_{};
  TextSpan last_value_{};
  /// The end of the comment that `append_comment_of_one_line` took last.
  std::size_t taken_comment_ = 0;
  std::string lines_{};
};

}  // namespace tfpp::detail
