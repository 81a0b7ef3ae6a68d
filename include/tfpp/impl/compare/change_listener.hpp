// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/compare/change.hpp>
#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/compare/value_comparison.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Formats parts of a document as compact JSON.
class CompactText {
 public:
  static std::string of(const Fragment& fragment);

  static std::string of(const PlainArray<std::string_view>& strings);
  static std::string quoted(std::string_view text);
};

/// A comparison listener that tracks the address and the path. Derived classes decide what to do
/// with each difference, so the comparison is compiled only once for all of them.
class ChangeListener {
 public:
  static constexpr bool listens = true;

  ChangeListener() = default;
  ChangeListener(const ChangeListener&) = delete;
  ChangeListener& operator=(const ChangeListener&) = delete;
  virtual ~ChangeListener() = default;

  /// Returns whether the comparison must report a changed value as a whole.
  [[nodiscard]] virtual bool is_opaque(ValueRef value) const = 0;
  /// Returns whether nested blocks are paired by their content, and not by their position.
  [[nodiscard]] virtual bool pairs_alike_blocks() const { return false; }
  /// Says that the current nested block was at another index, and has overtaken others.
  virtual void moved(std::size_t /*old_index*/) {}
  /// Says that so many nested blocks of the current type have moved that `moved` names none.
  virtual void shuffled() {}

  /// Sets the address of the changes that follow.
  void begin(std::string_view address);

  /// Says whether the following changes are inside a value in which `"//"` is an ordinary key.
  void set_in_data(bool is_in_data) noexcept { is_in_data_ = is_in_data; }
  [[nodiscard]] bool is_in_data() const noexcept { return is_in_data_; }

  std::size_t enter(std::string_view name);
  std::size_t enter_key(ValueRef key);
  std::size_t enter_index(std::size_t index);
  void leave(std::size_t mark) { path_.resize(mark); }
  /// Sets the innermost of several nested blocks that the changes are in, and returns the last one.
  NodeRef exchange_sibling(NodeRef sibling) noexcept { return exchange_value(sibling_, sibling); }

  void added(const Fragment& fragment) { found(here(ChangeKind::added), nullptr, &fragment); }
  void removed(const Fragment& fragment) { found(here(ChangeKind::removed), &fragment, nullptr); }
  void changed(const Fragment& before, const Fragment& after) {
    found(here(ChangeKind::changed), &before, &after);
  }
  /// Says that the documents have different file kinds.
  void changed_kind(std::string_view before, std::string_view after);
  /// Says that an argument became nested blocks with the same contents, or the reverse.
  void changed_spelling(bool was_argument) {
    changed_text(was_argument ? "argument" : "block", was_argument ? "block" : "argument");
  }
  void reordered(const PlainArray<std::string_view>& before,
                 const PlainArray<std::string_view>& after) {
    changed_text(CompactText::of(before), CompactText::of(after));
  }

 protected:
  /// Receives a change that has no values yet, and its two versions, of which one may be null.
  virtual void found(Change change, const Fragment* before, const Fragment* after) = 0;
  /// Receives a change whose values are no parts of the documents.
  virtual void found_complete(Change change) = 0;

  /// Returns a change at the current path. Unlike `address()`, it names a single local value.
  [[nodiscard]] Change here(ChangeKind kind) const;
  [[nodiscard]] const std::string& address() const noexcept { return address_; }
  [[nodiscard]] const std::string& path() const noexcept { return path_; }
  [[nodiscard]] NodeRef sibling() const noexcept { return sibling_; }

 private:
  void changed_text(std::string_view before, std::string_view after);

  std::string address_{};
  NodeRef sibling_{};
  bool is_in_data_ = false;
  std::string path_{};
  /// The first name in `path_`, and the length of its spelling there.
  std::string first_name_{};
  std::size_t first_step_ = 0;
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/compare/change_listener.ipp>
#endif
