// SPDX-License-Identifier: BSL-1.0
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>

namespace unit_tests_program {

using namespace tfpp;
using namespace tfpp::testing;

int run() {
  const auto loaded = load(R"({ "resource": { "aws_instance": {
    "db":  { "ami": "ami-1", "tags": { "Name": "db" } },
    "web": { "ami": "ami-1", "tags": { "Name": "web-${var.env}" },
             "ebs_block_device": { "volume_size": 8 } }
  } } })");
  const auto print = [](const Verdict& verdict) { std::cout << static_cast<bool>(verdict) << '\n'; };
  print(has_resource(loaded, "aws_instance", with("tags.Name", regex("^web")), with("ebs_block_device[0].volume_size", 10)));
  print(all(loaded, resources("aws_*"), with("ami", "ami-1"), without("user_data")));
  print(has_resource(loaded, "aws_instnace.db"));
  print(none(loaded, resources("aws_internet_gateway")));
  print(checks_clean(load(R"({ "output": { "o": { "value": "${var.n}" } } })")));
  return 0;
}

}  // namespace unit_tests_program
