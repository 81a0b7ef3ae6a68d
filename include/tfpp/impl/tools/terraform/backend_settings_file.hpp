// SPDX-License-Identifier: BSL-1.0
#pragma once

// Writes `InitOptions::backend_config` as a file, because any user can read a command line. The
// file has native syntax: in JSON, OpenTofu reads strings as templates and Terraform does not.

#include <tfpp/error.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/text/identifier.hpp>

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns whether a backend's setting is a collection or an object. As in `-backend-config=k=v`,
/// its value is then an expression. Any other value is a string, even if it looks like JSON.
inline bool takes_expression(std::string_view setting) {
  constexpr std::string_view settings =
      "allowed_account_ids assume_role assume_role_policy_arns assume_role_tags "
      "assume_role_transitive_tag_keys assume_role_with_web_identity config_paths endpoints exec "
      "forbidden_account_ids headers impersonate_service_account_delegates labels lock_tags "
      "shared_config_files shared_credentials_files state_tags workspaces";
  return grammar::has_word(settings, setting);
}

/// Appends `value` as a string of the native syntax that holds no template.
inline void append_backend_string(std::string& out, std::string_view value) {
  constexpr std::string_view digits = "0123456789abcdef";
  out += '"';
  for (const char c : value) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x20 || c == '"' || c == '\\' || c == '$' || c == '%') {
      ((out += "\\u00") += digits[byte >> 4U]) += digits[byte & 15U];
    } else {
      out += c;
    }
  }
  out += '"';
}

/// Returns the text of a `.tfbackend` file that means what a `-backend-config=NAME=VALUE` flag for
/// each of the `settings` means.
/// @throws Error if a name is not an identifier.
inline std::string backend_settings_text(
    const std::vector<std::pair<std::string, std::string>>& settings) {
  std::map<std::string_view, std::string_view> last;
  for (const auto& [name, value] : settings) last[name] = value;
  std::string out;
  for (const auto& [name, value] : last) {
    if (!text::is_identifier(name)) {
      // What follows an equals sign is a misplaced value, and may be a secret.
      fail({"init: \"", text::printable(name.substr(0, name.find('='))),
            name.contains('=') ? "=..." : "",
            "\" in backend_config is not the name of a setting; write {\"bucket\", \"state\"}"});
    }
    (out += name) += " = ";
    if (takes_expression(name)) {
      ((out += "(\n") += value) += "\n)";
    } else {
      append_backend_string(out, value);
    }
    out += '\n';
  }
  return out;
}

}  // namespace tfpp::detail
