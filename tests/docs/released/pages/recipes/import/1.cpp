#include <tfpp/tfpp.hpp>
using namespace tfpp;

int main() {
  Document doc;
  doc.add(Terraform().required_provider("random", {.source = "hashicorp/random"}));
  doc.add(Import("random_integer.port").id("8080,1024,9999"));
  doc.save("imports.tf.json");
}
