// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/text/json_string.hpp>

#include <array>
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Knows the texts of some secrets, and recognizes their copies where nothing marks them.
///
/// A secret of fewer than six characters counts only as a whole string, because it could be a part
/// of any word. Of a long secret, the start is enough, which keeps a search near linear.
class SecretFilter {
 public:
  /// The filter ignores what a secret has beyond this size.
  static constexpr std::size_t longest = 64;
  static constexpr std::size_t shortest_part = 6;

  /// Returns whether a secret is a short word such as `postgres`, which other values have by
  /// chance.
  static bool is_weak(std::string_view secret) noexcept {
    constexpr std::size_t longest_word = 9;
    return secret.size() <= longest_word &&
           secret.find_first_not_of("abcdefghijklmnopqrstuvwxyz", 1) == std::string_view::npos;
  }

  /// Returns whether a text could be a name, such as `web-front` or `DB_PASSWORD`.
  static bool is_like_name(std::string_view text) noexcept {
    return text.find_first_not_of("abcdefghijklmnopqrstuvwxyz-_.", 1) == std::string_view::npos ||
           text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_") == std::string_view::npos;
  }

  /// Returns whether a secret is so unlike a word, a name or a number that any equal text is a copy
  /// of it.
  static bool is_distinctive(std::string_view secret) noexcept {
    constexpr std::size_t longest_number = 12;
    if (secret.ends_with('\n')) secret.remove_suffix(1);
    return secret.size() >= shortest_part && !is_like_name(secret) &&
           (secret.size() > longest_number || !consists_of(secret, digits));
  }

  /// Returns whether an ingredient of a secret looks like a password itself. `Zq7rT9x/K7mD` does,
  /// and `https://`, `eu-west-1a` and `t3.micro` do not.
  static bool may_be_password(std::string_view text) noexcept {
    constexpr std::size_t longest_code = 3;
    if (text.find_first_of(" \n\":") != std::string_view::npos) return false;
    for (std::size_t at = 0, end = 0; end != std::string_view::npos; at = end + 1) {
      end = text.find_first_of("-_./", at);
      const std::string_view word = text.substr(at, end - at);
      if (word.size() > longest_code && !is_like_name(word) && !consists_of(word, digits))
        return true;
    }
    return false;
  }

  /// Replaces the escapes of JSON and of templates.
  static std::string unescaped(std::string_view text) {
    std::string plain;
    while (!text.empty()) {
      std::size_t size = 1;
      if (text[0] == '\\') {
        const JsonCharacter escape = read_json_character(text);
        if (escape.error == StringError::none) size = escape.size;
        if (size != 1) text::encode_utf8(escape.code, [&](char byte) { plain += byte; });
      }
      if (size == 1 && !text.starts_with("$${") && !text.starts_with("%%{")) plain += text[0];
      text.remove_prefix(size);
    }
    return plain;
  }

  void add(std::string_view secret) {
    if (secret.ends_with('\n')) secret.remove_suffix(1);
    if (secret.empty()) return;
    wholes_.insert(secret.substr(0, longest));
    const std::string_view start = secret.substr(0, longest_start);
    if (secret.size() < shortest_part || !secret_at_start(start).empty()) return;
    // No start begins with another one, so a single lookup decides each position.
    auto next = starts_.lower_bound(start);
    while (next != starts_.end() && next->starts_with(start)) next = starts_.erase(next);
    starts_.insert(start);
    is_first_byte_[static_cast<unsigned char>(start[0])] = true;
  }

  /// Adds those secrets of `other` that `text` contains, with or without escapes.
  void add_found(const SecretFilter& other, std::string_view text) {
    add_whole_copies(other, text);
    if (!text.contains('\\') && !text.contains("$${") && !text.contains("%%{")) return;
    // JSON inside an expression is escaped twice.
    const std::string plain = unescaped(text);
    add_whole_copies(other, plain);
    add_whole_copies(other, unescaped(plain));
  }

  /// Returns a filter for the secrets of both.
  [[nodiscard]] SecretFilter with(const SecretFilter& other) const {
    SecretFilter both = other;
    for (const std::string& secret : wholes_) both.add(secret);
    return both;
  }

  [[nodiscard]] bool empty() const noexcept { return wholes_.empty(); }

  /// Returns whether all of `text` is one of the secrets.
  [[nodiscard]] bool is_copy(std::string_view text) const {
    if (text.ends_with('\n')) text.remove_suffix(1);
    return wholes_.contains(text.substr(0, longest));
  }

  /// Returns whether `text` is or contains one of the secrets. Call it with a whole value, before
  /// that is escaped or cut.
  [[nodiscard]] bool has_copy(std::string_view text) const {
    for (std::size_t at = 0; !starts_.empty() && at < text.size(); ++at)
      if (!secret_at_start(text.substr(at)).empty()) return true;
    return is_copy(text);
  }

  /// Like `has_copy`, for a text whose strings are quoted as in JSON. In the description of what a
  /// test expects, a final `...` may have cut off the last string.
  [[nodiscard]] bool has_quoted_copy(std::string_view words) const {
    const std::string plain = unescaped(words);
    for (std::size_t quote = plain.find('"'), next = 0; quote != std::string::npos; quote = next) {
      next = plain.find('"', quote + 1);
      if (is_copy(std::string_view(plain).substr(quote + 1, next - quote - 1))) return true;
    }
    return has_copy(plain) || has_copy(words) || ends_with_cut_copy(plain);
  }

 private:
  static constexpr std::size_t longest_start = 32;
  static constexpr std::string_view digits = "0123456789";

  static bool consists_of(std::string_view text, std::string_view characters) noexcept {
    return text.find_first_not_of(characters) == std::string_view::npos;
  }

  /// The start of a secret is not enough here, because ARNs and URLs share theirs.
  void add_whole_copies(const SecretFilter& other, std::string_view text) {
    for (; !text.empty(); text.remove_prefix(1)) {
      for (std::size_t size = other.secret_at_start(text).size(); size != 0 && size <= longest;
           ++size)
        if (other.wholes_.contains(text.substr(0, size))) add(text.substr(0, size));
    }
  }

  /// Returns the one of `starts_` that `text` begins with, or nothing.
  /// @pre `text` is not empty.
  [[nodiscard]] std::string_view secret_at_start(std::string_view text) const {
    if (!is_first_byte_[static_cast<unsigned char>(text[0])]) return {};
    auto next = starts_.upper_bound(text.substr(0, longest_start));
    if (next == starts_.begin() || !text.starts_with(*--next)) return {};
    return *next;
  }

  [[nodiscard]] bool ends_with_cut_copy(std::string_view text) const {
    constexpr std::string_view cut = "...";
    constexpr std::size_t shortest_rest = 3;
    if (!text.ends_with(cut)) return false;
    text.remove_suffix(cut.size());
    for (std::size_t size = shortest_rest; size < longest && size <= text.size(); ++size) {
      const std::string_view rest = text.substr(text.size() - size);
      const auto next = wholes_.lower_bound(rest);
      if (next != wholes_.end() && next->starts_with(rest)) return true;
    }
    return false;
  }

  LeanSet<std::string> wholes_{};
  LeanSet<std::string> starts_{};
  std::array<bool, 256> is_first_byte_{};
};

}  // namespace tfpp::detail
