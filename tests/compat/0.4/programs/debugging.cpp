// SPDX-License-Identifier: BSL-1.0
#include <tfpp/debug.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>

namespace debugging_program {

using namespace tfpp;

int run() {
  const Expr sum = var("size") + 1;
  std::cout << tfpp_debug_text("Expr", &sum) << '\n';
  return 0;
}

}  // namespace debugging_program
