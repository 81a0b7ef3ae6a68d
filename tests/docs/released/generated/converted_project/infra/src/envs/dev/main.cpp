#include <infra/cloud/network.hpp>
#include <tfpp/tfpp.hpp>

namespace dev_root {
using namespace tfpp;

Document main_tf() {
  namespace cloud = infra::cloud;
  const auto network = declared<cloud::Network>("main");
  Document doc;
  doc.add(Variable("env").type(types::string));
  doc.add(Variable("retired").default_(true));

  doc.add(Locals()
    .set("ports", comment_above(
      "The teams edit this file.", fn::jsondecode(fn::file(tmpl("{}/ports.json", path::module)))))
    .set("idle", 1));

  const auto service = Module("service")
    .source("../../modules/service")
    .for_each(local("ports"))
    .set("listener", {{"port", each::value}, {"protocl", "udp"}});
  doc.add(service);

  doc.add(Resource("cloud_rule", "services")
    .set("actions", List{"allow", "log"})
    .set("network", network.id())
    .block("match", Body().set("ports",
      comment_next_to("In the order of their names.", expr("[for port in local.ports : port]"))))
    .dynamic(Dynamic("target")
      .for_each(service)
      .content(
        [](Body& body, const Iterator& target) { body.set("host", target.value.attr("host")); })));

  return doc;
}
}
