// SPDX-License-Identifier: BSL-1.0
// Prints a value that needs `tfpp::functions`. It is computed before `main`, or after
// the plugin that the argument names has been loaded and unloaded.
#include <tfpp/evaluate.hpp>
#include <tfpp/expr/native.hpp>

#include <dlfcn.h>

#include <cstdio>
#include <string>
#include <string_view>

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
  if (count > 1) {
    void* const plugin = dlopen(arguments[1], RTLD_NOW);
    if (plugin == nullptr || dlclose(plugin) != 0) return 1;
  }
  std::puts((count > 1 ? result() : early).c_str());
}
