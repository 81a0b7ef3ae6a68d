// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include <tfpp/source_map.hpp>
#include <tfpp/terraform/events.hpp>

#include <iostream>
#include <optional>
#include <sstream>
#include <string>

namespace tfpp_command {
namespace {

/// `validate` prints one document. `plan`, `apply` and `test` print one event per line.
tfpp::Diagnostics diagnostics_in_output(const std::string& output) {
  using namespace tfpp::detail;
  if (const auto document = read_json(json_in(output));
      document && member(*document, "diagnostics").is_array())
    return diagnostics_from(member(*document, "diagnostics"));
  EventLog log;
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);) {
    if (const auto event = read_json(line)) log.take(*event);
  }
  if (log.count == 0)
    throw CommandError(
        "standard input is not Terraform's JSON output; run: terraform validate -json | tfpp "
        "explain");
  return log.diagnostics;
}

}  // namespace

Exit explain(const std::string& directory) {
  const tfpp::Diagnostics found =
      tfpp::with_source_lines(diagnostics_in_output(read_text("-")), directory);
  print(std::cout, found);
  return found.has_errors() ? Exit::found : Exit::clean;
}

}  // namespace tfpp_command
