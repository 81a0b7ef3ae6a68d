// SPDX-License-Identifier: BSL-1.0
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>

namespace long_lines_program {

using namespace tfpp;

int run() {
  Document doc;
  doc.add(Locals({{"names", fn::concat(var("public_names"),
                                       List{"first-private-name", "second-private-name"})}}));
  std::cout << to_hcl(doc, {.line_width = 40}) << to_hcl(doc);
  return 0;
}

}  // namespace long_lines_program
