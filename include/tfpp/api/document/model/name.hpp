// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/text/key_text.hpp>
#include <tfpp/impl/language/grammar/listed_names.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>

namespace tfpp {

namespace detail {

// Deliberately not constexpr: calling it at compile time puts its name in the compiler error.
void this_name_is_not_an_identifier();

// Clang prints this name in its error about `up ? "max" : "min"`.
struct to_choose_at_run_time_pass_a_string_view;

}  // namespace detail

/// A parameter type for the name of an argument or nested block.
///
///     web.set("ami", "ami-1");                // checked at compile time
///     web.set(std::string("ami"), "ami-1");   // checked at run time
///
/// A string literal is validated and hashed at compile time and is never copied. Anything else that
/// converts to `std::string_view` is validated when it is used.
class Name {
 public:
  template <std::size_t N, class = detail::to_choose_at_run_time_pass_a_string_view>
  consteval Name(const char (&literal)[N])  // NOLINT(google-explicit-constructor)
      : Name(detail::literal_name(literal)) {
    if (!key_.is_identifier()) detail::this_name_is_not_an_identifier();
  }
  Name(const std::string& name)  // NOLINT(google-explicit-constructor)
      : Name(std::string_view(name)) {}
  Name(std::string_view name)  // NOLINT(google-explicit-constructor)
      : Name(detail::text::KeyText::from_text(name)) {}
  template <class T>
    requires std::same_as<T, const char*> || std::same_as<T, char*>
  Name(T name)  // NOLINT
      : Name(detail::text::c_string(name)) {}
  template <std::convertible_to<std::string_view> T>
    requires std::is_class_v<T>
  Name(const T& name)  // NOLINT(google-explicit-constructor)
      : Name(detail::text::checked_view(name)) {}
  template <std::size_t N>
  Name(char (&buffer)[N])  // NOLINT(google-explicit-constructor)
      : Name(detail::text::c_string(buffer, N)) {}
  constexpr Name(const detail::text::KeyText& key) noexcept  // NOLINT(google-explicit-constructor)
      : key_(key) {}

  /// Returns the characters of the name, which this object does not own.
  [[nodiscard]] constexpr std::string_view view() const noexcept { return key_.view(); }
  /// Returns false if no open grammar row lists this name. May give false positives.
  [[nodiscard]] constexpr bool is_listed() const noexcept {
    return !key_.is_unlisted() && is_listed(key_.hash());
  }
  /// Like `is_listed()`, for the name with the given hash.
  [[nodiscard]] static constexpr bool is_listed(std::uint32_t hash) noexcept {
    return detail::listed_names.may_hold(hash);
  }

 private:
  friend struct detail::Access;

  /// Returns the hash by which a body finds the name.
  [[nodiscard]] constexpr std::uint32_t hash() const noexcept { return key_.hash(); }
  /// Returns the name in the form that a tape stores.
  [[nodiscard]] constexpr const detail::text::KeyText& key() const noexcept { return key_; }

  detail::text::KeyText key_;
};

namespace detail {

/// The name of an item to look up. A loaded file may have any key, so a literal need not be an
/// identifier. It must not be a path such as "tags.Name", which would silently match nothing.
class SoughtName : public Name {
 public:
  // NOLINTBEGIN(google-explicit-constructor)
  using Name::Name;
  template <std::size_t N>
  consteval SoughtName(const char (&literal)[N]) : Name(literal_name(literal)) {
    const std::size_t step = view().find_first_of(".[");
    if (step < N && text::is_identifier(view().substr(0, step))) this_name_is_not_an_identifier();
  }
  template <std::convertible_to<Name> T>
    requires(std::is_class_v<T> && !std::convertible_to<T, std::string_view>)
  SoughtName(const T& name) : Name(name) {}
  // NOLINTEND(google-explicit-constructor)
};

}  // namespace detail

}  // namespace tfpp
