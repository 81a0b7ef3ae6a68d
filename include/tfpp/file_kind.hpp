// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/text/ascii_case.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

/// The kinds of files that Terraform reads, and the suffixes that select a kind and a syntax.
namespace tfpp {

/// The purpose of a file, which Terraform derives from its name.
///
/// @see https://developer.hashicorp.com/terraform/language/files
enum class FileKind : std::uint8_t {
  configuration,  ///< `*.tf`, `*.tf.json`, `*.tofu`, `*.tofu.json`
  test,           ///< `*.tftest.hcl`, `*.tftest.json`, `*.tofutest.hcl`, `*.tofutest.json`
  mock,           ///< `*.tfmock.hcl`, `*.tfmock.json`
  query,          ///< `*.tfquery.hcl`, `*.tfquery.json`
  variables,      ///< `*.tfvars`, `*.tfvars.json`: variable values
  backend,        ///< `*.tfbackend`, `*.tfbackend.json`: backend settings for `-backend-config`
};

/// The two syntaxes of the Terraform language.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax
enum class Syntax : std::uint8_t { json, native };

namespace detail {

/// The suffixes of one kind of file, in both syntaxes.
struct FileSuffixes {
  std::string_view json;
  std::string_view native;
  FileKind kind = FileKind::configuration;
  /// Whether only OpenTofu reads such files. They replace their Terraform counterparts.
  bool is_opentofu = false;

  [[nodiscard]] constexpr std::string_view of(Syntax syntax) const noexcept {
    return syntax == Syntax::json ? json : native;
  }
};
/// Terraform's suffixes come first, indexed by `FileKind`.
inline constexpr FileSuffixes file_suffixes[] = {
    {".tf.json", ".tf", FileKind::configuration},
    {".tftest.json", ".tftest.hcl", FileKind::test},
    {".tfmock.json", ".tfmock.hcl", FileKind::mock},
    {".tfquery.json", ".tfquery.hcl", FileKind::query},
    {".tfvars.json", ".tfvars", FileKind::variables},
    {".tfbackend.json", ".tfbackend", FileKind::backend},
    {".tofu.json", ".tofu", FileKind::configuration, true},
    {".tofutest.json", ".tofutest.hcl", FileKind::test, true},
};

constexpr std::string_view file_suffix(FileKind kind, Syntax syntax = Syntax::json) noexcept {
  return file_suffixes[static_cast<std::size_t>(kind)].of(syntax);
}

/// What the name of a file says about it.
struct FileName {
  /// Reads the name as Terraform does in a directory, where the suffix must be in lower case.
  constexpr explicit FileName(std::string_view name, bool ignores_case = false) noexcept
      : stem(name) {
    const auto has = [&](std::string_view suffix) {
      return ignores_case ? ends_in_any_case(name, suffix) : name.ends_with(suffix);
    };
    for (const FileSuffixes& each : file_suffixes) {
      if (!has(each.json) && !has(each.native)) continue;
      suffixes = &each;
      kind = each.kind;
      syntax = has(each.json) ? Syntax::json : Syntax::native;
      stem.remove_suffix(each.of(syntax).size());
    }
  }

  /// Reads the name of a file that the user has named.
  static constexpr FileName in_any_case(std::string_view name) noexcept {
    return FileName(name, /*ignores_case=*/true);
  }

  /// Returns whether the file is part of a module's configuration.
  [[nodiscard]] constexpr bool is_configuration() const noexcept {
    return suffixes != nullptr && kind == FileKind::configuration;
  }

  /// Returns whether Terraform merges it into the other files. The name may be a path.
  [[nodiscard]] constexpr bool is_override() const noexcept {
    const std::string_view own = stem.substr(stem.find_last_of("/\\") + 1);
    return is_configuration() && (own == "override" || own.ends_with("_override"));
  }

  /// Returns whether it is a file of values that Terraform reads without being told to.
  [[nodiscard]] constexpr bool is_automatic() const noexcept {
    return kind == FileKind::variables && stem.find('/') == std::string_view::npos &&
           (stem == "terraform" || stem.ends_with(".auto"));
  }

  /// The name without its suffix.
  std::string_view stem;
  /// Null if the suffix is unknown.
  const FileSuffixes* suffixes = nullptr;
  FileKind kind = FileKind::configuration;
  Syntax syntax = Syntax::json;
};

}  // namespace detail

/// Returns the kind of the file called `name`, whose suffix may be in any case. An unknown suffix
/// means `configuration`.
///
///     file_kind("main.tftest.json");  // FileKind::test
[[nodiscard]] constexpr FileKind file_kind(std::string_view name) noexcept {
  return detail::FileName::in_any_case(name).kind;
}

/// Returns the syntax of the file called `name`, whose suffix may be in any case. An unknown
/// suffix means `json`.
///
///     file_syntax("main.tf");  // Syntax::native
[[nodiscard]] constexpr Syntax file_syntax(std::string_view name) noexcept {
  return detail::FileName::in_any_case(name).syntax;
}

namespace detail {

/// The properties of a `FileKind`.
struct FileRow {
  /// The grammar of the file's top level.
  const grammar::BlockType* row;
  /// The description used in messages.
  std::string_view name;
  /// The suffix in JSON syntax.
  std::string_view ending;
};
/// Indexed by `FileKind`.
inline constexpr FileRow file_rows[] = {
    {&grammar::module_file, "a configuration file", file_suffix(FileKind::configuration)},
    {&grammar::test_file, "a test file", file_suffix(FileKind::test)},
    {&grammar::mock_file, "a mock data file", file_suffix(FileKind::mock)},
    {&grammar::query_file, "a query file", file_suffix(FileKind::query)},
    {&grammar::tfvars_file, "a variable definitions file", file_suffix(FileKind::variables)},
    {&grammar::tfbackend_file, "a backend configuration file", file_suffix(FileKind::backend)},
};

constexpr const FileRow& file_row(FileKind kind) noexcept {
  return file_rows[static_cast<std::size_t>(kind)];
}

/// Returns whether the file contains named literal values rather than blocks.
constexpr bool holds_values(const grammar::BlockType& file) noexcept { return file.blocks.empty(); }
constexpr bool holds_values(FileKind kind) noexcept { return holds_values(*file_row(kind).row); }

}  // namespace detail
}  // namespace tfpp
