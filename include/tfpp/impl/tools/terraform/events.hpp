// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/terraform/json_output.hpp>
#include <tfpp/impl/tools/terraform/text_output.hpp>

#include <boost/json/value.hpp>

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Reads the events that `init`, `plan`, `apply` and `test` print with `-json`, entry per line.
/// @see https://developer.hashicorp.com/terraform/internals/machine-readable-ui
namespace tfpp::detail {

/// Returns an error that names the objects which a test could not destroy.
inline Diagnostic left_behind(const ValueReader& event) {
  Diagnostic error{.summary = "Test left resources behind", .detail = string_in(event, "@message")};
  for (const ValueReader object : event["test_cleanup"]["failed_resources"]) {
    (error.detail += "\n- ") += string_in(object, "instance");
    if (const std::string key = string_in(object, "deposed_key"); !key.empty())
      error.detail += joined({" (deposed object ", key, ")"});
  }
  return error;
}

/// Returns the errors and warnings that `event` reports.
inline Diagnostics diagnostics_of_event(const ValueReader& event) {
  const std::string type = string_in(event, "type");
  Diagnostics found;
  if (type == "diagnostic") {
    found.add(diagnostic_from(event["diagnostic"]));
  } else if (type == "test_cleanup" && string_in(event, "@level") != "info") {
    found.add(left_behind(event));
  } else if ((type.empty() || type == "log") && string_in(event, "@level") == "error") {
    // OpenTofu's `init` reports some errors as plain text. A provider's log has the same form.
    const std::string source = string_in(event, "@module");
    if (!source.empty() && !source.ends_with(".ui")) return found;
    std::string message = string_in(event, "@message");
    message.erase(0, message.find_first_not_of(" \n"));
    if (message.empty()) return found;
    found = TerraformText::diagnostics(message);
    if (!found.has_errors()) found = TerraformText::diagnostics(joined({"Error: ", message}));
  }
  return found;
}

/// Counts a command's events and collects their diagnostics.
struct EventLog {
  /// The number of lines that were JSON objects.
  std::size_t count = 0;
  Diagnostics diagnostics{};
  /// Also receives each event, unless it is null.
  std::function<void(const ValueReader&)> on_event{};

  void take(const boost::json::value& line) {
    if (!line.is_object()) return;
    ++count;
    const JsonValue event = readable(line);
    diagnostics.add(diagnostics_of_event(event));
    if (on_event) on_event(event);
  }
};

/// Counts the completed changes of an apply. Its summary, which only a successful apply prints,
/// replaces the counts.
inline void take_apply_event(ApplyResult& result, const ValueReader& event) {
  if (string_in(event, "type") == "apply_complete") {
    const std::string action = string_in(event["hook"], "action");
    if (action == "create" || action == "replace") ++result.added;
    if (action == "update") ++result.changed;
    if (action == "delete" || action == "replace") ++result.destroyed;
  }
  const ValueReader changes = event["changes"];
  if (string_in(event, "type") != "change_summary" || string_in(changes, "operation") == "plan")
    return;
  result.added = count_in(changes, "add");
  result.changed = count_in(changes, "change");
  result.destroyed = count_in(changes, "remove");
  result.imported = count_in(changes, "import");
}

inline TestStatus test_status_from(std::string_view text) noexcept {
  if (text == "pass") return TestStatus::passed;
  if (text == "fail") return TestStatus::failed;
  if (text == "error") return TestStatus::errored;
  return text == "skip" ? TestStatus::skipped : TestStatus::pending;
}

/// Assembles a `TestResult` from the events of `terraform test -json`.
class TestEvents {
 public:
  explicit TestEvents(TestResult& result) : result_(result) {}

  void take(const ValueReader& event) {
    const std::string type = string_in(event, "type");
    if (type == "test_abstract") return take_abstract(event["test_abstract"]);
    if (type == "test_summary") return take_summary(event["test_summary"]);
    if (type == "test_file") {
      const ValueReader payload = event["test_file"];
      take_status(file(string_in(payload, "path")).status, payload);
    } else if (type == "test_run") {
      const ValueReader payload = event["test_run"];
      take_status(run(string_in(payload, "path"), string_in(payload, "run")).status, payload);
    } else if (Diagnostics found = diagnostics_of_event(event);
               !found.empty() && !string_in(event, "@testrun").empty()) {
      run(string_in(event, "@testfile"), string_in(event, "@testrun"))
          .diagnostics.add(std::move(found));
    }
    if (type == "test_cleanup" && string_in(event, "@level") != "info")
      file(string_in(event, "@testfile")).status = TestStatus::errored;
  }

 private:
  void take_abstract(const ValueReader& payload) {
    for (const ObjectMember& runs : payload.members()) {
      TestFileResult& entry = file(runs.name);
      for (const ValueReader name : runs.value)
        if (name.is_string()) entry.runs.push_back({name.as_string(), {}, {}});
    }
  }

  void take_summary(const ValueReader& payload) {
    result_.passed = count_in(payload, "passed");
    result_.failed = count_in(payload, "failed");
    result_.errored = count_in(payload, "errored");
    result_.skipped = count_in(payload, "skipped");
  }

  static void take_status(TestStatus& status, const ValueReader& payload) {
    if (const std::string word = string_in(payload, "status");
        !word.empty() && status != TestStatus::errored)
      status = test_status_from(word);
  }

  // Events for the same file are consecutive, so try the previous hit first.
  TestFileResult& file(std::string_view path) {
    if (file_ < result_.files.size() && result_.files[file_].path == path)
      return result_.files[file_];
    for (file_ = 0; file_ < result_.files.size(); ++file_) {
      if (result_.files[file_].path == path) return result_.files[file_];
    }
    result_.files.push_back({std::string(path), {}, {}});
    return result_.files.back();
  }

  TestRunResult& run(std::string_view path, std::string_view name) {
    std::vector<TestRunResult>& runs = file(path).runs;
    // Runs are reported in order, so resume from the previous hit.
    for (; run_ < runs.size(); ++run_) {
      if (runs[run_].name == name) return runs[run_];
    }
    for (run_ = 0; run_ < runs.size(); ++run_) {
      if (runs[run_].name == name) return runs[run_];
    }
    runs.push_back({std::string(name), {}, {}});
    return runs.back();
  }

  TestResult& result_;
  std::size_t file_ = 0;
  std::size_t run_ = 0;
};

}  // namespace tfpp::detail
