// SPDX-License-Identifier: BSL-1.0
#include "templates.hpp"

#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/lines.hpp>

#include <algorithm>
#include <cstddef>
#include <stdexcept>
#include <vector>

namespace tfpp_command {

/// Returns the text of a template, or nothing. CMakeLists.txt generates this function.
std::string_view embedded_template(std::string_view name);

namespace {

[[noreturn]] void reject_template(std::string_view file, std::string_view problem) {
  throw std::logic_error(tfpp::detail::joined({"the template ", file, " of init has ", problem}));
}

template <class Values>
const auto& value_in_template(const Values& values, std::string_view name, std::string_view file) {
  const auto found = values.find(name);
  if (found == values.end())
    reject_template(file, tfpp::detail::joined({"the unknown name ", name}));
  return found->second;
}

}  // namespace

std::string filled_template(std::string_view name, const TemplateValues& values) {
  const std::string_view text = embedded_template(name);
  if (text.empty()) reject_template(name, "no text");
  std::string out;
  std::vector<bool> open;
  for (std::string_view line : tfpp::detail::text::lines_of(text)) {
    if (line.starts_with("@if ")) {
      const bool is_negated = line.starts_with("@if not ");
      const std::size_t start = line.rfind(' ') + 1;
      open.push_back(value_in_template(values.conditions,
                                       line.substr(start, line.rfind('@') - start),
                                       name) != is_negated);
      continue;
    }
    if (line == "@end@\n" && !open.empty()) {
      open.pop_back();
      continue;
    }
    std::string filled;
    for (std::size_t at = 0; (at = line.find('@')) != std::string_view::npos;) {
      const std::size_t end = line.find('@', at + 1);
      filled.append(line.substr(0, at))
          .append(value_in_template(values.parts, line.substr(at + 1, end - at - 1), name));
      line.remove_prefix(end + 1);
    }
    if (std::ranges::count(open, false) == 0) out.append(filled).append(line);
  }
  if (!open.empty()) reject_template(name, "an @if@ without an @end@");
  return out;
}

}  // namespace tfpp_command
