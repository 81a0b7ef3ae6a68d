// SPDX-License-Identifier: BSL-1.0
// Only compiled, to count the functions that the README's second program needs.
#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>

int main() {
  using namespace tfpp;
  const auto doc = Document().add(Resource("aws_instance", "web").set("ami", "ami-1"));
  std::cout << diff(load_file("main.tf.json").value(), doc);
}
