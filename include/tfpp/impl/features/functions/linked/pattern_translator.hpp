// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/linked/pattern_classes.hpp>
#include <tfpp/impl/features/functions/linked/pattern_loops.hpp>
#include <tfpp/impl/features/functions/linked/patterns.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Only `src/functions/` uses this header.
namespace tfpp::detail::with_re2 {

/// Rewrites a pattern so that every version of RE2 reads it as Go does. It finds only the errors
/// that RE2 would miss, and copies what it does not need to understand.
class PatternTranslator {
 public:
  /// These limits bound the cost of compiling, and stay clear of Go's own limits, which depend on
  /// how it simplifies a pattern.
  static constexpr std::size_t max_size = 1U << 16U;
  static constexpr std::size_t max_depth = 200;
  static constexpr std::size_t max_classes = 256;

  /// @param pins_order whether to add empty capture groups, which keep RE2 from reordering the
  /// choices in a loop. The pattern must be known to be valid, because they can hide errors.
  PatternTranslator(std::string_view pattern, ClassNames names, bool pins_order,
                    PatternFacts& facts) noexcept
      : rest_(pattern), names_(names), pins_order_(pins_order), facts_(facts) {}

  /// Returns the pattern for RE2, which is incomplete unless `facts.is_valid()`.
  std::string translate() {
    facts_.is_undecided = rest_.size() > max_size;
    while (!rest_.empty() && facts_.is_valid()) read_item();
    return out_;
  }

  /// Returns the number of Unicode classes, which are slow to compile.
  [[nodiscard]] std::size_t classes() const noexcept { return classes_; }
  [[nodiscard]] bool needs_pinned_order() const noexcept { return loops_.is_found(); }
  /// Returns RE2's number for the match and for each group of the original pattern.
  [[nodiscard]] const std::vector<std::size_t>& numbers() const noexcept { return numbers_; }

 private:
  static constexpr std::size_t npos = std::string_view::npos;
  static constexpr std::string_view digits = "0123456789";

  std::string_view take(std::size_t size) {
    const std::string_view taken = rest_.substr(0, size);
    rest_.remove_prefix(taken.size());
    return taken;
  }
  void copy(std::size_t size) { out_ += take(size); }

  /// Returns the length up to and including `end`, or that of the rest.
  [[nodiscard]] std::size_t through(std::string_view end, std::size_t from) const {
    const std::size_t at = rest_.find(end, from);
    return at == npos ? rest_.size() : at + end.size();
  }
  /// Returns the offset after a run of `characters`.
  [[nodiscard]] std::size_t after(std::string_view characters, std::size_t from) const {
    return (std::min)(rest_.find_first_not_of(characters, from), rest_.size());
  }
  [[nodiscard]] bool is_escape_of(std::string_view letters) const {
    return rest_.size() > 1 && rest_[0] == '\\' && letters.contains(rest_[1]);
  }

  void open_capture(std::string_view name) {
    facts_.groups.emplace_back(name);
    numbers_.push_back(++captures_);
    out_ += '(';
  }

  void pin_order() {
    if (!pins_order_) return;
    ++captures_;
    out_ += "()";
  }

  void fail(std::string_view error, std::size_t size) {
    facts_.error = error;
    facts_.culprit = take(size);
  }

  void read_item() {
    switch (rest_.front()) {
      case '(':
        return read_opening();
      case ')':
        loops_.close_group();
        return copy(1);
      case '|':
        loops_.start_alternative();
        // RE2 would merge the alternatives of `a|[aA]` into one class, and lose the capital.
        out_ += "(?:)";
        return copy(1);
      case '*':
      case '+':
      case '?':
        return read_operator(1, rest_.front() != '+', rest_.front() != '?');
      case '{':
        return read_counts();
      default:
        return rest_.starts_with("\\Q") ? read_quotation() : read_atom();
    }
  }

  void read_atom() {
    if (rest_.starts_with('^') || rest_.starts_with('$') || is_escape_of("AzbB")) {
      loops_.add_assertion();
    } else {
      loops_.add_character();
    }
    if (rest_.starts_with('[')) return read_brackets();
    if (is_escape_of("C")) return fail("an invalid escape sequence", 2);
    if (is_escape_of("pP")) return read_class("[", "]");
    copy(character_size());
  }

  void read_quotation() {
    const std::size_t end = (std::min)(rest_.find("\\E", 2), rest_.size());
    copy(2);
    for (const std::size_t left = rest_.size() + 2 - end; rest_.size() > left;) {
      loops_.add_character();
      copy(letter_size());
    }
    copy(2);
  }

  [[nodiscard]] std::size_t letter_size() const {
    std::size_t size = 1;
    while (size < rest_.size() && (rest_[size] & 0xC0) == 0x80) ++size;
    return size;
  }

  /// Returns the length of one character, which may be escaped.
  [[nodiscard]] std::size_t character_size() const {
    if (!rest_.starts_with('\\')) return letter_size();
    if (rest_.starts_with("\\x{")) return through("}", 3);
    if (rest_.starts_with("\\x")) return 4;
    return std::clamp<std::size_t>(rest_.substr(0, 4).find_first_not_of("01234567", 1), 2, 4);
  }

  void read_opening() {
    if (rest_.starts_with("(?=") || rest_.starts_with("(?!"))
      return fail("a lookahead, which Terraform does not support", 3);
    if (rest_.starts_with("(?<=") || rest_.starts_with("(?<!"))
      return fail("a lookbehind, which Terraform does not support", 4);
    if (rest_.starts_with("(?<") || rest_.starts_with("(?P<")) {
      read_name();
    } else if (rest_.starts_with("(?")) {
      const std::size_t end = after("imsU-", 2);
      if (rest_.substr(0, end).contains('i')) facts_.uses_unicode_tables = true;
      if (rest_.substr(0, end).contains('U')) may_swap_greed_ = true;
      const bool sets_only_flags = rest_.substr(end).starts_with(')');
      copy(end + 1);
      if (sets_only_flags) return;
      pin_order();
    } else {
      take(1);
      open_capture({});
    }
    loops_.open_group();
    if (loops_.depth() > max_depth) facts_.is_undecided = true;
  }

  /// RE2 never sees names, because its rules for them vary.
  void read_name() {
    const std::size_t start = rest_.find('<') + 1;
    const std::size_t end =
        after("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_", start);
    if (end == start || !rest_.substr(end).starts_with('>'))
      return fail("an invalid group name", through(">", start));
    open_capture(take(end + 1).substr(start, end - start));
    if (rest_.starts_with('?')) fail("a repetition of nothing", 1);
  }

  void read_operator(std::size_t size, bool is_optional, bool is_loop) {
    const bool is_lazy = rest_.substr(size).starts_with('?');
    // In `a{2}(?i){2}`, the second count would apply to the added group.
    if (pins_order_ && loops_.is_after_repetition()) facts_.is_undecided = true;
    loops_.repeat(is_optional, is_loop, is_lazy || may_swap_greed_);
    copy(is_lazy ? size + 1 : size);
    pin_order();
  }

  void read_counts() {
    const std::size_t low_end = after(digits, 1);
    const bool has_comma = rest_.substr(low_end).starts_with(',');
    const std::size_t end = has_comma ? after(digits, low_end + 1) : low_end;
    const std::string_view low = rest_.substr(1, low_end - 1);
    const std::string_view high = has_comma ? rest_.substr(low_end + 1, end - low_end - 1) : "";
    const auto is_padded = [](std::string_view count) {
      return count.size() > 1 && count.front() == '0';
    };
    const bool is_repetition =
        rest_.substr(end).starts_with('}') && !low.empty() && !is_padded(low) && !is_padded(high);
    if (!is_repetition) return read_atom();
    // RE2 reads a repetition as plain text if its count overflows.
    if ((std::max)(low.size(), high.size()) > 4)
      return fail("a repetition count above 1000", end + 1);
    read_operator(end + 1, low == "0", has_comma && high.empty());
  }

  void read_brackets() {
    copy(rest_.starts_with("[^") ? 2 : 1);
    for (bool is_first = true; !rest_.empty() && facts_.is_valid(); is_first = false) {
      if (!is_first && rest_.starts_with(']')) return copy(1);
      read_member();
    }
  }

  void read_member() {
    if (is_escape_of("pP")) return read_class("", "");
    if (rest_.starts_with("[:") && rest_.find(":]", 2) != npos) return copy(through(":]", 2));
    const bool is_shorthand = is_escape_of("dDsSwW");
    copy(character_size());
    if (is_shorthand || !rest_.starts_with('-') || rest_.starts_with("-]")) return;
    copy(1);
    copy(character_size());
  }

  void read_class(std::string_view opening, std::string_view closing) {
    const bool has_braces = rest_.substr(2).starts_with('{');
    const std::size_t size = has_braces ? through("}", 3) : 3;
    const std::string_view written = rest_.substr(0, size);
    const bool is_complete = has_braces ? written.ends_with('}') : written.size() == 3;
    if (!is_complete || (!has_braces && (written[2] == '}' || (written[2] & 0x80) != 0)))
      return fail("an invalid Unicode class", has_braces ? size : 2);
    std::string_view name = has_braces ? written.substr(3, size - 4) : written.substr(2);
    const bool has_caret = name.starts_with('^');
    name.remove_prefix(has_caret ? 1 : 0);
    const std::optional<std::string> members =
        class_members(name, has_caret != (written[1] == 'P'), names_);
    // A caret that remains must not negate the class again.
    if (members && members->contains("{^")) return fail("an invalid Unicode class", size);
    take(size);
    facts_.uses_unicode_tables = true;
    facts_.is_undecided = !members || ++classes_ > max_classes;
    out_.append(opening).append(members.value_or("")).append(closing);
  }

  std::string_view rest_;
  ClassNames names_;
  bool pins_order_;
  PatternFacts& facts_;
  std::string out_{};
  EmptyLoops loops_{};
  std::vector<std::size_t> numbers_ = {0};
  std::size_t captures_ = 0;
  std::size_t classes_ = 0;
  bool may_swap_greed_ = false;
};

}  // namespace tfpp::detail::with_re2
