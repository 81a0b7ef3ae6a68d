// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/text_stream.hpp>
#include <tfpp/impl/document/expr/value_from.hpp>
#include <tfpp/type.hpp>
#include <tfpp/value.hpp>
#include <tfpp/write_options.hpp>

#include <charconv>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Reads stored values as C++ types.
namespace tfpp {

struct ObjectMember;

namespace detail {

/// The position of a value. It determines how Terraform reads the value and how errors name it.
struct ValuePlace {
  /// The enclosing block, or a null cursor in a plain body.
  BlockRef block{};
  /// The name of the enclosing argument.
  std::string_view name{};
  grammar::Reading reading = grammar::Reading::expression;
  /// Whether a schema rules out that the argument represents nested blocks.
  bool is_data = false;
  /// Keeps the value alive. It is empty in readers that the library does not hand to users.
  TapeShare owner{};
  /// Whether a value of another kind reads as having no parts; see `if_literal`.
  bool is_lenient = false;

  /// Returns the special meaning that the language gives the argument.
  [[nodiscard]] grammar::Role role() const {
    return block ? grammar::role_of(block.row(), name) : grammar::Role::none;
  }
};

inline ValuePlace place_of(BlockRef block, ArgumentRef argument,
                           const TapeShare& owner = {}) noexcept {
  return {block, argument.name(), argument.reading(), argument.is_never_blocks(), owner};
}

/// A container with string keys, such as `std::map`.
template <class T>
concept GrowingMap = requires(T map, std::string key, typename T::mapped_type value) {
  map.emplace(std::move(key), std::move(value));
};
/// A container that supports insertion at the end, such as `std::vector` or `std::set`.
template <class T>
concept GrowingList = requires(T list, typename T::value_type element) {
  list.insert(list.end(), std::move(element));
};

/// A program's `read_value` accepts this, but that of structs.hpp does not. The template argument
/// leads argument-dependent lookup to the namespace `tfpp`.
template <class Reader = ValueReader>
struct LikeReader {
  operator const Reader&() const;  // NOLINT(google-explicit-constructor)
};

/// Returns whether the program has a `read_value` for `T`. Does not compile if it is out of reach.
template <class T>
consteval bool has_own_reader() {
  constexpr bool is_found = own_functions::Reads<LikeReader<>, T>;
  using Global = own_functions::GlobalArgument<const ValueReader>;
  static_assert(is_found || !own_functions::Reads<Global, T>,
                "tfpp cannot call the read_value of this type: move it into the type's own "
                "namespace, or into tfpp for a type of the standard library");
  return is_found;
}

/// The operands of a comparison that exists only to explain why it does not compile.
struct ComparedReader {
  ComparedReader(const ValueReader& /*reader*/) {}  // NOLINT(google-explicit-constructor)
};
struct ComparedScalar {
  template <class T>
    requires std::is_arithmetic_v<T> || AlwaysText<T>
  ComparedScalar(const T& /*value*/) {  // NOLINT(google-explicit-constructor)
    static_assert(is_value<T>,
                  "convert the value before you compare it: call as_int(), as_double(), as_bool() "
                  "or as_string()");
  }
};

}  // namespace detail

/// A view of a value. It keeps showing that value after its block or document changes or is gone.
///
///     const ValueReader ami = doc.at("aws_instance.web").get("ami");
///     if (ami) std::cout << ami.as_string();
///
/// A failed lookup returns an *absent* reader, which converts to `false`. `value_or` and `try_as`
/// accept an absent reader; the `as` functions throw. Errors name the block and the argument.
///
/// As in Terraform, the position of a string determines its meaning. Where Terraform expects a
/// template, a raw string that contains `${` is an expression.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json#expression-mapping
class ValueReader {
 public:
  class Iterator;

  ValueReader() = default;
  /// @private Views the value at `node`.
  // NOLINTNEXTLINE(modernize-pass-by-value): moving a view copies it.
  ValueReader(detail::ValueRef node, const detail::ValuePlace& place) noexcept
      : node_(node), place_(place) {}

  /// Returns false if the reader is absent. An explicit `null` exists.
  [[nodiscard]] bool exists() const noexcept { return static_cast<bool>(node_); }
  /// Returns `exists()`.
  /// @throws Error if the value is `false` or `null`, where the condition might mean either
  ///   `exists()` or the value.
  explicit operator bool() const;

  /// Returns the kind of the value, or `null` if it is absent. Takes constant time except for raw
  /// strings, which may have to be parsed.
  ///
  ///     web.get("tags").kind();  // ValueKind::object
  [[nodiscard]] ValueKind kind() const;
  /// Returns true for an explicit `null`, and for an absent value.
  [[nodiscard]] bool is_null() const { return kind() == ValueKind::null; }
  /// Returns true for a literal string, but not for a template that contains an expression.
  [[nodiscard]] bool is_string() const { return kind() == ValueKind::text; }
  /// Returns true if Terraform must evaluate the value, as it does a reference or a template.
  [[nodiscard]] bool is_expr() const { return kind() == ValueKind::expression; }
  /// Returns true for a literal list, but not for an expression that yields one.
  [[nodiscard]] bool is_list() const { return kind() == ValueKind::list; }
  /// Returns true for a literal object, but not for an expression that yields one.
  [[nodiscard]] bool is_object() const { return kind() == ValueKind::object; }

  /// Returns a string that is known without evaluation. Where Terraform reads a reference, keyword
  /// or type, returns its source text.
  ///
  ///     web.get("depends_on")[0].as_string();  // "aws_vpc.main"
  ///
  /// @throws Error if the value is an expression or is not a string.
  [[nodiscard]] std::string as_string() const;

  /// Returns a bool. Also accepts strings such as `"true"` in literal positions, as Terraform does.
  ///
  ///     web.get("monitoring").as_bool();  // true
  ///
  /// @throws Error if the value is not a bool.
  [[nodiscard]] bool as_bool() const;

  /// Returns a number exactly as it is spelled, such as `1.50`.
  /// @throws Error if the value is not a number.
  [[nodiscard]] std::string_view as_number_text() const;

  /// Returns a whole number, however it is spelled: `2.0` is 2, and `1e3` is 1000.
  ///
  ///     web.get("count").as_int();  // 3
  ///
  /// @throws Error if the value is not an integer or is out of range.
  [[nodiscard]] std::int64_t as_int() const;

  /// Returns the nearest `double`.
  /// @throws Error if the value is not a number or is out of range.
  [[nodiscard]] double as_double() const;

  /// Returns the value as an expression in native syntax, as it would appear inside `${ }`.
  ///
  ///     "${var.a}" -> var.a      "web" -> "web"      [1, "${var.a}"] -> [1, var.a]
  ///
  /// @throws Error if the value is absent or has a syntax error.
  [[nodiscard]] Expr as_expr() const;

  /// Returns a type constraint.
  ///
  ///     doc.at("var.zones").get("type").as_type();  // list(string)
  ///
  /// @throws Error if the value is not a valid type constraint.
  [[nodiscard]] Type as_type() const { return type(as_string()); }

  /// Converts the value to `T`: `bool`, an integer or floating-point type, `std::string`, `Expr`,
  /// `Value`, `ValueReader`, `Object`, `List<>`, `Type`, or a container or string-keyed map of
  /// these.
  ///
  ///     web.get("tags").as<std::map<std::string, std::string>>();  // {{"Name", "web"}}
  ///
  /// @throws Error if the value cannot be converted.
  template <class T>
  [[nodiscard]] T as() const;
  /// Converts like `as`, but returns `nullopt` instead of throwing.
  ///
  ///     web.get("count").try_as<int>();  // nullopt for "${var.n}"
  template <class T>
  [[nodiscard]] std::optional<T> try_as() const {
    try {
      if (exists()) return as<T>();
    } catch (const Error&) {  // NOLINT(bugprone-empty-catch): reported as nullopt
    }
    return std::nullopt;
  }
  /// Returns the value as a `T`, or `otherwise` if it is absent or null.
  ///
  ///     web.get("count").value_or(1);
  ///
  /// @throws Error if the value cannot be converted.
  template <class T>
  [[nodiscard]] T value_or(T otherwise) const {
    return is_null() ? std::move(otherwise) : as<T>();
  }
  [[nodiscard]] std::string value_or(const char* otherwise) const;

  /// Returns the number of list elements or object members, or 0 if the value is absent or null.
  /// Takes linear time.
  /// @throws Error for a string, a number, a bool or an expression.
  [[nodiscard]] std::size_t size() const;
  /// Returns whether a string has no characters, or else whether `size()` is 0.
  /// @throws Error for a number, a bool or an expression.
  [[nodiscard]] bool empty() const;

  /// Iterates over the elements of a list. An absent or null value has none.
  ///
  ///     for (const ValueReader zone : doc.local("zones")) std::cout << zone.as_string();
  ///
  /// @throws Error for any other kind of value; test `is_list()` first.
  [[nodiscard]] Iterator begin() const;
  [[nodiscard]] Iterator end() const noexcept;

  /// Returns the members of an object in order. An absent or null value has none.
  ///
  ///     for (const ObjectMember& tag : web.get("tags").members()) std::cout << tag.name;
  ///
  /// @throws Error for any other kind of value; test `is_object()` first.
  [[nodiscard]] std::vector<ObjectMember> members() const;

  /// Returns a list element, or an absent reader if `index` is out of range. Takes linear time.
  /// @throws Error as `begin` does.
  [[nodiscard]] ValueReader operator[](std::size_t index) const;
  /// Returns an object member, or an absent reader if there is no such key. Takes linear time.
  ///
  ///     web.get("tags")["Name"].as_string();  // "web"
  ///
  /// @throws Error as `members` does.
  [[nodiscard]] ValueReader operator[](std::string_view name) const;
  [[nodiscard]] ValueReader operator[](const char* name) const {
    return name == nullptr ? ValueReader() : (*this)[std::string_view(name)];
  }
  /// Disambiguates the literal 0, which also converts to `const char*`.
  [[nodiscard]] ValueReader operator[](int index) const {
    return (*this)[static_cast<std::size_t>(index)];
  }

  /// Returns a copy, which does not keep the document's memory in use.
  /// @throws Error if the value is absent.
  [[nodiscard]] Value to_value() const;

  /// Returns the value as JSON, as it would be written for the latest Terraform.
  ///
  ///     web.get("tags").json();  // {"Name":"web"}
  ///
  /// @throws Error if the value is absent.
  [[nodiscard]] std::string json(Layout layout = Layout::compact) const;

  /// Lets a reader be passed wherever a value is expected. Emits `value` to `sink`, or null if it
  /// is absent.
  ///
  ///     other.set("ami", web.get("ami"));
  friend void emit_value(ValueSink& sink, const ValueReader& value) {
    if (!value.exists()) return sink.null();
    emit_stored(sink, value.node_.id());
  }

  /// @cond
  // Both operands need a conversion, so that a program's own operators are preferred.
  friend bool operator==(detail::ComparedReader /*a*/, detail::ComparedScalar /*b*/) {
    return false;
  }
  friend int operator<=>(detail::ComparedReader /*a*/, detail::ComparedScalar /*b*/) { return 0; }
  /// @endcond

  /// Prints the value as compact JSON, so a string has quotes. An absent value prints nothing.
  /// `std::format` does not take a reader; pass it `as_string()` or `json()`.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const ValueReader& value) {
    return detail::write_text(stream, value.exists() ? value.json() : std::string());
  }

  /// Reports a value that cannot be used.
  /// @throws Error always. Its message is the location of this value, followed by `parts`.
  [[noreturn]] void fail(std::initializer_list<std::string_view> parts) const;

 private:
  friend struct detail::Access;

  /// Returns the cursor, which is null if the value is absent.
  [[nodiscard]] detail::ValueRef node() const noexcept { return node_; }
  /// Returns the block and argument that contain the value.
  [[nodiscard]] const detail::ValuePlace& place() const noexcept { return place_; }
  /// Emits the value whose cursor has this `id`.
  static void emit_stored(ValueSink& sink, const void* id) {
    detail::Access::emitter<detail::StoredValue>()(sink, id);
  }

  /// Returns `node()`, or throws if the value is absent.
  [[nodiscard]] detail::ValueRef existing() const;

  /// Throws `Error` unless the value is of the `wanted` kind, null or absent.
  void require(ValueKind wanted) const;

  [[nodiscard]] bool is_raw_template() const noexcept;

  /// Returns the result of a raw template, or `nullopt` if it requires evaluation.
  [[nodiscard]] std::optional<std::string> raw_literal() const;

  template <class T>
  [[nodiscard]] T as_integer() const {
    const std::string_view digits = as_number_text();
    std::string plain;
    detail::append_decimal(plain, detail::SignificantDigits(digits));
    T value{};
    const auto [end, error] = std::from_chars(plain.data(), plain.data() + plain.size(), value);
    if (error != std::errc() || end != plain.data() + plain.size()) {
      fail({"the number is not an integer from ", std::to_string((std::numeric_limits<T>::min)()),
            " to ", std::to_string((std::numeric_limits<T>::max)()),
            "; read it with as_number_text()"});
    }
    return value;
  }

  [[noreturn]] void fail_kind(std::string_view expected) const;

  detail::ValueRef node_{};
  detail::ValuePlace place_{};
};

/// A member of an object.
struct ObjectMember {
  /// The key as a string. For an expression, this is its source text.
  std::string_view name{};
  /// The key, which is a string or an expression.
  ValueReader key{};
  ValueReader value{};
};

/// An input iterator over the elements of a list.
class ValueReader::Iterator {
 public:
  using value_type = ValueReader;
  using difference_type = std::ptrdiff_t;
  using reference = ValueReader;
  using pointer = void;
  using iterator_category = std::input_iterator_tag;

  Iterator() = default;
  [[nodiscard]] ValueReader operator*() const noexcept { return {*element_, place_}; }
  Iterator& operator++() noexcept;
  Iterator operator++(int) noexcept;
  friend bool operator==(const Iterator& a, const Iterator& b) noexcept {
    return a.element_ == b.element_;
  }

 private:
  friend ValueReader;
  using Element = detail::NodeRange<detail::ValueRef>::Iterator;
  // NOLINTNEXTLINE(modernize-pass-by-value): moving a view copies it.
  Iterator(Element element, const detail::ValuePlace& place) noexcept
      : element_(element), place_(place) {}

  Element element_{};
  detail::ValuePlace place_{};
};

namespace detail {

inline ValueRef node_of(const ValueReader& value) noexcept { return Access::node(value); }
inline const ValuePlace& place_of(const ValueReader& value) noexcept {
  return Access::place(value);
}

/// Returns a reader for searches that take any configuration. Where `[]`, `members`, `begin` and
/// `size` would throw, it and its parts find nothing. It is absent for an expression.
inline ValueReader if_literal(const ValueReader& value) {
  ValuePlace place = place_of(value);
  place.is_lenient = true;
  return {value.is_expr() ? ValueRef() : node_of(value), place};
}

/// Calls `f(const ObjectMember&)` for the members of an object. Unlike `members`, allocates
/// nothing.
template <class F>
void for_each_object_member(const ValueReader& object, const F& f) {
  if (!object.exists()) return;
  for (const auto [key, value] : node_of(object).members())
    f(ObjectMember{key.text(), {key, place_of(object)}, {value, place_of(object)}});
}

}  // namespace detail

template <class T>
T ValueReader::as() const {
  if constexpr (!detail::has_own_reader<T>() && std::same_as<T, ValueReader>) {
    return *this;
  } else if constexpr (requires { read_value(*this, std::type_identity<T>()); }) {
    return read_value(*this, std::type_identity<T>());
  } else if constexpr (std::same_as<T, bool>) {
    return as_bool();
  } else if constexpr (detail::text::Integer<T>) {
    return as_integer<T>();
  } else if constexpr (std::floating_point<T>) {
    return static_cast<T>(as_double());
  } else if constexpr (std::same_as<T, std::string>) {
    return as_string();
  } else if constexpr (std::same_as<T, Expr>) {
    return as_expr();
  } else if constexpr (std::same_as<T, Value>) {
    return to_value();
  } else if constexpr (std::same_as<T, Type>) {
    return as_type();
  } else if constexpr (std::same_as<T, Object>) {
    if (kind() != ValueKind::object) fail_kind("an object");
    return Object(*this);
  } else if constexpr (std::derived_from<T, detail::StoredList>) {
    if (kind() != ValueKind::list) fail_kind("a list");
    return T(*this);
  } else if constexpr (detail::own_json::Reads<T> && !detail::OptionalLike<T>) {
    static_assert(detail::is_value<T>,
                  "this type has its own tag_invoke, which tfpp does not call: include "
                  "<tfpp/json.hpp> and write boost::json::value_to<T>(to_boost_json(reader)), or "
                  "define read_value(const tfpp::ValueReader&, std::type_identity<T>) next to it");
  } else if constexpr (detail::GrowingMap<T>) {
    if (kind() != ValueKind::object) fail_kind("an object");
    T out;
    for (const ObjectMember& member : members())
      out.emplace(member.key.as_string(), member.value.as<typename T::mapped_type>());
    return out;
  } else if constexpr (detail::GrowingList<T>) {
    if (kind() != ValueKind::list) fail_kind("a list");
    T out;
    for (const ValueReader element : *this)
      out.insert(out.end(), element.as<typename T::value_type>());
    return out;
  } else {
    static_assert(detail::is_value<T>,
                  "this type cannot be read: define T read_value(const tfpp::ValueReader&, "
                  "std::type_identity<T>) in its namespace, or in tfpp for a type of the standard "
                  "library; a plain struct, an enum or an optional needs only <tfpp/structs.hpp>");
  }
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/value_reader.ipp>
#endif
