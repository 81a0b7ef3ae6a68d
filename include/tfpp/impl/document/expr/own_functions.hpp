// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/value_sink.hpp>

#include <concepts>
#include <ctime>
#include <type_traits>

/// Detects the `emit_value` and `read_value` functions that a program has written for a type.
namespace tfpp::detail::own_functions {

/// Converts to `T`, and leads argument-dependent lookup to the global namespace, where `tm` is.
template <class T, class = std::tm>
struct GlobalArgument {
  operator T&() const;  // NOLINT(google-explicit-constructor)
};

struct AnyArgument {
  AnyArgument(const auto& /*object*/);  // NOLINT(google-explicit-constructor)
};
struct NotFound {};
/// Loses to a function for the type itself, but not to one whose parameter only converts from it.
NotFound emit_value(ValueSink& sink, AnyArgument object);

template <class Sink, class T>
concept Emits = requires(Sink sink, T& object) {
  requires !std::same_as<decltype(emit_value(static_cast<Sink&&>(sink), object)), NotFound>;
};

/// Fails to compile if `T`, which tfpp is about to convert by its own rules, has an `emit_value`.
template <class T>
constexpr auto reject_misplaced_writer() noexcept {  // With `auto`, this error comes first.
  static_assert(
      !Emits<GlobalArgument<ValueSink>, T> &&
          !requires(T& object, ValueSink& sink) { object.emit_value(sink); },
      "tfpp cannot call the emit_value of this type: declare it as a free function in the type's "
      "own namespace, with the parameters (tfpp::ValueSink&, const T&)");
}

/// Hides tfpp's overload from all but argument-dependent lookup.
void read_value() = delete;

template <class Reader, class T>
concept Reads = requires(Reader reader) { read_value(reader, std::type_identity<T>()); };

}  // namespace tfpp::detail::own_functions
