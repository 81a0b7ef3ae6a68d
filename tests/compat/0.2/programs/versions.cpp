// SPDX-License-Identifier: BSL-1.0
#include <tfpp/check.hpp>
#include <tfpp/minimum_version.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>

namespace versions_program {

using namespace tfpp;

int run() {
  Document doc;
  doc.add(Removed("aws_instance.old").destroy(false));
  std::cout << "needs Terraform " << minimum_version(doc) << '\n';
  for (const Diagnostic& found : check(doc, {.target = target(terraform, "1.5")})) std::cout << found.rule << ' ' << found.address << '\n';
  return 0;
}

}  // namespace versions_program
