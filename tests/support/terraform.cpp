// SPDX-License-Identifier: BSL-1.0
#include "terraform.hpp"

#include "preconditions.hpp"
#include "process.hpp"
#include "terraform/known_differences.hpp"
#include "without_settings.hpp"
#include <tfpp/api/tools/terraform/program.hpp>
#include <tfpp/impl/tools/terraform/json_output.hpp>
#include <tfpp/write_options.hpp>

#include <boost/json/value_to.hpp>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <ostream>
#include <sstream>
#include <stdexcept>
#include <string_view>

namespace tfpp_test {
namespace {

namespace json = boost::json;
using tfpp::CommandOutput;
using Words = std::vector<std::string>;

/// A configuration in its own directory, and the command that runs Terraform on it.
class Workspace {
 public:
  Workspace(tfpp::TerraformProgram program, const Files& files)
      : program_(std::move(program)), options_(without_settings()) {
    directory_.write(files);
  }

  [[nodiscard]] CommandOutput run(const Words& command) const {
    return program_.run(command, directory_.path(), options_);
  }

 private:
  tfpp::TerraformProgram program_;
  ScratchDirectory directory_;
  tfpp::RunOptions options_;
};

[[noreturn]] void give_up(std::string_view what, const CommandOutput& result) {
  throw std::runtime_error(std::string(what) + " ended with status " +
                           std::to_string(result.status) + "\n" + result.out + result.err);
}

json::value parse_output(std::string_view what, const CommandOutput& result) {
  auto value = tfpp::detail::read_json(result.out);
  if (!value) give_up(what, result);
  return *std::move(value);
}

std::string text_at(const json::object& object, std::string_view key) {
  const auto* value = object.if_contains(key);
  return value == nullptr ? "" : std::string(value->as_string());
}

Complaint diagnostic_from(const json::object& object) {
  Complaint result{.severity = text_at(object, "severity"),
                   .summary = text_at(object, "summary"),
                   .detail = text_at(object, "detail")};
  if (const auto* range = object.if_contains("range")) {
    const auto& start = range->at("start");
    result.filename = text_at(range->as_object(), "filename");
    result.line = start.at("line").to_number<unsigned>();
    result.column = start.at("column").to_number<unsigned>();
    result.offset = start.at("byte").to_number<std::size_t>();
  }
  return result;
}

Verdict validate_in(const Workspace& workspace) {
  const auto said = parse_output("terraform validate", workspace.run({"validate", "-json"}));
  Verdict verdict{.valid = said.at("valid").as_bool()};
  for (const auto& diagnostic : said.at("diagnostics").as_array()) {
    verdict.diagnostics.push_back(diagnostic_from(diagnostic.as_object()));
  }
  return verdict;
}

std::map<std::string, json::value> outputs_in(const Workspace& workspace) {
  const auto apply = workspace.run({"apply", "-auto-approve", "-input=false", "-no-color"});
  if (apply.status != 0) give_up("terraform apply", apply);
  const auto said = parse_output("terraform output", workspace.run({"output", "-json"}));
  std::map<std::string, json::value> result;
  for (const auto& [name, output] : said.as_object()) result.emplace(name, output.at("value"));
  return result;
}

/// Extracts the diagnostics from `terraform plan -json`, which prints one JSON object per line.
std::vector<Complaint> diagnostics_of_lines(const std::string& text) {
  std::vector<Complaint> result;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    const auto said = tfpp::detail::read_json(line);
    if (!said || !said->is_object()) continue;
    if (const auto* diagnostic = said->as_object().if_contains("diagnostic")) {
      result.push_back(diagnostic_from(diagnostic->as_object()));
    }
  }
  return result;
}

Verdict plan_in(const Workspace& workspace) {
  const auto run = workspace.run({"plan", "-json", "-input=false", "-lock=false"});
  return {.valid = run.status == 0, .diagnostics = diagnostics_of_lines(run.out)};
}

std::string replay_program() {
  const std::string chosen = environment_variable("TFPP_TERRAFORM_OFFLINE");
  return chosen.empty() ? TFPP_TESTS "/terraform/replay/terraform-offline" : chosen;
}

tfpp::TerraformProgram offline_terraform(const std::string& schemas) {
  const auto file = std::filesystem::path(environment_variable("TFPP_SCHEMAS")) / schemas;
  return tfpp::TerraformProgram(replay_program(), {"-schemas", file.string()});
}

/// Extracts the status of each run.
std::map<std::string, std::string> runs_of_lines(const std::string& text) {
  std::map<std::string, std::string> result;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    boost::system::error_code error;
    const auto said = json::parse(line, error);
    if (error || !said.is_object()) continue;
    const auto* run = said.as_object().if_contains("test_run");
    if (run == nullptr || text_at(run->as_object(), "status").empty()) continue;
    result[text_at(run->as_object(), "path") + ": " + text_at(run->as_object(), "run")] =
        text_at(run->as_object(), "status");
  }
  return result;
}

void print(std::ostream& out, const std::vector<Complaint>& diagnostics) {
  for (const auto& diagnostic : diagnostics) {
    out << "\n  " << diagnostic.severity << ": " << diagnostic.summary;
    if (!diagnostic.filename.empty()) {
      out << " at " << diagnostic.filename << ':' << diagnostic.line << ':' << diagnostic.column;
    }
    out << "\n    " << diagnostic.detail;
  }
}

bool is_terraform_required() {
  return environment_variable("TFPP_REQUIRE_TERRAFORM") == "1" ||
         !environment_variable("TFPP_TERRAFORM").empty();
}

}  // namespace

tfpp::RunOptions without_settings() {
  tfpp::RunOptions options;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view name(*entry, std::string_view(*entry).find('='));
    if (name.starts_with("TF_")) options.environment.push_back({std::string(name), {}});
  }
  options.environment.push_back({"TF_CLI_CONFIG_FILE", "/dev/null"});
  // Without credentials, the s3 backend would ask the cloud's metadata service for some.
  options.environment.push_back({"AWS_EC2_METADATA_DISABLED", "true"});
  // The runs are short and the tests use all cores. These settings save 40 % of the CPU time.
  options.environment.push_back({"GOGC", "400"});
  options.environment.push_back({"GOMAXPROCS", "1"});
  return options;
}

std::ostream& operator<<(std::ostream& out, const Verdict& verdict) {
  out << (verdict.valid ? "valid" : "invalid");
  print(out, verdict.diagnostics);
  return out;
}

std::ostream& operator<<(std::ostream& out, const TestReport& report) {
  out << (report.passed ? "passed" : "failed");
  for (const auto& [run, status] : report.runs) out << "\n  " << run << ": " << status;
  print(out, report.diagnostics);
  return out;
}

bool TerraformJudge::available() { return is_program(program()); }

std::string TerraformJudge::skip_message() {
  return "install Terraform, or run `./dev judges` and name a program in TFPP_TERRAFORM";
}

tfpp::grammar::Target TerraformJudge::target() {
  static const tfpp::grammar::Target found = [] {
    const auto said = tfpp::TerraformProgram(program()).version(without_settings());
    const std::size_t patch = said.version.find('.', said.version.find('.') + 1);
    return tfpp::target(said.product, std::string_view(said.version).substr(0, patch));
  }();
  return found;
}

bool TerraformJudge::differs_in(std::string_view name) {
  return std::ranges::any_of(known_behaviors, [&](const KnownBehavior& known) {
    return known.name == name && is_same_program(known.program, target());
  });
}

Verdict TerraformJudge::validate(const Files& files) {
  return validate_in(Workspace(tfpp::TerraformProgram(program()), files));
}

Verdict TerraformJudge::get_and_validate(const Files& files) {
  const Workspace workspace(tfpp::TerraformProgram(program()), files);
  static_cast<void>(workspace.run({"get", "-no-color"}));
  return validate_in(workspace);
}

Verdict TerraformJudge::init_and_validate(const Files& files) {
  const Workspace workspace(tfpp::TerraformProgram(program()), files);
  const auto init = workspace.run({"init", "-backend=false", "-input=false", "-no-color"});
  if (init.status == 0) return validate_in(workspace);
  return {.diagnostics = {{.severity = "error", .summary = "terraform init", .detail = init.err}}};
}

Verdict TerraformJudge::plan(const Files& files) {
  return plan_in(Workspace(tfpp::TerraformProgram(program()), files));
}

Verdict TerraformJudge::get_and_plan(const Files& files) {
  const Workspace workspace(tfpp::TerraformProgram(program()), files);
  static_cast<void>(workspace.run({"get", "-no-color"}));
  return plan_in(workspace);
}

TestReport TerraformJudge::test(const Files& files) {
  const Workspace workspace(tfpp::TerraformProgram(program()), files);
  const auto init = workspace.run({"init", "-backend=false", "-input=false", "-no-color"});
  if (init.status != 0) give_up("terraform init", init);
  const auto run = workspace.run({"test", "-json"});
  return {.passed = run.status == 0,
          .runs = runs_of_lines(run.out),
          .diagnostics = diagnostics_of_lines(run.out)};
}

std::map<std::string, json::value> TerraformJudge::outputs(const Files& files) {
  return outputs_in(Workspace(tfpp::TerraformProgram(program()), files));
}

std::map<std::string, json::value> TerraformJudge::init_and_outputs(const Files& files) {
  const Workspace workspace(tfpp::TerraformProgram(program()), files);
  const auto init = workspace.run({"init", "-input=false", "-no-color"});
  if (init.status != 0) give_up("terraform init", init);
  return outputs_in(workspace);
}

bool ReplayJudge::available() {
  return is_program(replay_program()) &&
         std::filesystem::is_directory(environment_variable("TFPP_SCHEMAS"));
}

std::string ReplayJudge::skip_message() {
  return "set TFPP_SCHEMAS to recorded provider schemas (docs/contributing/test-data.md)";
}

Verdict ReplayJudge::validate(const Files& files) const {
  return validate_in(Workspace(offline_terraform(schemas_), files));
}

ReplayJudge::Plan ReplayJudge::plan(const Files& files) const {
  const Workspace workspace(offline_terraform(schemas_), files);
  const auto run = workspace.run({"plan", "-json", "-input=false", "-out=plan"});
  Plan result{.verdict = {.valid = run.status == 0, .diagnostics = diagnostics_of_lines(run.out)}};
  if (result.verdict.valid) {
    result.planned = parse_output("terraform show", workspace.run({"show", "-json", "plan"}));
  } else if (result.verdict.diagnostics.empty()) {
    give_up("terraform plan", run);
  }
  return result;
}

boost::unit_test::precondition needs_terraform() {
  return run_if(TerraformJudge::available(), is_terraform_required(),
                TerraformJudge::skip_message());
}

boost::unit_test::precondition needs_providers() {
  if (!environment_variable("TFPP_PROVIDERS").empty()) return needs_terraform();
  return run_if(false, false,
                "run `./dev judges` and set TFPP_PROVIDERS to build/judges/providers");
}

boost::unit_test::precondition needs_recorded_schemas() {
  return run_if(ReplayJudge::available(), !environment_variable("TFPP_SCHEMAS").empty(),
                ReplayJudge::skip_message());
}

boost::unit_test::precondition needs_real_schemas() {
  return run_if(is_program(replay_program()) && !environment_variable("TFPP_REAL_SCHEMAS").empty(),
                false, "run `./dev judges` and set TFPP_REAL_SCHEMAS to build/judges/schemas.json");
}

}  // namespace tfpp_test
