#include <network/subnet.hpp>

#include <network_types/aws/subnet.hpp>

tfpp::Document network::subnet(const tfpp::Value& vpc_id) {
  const auto block = network_types::aws::Subnet("main", {.vpc_id = vpc_id});
  return tfpp::Document().add(block, tfpp::Output("subnet_id").value(block.id()));
}
