// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/likeness.hpp>
#include <tfpp/impl/features/rewrite/expression_speller.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the part `span` of `source`, with the edits from the index `first` on.
inline std::string with_edits(std::string_view source, TextSpan span, const ExpressionEdits& edits,
                              std::size_t first = 0) {
  TextChanges changes;
  for (std::size_t i = first; i < edits.size(); ++i)
    changes.replace(edits[i].span.begin, edits[i].span.end, edits[i].text);
  return changes.take(0, source, span);
}

/// Adds, removes and moves the elements of one object, tuple or call inside an expression. The
/// comments above an element and after it go with it.
class ElementRewriter {
 public:
  /// What all rewriters of one expression share.
  struct Context {
    ExpressionText& old;
    ExpressionText& now;
    ExpressionSpeller& speller;
    HclEditor& editor;
    ExpressionEdits& edits;
  };
  /// Turns the first value into the second.
  using EditValue = FunctionRef<void(const SyntaxNode&, const SyntaxNode&)>;

  ElementRewriter(const Context& context, const SyntaxNode& before, const SyntaxNode& after,
                  EditValue edit_value)
      : context_(context),
        old_(context.old.elements_of(before)),
        now_(context.now.elements_of(after)),
        is_object_(before.kind() == SyntaxKind::object),
        edit_value_(edit_value) {}

  /// Returns false if the whole node has to be replaced.
  bool edit() {
    if (old_.all.empty() != now_.all.empty()) return false;
    pair_elements();
    const bool has_same_shape =
        old_.all.size() == now_.all.size() && std::ranges::count(pairs_.in_order, unmatched) == 0;
    edit_trailing_comments(0, 0);
    if (has_same_shape) {
      for (std::size_t j = 0; j < now_.all.size(); ++j) edit_kept(j, j);
    } else if (has_own_lines()) {
      edit_by_lines();
    } else if (!edit_within_lines()) {
      return false;
    }
    edit_comments_above(old_.all.size(), now_.all.size());
    return true;
  }

 private:
  using Element = ExpressionText::Element;
  using Kind = ExpressionEdit::Kind;

  void add(TextSpan span, std::string text, Kind kind) {
    context_.edits.push_back({span, std::move(text), kind});
  }

  /// Members are paired by their keys, and anything else by its content.
  void pair_elements() {
    const auto names_of = [](const ExpressionText& text, const std::vector<Element>& elements) {
      std::vector<std::string> names;
      names.reserve(elements.size());
      for (const Element& element : elements) names.push_back(text.printed(element.first));
      return names;
    };
    const std::vector<std::string> old = names_of(context_.old, old_.all);
    const std::vector<std::string> now = names_of(context_.now, now_.all);
    pairs_ = pair_by_likeness({old.size(), now.size(),
                               [&](std::size_t i, std::size_t j) { return old[i] == now[j]; },
                               [&](std::size_t i, WordHashes& traits) { traits.add({}, old[i]); },
                               [&](std::size_t j, WordHashes& traits) { traits.add({}, now[j]); }});
    if (!is_object_) return;
    for (Matches* const matches : {&pairs_.in_order, &pairs_.moved}) {
      for (std::size_t j = 0; j < now.size(); ++j) {
        std::uint32_t& match = (*matches)[j];
        if (match != unmatched && old[match] != now[j]) match = unmatched;
      }
    }
  }

  void edit_kept(std::size_t i, std::size_t j) {
    edit_comments_above(i, j);
    edit_value_(old_.all[i].value, now_.all[j].value);
    edit_trailing_comments(i + 1, j + 1);
  }

  // Comments. `i` and `j` are the indices of an old and a new gap.

  void edit_comments_above(std::size_t i, std::size_t j) {
    const ExpressionText& source = context_.old;
    const std::vector<TextSpan> old = source.comments_in(old_.gap(i)).above;
    const std::vector<TextSpan> now = context_.now.comments_in(now_.gap(j)).above;
    const std::size_t next = old_.gap(i).end;
    if (source.text_of(old) == context_.now.text_of(now) || !source.starts_line(next)) return;
    TextSpan lines{source.line_begin(next), source.line_begin(next)};
    if (!old.empty()) lines = {source.line_begin(old[0].begin), source.next_line(old.back().end)};
    // Before a closing bracket, a comment is indented like the elements.
    std::size_t sample = old.empty() ? next : old[0].begin;
    if (old.empty() && i != 0 && i == old_.all.size()) sample = old_.all.back().span.begin;
    add(lines,
        context_.editor.styled(context_.speller.above(now, old),
                               context_.speller.margin_at(sample)),
        Kind::realigning);
  }

  void edit_trailing_comments(std::size_t i, std::size_t j) {
    const TextSpan gap = old_.gap(i);
    const std::vector<TextSpan> old = context_.old.comments_in(gap).trailing;
    const std::vector<TextSpan> now = context_.now.comments_in(now_.gap(j)).trailing;
    if (context_.old.text_of(old) == context_.now.text_of(now)) return;
    if (!has_line_break(gap.in(context_.old.source()))) return;
    add({gap.begin, old.empty() ? gap.begin : old.back().end}, context_.speller.trailing(now, old),
        Kind::realigning);
  }

  // Elements that have lines of their own.

  [[nodiscard]] bool has_own_lines() const {
    for (std::size_t i = 0; i <= old_.all.size(); ++i)
      if (!context_.old.starts_line(old_.gap(i).end)) return false;
    return true;
  }

  /// Returns the lines of an old element, with its comments.
  [[nodiscard]] TextSpan lines_of(std::size_t i) const {
    const ExpressionText& source = context_.old;
    const std::vector<TextSpan> above = source.comments_in(old_.gap(i)).above;
    return {source.line_begin(above.empty() ? old_.all[i].span.begin : above[0].begin),
            line_below(i + 1)};
  }

  /// Returns the start of the first whole line in the old gap `i`.
  [[nodiscard]] std::size_t line_below(std::size_t i) const {
    const std::vector<TextSpan> trailing = context_.old.comments_in(old_.gap(i)).trailing;
    return context_.old.next_line(trailing.empty() ? old_.gap(i).begin : trailing.back().end);
  }

  static bool has_comma(const Element& element) noexcept { return element.end != element.span.end; }

  void edit_by_lines() {
    std::size_t at = line_below(0);
    for (std::size_t j = 0; j < now_.all.size(); ++j) {
      if (const std::uint32_t i = pairs_.in_order[j]; i != unmatched) {
        add_missing_comma(i, j);
        edit_kept(i, j);
        at = line_below(i + 1);
      } else if (pairs_.moved[j] != unmatched) {
        add({at, at}, moved_lines(pairs_.moved[j], j), Kind::lines);
      } else {
        add({at, at}, new_lines(j), Kind::lines);
      }
    }
    const std::vector<bool> stays = Alignment::taken(old_.all.size(), pairs_.in_order);
    for (std::size_t i = 0; i < old_.all.size(); ++i)
      if (!stays[i]) add(lines_of(i), {}, Kind::lines);
  }

  void add_missing_comma(std::size_t i, std::size_t j) {
    const Element& kept = old_.all[i];
    if (!is_object_ && !has_comma(kept) && j + 1 != now_.all.size())
      add({kept.end, kept.end}, ",", Kind::in_place);
  }

  std::string moved_lines(std::size_t i, std::size_t j) {
    const std::size_t first = context_.edits.size();
    add_missing_comma(i, j);
    edit_kept(i, j);
    std::string lines = with_edits(context_.old.source(), lines_of(i), context_.edits, first);
    context_.edits.resize(first);
    return lines;
  }

  std::string new_lines(std::size_t j) {
    ExpressionSpeller& speller = context_.speller;
    const std::string_view margin = speller.margin_at(old_.all[0].span.begin);
    const std::string element = speller.on_own_lines(now_.all[j], margin.size());
    bool needs_comma = !is_object_ || has_comma(old_.all[0]);
    // If the new last line equals the old one, Git shows fewer changed lines.
    if (j + 1 == now_.all.size() && has_line_break(element))
      needs_comma = has_comma(old_.all.back());
    const std::string lines =
        joined({speller.above(context_.now.comments_in(now_.gap(j)).above, {}), element,
                needs_comma ? "," : "",
                speller.trailing(context_.now.comments_in(now_.gap(j + 1)).trailing, {}), "\n"});
    return context_.editor.styled(lines, margin);
  }

  // Elements that share lines. One that has moved is spelled anew.

  bool edit_within_lines() {
    std::string added;
    // The old elements before this index are done.
    std::size_t done = 0;
    for (std::size_t j = 0; j < now_.all.size(); ++j) {
      const std::uint32_t i = pairs_.in_order[j];
      if (i == unmatched) {
        const std::size_t place = old_.all[done == 0 ? 0 : done - 1].span.end;
        added += ", " + context_.speller.within_line(now_.all[j], place);
        continue;
      }
      if (done != i || !added.empty()) {
        add({old_.all[done].span.begin, old_.all[i].span.begin},
            added.empty() ? "" : added.substr(2) + ", ", Kind::realigning);
      }
      edit_kept(i, j);
      added.clear();
      done = i + 1;
    }
    if (done == 0) return false;
    if (done != old_.all.size() || !added.empty())
      add({old_.all[done - 1].span.end, old_.all.back().span.end}, added, Kind::realigning);
    return true;
  }

  const Context& context_;
  ExpressionText::Elements old_;
  ExpressionText::Elements now_;
  bool is_object_;
  EditValue edit_value_;
  Pairs pairs_{};
};

}  // namespace tfpp::detail
