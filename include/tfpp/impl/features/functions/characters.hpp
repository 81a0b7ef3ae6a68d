// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/grapheme_cluster.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/base/text/tables/assigned_ranges.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/features/functions/call.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// What the functions on strings, formats and patterns share.
namespace tfpp::detail::functions::strings {

/// Pays for reading all arguments once.
inline bool may_read(const FunctionCall& call) {
  std::size_t weight = 0;
  for (const EvaluatedValue& argument : call.arguments) {
    weight += argument.weight();
    weight += cost::of_text(argument.known_prefix());
  }
  return call.budget().spend(weight);
}

/// Pays for making `out` longer. Returns false if that exceeds the budget or `max_string_size`.
inline bool may_grow(const FunctionCall& call, const std::string& out, std::uint64_t added) {
  if (added > max_string_size - out.size()) {
    call.budget().spend(EvaluatedValue::max_weight);
    return false;
  }
  const std::size_t size = out.size() + static_cast<std::size_t>(added);
  return call.budget().spend(size / bytes_per_step - out.size() / bytes_per_step);
}

inline bool append(const FunctionCall& call, std::string& out, std::string_view piece) {
  if (!may_grow(call, out, piece.size()) || !call.budget().spend(cost::of_text(piece)))
    return false;
  out += piece;
  return true;
}

/// Decodes the character at `at`. An invalid byte counts as U+FFFD, as in Go.
constexpr text::CodePoint character_at(std::string_view whole, std::size_t at) noexcept {
  const text::CodePoint code = text::decode_utf8(whole, at);
  return code.length == 0 ? text::CodePoint{0xFFFD, 1} : code;
}

/// Returns true for a character of Unicode 14.0, the oldest version that a linked library may have.
/// Terraform has 15.0.
constexpr bool is_assigned(std::uint32_t code) noexcept {
  return code < 0x80 || text::contains(text::assigned_ranges, code);
}

/// Returns true if a character has the same category, script and case folding in Go and in every
/// version of the linked libraries.
constexpr bool has_settled_properties(std::uint32_t code) noexcept {
  // Unicode 15.1 to 17.0 changed these, except U+0345, which is a mark that folds to a letter.
  constexpr std::u32string_view changed =
      U"\x19B\x264\x295\x345\x390\x3B0\x1FD3\x1FE3\xA7D3\xA7D5\xFB05\xFB06\x1171E";
  return code < 0x80 || (is_assigned(code) && !changed.contains(code));
}

/// Returns the length in bytes of the first `count` grapheme clusters.
constexpr std::size_t size_of_clusters(std::string_view whole, std::uint64_t count) noexcept {
  std::size_t at = 0;
  for (; count != 0 && at < whole.size(); --count) at += text::cluster_size(whole, at);
  return at;
}

/// Finds a string in linear time, which `std::string_view::find` does not promise.
class Finder {
 public:
  explicit Finder(std::string_view wanted) : wanted_(wanted), borders_(wanted.size()) {
    for (std::size_t i = 1; i < wanted.size(); ++i)
      borders_[i] = static_cast<std::uint32_t>(advanced(borders_[i - 1], wanted[i]));
  }

  /// Returns the first offset from `at` on, or `npos`.
  /// @pre The wanted string is not empty.
  [[nodiscard]] std::size_t find(std::string_view whole, std::size_t at) const noexcept {
    for (std::size_t matched = 0; at < whole.size();) {
      matched = advanced(matched, whole[at++]);
      if (matched == wanted_.size()) return at - matched;
    }
    return std::string_view::npos;
  }

 private:
  [[nodiscard]] std::size_t advanced(std::size_t matched, char next) const noexcept {
    while (matched != 0 && wanted_[matched] != next) matched = borders_[matched - 1];
    return wanted_[matched] == next ? matched + 1 : 0;
  }

  std::string_view wanted_;
  /// For each prefix, the length of the longest shorter prefix that it ends with.
  std::vector<std::uint32_t> borders_;
};

/// Replaces each occurrence of `old`. An empty string occurs around every character.
inline CallResult replaced(const FunctionCall& call, std::string_view whole, std::string_view old,
                           std::string_view replacement) {
  std::string out;
  std::size_t done = 0;
  const Finder finder(old);
  for (std::size_t at = old.empty() ? 0 : finder.find(whole, 0); at <= whole.size();) {
    if (!append(call, out, whole.substr(done, at - done)) || !append(call, out, replacement))
      return {};
    done = at + old.size();
    if (done == whole.size()) break;
    at = old.empty() ? at + character_at(whole, at).length : finder.find(whole, done);
  }
  return append(call, out, whole.substr(done)) ? known_string(out) : CallResult();
}

}  // namespace tfpp::detail::functions::strings
