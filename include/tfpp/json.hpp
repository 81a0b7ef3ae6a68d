// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Converts between Boost.JSON values and tfpp's values and documents.
///
///     #include <tfpp/json.hpp>
///     const boost::json::value tags = boost::json::parse(R"({"Name": "web", "n": 1})");
///     Resource("aws_instance", "web").set("tags", tags);
///
///     "tags": { "Name": "web", "n": 1 }
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json#expression-mapping

#include <tfpp/api/document/expr/value_sink.hpp>
#include <tfpp/api/document/expr/value_view.hpp>
#include <tfpp/error.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/impl/base/included.hpp>
#include <tfpp/impl/document/expr/value_from.hpp>
#include <tfpp/impl/document/tape/yaml_doubts.hpp>
#include <tfpp/impl/load/data/lent_value.hpp>
#include <tfpp/impl/load/json/tree_builder.hpp>
#include <tfpp/impl/load/json/tree_text.hpp>
#include <tfpp/value.hpp>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/string.hpp>
#include <boost/json/value.hpp>
#include <boost/json/value_from.hpp>
#include <boost/json/value_to.hpp>

#include <concepts>
#include <string>
#include <string_view>

namespace tfpp {

namespace detail {

/// Requires the exact types, because almost anything converts to `boost::json::value`.
template <class T>
concept BoostJson = std::same_as<T, boost::json::value> || std::same_as<T, boost::json::object> ||
                    std::same_as<T, boost::json::array> || std::same_as<T, boost::json::string>;

}  // namespace detail

/// Lets arguments accept `boost::json::value`, `object`, `array` and `string`. Strings are literal,
/// so `${` has no special meaning. Integers keep all their digits, and a `double` is written with
/// enough digits to round-trip.
/// @param sink receives the contents of `json`
/// @throws Error for NaN and infinity.
template <detail::BoostJson T>
void emit_value(ValueSink& sink, const T& json) {
  if constexpr (std::same_as<T, boost::json::string>) {
    sink.text({json.data(), json.size()}, false);
  } else if constexpr (std::same_as<T, boost::json::array>) {
    sink.begin_list();
    for (const boost::json::value& element : json) emit_value(sink, element);
    sink.end_list();
  } else if constexpr (std::same_as<T, boost::json::object>) {
    sink.begin_object();
    for (const boost::json::key_value_pair& member : json) {
      const auto key = member.key();
      sink.key(std::string_view(key.data(), key.size()));
      emit_value(sink, member.value());
    }
    sink.end_object();
  } else {
    switch (json.kind()) {
      case boost::json::kind::null:
        return sink.null();
      case boost::json::kind::bool_:
        return sink.boolean(json.get_bool());
      case boost::json::kind::int64:
        return sink.value(json.get_int64());
      case boost::json::kind::uint64:
        return sink.value(json.get_uint64());
      case boost::json::kind::double_:
        return sink.value(json.get_double());
      case boost::json::kind::string:
        return emit_value(sink, json.get_string());
      case boost::json::kind::array:
        return emit_value(sink, json.get_array());
      case boost::json::kind::object:
        return emit_value(sink, json.get_object());
    }
  }
}

/// Converts a tfpp value to a Boost.JSON value.
///
///     to_boost_json(Object{{"ports", List{80, 443}}})    // {"ports":[80,443]}
///     to_boost_json(doc.at("aws_instance.web").get("tags").to_value())
///
/// Members keep their order. Integers that fit in 64 bits are exact; other numbers become the
/// nearest `double`. Linear.
/// @throws Error if the value contains an expression, a repeated key, or a number outside the range
///   of a `double`. Also for a YAML number such as `1.30`, which may be a version, except inside a
///   `read_value` function.
[[nodiscard]] inline boost::json::value to_boost_json(const ValueView& value) {
  const Value stored(value);
  // A block arrives as neither an `Expr` nor a stored value, and has become its reference.
  if (stored.kind() == ValueKind::expression && value.as_expr() == nullptr &&
      value.as_stored() == nullptr) {
    detail::fail_expression_in_json(
        "; to convert a block, add it to a Document, and pass that to "
        "boost::json::value_from");
  }
  // A `read_value` has a C++ type that says where it takes numbers, and rejects them elsewhere.
  if (const detail::ValueRef part = detail::doubtful_yaml_in(node_of(stored));
      part && detail::lent_value.file == nullptr)
    detail::fail({detail::yaml_doubt(part)});
  detail::BoostJsonBuilder builder;
  ValueView(stored).send(builder);
  return builder.take();
}

namespace detail {

/// See base/included.hpp.
struct BoostJsonHeader {
  static boost::json::value convert(const ValueView& value) { return to_boost_json(value); }
};

// Passing these two takes an implicit conversion, so a program's own `tag_invoke` is the better
// match.
struct AnyDocument {
  template <std::derived_from<Document> D>
  AnyDocument(const D& given) noexcept : document(&given) {}  // NOLINT(google-explicit-constructor)

  const Document* document;  // NOLINT(misc-non-private-member-variables-in-classes)
};
struct DocumentTag {
  // NOLINTNEXTLINE(google-explicit-constructor)
  DocumentTag(const boost::json::value_to_tag<Document>& /*tag*/) noexcept {}
};

template <class Json, Included Header = LoadHeader>
auto load_tree(const Json& tree) {
  std::string text;
  append_tree(text, tree);
  return Header::load_json(text);
}

}  // namespace detail

/// Lets `boost::json::value_from` store in `json` the tree of the document `source`, with the
/// order and the comments of its JSON file. Numbers are converted as by `to_boost_json`. Requires
/// <tfpp/write.hpp>.
///
///     boost::json::value_from(Document().add(Variable("env")))  // {"variable":{"env":{}}}
///
/// @throws Error if `to_json` would throw, if a loaded object has a key twice, or if a number is
///   outside the range of a `double`.
template <detail::JsonTarget Json, class D = Document>
void tag_invoke(detail::AnyTag /*tag*/, Json& json, detail::AnyDocument source) {
  // `D` postpones the lookup, so that this header does not need the writer.
  json = detail::tree_of_text(to_json(static_cast<const D&>(*source.document)));
}

/// Lets `boost::json::value_to<Document>` load the `tree` of a `.tf.json` file. Its strings are
/// string templates, as in such a file. Requires <tfpp/load.hpp>.
///
///     const auto doc = boost::json::value_to<Document>(boost::json::parse(R"({"locals": {"a": 1}})"));
///
/// @throws Error with the diagnostics, if `load` finds errors.
template <std::same_as<boost::json::value> Json, class D = Document>
D tag_invoke(detail::DocumentTag /*tag*/, const Json& tree) {
  return detail::load_tree(tree);
}

}  // namespace tfpp
