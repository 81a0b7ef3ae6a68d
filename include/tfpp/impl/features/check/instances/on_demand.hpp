// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/stack.hpp>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <utility>

namespace tfpp::detail {

/// Runs computations when their results are first needed, with a bounded use of the stack.
///
/// If the nested ones take too much of it, they are abandoned and then run again from the innermost
/// to the outermost. A computation must therefore have no lasting effect before its last call of
/// `ensure`, and must not refer to the stack of its caller.
class OnDemand {
 public:
  enum class State : std::uint8_t { unseen, open, done };

  /// Runs `compute` unless it has run. Returns false if it is running, which means a cycle.
  template <class Compute>
  bool ensure(State& state, const Compute& compute) {
    if (state == State::unseen) start(state, compute);
    return state == State::done;
  }

 private:
  /// What waiting computations may take of a small stack. The innermost one comes on top of that.
  static constexpr std::size_t most_bytes = std::size_t{48} << 10U;

  struct Postponed {};
  struct Task {
    State* state = nullptr;
    std::function<void()> compute{};
    std::size_t attempts = 0;
  };

  void start(State& state, std::function<void()> compute) {
    const std::size_t waiting = open_.size();
    if (waiting == 0) base_ = stack_position();
    const std::size_t used = stack_used_since(base_);
    // A task that needs many deep values would otherwise start again for each of them.
    const bool shields_caller =
        waiting == 0 || (open_.back().attempts > 1 && used < most_bytes / 2);
    state = State::open;
    open_.push_back({&state, std::move(compute)});
    if (used > most_bytes && (used > 8 * most_bytes || !has_ample_stack())) throw Postponed();
    if (!shields_caller) return finish_last();
    while (open_.size() != waiting) {
      try {
        finish_last();
      } catch (const Postponed&) {
        continue;
      }
    }
  }

  void finish_last() {
    Task& task = open_.back();
    ++task.attempts;
    task.compute();
    *task.state = State::done;
    open_.pop_back();
  }

  /// Each task waits for the next.
  std::deque<Task> open_{};
  std::uintptr_t base_ = 0;
};

}  // namespace tfpp::detail
