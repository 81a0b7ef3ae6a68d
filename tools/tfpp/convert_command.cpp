// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include "directories.hpp"
#include <tfpp/convert.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/document/write/block_check.hpp>

#include <filesystem>
#include <iostream>
#include <map>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp_command {

namespace {

namespace files = std::filesystem;

/// The files to convert, and the schemas that go with them.
class ConversionInput {
 public:
  explicit ConversionInput(const ConvertArguments& arguments)
      : target_(parse_target(arguments.target)),
        is_directory_(files::is_directory(arguments.path)) {
    const files::path directory =
        is_directory_ ? files::path(arguments.path) : files::absolute(arguments.path).parent_path();
    schemas_ = arguments.schemas.empty() ? kept_schemas(directory.string())
                                         : read_schemas(arguments.schemas);
    if (!is_directory_) {
      tfpp::Loaded loaded = load_path(arguments.path, target_);
      accept(loaded.diagnostics(), arguments.path);
      files_.push_back({.path = files::path(arguments.path).filename().string(),
                        .document = *std::move(loaded)});
      return;
    }
    const tfpp::LoadedDirectory loaded =
        tfpp::load_directory(arguments.path, {.target = target_, .schemas = schemas()});
    accept(loaded.diagnostics(), arguments.path);
    files_ = loaded.files();
    if (files_.empty()) throw CommandError(no_module_text(arguments.path));
    for (tfpp::LoadedFile& file : files_)
      file.path = files::path(file.path).lexically_relative(directory).string();
  }

  /// Returns the files, with paths relative to their module.
  [[nodiscard]] const std::vector<tfpp::LoadedFile>& all() const noexcept { return files_; }
  [[nodiscard]] const tfpp::Schemas* schemas() const noexcept {
    return schemas_ ? &*schemas_ : nullptr;
  }
  [[nodiscard]] const std::optional<tfpp::Target>& target() const noexcept { return target_; }
  [[nodiscard]] bool is_directory() const noexcept { return is_directory_; }

 private:
  static void accept(const tfpp::Diagnostics& diagnostics, const std::string& path) {
    print(std::cerr, diagnostics);
    if (!diagnostics.has_errors()) return;
    throw CommandError(load_options(path, {}).name + " has errors and was not converted");
  }

  std::optional<tfpp::Target> target_;
  bool is_directory_;
  std::optional<tfpp::Schemas> schemas_{};
  std::vector<tfpp::LoadedFile> files_{};
};

/// Returns the file in `syntax`. An error names the file.
std::string converted(const tfpp::LoadedFile& file, const tfpp::WriteOptions& options,
                      tfpp::Syntax syntax) {
  try {
    return tfpp::detail::text_in_syntax(file.document, options, syntax);
  } catch (const tfpp::Error& error) {
    throw CommandError(
        tfpp::detail::text::printable(load_options(file.path, {}).name + ": " + error.what()));
  }
}

Exit deliver(const std::string& text, const std::string& output) {
  if (output.empty()) {
    std::cout << text;
  } else {
    write_text(output, text);
  }
  return Exit::clean;
}

}  // namespace

Exit convert(const ConvertArguments& arguments, tfpp::Syntax syntax) {
  const ConversionInput input(arguments);
  const auto new_text = [&](const tfpp::LoadedFile& file) {
    print(std::cerr, tfpp::assumptions(file.document, syntax, input.schemas()));
    return converted(file,
                     {.target = input.target(),
                      .schemas = input.schemas(),
                      .form = arguments.general ? tfpp::Form::general : tfpp::Form::concise,
                      .line_width = arguments.line_width},
                     syntax);
  };
  if (!input.is_directory()) return deliver(new_text(input.all().front()), arguments.output);

  std::error_code ignored;
  if (arguments.output.empty() || files::equivalent(arguments.path, arguments.output, ignored))
    throw CommandError(
        "name another directory with --output, because Terraform would read the files of both "
        "syntaxes");
  // Convert everything first, so that an error leaves no partial module.
  std::map<files::path, std::string> texts;
  for (const tfpp::LoadedFile& file : input.all()) {
    const tfpp::detail::FileName name(file.path);
    const std::string path = std::string(name.stem).append(name.suffixes->of(syntax));
    if (!texts.emplace(files::path(arguments.output) / path, new_text(file)).second)
      throw CommandError("two files would become " + path + "; rename one of them");
  }
  for (const auto& [path, text] : texts) {
    files::create_directories(path.parent_path());
    write_text(path.string(), text);
  }
  return Exit::clean;
}

Exit convert_to_cpp(const ConvertArguments& arguments) {
  const ConversionInput input(arguments);
  return deliver(tfpp::detail::cpp_program(input.all(), {.scope = arguments.scope,
                                                         .schemas = input.schemas(),
                                                         .classes = arguments.classes}),
                 arguments.output);
}

}  // namespace tfpp_command
