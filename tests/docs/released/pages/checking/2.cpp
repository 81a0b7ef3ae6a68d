#include <tfpp/check.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  Document doc;
  doc.add(Variable("region"));
  std::cout << check(doc, {.lint = true});
}
