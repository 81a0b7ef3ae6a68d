// SPDX-License-Identifier: BSL-1.0
// Validates and plans a generated configuration with an installed Terraform. The second
// configuration has a deliberate error, and the diagnostic points to the C++ line that caused it.
//
//     validated [OUTDIR]        writes OUTDIR/main.tf.json
#include <tfpp/terraform.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/json/serialize.hpp>

#include <iostream>
#include <optional>
#include <string>

using namespace tfpp;

namespace {

Document greeting() {
  const auto name = Variable("name").type(types::string).default_("world");
  const auto hello = Resource("terraform_data", "hello").set("input", tmpl("Hello, {}!", name));
  Document doc;
  doc.add(name, hello, Output("greeting").value(hello.attr("output")));
  return doc;
}

void ask(const TerraformProgram& terraform, const Document& doc) {
  const TemporaryDirectory scratch;
  WorkingDirectory directory(terraform, scratch.path());
  directory.save("main.tf.json", doc);
  if (const InitResult init = directory.init(); !init) std::cout << init.diagnostics;

  const ValidateResult result = directory.validate();
  std::cout << (result.valid ? "valid\n" : "not valid\n") << result.diagnostics;
  if (!result) return;

  const Plan plan = directory.plan({.variables = {{"name", "Terraform"}}});
  for (const ResourceChange& change : plan.changes) {
    if (change.action == ChangeAction::create)
      std::cout << "creates " << change.address << " with " << change.after << '\n';
  }
}

}  // namespace

int main(int argc, char** argv) {
  const Document doc = greeting();
  doc.save(std::string(argc > 1 ? argv[1] : ".") + "/main.tf.json");

  const auto program = find_terraform();
  if (!program) {
    std::cout << "Terraform is not installed; skipping validation\n";
    return 0;
  }
  std::cout << "using version " << program->version().version << '\n';
  ask(*program, doc);

  // Refer to an undeclared resource.
  Document wrong = doc;
  wrong.add(Output("farewell").value(expr("terraform_data.goodbye.output")));
  ask(*program, wrong);
}
