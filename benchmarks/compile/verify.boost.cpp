// SPDX-License-Identifier: BSL-1.0
// The job of verify.cpp, with Boost.JSON.
#include <boost/json.hpp>

#include <fstream>
namespace json = boost::json;

int main() {
  json::object doc;
  doc["resource"] = {{"aws_instance", {{"web", {{"//", "Serves the shop."}, {"ami", "ami-1"}}}}}};
  std::ofstream("main.tf.json") << doc;
  return json::parse(json::serialize(doc)) == doc ? 0 : 1;
}
