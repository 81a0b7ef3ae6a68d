#include <tfpp/check.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  Document doc;
  doc.add(Variable("image").type(types::string));
  doc.add(Resource("aws_instance", "web").set("ami", var("imagee")));
  const Diagnostics found = check(doc);
  std::cerr << found;
  if (found.has_errors()) return 1;
  doc.save("main.tf.json");
}
