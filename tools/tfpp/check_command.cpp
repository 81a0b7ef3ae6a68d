// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include "sarif.hpp"
#include <tfpp/check.hpp>

#include <algorithm>
#include <filesystem>
#include <iomanip>
#include <iostream>
#include <map>
#include <set>
#include <system_error>
#include <utility>

namespace tfpp_command {

namespace {

namespace files = std::filesystem;

/// A module to check.
struct Request {
  std::string directory;
  /// The files to report on. Empty means all files of the module.
  std::set<std::string> only{};
};

/// Groups the paths by module. A file is checked with its directory, because it can refer to
/// declarations in other files.
std::vector<Request> requests_of(const CheckArguments& arguments) {
  std::vector<Request> out;
  std::map<std::string, std::size_t> by_directory;
  for (const std::string& path : arguments.paths) {
    if (path == "-") continue;
    std::error_code error;
    if (files::is_directory(path, error)) {
      for (std::string& directory : module_directories(path, arguments.recursive))
        out.push_back({std::move(directory)});
      continue;
    }
    if (!files::exists(path, error)) throw CommandError("no such file or directory: " + path);
    if (!is_configuration_file(path)) {
      throw CommandError(path +
                         " is not a Terraform file: its name must end in .tf, .tf.json, "
                         ".tftest.hcl, .tfvars, ...");
    }
    const files::path parent = files::path(path).parent_path();
    const std::string directory = parent.empty() ? "." : parent.string();
    const auto [place, is_new] = by_directory.try_emplace(directory, out.size());
    if (is_new) out.push_back({directory});
    out[place->second].only.insert(
        (files::path(directory) / files::path(path).filename()).string());
  }
  return out;
}

tfpp::Diagnostics check_module(const Request& request, const tfpp::CheckOptions& options) {
  tfpp::LoadOptions load_options;
  load_options.target = options.target;
  const tfpp::LoadedDirectory loaded = tfpp::load_directory(request.directory, load_options);
  if (loaded && loaded.files().empty() && loaded.diagnostics().empty())
    throw CommandError("no configuration files found in " + request.directory);
  tfpp::Diagnostics found = tfpp::check(loaded, options);
  if (request.only.empty()) return found;
  tfpp::Diagnostics out;
  for (const tfpp::Diagnostic& diagnostic : found)
    if (request.only.contains(diagnostic.range.file)) out.add(diagnostic);
  return out;
}

std::string plural(std::size_t count, std::string_view what) {
  return std::to_string(count) + ' ' + std::string(what) + (count == 1 ? "" : "s");
}

/// Prints diagnostics as GitHub Actions workflow commands.
void print_github(std::ostream& out, const tfpp::Diagnostics& diagnostics) {
  const auto escaped = [](std::string_view text, bool is_property) {
    std::string result;
    for (const char c : text) {
      if (c == '%') {
        result += "%25";
      } else if (c == '\r') {
        result += "%0D";
      } else if (c == '\n') {
        result += "%0A";
      } else if (is_property && c == ':') {
        result += "%3A";
      } else if (is_property && c == ',') {
        result += "%2C";
      } else {
        result += c;
      }
    }
    return result;
  };
  for (const tfpp::Diagnostic& diagnostic : diagnostics) {
    out << (diagnostic.severity == tfpp::Severity::error ? "::error " : "::warning ");
    if (!diagnostic.range.file.empty()) {
      out << "file=" << escaped(diagnostic.range.file, true)
          << ",line=" << diagnostic.range.start.line;
      if (diagnostic.range.start.column != 0) out << ",col=" << diagnostic.range.start.column;
      out << ',';
    }
    out << "title=" << escaped(diagnostic.summary + " [" + diagnostic.rule + "]", true) << "::"
        << escaped(diagnostic.detail.empty() ? diagnostic.summary : diagnostic.detail, false)
        << '\n';
  }
}

std::string_view level_name(tfpp::RuleLevel level) {
  switch (level) {
    case tfpp::RuleLevel::language:
      return "language";
    case tfpp::RuleLevel::tool:
      return "tool";
    case tfpp::RuleLevel::custom:
      return "custom";
    case tfpp::RuleLevel::lint:
      return "lint";
  }
  return "";
}

/// Prints all rules sorted by id, one per line.
void print_rules(std::ostream& out) {
  std::vector<tfpp::Rule> rules(std::begin(tfpp::all_rules), std::end(tfpp::all_rules));
  std::ranges::sort(rules, {}, &tfpp::Rule::id);
  const auto length = [](const tfpp::Rule& rule) { return static_cast<int>(rule.id.size()); };
  const int width = length(std::ranges::max(rules, {}, length)) + 2;
  for (const tfpp::Rule& rule : rules) {
    out << std::left << std::setw(width) << rule.id << std::setw(10) << level_name(rule.level)
        << rule.summary << '\n';
  }
}

}  // namespace

Exit check(const CheckArguments& arguments) {
  if (arguments.lists_rules) {
    print_rules(std::cout);
    return Exit::clean;
  }
  tfpp::CheckOptions options;
  options.target = parse_target(arguments.target);
  options.lint = arguments.lint;
  options.disabled = arguments.disabled;
  options.errors = arguments.errors;
  const std::vector<Request> requests = requests_of(arguments);
  std::optional<tfpp::Schemas> schemas;
  if (!arguments.schemas.empty()) schemas = read_schemas(arguments.schemas);
  const auto use_schemas_for = [&](const std::string& directory) {
    if (arguments.schemas.empty() && !arguments.without_schemas) schemas = kept_schemas(directory);
    options.schemas = schemas ? &*schemas : nullptr;
  };
  tfpp::Diagnostics found;
  if (std::ranges::find(arguments.paths, "-") != arguments.paths.end()) {
    use_schemas_for(".");
    found.add(tfpp::check(load_path("-", options.target), options));
  }
  {
    Progress progress("checking", requests.size());
    for (const Request& request : requests) {
      progress.next(request.directory);
      use_schemas_for(request.directory);
      found.add(check_module(request, options));
    }
  }
  if (arguments.format == "json") {
    std::cout << found.json() << '\n';
  } else if (arguments.format == "sarif") {
    std::cout << sarif(found) << '\n';
  } else if (arguments.format == "github") {
    print_github(std::cout, found);
  } else {
    print(std::cout, found);
    if (!found.empty()) {
      std::cout << plural(found.error_count(), "error") << ", "
                << plural(found.warning_count(), "warning") << '\n';
    }
  }
  return found.has_errors() ? Exit::found : Exit::clean;
}

}  // namespace tfpp_command
