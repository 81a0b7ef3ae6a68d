// SPDX-License-Identifier: BSL-1.0
#include <tfpp/access.hpp>
#include <tfpp/check.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>

namespace custom_rule_program {

using namespace tfpp;

int run() {
  const CheckRule owned{"owned", [](const Document& doc, RuleReport& report) {
    for (const BlockView block : doc.resources("aws_*"))
      if (!block.get("tags")["Owner"]) report.error(block, "Resource without owner", "Set tags.Owner.");
  }};
  for (const Diagnostic& found : check(Document().add(Resource("aws_s3_bucket", "logs")), {.rules = {owned}})) std::cout << found.rule << ' ' << found.address << '\n';
  return 0;
}

}  // namespace custom_rule_program
