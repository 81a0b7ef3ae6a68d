#include <tfpp/tfpp.hpp>

namespace dev_root {
using namespace tfpp;

Document banner_tf() {
  Document doc;
  doc.comment("SPDX-License-Identifier: BSL-1.0");
  doc.comment_here("--- The banner ---");

  doc.add(Resource("terraform_data", "banner")
    .set("input", template_expr(
      "%{ for name, port in local.ports }    ${name} listens on ${port}\n"
      "%{ endfor }"))
    .set("triggers_replace", fn::merge(
      comment_next_to("A new port changes the text.", local("ports")),
      Object{{"env", var("env")}})));

  return doc;
}
}
