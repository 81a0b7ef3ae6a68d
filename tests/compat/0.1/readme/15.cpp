#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  const auto loaded = load(R"({ "resource": { "aws_instance": {
    "db":  { "ami": "ami-1", "tags": { "Name": "db" } },
    "web": { "ami": "ami-1", "tags": { "Name": "web-${var.env}" },
             "ebs_block_device": { "volume_size": 8 } }
  } } })");
  std::cout << has_resource(loaded, "aws_instance", with("tags.Name", regex("^web")),
                            with("ebs_block_device[0].volume_size", 10)) << '\n'
            << all(loaded, resources("aws_*"), with("ami", "ami-1"), without("user_data")) << '\n'
            << has_resource(loaded, "aws_instnace.db") << '\n'
            << checks_clean(load(R"({ "output": { "o": { "value": "${var.n}" } } })"))
            << '\n';
}
