// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A set of replacements to apply to a string. Only removals may overlap.
class TextChanges {
 public:
  /// The order of several insertions at the same offset.
  enum class Rank : std::uint8_t {
    closing,
    item,
    opening,
    /// A replacement that does not count as touching its surroundings.
    in_place
  };

  [[nodiscard]] bool empty() const noexcept { return changes_.empty(); }
  [[nodiscard]] std::size_t size() const noexcept { return changes_.size(); }

  void replace(std::size_t begin, std::size_t end, std::string text, Rank rank = Rank::item) {
    changes_.push_back({begin, end, rank, std::move(text)});
  }
  void insert(std::size_t at, std::string text, Rank rank = Rank::item) {
    replace(at, at, std::move(text), rank);
  }

  /// Writes `text` with all changes applied. Takes linear time, apart from sorting the changes.
  /// @param touched if not null, receives the output offsets at which each change begins and ends
  void write(std::string_view text, Output& out, PlainArray<std::size_t>* touched = nullptr) const {
    PlainArray<std::uint32_t> order;
    for (std::uint32_t i = 0; i < changes_.size(); ++i) order.push_back(i);
    sort(order, [this](std::uint32_t a, std::uint32_t b) {
      const Change& x = changes_[a];
      const Change& y = changes_[b];
      if (x.begin != y.begin) return x.begin < y.begin;
      if (x.end != y.end) return x.end < y.end;
      return x.rank < y.rank;
    });
    std::size_t done = 0;
    std::size_t written = 0;
    for (const std::uint32_t i : order) {
      const Change& change = changes_[i];
      const std::string_view kept = text.substr(done, (std::max)(done, change.begin) - done);
      append(out, kept);
      append(out, change.text);
      done = (std::max)(done, change.end);
      written += kept.size() + change.text.size();
      if (touched == nullptr || change.rank == Rank::in_place) continue;
      touched->push_back(written - change.text.size());
      touched->push_back(written);
    }
    append(out, text.substr(done));
  }

  /// Removes the changes from the index `first` on, and returns the part `span` of `text` with
  /// them.
  std::string take(std::size_t first, std::string_view text, TextSpan span) {
    TextChanges own;
    const auto inside = [span](std::size_t at) {
      return std::clamp(at, span.begin, span.end) - span.begin;
    };
    for (std::size_t i = first; i < changes_.size(); ++i) {
      Change& change = changes_[i];
      own.replace(inside(change.begin), inside(change.end), std::move(change.text), change.rank);
    }
    changes_.resize(first);
    StringOutput out(span.end - span.begin);
    own.write(span.in(text), out);
    return out.take();
  }

 private:
  struct Change {
    std::size_t begin = 0;
    std::size_t end = 0;
    Rank rank = Rank::item;
    std::string text{};
  };

  /// Appends in chunks, so that a buffered output does not have to grow.
  static void append(Output& out, std::string_view text) {
    constexpr std::size_t chunk_size = std::size_t{1} << 15U;
    for (; text.size() > chunk_size; text.remove_prefix(chunk_size))
      out.append(text.substr(0, chunk_size));
    out.append(text);
  }

  std::vector<Change> changes_{};
};

}  // namespace tfpp::detail
