// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/compare/change_listener.hpp>
#include <tfpp/impl/compare/report/block_renames.hpp>
#include <tfpp/impl/compare/report/comment_changes.hpp>
#include <tfpp/impl/compare/report/report_sections.hpp>
#include <tfpp/impl/compare/report/reported_nodes.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// A comparison listener that writes the sections of a report. It only notes the blocks that one
/// side lacks, because `ModuleReport` has to pair those first.
class ReportWriter final : public ChangeListener {
 public:
  /// @param renames Gets the blocks that one side lacks.
  /// @param file The number that `renames` has for the compared file. Without one, the writer
  ///   compares a renamed block with its old version.
  ReportWriter(const SecretNodes& secret, bool with_comments, BlockRenames& renames,
               std::size_t file = BlockRenames::none)
      : secret_(secret),
        renames_(renames),
        file_(file),
        old_nodes_(secret, with_comments, is_in_rename() ? &renames : nullptr),
        new_nodes_(secret, with_comments) {}

  /// Returns what has been written, once the comparison has finished.
  [[nodiscard]] ReportSections finish() {
    LeanSet<std::pair<std::size_t, std::string>> seen;
    for (const auto& [old_path, comment] : moved_comments_) {
      if (seen.insert({comment.section, comment.subject}).second)
        sections_.all()[comment.section].text.add_change(indentation, "~", comment.subject,
                                                         "it is on another element");
    }
    return std::move(sections_);
  }

  /// `ValueChanges` pairs the elements of a list better than the comparison does.
  [[nodiscard]] bool is_opaque(ValueRef value) const override {
    return value.is_list() || secret_.nodes.contains(value) || path_ends_in_comment();
  }
  [[nodiscard]] bool pairs_alike_blocks() const override { return true; }

  void moved(std::size_t old_index) override {
    const Change change = here(ChangeKind::changed);
    ReportText& out = sections_.below(change.address);
    const std::size_t from = out.size();
    out.add_change(indentation, "~", change.path,
                   joined({"moved from [", std::to_string(old_index), "]"}));
    name_sibling(change, from);
  }

  void shuffled() override {
    const Change change = here(ChangeKind::changed);
    sections_.below(change.address)
        .add_change(indentation, "~", change.path, "the blocks are in a different order");
  }

 private:
  static constexpr std::size_t indentation = ReportSections::indentation;

  /// A comment that is at another index than before.
  struct MovedComment {
    /// Spelled like the keys of `moved_comments_`.
    std::string new_path{};
    std::size_t section = 0;
    std::string subject{};
  };

  [[nodiscard]] bool is_in_rename() const noexcept { return file_ == BlockRenames::none; }

  [[nodiscard]] bool path_ends_in_comment() const noexcept {
    return path().ends_with(comment_property);
  }

  void found_complete(Change change) override { sections_.add(change); }

  void found(Change change, const Fragment* before, const Fragment* after) override {
    const Fragment& any = after != nullptr ? *after : *before;
    // The path of a block can end in the same way, if its type or its label does.
    if (path_ends_in_comment() && !is_block(before) && !is_block(after))
      return print_comments(change, before, after);
    const bool is_local = address() == grammar::locals_block.name;
    if (change.path.empty() && change.kind != ChangeKind::changed &&
        (is_local || any.kind == Fragment::Kind::block)) {
      sections_.start(change.address, change.kind).block =
          renames_.add(change.address, any.at, after != nullptr, file_);
      return;
    }
    ReportedValue old_value = value_of(before, old_nodes_);
    ReportedValue new_value = value_of(after, new_nodes_);
    if (is_in_data()) {
      mark_as_data(old_value);
      mark_as_data(new_value);
    }
    forget_shifted_comments(old_value, new_value);
    if (is_in_rename() && change.kind == ChangeKind::changed && old_value.hash == new_value.hash)
      return;
    const std::size_t from = sibling() ? sections_.below(change.address).size() : 0;
    sections_.add_value(change, old_value, new_value, reads_sets(any.reading));
    name_sibling(change, from);
  }

  static void mark_as_data(ReportedValue& value) noexcept {
    value.is_data = true;
    for (ReportedValue& part : value.parts) mark_as_data(part);
  }

  static bool is_block(const Fragment* fragment) noexcept {
    return fragment != nullptr && fragment->at.as_block();
  }

  static ReportedValue value_of(const Fragment* fragment, const ReportedNodes& nodes) {
    if (fragment == nullptr) return {};
    if (fragment->kind == Fragment::Kind::value)
      return nodes.value(fragment->at.as_value(), fragment->reading);
    if (fragment->kind == Fragment::Kind::block) return nodes.body(fragment->at.as_block());
    ReportedValue labeled{.kind = ReportedValue::Kind::object};
    labeled.parts.push_back(nodes.body(fragment->at.as_block()));
    set_key(labeled.parts.back(), fragment->at.as_block().label(0));
    return labeled;
  }

  /// An index does not tell the reader which of several nested blocks has changed, but a name does.
  /// @param from where the line of the change starts
  void name_sibling(const Change& change, std::size_t from) {
    if (!sibling() || std::exchange(named_sibling_, sibling()) == sibling()) return;
    const BlockRef nested = sibling().as_block();
    const std::string identity =
        identity_of(nested ? new_nodes_.body(nested)
                           : new_nodes_.value(sibling().as_value(), grammar::Reading::expression));
    if (!change.path.ends_with(joined({"].", identity.substr(0, identity.find(' '))})))
      sections_.below(change.address).add_note(from, identity);
  }

  void print_comments(const Change& change, const Fragment* before, const Fragment* after) {
    std::string_view body_path = change.path;
    body_path.remove_suffix(comment_property.size());
    if (body_path.ends_with('.')) body_path.remove_suffix(1);
    ReportText& out = sections_.below(change.address);
    const auto is_secret = [&](const Fragment* one) {
      return one != nullptr && secret_.are_in(one->at);
    };
    if (is_secret(before) || is_secret(after))
      return out.add_change(indentation, sign_of(change.kind), comment_subject(body_path, {}),
                            hidden_text);
    const auto lines_of = [](const Fragment* one) {
      CommentLines lines;
      if (one != nullptr && one->comments != nullptr) lines = *one->comments;
      if (one != nullptr && one->comments == nullptr) lines.add_value(one->at.as_value());
      return lines;
    };
    CommentChanges changes(out, new_nodes_, indentation, body_path);
    const std::string start = joined({address(), " ", body_path, body_path.empty() ? "" : "."});
    for (const auto& [old_path, new_path] : changes.print(lines_of(before), lines_of(after))) {
      moved_comments_.emplace(
          start + old_path, MovedComment{start + new_path, sections_.all().size() - 1,
                                         comment_subject(body_path, commented_argument(new_path))});
    }
  }

  /// Returns the element of a list that `rest` starts with, as `[2].a` does, or null.
  static const ReportedValue* element_at(const ReportedValue& list, std::string_view rest) {
    if (list.kind != ReportedValue::Kind::list || !rest.starts_with('[')) return nullptr;
    std::size_t index = 0;
    for (const char digit : rest.substr(1, rest.find(']') - 1))
      index = 10 * index + static_cast<std::size_t>(digit - '0');
    return index < list.parts.size() ? &list.parts[index] : nullptr;
  }

  /// Forgets the comments in a changed value whose elements have only got new indexes. A comment
  /// has moved if its old element is still there without it.
  void forget_shifted_comments(const ReportedValue& before, const ReportedValue& after) {
    if (moved_comments_.empty()) return;
    LeanSet<std::uint64_t> remaining;
    for (const ReportedValue& element : after.parts) remaining.insert(element.hash);
    const std::string own = joined({address(), " ", path()});
    for (const std::string& start : {own + '[', own + '.'}) {
      auto at = moved_comments_.lower_bound(start);
      while (at != moved_comments_.end() && at->first.starts_with(start)) {
        const std::string_view new_path = at->second.new_path;
        const ReportedValue* old =
            element_at(before, std::string_view(at->first).substr(own.size()));
        const ReportedValue* now =
            new_path.starts_with(start) ? element_at(after, new_path.substr(own.size())) : nullptr;
        const bool has_moved = old != nullptr && now != nullptr && old->hash != now->hash &&
                               remaining.contains(old->hash);
        if (has_moved) {
          ++at;
        } else {
          at = moved_comments_.erase(at);
        }
      }
    }
  }

  const SecretNodes& secret_;
  BlockRenames& renames_;
  std::size_t file_;
  ReportedNodes old_nodes_;
  ReportedNodes new_nodes_;
  ReportSections sections_{};
  NodeRef named_sibling_{};
  /// By the address of the block and the old path of the comment.
  LeanMultimap<std::string, MovedComment> moved_comments_{};
};

}  // namespace tfpp::detail
