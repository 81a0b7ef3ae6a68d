// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/encoding.hpp>
#include <tfpp/impl/base/text/json_string.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// The JSON object that a command printed, as a shell or CI job saved it: perhaps in UTF-16, with a
/// byte order mark, or after the lines of a wrapper script. It may refer to `bytes`.
class SavedOutput {
 public:
  explicit SavedOutput(std::string_view bytes) : text_(text::as_utf8(bytes, storage_)) {
    const std::size_t first = text_.find_first_not_of(blank);
    if (first == std::string_view::npos || text_[first] == '{') return;
    const std::size_t line = (std::min)(text_.find("\n{", first), text_.find("\r{", first));
    has_object_ = line != std::string_view::npos;
    if (has_object_) start_ = line + 1;
  }
  SavedOutput(const SavedOutput&) = delete;
  SavedOutput& operator=(const SavedOutput&) = delete;

  /// Returns all of the text, as UTF-8.
  [[nodiscard]] std::string_view text() const noexcept { return text_; }
  /// Returns the offset of `json()` in `text()`.
  [[nodiscard]] std::size_t start() const noexcept { return start_; }
  [[nodiscard]] std::string_view json() const noexcept { return text_.substr(start_); }
  [[nodiscard]] std::size_t skipped_lines() const noexcept { return lines_before(start_); }

  /// Explains why `json()` did not parse, if the cause is around the object and not in it.
  /// Otherwise returns an empty string. It quotes nothing, because the text may hold secrets.
  [[nodiscard]] std::string explanation() const {
    const std::size_t first = text_.find_first_not_of(blank);
    if (first == std::string_view::npos)
      return "The text is empty. The command that should have written it may have failed.";
    if (text_.starts_with("PK\3\4"))
      return "This is a saved plan, not JSON. Convert it with terraform show -json.";
    if (text_.contains('\0'))
      return "The text has zero bytes, as UTF-16 without a byte order mark does. Save it as UTF-8.";
    if (!has_object_) {
      if (text_[first] == '[') return {};
      return "Expected a line that starts a JSON object, but did not find one. Run the command "
             "with -json, and remove any text before the object.";
    }
    const std::size_t rest = text_.find_first_not_of(blank, end_of_object());
    if (rest == std::string_view::npos) return {};
    return joined({"Expected one JSON object, but more text follows it on line ",
                   std::to_string(lines_before(rest) + 1), ". Remove that text."});
  }

 private:
  static constexpr std::string_view blank = " \t\r\n";

  [[nodiscard]] std::size_t lines_before(std::size_t offset) const noexcept {
    return static_cast<std::size_t>(std::count(text_.data(), text_.data() + offset, '\n'));
  }

  /// Returns the offset after the brace that closes the first one, or the size of the text.
  [[nodiscard]] std::size_t end_of_object() const noexcept {
    std::size_t depth = 0;
    for (std::size_t at = start_; at < text_.size(); ++at) {
      if (text_[at] == '"') {
        at = closing_quote(text_, at);
      } else if (text_[at] == '{') {
        ++depth;
      } else if (text_[at] == '}' && --depth == 0) {
        return at + 1;
      }
    }
    return text_.size();
  }

  std::string storage_{};
  std::string_view text_;
  std::size_t start_ = 0;
  bool has_object_ = true;
};

}  // namespace tfpp::detail
