// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/base/text_stream.hpp>

#include <cstddef>
#include <cstring>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// A destination for text. Callers reserve memory, fill it, and then commit the bytes they wrote.
class Output {
 public:
  Output(const Output&) = delete;
  Output& operator=(const Output&) = delete;

  /// Returns space for at least `bytes` bytes. Write there, then call `advance` with the new end.
  char* reserve(std::size_t bytes) {
    if (static_cast<std::size_t>(end_ - at_) < bytes) [[unlikely]]
      more(bytes);
    return at_;
  }
  void advance(char* to) noexcept { at_ = to; }

  void append(std::string_view text) {
    char* out = reserve(text.size());
    if (!text.empty()) std::memcpy(out, text.data(), text.size());
    advance(out + text.size());
  }
  void append(char c) {
    char* out = reserve(1);
    *out = c;
    advance(out + 1);
  }

  /// Like `append`, but faster for several kilobytes.
  virtual void append_chunk(std::string_view text) { append(text); }

  /// These let an output stand in for a string.
  void operator+=(std::string_view text) { append(text); }
  void operator+=(char c) { append(c); }

 protected:
  Output() = default;
  ~Output() = default;
  /// Makes at least `bytes` bytes available at `at_`.
  virtual void more(std::size_t bytes) = 0;

  char* at_ = nullptr;   // NOLINT(misc-non-private-member-variables-in-classes)
  char* end_ = nullptr;  // NOLINT(misc-non-private-member-variables-in-classes)
};

/// Collects text in a string. The string is resized in small steps, so the memory that `resize`
/// zeroes is still in the cache when the text overwrites it.
class StringOutput final : public Output {
 public:
  /// @param expected The estimated size of the text, in bytes.
  explicit StringOutput(std::size_t expected) {
    text_.reserve(expected);
    system::prefer_huge_pages(text_.data(), expected);
  }

  /// Returns the text so far.
  [[nodiscard]] std::string_view view() const noexcept { return {text_.data(), used()}; }
  /// Keeps only the first `size` bytes.
  void truncate(std::size_t size) noexcept { at_ -= used() - size; }

  /// Skips the zeroing.
  void append_chunk(std::string_view text) override {
    text_.resize(used());
    text_.append(text.data(), text.size());
    at_ = end_ = text_.data() + text_.size();
  }

  [[nodiscard]] std::string take() {
    text_.resize(used());
    return std::move(text_);
  }

 private:
  /// Small enough to be zeroed with a few wide stores.
  static constexpr std::size_t step = 2000;

  [[nodiscard]] std::size_t used() const noexcept {
    return at_ == nullptr ? 0 : static_cast<std::size_t>(at_ - text_.data());
  }

  void more(std::size_t bytes) override {
    const std::size_t size = used();
    const std::size_t wanted =
        size + bytes < text_.size() + step ? text_.size() + step : size + bytes;
    if (wanted > text_.capacity()) {
      text_.resize(size);
      const std::size_t larger = text_.capacity() + text_.capacity() / 2;
      text_.reserve(larger < wanted ? wanted : larger);
    }
    text_.resize(wanted);
    at_ = text_.data() + size;
    end_ = text_.data() + text_.size();
  }

  std::string text_{};
};

/// Buffers text and passes it in chunks to a function `void(const char*, std::size_t)`.
class ChunkOutput final : public Output {
 public:
  explicit ChunkOutput(ChunkWriter write) : write_(write), buffer_(chunk_size, '\0') { rewind(); }

  void flush() {
    if (at_ != buffer_.data())
      write_(buffer_.data(), static_cast<std::size_t>(at_ - buffer_.data()));
    rewind();
  }

 private:
  static constexpr std::size_t chunk_size = 1U << 16;

  void rewind() noexcept {
    at_ = buffer_.data();
    end_ = at_ + buffer_.size();
  }
  void more(std::size_t bytes) override {
    flush();
    if (bytes > buffer_.size()) {
      buffer_.resize(bytes);
      rewind();
    }
  }

  ChunkWriter write_;
  std::string buffer_;
};

}  // namespace tfpp::detail
