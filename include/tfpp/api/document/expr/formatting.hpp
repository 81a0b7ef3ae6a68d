// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>  // Rejects an old compiler before other errors.

#include <cstddef>
#include <string>
#include <type_traits>
#include <vector>  // It declares `std::formatter`, and compiles much faster than <format>.

/// Decides which of the library's types `std::format` takes.
namespace tfpp {

class ValueReader;

/// @private Argument-dependent lookup finds this only for a type that has to do with tfpp.
void belongs_to_tfpp(const auto& object);

namespace testing {
using tfpp::belongs_to_tfpp;
}  // namespace testing

namespace detail {

using tfpp::belongs_to_tfpp;

class ExpressionOperators;
class Sameness;
class StoredValue;

/// The least that the library's `<<` needs of a stream.
struct PrintedText {
  void write(const char* data, std::ptrdiff_t size) {
    text.append(data, static_cast<std::size_t>(size));
  }

  std::string text{};
};

template <class T>
concept ReadValue = std::is_convertible_v<const T*, const ValueReader*>;

/// An expression, a value or a block.
template <class T>
concept PartOfConfiguration =
    ReadValue<T> || std::is_convertible_v<const T*, const ExpressionOperators*> ||
    std::is_convertible_v<const T*, const StoredValue*>;

namespace own_types {
/// Hides the function above from ordinary lookup.
void belongs_to_tfpp();
template <class T>
concept OwnType = requires(const T& object) { belongs_to_tfpp(object); };
}  // namespace own_types

/// Any other type of the library that `<<` prints.
template <class T>
concept PrintedResult = own_types::OwnType<T> && !PartOfConfiguration<T> &&
                        requires(PrintedText& stream, const T& result) { stream << result; };

}  // namespace detail
}  // namespace tfpp

/// @cond
template <tfpp::detail::PartOfConfiguration T, class Char>
// NOLINTNEXTLINE(bugprone-std-namespace-modification): the constraint admits only tfpp's types.
struct std::formatter<T, Char> {
  constexpr auto parse(auto& context) { return context.begin(); }
  auto format(const T& /*part*/, auto& context) const -> decltype(context.out()) {
    static_assert(!tfpp::detail::ReadValue<T>,
                  "a value that was read would be formatted as JSON, with its quotes: call "
                  "as_string() or json(), or use tmpl(\"web-{}\", value) to interpolate it");
    static_assert(tfpp::detail::ReadValue<T>,
                  "an expression, a value or a block would become plain text: use "
                  "tmpl(\"web-{}\", e) to interpolate it, or to_native(e) to log it");
    return context.out();
  }
};

template <class Char>
struct std::formatter<tfpp::detail::Sameness, Char> : std::formatter<bool, Char> {};
/// @endcond
