// SPDX-License-Identifier: BSL-1.0
#pragma once

// The json layer reads JSON the way Terraform does, with exact positions.
//
// In: any bytes. Out: the byte range of each token, or the syntax errors that Terraform would
// report, with the same summaries, positions and order.
//
// The layer knows nothing about blocks or documents. It is also not the fast path: the loader uses
// Boost.JSON's parser, and scans a text here only when it needs positions.
//
// Follows https://github.com/hashicorp/hcl/blob/main/json/parser.go

#include <tfpp/api/language/diagnostic/finding.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/plain_array.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

enum class JsonTokenType : std::uint8_t {
  object_begin,
  object_end,
  array_begin,
  array_end,
  name,
  string,
  number,
  keyword
};

/// A token and its byte range, including any quotes.
struct JsonToken {
  JsonTokenType type = JsonTokenType::keyword;
  std::uint32_t begin = 0;
  std::uint32_t end = 0;

  friend bool operator==(const JsonToken&, const JsonToken&) = default;
};

/// A JSON syntax error, located by byte offsets.
struct JsonProblem : Finding {
  /// The range that Terraform points at. It may be empty at the end of the text.
  std::size_t begin = 0;
  std::size_t end = 0;
  /// The offset of the mistake itself. Terraform sometimes points later, to where it recovers.
  std::size_t mistake = 0;
};

struct JsonScan {
  /// The tokens before the first error, one per event of `boost::json::basic_parser`.
  PlainArray<JsonToken> tokens{};
  /// The errors, in the order in which Terraform finds them.
  LeanVector<JsonProblem> problems{};
};

/// Limits the errors per text. Terraform reports one for every unclosed bracket.
inline constexpr std::size_t max_json_problems = 1000;

/// What a text may consist of. A Terraform file must be an object or an array.
enum class JsonRoot : bool { container, any_value };

/// Returns the tokens and syntax errors of `text`, which may contain any bytes. Linear.
JsonScan scan_json(std::string_view text, JsonRoot root = JsonRoot::container);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/json/scanner.ipp>
#endif
