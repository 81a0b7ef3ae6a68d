// SPDX-License-Identifier: BSL-1.0
#include <tfpp/check.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>

namespace mocked_plans_program {

using namespace tfpp;
using namespace tfpp::testing;

int run() {
  const Data zones("aws_availability_zones", "all");
  const auto subnet = Resource("aws_subnet", "private")
                          .count(fn::length(zones.attr("names")))
                          .set("cidr_block", expr(R"(cidrsubnet("10.0.0.0/16", 8, count.index))"));
  const auto db = Module("db").source("example/db/aws").version("1.0.0");
  Document doc;
  doc.add(zones, subnet, db, Output("ids").value(subnet.splat("id")),
          Output("port").value(db.attr("port")),
          Output("workspace").value(expr("upper(terraform.workspace)")));
  if (!check(doc)) return 1;

  Mocks mocks;
  mocks.data("aws_availability_zones", {{"names", List{"a", "b"}}})
      .resource("aws_subnet.*", {{"id", "any"}})
      .resource("aws_subnet.private[1]", {{"id", "second"}})
      .module("module.db", {{"port", 5432}});
  const Plan plan = plan_offline(doc, {.mocks = mocks, .workspace = "prod"});
  for (const Verdict& verdict :
       {creates(plan, "aws_subnet.private[1]", with("cidr_block", "10.0.1.0/24")),
        output_is(plan, "ids", List{"any", "second"}),
        has_output(plan, "port", with("value", 5432)), output_is(plan, "workspace", "PROD"),
        count_is(plan, planned_outputs(), 3), output_is(plan, "port", 1),
        none(plan_offline(doc), creates("aws_subnet.private"))})
    std::cout << static_cast<bool>(verdict) << ' ' << verdict.undecided() << '\n';
  return 0;
}

}  // namespace mocked_plans_program
