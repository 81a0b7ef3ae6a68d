// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <concepts>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// Rejects `{.name = x}` where a value is expected. Before version 14, g++ may drop the designator
/// and pass `x` to the constructor, if the class has a list constructor.
namespace tfpp {

class Expr;
class Object;
template <int Nesting>
class List;

namespace detail {

/// Returns whether the compiler may drop designators. An error that quotes a constraint with this
/// call shows the remedy.
consteval bool drops_designators(const char* /*remedy*/ = "") { return TFPP_DROPS_DESIGNATORS; }

/// Holds if a view takes expressions with a plain constructor. As a concept, it lets the twin be
/// more constrained.
template <bool Expressions>
concept HasPlainConstructor = Expressions && drops_designators();

/// A type for the constructor template of `View`. Expressions are left to a plain constructor,
/// if there is one, so that its twin catches every `Ref`.
template <class T, class View, bool Expressions>
concept ViewedByTemplate = !std::derived_from<T, View> &&
                           !(HasPlainConstructor<Expressions> && std::derived_from<T, Expr>);

}  // namespace detail
}  // namespace tfpp

#if TFPP_DROPS_DESIGNATORS

/// Defines an explicit twin of a converting constructor of the class template `Class`.
/// Conversions do not see it and parentheses may call it, but braces that select it are an error.
/// It cannot be a template, which g++ 12 would overlook. The tag gives it a symbol of its own.
#define TFPP_TWIN(Class, Parameter, constraint)                                            \
  TFPP_TWIN_SYMBOL explicit Class(Parameter value) requires(                               \
      constraint && detail::drops_designators("write {{key, value}}, not {.key = value}")) \
      : Class(converted<Parameter>(value)) {}

/// Declares an overload of `set` that only `{.name = {{key, value}}}` selects. No constructor can
/// tell those braces from `{{key, value}}`.
#define TFPP_REJECT_DESIGNATED_OBJECT(Key)                 \
  TFPP_MISTAKE("write {{key, value}}, not {.key = value}", \
               void set(Key&&, const ::tfpp::detail::DesignatedObject&))

/// Defines the twins for the usual types of values.
/// @param for_expressions a further constraint on the twin for `Expr`
#define TFPP_TWINS(Class, for_expressions)                                      \
  template <class Parameter>                                                    \
  TFPP_INLINE_EVEN_UNOPTIMIZED static Class converted(const Parameter& value) { \
    return value;                                                               \
  }                                                                             \
  TFPP_TWIN(Class, std::nullptr_t, true)                                        \
  TFPP_TWIN(Class, std::nullopt_t, true)                                        \
  TFPP_TWIN(Class, const char*, true)                                           \
  TFPP_TWIN(Class, const bool&, true)                                           \
  TFPP_TWIN(Class, const int&, true)                                            \
  TFPP_TWIN(Class, const unsigned&, true)                                       \
  TFPP_TWIN(Class, const long&, true)                                           \
  TFPP_TWIN(Class, const unsigned long&, true)                                  \
  TFPP_TWIN(Class, const double&, true)                                         \
  TFPP_TWIN(Class, const std::string&, true)                                    \
  TFPP_TWIN(Class, const std::string_view&, true)                               \
  TFPP_TWIN(Class, const Expr&, for_expressions)                                \
  TFPP_TWIN(Class, const Object&, true)                                         \
  TFPP_TWIN(Class, const List<0>&, true)

#else
#define TFPP_TWINS(Class, for_expressions)
#define TFPP_REJECT_DESIGNATED_OBJECT(Key) static_assert(true)
#endif
