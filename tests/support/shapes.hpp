// SPDX-License-Identifier: BSL-1.0
// An imaginary provider, hashicorp/shapes, that has every nesting mode, type and flag.
#pragma once

#include <tfpp/check.hpp>
#include <tfpp/schema.hpp>

#include <string>
#include <utility>

namespace tfpp_test {

inline constexpr const char* shapes_path = TFPP_TESTS "/unit/features/schemas/shapes.json";

inline const tfpp::Schemas& shapes() {
  static const tfpp::Schemas schemas = *tfpp::load_schemas(shapes_path);
  return schemas;
}

/// Returns a file with the resource `shapes_TYPE.a`, followed by more top-level properties.
inline std::string shapes_file(const std::string& type, const std::string& body,
                               const std::string& more = "") {
  return R"({"resource":{"shapes_)" + type + R"(":{"a":{)" + body + "}}}" +
         (more.empty() ? "" : ",") + more + "}";
}

/// Like `shapes_file`, for a server that has its required argument.
inline std::string server(const std::string& body, const std::string& more = "") {
  return shapes_file("server", R"("name":"n")" + (body.empty() ? body : ',' + body), more);
}

/// Checks a file against the schemas. Returns the summaries, with those of warnings in parentheses.
inline std::string summaries(std::string text, tfpp::CheckOptions options = {}) {
  options.schemas = &shapes();
  std::string out;
  for (const tfpp::Diagnostic& one : tfpp::check(tfpp::load(std::move(text)), options))
    out += (out.empty() ? "" : "; ") +
           (one.severity == tfpp::Severity::error ? one.summary : '(' + one.summary + ')');
  return out;
}

}  // namespace tfpp_test
