// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/text/number.hpp>
#include <tfpp/impl/load/json/handler.hpp>
#include <tfpp/impl/load/json/tree_builder.hpp>

#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Converts between the text of a document and a Boost.JSON tree.
namespace tfpp::detail {

/// Passes the events of Boost's parser to a `BoostJsonBuilder`. Unlike `boost::json::parse`, it
/// finds the nearest `double`, and does not drop one of two equal keys.
class TreeReader {
 public:
  /// The writer has limited the depth already.
  static constexpr std::size_t max_open_brackets = UINT16_MAX;
  static constexpr bool rejects_tokens = false;
  static bool must_stop() noexcept { return false; }

  void begin_object() { builder_.begin_object(); }
  void end_object() { builder_.end_object(); }
  void begin_array() { builder_.begin_list(); }
  void end_array() { builder_.end_list(); }
  void name(std::string_view key) { builder_.key(key, false); }
  void text(std::string_view value) { builder_.text(value, false); }
  void number(std::string_view digits) { builder_.number(digits); }
  void boolean(bool value) { builder_.boolean(value); }
  void null() { builder_.null(); }

  [[nodiscard]] boost::json::value take() { return builder_.take(); }

 private:
  BoostJsonBuilder builder_{};
};

/// Returns the tree of a text that the writer has made. It is a template, so that only its callers
/// compile the parser.
template <class Reader = TreeReader>
boost::json::value tree_of_text(std::string_view text) {
  Reader reader;
  const boost::system::error_code code = parse_json(text, reader).error;
  if (code) fail({"Boost.JSON cannot read the JSON of this document: ", code.message()});
  return reader.take();
}

/// Appends the text of `tree`. Unlike `boost::json::serialize`, it writes `1.5` and not `1.5E0`.
inline void append_tree(std::string& out, const boost::json::value& tree) {
  if (const boost::json::object* const members = tree.if_object()) {
    out += '{';
    for (const boost::json::key_value_pair& member : *members) {
      if (&member != members->begin()) out += ',';
      (out += boost::json::serialize(member.key())) += ':';
      append_tree(out, member.value());
    }
    out += '}';
  } else if (const boost::json::array* const elements = tree.if_array()) {
    out += '[';
    for (const boost::json::value& element : *elements) {
      if (&element != elements->begin()) out += ',';
      append_tree(out, element);
    }
    out += ']';
  } else if (tree.is_double()) {
    out += text::NumberText(tree.get_double()).view();
  } else {
    out += boost::json::serialize(tree);
  }
}

}  // namespace tfpp::detail
