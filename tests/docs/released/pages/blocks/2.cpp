#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <filesystem>
#include <iostream>
using namespace tfpp;

Terraform settings() {
  return Terraform().required_provider("aws", {.source = "hashicorp/aws", .version = "~> 6.0"});
}

Document network() {
  const auto cidr = Variable("cidr").type(types::string);
  const auto vpc = Resource("aws_vpc", "main").set("cidr_block", cidr);
  return Document().add(settings(), cidr, vpc, Output("vpc_id").value(vpc.attr("id")));
}

int main() {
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
if (std::getenv("BLOCK_37")) {
Document backup;
backup.add(Terraform().required_provider("aws", {.source = "hashicorp/aws", .configuration_aliases = {"aws.copy"}}));
backup.add(Resource("aws_s3_bucket", "copy").provider(ProviderReference("aws", "copy")));

const auto call = Module("backup").source("./backup").provider("aws", Provider("aws")).provider("aws.copy", west);
std::cout << to_hcl(backup) << '\n' << to_hcl(Document().add(call));
}
}
