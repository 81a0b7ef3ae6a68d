// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/load.hpp>

#include <string>
#include <string_view>

namespace tfpp {

/// A value from Terraform's JSON output. It has all functions of `ValueReader`, and copies share
/// its data. Numbers keep every digit, and strings are never templates.
///
///     change.after["tags"]["Name"].as_string()   // "web"
///     change.after["size"].as_number_text()      // 123456789012345678901234567890
///
/// A default-constructed value does not exist.
class JsonValue : public ValueReader {
 public:
  JsonValue() = default;
  /// @throws Error if `value` contains an expression.
  explicit JsonValue(const LiteralView& value);

  /// Returns a part of this value, such as `(*this)["tags"]`, as a `JsonValue`.
  /// @param name What error messages call the part. It must be a literal or a key in this value.
  [[nodiscard]] JsonValue share(const ValueReader& part, std::string_view name = {}) const {
    return {detail::node_of(part), name, detail::place_of(part).owner};
  }

 private:
  JsonValue(detail::ValueRef at, std::string_view name, const detail::TapeShare& owner)
      : ValueReader(at, {{}, name, grammar::Reading::literal_data, false, owner}) {}
};

namespace detail {

/// Returns `json` for reading a document whose shape is not known; see `if_literal`.
inline JsonValue of_any_shape(JsonValue json) {
  static_cast<ValueReader&>(json) = if_literal(json);
  return json;
}

/// Parses the JSON object in a `SavedOutput`. Otherwise adds a diagnostic, and returns a value that
/// does not exist.
/// @param name The file name for the diagnostic.
JsonValue parse_json_object(std::string_view text, const std::string& name,
                            Diagnostics& diagnostics);

/// Like `parse_json_object`, for the contents of a file.
JsonValue load_json_object(const std::string& path, Diagnostics& diagnostics);

/// Returns the member `name` if it is a string. Otherwise returns an empty string.
std::string string_in(const ValueReader& object, std::string_view name);
inline bool is_true_in(const ValueReader& object, std::string_view name) {
  const ValueReader member = if_literal(object)[name];
  return member.kind() == ValueKind::boolean && member.as_bool();
}
inline std::size_t count_in(const ValueReader& object, std::string_view name) {
  return if_literal(object)[name].try_as<std::size_t>().value_or(0);
}

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/json_value.ipp>
#endif
