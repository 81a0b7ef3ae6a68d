#include <tfpp/check.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  Document doc;
  doc.add(Resource("aws_s3_bucket", "logs").set("bucket", "acme-${terraform.workspace}"));
  std::cout << check(doc, {.lint = true});
}
