// SPDX-License-Identifier: BSL-1.0
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

namespace components_program {

using namespace tfpp;

void add_server(Scope& scope, std::string_view ami) {
  const auto web = Resource("aws_instance", "web")
                       .set("ami", ami)
                       .set("instance_type", "t3.micro")
                       .set("tags", {{"Name", scope.name("web")}});
  scope.add(web, Output("ip").value(web.attr("public_ip")));
}

int run() {
  Document doc;
  Scope blue(doc, "blue");
  Scope green(doc, "green");
  add_server(blue, "ami-1");
  add_server(green, "ami-2");
  doc.for_each<Resource>("aws_*", [](Resource& r) { r.merge("tags", {{"Team", "shop"}}); });
  doc.save("main.tf");
  return 0;
}

}  // namespace components_program
