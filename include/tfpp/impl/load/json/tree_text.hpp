// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/text/number.hpp>
#include <tfpp/impl/load/json/tree_builder.hpp>

#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

/// Converts between the text of a document and a Boost.JSON tree.
namespace tfpp::detail {

/// Passes the events of Boost's parser to a `BoostJsonBuilder`. Unlike `boost::json::parse`, it
/// finds the nearest `double`, and does not drop one of two equal keys.
class TreeHandler {
 public:
  using Code = boost::system::error_code;
  using Text = boost::json::string_view;
  static constexpr std::size_t max_object_size = SIZE_MAX;
  static constexpr std::size_t max_array_size = SIZE_MAX;
  static constexpr std::size_t max_key_size = SIZE_MAX;
  static constexpr std::size_t max_string_size = SIZE_MAX;

  bool on_object_begin(Code& /*code*/) {
    builder_.begin_object();
    return true;
  }
  bool on_object_end(std::size_t /*size*/, Code& /*code*/) {
    builder_.end_object();
    return true;
  }
  bool on_array_begin(Code& /*code*/) {
    builder_.begin_list();
    return true;
  }
  bool on_array_end(std::size_t /*size*/, Code& /*code*/) {
    builder_.end_list();
    return true;
  }
  bool on_key(Text end, std::size_t /*size*/, Code& /*code*/) {
    builder_.key(completed(end), false);
    return true;
  }
  bool on_string(Text end, std::size_t /*size*/, Code& /*code*/) {
    builder_.text(completed(end), false);
    return true;
  }
  bool on_int64(std::int64_t /*value*/, Text end, Code& /*code*/) { return on_number(end); }
  bool on_uint64(std::uint64_t /*value*/, Text end, Code& /*code*/) { return on_number(end); }
  bool on_double(double /*value*/, Text end, Code& /*code*/) { return on_number(end); }
  bool on_bool(bool value, Code& /*code*/) {
    builder_.boolean(value);
    return true;
  }
  bool on_null(Code& /*code*/) {
    builder_.null();
    return true;
  }
  bool on_key_part(Text part, std::size_t /*size*/, Code& /*code*/) { return keep(part); }
  bool on_string_part(Text part, std::size_t /*size*/, Code& /*code*/) { return keep(part); }
  bool on_number_part(Text part, Code& /*code*/) { return keep(part); }
  static bool on_document_begin(Code& /*code*/) { return true; }
  static bool on_document_end(Code& /*code*/) { return true; }
  static bool on_comment_part(Text /*part*/, Code& /*code*/) { return true; }
  static bool on_comment(Text /*end*/, Code& /*code*/) { return true; }

  [[nodiscard]] boost::json::value take() { return builder_.take(); }

 private:
  bool on_number(Text end) {
    builder_.number(completed(end));
    return true;
  }
  bool keep(Text part) {
    parts_.append(part.data(), part.size());
    return true;
  }
  std::string completed(Text end) {
    keep(end);
    return std::exchange(parts_, {});
  }

  BoostJsonBuilder builder_{};
  std::string parts_{};
};

/// Returns the tree of a text that the writer has made. It is a template, so that only its callers
/// compile the parser.
template <class Handler = TreeHandler>
boost::json::value tree_of_text(std::string_view text) {
  boost::json::parse_options options;
  // The writer has limited the depth already.
  options.max_depth = UINT16_MAX;
  boost::json::basic_parser<Handler> parser(options);
  boost::system::error_code code;
  parser.write_some(false, text.data(), text.size(), code);
  if (code) fail({"Boost.JSON cannot read the JSON of this document: ", code.message()});
  return parser.handler().take();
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
