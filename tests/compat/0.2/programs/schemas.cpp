// SPDX-License-Identifier: BSL-1.0
#include <tfpp/check.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/schema_diff.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>

namespace schemas_program {

using namespace tfpp;

int run() {
  const LoadedSchemas schemas = load_schemas("../../inputs/schemas.json");
  if (!schemas) { std::cerr << schemas; return 1; }

  Resource vpc("aws_vpc", "main");
  vpc.set("cidr_blocks", "10.0.0.0/16");
  Document doc;
  doc.add(vpc, Output("arn").value(vpc.attr("arns")));
  for (const Diagnostic& found : check(doc, {.schemas = &*schemas})) std::cout << found.rule << ' ' << found.address << '\n';
  std::cout << diff(*schemas, *schemas).has_breaking_changes() << diff(*schemas, Schemas()).has_breaking_changes() << '\n';
  return 0;
}

}  // namespace schemas_program
