// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp {
inline namespace v1 {

/// The purpose of a file, which Terraform derives from its name.
///
/// @see https://developer.hashicorp.com/terraform/language/files
enum class FileKind : std::uint8_t {
  configuration,  ///< `*.tf.json`, `*.tofu.json`
  test,           ///< `*.tftest.json`, `*.tofutest.json`
  mock,           ///< `*.tfmock.json`
  query,          ///< `*.tfquery.json`
  variables,      ///< `*.tfvars.json`: variable values
  backend,        ///< `*.tfbackend.json`: backend settings for `-backend-config`
};

/// Returns the kind of the file called `name`. An unknown suffix means `configuration`.
///
///     file_kind("main.tftest.json");  // FileKind::test
[[nodiscard]] constexpr FileKind file_kind(std::string_view name) noexcept {
  if (name.ends_with(".tftest.json") || name.ends_with(".tofutest.json")) return FileKind::test;
  if (name.ends_with(".tfmock.json")) return FileKind::mock;
  if (name.ends_with(".tfquery.json")) return FileKind::query;
  if (name.ends_with(".tfvars.json")) return FileKind::variables;
  if (name.ends_with(".tfbackend.json")) return FileKind::backend;
  return FileKind::configuration;
}

namespace detail {

/// The properties of a `FileKind`.
struct FileRow {
  /// The grammar of the file's top level.
  const grammar::BlockType* row;
  /// The description used in messages.
  std::string_view name;
  /// The file name suffix.
  std::string_view ending;
};
/// Indexed by `FileKind`.
inline constexpr FileRow file_rows[] = {
    {&grammar::module_file, "a configuration file", ".tf.json"},
    {&grammar::test_file, "a test file", ".tftest.json"},
    {&grammar::mock_file, "a mock data file", ".tfmock.json"},
    {&grammar::query_file, "a query file", ".tfquery.json"},
    {&grammar::tfvars_file, "a variable definitions file", ".tfvars.json"},
    {&grammar::tfbackend_file, "a backend configuration file", ".tfbackend.json"},
};

constexpr const FileRow& file_row(FileKind kind) noexcept {
  return file_rows[static_cast<std::size_t>(kind)];
}

/// Returns whether the file contains named literal values rather than blocks.
constexpr bool holds_values(const grammar::BlockType& file) noexcept { return file.blocks.empty(); }
constexpr bool holds_values(FileKind kind) noexcept { return holds_values(*file_row(kind).row); }

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
