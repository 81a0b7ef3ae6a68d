#pragma once
#include <tfpp/tfpp.hpp>

inline tfpp::Document network(std::string_view cidr) {
  using namespace tfpp;
  const auto vpc = Resource("aws_vpc", "main").set("cidr_block", cidr);
  return Document().add(vpc, Resource("aws_subnet", "a").set("vpc_id", vpc.attr("id")));
}
