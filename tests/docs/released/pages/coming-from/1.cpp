#include <tfpp/tfpp.hpp>
using namespace tfpp;

int main() {
  const auto vpc = Resource("aws_vpc", "main").set("cidr_block", "10.0.0.0/16");
  const auto subnet = Resource("aws_subnet", "a")
                          .set("vpc_id", vpc.attr("id"))
                          .set("cidr_block", "10.0.1.0/24");
  Document doc;
  doc.add(Provider("aws").set("region", "eu-west-1"), vpc, subnet,
          Output("vpc_id").value(vpc.attr("id")));
  doc.save("main.tf.json");
}
