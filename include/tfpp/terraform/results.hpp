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

/// What Terraform answers; `<<` prints each in words. Each result holds the JSON that its members
/// were taken from, too.
///
/// Numbers in `boost::json::value` are the nearest `double` where no integer holds them. Members
/// named `exact` have the same values with all digits, as text in the form that every argument and
/// `variables` take: `outputs.at("big").exact.text()` is `123456789012345678901234567890`.
namespace tfpp {
inline namespace v1 {

/// What program it is.
struct TerraformVersion {
  grammar::Product product = grammar::Product::terraform;
  /// `1.11.4`
  std::string version{};
  /// `linux_amd64`
  std::string platform{};
  /// `terraform version -json`
  boost::json::value json{};
};

/// `Terraform 1.11.4 on linux_amd64`
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TerraformVersion& program) {
  return detail::write_text(
      stream, detail::joined({grammar::product_name(program.product), " ", program.version,
                              program.platform.empty() ? "" : " on ", program.platform}));
}

namespace detail {

/// How a command ended, in a line, and what it reported.
inline std::string result_text(std::string_view line, const Diagnostics& diagnostics) {
  return joined({line, diagnostics.empty() ? "" : "\n", diagnostics.text()});
}

}  // namespace detail

/// Of `init`.
struct InitResult {
  bool ok = false;
  Diagnostics diagnostics{};

  explicit operator bool() const noexcept { return ok; }
};

/// `init succeeds`, or `init fails`; then its diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const InitResult& result) {
  return detail::write_text(
      stream, detail::result_text(result.ok ? "init succeeds" : "init fails", result.diagnostics));
}

/// Of `validate`.
struct ValidateResult {
  bool valid = false;
  Diagnostics diagnostics{};
  /// `terraform validate -json`
  boost::json::value json{};

  explicit operator bool() const noexcept { return valid; }
};

/// `valid`, or `not valid`; then its diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const ValidateResult& result) {
  return detail::write_text(
      stream, detail::result_text(result.valid ? "valid" : "not valid", result.diagnostics));
}

/// What happens to a resource, data source or output.
enum class ChangeAction : std::uint8_t {
  no_op,
  create,
  read,
  update,
  destroy,
  /// `destroy` and `create`, in this order or, with `create_before_destroy`, the other.
  replace,
  forget,  ///< It leaves the state and stays where it is.
  other    ///< Something that this release does not know; see the JSON.
};

/// `create`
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
  /// Where it was before, if it moves.
  std::string previous_address{};
  std::string type{};
  std::string name{};
  ChangeAction action = ChangeAction::no_op;
  /// Its arguments and attributes; null where it is not there. What is not known before `apply` is
  /// missing from `after`.
  boost::json::value before{};
  boost::json::value after{};
  /// The same with all digits of numbers.
  Value exact_before = nullptr;
  Value exact_after = nullptr;
  /// Its member of `resource_changes`.
  boost::json::value json{};
};

/// `aws_instance.web: create`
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
  /// The same with all digits of numbers.
  Value exact_before = nullptr;
  Value exact_after = nullptr;
  /// Whether `after` is not known yet.
  bool after_unknown = false;
};

/// `output.ip: update`
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const OutputChange& change) {
  return detail::write_text(stream, detail::joined({"output.", change.name, ": "}))
         << change.action;
}

/// Of `plan`.
struct PlanResult {
  bool ok = false;
  /// Whether there is anything to apply.
  bool has_changes = false;
  /// All resources and data sources that the plan names, with or without a change.
  std::vector<ResourceChange> changes{};
  std::vector<OutputChange> outputs{};
  Diagnostics diagnostics{};
  /// `terraform show -json` of the plan; null unless `ok`
  boost::json::value json{};

  explicit operator bool() const noexcept { return ok; }

  /// The change of the resource or data source with this address, or null. Linear.
  [[nodiscard]] const ResourceChange* find(std::string_view address) const noexcept {
    for (const ResourceChange& change : changes) {
      if (change.address == address) return &change;
    }
    return nullptr;
  }
};

/// What changes, a line each, or `no changes`; then its diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const PlanResult& result) {
  if (!result.ok)
    return detail::write_text(stream, detail::result_text("plan fails", result.diagnostics));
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

/// Of `apply` and `destroy`.
struct ApplyResult {
  bool ok = false;
  std::size_t added = 0;
  std::size_t changed = 0;
  std::size_t destroyed = 0;
  std::size_t imported = 0;
  Diagnostics diagnostics{};

  explicit operator bool() const noexcept { return ok; }
};

/// `1 added, 0 changed, 2 destroyed`; then its diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const ApplyResult& result) {
  const std::string counts = detail::joined(
      {std::to_string(result.added), " added, ", std::to_string(result.changed), " changed, ",
       std::to_string(result.destroyed), " destroyed", result.ok ? "" : ", then it fails"});
  return detail::write_text(stream, detail::result_text(counts, result.diagnostics));
}

struct OutputValue {
  boost::json::value value{};
  /// The type as Terraform writes types in JSON: `"string"`, `["list", "string"]`.
  boost::json::value type{};
  bool sensitive = false;
  /// The value with all digits of numbers.
  Value exact = nullptr;
};

/// The value in native syntax; `(sensitive)` for one that is.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const OutputValue& output) {
  return detail::write_text(stream, output.sensitive ? "(sensitive)" : to_native(output.exact));
}

using OutputValues = std::map<std::string, OutputValue, std::less<>>;

/// A resource or data source that is there.
struct StateResource {
  std::string address{};
  /// Whether it is a data source.
  bool is_data = false;
  std::string type{};
  std::string name{};
  /// Its arguments and attributes.
  boost::json::value values{};
  /// The same with all digits of numbers.
  Value exact = nullptr;
};

/// Its address.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const StateResource& resource) {
  return detail::write_text(stream, resource.address);
}

/// What is there, as `show` tells.
struct State {
  /// Those of modules too.
  std::vector<StateResource> resources{};
  OutputValues outputs{};
  /// `terraform show -json`
  boost::json::value json{};

  /// The resource or data source with this address, or null. Linear.
  [[nodiscard]] const StateResource* find(std::string_view address) const noexcept {
    for (const StateResource& resource : resources) {
      if (resource.address == address) return &resource;
    }
    return nullptr;
  }
};

/// The addresses of the resources, then the outputs, a line each.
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

/// `passed`
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, TestStatus status) {
  constexpr std::string_view words[] = {"pending", "skipped", "passed", "failed", "errored"};
  return detail::write_text(stream, words[static_cast<std::size_t>(status)]);
}

/// A `run` block, or a test file as a whole.
struct TestRunResult {
  std::string name{};
  TestStatus status = TestStatus::pending;
  Diagnostics diagnostics{};
};

/// `name_of_the_run: failed`; then its diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TestRunResult& run) {
  detail::write_text(stream, run.name);
  detail::write_text(detail::write_text(stream, ": ") << run.status,
                     run.diagnostics.empty() ? "" : "\n");
  return stream << run.diagnostics;
}

struct TestFileResult {
  std::string path{};
  TestStatus status = TestStatus::pending;
  std::vector<TestRunResult> runs{};
};

/// `main.tftest.json: passed`; then its runs, a line each.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TestFileResult& file) {
  detail::write_text(stream, file.path);
  detail::write_text(stream, ": ") << file.status;
  for (const TestRunResult& run : file.runs) detail::write_text(stream, "\n  ") << run;
  return stream;
}

/// Of `test`.
struct TestResult {
  bool ok = false;
  std::size_t passed = 0;
  std::size_t failed = 0;
  std::size_t errored = 0;
  std::size_t skipped = 0;
  std::vector<TestFileResult> files{};
  /// All of them, those of the runs too.
  Diagnostics diagnostics{};

  explicit operator bool() const noexcept { return ok; }
};

/// `2 passed, 1 failed, 0 errored, 0 skipped`; then its diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TestResult& result) {
  const std::string counts = detail::joined(
      {std::to_string(result.passed), " passed, ", std::to_string(result.failed), " failed, ",
       std::to_string(result.errored), " errored, ", std::to_string(result.skipped), " skipped"});
  return detail::write_text(stream, detail::result_text(counts, result.diagnostics));
}

/// Of `fmt`.
struct FormatResult {
  bool ok = false;
  /// The files that were, or would be, changed.
  std::vector<std::string> files{};
  /// Why a file could not be read.
  Diagnostics diagnostics{};

  explicit operator bool() const noexcept { return ok; }
};

/// The files, a line each; then its diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const FormatResult& result) {
  for (const std::string& file : result.files)
    detail::write_text(detail::write_text(stream, file), "\n");
  return stream << result.diagnostics;
}

}  // namespace v1
}  // namespace tfpp
