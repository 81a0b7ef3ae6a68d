// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/tools/projects/save/folder_secrets.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>

#include <filesystem>
#include <iostream>
#include <system_error>
#include <utility>

namespace tfpp_command {

namespace {

std::vector<std::string> files_of(const FormatArguments& arguments) {
  std::vector<std::string> out;
  for (const std::string& path : arguments.paths) {
    std::error_code error;
    if (path == "-" || !fs::is_directory(filesystem_path(path), error)) {
      out.push_back(path);
      continue;
    }
    out.append_range(configuration_files(path, arguments.recursive));
  }
  if (out.empty() && (arguments.check || arguments.diff)) {
    const std::string& first = arguments.paths.front();
    throw CommandError(no_module_text(first) +
                       (arguments.recursive ? "" : recursion_advice(first)));
  }
  return out;
}

tfpp::WriteOptions write_options(const FormatArguments& arguments) {
  tfpp::WriteOptions options;
  options.target = parse_target(arguments.target);
  if (arguments.order == "sorted") options.order = tfpp::Order::sorted;
  if (arguments.order == "canonical") options.order = tfpp::Order::canonical;
  return options;
}

bool is_native(const tfpp::LoadOptions& options) {
  return options.syntax.value_or(tfpp::file_syntax(options.name)) == tfpp::Syntax::native;
}

/// Prints differences, unless the file may hold a secret.
class DiffPrinter {
 public:
  /// @param paths All files of the run. Any of them may pass a value of another to a secret.
  explicit DiffPrinter(const std::vector<std::string>& paths) {
    for (const std::string& path : paths)
      if (path != "-") secrets_.add_module_of(filesystem_path(path));
  }

  void print(const std::string& name, const std::string& before, const std::string& after) {
    const std::string shown = tfpp::detail::text::printable(name);
    const bool is_secret = !secrets_.may_show(name, tfpp::load(before, load_options(name, before)));
    print_changes(std::cout,
                  "--- " + shown + "\n+++ " + shown + " (formatted)\n" +
                      (is_secret ? std::string(tfpp::detail::lines_not_shown)
                                 : tfpp::detail::text::LineDiff(before, after).unified()));
  }

 private:
  tfpp::detail::FolderSecrets secrets_{nullptr};
};

/// Returns `text` in tfpp's layout if it is JSON, and otherwise in that of `terraform fmt`.
/// @throws CommandError if it has errors, or if formatting would change its meaning.
std::string formatted(const std::string& name, const std::string& text,
                      const tfpp::WriteOptions& options) {
  tfpp::LoadOptions load_options = tfpp_command::load_options(name, text);
  if (is_native(load_options)) {
    tfpp::Formatted native = tfpp::format_hcl(text, load_options.name);
    if (native.diagnostics.empty()) return std::move(native.text);
    print(std::cerr, native.diagnostics);
    throw CommandError(load_options.name + " has errors and was not formatted");
  }
  load_options.target = options.target;
  const tfpp::Loaded loaded = tfpp::load(text, load_options);
  // Writing the file would replace the bytes that are not UTF-8.
  const auto loses_text = [](const tfpp::Diagnostic& one) {
    return one.violates(tfpp::rules::invalid_unicode);
  };
  if (!loaded || std::ranges::any_of(loaded.diagnostics(), loses_text)) {
    print(std::cerr, loaded.diagnostics());
    throw CommandError(load_options.name + " has errors and was not formatted");
  }
  std::string out = tfpp::to_json(loaded.partial(), options);
  const tfpp::Loaded again = tfpp::load(out, load_options);
  if (!again || !tfpp::diff(loaded.partial(), again.partial()).empty())
    throw CommandError(load_options.name + " cannot be formatted without changing its meaning");
  return out;
}

}  // namespace

Exit format(const FormatArguments& arguments) {
  const tfpp::WriteOptions options = write_options(arguments);
  const std::vector<std::string> paths = files_of(arguments);
  bool has_changes = false;
  bool has_failure = false;
  DiffPrinter differences(paths);
  Progress progress("formatting", paths.size());
  for (const std::string& path : paths) {
    progress.next(path);
    try {
      const std::string before = read_text(path);
      const std::string after = formatted(path, before, options);
      const bool is_changed = before != after;
      has_changes = has_changes || is_changed;
      if (arguments.diff && is_changed) differences.print(path, before, after);
      const bool writes = !arguments.check && !arguments.diff;
      if (path == "-" && writes) {
        std::cout << after;
      } else if (is_changed && !arguments.diff) {
        if (writes) write_text(path, after);
        print_line(std::cout, path);
      }
    } catch (const std::exception& error) {
      // Continue with the remaining files.
      print_failure(error);
      has_failure = true;
    }
  }
  if (has_failure) return Exit::failure;
  return has_changes && (arguments.check || arguments.diff) ? Exit::found : Exit::clean;
}

}  // namespace tfpp_command
