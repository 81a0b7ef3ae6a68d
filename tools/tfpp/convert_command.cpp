// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include "directories.hpp"
#include "module_tree.hpp"
#include "needed_files.hpp"
#include <tfpp/convert.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/document/write/block_check.hpp>
#include <tfpp/write_hcl.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp_command {

namespace {

/// The files to convert, and the schemas that go with them.
class ConversionInput {
 public:
  explicit ConversionInput(const ConvertArguments& arguments)
      : target_(parse_target(arguments.target)),
        is_directory_(fs::is_directory(filesystem_path(arguments.path))) {
    const fs::path directory = is_directory_
                                   ? filesystem_path(arguments.path)
                                   : fs::absolute(filesystem_path(arguments.path)).parent_path();
    directory_ = is_directory_ ? arguments.path : folder_of_file(arguments.path);
    schemas_ = arguments.schemas.empty() ? kept_schemas(directory.string())
                                         : read_schemas(arguments.schemas);
    if (!is_directory_) {
      tfpp::Loaded loaded = load_path(arguments.path, target_);
      accept(loaded.diagnostics(), arguments.path);
      needed_ = TreePaths(schemas()).of_file(arguments.path, loaded.partial());
      files_.push_back({.path = filesystem_path(arguments.path).filename().string(),
                        .document = std::move(loaded).partial()});
      return;
    }
    const tfpp::LoadedDirectory loaded =
        tfpp::load_directory(arguments.path, {.target = target_, .schemas = schemas()});
    accept(loaded.diagnostics(), arguments.path);
    files_ = loaded.files();
    if (files_.empty()) throw CommandError(no_module_text(arguments.path));
    needed_ = TreePaths(schemas()).of(loaded);
    find_unread(loaded);
    for (tfpp::LoadedFile& file : files_)
      file.path = tfpp::PathText(filesystem_path(file.path).lexically_relative(directory));
  }

  /// Returns the files, with paths relative to their module.
  [[nodiscard]] const std::vector<tfpp::LoadedFile>& all() const noexcept { return files_; }
  [[nodiscard]] const tfpp::Schemas* schemas() const noexcept {
    return schemas_ ? &*schemas_ : nullptr;
  }
  [[nodiscard]] const std::optional<tfpp::Target>& target() const noexcept { return target_; }
  /// Returns the path from which one of the files was read.
  [[nodiscard]] std::string source_of(const tfpp::LoadedFile& file) const {
    return is_directory_ || file.path != "-" ? path_below(directory_, file.path) : file.path;
  }
  [[nodiscard]] bool is_directory() const noexcept { return is_directory_; }

  /// Names what the files need besides each other, unless the directory `output` has it.
  void note_left_behind(const std::optional<std::string>& output, std::string_view remedy) const {
    std::vector<std::string> names;
    for (const NeededPath& needed : needed_)
      if (!needed.is_in_called_module && (!output || !is_in(*output, needed)))
        names.push_back(needed.description(directory_));
    for (const std::string& name : unread_)
      if (!output || files_at(filesystem_path(*output) / filesystem_path(name), {}).empty())
        names.push_back(name);
    if (names.empty()) return;
    print_line(std::cerr, "note: the configuration also needs these, which were not written:");
    for (const std::string& name : names) print_line(std::cerr, "  " + name);
    print_line(std::cerr, remedy);
  }

  /// Returns the nearest directory that holds the input and all that it needs.
  [[nodiscard]] std::string common_directory() const {
    std::ptrdiff_t levels = 0;
    for (const NeededPath& needed : needed_) {
      const fs::path way = path_from(directory_, needed.path);
      if (fs::exists(needed.path))
        levels = std::max(levels, std::count(way.begin(), way.end(), ".."));
    }
    fs::path common = filesystem_path(directory_);
    for (std::ptrdiff_t i = 0; i < levels; ++i) common = (common / "..").lexically_normal();
    return tfpp::PathText(common.has_filename() ? common : common.parent_path());
  }

 private:
  [[nodiscard]] bool is_in(const std::string& output, const NeededPath& needed) const {
    const fs::path there =
        (fs::absolute(filesystem_path(output)) / path_from(directory_, needed.path))
            .lexically_normal();
    if (identity_of(there.string()) == identity_of(fs::absolute(needed.path).string())) return true;
    if (needed.is_unknown(directory_)) return false;
    // A module may have been converted, which renames its files.
    if (needed.is_module && needed.pattern.empty())
      return fs::is_directory(there) && !terraform_files(there.string(), false).empty();
    const std::set<std::string> present = files_at(there, needed.pattern);
    return !present.empty() &&
           std::ranges::includes(present, files_at(needed.path, needed.pattern));
  }

  /// Finds the lock file, and files such as `prod.tfvars` that Terraform reads only on request.
  void find_unread(const tfpp::LoadedDirectory& loaded) {
    std::set<std::string> read;
    for (const tfpp::LoadedFile& file : loaded.files()) read.insert(file.path);
    for (const std::string& file : terraform_files(directory_, false))
      if (!read.contains(file) && !tfpp::detail::FileName(file).is_configuration())
        unread_.push_back(filesystem_path(file).filename().string());
    if (const char* lock = ".terraform.lock.hcl"; fs::exists(filesystem_path(directory_) / lock))
      unread_.emplace_back(lock);
  }

  static void accept(const tfpp::Diagnostics& diagnostics, const std::string& path) {
    print(std::cerr, diagnostics);
    if (!diagnostics.has_errors()) return;
    throw CommandError(load_options(path, {}).name + " has errors and was not converted");
  }

  std::optional<tfpp::Target> target_;
  bool is_directory_;
  std::optional<tfpp::Schemas> schemas_{};
  std::vector<tfpp::LoadedFile> files_{};
  std::string directory_{};
  std::vector<NeededPath> needed_{};
  std::vector<std::string> unread_{};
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

/// Returns the permissions that a source lacks for its group and for others.
unsigned withheld_by(const std::string& source) {
  std::error_code error;
  const fs::file_status status = fs::status(filesystem_path(source), error);
  return source == "-" || error ? 0 : ~static_cast<unsigned>(status.permissions()) & 077U;
}

/// Writes the one file that all of `input` becomes.
void deliver(const std::string& text, const std::string& output, const ConversionInput& input) {
  if (is_standard_output(output)) {
    std::cout << text;
    return;
  }
  unsigned withheld = 0;
  for (const tfpp::LoadedFile& file : input.all()) {
    const std::string source = input.source_of(file);
    std::error_code ignored;
    if (fs::equivalent(filesystem_path(source), filesystem_path(output), ignored))
      throw CommandError(output +
                         " is an input of this conversion; name another file with --output");
    withheld |= withheld_by(source);
  }
  write_text(output, text, withheld);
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
                      .line_width = arguments.line_width,
                      .attributes_as_blocks = arguments.attributes_as_blocks},
                     syntax);
  };
  constexpr std::string_view remedy =
      "Copy each to the same place relative to the new files. A module works in either syntax.";
  if (!input.is_directory()) {
    deliver(new_text(input.all().front()), arguments.output, input);
    input.note_left_behind(is_standard_output(arguments.output)
                               ? std::nullopt
                               : std::optional(folder_of_file(arguments.output)),
                           remedy);
    return Exit::clean;
  }

  if (arguments.output == "-")
    throw CommandError(
        "cannot write a directory to standard output; name a directory with --output, or convert "
        "one file");
  std::error_code ignored;
  if (arguments.output.empty() ||
      fs::equivalent(filesystem_path(arguments.path), filesystem_path(arguments.output), ignored))
    throw CommandError(
        "name another directory with --output, because Terraform would read the files of both "
        "syntaxes");
  // Convert everything first, so that an error leaves no partial module.
  std::map<fs::path, std::pair<std::string, unsigned>> texts;
  for (const tfpp::LoadedFile& file : input.all()) {
    const tfpp::detail::FileName name(file.path);
    const std::string path = std::string(name.stem).append(name.suffixes->of(syntax));
    if (!texts
             .emplace(filesystem_path(arguments.output) / filesystem_path(path),
                      std::pair(new_text(file), withheld_by(input.source_of(file))))
             .second)
      throw CommandError("two files would become " + path + "; rename one of them");
  }
  std::string others;
  for (const auto& [path, file] : texts)
    if (fs::exists(path) && read_text(path.string()) != file.first)
      others += (others.empty() ? "" : ", ") + path.string();
  if (!others.empty())
    throw CommandError("nothing was written, because these files exist with other contents: " +
                       others + "; remove them, or name another directory with --output");
  for (const auto& [path, file] : texts) {
    fs::create_directories(path.parent_path());
    write_text(path.string(), file.first, file.second);
  }
  input.note_left_behind(arguments.output, remedy);
  return Exit::clean;
}

Exit convert_to_cpp(const ConvertArguments& arguments) {
  const ConversionInput input(arguments);
  deliver(tfpp::detail::cpp_program(
              input.all(),
              {.scope = arguments.scope, .schemas = input.schemas(), .classes = arguments.classes}),
          arguments.output, input);
  // The program writes wherever it runs, so no directory is known to have these already.
  input.note_left_behind(std::nullopt,
                         "To take them along, create a project: tfpp init PROJECT --from " +
                             tfpp::detail::shell_word(input.common_directory()));
  return Exit::clean;
}

}  // namespace tfpp_command
