// SPDX-License-Identifier: BSL-1.0
#include <tfpp/name.hpp>
#include <tfpp/tfpp.hpp>

namespace deprecated_names_program {

using namespace tfpp;

// These names of 0.1 work without TFPP_API_0_1.
int run() {
  // NOLINTNEXTLINE(clang-diagnostic-deprecated-declarations)
  save(Document().add(Output("id").value(module_call("network").attr("id"))), "main.tf.json");
  return 0;
}

}  // namespace deprecated_names_program
