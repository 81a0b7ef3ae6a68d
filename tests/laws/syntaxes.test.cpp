// SPDX-License-Identifier: BSL-1.0
// The law of syntaxes: without schemas, a nested block plans as it does in HCL, by whichever way it
// has arrived. Terraform judges.
#include "block_ways.hpp"
#include "support/preconditions.hpp"
#include "support/process.hpp"
#include "support/random_values.hpp"
#include "support/terraform.hpp"
#include <tfpp/check.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <fstream>
#include <iterator>
#include <set>
#include <string>
#include <vector>

namespace law_of_syntaxes_tests {

using namespace tfpp;
using namespace tfpp_test;
namespace json = boost::json;

/// A type of nested block, and a resource that has it.
struct Nested {
  std::string resource;
  json::object arguments;
  std::string type;
  json::object (*make)(Random&, const std::string& name);
  /// Whether the table has it. HCL needs that, or schemas, to write data as blocks.
  bool is_in_table = true;
  bool is_single = false;
};

bool chance(Random& random, int one_in) { return random.between(1, one_in) == 1; }

json::object rule(Random& random, const std::string& name) {
  json::object out{{"description", name}, {"from_port", 1}, {"to_port", 2}, {"protocol", "tcp"}};
  if (chance(random, 2)) out["cidr_blocks"] = json::array{"10.0.0.0/8"};
  if (chance(random, 2)) return out;
  for (const char* member :
       {"cidr_blocks", "ipv6_cidr_blocks", "prefix_list_ids", "security_groups", "self"})
    out.emplace(member, nullptr);
  return out;
}

json::object disk(Random& /*random*/, const std::string& name) { return {{"device_name", name}}; }
json::object timeouts(Random& /*random*/, const std::string& /*name*/) {
  return {{"create", "5m"}};
}

/// Data may have an object where there is one block.
json::value one(Random& random, const json::object& body) {
  if (chance(random, 2)) return body;
  return json::array({body});
}

json::object subnet(Random& random, const std::string& name) {
  json::object out{{"name", name}, {"address_prefixes", json::array{"10.0.0.0/24"}}};
  json::object service{{"name", "Microsoft.Web/serverFarms"}};
  if (chance(random, 2)) service["actions"] = nullptr;
  if (!chance(random, 3))
    out["delegation"] = one(random, {{"name", name}, {"service_delegation", one(random, service)}});
  return out;
}

json::object site(Random& random, const std::string& name) {
  const json::object headers{{"x_azure_fdid", json::array{"a"}}};
  return {{"ip_restriction", one(random, {{"name", name}, {"headers", one(random, headers)}})}};
}

/// The same resource twice: by random ways, and by plain calls of `block`.
struct Twins {
  Resource arrived;
  Resource plain;
};

Twins random_twins(Random& random, const Nested& nested, const std::string& name) {
  Resource empty(nested.resource, name);
  empty.set_arguments(nested.arguments);
  json::array data;
  for (int i = nested.is_single ? 1 : random.between(0, 3); i > 0; --i)
    data.push_back(nested.make(random, nested.type + std::to_string(i)));
  const Way way = random_way(random);
  const bool has_generator = !nested.is_single && chance(random, 3);
  const bool has_empty_list = chance(random, 2) && (nested.is_in_table || way != Way::loaded_hcl);

  Twins twins{empty, empty};
  if (has_empty_list) twins.arrived.set(nested.type, List{});
  if (!data.empty()) add_by(way, twins.arrived, nested.type, data);
  twins.arrived = reloaded_by(way, twins.arrived);

  add_by(Way::block, twins.plain, nested.type, data);
  if (has_generator) {
    const auto generator = Dynamic(nested.type)
                               .for_each(local("once"))
                               .content(body_of(nested.make(random, "generated")));
    twins.arrived.dynamic(generator);
    twins.plain.dynamic(generator);
  } else if (has_empty_list && data.empty() && nested.is_in_table) {
    twins.plain.set(nested.type, List{});
  }
  return twins;
}

std::string resource_of(const std::string& file) {
  return file.substr(0, file.find_first_of("_."));
}

/// Returns the resources for which `check` has an error. Terraform must reject exactly these.
std::set<std::string> rejected_in(const ReplayJudge& judge, const Files& files) {
  const ScratchDirectory directory;
  directory.write(files);
  std::set<std::string> by_check;
  for (const Diagnostic& found : check(load_directory(directory.path()))) {
    if (found.severity == Severity::error)
      by_check.insert(found.address.substr(found.address.find('.') + 1));
  }
  std::set<std::string> by_terraform;
  for (const Complaint& found : judge.validate(files).diagnostics)
    if (found.severity == "error") by_terraform.insert(resource_of(found.filename));
  BOOST_TEST(by_check == by_terraform, boost::test_tools::per_element());
  return by_check;
}

void check_law(const ReplayJudge& judge, Document common, const std::vector<Nested>& types) {
  Random random(1);
  common.add(Locals({{"once", List{1}}}));
  Files plain{{"common.tf", to_hcl(common)}};
  Files as_hcl = plain;
  Files as_json = plain;
  const auto add = [&](const Nested& nested, const std::string& name, const std::string& file) {
    const Twins twins = random_twins(random, nested, name);
    plain[file + ".tf"] = to_hcl(Document().add(twins.plain));
    as_hcl[file + ".tf"] = to_hcl(Document().add(nested.is_in_table ? twins.arrived : twins.plain));
    as_json[file + ".tf.json"] = to_json(Document().add(twins.arrived));
  };
  for (std::size_t i = 0; i < 120; ++i) {
    const Nested& nested = types[i % types.size()];
    const std::string name = "r" + std::to_string(i);
    add(nested, name, name);
    if (chance(random, 3)) add(nested, name, name + "_override");
  }

  // An override cannot mix a list with `dynamic` blocks, so such a resource has no plan.
  std::set<std::string> rejected = rejected_in(judge, as_json);
  rejected.merge(rejected_in(judge, as_hcl));
  for (const std::string& name : rejected) {
    BOOST_TEST(plain.contains(name + "_override.tf"), name);
    for (Files* const files : {&plain, &as_hcl, &as_json})
      std::erase_if(*files, [&](const auto& file) { return resource_of(file.first) == name; });
  }

  const auto expected = judge.plan(plain);
  BOOST_TEST_REQUIRE(expected.verdict.valid, expected.verdict);
  const auto resources_in = [](const ReplayJudge::Plan& plan) {
    return plan.planned.at("planned_values").at("root_module").at("resources").as_array();
  };
  for (const Files* const files : {&as_json, &as_hcl}) {
    const auto plan = judge.plan(*files);
    BOOST_TEST_REQUIRE(plan.verdict.valid, plan.verdict);
    BOOST_TEST(resources_in(plan) == resources_in(expected), boost::test_tools::per_element());
  }
}

/// Returns a few types of the AWS provider's schemas, because a small file loads faster.
std::string some_aws_schemas(const std::vector<Nested>& types) {
  std::ifstream file(environment_variable("TFPP_REAL_SCHEMAS"));
  json::parse_options options;
  options.max_depth = 256;
  const json::value all =
      json::parse(std::string(std::istreambuf_iterator<char>(file), {}), {}, options);
  json::object providers;
  for (const auto& provider : all.at("provider_schemas").as_object()) {
    if (!provider.key().ends_with("/aws")) continue;
    json::object resources;
    for (const Nested& nested : types)
      resources[nested.resource] = provider.value().at("resource_schemas").at(nested.resource);
    providers[provider.key()] = {{"provider", provider.value().at("provider")},
                                 {"resource_schemas", resources}};
  }
  return json::serialize(json::object{{"format_version", "1.0"}, {"provider_schemas", providers}});
}

BOOST_AUTO_TEST_SUITE(law_of_syntaxes, *boost::unit_test::label("random"))

BOOST_AUTO_TEST_CASE(blocks_of_aws_plan_alike, *needs_real_schemas()) {
  const std::vector<Nested> types{
      {"aws_security_group", {}, "ingress", rule},
      {"aws_security_group", {}, "egress", rule},
      {"aws_security_group", {}, "timeouts", timeouts, /*is_in_table=*/false, /*is_single=*/true},
      {"aws_instance", {{"ami", "a"}}, "ebs_block_device", disk, /*is_in_table=*/false}};
  const ScratchDirectory directory;
  directory.write({{"schemas.json", some_aws_schemas(types)}});
  check_law(ReplayJudge((directory.path() / "schemas.json").string()), {}, types);
}

BOOST_AUTO_TEST_CASE(blocks_inside_blocks_plan_alike, *needs_recorded_schemas()) {
  const json::object place{{"name", "a"}, {"location", "west"}, {"resource_group_name", "main"}};
  json::object app = place;
  app["service_plan_id"] = "plan";
  check_law(ReplayJudge("azurerm-v4-popular__assembled.json"),
            Document().add(Provider("azurerm").block("features", {})),
            {{"azurerm_virtual_network", place, "subnet", subnet},
             {"azurerm_linux_web_app", app, "site_config", site, true, /*is_single=*/true}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_syntaxes_tests
