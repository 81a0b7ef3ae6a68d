// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/alike_siblings.hpp>
#include <tfpp/impl/compare/body_parts.hpp>
#include <tfpp/impl/compare/same_comments.hpp>
#include <tfpp/impl/compare/value_comparison.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// The result of `take_next_runs`. A `std::pair` would be slower to compile.
template <class Range>
struct Runs {
  Range before;
  Range after;
};

/// Takes the next run of equal elements from each of two sorted ranges, and returns both. A run is
/// empty if only the other range has such elements.
/// @param compare returns a negative, zero or positive number for two elements
/// @pre At least one range is not empty.
template <class Range, class Compare>
Runs<Range> take_next_runs(Range& a, Range& b, const Compare& compare) {
  const auto take = [&](Range& rest) {
    std::size_t size = 1;
    while (size < rest.size() && compare(rest[0], rest[size]) == 0) ++size;
    const Range run = rest.first(size);
    rest = rest.subspan(size);
    return run;
  };
  const int order = a.empty() ? 1 : b.empty() ? -1 : compare(a[0], b[0]);
  return {order <= 0 ? take(a) : Range(), order >= 0 ? take(b) : Range()};
}

/// Compares bodies and reports their differences to a listener, like `ValueComparison`.
///
/// Items are matched by name in any order, but blocks of one type are compared in order. In a body
/// defined by a provider, an argument may really be a nested block. If one side has a block, the
/// value on the other side is therefore read as a block too, unless native syntax or a schema says
/// that it is an argument.
template <class Listener>
class BodyComparison : public ValueComparison<Listener> {
 public:
  BodyComparison(bool with_comments, Listener& listener) noexcept
      : ValueComparison<Listener>(listener), with_comments_(with_comments) {}

  /// Compares two bodies of the grammar row `row`. Takes O(n log n) time in the number of items and
  /// recurses once per level of nesting.
  bool bodies(BodyParts& a, BodyParts& b, const grammar::BlockType& row) {
    bool all_same = have_same_comments(a, b);
    if (!all_same) report_comments(a.comments(), b.comments());
    if (!all_same && !Listener::listens) return false;
    a.sort();
    b.sort();
    Parts x = a.parts();
    Parts y = b.parts();
    const auto by_name = [](const BodyPart& m, const BodyPart& n) {
      return m.name.compare(n.name);
    };
    while ((!x.empty() || !y.empty()) && (all_same || Listener::listens)) {
      const auto [before, after] = take_next_runs(x, y, by_name);
      all_same = named(before, after, row) && all_same;
    }
    return all_same;
  }

  void report_comments(const CommentLines& a, const CommentLines& b) {
    const std::size_t mark = this->listener().enter(comment_property);
    const Fragment before{.kind = Fragment::Kind::comments, .comments = &a};
    const Fragment after{.kind = Fragment::Kind::comments, .comments = &b};
    if (a.empty()) {
      this->listener().added(after);
    } else if (b.empty()) {
      this->listener().removed(before);
    } else {
      this->listener().changed(before, after);
    }
    this->listener().leave(mark);
  }

  [[nodiscard]] bool with_comments() const noexcept { return with_comments_; }

 private:
  using Kind = BodyPart::Kind;
  using Parts = std::span<const BodyPart>;

  static bool is_value(const Parts& parts) noexcept {
    return parts.size() == 1 && parts[0].kind == Kind::value;
  }

  static bool are_values(const Parts& parts) noexcept {
    for (const BodyPart& part : parts) {
      if (part.kind != Kind::value) return false;
    }
    return true;
  }

  // Comparing the parts that share a name.

  bool named(const Parts& a, const Parts& b, const grammar::BlockType& row) {
    const std::string_view name = (a.empty() ? b : a).front().name;
    if (is_written_form_of(a, b) || is_written_form_of(b, a)) {
      BodyPart value = (is_value(a) ? a : b).front();
      value.is_data = false;
      const Parts open{&value, 1};
      return is_value(a) ? named(open, b, row) : named(a, open, row);
    }
    const grammar::NestedBlock* listed = grammar::find_nested_block(row, name);
    if (listed == nullptr && is_value(a) && is_value(b))
      return arguments(a.front(), b.front(), row);
    if (listed != nullptr || (allows_unlisted_blocks(row) && (!are_values(a) || !are_values(b)))) {
      const grammar::BlockType* nested =
          listed != nullptr ? listed->type : &unlisted_row(row, name);
      const std::size_t labels = labels_of(a, b, *nested);
      BodyElements x(*nested, labels);
      BodyElements y(*nested, labels);
      if (collect(x, a) && collect(y, b)) {
        // For a known block type, an empty list of blocks is the same as omitting it.
        const bool both_empty = x.elements().empty() && y.elements().empty();
        if (both_empty && listed != nullptr) return true;
        if (!a.empty() && !b.empty()) return elements(name, x, y);
      }
    }
    if (a.empty() || b.empty()) return one_sided(a.empty() ? b : a, b.empty());
    if constexpr (Listener::listens) {
      if (is_argument_for(a, b, row) || is_argument_for(b, a, row)) {
        const std::size_t mark = this->listener().enter(name);
        this->listener().changed_spelling(/*was_argument=*/is_value(a));
        this->listener().leave(mark);
        return false;
      }
    }
    return repeated(a, b, row);
  }

  /// Returns whether native syntax has `argument` where a program has given a backend `block`.
  static bool is_written_form_of(const Parts& argument, const Parts& block) noexcept {
    return is_value(argument) && argument.front().is_data && !block.empty() &&
           block.front().is_written_as_argument;
  }

  /// Returns whether `argument` differs from `blocks` only in being an argument.
  [[nodiscard]] bool is_argument_for(const Parts& argument, const Parts& blocks,
                                     const grammar::BlockType& row) const {
    if (!is_value(argument) || !argument.front().is_data || are_values(blocks)) return false;
    BodyPart value = argument.front();
    value.is_data = false;
    NoListener silent;
    return BodyComparison<NoListener>(with_comments_, silent).named({&value, 1}, blocks, row);
  }

  /// Reports the parts of a name that appears on only one side.
  bool one_sided(const Parts& parts, bool is_removed) {
    if constexpr (Listener::listens) {
      for (std::size_t i = 0; i < parts.size(); ++i) {
        const BodyPart& part = parts[i];
        const std::size_t mark =
            enter_element(part.name, part.generates(), parts.size() == 1 ? npos : i);
        Fragment fragment{.kind = Fragment::Kind::value, .reading = part.reading, .at = part.at};
        if (part.kind == Kind::block || part.kind == Kind::generator) {
          fragment.kind = Fragment::Kind::block;
          if (part.kind == Kind::block) enter_labels(part.at.as_block());
        }
        if (is_removed) {
          this->report_removed(mark, fragment);
        } else {
          this->report_added(mark, fragment);
        }
      }
    }
    return false;
  }

  bool arguments(const BodyPart& a, const BodyPart& b, const grammar::BlockType& row) {
    const std::size_t mark = this->listener().enter(a.name);
    if constexpr (Listener::listens) this->listener().set_in_data(a.is_data || b.is_data);
    const bool same =
        this->values(a.at.as_value(), b.at.as_value(), a.reading, a.is_ordered_in(row));
    if constexpr (Listener::listens) this->listener().set_in_data(false);
    this->listener().leave(mark);
    return same;
  }

  /// Compares the parts of a repeated name pairwise. Repeated version constraints all apply, so
  /// they are first compared as one combined constraint.
  bool repeated(const Parts& a, const Parts& b, const grammar::BlockType& row) {
    std::string x;
    std::string y;
    if (append_versions(x, a) && append_versions(y, b) && x == y) return true;
    return this->sequences(
        a.size(), b.size(),
        [&](std::size_t i, std::size_t j) {
          NoListener silent;
          return BodyComparison<NoListener>(with_comments_, silent).one_by_one(a[i], b[j], row);
        },
        [&](std::size_t i, std::size_t j) { return one_by_one(a[i], b[j], row); },
        [&](std::size_t i) { one_sided(b.subspan(i, 1), false); },
        [&](std::size_t i) { one_sided(a.subspan(i, 1), true); });
  }
  bool one_by_one(const BodyPart& a, const BodyPart& b, const grammar::BlockType& row) {
    if (a.kind == Kind::value && b.kind == Kind::value) return arguments(a, b, row);
    const grammar::BlockType& nested = row_of(a.kind == Kind::value ? b : a);
    const Parts before{&a, 1};
    const Parts after{&b, 1};
    const std::size_t labels = labels_of(before, after, nested);
    BodyElements x(nested, labels);
    BodyElements y(nested, labels);
    if (collect(x, before) && collect(y, after)) return elements(a.name, x, y);
    if (a.kind == Kind::generator_value && b.kind == Kind::generator_value) {
      // These values do not have the shape of blocks, so compare them as plain values.
      const std::size_t mark = enter_element(a.name, true, npos);
      const bool same =
          this->values(a.at.as_value(), b.at.as_value(), grammar::Reading::expression);
      this->listener().leave(mark);
      return same;
    }
    one_sided(before, true);
    return one_sided(after, false);
  }
  /// Returns the grammar row of a part that is not an argument.
  static const grammar::BlockType& row_of(const BodyPart& part) noexcept {
    return part.kind == Kind::block ? part.at.as_block().row() : grammar::provider_nested_block;
  }
  static bool append_versions(std::string& out, const Parts& parts) {
    CanonicalVersion versions;
    for (const BodyPart& part : parts) {
      const bool is_constraint = part.kind == Kind::value &&
                                 part.reading == grammar::Reading::version_constraint &&
                                 part.at.tag() == Tag::text;
      if (!is_constraint) return false;
      versions.add(part.at.as_value().text());
    }
    versions.append_to(out);
    return true;
  }

  // Nested blocks.

  static std::size_t labels_of(const Parts& a, const Parts& b,
                               const grammar::BlockType& row) noexcept {
    std::size_t labels = row.labels.size();
    for (const Parts& parts : {a, b}) {
      for (const BodyPart& part : parts) {
        if (part.kind != Kind::block) continue;
        labels = part.at.as_block().label_count();
        if (labels != 0) return labels;
      }
    }
    return labels;
  }

  static bool collect(BodyElements& elements, const Parts& parts) {
    for (const BodyPart& part : parts) {
      if (!elements.add(part)) return false;
    }
    elements.sort();
    return true;
  }

  /// The elements that share their labels, or all elements of an ordered block type.
  using Run = std::span<const BodyElement>;

  bool elements(std::string_view name, const BodyElements& a, const BodyElements& b) {
    Run x = a.elements();
    Run y = b.elements();
    const auto by_labels = [](const BodyElement& m, const BodyElement& n) {
      return m.row->ordered ? 0 : compare_labels(m, n);
    };
    bool all_same = true;
    while ((!x.empty() || !y.empty()) && (all_same || Listener::listens)) {
      const auto [before, after] = take_next_runs(x, y, by_labels);
      all_same = run(name, before, after) && all_same;
    }
    return all_same;
  }

  /// Enters a block of a run. A lone block needs no index.
  std::size_t enter_block(std::string_view name, const BodyElement& element, std::size_t index,
                          bool lone) {
    // The paths of `Change`s have `dynamic` only for a lone block, but a report always names it.
    bool names_dynamic = lone;
    if constexpr (Listener::listens) names_dynamic = lone || this->listener().pairs_alike_blocks();
    const std::size_t mark = enter_element(name, names_dynamic && element.generates, npos);
    if (!element.row->ordered) {
      for (std::size_t i = 0; i < element.label_count; ++i)
        static_cast<void>(this->listener().enter(element.label(i)));
    }
    if (!lone) static_cast<void>(this->listener().enter_index(index));
    return mark;
  }

  [[nodiscard]] bool are_equal(const BodyElement& a, const BodyElement& b) const {
    NoListener silent;
    return BodyComparison<NoListener>(with_comments_, silent).element(a, b);
  }

  bool run(std::string_view name, const Run& a, const Run& b) {
    const bool lone = a.size() <= 1 && b.size() <= 1;
    if constexpr (Listener::listens) {
      if (!lone && this->listener().pairs_alike_blocks()) return run_by_likeness(name, a, b);
    }
    const auto added = [&](std::size_t i) {
      this->report_added(enter_block(name, b[i], i, lone), fragment_of(b[i]));
    };
    const auto removed = [&](std::size_t i) {
      this->report_removed(enter_block(name, a[i], i, lone), fragment_of(a[i]));
    };
    return this->sequences(
        a.size(), b.size(), [&](std::size_t i, std::size_t j) { return are_equal(a[i], b[j]); },
        [&](std::size_t i, std::size_t j) {
          if (!are_alike(a[i], b[j])) {
            removed(i);
            added(j);
            return false;
          }
          const std::size_t mark = enter_block(name, a[i], i, lone);
          const bool same = element(a[i], b[j]);
          this->listener().leave(mark);
          return same;
        },
        added, removed);
  }

  /// Compares each block with the old one that it most resembles. A path has the new index, unless
  /// the block was removed.
  bool run_by_likeness(std::string_view name, const Run& a, const Run& b) {
    const auto same = [&](std::size_t i, std::size_t j) { return are_equal(a[i], b[j]); };
    const auto describe = [&](const BodyElement& element, WordHashes& out) {
      add_words(out, {}, element.at);
      // Among many blocks, each single word may be too common to pair them.
      if (a.size() + b.size() > AlikePairs::most_owners) out.add({}, std::to_string(out.sum()));
    };
    const auto old_words = [&](std::size_t i, WordHashes& out) { describe(a[i], out); };
    const auto new_words = [&](std::size_t j, WordHashes& out) { describe(b[j], out); };
    const PlainArray<SiblingIndexes> pairs =
        paired_siblings({a.size(), b.size(), same, old_words, new_words});
    std::size_t moves = 0;
    for (const SiblingIndexes& pair : pairs) moves += pair.has_moved ? 1U : 0U;
    const bool lists_moves = moves <= most_single_moves;
    bool all_same = true;
    for (const auto [i, j, has_moved] : pairs) {
      if (i != unmatched && j != unmatched && are_alike(a[i], b[j])) {
        const std::size_t mark = enter_block(name, b[j], j, /*lone=*/false);
        const NodeRef outer = this->listener().exchange_sibling(b[j].at);
        if (has_moved && lists_moves) this->listener().moved(i);
        all_same = element(a[i], b[j]) && !has_moved && all_same;
        this->listener().exchange_sibling(outer);
        this->listener().leave(mark);
        continue;
      }
      all_same = false;
      if (i != unmatched)
        this->report_removed(enter_block(name, a[i], i, false), fragment_of(a[i]));
      if (j != unmatched) this->report_added(enter_block(name, b[j], j, false), fragment_of(b[j]));
    }
    if (!lists_moves) {
      bool are_dynamic = true;
      for (std::size_t j = 0; j < b.size(); ++j) are_dynamic = are_dynamic && b[j].generates;
      const std::size_t mark = enter_element(name, are_dynamic, npos);
      this->listener().shuffled();
      this->listener().leave(mark);
    }
    return all_same;
  }

  static bool are_alike(const BodyElement& a, const BodyElement& b) noexcept {
    return a.generates == b.generates && compare_labels(a, b) == 0;
  }

  bool element(const BodyElement& a, const BodyElement& b) {
    if (!are_alike(a, b)) return false;
    BodyParts x(with_comments_);
    BodyParts y(with_comments_);
    a.add_to(x);
    b.add_to(y);
    return bodies(x, y, a.is_block() ? *a.row : *b.row);
  }

  static Fragment fragment_of(const BodyElement& element) noexcept {
    const bool labels_count = element.row->ordered && element.label_count != 0;
    const Fragment::Kind block =
        labels_count ? Fragment::Kind::labeled_block : Fragment::Kind::block;
    return {.kind = element.is_block() ? block : Fragment::Kind::value, .at = element.at};
  }

  // Tracking the listener's path.

  static constexpr std::size_t npos = static_cast<std::size_t>(-1);

  std::size_t enter_element(std::string_view name, bool generates, std::size_t index) {
    std::size_t mark = 0;
    if (generates) {
      mark = this->listener().enter(grammar::dynamic_block.name);
      static_cast<void>(this->listener().enter(name));
    } else {
      mark = this->listener().enter(name);
    }
    if (index != npos) static_cast<void>(this->listener().enter_index(index));
    return mark;
  }
  void enter_labels(BlockRef block) {
    for (const ValueRef label : block.labels())
      static_cast<void>(this->listener().enter(label.text()));
  }

  template <class Other>
  friend class BodyComparison;

  bool with_comments_;
};

}  // namespace tfpp::detail
