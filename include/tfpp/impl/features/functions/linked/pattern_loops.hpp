// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <vector>

/// Only `src/functions/` uses this header.
namespace tfpp::detail::with_re2 {

/// Follows the structure of a pattern to find a loop whose body may prefer to match nothing, as in
/// `(|a+)*`. Without help, RE2 may leave such a loop at another point than Go.
class EmptyLoops {
 public:
  [[nodiscard]] bool is_found() const noexcept { return is_found_; }
  [[nodiscard]] bool is_after_repetition() const noexcept { return group_.last.is_repeated; }
  /// Returns the number of open groups.
  [[nodiscard]] std::size_t depth() const noexcept { return outer_.size(); }

  void add_character() noexcept { add({false, false}); }
  void add_assertion() noexcept { add({true, true}); }

  void open_group() {
    outer_.push_back(group_);
    group_ = {};
  }

  void start_alternative() noexcept {
    add({});
    const bool has_empty = group_.has_empty_alternative || group_.earlier.may_be_empty;
    group_ = {has_empty, {true, has_empty || group_.earlier.may_prefer_less}, {}};
  }

  void close_group() noexcept {
    if (outer_.empty()) return;
    add({});
    Part whole = group_.earlier;
    whole.may_be_empty = whole.may_be_empty || group_.has_empty_alternative;
    group_ = outer_.back();
    outer_.pop_back();
    add(whole);
  }

  /// Repeats the last part.
  void repeat(bool is_optional, bool is_loop, bool may_be_lazy) noexcept {
    Part& last = group_.last;
    is_found_ = is_found_ || (is_loop && last.may_be_empty && last.may_prefer_less);
    last = {last.may_be_empty || is_optional, last.may_prefer_less || may_be_lazy, true};
  }

 private:
  struct Part {
    bool may_be_empty = true;
    bool may_prefer_less = false;
    bool is_repeated = false;
  };
  struct Group {
    bool has_empty_alternative = false;
    /// The current alternative without its last part.
    Part earlier{};
    Part last{};
  };

  void add(Part part) noexcept {
    group_.earlier = {group_.earlier.may_be_empty && group_.last.may_be_empty,
                      group_.earlier.may_prefer_less || group_.last.may_prefer_less};
    group_.last = part;
  }

  Group group_{};
  std::vector<Group> outer_{};
  bool is_found_ = false;
};

}  // namespace tfpp::detail::with_re2
