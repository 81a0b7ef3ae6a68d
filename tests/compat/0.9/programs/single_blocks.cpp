// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>
#include <tfpp/testing.hpp>

#include <iostream>
#include <optional>
#include <vector>

namespace single_blocks_program {

using namespace tfpp;

constexpr const char* original = R"(resource "cloud_rule" "web" {
  target {
    host = "a"
  }

  target {
    host = "b"
  }

  # The standby.
  target {
    host = "c" # in the north
  }
}
)";

int run() {
  const Document before = load(original, {.name = "main.tf"}).value();
  Document after = before;
  after.edit<Resource>("cloud_rule.web", [](Resource& rule) {
    rule.set_in("target[0]", Object{{"host", "d"}, {"port", 443}});
    rule.set_in("target[1]", std::nullopt);
  });
  after.save("main.tf", {.write = {.layout = Layout::as_loaded}});

  Resource group("aws_security_group", "web");
  group.block("ingress", {{"from_port", 22}}).set_in("ingress[0]", std::nullopt);
  Document().add(group).save("emptied.tf.json");

  const std::vector<BlockView> old_targets = before.at("cloud_rule.web").blocks("target");
  const std::vector<BlockView> new_targets = after.at("cloud_rule.web").blocks("target");
  std::cout << (old_targets.at(0) == new_targets.at(0)) << '\n'
            << (old_targets.at(2) == new_targets.at(1)) << '\n'
            << (before.at("cloud_rule.web") != after.at("cloud_rule.web")) << '\n'
            << (before.find("output.a") == after.find("output.b")) << '\n'
            << new_targets.at(0) << '\n';
  return 0;
}

}  // namespace single_blocks_program
