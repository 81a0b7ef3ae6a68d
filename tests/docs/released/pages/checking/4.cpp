#include <tfpp/check.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  const LoadedSchemas schemas = load_schemas("schemas.json");
  if (!schemas) { std::cerr << schemas; return 1; }

  Resource vpc("aws_vpc", "main");
  vpc.set("cidr_blocks", "10.0.0.0/16");
  Document doc;
  doc.add(vpc, Output("arn").value(vpc.attr("arns")));
  const Diagnostics found = check(doc, {.schemas = &*schemas});
  std::cerr << found;
  if (found.has_errors()) return 1;
  doc.save("main.tf.json");
}
