#include <tfpp/check.hpp>
#include <tfpp/minimum_version.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  Document doc;
  doc.add(Removed("aws_instance.old").destroy(false));
  std::cout << "needs Terraform " << minimum_version(doc) << '\n';
  const Diagnostics found = check(doc, {.target = target(terraform, "1.5")});
  std::cerr << found;
  if (found.has_errors()) return 1;
}
