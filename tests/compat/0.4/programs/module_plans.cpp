// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>
#include <string>

namespace module_plans_program {

using namespace tfpp;
using namespace tfpp::testing;

int run() {
  const auto queue = Module("queue").source("./queue").set("name", "jobs");
  const auto db = Module("db").source("example/db/aws").version("1.0.0");
  Document doc;
  doc.add(queue, db, Output("label").value(queue.attr("label")),
          Output("port").value(db.attr("port")));
  std::cout << check(doc).has_errors() << ' ' << check(doc, {.fail_on_notes = true}).has_errors()
            << '\n';

  Mocks mocks;
  mocks.module("module.db", {{"port", 5432}});
  const Plan plan = plan_offline(doc, {.mocks = mocks, .directory = "../../inputs"});
  std::cout << static_cast<bool>(output_is(plan, "label", "jobs-1")) << '\n';
  for (const std::string& address : plan.mocked_modules) std::cout << address << '\n';

  Document wrong;
  wrong.add(Output("size").value(var("size")));
  std::cout << static_cast<bool>(has_diagnostic(plan_offline(wrong), "undeclared-variable"))
            << '\n';
  return 0;
}

}  // namespace module_plans_program
