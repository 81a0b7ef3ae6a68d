// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/terraform/program.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/tools/terraform/environment.hpp>
#include <tfpp/impl/tools/terraform/json_output.hpp>
#include <tfpp/impl/tools/terraform/program_run.hpp>
#include <tfpp/impl/tools/terraform/text_output.hpp>

#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <initializer_list>
#include <system_error>
#include <utility>

namespace tfpp {
namespace detail {

TFPP_INLINE bool is_executable(const std::filesystem::path& file) {
  std::error_code ignored;
  // X_OK also succeeds for directories.
  return std::filesystem::is_regular_file(file, ignored) && ::access(file.c_str(), X_OK) == 0;
}

TFPP_INLINE std::filesystem::path find_on_path(std::string_view name) {
  const char* variable = std::getenv("PATH");  // NOLINT(concurrency-mt-unsafe)
  std::string_view directories = variable == nullptr ? "" : variable;
  while (!directories.empty()) {
    const std::size_t end = (std::min)(directories.find(':'), directories.size());
    const std::filesystem::path file = std::filesystem::path(directories.substr(0, end)) / name;
    if (is_executable(file)) return std::filesystem::absolute(file);
    directories.remove_prefix((std::min)(end + 1, directories.size()));
  }
  return {};
}

/// Returns a name such as `terraform plan`, for messages.
inline std::string command_name(const std::filesystem::path& program,
                                const std::vector<std::string>& arguments) {
  std::string name = program.filename().native();
  if (!arguments.empty()) (name += ' ') += arguments.front();
  return name;
}

/// Returns where extra flags belong in `arguments`. Terraform reads no flags after an operand.
inline std::size_t end_of_flags(const std::vector<std::string>& arguments) {
  const auto is_any = [&](std::size_t at, std::initializer_list<std::string_view> words) {
    return at < arguments.size() && std::ranges::find(words, arguments[at]) != words.end();
  };
  std::size_t at = 0;
  while (at < arguments.size() && arguments[at].starts_with('-')) ++at;
  if (is_any(at, {"providers", "state", "workspace"})) {
    ++at;
  } else if (!is_any(at, {"apply", "fmt", "force-unlock", "import", "output", "show", "taint",
                          "untaint"})) {
    return arguments.size();
  }
  for (++at; at < arguments.size(); ++at) {
    const std::string& word = arguments[at];
    if (word.size() < 2 || word.front() != '-' || word == "--") return at;
    if (is_any(at, {"-var", "-var-file"})) {
      ++at;
    } else if (!word.contains('=') && at + 1 < arguments.size() &&
               !arguments[at + 1].starts_with('-')) {
      return at;  // The next word is an operand, or this flag's value.
    }
  }
  return arguments.size();
}

TFPP_INLINE std::string beginning_of(std::string_view output) {
  const std::size_t begin = output.find_first_not_of(" \r\n\t");
  if (begin == std::string_view::npos) return "nothing";
  output.remove_prefix(begin);
  std::string line = plain_line(output.substr(0, std::min<std::size_t>(output.find('\n'), 200)));
  std::size_t colon = line.find("\":");
  if (colon != std::string::npos && line.find("\"value") > colon)
    colon = line.find("\":", colon + 1);
  if (colon != std::string::npos) line.replace(colon + 2, std::string::npos, "...");
  return joined({"\"", text::printable(line), "\""});
}

TFPP_INLINE Diagnostics reasons_in(const CommandOutput& output) {
  Diagnostics found = TerraformText::diagnostics(output.err);
  bool has_usage = false;
  for (const std::string_view line : text::lines_of(output.err)) {
    const std::string plain = plain_line(line);
    has_usage |= plain.starts_with("Usage: terraform ") || plain.starts_with("Usage: tofu ");
  }
  if (has_usage && !found.has_errors()) {
    found.add(Diagnostic{.summary = "Failed to parse command-line flags",
                         .detail = "The program printed only its usage. Check that it has the "
                                   "flags in RunOptions::arguments."});
  }
  return found;
}

/// Returns the part of the output to quote in an error. If the output is JSON followed by other
/// text, that text is the more useful part.
inline std::string_view shown_part_of(std::string_view out) {
  const std::size_t end = end_of_json(out);
  const std::string_view rest = out.substr(end);
  return rest.find_first_not_of(" \r\n\t") == std::string_view::npos ? out : rest;
}

TFPP_INLINE void fail_unreadable(const std::string& command, CommandOutput output) {
  std::string message =
      joined({command, " exited with status ", std::to_string(output.status), " and printed ",
              beginning_of(shown_part_of(output.out)),
              ", which is not Terraform's output format; check the program path."});
  if (!output.err.empty()) (message += " Standard error: ") += beginning_of(output.err);
  throw TerraformError(TerraformFailure::unreadable, message, std::move(output.out),
                       std::move(output.err));
}

TFPP_INLINE void fail_rejected(const std::string& command, CommandOutput output) {
  const Diagnostics reasons = reasons_in(output);
  if (!reasons.has_errors()) fail_unreadable(command, std::move(output));
  throw TerraformError(TerraformFailure::rejected,
                       joined({command, ": ", printable_output(reasons.text())}),
                       std::move(output.out), std::move(output.err));
}

}  // namespace detail

TFPP_INLINE TerraformProgram::TerraformProgram(const std::filesystem::path& program,
                                               std::vector<std::string> arguments)
    : arguments_(std::move(arguments)) {
  const bool is_path = program.native().contains('/');
  path_ = is_path ? std::filesystem::absolute(program) : detail::find_on_path(program.native());
  if (detail::is_executable(path_)) return;
  std::error_code ignored;
  if (is_path && std::filesystem::exists(path_, ignored)) {
    throw TerraformError(TerraformFailure::cannot_start,
                         detail::joined({path_.native(), " is not an executable file"}));
  }
  throw TerraformError(
      TerraformFailure::not_found,
      detail::joined({"cannot find the program ", program.native(), is_path ? "" : " on PATH"}));
}

TFPP_INLINE TerraformVersion TerraformProgram::version(const RunOptions& options) const {
  // Only the text output names the product, so both formats are needed.
  const RunOptions plain = detail::without_inherited_flags(options);
  CommandOutput text = run({"version"}, ".", plain);
  std::optional<grammar::Product> product;
  for (const std::string_view line : detail::text::lines_of(text.out)) {
    const std::string words = detail::plain_line(line);
    if (!product && words.starts_with("OpenTofu v")) product = grammar::Product::opentofu;
    if (!product && words.starts_with("Terraform v")) product = grammar::Product::terraform;
  }
  if (!product) detail::fail_unreadable(name_of("version"), std::move(text));
  TerraformVersion result{.product = *product};
  CommandOutput output = run({"version", "-json"}, ".", plain);
  std::optional<boost::json::value> json = detail::read_json(detail::json_in(output.out));
  if (output.status != 0 || !json) detail::fail_unreadable(name_of("version"), std::move(output));
  const JsonValue members = detail::readable(*json);
  result.version = detail::string_in(members, "terraform_version");
  result.platform = detail::string_in(members, "platform");
  result.json = *std::move(json);
  return result;
}

TFPP_INLINE CommandOutput TerraformProgram::run_with_scratch(
    const std::vector<std::string>& arguments, const std::filesystem::path& directory,
    const RunOptions& options, std::vector<std::filesystem::path> scratch) const {
  const bool has_flags = !options.arguments.empty() && options.arguments.front().starts_with('-');
  const std::size_t place = has_flags ? detail::end_of_flags(arguments) : arguments.size();
  detail::ProgramCall call;
  call.scratch = std::move(scratch);
  call.program = path_;
  call.arguments = arguments_;
  call.arguments.insert(call.arguments.end(), arguments.begin(), arguments.end());
  call.arguments.insert(
      call.arguments.end() - static_cast<std::ptrdiff_t>(arguments.size() - place),
      options.arguments.begin(), options.arguments.end());
  call.directory = directory;
  call.inherit_environment = options.inherit_environment;
  call.environment = {{"TF_IN_AUTOMATION", "1"}, {"CHECKPOINT_DISABLE", "1"}};
  for (const auto& [name, value] : options.environment) call.environment.emplace_back(name, value);
  call.timeout = options.timeout;
  call.grace = options.grace;
  call.stop = options.stop;
  if (options.on_progress) {
    call.on_line = [&](std::string_view line, bool is_error_stream) {
      report(options, line, is_error_stream);
    };
  }
  detail::ProgramOutcome outcome = detail::run_program(call);
  if (outcome.end != detail::ProgramEnd::exited)
    fail_stopped(detail::command_name(path_, arguments), options, std::move(outcome));
  return {outcome.status, std::move(outcome.out), std::move(outcome.err)};
}

TFPP_INLINE std::string TerraformProgram::name_of(std::string_view command) const {
  return detail::command_name(path_, {std::string(command)});
}

TFPP_INLINE void TerraformProgram::report(const RunOptions& options, std::string_view line,
                                          bool is_error_stream) {
  std::optional<boost::json::value> json;
  line.remove_prefix(detail::text::byte_order_mark_length(line));
  if (line.starts_with('{')) json = detail::read_json(line);
  const boost::json::value event = json ? *std::move(json) : boost::json::value();
  const JsonValue members = detail::readable(event);
  const std::string type = detail::string_in(members, "type");
  const std::string message = detail::string_in(members, "@message");
  const std::string shown =
      detail::printable_output(message.empty() ? line : std::string_view(message));
  options.on_progress({line, is_error_stream, type, shown, event});
}

TFPP_INLINE void TerraformProgram::fail_stopped(const std::string& command,
                                                const RunOptions& options,
                                                detail::ProgramOutcome outcome) {
  TerraformFailure failure = TerraformFailure::killed;
  std::string what = detail::joined({" was killed by signal ", std::to_string(outcome.status)});
  if (outcome.end == detail::ProgramEnd::timed_out) {
    failure = TerraformFailure::timed_out;
    what = detail::joined(
        {" took longer than ", std::to_string(options.timeout->count()), " ms and was stopped"});
  } else if (outcome.end == detail::ProgramEnd::canceled) {
    failure = TerraformFailure::canceled;
    what = " was stopped on request";
  }
  if (outcome.is_forced) {
    what += detail::joined(
        {". It was killed ", std::to_string(options.grace.count()),
         " ms after the interrupt (RunOptions::grace), so it may have left a lock, or objects "
         "that no state records"});
  }
  throw TerraformError(failure, command + what, std::move(outcome.out), std::move(outcome.err));
}

TFPP_INLINE std::optional<TerraformProgram> find_terraform() {
  const char* wanted = std::getenv("TFPP_TERRAFORM");  // NOLINT(concurrency-mt-unsafe)
  if (wanted != nullptr && *wanted != '\0') {
    try {
      return TerraformProgram(std::filesystem::path(wanted));
    } catch (const TerraformError& error) {
      throw TerraformError(error.failure(),
                           detail::joined({"invalid TFPP_TERRAFORM: ", error.what()}));
    }
  }
  for (const char* name : {"terraform", "tofu"}) {
    if (const std::filesystem::path found = detail::find_on_path(name); !found.empty())
      return TerraformProgram(found);
  }
  return std::nullopt;
}

TFPP_INLINE TerraformProgram::TerraformProgram() {
  std::optional<TerraformProgram> found = find_terraform();
  if (!found) {
    throw TerraformError(
        TerraformFailure::not_found,
        "found neither terraform nor tofu on PATH; install one of them, or set TFPP_TERRAFORM");
  }
  *this = *std::move(found);
}

}  // namespace tfpp
