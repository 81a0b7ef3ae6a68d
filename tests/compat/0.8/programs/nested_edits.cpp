// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>
#include <vector>

namespace nested_edits_program {

using namespace tfpp;

constexpr const char* original = R"(# Generated on Sunday.

terraform {
  backend "local" {
    path = "dev.tfstate"
  }
}

# Draft: not reviewed.
# The public rule.
resource "cloud_rule" "web" {
  actions = ["allow", "log"] # for now
  target {
    host = "a"
  }
  target {
    host = "b"
  }
}
)";

template <class F>
bool throws(const F& call) {
  try {
    call();
  } catch (const Error&) {
    return true;
  }
  return false;
}

int run() {
  Document doc = load(original, {.name = "main.tf"}).value();
  doc.erase_comments("Generated").comment("Generated on Monday.");
  doc.edit<Terraform>("terraform", [](Terraform& settings) {
    settings.set_in("backend.local.path", "prod.tfstate");
  });
  doc.edit<Resource>("cloud_rule.web", [](Resource& rule) {
    rule.set_in("target[1].host", "c").erase_comments("Draft").erase_comments("actions:");
  });
  doc.save("main.tf");

  const Loaded broken = load("locals {\n  a = (\n", {.name = "main.tf"});
  std::cout << throws([&] { return broken.value(); }) << '\n'
            << throws([&] { broken->save("incomplete.tf"); }) << '\n';

  const Document locals = load("locals { a = [1, var.size] }", {.name = "main.tf"}).value();
  std::cout << locals.local("a").as<std::vector<ValueReader>>().size() << '\n';
  for (const Diagnostic& finding : check(locals))
    std::cout << finding.rule << ' ' << finding.subject << '\n';
  return 0;
}

}  // namespace nested_edits_program
