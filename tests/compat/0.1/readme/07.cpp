#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  auto loaded = load(R"({
  "resource": { "aws_instance": {
    "web": { "ami": "ami-1",    "count": 2 } } },
  "output": {
    "id": { "value": "${aws_instance.web[0].id}", "sensitive": "yes" }
  }
}
)", {.name = "main.tf.json"});
  std::cout << loaded.diagnostics();
  loaded->edit<Resource>("aws_instance.web", [](Resource& web) { web.set("ami", "ami-2"); });
  loaded->edit<Output>("output.id", [](Output& id) { id.sensitive(true); });
  loaded->rename("aws_instance.web", "aws_instance.app");
  std::cout << to_json(*loaded, {.layout = Layout::as_loaded});
}
