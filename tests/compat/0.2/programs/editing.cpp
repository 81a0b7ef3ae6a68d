// SPDX-License-Identifier: BSL-1.0
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>

namespace editing_program {

using namespace tfpp;

int run() {
  auto loaded = load(R"({
  "resource": { "aws_instance": {
    "web": { "ami": "ami-1",    "count": 2 } } },
  "output": {
    "id": { "value": "${aws_instance.web[0].id}", "sensitive": "yes" }
  }
}
)", {.name = "main.tf.json"});
  for (const Diagnostic& found : loaded.diagnostics()) std::cout << found.rule << ' ' << found.address << '\n';
  loaded->edit<Resource>("aws_instance.web", [](Resource& web) { web.set("ami", "ami-2"); });
  loaded->edit<Output>("output.id", [](Output& id) { id.sensitive(true); });
  loaded->rename("aws_instance.web", "aws_instance.app");
  std::cout << to_json(*loaded, {.layout = Layout::as_loaded});
  return 0;
}

}  // namespace editing_program
