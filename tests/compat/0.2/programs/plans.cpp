// SPDX-License-Identifier: BSL-1.0
#include <tfpp/plan.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>

namespace plans_program {

using namespace tfpp;
using namespace tfpp::testing;

int run() {
  Document doc;
  doc.add(Variable("servers").default_(1));
  doc.add(Resource("terraform_data", "web")
              .count(var("servers"))
              .set("input", tmpl("web-{}", expr("count.index"))));

  const Plan plan = plan_offline(doc, {.variables = {{"servers", 2}}});
  for (const auto& change : plan.changes) std::cout << change.address << '\n';

  // In a unit test, pass these to BOOST_TEST or its equivalent.
  if (!creates(plan, "terraform_data.web[1]", with("input", "web-1"), with("id", unknown()))) return 1;
  if (!none(plan, destroys())) return 1;
  std::cout << static_cast<bool>(all(plan, creates(), with("input", "web-0"))) << '\n';
  return 0;
}

}  // namespace plans_program
