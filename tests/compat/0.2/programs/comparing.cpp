// SPDX-License-Identifier: BSL-1.0
#include <tfpp/compare.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>

namespace comparing_program {

using namespace tfpp;

int run() {
  const auto web = [](const ValueView& type, const ValueView& tags) {
    return Document().add(
        Resource("aws_instance", "web").set("instance_type", type).set("tags", tags));
  };
  const auto name = tmpl("web-{}", var("env"));
  const Document before = web("t3.micro", {{"Name", name}, {"Size", 1}});
  const Document same = web("t3.micro", raw({{"Size", 1.0}, {"Name", "web-${ var.env }"}}));
  const Document after = web("m5.large", {{"Name", name}, {"Owner", "ops"}});
  std::cout << (before == same ? "equal\n" : "different\n");
  for (const auto& change : diff(before, after)) std::cout << change.address << ' ' << change.path << '\n';
  return 0;
}

}  // namespace comparing_program
