#include <tfpp/tfpp.hpp>

inline tfpp::Document stack() {
  using namespace tfpp;
  const auto aws = Provider("aws").set("region", "eu-west-1");
  const auto vpc = Module("vpc").source("terraform-aws-modules/vpc/aws").set("cidr", "10.0.0.0/16");
  const auto web = Resource("aws_security_group", "web").comment("Shared by the web servers.")
                       .set("vpc_id", vpc.attr("vpc_id"));
  return Document().add(aws, vpc, web);
}

int main() { stack().save("main.tf.json"); }
