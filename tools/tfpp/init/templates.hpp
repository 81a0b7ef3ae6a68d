// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

/// Fills in the files of init/templates/, which the build embeds.
///
/// `@name@` stands for a part. The lines between `@if name@` or `@if not name@` and `@end@` are
/// kept only if the condition holds. Those three stand on lines of their own, and may be nested.
namespace tfpp_command {

/// What the templates depend on. A name that is not listed here is an error.
struct TemplateValues {
  std::map<std::string, std::string, std::less<>> parts{};
  std::map<std::string, bool, std::less<>> conditions{};
};

/// Returns the template `name`, such as `roots/main.cpp`, with the `values` filled in.
/// @throws std::logic_error if the template has an unknown name, even in lines that are left out.
[[nodiscard]] std::string filled_template(std::string_view name, const TemplateValues& values);

}  // namespace tfpp_command
