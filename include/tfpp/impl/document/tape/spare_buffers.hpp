// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/tape/tape_buffer.hpp>

#include <cstddef>

namespace tfpp::detail {

/// A small per-thread cache of released buffers. Most blocks and lists are built, copied into a
/// document and destroyed, so the next one can reuse the memory.
class SpareBuffers {
 public:
  struct Buffer {
    char* data = nullptr;
    std::size_t capacity = 0;
  };
  /// A bounded stack of similarly sized buffers.
  class Stack {
   public:
    /// Caches `buffer`, or frees it if the stack is full.
    void put(Buffer buffer) noexcept {
      if (count_ == room_ && !open()) return TapeBuffer::release(TapeBuffer::of(buffer.data));
      buffers_[count_++] = buffer;
    }
    /// Returns a cached buffer, or a null buffer if the stack is empty.
    Buffer take() noexcept { return count_ == 0 ? Buffer{} : buffers_[--count_]; }

   private:
    /// Makes room at the first use, and returns whether it did. The stack has no destructor,
    /// because static documents are destroyed after the thread's objects. It is closed instead.
    TFPP_HIDDEN TFPP_NOINLINE bool open() noexcept {
      if (!is_enabled || room_ != 0 || of_thread().is_closed_) return false;
      static thread_local const struct Closer {
        ~Closer() {
          of_thread().is_closed_ = true;
          of_thread().values.close();
          of_thread().blocks.close();
        }
      } closer;
      room_ = limit;
      return true;
    }
    void close() noexcept {
      while (count_ != 0) TapeBuffer::release(TapeBuffer::of(buffers_[--count_].data));
      room_ = 0;
    }

    static constexpr std::size_t limit = 4;
    Buffer buffers_[limit];
    std::size_t count_ = 0;
    std::size_t room_ = 0;
  };

#ifdef _WIN32
  /// mingw frees the variables of a thread before it runs their destructors.
  static constexpr bool is_enabled = false;
#else
  static constexpr bool is_enabled = true;
#endif
  static constexpr std::size_t smallest_value = 256;
  static constexpr std::size_t smallest_block = 1024;
  static constexpr std::size_t largest = 16384;

  Stack values{};  // NOLINT(misc-non-private-member-variables-in-classes)
  Stack blocks{};  // NOLINT(misc-non-private-member-variables-in-classes)

  static SpareBuffers& of_thread() {
    static thread_local SpareBuffers spare;
    return spare;
  }

 private:
  bool is_closed_ = false;
};

}  // namespace tfpp::detail
