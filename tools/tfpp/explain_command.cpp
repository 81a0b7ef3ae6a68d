// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include <tfpp/impl/base/text/encoding.hpp>
#include <tfpp/impl/compare/secrets/secret_excerpts.hpp>
#include <tfpp/impl/tools/terraform/events.hpp>
#include <tfpp/source_map.hpp>

#include <cstddef>
#include <iostream>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp_command {
namespace {

/// What Terraform's output says.
struct Reported {
  tfpp::Diagnostics diagnostics{};
  /// The first line that starts like an event but is not JSON, or 0.
  std::size_t broken_line = 0;
};

/// `validate` prints one document. `plan`, `apply` and `test` print one event per line.
Reported reported_in(std::string_view output) {
  using namespace tfpp::detail;
  if (const auto document = read_json(json_in(output))) {
    const tfpp::JsonValue json = readable(*document);
    if (json["diagnostics"].is_list()) return {diagnostics_from(json["diagnostics"])};
  }
  EventLog log;
  std::size_t broken_line = 0;
  std::istringstream lines{std::string(output)};
  std::string line;
  for (std::size_t number = 1; std::getline(lines, line); ++number) {
    // The outputs of several commands may have been saved one after the other.
    line.erase(0, text::byte_order_mark_length(line));
    const auto event = read_json(line);
    if (event && readable(*event)["type"].is_string()) log.take(*event);
    if (!event && broken_line == 0 && line.starts_with("{\"")) broken_line = number;
  }
  if (log.count == 0)
    throw CommandError(
        "standard input is not Terraform's JSON output, in UTF-8 or with a byte order mark; run: "
        "terraform validate -json | tfpp explain");
  return {std::move(log.diagnostics), broken_line};
}

}  // namespace

Exit explain(const std::string& directory) {
  const std::string bytes = read_text("-");
  std::string storage;
  const std::string_view output = tfpp::detail::text::as_utf8(bytes, storage);
  if (output.find_first_not_of(" \t\r\n") == std::string_view::npos)
    throw CommandError("standard input is empty; run: terraform validate -json | tfpp explain");
  const Reported reported = reported_in(output);
  const tfpp::Diagnostics found = tfpp::detail::with_source_lines(
      tfpp::detail::without_secret_excerpts(reported.diagnostics, directory), directory);
  print(std::cout, found);
  if (reported.broken_line != 0) {
    throw CommandError("line " + std::to_string(reported.broken_line) +
                       " of standard input is cut off or is not JSON, so an error may be missing");
  }
  return found.has_errors() ? Exit::found : Exit::clean;
}

}  // namespace tfpp_command
