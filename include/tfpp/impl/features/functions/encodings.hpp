// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/charsets.hpp>
#include <tfpp/impl/features/functions/coding.hpp>
#include <tfpp/impl/features/functions/files.hpp>
#include <tfpp/impl/features/functions/linked/compression.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

/// The functions that encode bytes and text.
/// `base64gzip` has no body, because Go's compressor and zlib write different bytes.
namespace tfpp::detail::functions {

inline CallResult base64encode(const FunctionCall& call) {
  const std::string& given = call[0].as_string();
  return coding::pay_for(call, given) ? coding::paid_string(call, text::to_base64(given))
                                      : CallResult();
}

inline CallResult base64decode(const FunctionCall& call) {
  if (!coding::pay_for(call, call[0].as_string())) return {};
  const std::optional<std::string> bytes = text::from_base64(call[0].as_string());
  if (!bytes) return fail("the text is not valid Base64");
  if (text::find_invalid_utf8(*bytes) != std::string_view::npos)
    return fail("the decoded bytes are not valid UTF-8; keep binary data in Base64");
  return coding::paid_string(call, *bytes);
}

inline CallResult filebase64(const FunctionCall& call) {
  if (std::optional<CallResult> result = unless_readable(call, 0)) return std::move(*result);
  return known_string(text::to_base64(*call.file.content));
}

inline CallResult base64gunzip(const FunctionCall& call) {
  using Unpacked = CompressionLibrary::Unpacked;
  if (!coding::pay_for(call, call[0].as_string())) return {};
  const std::optional<std::string> packed = text::from_base64(call[0].as_string());
  if (!packed) return fail("the text is not valid Base64");
  if (linked<CompressionLibrary> == nullptr) return without_library();
  const Unpacked result = linked<CompressionLibrary>->gunzip(*packed, coding::byte_limit(call));
  if (!coding::pay_for(call, result.bytes) || result.status == Unpacked::Status::unsure) return {};
  if (result.status == Unpacked::Status::invalid) return fail("the bytes are not valid gzip data");
  return coding::unchecked_string(call, result.bytes);
}

inline CallResult urlencode(const FunctionCall& call) {
  if (!coding::pay_for(call, call[0].as_string())) return {};
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string out;
  for (const char c : call[0].as_string()) {
    const auto byte = static_cast<unsigned char>(c);
    if (text::is_ascii_letter(byte) || text::is_ascii_digit(byte) ||
        std::string_view("-_.~ ").contains(c)) {
      out += c == ' ' ? '+' : c;
    } else {
      ((out += '%') += digits[byte / 16U]) += digits[byte % 16U];
    }
  }
  return coding::paid_string(call, out);
}

inline CallResult urldecode(const FunctionCall& call) {
  const std::string_view given = call[0].as_string();
  if (!coding::pay_for(call, given)) return {};
  std::string out;
  for (std::size_t at = 0; at < given.size(); ++at) {
    if (given[at] != '%') {
      out += given[at] == '+' ? ' ' : given[at];
      continue;
    }
    const std::optional<std::string> byte = text::from_hex(given.substr(at + 1, 2));
    if (!byte || byte->empty()) return fail("expected two hexadecimal digits after each %");
    out += *byte;
    at += 2;
  }
  return coding::unchecked_string(call, out);
}

inline constexpr NamedBehavior encodings_family[] = {
    {"base64decode", {.compute = base64decode}},
    {"base64encode", {.compute = base64encode}},
    {"base64gunzip", {.compute = base64gunzip}},
    {"filebase64", {.compute = filebase64}},
    {"textdecodebase64", {.compute = textdecodebase64}},
    {"textencodebase64", {.compute = textencodebase64}},
    {"urldecode", {.compute = urldecode}},
    {"urlencode", {.compute = urlencode}},
};

}  // namespace tfpp::detail::functions
