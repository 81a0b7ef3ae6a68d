// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "directories.hpp"
#include "files.hpp"
#include "generate/generate.hpp"
#include "outcome.hpp"
#include "terminal.hpp"
#include <tfpp/schema.hpp>
#include <tfpp/write_options.hpp>

#include <CLI/CLI.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp_command {

/// Where schemas come from.
struct SchemaSources {
  /// Files or directories.
  std::vector<std::string> paths{};
  /// `SOURCE` or `SOURCE=CONSTRAINT`. They are selected from `paths`, or else installed.
  std::vector<std::string> providers{};
  std::string program = tfpp_generate::default_program();

  [[nodiscard]] bool empty() const noexcept { return paths.empty() && providers.empty(); }
  /// @throws CommandError or tfpp::Error if they cannot be read or installed.
  [[nodiscard]] tfpp::Schemas read() const;
};

/// The packed schemas of a project from `tfpp init`.
inline constexpr const char* project_schemas_file = "providers.tfpp-schemas";

struct InitArguments {
  std::string directory{};
  SchemaSources sources{};
  std::vector<std::string> environments{};
  /// The folder of the Terraform code to convert.
  std::optional<std::string> from{};
  /// Whether the project generates the files in that folder, instead of copies.
  bool is_in_place = false;
  /// The folders and files to convert, or nothing for all.
  std::vector<std::string> only{};
  /// The folders and files among those that stay hand-written.
  std::vector<std::string> except{};
};
/// Creates a new project: one document, a root for each environment, or a converted code base.
/// A conversion may also add source files to the project of an earlier one.
/// @throws CommandError if one of its files already exists. After any error, nothing is left.
[[nodiscard]] Exit init(const InitArguments& arguments);

struct CheckArguments {
  std::vector<std::string> paths{"."};
  std::string target{};
  std::string format = "text";
  bool recursive = false;
  bool lint = false;
  bool lists_rules = false;
  std::vector<std::string> disabled{};
  std::vector<std::string> errors{};
  std::vector<std::string> schemas{};
  bool without_schemas = false;
};
/// Checks modules, or lists the rules.
[[nodiscard]] Exit check(const CheckArguments& arguments);

/// Prints the diagnostics that Terraform wrote to standard input, with the C++ lines from the
/// source maps in `directory`.
[[nodiscard]] Exit explain(const std::string& directory);

struct FormatArguments {
  std::vector<std::string> paths{"."};
  std::string order = "insertion";
  std::string target{};
  bool check = false;
  bool diff = false;
  bool recursive = false;
};
/// Rewrites files in tfpp's layout.
[[nodiscard]] Exit format(const FormatArguments& arguments);

struct ConvertArguments {
  std::string path{};
  std::string output{};
  std::string target{};
  std::vector<std::string> schemas{};
  /// For JSON: whether to write `Form::general`.
  bool general = false;
  /// For C++: see `tfpp::CppOptions`.
  std::string classes{};
  std::string scope{};
  /// For native syntax: see `tfpp::WriteOptions`.
  unsigned line_width = 100;
  bool attributes_as_blocks = false;
};
/// Converts a file, or the files of a module, to `syntax`.
[[nodiscard]] Exit convert(const ConvertArguments& arguments, tfpp::Syntax syntax);
/// Converts a file or a module to a C++ program.
[[nodiscard]] Exit convert_to_cpp(const ConvertArguments& arguments);

struct DiffArguments {
  std::string before{};
  std::string after{};
  bool without_comments = false;
  bool shows_sensitive = false;
  bool only_addresses = false;
  bool recursive = false;
  std::vector<std::string> schemas{};
  std::string target{};
};
/// Prints the differences between two files or directories.
[[nodiscard]] Exit diff(const DiffArguments& arguments);

struct GraphArguments {
  std::string path = ".";
  std::string output{};
  bool svg = false;
  std::string target{};
};
/// Prints a module's reference graph.
[[nodiscard]] Exit graph(const GraphArguments& arguments);

struct GenerateArguments {
  tfpp_generate::Options options{};
  bool lists = false;
};
/// Generates typed classes, or lists them.
[[nodiscard]] Exit generate(const GenerateArguments& arguments);

struct SchemaShowArguments {
  std::string address{};
  std::vector<std::string> schemas{};
  std::size_t depth = 3;
};

/// Prints one schema, or lists the addresses that match a pattern.
[[nodiscard]] Exit show_schema(const SchemaShowArguments& arguments);

struct SchemaDiffArguments {
  std::string before{};
  std::string after{};
  std::string used_by{};
  bool only_breaking = false;
  std::string target{};
};

/// Prints the differences between two versions of schemas.
[[nodiscard]] Exit diff_schemas(const SchemaDiffArguments& arguments);

struct SchemaPackArguments {
  SchemaSources sources{};
  std::string output{tfpp::packed_schemas_suffix};
  std::string roots{};
  /// `SOURCE=VERSION`
  std::vector<std::string> versions{};
};

/// Saves schemas in the packed format. Without paths, it asks Terraform for them.
[[nodiscard]] Exit pack_schemas(const SchemaPackArguments& arguments);

/// Loads and combines schemas from files, directories or standard input.
/// @throws CommandError after printing the diagnostics, if there are any.
[[nodiscard]] tfpp::Schemas read_schemas(const std::vector<std::string>& paths);

/// Returns the path of the packed file that an earlier run left in `directory`, or else that of the
/// project from `tfpp init` around it.
[[nodiscard]] std::optional<std::string> kept_schemas_file(const std::string& directory);

/// Loads that file.
[[nodiscard]] std::optional<tfpp::Schemas> kept_schemas(const std::string& directory);

/// Parses `terraform:1.9`, `opentofu:1.8`, or a product name alone, which means its latest version.
/// Returns `std::nullopt` for an empty string.
/// @throws CommandError for any other input.
[[nodiscard]] std::optional<tfpp::Target> parse_target(std::string_view text);

/// Returns the completion script for `bash`, `zsh` or `fish`.
[[nodiscard]] std::string completion_script(const CLI::App& app, std::string_view shell);
/// Returns the manual page in troff format.
[[nodiscard]] std::string manual_page(const CLI::App& app);

}  // namespace tfpp_command
