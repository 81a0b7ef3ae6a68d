// SPDX-License-Identifier: BSL-1.0
#include <tfpp/access.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/load.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/source_map.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/verify.hpp>
#include <tfpp/write_hcl.hpp>
#include <iostream>
#include <string>

namespace loading_program {

using namespace tfpp;

int run() {
  Document doc;
  doc.add(Variable("env"), Resource("terraform_data", "web").set("input", var("env")));
  std::cout << static_cast<bool>(verify(doc)) << '\n';

  const TemporaryDirectory folder;
  doc.save(folder.path() / "main.tf.json", {.source_map = true});
  Document().add(Output("id").value(expr("terraform_data.web.id"))).save(folder.path() / "outputs.tf");
  const LoadedDirectory loaded = load_directory(folder.path());
  if (!loaded) return 1;
  std::cout << loaded->at("output.id").address() << '\n';
  std::cout << (to_cpp(*load_file(folder.path() / "main.tf.json")).find(R"(Variable("env"))") != std::string::npos) << '\n';

  Diagnostic reported;
  reported.range.file = "main.tf.json";
  reported.range.start.offset = to_json(doc).find("var.env");
  Diagnostics diagnostics;
  diagnostics.add(reported);
  std::cout << with_source_lines(diagnostics, folder.path())[0].address << '\n';
  return 0;
}

}  // namespace loading_program
