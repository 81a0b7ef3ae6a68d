#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/verify.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  auto queue = Resource("aws_sqs_queue", "orders")
                   .comment("Holds the orders.\nAsk the shop team before you delete it.")
                   .set("name", "orders")
                   .set("delay_seconds", 5);
  queue.set("name", "orders-v2");

  Document doc;
  doc.comment("Generated; do not edit.");
  doc.add(queue);
  doc.save("main.tf.json");
if (std::getenv("BLOCK_11")) {
Document rules;
rules.add(Resource("aws_wafv2_ip_set", "office")
              .set("name", "office")
              .set("scope", comment_above("The load balancer uses it.", "REGIONAL"))
              .set("ip_address_version", "IPV4")
              .set("addresses", List{"10.1.0.0/16", comment_next_to("remove after the audit", "10.3.0.0/16")})
              .set("tags", {{"Owner", comment_next_to("pays for it", "network")}}));
std::cout << to_hcl(rules);
} else if (std::getenv("BLOCK_13")) {
Document audit;
audit.add(Locals().set("readers", List{"10.1.0.0/16", comment_next_to("remove after the audit", "10.3.0.0/16")}));
std::cout << to_json(audit);
} else if (std::getenv("BLOCK_15")) {
Document pinned;
pinned.add(Terraform()
               .required_provider("aws", {.source = "hashicorp/aws", .version = "6.1.0"})
               .comment_above("renovate: datasource=terraform-provider", "required_providers.aws.version"));
pinned.add(Variable("token").sensitive(true).comment_after("sensitive", "it opens the registry"));
std::cout << to_hcl(pinned);
} else if (std::getenv("BLOCK_17")) {
Document storage;
storage.comment_here("--- Logs ---");
storage.add(Resource("aws_s3_bucket", "logs")
                .comment("tflint-ignore: terraform_naming_convention")
                .comment_here("checkov:skip=CKV_AWS_18:This is the log bucket.")
                .set("bucket", "shop-logs"));
storage.add(Locals().set("regions", List{"eu-west-1"}.comment_here("us-east-1 follows in May")));
std::cout << to_hcl(storage);
} else if (std::getenv("BLOCK_19")) {
Document mixed;
mixed.add(Resource("aws_sns_topic", "one"), Resource("aws_sqs_queue", "two"), Resource("aws_sns_topic", "three"));
std::cout << to_json(mixed);
} else if (std::getenv("BLOCK_21")) {
std::cout << to_json(doc, {.layout = Layout::compact, .order = Order::sorted}) << '\n';
} else if (std::getenv("BLOCK_23")) {
const Loaded loaded = load_file("main.tf.json");
std::cerr << loaded.diagnostics();
if (loaded.diagnostics().has_errors()) return 1;
std::cout << "same bytes: " << std::boolalpha << (to_json(*loaded) == to_json(doc)) << '\n';

Document next;
next.comment("Generated; do not edit.");
next.add(Resource(queue).set("delay_seconds", 30));
std::cout << diff(*loaded, next);
} else if (std::getenv("BLOCK_25")) {
const Verification verified = verify(doc);
std::cout << verified << '\n';
if (!verified) return 1;
}
}
