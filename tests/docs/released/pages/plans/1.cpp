#include <tfpp/load_directory.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;
using namespace tfpp::testing;

Document network() {
  const auto cidr = Variable("cidr").validation(fn::startswith(var("cidr"), "10."), "Use a private range.");
  const Data zones("aws_availability_zones", "all");
  const auto subnet = Resource("aws_subnet", "private")
                          .count(2)
                          .set("vpc_id", "vpc-1")
                          .set("availability_zone", zones.attr("names")[count::index])
                          .set("cidr_block", fn::cidrsubnet(cidr, 8, count::index));
  return Document().add(cidr, zones, subnet, Output("cidrs").value(subnet.splat("cidr_block")));
}

int main() {
  const Plan plan = plan_offline(network(), {.variables = {{"cidr", "10.0.0.0/16"}}});
  for (const ResourceChange& change : plan.changes)
    std::cout << change.address << ' ' << change.after["cidr_block"].as_string() << '\n';
if (std::getenv("BLOCK_3")) {
std::cout << count_is(plan, creates("aws_subnet"), 2) << '\n';
std::cout << creates(plan, "aws_subnet.private[1]", with("cidr_block", "10.0.1.0/24")) << '\n';
std::cout << output_is(plan, "cidrs", List{"10.0.0.0/24", "10.0.1.0/24"}) << '\n';
} else if (std::getenv("BLOCK_5")) {
std::cout << creates(plan, "aws_subnet.private[1]", with("availability_zone", "eu-west-1b")) << '\n';
} else if (std::getenv("BLOCK_7")) {
const Mocks mocks = Mocks().data("aws_availability_zones", {{"names", List{"eu-west-1a", "eu-west-1b"}}});
const Plan mocked = plan_offline(network(), {.variables = {{"cidr", "10.0.0.0/16"}}, .mocks = mocks});
std::cout << creates(mocked, "aws_subnet.private[1]", with("availability_zone", "eu-west-1b")) << '\n';
} else if (std::getenv("BLOCK_9")) {
const Plan rejected = plan_offline(network(), {.variables = {{"cidr", "8.8.0.0/16"}}});
std::cout << has_diagnostic(rejected, "failed-validation", "var.cidr") << '\n';
} else if (std::getenv("BLOCK_11")) {
network().save("network.tf.json");
const Plan saved = plan_offline(load_directory("."), {.variables = {{"cidr", "10.1.0.0/16"}}});
std::cout << creates(saved, "aws_subnet", with("cidr_block", "10.1.0.0/24")) << '\n';
}
}
