#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  const bool is_production = true;                     // C++ knows this value.
  const auto big = Variable("big").type(types::bool_);  // Only Terraform knows this one.

  Resource web("aws_instance", "web");
  if (is_production) web.set("monitoring", true);
  web.set("instance_type", cond(big, "m5.large", "t3.micro"));

  Document doc;
  doc.add(big, web);
  std::cout << to_hcl(doc);
if (std::getenv("BLOCK_7")) {
std::cout << to_native("echo ${HOME}") << '\n';
std::cout << to_native(tmpl("https://{}", web.attr("public_ip"))) << '\n';
}
}
