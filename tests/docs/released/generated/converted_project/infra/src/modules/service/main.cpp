#include <tfpp/tfpp.hpp>

namespace service_module {
using namespace tfpp;

Document main_tf() {
  Document doc;

  const auto listener = Variable("listener")
    .type(types::object(
      {{"port", types::number}, {"protocol", types::optional(types::string, "tcp")}}));
  doc.add(listener);

  const auto server = Resource("terraform_data", "server")
    .comment("Replaced whenever its text changes.")
    .set("triggers_replace", fn::templatefile(tmpl("{}/server.tftpl", path::module), listener));
  doc.add(server);

  doc.add(Output("host").value(tmpl("{}.internal", server.attr("id"))));

  doc.add(Output("settings")
    .value(fn::jsonencode(Object{
      {"port", listener.attr("port")},
      {"paths", List{comment_next_to("The start page.", "/"), "/health"}}}))
    .description(
      "The settings of the\n"
      "load balancer.\n"));

  return doc;
}
}
