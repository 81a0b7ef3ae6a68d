#include <tfpp/check.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  const CheckRule owned{"owned", [](const Document& doc, RuleReport& report) {
    for (const BlockView& block : doc.resources("aws_*"))
      if (block.get("tags").is_expr() || !block.get("tags")["Owner"]) report.error(block, "Resource without owner", "Set tags.Owner.");
  }};
  const Diagnostics found = check(Document().add(Resource("aws_s3_bucket", "logs")), {.rules = {owned}});
  std::cerr << found;
  if (found.has_errors()) return 1;
}
