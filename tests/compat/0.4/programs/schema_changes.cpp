// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>
#include <string>

namespace schema_changes_program {

using namespace tfpp;

Schemas with_name(const std::string& usage) {
  return *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/shapes": {"resource_schemas": {"shapes_server": {
      "block": {"attributes": {"name": {"type": "string", ")" +
                        usage + R"(": true}}}}}}}})");
}

int run() {
  const Schemas before = with_name("required");
  for (const SchemaChange& change : diff(before, with_name("optional")))
    std::cout << change.needs_setter << '\n';

  Document doc;
  doc.add(Resource("shapes_server", "web").set("name", "web"));
  const Plan plan = plan_offline(doc, {.schemas = &before});
  std::cout << plan.schemas.resource("shapes_server")["name"].is_required() << '\n';
  return 0;
}

}  // namespace schema_changes_program
