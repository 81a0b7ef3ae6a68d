// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/node.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// Consecutive nodes of a tape, as cursors of the type `Ref`. A range of arguments, blocks or
/// comments skips the other items. It is valid until the tape changes.
template <class Ref>
class NodeRange {
 public:
  class Iterator {
   public:
    using value_type = Ref;
    using difference_type = std::ptrdiff_t;
    using reference = Ref;
    using pointer = void;
    // <string> declares the tag, and is cheaper to compile than <iterator>.
    using iterator_category = std::input_iterator_tag;

    Iterator() = default;
    Iterator(const char* at, const char* end) noexcept : at_(at), end_(end) { skip_others(); }

    TFPP_ACCESSOR Ref operator*() const noexcept { return Ref(NodeBytes{at_}); }
    Iterator& operator++() noexcept {
      at_ = Ref::after(at_);
      skip_others();
      return *this;
    }
    Iterator operator++(int) noexcept {
      const Iterator before = *this;
      ++*this;
      return before;
    }
    TFPP_ACCESSOR bool operator==(const Iterator& other) const noexcept { return at_ == other.at_; }

   private:
    void skip_others() noexcept {
      if constexpr (requires { Ref::only_tag; }) {
        while (at_ != end_ && read_node(at_).tag != Ref::only_tag) at_ = after_item(at_);
      }
    }

    const char* at_ = nullptr;
    const char* end_ = nullptr;
  };

  NodeRange() = default;
  TFPP_ACCESSOR NodeRange(const char* first, const char* end) noexcept : first_(first), end_(end) {}

  [[nodiscard]] Iterator begin() const noexcept { return {first_, end_}; }
  [[nodiscard]] Iterator end() const noexcept { return {end_, end_}; }
  [[nodiscard]] bool empty() const noexcept { return begin() == end(); }
  /// Takes linear time.
  [[nodiscard]] std::size_t size() const noexcept {
    std::size_t count = 0;
    for (Iterator each = begin(); each != end(); ++each) ++count;
    return count;
  }
  /// Returns the first node, or a null cursor.
  [[nodiscard]] Ref front() const noexcept { return empty() ? Ref() : *begin(); }

  /// Returns whether both ranges are stored identically.
  [[nodiscard]] bool is_copy_of(NodeRange other) const noexcept { return bytes() == other.bytes(); }

  [[nodiscard]] std::string_view bytes() const noexcept {
    return {first_, static_cast<std::size_t>(end_ - first_)};
  }

 protected:
  const char* first_ = nullptr;  // NOLINT(misc-non-private-member-variables-in-classes)
  const char* end_ = nullptr;    // NOLINT(misc-non-private-member-variables-in-classes)
};

}  // namespace tfpp::detail
