// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>

namespace attribute_blocks_program {

using namespace tfpp;

int run() {
  const Body https = Body().set("from_port", 443).set("to_port", 443).set("protocol", "tcp");
  Document doc;
  doc.add(Resource("aws_security_group", "web")
              .set("ingress", List{})
              .block("ingress", https)
              .block("ingress", {{"from_port", 80}, {"to_port", 80}, {"protocol", "tcp"}})
              .set("egress", List{}));
  doc.save("main.tf.json");
  doc.save("main.tf");
  std::cout << (load_file("main.tf.json").value() == doc) << '\n';

  Document listed;
  listed.add(Resource("aws_security_group", "web")
                 .block_in_list("ingress", Body(https).set("description", nullptr)));
  std::cout << to_hcl(listed, {.attributes_as_blocks = true});
  return 0;
}

}  // namespace attribute_blocks_program
