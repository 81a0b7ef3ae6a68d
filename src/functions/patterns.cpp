// SPDX-License-Identifier: BSL-1.0
// Regular expressions, from RE2.
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/evaluate/linked/linked.hpp>
#include <tfpp/impl/features/functions/linked/pattern_translator.hpp>
#include <tfpp/impl/features/functions/linked/patterns.hpp>

#include <re2/re2.h>

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail::with_re2 {

inline std::string_view described(RE2::ErrorCode code) {
  switch (code) {
    case RE2::ErrorBadEscape:
    case RE2::ErrorTrailingBackslash:
    case RE2::ErrorBadUTF8:  // also for `\x{` at the end
      return "an invalid escape sequence";
    case RE2::ErrorBadCharClass:
    case RE2::ErrorBadCharRange:
      return "an invalid character class or range";
    case RE2::ErrorMissingBracket:
      return "a [ without a ]";
    case RE2::ErrorMissingParen:
    case RE2::ErrorUnexpectedParen:
      return "unbalanced parentheses";
    case RE2::ErrorRepeatArgument:
      return "a repetition of nothing";
    case RE2::ErrorRepeatSize:
      return "repetition counts that are out of order or multiply to more than 1000";
    case RE2::ErrorRepeatOp:
      return "two repetition operators in a row";
    case RE2::ErrorBadPerlOp:
      return "an invalid flag or kind of group";
    default:
      return {};
  }
}

class Pattern final : public CompiledPattern {
 public:
  Pattern(std::string_view pattern, ClassNames names) {
    if (compile(pattern, names, false)) compile(pattern, names, true);
  }

  [[nodiscard]] const PatternFacts& facts() const override { return facts_; }
  [[nodiscard]] std::size_t work() const noexcept { return work_; }

  bool find(std::string_view subject, std::size_t from,
            std::vector<std::string_view>& parts) const override {
    std::vector<re2::StringPiece> pieces(numbers_.back() + 1);
    while (compiled_->Match({subject.data(), subject.size()}, from, subject.size(), RE2::UNANCHORED,
                            pieces.data(), static_cast<int>(pieces.size()))) {
      from = static_cast<std::size_t>(pieces.front().data() - subject.data());
      // RE2 searches bytes, so `\B` also matches inside a character.
      if (from < subject.size() && (subject[from] & 0xC0) == 0x80) {
        ++from;
        continue;
      }
      parts.clear();
      for (const std::size_t i : numbers_) parts.emplace_back(pieces[i].data(), pieces[i].size());
      return true;
    }
    return false;
  }

 private:
  /// Returns true if the pattern is valid, but needs a pinned order.
  bool compile(std::string_view pattern, ClassNames names, bool pins_order) {
    facts_ = {};
    PatternTranslator translator(pattern, names, pins_order, facts_);
    const std::string translated = translator.translate();
    work_ += 16 + pattern.size() + 64 * translator.classes();
    if (!facts_.is_valid()) return false;
    compiled_.emplace(translated, RE2::Quiet);
    if (!compiled_->ok()) {
      note_error(pattern);
      return false;
    }
    numbers_ = translator.numbers();
    facts_.size = static_cast<std::size_t>(compiled_->ProgramSize());
    work_ += facts_.size / 8;
    return translator.needs_pinned_order();
  }

  void note_error(std::string_view pattern) {
    const RE2::ErrorCode code = compiled_->error_code();
    // Unlike RE2, Go does not multiply the counts on both sides of a repetition by zero.
    const bool may_be_valid =
        code == RE2::ErrorRepeatSize && (pattern.contains("{0}") || pattern.contains("{0,0}"));
    if (!may_be_valid) facts_.error = described(code);
    facts_.is_undecided = facts_.error.empty();
    // RE2 quotes the translation, which the user may not recognize.
    if (pattern.contains(compiled_->error_arg())) facts_.culprit = compiled_->error_arg();
    if (code == RE2::ErrorPatternTooLarge) work_ += 1U << 16U;
    compiled_.reset();
  }

  PatternFacts facts_{};
  std::optional<RE2> compiled_{};
  std::vector<std::size_t> numbers_{};
  std::size_t work_ = 0;
};

/// The patterns that one thread used recently. It starts over when it is full.
class PatternCache {
 public:
  const Pattern& compile(std::string_view pattern, ClassNames names, std::size_t& work) {
    Patterns& patterns = names == ClassNames::exact ? exact_ : loose_;
    if (const auto found = patterns.find(pattern); found != patterns.end()) return found->second;
    if (exact_.size() + loose_.size() == max_count || work_ > max_work) *this = {};
    const Pattern& added = patterns.try_emplace(std::string(pattern), pattern, names).first->second;
    work_ += added.work();
    work += steps_per_work * added.work();
    return added;
  }

 private:
  using Patterns = std::map<std::string, Pattern, std::less<>>;
  static constexpr std::size_t steps_per_work = 32;
  static constexpr std::size_t max_count = 256;
  /// The memory of a pattern grows with the work of compiling it.
  static constexpr std::size_t max_work = 1U << 18U;

  Patterns exact_{};
  Patterns loose_{};
  std::size_t work_ = 0;
};

class Library final : public PatternLibrary {
 public:
  TFPP_HIDDEN const CompiledPattern& compile(std::string_view pattern, ClassNames names,
                                             std::size_t& work) const override {
    thread_local PatternCache cache;
    return cache.compile(pattern, names, work);
  }
};

constexpr Library library{};

TFPP_AT_START(link_patterns) { static const tfpp::detail::Link<PatternLibrary> link(library); }

}  // namespace tfpp::detail::with_re2
