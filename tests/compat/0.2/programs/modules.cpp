// SPDX-License-Identifier: BSL-1.0
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>
#include <filesystem>

namespace modules_program {

using namespace tfpp;

Terraform settings() {
  return Terraform().required_provider("aws", {.source = "hashicorp/aws", .version = "~> 6.0"});
}

Document network() {
  const auto cidr = Variable("cidr").type(types::string);
  const auto vpc = Resource("aws_vpc", "main").set("cidr_block", cidr);
  return Document().add(settings(), cidr, vpc, Output("vpc_id").value(vpc.attr("id")));
}

int run() {
  std::filesystem::create_directories("network");
  network().save("network/main.tf.json");

  const auto west = Provider("aws").alias("west").set("region", "us-west-2");
  const auto primary = Module("primary").source("./network").set("cidr", "10.0.0.0/16");
  const auto replica =
      Module("replica").source("./network").providers({{"aws", west}}).set("cidr", "10.1.0.0/16");

  Document root;
  root.add(settings(), Provider("aws").set("region", "us-east-1"), west, primary, replica);
  root.add(Output("vpc_ids").value(List{primary.attr("vpc_id"), replica.attr("vpc_id")}));
  root.save("main.tf");
  return 0;
}

}  // namespace modules_program
