// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/native_printer.hpp>
#include <tfpp/grammar/type_keywords.hpp>
#include <tfpp/tape/list_views.hpp>
#include <tfpp/text/nearest_double.hpp>
#include <tfpp/type.hpp>
#include <tfpp/value.hpp>
#include <tfpp/view/text_role.hpp>
#include <tfpp/write/block_likeness.hpp>
#include <tfpp/write/json_value_writer.hpp>

#include <charconv>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

/// Reads stored values as C++ types.
namespace tfpp {
inline namespace v1 {

struct ObjectMember;

namespace detail {

/// The position of a value. It determines how Terraform reads the value and how errors name it.
struct ValuePlace {
  /// The enclosing block, or null in a plain body.
  const char* block = nullptr;
  /// The name of the enclosing argument.
  std::string_view name{};
  grammar::Reading reading = grammar::Reading::expression;
  /// Whether a schema rules out that the argument represents nested blocks.
  bool is_data = false;

  /// Returns the special meaning that the language gives the argument.
  [[nodiscard]] grammar::Role role() const {
    return block == nullptr ? grammar::Role::none : grammar::role_of(*read_head(block).row, name);
  }
};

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

/// Exposes the part of the JSON writer that writes a single value.
class ValueTextWriter : public JsonValueWriter {
 public:
  using JsonValueWriter::JsonValueWriter;
  using JsonValueWriter::write_value;
};

}  // namespace detail

/// A non-owning view of a value. It is valid until its block or document is modified or destroyed.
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
  /// Internal. Views the value at `node`.
  ValueReader(const char* node, const detail::ValuePlace& place) noexcept
      : node_(node), place_(place) {}

  /// Returns false if the reader is absent. An explicit `null` exists.
  [[nodiscard]] bool exists() const noexcept { return node_ != nullptr; }
  /// Returns `exists()`, not the value. A stored `false` gives true.
  explicit operator bool() const noexcept { return exists(); }

  /// Returns the kind of the value, or `null` if it is absent. Takes constant time except for raw
  /// strings, which may have to be parsed.
  ///
  ///     web.get("tags").kind();  // ValueKind::object
  [[nodiscard]] ValueKind kind() const {
    if (node_ == nullptr) return ValueKind::null;
    const detail::Node node = detail::read_node(node_);
    if (node.tag == detail::Tag::text && is_raw_template()) {
      return raw_literal() ? ValueKind::text : ValueKind::expression;
    }
    return static_cast<ValueKind>(node.tag);
  }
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
  [[nodiscard]] std::string as_string() const {
    using namespace detail;
    const Node node = node_of();
    if (node.tag == Tag::text) {
      if (!is_raw_template()) return std::string(text_of(node_, node));
      if (std::optional<std::string> text = raw_literal()) return std::move(*text);
    }
    const bool is_bare = !is_live(place_.reading);
    if (node.tag == Tag::expression && is_bare && (node.flags & is_template) == 0)
      return std::string(text_of(node_, node));
    if (place_.reading == grammar::Reading::literal_string) {
      // Terraform converts numbers and bools to strings in this position.
      if (node.tag == Tag::number) return std::string(text_of(node_, node));
      if (node.tag == Tag::boolean) return (node.flags & is_true) != 0 ? "true" : "false";
    }
    fail_kind("a string");
  }

  /// Returns a bool. Also accepts strings such as `"true"` in literal positions, as Terraform does.
  ///
  ///     web.get("monitoring").as_bool();  // true
  ///
  /// @throws Error if the value is not a bool.
  [[nodiscard]] bool as_bool() const {
    using namespace detail;
    const Node node = node_of();
    if (node.tag == Tag::boolean) return (node.flags & is_true) != 0;
    if (node.tag == Tag::text && (place_.reading == grammar::Reading::literal_bool ||
                                  place_.reading == grammar::Reading::lifecycle_bool)) {
      const std::string_view text = text_of(node_, node);
      if (grammar::converts_to_true(text)) return true;
      if (grammar::converts_to_false(text)) return false;
    }
    fail_kind("a bool");
  }

  /// Returns a number exactly as it is spelled, such as `1.50`.
  /// @throws Error if the value is not a number.
  [[nodiscard]] std::string_view as_number_text() const {
    const detail::Node node = node_of();
    if (node.tag != detail::Tag::number) fail_kind("a number");
    return detail::text_of(node_, node);
  }

  /// Returns an integer.
  ///
  ///     web.get("count").as_int();  // 3
  ///
  /// @throws Error if the value is not an integer or is out of range.
  [[nodiscard]] std::int64_t as_int() const { return as_integer<std::int64_t>(); }

  /// Returns the nearest `double`.
  /// @throws Error if the value is not a number or is out of range.
  [[nodiscard]] double as_double() const {
    const std::string_view digits = as_number_text();
    if (const std::optional<double> value = detail::text::nearest_double(digits)) return *value;
    fail({"the number ", digits, " is out of range for a double; read it with as_number_text()"});
  }

  /// Returns the value as an expression in native syntax, as it would appear inside `${ }`.
  ///
  ///     "${var.a}" -> var.a      "web" -> "web"      [1, "${var.a}"] -> [1, var.a]
  ///
  /// @throws Error if the value is absent or has a syntax error.
  [[nodiscard]] Expr as_expr() const {
    using namespace detail;
    const Node node = node_of();
    if (node.tag == Tag::expression)
      return Expr(ExprView{text_of(node_, node), static_cast<Precedence>(node.aux),
                           (node.flags & is_template) != 0});
    if (node.tag == Tag::text) {
      const TextRole role = role_of(node, place_.reading, false);
      if (role == TextRole::template_text) return template_expr(text_of(node_, node));
      if (role != TextRole::data ||
          place_.reading == grammar::Reading::all_or_relative_traversals ||
          place_.reading == grammar::Reading::keyword ||
          place_.reading == grammar::Reading::keyword_list)
        return expr(text_of(node_, node));
    }
    detail::text::ShortText out;
    append_operand(out, ValueView(Stored{node_}), Precedence::conditional);
    return Expr::from_native(std::move(out), Precedence::primary);
  }

  /// Returns a type constraint.
  ///
  ///     doc.at("var.zones").get("type").as_type();  // list(string)
  ///
  /// @throws Error if the value is not a valid type constraint.
  [[nodiscard]] Type as_type() const { return type(as_string()); }

  /// Converts the value to `T`: `bool`, an integer or floating-point type, `std::string`, `Expr`,
  /// `Value`, `Object`, `List<>`, `Type`, or a container or string-keyed map of these.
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
  [[nodiscard]] std::string value_or(const char* otherwise) const {
    return value_or(std::string(otherwise));
  }

  /// Returns the number of list elements or object members, or 0 for other kinds. Takes linear
  /// time.
  [[nodiscard]] std::size_t size() const noexcept;
  /// Returns whether `size()` is 0, which includes all values other than lists and objects.
  [[nodiscard]] bool empty() const noexcept { return size() == 0; }

  /// Iterates over the elements of a list. The range is empty for other kinds.
  ///
  ///     for (const ValueReader zone : doc.local("zones")) std::cout << zone.as_string();
  [[nodiscard]] Iterator begin() const noexcept;
  [[nodiscard]] Iterator end() const noexcept;

  /// Returns the members of an object in order. The result is empty for other kinds.
  ///
  ///     for (const ObjectMember& tag : web.get("tags").members()) std::cout << tag.name;
  [[nodiscard]] std::vector<ObjectMember> members() const;

  /// Returns a list element, or an absent reader if `index` is out of range. Takes linear time.
  [[nodiscard]] ValueReader operator[](std::size_t index) const noexcept;
  /// Returns an object member, or an absent reader if there is no such key. Takes linear time.
  ///
  ///     web.get("tags")["Name"].as_string();  // "web"
  [[nodiscard]] ValueReader operator[](std::string_view name) const noexcept;
  [[nodiscard]] ValueReader operator[](const char* name) const noexcept {
    return (*this)[std::string_view(name)];
  }
  /// Disambiguates the literal 0, which also converts to `const char*`.
  [[nodiscard]] ValueReader operator[](int index) const noexcept {
    return (*this)[static_cast<std::size_t>(index)];
  }

  /// Returns a copy that can outlive the document.
  /// @throws Error if the value is absent.
  [[nodiscard]] Value to_value() const {
    static_cast<void>(node_of());
    return detail::Stored{node_};
  }

  /// Returns the value as JSON, as it would be written for the latest Terraform.
  ///
  ///     web.get("tags").json();  // {"Name":"web"}
  ///
  /// @throws Error if the value is absent.
  [[nodiscard]] std::string json(Layout layout = Layout::compact) const {
    const detail::Node node = node_of();
    WriteOptions options;
    options.layout = layout;
    detail::StringOutput out(64);
    detail::ValueTextWriter(out, options)
        .write_value(
            node_, node,
            detail::is_live(place_.reading) ? detail::TextForm::live : detail::TextForm::bare);
    return out.take();
  }

  /// Lets a reader be passed wherever a value is expected. Emits `value` to `sink`, or null if it
  /// is absent.
  ///
  ///     other.set("ami", web.get("ami"));
  friend void emit_value(ValueSink& sink, const ValueReader& value) {
    if (!value.exists()) return sink.null();
    emit_stored(sink, value.node_);
  }
  /// Internal. Emits the value at `node`.
  static void emit_stored(ValueSink& sink, const char* node) {
    if (!sink.stored_node(node)) detail::emit_node(sink, node);
  }

  /// Prints the value as compact JSON. An absent value prints nothing.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const ValueReader& value) {
    return detail::write_text(stream, value ? value.json() : std::string());
  }

  /// Internal. Returns the node, or null if the value is absent.
  [[nodiscard]] const char* node() const noexcept { return node_; }
  /// Internal. Returns the block and argument that contain the value.
  [[nodiscard]] const detail::ValuePlace& place() const noexcept { return place_; }
  /// Reports a value that cannot be used.
  /// @throws Error always. Its message is the location of this value, followed by `parts`.
  [[noreturn]] void fail(std::initializer_list<std::string_view> parts) const {
    std::string place = place_.block == nullptr ? "" : detail::describe_with_place(place_.block);
    place.append(place.empty() || place_.name.empty() ? "" : ", ").append(place_.name);
    detail::fail({place, place.empty() ? "" : ": ", detail::joined(parts)});
  }

 private:
  [[nodiscard]] detail::Node node_of() const {
    if (node_ == nullptr) fail({"the value is not set; use value_or() to supply a default"});
    return detail::read_node(node_);
  }

  [[nodiscard]] bool is_raw_template() const noexcept {
    const detail::Node node = detail::read_node(node_);
    return (node.flags & detail::verbatim) != 0 &&
           detail::role_of(node, place_.reading, false) == detail::TextRole::template_text;
  }

  /// Returns the result of a raw template, or `nullopt` if it requires evaluation.
  [[nodiscard]] std::optional<std::string> raw_literal() const {
    const std::string_view text = detail::text_of(node_);
    if (text.find("${") == std::string_view::npos && text.find("%{") == std::string_view::npos)
      return std::string(text);
    const ParsedSyntax parsed = parse_template(text);
    if (parsed.ok() && parsed.tree().root().kind() == SyntaxKind::text)
      return std::string(parsed.tree().root().text());
    return std::nullopt;
  }

  template <class T>
  [[nodiscard]] T as_integer() const {
    const std::string_view digits = as_number_text();
    T value{};
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    if (error != std::errc() || end != digits.data() + digits.size()) {
      fail({"the number ", digits, " is not an integer from ",
            std::to_string(std::numeric_limits<T>::min()), " to ",
            std::to_string(std::numeric_limits<T>::max()), "; read it with as_number_text()"});
    }
    return value;
  }

  [[noreturn]] void fail_kind(std::string_view expected) const {
    const ValueKind found = kind();
    if (found == ValueKind::expression) {
      fail({"expected ", expected, ", but found the expression `", detail::text_of(node_),
            "`; read it with as_expr()"});
    }
    fail({"expected ", expected, ", but found ", detail::name_of(found)});
  }

  const char* node_ = nullptr;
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
  /// Internal. Points to the element at `node`.
  Iterator(const char* node, const detail::ValuePlace& place) noexcept
      : node_(node), place_(place) {}
  [[nodiscard]] ValueReader operator*() const noexcept { return {node_, place_}; }
  Iterator& operator++() noexcept {
    node_ = detail::after_value(node_);
    return *this;
  }
  Iterator operator++(int) noexcept {
    const Iterator before = *this;
    ++*this;
    return before;
  }
  friend bool operator==(const Iterator& a, const Iterator& b) noexcept {
    return a.node_ == b.node_;
  }

 private:
  const char* node_ = nullptr;
  detail::ValuePlace place_{};
};

inline ValueReader::Iterator ValueReader::begin() const noexcept {
  const bool list = node_ != nullptr && detail::read_node(node_).tag == detail::Tag::list;
  return {list ? node_ + sizeof(detail::Node) : nullptr, place_};
}
inline ValueReader::Iterator ValueReader::end() const noexcept {
  const bool list = node_ != nullptr && detail::read_node(node_).tag == detail::Tag::list;
  return {list ? detail::after_value(node_) : nullptr, place_};
}

namespace detail {

/// Calls `f(const ObjectMember&)` for the members of an object. Unlike `members`, allocates
/// nothing.
template <class F>
void for_each_object_member(const ValueReader& object, const F& f) {
  if (!object || read_node(object.node()).tag != Tag::object) return;
  const char* const end = after_value(object.node());
  for (const char* key = object.node() + sizeof(Node); key != end;) {
    const char* const value = after_value(key);
    f(ObjectMember{text_of(key), {key, object.place()}, {value, object.place()}});
    key = after_value(value);
  }
}

}  // namespace detail

inline std::vector<ObjectMember> ValueReader::members() const {
  std::vector<ObjectMember> out;
  detail::for_each_object_member(*this, [&](const ObjectMember& member) { out.push_back(member); });
  return out;
}

inline std::size_t ValueReader::size() const noexcept {
  if (node_ == nullptr) return 0;
  const detail::Tag tag = detail::read_node(node_).tag;
  if (tag != detail::Tag::list && tag != detail::Tag::object) return 0;
  std::size_t nodes = 0;
  const char* end = detail::after_value(node_);
  for (const char* p = node_ + sizeof(detail::Node); p != end; p = detail::after_value(p)) ++nodes;
  return tag == detail::Tag::object ? nodes / 2 : nodes;
}

inline ValueReader ValueReader::operator[](std::size_t index) const noexcept {
  for (const ValueReader element : *this)
    if (index-- == 0) return element;
  return {nullptr, place_};
}

inline ValueReader ValueReader::operator[](std::string_view name) const noexcept {
  if (node_ != nullptr && detail::read_node(node_).tag == detail::Tag::object) {
    const char* end = detail::after_value(node_);
    for (const char* key = node_ + sizeof(detail::Node); key != end;) {
      const char* value = detail::after_value(key);
      if (detail::read_node(key).tag == detail::Tag::text
              ? detail::text_of(key) == name
              : !name.empty() && detail::marked_name(key) == name)
        return {value, place_};
      key = detail::after_value(value);
    }
  }
  return {nullptr, place_};
}

template <class T>
T ValueReader::as() const {
  if constexpr (requires { read_value(*this, std::type_identity<T>()); }) {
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
    static_assert(detail::GrowingList<T>,
                  "a value can be read as bool, an integer, float, double, std::string, Expr, "
                  "Value, Object, List<>, Type, or a std::vector or std::map of these; include "
                  "<tfpp/structs.hpp> for structs, enums and optionals");
  }
}

}  // namespace v1
}  // namespace tfpp
