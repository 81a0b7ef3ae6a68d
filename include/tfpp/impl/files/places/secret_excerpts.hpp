// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/error.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/language/hcl/secret_defaults.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Removes secrets from the excerpts in Terraform's own diagnostics.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the diagnostics without the excerpts that show a secret. Terraform quotes such lines. If
/// a file is missing or has changed, an excerpt is removed if it has the word `default`. Reads each
/// file once.
/// @param directory where Terraform ran
inline Diagnostics without_secret_excerpts(const Diagnostics& diagnostics,
                                           std::string_view directory) {
  std::vector<Diagnostic> list(diagnostics.begin(), diagnostics.end());
  std::map<std::string, std::vector<Diagnostic*>> by_file;
  for (Diagnostic& each : list)
    if (!each.snippet.empty()) by_file[each.range.file].push_back(&each);
  for (const auto& [file, in_file] : by_file) {
    const std::string path = file.starts_with('/') ? file : joined({directory, "/", file});
    int error = 0;
    const std::string source = system::type_of(path) == system::FileType::regular
                                   ? read_file(path, error, Content::text)
                                   : std::string();
    const SecretDefaults secrets(source, file_syntax(file) == Syntax::native);
    for (Diagnostic* each : in_file) {
      const std::size_t begin = (std::min)(each->snippet_offset, source.size());
      const bool is_current = std::string_view(source).substr(begin).starts_with(each->snippet);
      // A file for -var-file may have any name.
      const bool is_unsure = FileName(file).suffixes == nullptr ||
                             (!is_current && each->snippet.find("default") != std::string::npos);
      screen_excerpt(*each,
                     {.in_file = is_current ? &secrets : nullptr, .is_about_secret = is_unsure});
    }
  }
  Diagnostics out;
  for (Diagnostic& each : list) out.add(std::move(each));
  return out;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
