#include <infra/cloud/network.hpp>
#include <tfpp/tfpp.hpp>

namespace dev_root {
using namespace tfpp;

Document firewall_tf() {
  namespace cloud = infra::cloud;
  Document doc;

  doc.add(Resource("terraform_data", "firewall")
    .set("input", expr("convert(local.ports, map(string))"))
    .set("triggers_replace", expr(
      R"(convert({ port = 22, "for" = var.env }, object({ port = number, for = string })))")));

  doc.add(cloud::Network("office", {.name = "office"})
    .tags({{"Owner", "it"}})
    .lifecycle(Lifecycle().set("ignore_changes", List{"tags.Owner"})));

  return doc;
}
}
