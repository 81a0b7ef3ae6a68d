// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include <tfpp/diff.hpp>
#include <tfpp/load_directory.hpp>

#include <filesystem>
#include <iostream>
#include <utility>

namespace tfpp_command {

tfpp::Document document_of(const std::string& path) {
  std::error_code error;
  if (path != "-" && std::filesystem::is_directory(path, error)) {
    tfpp::LoadedDirectory loaded = tfpp::load_directory(path);
    if (loaded) return *std::move(loaded);
    print(std::cerr, loaded.diagnostics());
    throw CommandError(path + " has errors");
  }
  tfpp::Loaded loaded = load_path(path);
  if (loaded) return *std::move(loaded);
  print(std::cerr, loaded.diagnostics());
  throw CommandError(load_options(path, {}).name + " has errors");
}

Exit diff(const DiffArguments& arguments) {
  if (arguments.before == "-" && arguments.after == "-")
    throw CommandError("only one of the two paths can be - (standard input)");
  const tfpp::Document before = document_of(arguments.before);
  const tfpp::Document after = document_of(arguments.after);
  const tfpp::Schemas schemas = read_schemas(arguments.schemas);
  const tfpp::Difference difference =
      tfpp::diff(before, after,
                 {.comments = !arguments.without_comments,
                  .schemas = arguments.schemas.empty() ? nullptr : &schemas});
  if (difference.empty()) return Exit::clean;
  print_changes(std::cout, difference.text());
  return Exit::found;
}

}  // namespace tfpp_command
