// SPDX-License-Identifier: BSL-1.0
// Prints a value that needs `tfpp::functions`. It is computed before `main`, or after
// the plugins that the arguments name have been loaded, and unloaded in the same order.
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/evaluate.hpp>

#include <dlfcn.h>

#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

namespace {

std::string result() noexcept {
  constexpr std::string_view text = R"(regex("^.{8}", sha256(yamlencode(upper("é")))))";
  tfpp::EvaluationScope scope;
  const auto value = tfpp::evaluate(tfpp::parse_expression(text).tree(), text, scope).value;
  return value.is_known() ? value.as_string() : "unknown";
}

const std::string early = result();

}  // namespace

int main(int count, char** arguments) {
  std::vector<void*> plugins;
  for (int i = 1; i < count; ++i) plugins.push_back(dlopen(arguments[i], RTLD_NOW));
  for (void* const plugin : plugins) {
    if (plugin == nullptr || dlclose(plugin) != 0) return 1;
    static_cast<void>(result());
  }
  std::puts((count > 1 ? result() : early).c_str());
}
