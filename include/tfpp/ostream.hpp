// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/operators.hpp>
#include <tfpp/api/language/syntax/address.hpp>
#include <tfpp/document.hpp>
#include <tfpp/error.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/type.hpp>
#include <tfpp/value.hpp>
#include <tfpp/write.hpp>

#include <concepts>
#include <ostream>
#include <string>

/// Stream output with `<<`, for logging and for test frameworks that print their operands.
///
///     std::cerr << var("a") + 1 << '\n';  // Prints ${var.a + 1}
///     BOOST_TEST(doc == expected);        // Prints both as JSON if they differ.
///
/// A value with an expression is printed as a template, so that writing finds its references if
/// that text ends up in a string. Other values and types are printed in native syntax, and
/// documents and blocks as JSON. If `to_json` would throw for a mistake in a document, its message
/// comes first.
///
/// The results of loading, comparing, checking and running Terraform can be printed without this
/// header.
namespace tfpp {

namespace detail {

/// Returns the text that `<<` prints.
std::string printed_text(const ValueView& value);
std::string printed_text(const Document& document);

template <std::derived_from<Expr> T>
struct Printing<T> {
  template <class Stream>
  static void print(Stream& stream, const Expr& e) {
    write_text(stream, printed_text(ValueView(e)));
  }
};

template <std::derived_from<StoredValue> T>
struct Printing<T> {
  template <class Stream>
  static void print(Stream& stream, const StoredValue& value) {
    write_text(stream, printed_text(ValueView(value)));
  }
};

template <std::same_as<Type> T>
struct Printing<T> {
  template <class Stream>
  static void print(Stream& stream, const Type& type) {
    write_text(stream, type.text());
  }
};

template <std::derived_from<Document> T>
struct Printing<T> {
  template <class Stream>
  static void print(Stream& stream, const Document& document) {
    write_text(stream, printed_text(document));
  }
};

namespace bases {
class BlockViewBase;
}  // namespace bases

std::string body_text(const BodyStore& body);

template <std::derived_from<BodyStore> T>
struct Printing<T> {
  template <class Stream>
  static void print(Stream& stream, const BodyStore& body) {
    stream << body_text(body);
  }
};

template <class Char, class Traits>
void accept_standard_stream(std::basic_ostream<Char, Traits>& stream);

/// Matches `std::ostream` and the classes that derive from it.
template <class Stream>
concept StandardStream = requires(Stream& stream) { detail::accept_standard_stream(stream); };

template <std::same_as<BlockView> T>
std::string view_text(const T& view) {
  return view ? body_text(Access::store(view)) : "no block";
}

}  // namespace detail

/// Prints a description such as `a list`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, ValueKind kind) {
  return detail::write_text(stream, detail::name_of(kind));
}
/// Prints a description such as `a test file`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, FileKind kind) {
  return detail::write_text(stream, detail::file_row(kind).name);
}
/// Prints an address such as `aws_instance.web`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const Address& address) {
  return detail::write_text(stream, address.text());
}
/// Prints a `BlockView` as JSON, or `no block` if the view is absent. If your program has its own
/// `<<` for `BlockView`, the compiler chooses yours.
template <class Char, class Traits, std::same_as<BlockView> T = BlockView>
  requires detail::TextStream<std::basic_ostream<Char, Traits>>
std::basic_ostream<Char, Traits>& operator<<(std::basic_ostream<Char, Traits>& stream,
                                             const detail::bases::BlockViewBase& view) {
  return detail::write_text(stream, detail::view_text(static_cast<const T&>(view)));
}
/// Prints a `BlockView` in the same way to a stream that does not derive from `std::ostream`.
template <detail::TextStream Stream, std::same_as<BlockView> T>
  requires(!detail::StandardStream<Stream>)
Stream& operator<<(Stream& stream, const T& view) {
  return detail::write_text(stream, detail::view_text(view));
}
/// Prints the source and target of a reference, such as `aws_instance.web, tags.Name: var.env`.
template <detail::TextStream Stream, std::same_as<BlockReference> T>
Stream& operator<<(Stream& stream, const T& reference) {
  return detail::write_text(
      stream, detail::joined({reference.from, reference.path.empty() ? "" : ", ", reference.path,
                              ": ", reference.to}));
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/ostream.ipp>
#endif
