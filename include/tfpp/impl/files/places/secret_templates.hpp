// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/language/diagnostic/secrets.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the calls of templates that may pass their variables to `sensitive`, or into a password.
class SecretTemplates {
 public:
  struct Call {
    /// What the source of such a call contains, in either syntax.
    std::string_view key{};
    std::string_view source{};
  };

  /// Adds a file that is about to be written. It counts beside the one on the disk.
  void add_file(const std::string& path, std::string_view text) {
    marks_[normal(path)] = may_mark(text) || marks_on_disk(path).value_or(false);
  }

  /// Returns the calls in the `source` of a file, in order. A computed template may mark anything.
  /// @param if_missing whether a template that does not exist may do so too
  std::vector<Call> calls_in(std::string_view file, std::string_view source, bool if_missing) {
    std::vector<Call> calls;
    for (std::size_t at = 0; (at = source.find("template", at)) != npos;) {
      const std::string_view rest = source.substr(at++);
      if (!rest.starts_with(file_call) && !rest.starts_with("templatestring(")) continue;
      const std::string_view call = rest.substr(0, size_of_call(rest));
      const std::string_view arguments = call.substr(call.find('(') + 1);
      at += call.size() - 1;
      const std::string_view name = literal_path(arguments);
      if (name.empty()) {
        calls.push_back({call.substr(0, call.size() - arguments.size()), call});
      } else if (may_mark(arguments) || marks(joined({file, "/../", name})).value_or(if_missing)) {
        calls.push_back({name, call});
      }
    }
    return calls;
  }

 private:
  static constexpr std::size_t npos = std::string_view::npos;
  static constexpr std::string_view file_call = "templatefile(";

  static std::string normal(const std::string& path) {
    return PathText(filesystem_path(path).lexically_normal());
  }

  static bool may_mark(std::string_view text) noexcept {
    return text.find("sensitive(") != npos || text.find(file_call) != npos ||
           has_password_in_url(text);
  }

  static std::optional<bool> marks_on_disk(const std::string& path) {
    if (system::type_of(path) != system::FileType::regular) return std::nullopt;
    int error = 0;
    const std::string text = read_file(path, error, Content::text);
    return error != 0 || may_mark(text);
  }

  std::optional<bool> marks(const std::string& path) {
    const auto [known, is_new] = marks_.try_emplace(normal(path));
    if (is_new) known->second = marks_on_disk(known->first);
    return known->second;
  }

  static std::size_t size_of_call(std::string_view source) noexcept {
    std::size_t depth = 0;
    for (std::size_t at = 0; at < source.size(); ++at) {
      if (source[at] == '(') ++depth;
      if (source[at] == ')' && --depth == 0) return at + 1;
    }
    return source.size();
  }

  /// Returns the path that `arguments` start with, relative to the module; or nothing.
  static std::string_view literal_path(std::string_view arguments) noexcept {
    const std::size_t quote = arguments.find_first_not_of(" \t\r\n\\");
    if (quote == npos || arguments[quote] != '"') return {};
    std::string_view path = arguments.substr(quote + 1);
    path = path.substr(0, path.find_first_of("\"\\"));
    if (constexpr std::string_view own = "${path.module}/"; path.starts_with(own))
      path.remove_prefix(own.size());
    return path.find_first_of("$%") == npos ? path : std::string_view();
  }

  /// By path. Empty if there is no such file.
  std::map<std::string, std::optional<bool>> marks_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
