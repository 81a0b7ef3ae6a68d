#include <tfpp/check.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  Document doc;
  doc.add(Variable("image").type(types::string));
  doc.add(Resource("aws_instance", "web").set("ami", var("imagee")));
  std::cout << check(doc);
}
