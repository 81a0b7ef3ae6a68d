// SPDX-License-Identifier: BSL-1.0
// The law of syntaxes: Terraform plans a built document alike as HCL and as JSON, without schemas.
#include "support/random_values.hpp"
#include "support/terraform.hpp"
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace law_of_syntaxes_tests {

using namespace tfpp;
using namespace tfpp_test;

/// Adds up to three static or generated blocks. `body_for` makes a body from a distinct name.
template <class Parent, class MakeBody>
void add_some(Random& random, Parent& parent, const std::string& type, const MakeBody& body_for) {
  for (int i = random.between(0, 3); i > 0; --i) {
    const std::string name = type + std::to_string(i);
    if (random.between(0, 3) != 0) {
      parent.block(type, body_for(tmpl("{}-{}", local("prefix"), name)));
      continue;
    }
    parent.dynamic(
        Dynamic(type)
            .for_each(List{name + "a", name + "b"})
            .content([&](Body& body, const Iterator& each) { body = body_for(each.value); }));
  }
}

Resource random_group(Random& random, const std::string& name) {
  Resource group("aws_security_group", name);
  const auto rule_for = [&](const Expr& description) {
    Body rule{{"description", description}, {"from_port", 1}, {"to_port", 2}, {"protocol", "tcp"}};
    if (random.between(0, 3) == 0) rule.comment("Not ${a} template.");
    if (random.between(0, 2) == 0) return rule;
    for (const char* member :
         {"cidr_blocks", "ipv6_cidr_blocks", "prefix_list_ids", "security_groups", "self"})
      rule.set(std::string(member), nullptr);
    return rule;
  };
  add_some(random, group, "ingress", rule_for);
  add_some(random, group, "egress", rule_for);
  return group;
}

Resource random_network(Random& random, const std::string& name) {
  Resource network("azurerm_virtual_network", name);
  network.set("name", name).set("location", "west").set("resource_group_name", "main");
  add_some(random, network, "subnet", [&](const Expr& subnet_name) {
    Body subnet{{"name", subnet_name}, {"address_prefixes", List{"10.0.0.0/24"}}};
    add_some(random, subnet, "delegation", [&](const Expr& own) {
      return Body{{"name", own}}.block("service_delegation", {{"name", subnet_name}});
    });
    return subnet;
  });
  return network;
}

/// @param overridden whether an override file replaces the blocks with other random ones
void check_same_plans(const std::string& schemas, Document doc,
                      Resource (*make)(Random&, const std::string&), bool overridden) {
  Random random(1);
  Document overrides;
  doc.add(Locals({{"prefix", "shop"}}));
  for (int i = 0; i < 40; ++i) {
    doc.add(make(random, "r" + std::to_string(i)));
    if (overridden && i % 2 == 0) overrides.add(make(random, "r" + std::to_string(i)));
  }
  const ReplayJudge judge(schemas);
  const auto native = judge.plan({{"main.tf", to_hcl(doc)}, {"override.tf", to_hcl(overrides)}});
  const auto json = judge.plan({{"main.tf.json", to_json(doc)},
                                {"override.tf.json", to_json(overrides, {.override_file = true})}});
  BOOST_TEST_REQUIRE(native.verdict.valid, native.verdict);
  BOOST_TEST_REQUIRE(json.verdict.valid, json.verdict);
  BOOST_TEST((json.planned.at("planned_values") == native.planned.at("planned_values")));
}

BOOST_AUTO_TEST_SUITE(law_of_syntaxes, *boost::unit_test::label("random"))

BOOST_AUTO_TEST_CASE(security_groups_plan_alike, *needs_recorded_schemas()) {
  check_same_plans("aws-v6-popular__assembled.json", {}, random_group, /*overridden=*/false);
}

BOOST_AUTO_TEST_CASE(nested_and_overridden_blocks_plan_alike, *needs_recorded_schemas()) {
  check_same_plans("azurerm-v4-popular__assembled.json",
                   Document().add(Provider("azurerm").block("features", {})), random_network,
                   /*overridden=*/true);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_syntaxes_tests
