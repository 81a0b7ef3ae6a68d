// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include <tfpp/impl/features/directories/file_selection.hpp>

#include <cstddef>
#include <iostream>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>

namespace tfpp_command {

namespace {

/// Warns about the files of a local module that its class does not reflect.
void warn_of_tofu_files(const std::string& module) {
  std::error_code error;
  for (const auto& file : tfpp::detail::FileSelection(std::nullopt).list(module, error)) {
    if (!file.is_ignored || tfpp::file_kind(file.name) != tfpp::FileKind::configuration) continue;
    tfpp::Finding finding(tfpp::rules::ignored_file,
                          "Only OpenTofu reads this file, so the class lacks its variables and "
                          "outputs. Declare them in a .tf file.");
    finding.severity = tfpp::Severity::warning;
    std::cerr << tfpp::detail::diagnostic_for_path(finding, path_below(module, file.name));
  }
}

}  // namespace

Exit generate(const GenerateArguments& arguments) {
  tfpp_generate::Options options = arguments.options;
  if (!options.module.empty()) warn_of_tofu_files(options.module);
  if (arguments.lists) {
    std::cout << tfpp_generate::list(options);
    return Exit::clean;
  }
  std::optional<Progress> progress;
  options.on_progress = [&](std::string_view address, std::size_t count) {
    if (!progress) progress.emplace("Generating", count);
    progress->next(address);
  };
  const std::string summary = tfpp_generate::generate(options);
  progress.reset();
  print_lines(std::cout, summary);
  return Exit::clean;
}

}  // namespace tfpp_command
