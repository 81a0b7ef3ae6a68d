// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"

#include <cstddef>
#include <iostream>
#include <optional>
#include <string_view>

namespace tfpp_command {

Exit generate(const GenerateArguments& arguments) {
  tfpp_generate::Options options = arguments.options;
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
  std::cout << summary << '\n';
  return Exit::clean;
}

}  // namespace tfpp_command
