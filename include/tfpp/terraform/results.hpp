// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/output.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/error.hpp>
#include <tfpp/expr/operators.hpp>
#include <tfpp/grammar/types.hpp>
#include <tfpp/grammar/version_text.hpp>
#include <tfpp/value.hpp>

#include <boost/json/value.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

/// The results of Terraform commands. All can be printed with `<<`. A `json` member holds
/// Terraform's original output.
///
/// `boost::json::value` rounds large numbers to the nearest `double`. The `exact` members keep all
/// digits and can be passed back as arguments or variables:
///
///     outputs.at("big").exact.text()    // 123456789012345678901234567890
///
/// @see https://developer.hashicorp.com/terraform/internals/json-format
namespace tfpp {
inline namespace v1 {

/// The result of `terraform version`.
struct TerraformVersion {
  grammar::Product product = grammar::Product::terraform;
  /// `1.11.4`
  std::string version{};
  /// `linux_amd64`
  std::string platform{};
  /// `terraform version -json`
  boost::json::value json{};
};

/// Prints, for example, `Terraform 1.11.4 on linux_amd64`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TerraformVersion& program) {
  return detail::write_text(
      stream, detail::joined({grammar::product_name(program.product), " ", program.version,
                              program.platform.empty() ? "" : " on ", program.platform}));
}

namespace detail {

/// Returns a summary line followed by the diagnostics.
inline std::string result_text(std::string_view line, const Diagnostics& diagnostics) {
  return joined({line, diagnostics.empty() ? "" : "\n", diagnostics.text()});
}

}  // namespace detail

/// The result of `terraform init`.
struct InitResult {
  bool ok = false;
  Diagnostics diagnostics{};

  explicit operator bool() const noexcept { return ok; }
};

/// Prints `init succeeded` or `init failed`, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const InitResult& result) {
  return detail::write_text(
      stream,
      detail::result_text(result.ok ? "init succeeded" : "init failed", result.diagnostics));
}

/// The result of `terraform validate`.
struct ValidateResult {
  bool valid = false;
  Diagnostics diagnostics{};
  /// `terraform validate -json`
  boost::json::value json{};

  explicit operator bool() const noexcept { return valid; }
};

/// Prints `valid` or `not valid`, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const ValidateResult& result) {
  return detail::write_text(
      stream, detail::result_text(result.valid ? "valid" : "not valid", result.diagnostics));
}

/// The planned action for a resource, data source or output.
enum class ChangeAction : std::uint8_t {
  no_op,
  create,
  read,
  update,
  destroy,
  /// Destroy and then create, or the reverse with `create_before_destroy`.
  replace,
  forget,  ///< Remove from the state without destroying.
  other    ///< An action that this version of tfpp does not know; see the JSON.
};

/// Prints the name of the action: `create`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, ChangeAction action) {
  constexpr std::string_view words[] = {"no-op",   "create",  "read",   "update",
                                        "destroy", "replace", "forget", "other"};
  return detail::write_text(stream, words[static_cast<std::size_t>(action)]);
}

/// A resource or data source in a plan.
struct ResourceChange {
  /// `module.network.aws_subnet.a[0]`
  std::string address{};
  /// The old address, if the resource is being moved.
  std::string previous_address{};
  std::string type{};
  std::string name{};
  ChangeAction action = ChangeAction::no_op;
  /// The attributes before and after the change, or null if the resource does not exist. `after`
  /// omits values that are unknown until apply.
  boost::json::value before{};
  boost::json::value after{};
  /// `before` and `after` with unrounded numbers.
  Value exact_before = nullptr;
  Value exact_after = nullptr;
  /// The corresponding element of `resource_changes`.
  boost::json::value json{};
};

/// Prints, for example, `aws_instance.web: create`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const ResourceChange& change) {
  detail::write_text(stream, change.address);
  if (!change.previous_address.empty())
    detail::write_text(stream, detail::joined({" (was ", change.previous_address, ")"}));
  return detail::write_text(stream, ": ") << change.action;
}

/// An output value in a plan.
struct OutputChange {
  std::string name{};
  ChangeAction action = ChangeAction::no_op;
  bool sensitive = false;
  boost::json::value before{};
  boost::json::value after{};
  /// `before` and `after` with unrounded numbers.
  Value exact_before = nullptr;
  Value exact_after = nullptr;
  /// Whether `after` is unknown until apply.
  bool after_unknown = false;
};

/// Prints, for example, `output.ip: update`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const OutputChange& change) {
  return detail::write_text(stream, detail::joined({"output.", change.name, ": "}))
         << change.action;
}

/// The result of `terraform plan`.
struct PlanResult {
  bool ok = false;
  /// Whether there is anything to apply.
  bool has_changes = false;
  /// All resources and data sources in the plan, including unchanged ones.
  std::vector<ResourceChange> changes{};
  std::vector<OutputChange> outputs{};
  Diagnostics diagnostics{};
  /// The output of `terraform show -json PLAN`. Null if planning failed.
  boost::json::value json{};

  explicit operator bool() const noexcept { return ok; }

  /// Returns the change for `address`, or null: `plan.find("aws_instance.web")`. Linear.
  [[nodiscard]] const ResourceChange* find(std::string_view address) const noexcept {
    for (const ResourceChange& change : changes) {
      if (change.address == address) return &change;
    }
    return nullptr;
  }
};

/// Prints one line per change, or `no changes`, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const PlanResult& result) {
  if (!result.ok)
    return detail::write_text(stream, detail::result_text("plan failed", result.diagnostics));
  if (!result.has_changes) detail::write_text(stream, "no changes\n");
  for (const ResourceChange& change : result.changes) {
    if (change.action != ChangeAction::no_op || !change.previous_address.empty())
      detail::write_text(stream << change, "\n");
  }
  for (const OutputChange& change : result.outputs) {
    if (change.action != ChangeAction::no_op) detail::write_text(stream << change, "\n");
  }
  return stream << result.diagnostics;
}

/// The result of `terraform apply` or `terraform destroy`.
struct ApplyResult {
  bool ok = false;
  std::size_t added = 0;
  std::size_t changed = 0;
  std::size_t destroyed = 0;
  std::size_t imported = 0;
  Diagnostics diagnostics{};

  explicit operator bool() const noexcept { return ok; }
};

/// Prints, for example, `1 added, 0 changed, 2 destroyed`, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const ApplyResult& result) {
  const std::string counts = detail::joined(
      {std::to_string(result.added), " added, ", std::to_string(result.changed), " changed, ",
       std::to_string(result.destroyed), " destroyed", result.ok ? "" : ", then failed"});
  return detail::write_text(stream, detail::result_text(counts, result.diagnostics));
}

/// An output value in the state.
struct OutputValue {
  boost::json::value value{};
  /// The type in Terraform's JSON notation: `"string"`, `["list", "string"]`.
  boost::json::value type{};
  bool sensitive = false;
  /// `value` with unrounded numbers.
  Value exact = nullptr;
};

/// Prints the value in native syntax, or `(sensitive)`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const OutputValue& output) {
  return detail::write_text(stream, output.sensitive ? "(sensitive)" : to_native(output.exact));
}

using OutputValues = std::map<std::string, OutputValue, std::less<>>;

/// A resource or data source in the state.
struct StateResource {
  std::string address{};
  /// True for a data source, false for a managed resource.
  bool is_data = false;
  std::string type{};
  std::string name{};
  /// The resource's attributes.
  boost::json::value values{};
  /// `values` with unrounded numbers.
  Value exact = nullptr;
};

/// Prints the address.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const StateResource& resource) {
  return detail::write_text(stream, resource.address);
}

/// The result of `terraform show`: the current state.
struct State {
  /// All resources, including those in child modules.
  std::vector<StateResource> resources{};
  OutputValues outputs{};
  /// `terraform show -json`
  boost::json::value json{};

  /// Returns the resource at `address`, or null: `state.find("aws_instance.web")`. Linear.
  [[nodiscard]] const StateResource* find(std::string_view address) const noexcept {
    for (const StateResource& resource : resources) {
      if (resource.address == address) return &resource;
    }
    return nullptr;
  }
};

/// Prints the resource addresses and then the outputs, one per line.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const State& state) {
  for (const StateResource& resource : state.resources)
    detail::write_text(stream << resource, "\n");
  for (const auto& [name, output] : state.outputs) {
    detail::write_text(stream, detail::joined({"output.", name, ": "}));
    detail::write_text(stream << output, "\n");
  }
  return stream;
}

enum class TestStatus : std::uint8_t { pending, skipped, passed, failed, errored };

/// Prints the name of the status: `passed`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, TestStatus status) {
  constexpr std::string_view words[] = {"pending", "skipped", "passed", "failed", "errored"};
  return detail::write_text(stream, words[static_cast<std::size_t>(status)]);
}

/// The result of one `run` block.
struct TestRunResult {
  std::string name{};
  TestStatus status = TestStatus::pending;
  Diagnostics diagnostics{};
};

/// Prints, for example, `setup: failed`, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TestRunResult& run) {
  detail::write_text(stream, run.name);
  detail::write_text(detail::write_text(stream, ": ") << run.status,
                     run.diagnostics.empty() ? "" : "\n");
  return stream << run.diagnostics;
}

/// The result of one test file.
struct TestFileResult {
  std::string path{};
  TestStatus status = TestStatus::pending;
  std::vector<TestRunResult> runs{};
};

/// Prints, for example, `main.tftest.json: passed`, followed by one line per run.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TestFileResult& file) {
  detail::write_text(stream, file.path);
  detail::write_text(stream, ": ") << file.status;
  for (const TestRunResult& run : file.runs) detail::write_text(stream, "\n  ") << run;
  return stream;
}

/// The result of `terraform test`.
struct TestResult {
  bool ok = false;
  std::size_t passed = 0;
  std::size_t failed = 0;
  std::size_t errored = 0;
  std::size_t skipped = 0;
  std::vector<TestFileResult> files{};
  /// All diagnostics, including those of individual runs.
  Diagnostics diagnostics{};

  explicit operator bool() const noexcept { return ok; }
};

/// Prints, for example, `2 passed, 1 failed, 0 errored, 0 skipped`, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TestResult& result) {
  const std::string counts = detail::joined(
      {std::to_string(result.passed), " passed, ", std::to_string(result.failed), " failed, ",
       std::to_string(result.errored), " errored, ", std::to_string(result.skipped), " skipped"});
  return detail::write_text(stream, detail::result_text(counts, result.diagnostics));
}

/// The result of `terraform fmt`.
struct FormatResult {
  bool ok = false;
  /// The files that were, or would be, changed.
  std::vector<std::string> files{};
  /// Errors for files that could not be parsed.
  Diagnostics diagnostics{};

  explicit operator bool() const noexcept { return ok; }
};

/// Prints one file name per line, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const FormatResult& result) {
  for (const std::string& file : result.files)
    detail::write_text(detail::write_text(stream, file), "\n");
  return stream << result.diagnostics;
}

}  // namespace v1
}  // namespace tfpp
