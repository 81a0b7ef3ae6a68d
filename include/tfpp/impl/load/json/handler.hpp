// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>

#include <boost/json/basic_parser_impl.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Forwards the events of Boost.JSON's parser to a reader, joining strings and numbers that arrive
/// in several parts.
///
/// The reader is asked whether it `must_stop` after each opening bracket, and after every token if
/// it `rejects_tokens`.
template <class Reader>
class JsonHandler {
 public:
  // Limits that Boost.JSON requires of a handler.
  static constexpr std::size_t max_object_size = static_cast<std::size_t>(-1);
  static constexpr std::size_t max_array_size = static_cast<std::size_t>(-1);
  static constexpr std::size_t max_key_size = UINT32_MAX;
  static constexpr std::size_t max_string_size = UINT32_MAX;

  explicit JsonHandler(Reader& reader) noexcept : reader_(reader) {}

  using error_code = boost::system::error_code;
  using string_view = boost::json::string_view;

  static bool on_document_begin(error_code& /*ec*/) { return true; }
  static bool on_document_end(error_code& /*ec*/) { return true; }
  bool on_object_begin(error_code& ec) {
    reader_.begin_object();
    return proceed(ec);
  }
  bool on_object_end(std::size_t /*size*/, error_code& ec) {
    reader_.end_object();
    return accepted(ec);
  }
  bool on_array_begin(error_code& ec) {
    reader_.begin_array();
    return proceed(ec);
  }
  bool on_array_end(std::size_t /*size*/, error_code& ec) {
    reader_.end_array();
    return accepted(ec);
  }
  bool on_key_part(string_view part, std::size_t size, error_code& /*ec*/) {
    return keep(part, size);
  }
  TFPP_ALWAYS_INLINE bool on_key(string_view last, std::size_t size, error_code& /*ec*/) {
    reader_.name(whole(last, size));
    return true;
  }
  bool on_string_part(string_view part, std::size_t size, error_code& /*ec*/) {
    return keep(part, size);
  }
  TFPP_ALWAYS_INLINE bool on_string(string_view last, std::size_t size, error_code& ec) {
    reader_.text(whole(last, size));
    return accepted(ec);
  }
  bool on_number_part(string_view part, error_code& /*ec*/) {
    digits_.append(part.data(), part.size());
    return true;
  }
  bool on_int64(std::int64_t /*value*/, string_view last, error_code& ec) {
    return number(last, ec);
  }
  bool on_uint64(std::uint64_t /*value*/, string_view last, error_code& ec) {
    return number(last, ec);
  }
  bool on_double(double /*value*/, string_view last, error_code& ec) { return number(last, ec); }
  bool on_bool(bool value, error_code& ec) {
    reader_.boolean(value);
    return accepted(ec);
  }
  bool on_null(error_code& ec) {
    reader_.null();
    return accepted(ec);
  }
  static bool on_comment_part(string_view /*part*/, error_code& /*ec*/) { return true; }
  static bool on_comment(string_view /*last*/, error_code& /*ec*/) { return true; }

 private:
  bool proceed(error_code& ec) const {
    if (!reader_.must_stop()) [[likely]]
      return true;
    ec = boost::json::error::too_deep;
    return false;
  }
  bool accepted(error_code& ec) const { return !Reader::rejects_tokens || proceed(ec); }
  static std::string_view view(string_view text) noexcept { return {text.data(), text.size()}; }

  /// Stores a part, with which the string reaches `size` bytes. This drops any earlier string, so
  /// strings in one part never touch the buffer.
  TFPP_NOINLINE bool keep(string_view part, std::size_t size) {
    if (size == part.size()) parts_.clear();
    parts_.append(part.data(), part.size());
    return true;
  }
  /// Returns the complete string of `size` bytes whose final part is `last`.
  TFPP_ALWAYS_INLINE std::string_view whole(string_view last, std::size_t size) {
    if (last.size() == size) [[likely]]
      return view(last);
    keep(last, size);
    return parts_;
  }
  bool number(string_view last, error_code& ec) {
    if (digits_.empty()) [[likely]] {
      reader_.number(view(last));
    } else {
      reader_.number(digits_.append(last.data(), last.size()));
      digits_.clear();
    }
    return accepted(ec);
  }

  Reader& reader_;
  std::string parts_{};
  std::string digits_{};
};

/// How far the parser got.
struct JsonOutcome {
  /// `too_deep` also means that the reader stopped the parser.
  boost::system::error_code error{};
  std::size_t offset = 0;
};

/// Whether the parser rejects invalid UTF-8, or leaves that to the reader, which is faster.
enum class Utf8 : bool { validated, unchecked };

/// Passes the tokens of `text` to `reader`, up to the first error.
template <class Reader>
JsonOutcome parse_json(std::string_view text, Reader& reader, Utf8 utf8 = Utf8::validated) {
  boost::json::parse_options options;
  options.max_depth = Reader::max_open_brackets;
  options.allow_invalid_utf8 = utf8 == Utf8::unchecked;
  boost::json::basic_parser<JsonHandler<Reader>> parser(options, reader);
  JsonOutcome out;
  out.offset = parser.write_some(false, text.data(), text.size(), out.error);
  if (!out.error && text.find_first_not_of(" \t\r\n", out.offset) != std::string_view::npos)
    out.error = boost::json::error::extra_data;
  return out;
}

}  // namespace tfpp::detail
