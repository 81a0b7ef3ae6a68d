// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/exchange.hpp>

#include <cstddef>
#include <cstdlib>

namespace tfpp::detail {

/// The head of a tape's memory, which counts its owners. The tape's bytes follow it.
class TapeBuffer {
 public:
  [[nodiscard]] static TapeBuffer* of(char* data) noexcept {
    return data == nullptr ? nullptr : static_cast<TapeBuffer*>(static_cast<void*>(data)) - 1;
  }
  [[nodiscard]] char* data() noexcept { return static_cast<char*>(static_cast<void*>(this + 1)); }

  /// Returns whether only the tape points into the buffer, which may then be resized or reused.
  [[nodiscard]] bool is_private() const noexcept { return state() == 0; }
  [[nodiscard]] bool is_shared() const noexcept { return state() >= owner; }

  // These are atomic, because several threads may read one document.

  void add_owner() noexcept { TFPP_ATOMIC_ADD(state_, owner); }
  /// Removes an owner. The last one frees the buffer.
  TFPP_NOINLINE static void release(TapeBuffer* buffer) noexcept {
    while (buffer != nullptr && TFPP_ATOMIC_TAKE(buffer->state_, owner) < owner) {
      TapeBuffer* const earlier = buffer->earlier_;
      std::free(buffer);
      buffer = earlier;
    }
  }
  /// See `Tape::lend`.
  void lend() noexcept { TFPP_ATOMIC_OR(state_, lent); }
  [[nodiscard]] TapeBuffer* oldest() noexcept {
    return earlier_ == nullptr ? this : earlier_->oldest();
  }

  /// Takes the place of `old` in its tape, which gives up `old`.
  void succeed(TapeBuffer* old, bool is_larger) noexcept {
    if ((old->state() & lent) != 0) {
      state_ = lent;
      // Buffers grow geometrically, so keeping each outgrown one at most doubles the memory.
      earlier_ = is_larger ? old : old->oldest();
      earlier_->add_owner();
    }
    release(old);
  }

 private:
  static constexpr std::size_t lent = 1;
  static constexpr std::size_t owner = 2;

  [[nodiscard]] std::size_t state() const noexcept { return TFPP_ATOMIC_LOAD(state_); }

  /// The flag `lent`, plus `owner` for each owner but one.
  std::size_t state_ = 0;
  TapeBuffer* earlier_ = nullptr;
};

/// Keeps the present nodes of a tape alive and in place, whatever happens to the tape. An empty
/// share keeps nothing.
class TapeShare {
 public:
  TapeShare() = default;
  explicit TapeShare(TapeBuffer* buffer) noexcept : buffer_(buffer) {
    if (buffer_ != nullptr) buffer_->add_owner();
  }
  // Moving copies, so that a view that was moved from stays valid.
  TapeShare(const TapeShare& other) noexcept : TapeShare(other.buffer_) {}
  TapeShare& operator=(TapeShare other) noexcept {
    swap_values(buffer_, other.buffer_);
    return *this;
  }
  constexpr ~TapeShare() {
    if (buffer_ != nullptr) TapeBuffer::release(buffer_);
  }

 private:
  TapeBuffer* buffer_ = nullptr;
};

}  // namespace tfpp::detail
