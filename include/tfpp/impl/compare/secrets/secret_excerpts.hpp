// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/error.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/compare/secrets/secret_index.hpp>
#include <tfpp/impl/language/credentials/excerpt_screen.hpp>
#include <tfpp/impl/load/places/document_places.hpp>
#include <tfpp/load.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Removes secrets from the excerpts of files that load.
namespace tfpp::detail {

/// Returns whether the snippet of `diagnostic` has a part of a block that holds a secret. One line
/// of JSON may have many blocks.
inline bool quotes_secret(const Diagnostic& diagnostic, const Document& document,
                          const DocumentPlaces& places, const SecretNodes& secret) {
  // A body with a secret is longer than this: `{"a":1}`.
  constexpr std::size_t step = 6;
  for (std::size_t at = 0; at < diagnostic.snippet.size() && !secret.nodes.empty(); at += step) {
    const std::uint32_t entry = places.entry_at(diagnostic.snippet_offset + at);
    if (entry != BlockTree::none &&
        secret.are_in(block_of(document, tree_of(document).entries()[entry])))
      return true;
  }
  return false;
}

/// Returns Terraform's own diagnostics without the excerpts that show a secret. If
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
    const std::string source =
        system::type_of(path) == system::FileType::regular ? read_file(path, error) : std::string();
    const Loaded loaded = load(source, {.name = file});
    const ExcerptScreen screen(source, file_syntax(file) == Syntax::native);
    SecretIndex index;
    index.add(loaded.partial());
    const SecretNodes secret = index.nodes();
    std::optional<DocumentPlaces> places;
    if (loaded) places.emplace(loaded.partial());
    for (Diagnostic* each : in_file) {
      const std::size_t begin = (std::min)(each->snippet_offset, source.size());
      const bool is_current = std::string_view(source).substr(begin).starts_with(each->snippet);
      // Another file says whether the default of an override is secret.
      const bool has_unknown_default =
          (!is_current || FileName(file).is_override()) && each->snippet.contains("default");
      // A file for -var-file may have any name.
      const bool is_unsure = has_unknown_default || FileName::in_any_case(file).suffixes == nullptr;
      screen_excerpt(*each,
                     is_unsure || (is_current &&
                                   (places ? quotes_secret(*each, loaded.partial(), *places, secret)
                                           : screen.hides(*each))));
    }
  }
  Diagnostics out;
  for (Diagnostic& each : list) out.add(std::move(each));
  return out;
}

}  // namespace tfpp::detail
