// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>

namespace several_files_program {

using namespace tfpp;

int run() {
  Document doc = *load_directory("../../inputs/module");
  doc.edit<Terraform>("terraform", [](Terraform& settings) {
    settings.set("required_version", ">= 1.9").set_in("backend.local.path", "prod.tfstate");
  });
  doc.add(load("# SPDX-License-Identifier: BSL-1.0\n\noutput \"name\" { value = 1 }\n",
               {.name = "outputs.tf"})
              .value());
  doc.save("main.tf");

  Document first = load("output \"id\" { value = 1 }", {.name = "first.tf"}).value();
  const Document second = load("output \"id\" { value = 2 }", {.name = "second.tf"}).value();
  for (const MergeConflict& conflict : merge(first, second))
    std::cout << conflict.address << ' ' << conflict.existing_file << ' ' << conflict.incoming_file
              << '\n';
  return 0;
}

}  // namespace several_files_program
