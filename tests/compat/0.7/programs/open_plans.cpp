// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <filesystem>
#include <fstream>
#include <initializer_list>
#include <iostream>

namespace open_plans_program {

using namespace tfpp;
using namespace tfpp::testing;

void print(std::initializer_list<Verdict> verdicts) {
  for (const Verdict& verdict : verdicts)
    std::cout << static_cast<bool>(verdict) << ' ' << verdict.undecided() << '\n';
  std::cout << '\n';
}

void select_and_exempt() {
  const Provider south = Provider("cloud").alias("south").set("region", "south");
  Document doc;
  doc.add(Provider("cloud").set("region", "north"), south, Resource("cloud_bucket", "logs"),
          Resource("cloud_bucket", "spare").provider(south));
  Plan plan = plan_offline(doc);
  for (const ResourceChange& change : plan.changes)
    std::cout << change.address << ' ' << change.provider << '\n';
  const ChangeSelector in_south = creates("cloud_bucket").where_provider(with("region", "south"));
  print({none(plan, in_south)});
  std::cout << exempt(plan, "cloud_bucket.spare") << '\n';
  print({none(plan, in_south)});
}

void leave_inputs_open() {
  Document doc;
  doc.add(
      Variable("size").default_value(1),
      Resource("cloud_disk", "data").set("size", var("size")).set("name", terraform::workspace));
  std::ofstream("large.tfvars") << "size = 8\n";
  const Plan plan =
      plan_offline(doc, {.unknown_workspace = true, .variable_files = {"large.tfvars"}});
  const auto is_even = [](const ValueReader& size) { return size.as<int>() % 2 == 0; };
  print({creates(plan, "cloud_disk", with("size", satisfies(is_even, "an even size"))),
         creates(plan, "cloud_disk", with("name", "default")),
         creates(plan_offline(doc), "cloud_disk", with("name", "default"))});

  std::filesystem::create_directory("app");
  Document().add(Output("notes").value(fn::file("unbuilt.txt"))).save("app/main.tf");
  const LoadedDirectory app = load_directory("app");
  std::cout << plan_offline(app).ok << ' ' << plan_offline(app, {.allow_missing_files = true}).ok
            << "\n\n";
}

void mock_a_part() {
  const Resource key("cloud_key", "main");
  Document doc;
  doc.add(key, Resource("cloud_grant", "read").set("key", key.attr("urn")));
  const Mocks mocks = Mocks().resource("cloud_key", [](const MockedInstance&) {
    return Object{{"urn", tmpl("urn:{}", expr("self.urn"))}};
  });
  const Plan plan = plan_offline(doc, {.mocks = mocks});
  print({none(plan, creates("cloud_grant"), with("key", "*")),
         none(plan, creates("cloud_grant"), with("key", "urn:1"))});
}

int run() {
  select_and_exempt();
  leave_inputs_open();
  mock_a_part();
  return 0;
}

}  // namespace open_plans_program
