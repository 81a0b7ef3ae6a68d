// SPDX-License-Identifier: BSL-1.0
#pragma once

// Splits the text of a traversal, a path or an address into steps, without allocating.

#include <tfpp/impl/base/text/identifier.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// One step of a text such as `a.b[0]["k"]`.
struct TextStep {
  enum class Kind : std::uint8_t {
    name,        ///< any characters up to a dot, a bracket or a quote, possibly none
    index,       ///< digits in brackets
    quoted_key,  ///< a string without interpolations in brackets
    other_key,   ///< a bracket followed by anything else
  };

  Kind kind = Kind::name;
  /// The name, the digits, or the string with its quotes. For `other_key`, all remaining text.
  std::string_view text{};
  /// Whether a key has its closing bracket, or a name has its dot or comes first.
  bool is_delimited = false;
  /// Whether the step is a name and an identifier.
  bool is_identifier = false;

  [[nodiscard]] constexpr bool is_well_formed() const noexcept {
    return is_delimited && !text.empty();
  }
};

/// Reads one step at a time. Callers decide which steps they accept, and word the errors.
class StepScanner {
 public:
  explicit constexpr StepScanner(std::string_view text) noexcept : text_(text) {}

  [[nodiscard]] constexpr bool at_end() const noexcept { return at_ == text_.size(); }
  /// Returns the text of the steps that have been read.
  [[nodiscard]] constexpr std::string_view scanned() const noexcept { return {text_.data(), at_}; }

  /// Reads the next step. Callers must stop at a step that is not well-formed.
  constexpr TextStep next() noexcept { return take('[') ? key() : name(); }

  /// Returns the remaining steps, without the dot before the first.
  [[nodiscard]] constexpr std::string_view rest() const noexcept {
    return text_.substr(at_ != 0 && !at_end() && text_[at_] == '.' ? at_ + 1 : at_);
  }

  // These read the next step only if it is the expected one, and return whether it was. Unlike
  // `next`, they also find a key that `visit_values` reports without escapes.

  /// Reads `.name` or `["name"]`.
  constexpr bool take_name(std::string_view name) noexcept {
    StepScanner ahead = *this;
    if (ahead.take("[\"")) return ahead.take(name) && ahead.take("\"]") && move_to(ahead);
    return (at_ == 0 || ahead.take('.')) && ahead.take(name) && text::is_identifier(name) &&
           move_to(ahead);
  }
  /// Reads a step that is spelled exactly like `step`.
  constexpr bool take_spelled(std::string_view step) noexcept {
    StepScanner ahead = *this;
    return ahead.take(step) && move_to(ahead);
  }
  /// Reads any index, and stores it in `index`.
  constexpr bool take_index(std::size_t& index) noexcept {
    constexpr std::size_t most_digits = 9;
    StepScanner ahead = *this;
    const TextStep step = ahead.next();
    if (step.kind != TextStep::Kind::index || !step.is_delimited || step.text.size() > most_digits)
      return false;
    index = 0;
    for (const char digit : step.text) index = 10 * index + static_cast<std::size_t>(digit - '0');
    return move_to(ahead);
  }

 private:
  /// Continues where `ahead` is, if a step ends there.
  constexpr bool move_to(const StepScanner& ahead) noexcept {
    if (!ahead.at_end() && text_[ahead.at_] != '.' && text_[ahead.at_] != '[') return false;
    at_ = ahead.at_;
    return true;
  }

  constexpr bool take(std::string_view part) noexcept {
    if (!text_.substr(at_).starts_with(part)) return false;
    at_ += part.size();
    return true;
  }

  constexpr bool take(char c) noexcept {
    if (at_end() || text_[at_] != c) return false;
    ++at_;
    return true;
  }

  constexpr std::string_view take_to(std::size_t end) noexcept {
    const std::string_view taken(text_.data() + at_, end - at_);
    at_ = end;
    return taken;
  }

  static constexpr bool ends_name(char c) noexcept {
    return c == '.' || c == '[' || c == ']' || c == '"';
  }

  constexpr TextStep name() noexcept {
    const bool is_delimited = at_ == 0 || take('.');
    const std::size_t identifier_end = text::identifier_end(text_, at_);
    std::size_t end = identifier_end;
    while (end != text_.size() && !ends_name(text_[end])) ++end;
    const bool is_identifier = end == identifier_end && end != at_;
    return {TextStep::Kind::name, take_to(end), is_delimited, is_identifier};
  }

  constexpr TextStep key() noexcept {
    const bool is_quoted = !at_end() && text_[at_] == '"';
    const std::size_t end = is_quoted ? string_end() : digits_end();
    if (end == at_) return {TextStep::Kind::other_key, take_to(text_.size())};
    const std::string_view inside = take_to(end);
    return {is_quoted ? TextStep::Kind::quoted_key : TextStep::Kind::index, inside, take(']')};
  }

  [[nodiscard]] constexpr std::size_t digits_end() const noexcept {
    std::size_t end = at_;
    while (end != text_.size() && text_[end] >= '0' && text_[end] <= '9') ++end;
    return end;
  }

  /// Returns `at_` if the string does not end on its line, or has an interpolation or a directive.
  [[nodiscard]] constexpr std::size_t string_end() const noexcept {
    bool is_escaped = false;
    for (std::size_t end = at_ + 1; end != text_.size(); ++end) {
      const char c = text_[end];
      const std::string_view ahead(text_.data() + end, text_.size() - end);
      if (c == '\n' || c == '\r') break;
      if (is_escaped || c == '\\') {
        is_escaped = !is_escaped;
      } else if (c == '"') {
        return end + 1;
      } else if (ahead.starts_with("$${") || ahead.starts_with("%%{")) {
        end += 2;
      } else if (ahead.starts_with("${") || ahead.starts_with("%{")) {
        break;
      }
    }
    return at_;
  }

  std::string_view text_;
  std::size_t at_ = 0;
};

/// Returns `a` for `a.b` and for `a[0]`, or "" if the text starts with a key.
constexpr std::string_view first_name(std::string_view steps) noexcept {
  const TextStep first = StepScanner(steps).next();
  return first.kind == TextStep::Kind::name ? first.text : std::string_view();
}

/// Returns `subnet_ids` for `network[0].subnet_ids[1]`. Reads only the end of the text.
constexpr std::string_view last_name(std::string_view steps) noexcept {
  while (steps.ends_with(']') && steps.rfind('[') != std::string_view::npos)
    steps = steps.substr(0, steps.rfind('['));
  return steps.substr(steps.rfind('.') + 1);
}

/// Returns the names before the first key: `aws.west` for `aws.west[each.key]`.
constexpr std::string_view before_key(std::string_view steps) noexcept {
  return steps.substr(0, steps.find('['));
}

}  // namespace tfpp::detail
