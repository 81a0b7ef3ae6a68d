// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/document/tape/offset_index.hpp>
#include <tfpp/impl/document/tape/piece_encoder.hpp>
#include <tfpp/impl/load/problem.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// Detects duplicate names in one object or body, in constant time on average. A 256-bit filter
/// handles small objects, and a hash index takes over for large ones.
class SeenNames {
 public:
  struct Seen {
    /// The tape offset of the name's node.
    std::size_t at = 0;
    TokenIndex token = no_token;
    std::uint32_t mark = 0;
  };

  void clear() noexcept {
    for (std::uint64_t& bits : bits_) bits = 0;
    names_.clear();
    if (!index_.empty()) index_.clear();
  }

  /// Returns the record of the name at tape offset `at`, or null.
  [[nodiscard]] const Seen* find(std::size_t at) const noexcept {
    for (const Seen& seen : names_) {
      if (seen.at == at) return &seen;
    }
    return nullptr;
  }

  /// Records the name at tape offset `at`. Returns its earlier occurrence, or null.
  /// @param mark Any hash of the name.
  const Seen* add(const Tape& tape, std::size_t at, std::uint32_t mark, TokenIndex token) {
    const Seen* before = nullptr;
    std::uint64_t& bits = bits_[mark >> 6U & 3U];
    const std::uint64_t bit = std::uint64_t{1} << (mark & 63U);
    if (names_.size() >= few) [[unlikely]] {
      before = add_to_many(tape, at);
    } else if ((bits & bit) != 0) [[unlikely]] {
      before = find_among_few(tape, at, mark);
    }
    bits |= bit;
    if (before == nullptr) names_.push_back({at, token, mark});
    return before;
  }

  /// Returns a cheap hash for use as a mark.
  static std::uint32_t mark_of(std::string_view name) noexcept {
    if (name.size() < 4) return text::hash(name);
    const std::uint64_t ends =
        text::load_bytes<4>(name.data()) * 2 + text::load_bytes<4>(name.data() + name.size() - 4);
    return static_cast<std::uint32_t>(ends * 0x9E3779B97F4A7C15U >> 32U);
  }

 private:
  static constexpr std::size_t few = 32;

  /// Returns the name of an argument, or the text of a key.
  static std::string_view name_at(const Tape& tape, std::size_t at) noexcept {
    const NodeRef node = tape.cursor(at);
    return node.as_argument() ? node.as_argument().name() : node.as_value().text();
  }
  /// Keys differ if only one of them is an expression.
  static bool is_same_name(const Tape& tape, std::size_t a, std::size_t b) noexcept {
    if (const ValueRef key = tape.cursor(a).as_value())
      return same_text(key, tape.cursor<ValueRef>(b));
    return name_at(tape, a) == name_at(tape, b);
  }

  TFPP_NOINLINE const Seen* find_among_few(const Tape& tape, std::size_t at,
                                           std::uint32_t mark) const noexcept {
    for (const Seen& seen : names_) {
      if (seen.mark == mark && is_same_name(tape, seen.at, at)) return &seen;
    }
    return nullptr;
  }

  /// Finds the name in the index or inserts it. Builds the index on first use.
  TFPP_NOINLINE const Seen* add_to_many(const Tape& tape, std::size_t at) {
    if (index_.empty()) {
      for (std::uint32_t id = 0; id < names_.size(); ++id)
        index_.insert(text::hash(name_at(tape, names_[id].at)), id);
    }
    const std::uint32_t hash = text::hash(name_at(tape, at));
    const std::uint32_t id = index_.find(
        hash, [&](std::uint32_t seen) { return is_same_name(tape, names_[seen].at, at); });
    if (id != OffsetIndex::none) return &names_[id];
    index_.insert(hash, static_cast<std::uint32_t>(names_.size()));
    return nullptr;
  }

  std::uint64_t bits_[4] = {};
  PlainArray<Seen> names_{};
  OffsetIndex index_{};
};

}  // namespace tfpp::detail
