// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/setting_place.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_notes.hpp>
#include <tfpp/impl/document/model/settings_note.hpp>

#include <cstddef>
#include <exception>
#include <stdexcept>
#include <utility>

namespace tfpp {
namespace detail {

/// An error that names an entry of the settings, so that an outer `build_from` passes it on.
class TFPP_VISIBLE SettingError : public Error {
 public:
  using Error::Error;
};

/// Makes a noter the current one of this thread, for as long as it lives.
class CurrentNoter {
 public:
  explicit CurrentNoter(const SettingsNoter& noter) noexcept
      : outer_(std::exchange(settings_noter, &noter)) {}
  CurrentNoter(const CurrentNoter&) = delete;
  CurrentNoter& operator=(const CurrentNoter&) = delete;
  ~CurrentNoter() { settings_noter = outer_; }

 private:
  const SettingsNoter* outer_;
};

TFPP_INLINE void build_from_place(const SettingPlace& place, FunctionRef<void()> add) {
  if (place.lines.empty()) fail({"the place has no line; get one from LoadedValue::at"});
  std::vector<std::string> lines;
  lines.reserve(place.lines.size());
  for (const SourceRange& line : place.lines)
    lines.push_back(joined({line.file, ":", std::to_string(line.start.line)}));
  const auto with_place = [&](const BodyStore& block) {
    return with_more_notes(block, settings_note, lines);
  };
  const auto rethrow = [&](const std::exception& error, Diagnostics problems = {}) {
    if (problems.empty())
      problems.add(to_diagnostic({rules::invalid_setting, printable_error(error.what())}));
    Diagnostics placed;
    for (Diagnostic problem : problems) {
      problem.path =
          joined({place.path, place.path.empty() || problem.path.empty() ? "" : ".", problem.path});
      problem.built_from = place.lines;
      placed.add(std::move(problem));
    }
    std::string start = joined({lines[0], ": ", place.path});
    for (std::size_t i = 1; i < lines.size(); ++i) start += joined({" (also ", lines[i], ")"});
    std::throw_with_nested(SettingError(
        joined({start, start.ends_with(' ') ? "" : ": ", error.what()}), Opaque::of(placed)));
  };
  const SettingsNoter noter(with_place);
  const CurrentNoter current(noter);
  try {
    add();
  } catch (const SettingError&) {
    throw;
  } catch (const Error& error) {
    rethrow(error, error.diagnostics());
  } catch (const std::runtime_error& error) {
    rethrow(error);
  } catch (const std::logic_error& error) {
    rethrow(error);
  }
}

}  // namespace detail

TFPP_INLINE Diagnostic SettingPlace::error(std::string_view summary, std::string_view rule) const {
  Diagnostic found{.rule = std::string(rule), .summary = std::string(summary), .address = path};
  if (!lines.empty()) found.range = lines[0];
  if (lines.size() > 1) {
    found.related = lines[1];
    found.related_note = "this file has the entry too";
  }
  return found;
}

}  // namespace tfpp
