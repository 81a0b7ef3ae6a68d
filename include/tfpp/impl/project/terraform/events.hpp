// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/terraform/json_output.hpp>
#include <tfpp/impl/project/terraform/text_output.hpp>

#include <boost/json/value.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Reads the events that `init`, `plan`, `apply` and `test` print with `-json`, entry per line.
/// @see https://developer.hashicorp.com/terraform/internals/machine-readable-ui
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns an error that names the objects which a test could not destroy.
inline Diagnostic left_behind(const boost::json::value& event) {
  Diagnostic error{.summary = "Test left resources behind",
                   .detail = std::string(text_member(event, "@message"))};
  for_each_element(member(member(event, "test_cleanup"), "failed_resources"),
                   [&](const boost::json::value& object) {
                     (error.detail += "\n- ") += text_member(object, "instance");
                     if (const auto key = text_member(object, "deposed_key"); !key.empty())
                       error.detail += joined({" (deposed object ", key, ")"});
                   });
  return error;
}

/// Returns the errors and warnings that `event` reports.
inline Diagnostics diagnostics_of_event(const boost::json::value& event) {
  const std::string_view type = text_member(event, "type");
  Diagnostics found;
  if (type == "diagnostic") {
    found.add(diagnostic_from(member(event, "diagnostic")));
  } else if (type == "test_cleanup" && text_member(event, "@level") != "info") {
    found.add(left_behind(event));
  } else if ((type.empty() || type == "log") && text_member(event, "@level") == "error") {
    // OpenTofu's `init` reports some errors as plain text. A provider's log has the same form.
    const std::string_view source = text_member(event, "@module");
    if (!source.empty() && !source.ends_with(".ui")) return found;
    std::string_view message = text_member(event, "@message");
    message.remove_prefix(std::min(message.find_first_not_of(" \n"), message.size()));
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

  void take(const boost::json::value& event) {
    if (!event.is_object()) return;
    ++count;
    diagnostics.add(diagnostics_of_event(event));
  }
};

/// Counts the completed changes of an apply. Its summary, which only a successful apply prints,
/// replaces the counts.
inline void take_apply_event(ApplyResult& result, const boost::json::value& event) {
  if (text_member(event, "type") == "apply_complete") {
    const std::string_view action = text_member(member(event, "hook"), "action");
    if (action == "create" || action == "replace") ++result.added;
    if (action == "update") ++result.changed;
    if (action == "delete" || action == "replace") ++result.destroyed;
  }
  const boost::json::value& changes = member(event, "changes");
  if (text_member(event, "type") != "change_summary" || text_member(changes, "operation") == "plan")
    return;
  result.added = count_member(changes, "add");
  result.changed = count_member(changes, "change");
  result.destroyed = count_member(changes, "remove");
  result.imported = count_member(changes, "import");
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

  void take(const boost::json::value& event) {
    const std::string_view type = text_member(event, "type");
    if (type == "test_abstract") return take_abstract(member(event, "test_abstract"));
    if (type == "test_summary") return take_summary(member(event, "test_summary"));
    if (type == "test_file") {
      const boost::json::value& payload = member(event, "test_file");
      take_status(file(text_member(payload, "path")).status, payload);
    } else if (type == "test_run") {
      const boost::json::value& payload = member(event, "test_run");
      take_status(run(text_member(payload, "path"), text_member(payload, "run")).status, payload);
    } else if (Diagnostics found = diagnostics_of_event(event);
               !found.empty() && !text_member(event, "@testrun").empty()) {
      run(text_member(event, "@testfile"), text_member(event, "@testrun"))
          .diagnostics.add(std::move(found));
    }
    if (type == "test_cleanup" && text_member(event, "@level") != "info")
      file(text_member(event, "@testfile")).status = TestStatus::errored;
  }

 private:
  void take_abstract(const boost::json::value& payload) {
    for_each_member(payload, [&](std::string_view path, const boost::json::value& runs) {
      TestFileResult& entry = file(path);
      for_each_element(runs, [&](const boost::json::value& name) {
        if (const boost::json::string* text = name.if_string())
          entry.runs.push_back({{text->data(), text->size()}, {}, {}});
      });
    });
  }

  void take_summary(const boost::json::value& payload) {
    result_.passed = count_member(payload, "passed");
    result_.failed = count_member(payload, "failed");
    result_.errored = count_member(payload, "errored");
    result_.skipped = count_member(payload, "skipped");
  }

  static void take_status(TestStatus& status, const boost::json::value& payload) {
    if (const std::string_view word = text_member(payload, "status");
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

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
