// SPDX-License-Identifier: BSL-1.0
// Only compiled, to be timed beside verify.boost.cpp.
#include <tfpp/tfpp.hpp>
#include <tfpp/verify.hpp>
using namespace tfpp;

int main() {
  Document doc;
  doc.add(Resource("aws_instance", "web").comment("Serves the shop.").set("ami", "ami-1"));
  doc.save("main.tf.json");
  return verify(doc) ? 0 : 1;
}
