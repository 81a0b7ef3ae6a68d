#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;
using namespace tfpp::testing;

int main() {
  const auto web = Resource("aws_instance", "web")
                       .set("ami", var("ami"))
                       .set("instance_type", "t3.micro")
                       .set("vpc_security_group_ids", List{"sg-web", "sg-ssh"})
                       .set("tags", {{"Name", "web"}, {"Owner", "shop"}})
                       .block("ebs_block_device", {{"device_name", "/dev/sdb"}, {"volume_size", 20}})
                       .block("ebs_block_device", {{"device_name", "/dev/sdc"}, {"volume_size", 500}});
  Document doc;
  doc.add(Variable("ami"), web, Resource("aws_instance", "batch").set("instance_type", "m5.large"));

  std::cout << has(doc, resources("aws_instance"), with("tags.Name", "web")) << '\n';
if (std::getenv("BLOCK_6")) {
std::cout << all(doc, resources("aws_*"), with("tags.Owner")) << '\n';
} else if (std::getenv("BLOCK_8")) {
std::cout << count_is(doc, resources("aws_instance"), 2, with("instance_type", regex("^t3"))) << '\n';
} else if (std::getenv("BLOCK_10")) {
const Matcher small = one_of("t3.micro", "t3.small");
std::cout << has_resource(doc, "aws_instance.batch", with("instance_type", small)) << '\n';
} else if (std::getenv("BLOCK_12")) {
std::cout << none(doc, resources(), with("vpc_security_group_ids", contains("sg-ssh"))) << '\n';
} else if (std::getenv("BLOCK_14")) {
std::cout << has_resource(doc, "aws_instance.web", with("vpc_security_group_ids", "sg-ssh")) << '\n';
} else if (std::getenv("BLOCK_16")) {
const Matcher large = superset({{"volume_size", greater_than(100)}});
std::cout << has_resource(doc, "aws_instance", with("ebs_block_device", contains(large))) << '\n';
} else if (std::getenv("BLOCK_18")) {
std::cout << has_resource(doc, "aws_instance.web", with("ami", var("ami"))) << '\n';
std::cout << references(doc, "aws_instance.batch", "var.ami") << '\n';
}
}
