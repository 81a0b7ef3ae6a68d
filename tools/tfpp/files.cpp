// SPDX-License-Identifier: BSL-1.0
#include "files.hpp"

#include "outcome.hpp"
#include "terminal.hpp"
#include <tfpp/impl/base/leftovers.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/replacement_file.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

#include <iostream>
#include <set>
#include <utility>

namespace tfpp_command {

namespace {

/// Reads the descriptor itself: /dev/stdin cannot be opened for a socket, and starts a file over.
std::string read_standard_input(int& error) {
  static bool is_read = false;
  if (std::exchange(is_read, true))
    throw CommandError("only one of the paths can be - (standard input)");
  using namespace tfpp::detail;
  std::string text;
  static const tfpp::detail::system::File input(0);
  error = read_rest(input, text, max_stream_size);
  return text;
}

void print_errors(const tfpp::Diagnostics& diagnostics, ErrorText errors) {
  if (errors == ErrorText::whole) return print(std::cerr, diagnostics);
  for (const tfpp::Diagnostic& one : diagnostics) {
    if (one.severity == tfpp::Severity::error)
      print_line(std::cerr, one.range.file + ':' + std::to_string(one.range.start.line) +
                                ": error: " + std::string(one.summary));
  }
}

}  // namespace

std::string read_text(const std::string& path) {
  int error = 0;
  std::string text =
      path == "-" ? read_standard_input(error) : tfpp::detail::read_file(path, error);
  if (error == 0) return text;
  throw CommandError("cannot read " + (path == "-" ? std::string("standard input") : path) + ": " +
                     tfpp::detail::read_error_text(error));
}

void write_text(const std::string& path, std::string_view text, unsigned withheld) {
  using Leftovers = tfpp::detail::ReplacementFile::Leftovers;
  // Looking for the leftovers of a killed run lists the directory, so do it once for all files.
  static std::set<std::string> cleaned;
  std::string target = path;
  const bool is_shared =
      tfpp::detail::system::follow_links(target) && is_configuration_file(target);
  const std::string directory = target.substr(0, tfpp::detail::system::name_offset(target));
  if (is_shared && cleaned.insert(directory).second)
    tfpp::detail::remove_leftovers(directory, is_configuration_file);
  tfpp::detail::replace_file(path, text, is_shared ? Leftovers::ignored : Leftovers::removed,
                             {.withheld = withheld});
}

tfpp::LoadOptions load_options(const std::string& path, std::string_view text) {
  tfpp::LoadOptions options{.name = path == "-" ? "<stdin>" : path};
  if (tfpp::detail::FileName::in_any_case(path).suffixes != nullptr ||
      tfpp::detail::ends_in_any_case(path, ".json"))
    return options;
  // A file in JSON syntax must start with a bracket, and one in native syntax cannot.
  text.remove_prefix(tfpp::detail::text::byte_order_mark_length(text));
  text = tfpp::detail::without_outer_space(text);
  options.syntax =
      text.starts_with('{') || text.starts_with('[') ? tfpp::Syntax::json : tfpp::Syntax::native;
  return options;
}

tfpp::Loaded load_path(const std::string& path, const std::optional<tfpp::Target>& target) {
  std::string text = read_text(path);
  tfpp::LoadOptions options = load_options(path, text);
  options.target = target;
  return tfpp::load(std::move(text), options);
}

tfpp::Document valid_file(const std::string& path, const std::optional<tfpp::Target>& target,
                          const tfpp::Schemas* schemas, ErrorText errors) {
  tfpp::Loaded loaded = load_path(path, target);
  if (loaded) return std::move(loaded).partial();
  const std::string& text = tfpp::detail::DocumentAccess::source(loaded.partial()).text;
  print_errors(tfpp::detail::ModuleSchemas(loaded.partial(), schemas, target)
                   .screened(loaded.diagnostics(),
                             [&](const std::string&) { return std::string_view(text); }),
               errors);
  throw CommandError(load_options(path, {}).name + " has errors");
}

tfpp::LoadedDirectory valid_module(const std::string& directory,
                                   const std::optional<tfpp::Target>& target,
                                   const tfpp::Schemas* schemas, ErrorText errors) {
  tfpp::LoadedDirectory loaded = tfpp::load_directory(directory, {.target = target});
  if (!loaded && schemas != nullptr)
    loaded = tfpp::load_directory(directory, {.target = target, .schemas = schemas});
  if (!loaded) {
    print_errors(loaded.diagnostics(), errors);
    throw CommandError(directory + " has errors");
  }
  print(std::cerr, ignored_files(loaded.diagnostics()));
  return loaded;
}

tfpp::Diagnostics ignored_files(const tfpp::Diagnostics& diagnostics) {
  tfpp::Diagnostics out;
  for (const tfpp::Diagnostic& diagnostic : diagnostics)
    if (diagnostic.violates(tfpp::rules::ignored_file)) out.add(diagnostic);
  return out;
}

bool is_module_file(const std::string& path) {
  return tfpp::detail::FileName(path).is_configuration() && path[path.rfind('/') + 1] != '.';
}

bool is_configuration_file(std::string_view name) noexcept {
  const tfpp::detail::FileName file(name);
  return file.suffixes != nullptr && file.kind != tfpp::FileKind::backend;
}

}  // namespace tfpp_command
