// SPDX-License-Identifier: BSL-1.0
#include <tfpp/check.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/rules.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>

namespace checking_program {

using namespace tfpp;

int run() {
  Document doc;
  doc.add(Variable("image").type(types::string));
  doc.add(Resource("aws_instance", "web").set("ami", var("imagee")));
  for (const Diagnostic& found : check(doc)) std::cout << found.rule << ' ' << found.address << '\n';
  std::cout << check(doc)[0].violates(rules::undeclared_variable) << ' ' << find_rule("invalid-index")->id << '\n';
  return 0;
}

}  // namespace checking_program
