#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;
using namespace tfpp::testing;

int main() {
  Document doc;
  doc.add(Variable("acl"), Resource("aws_s3_object", "log").set("bucket", "b").set("key", "log").set("acl", var("acl")));
  std::cout << none(doc, resources(), with("acl", "public")) << '\n';
if (std::getenv("BLOCK_22")) {
const LoadedSchemas schemas = load_schemas("schemas.json");
const auto subnet = Resource("aws_subnet", "a").set("vpc_id", "vpc-1").set("map_public_ip_on_launch", true);
const Document checked = conform(Document().add(subnet), *schemas);
std::cout << none(checked, resources("aws_subnet"), with("public", true)) << '\n';
} else if (std::getenv("BLOCK_24")) {
Document().add(Variable("size").default_(1)).save("expected.tf.json");
std::cout << matches_golden(Document().add(Variable("size").default_(2)), "expected.tf.json") << '\n';
}
}
