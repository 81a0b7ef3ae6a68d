// SPDX-License-Identifier: BSL-1.0
// Generates a file, finds a mistake, and edits the file. `./dev demo` runs this program.
#include <tfpp/check.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
#include <string>

using namespace tfpp;

int main(int argc, char** argv) {
  const std::string path = std::string(argc > 1 ? argv[1] : ".") + "/main.tf.json";

  std::cout << "== Generate main.tf.json\n";
  const auto region = Variable("region").default_value("eu");
  Document doc;
  doc.add(region, Resource("terraform_data", "web")
                      .comment("Serves the shop.")
                      .set("input", tmpl("web-{}", region)));
  doc.save(path);
  std::cout << to_json(doc);

  std::cout << "\n== Find a mistake without Terraform\n";
  Document wrong = doc;
  wrong.add(Output("where").value(var("regoin")));
  std::cout << check(wrong);

  std::cout << "\n== Load the file and edit it\n";
  Document edited = *load_file(path);
  edited.edit<Resource>("terraform_data.web", [](Resource& web) { web.count(3); });
  edited.save(path);
  std::cout << diff(doc, edited);
}
