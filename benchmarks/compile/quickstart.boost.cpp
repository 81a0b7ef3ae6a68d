// SPDX-License-Identifier: BSL-1.0
// The job of quickstart.cpp, with Boost.JSON.
#include <boost/json.hpp>

#include <fstream>
namespace json = boost::json;

int main() {
  json::object doc;
  doc["variable"] = {{"env", {{"type", "string"}, {"default", "dev"}}}};
  const json::object web{{"//", "Runs the scheduled backup tasks."},
                         {"ami", "ami-abc123"},
                         {"instance_type", R"(${var.env == "prod" ? "m5.large" : "t3.micro"})"},
                         {"tags", {{"Name", "web-${var.env}"}, {"Note", "a literal $${dollar}"}}},
                         {"lifecycle", {{"ignore_changes", json::array{"ami"}}}}};
  doc["resource"] = {{"aws_instance", {{"web", web}}}};
  doc["output"] = {{"ip",
                    {{"value", "${aws_instance.web.public_ip}"},
                     {"depends_on", json::array{"aws_instance.web"}}}}};
  std::ofstream("main.tf.json") << doc;
}
