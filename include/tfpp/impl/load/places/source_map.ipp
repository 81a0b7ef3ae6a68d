// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/json_value.hpp>
#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/replacement_file.hpp>
#include <tfpp/impl/load/places/built_ranges.hpp>
#include <tfpp/source_map.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>
#include <vector>

namespace tfpp {
namespace detail {

inline std::string source_file_of(const BuiltRange& range) {
  std::string file = range.where.file_name();
  std::replace(file.begin(), file.end(), '\\', '/');
  return file;
}

/// Returns the directory that contains all source files of `ranges` that have an absolute path.
inline std::string common_directory(const std::vector<BuiltRange>& ranges) {
  std::string common;
  for (const BuiltRange& range : ranges) {
    const std::string file = source_file_of(range);
    if (!file.starts_with('/') && file.find(":/") != 1) continue;
    if (common.empty()) common = file;
    const auto end = std::mismatch(common.begin(), common.end(), file.begin(), file.end()).first;
    common.erase(end, common.end());
    common.resize(common.rfind('/') + 1);
  }
  return common;
}

TFPP_INLINE std::string source_map_text(const Document& document, const std::string& path,
                                        std::string text) {
  std::string out = joined(
      {"{\n  \"version\": 1,\n  \"fingerprint\": \"", fingerprint(text), "\",\n  \"ranges\": ["});
  const Loaded loaded = load(std::move(text), {.name = path, .kind = document.kind()});
  const BuiltRanges ranges(document, loaded.partial());
  const std::string directory = common_directory(ranges.all());
  std::string_view separator = "\n    ";
  for (const BuiltRange& range : ranges.all()) {
    std::string file = source_file_of(range);
    if (file.starts_with(directory)) file.erase(0, directory.size());
    const JsonValue row({{"begin", range.span.begin},
                         {"end", range.span.end},
                         {"address", BlockView(range.block).address()},
                         {"file", file},
                         {"line", range.where.line()}});
    out.append(std::exchange(separator, ",\n    ")).append(row.json());
  }
  return out += "\n  ]\n}\n";
}

TFPP_INLINE void SourceMapHeader::save(const Document& document, const std::string& path) {
  int error = 0;
  std::string text = read_file(path, error);
  if (error != 0) fail_file("read", path, error);
  replace_file(joined({path, source_map_suffix}), source_map_text(document, path, std::move(text)));
}

/// Returns the source map of a file, or nothing if it has none that is current.
inline JsonValue current_source_map(const std::string& path) {
  const std::string map_path = joined({path, source_map_suffix});
  // Reading a pipe or device may never end.
  if (system::type_of(map_path) != system::FileType::regular ||
      system::type_of(path) != system::FileType::regular)
    return {};
  Diagnostics ignored;
  const JsonValue map = load_json_object(map_path, ignored);
  int error = 0;
  return map.exists() && string_in(map, "fingerprint") == fingerprint(read_file(path, error))
             ? map
             : JsonValue();
}

/// Adds what a source map knows to the diagnostics of its file, which are keyed by offset.
inline void add_source_lines(const JsonValue& map,
                             const std::multimap<std::size_t, Diagnostic*>& diagnostics) {
  // The last range that contains an offset is the innermost.
  for (const ValueReader range : map["ranges"]) {
    const std::size_t end = count_in(range, "end");
    for (auto at = diagnostics.lower_bound(count_in(range, "begin"));
         at != diagnostics.end() && at->first < end; ++at) {
      Diagnostic& diagnostic = *at->second;
      const SourcePosition line{0, count_in(range, "line"), 0};
      diagnostic.built_at = SourceRange{string_in(range, "file"), line, line};
      if (diagnostic.address.empty()) diagnostic.address = string_in(range, "address");
    }
  }
}

}  // namespace detail

TFPP_INLINE Diagnostics detail::with_source_lines(const Diagnostics& diagnostics,
                                                  const PathText& directory) {
  std::vector<Diagnostic> list(diagnostics.begin(), diagnostics.end());
  std::map<std::string, std::multimap<std::size_t, Diagnostic*>> by_file;
  for (Diagnostic& diagnostic : list)
    by_file[diagnostic.range.file].emplace(diagnostic.range.start.offset, &diagnostic);
  for (const auto& [file, in_file] : by_file) {
    detail::add_source_lines(detail::current_source_map(detail::joined({directory, "/", file})),
                             in_file);
  }
  Diagnostics out;
  for (Diagnostic& diagnostic : list) out.add(std::move(diagnostic));
  return out;
}

}  // namespace tfpp
