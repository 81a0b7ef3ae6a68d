// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text_stream.hpp>

#include <type_traits>
#include <utility>

namespace tfpp {
namespace detail {

struct LoadedAccess;

/// How the object `Self` hands out a member: a variable by reference, and a temporary by value, so
/// that the result cannot dangle.
template <class Self, class T>
using HandedOut = std::conditional_t<
    std::is_reference_v<Self>,
    std::conditional_t<std::is_const_v<std::remove_reference_t<Self>>, const T&, T&>,
    std::remove_const_t<T>>;

}  // namespace detail

/// What has been loaded, and the diagnostics from loading it. It is the base of `Loaded`,
/// `LoadedDirectory` and `LoadedSchemas`. After an error, `value()`, `*` and `->` throw.
///
///     if (const auto loaded = load_file("main.tf"); !loaded) std::cerr << loaded.diagnostics();
template <class T>
class LoadResult {
 public:
  /// Returns true if there are no errors. There may still be warnings.
  [[nodiscard]] explicit operator bool() const noexcept { return !diagnostics_.has_errors(); }

  /// Returns the errors and warnings, by file and in source order.
  template <class Self>
  [[nodiscard]] detail::HandedOut<Self, const Diagnostics> diagnostics(this Self&& me) {
    return std::forward<Self>(me).diagnostics_;
  }

  /// Returns what has been loaded, if there are no errors.
  ///
  ///     Document doc = load_file("main.tf").value();
  ///
  /// @throws Error with the diagnostics otherwise, also if the file is missing.
  template <class Self>
  detail::HandedOut<Self, T> value(this Self&& me) {
    me.require_value();
    return std::forward<Self>(me).value_;
  }
  /// Returns `value()`.
  template <class Self>
  [[nodiscard]] detail::HandedOut<Self, T> operator*(this Self&& me) {
    return std::forward<Self>(me).value();
  }
  /// Accesses `value()`.
  [[nodiscard]] T* operator->() TFPP_LIFETIMEBOUND { return &value(); }
  [[nodiscard]] const T* operator->() const TFPP_LIFETIMEBOUND { return &value(); }

  /// Returns as much as could be read, also after an error.
  ///
  ///     Document doc = load_file("main.tf").partial();
  template <class Self>
  [[nodiscard]] detail::HandedOut<Self, T> partial(this Self&& me) {
    return std::forward<Self>(me).value_;
  }

  /// Prints the diagnostics, or `no diagnostics`.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const LoadResult& loaded) {
    return detail::write_text(
        stream, loaded.diagnostics_.empty() ? "no diagnostics" : loaded.diagnostics_.text());
  }

 protected:
  /// Combines a `value` with the `diagnostics` from loading it.
  LoadResult(std::remove_const_t<T>&& value, Diagnostics&& diagnostics)
      : value_(std::move(value)), diagnostics_(std::move(diagnostics)) {}

 private:
  friend struct detail::LoadedAccess;

  void require_value() const { detail::reject_errors(diagnostics_); }

  std::remove_const_t<T> value_;
  Diagnostics diagnostics_;
};

}  // namespace tfpp
