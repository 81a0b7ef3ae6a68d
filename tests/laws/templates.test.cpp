// SPDX-License-Identifier: BSL-1.0
// Law T1: a rendered template means what the template means with those values, and holds nothing
// that the values have decided.
#include "laws/random_template.hpp"
#include "support/sample.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include "unit/features/templates/rendering.hpp"
#include <tfpp/access.hpp>
#include <tfpp/api/tools/terraform/program.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <map>
#include <string>
#include <vector>

namespace law_of_templates_tests {

using namespace tfpp;
using namespace tfpp_test;

constexpr const char* outer_block = "resource \"terraform_data\" \"outer\" { input = 5 }\n";

std::string random_outputs(RandomTemplate& random) {
  std::string text(RandomTemplate::declarations);
  for (const char type : {'B', 'S', 'O', 'L', 'M'}) {
    const std::string name(1, type);
    text += "locals {\n" + name + " = " + random.expand("@" + name, 2) + "\n}\n";
    random.add_leaf(type, "local." + name);
  }
  for (int i = 0; i < 60; ++i)
    text += "output \"o" + std::to_string(i) + random.expand("\" {\nvalue = @A\n}\n", 2 + i % 3);
  random.add_leaf('Q', "each.value.note");
  random.add_leaf('B', "(each.value.tls != null)");
  random.add_leaf('L', "try(each.value.tls.hosts, [])");
  random.add_leaf('M', "merge(each.value.tags, var.m)");
  return text + random.expand(R"(
    resource "terraform_data" "each" {
      for_each = { for i, x in var.o : i => x }
      input    = [@B, @Q, @L, @M, each.value.port]
    }
    output "each" { value = { for k, x in terraform_data.each : k => x.input } }
  )",
                              2);
}

/// Some of their arguments may be unset in each instance.
constexpr const char* blocks_with_instances = R"(
  resource "aws_security_group" "each" {
    for_each    = { for i, x in var.o : i => x }
    description = each.value.port > @N ? @Q : null
    name        = try(each.value.tls.hosts[0], null)
    dynamic "ingress" {
      for_each = [for host in try(each.value.tls.hosts, []) : host if @B]
      content {
        from_port = each.value.port
        to_port   = ingress.key
        protocol  = ingress.value
        self      = ingress.key > @N ? true : null
      }
    }
  }
  resource "aws_security_group" "counted" {
    count       = length(var.l)
    description = count.index > @N ? var.l[count.index] : null
  }
)";

Document rendered_with(const Document& model, const std::string& inputs) {
  Object values;
  for (const auto& [name, value] :
       template_of("locals {" + inputs + "}").blocks().front().arguments())
    values.set(name, value);
  return render_template(model, values).add(template_of(outer_block));
}

void check_nothing_is_decided(const Document& result) {
  const std::string text = to_hcl(result);
  for (const char* trace :
       {"var.", "false ?", "%{if true}", "%{if false}", "if true]", "(true &&", "(false ||"})
    BOOST_TEST(text.find(trace) == std::string::npos, "the result has " << trace << " in " << text);
  for (const BlockView& block : result.blocks()) {
    for (const auto& [name, value] : block.arguments()) {
      const std::string code = to_native(value);
      if (name == "count" || name == "for_each")
        BOOST_TEST((code != "0" && code != "{}" && code != "toset([])"), block.address());
      // `try` and `can` notice whether the collection of such a loop fails.
      if (!code.contains("try(") && !code.contains("can("))
        BOOST_TEST(code.find("if false") == std::string::npos, code);
    }
  }
}

/// Each data source gets a resource in another way. Only `own` refers to one directly.
constexpr const char* data_sources = R"(
  variable "path" { type = string }
  variable "all" {}
  variable "names" {}
  variable "tag" {}
  resource "terraform_data" "inner" { input = { path = "other.json", tag = var.tag } }
  locals { paths = [for name in var.names : terraform_data.inner.input.path] }
  data "terraform_remote_state" "given" {
    backend = "local"
    config  = { path = var.path }
  }
  data "terraform_remote_state" "counted" {
    count   = var.path == "" ? 0 : 1
    backend = "local"
    config  = { path = try(var.all[5].input.path, var.all[0].input.path) }
  }
  data "terraform_remote_state" "each" {
    for_each = toset([var.path])
    backend  = "local"
    config   = { path = each.key }
  }
  data "terraform_remote_state" "unrolled" {
    backend = "local"
    config  = { path = [for path in local.paths : path][0] }
  }
  data "terraform_remote_state" "own" {
    backend = "local"
    config  = { path = terraform_data.inner.input.path }
  }
  resource "terraform_data" "user" {
    for_each         = toset(["given", "counted", "each", "unrolled", "own"])
    triggers_replace = {
      given    = data.terraform_remote_state.given.outputs
      counted  = data.terraform_remote_state.counted[0].outputs
      each     = data.terraform_remote_state.each["other.json"].outputs
      unrolled = data.terraform_remote_state.unrolled.outputs
      own      = data.terraform_remote_state.own.outputs
    }[each.key]
  }
)";

constexpr const char* caller_of_data_sources = R"(
  variable "release" { default = 1 }
  resource "terraform_data" "hub" {
    count = 1
    input = { path = "other.json", tag = var.release }
  }
  module "original" {
    source = "./original"
    path   = terraform_data.hub[0].input.path
    all    = terraform_data.hub
    names  = ["a"]
    tag    = var.release
  }
)";

/// Applies `files`, and returns the plan for `release = 2`.
boost::json::value second_plan(const Files& files) {
  const ScratchDirectory directory;
  directory.write(files);
  const auto run = [&](const std::vector<std::string>& command) {
    const CommandOutput output = TerraformProgram(TerraformJudge::program())
                                     .run(command, directory.path(), without_settings());
    BOOST_TEST_REQUIRE(output.status == 0, output.out << output.err);
    return output.out;
  };
  run({"get"});
  run({"apply", "-auto-approve", "-input=false"});
  run({"plan", "-input=false", "-var=release=2", "-out=plan"});
  return boost::json::parse(run({"show", "-json", "plan"}));
}

/// Returns the actions for the addresses that have `prefix`, by the address without it.
std::map<std::string, std::string> actions_of(const boost::json::value& plan,
                                              const std::string& prefix) {
  std::map<std::string, std::string> actions;
  for (const boost::json::value& change : plan.at("resource_changes").as_array()) {
    std::string address(change.at("address").as_string());
    if (const std::size_t at = address.find(prefix); at != std::string::npos)
      actions[address.erase(at, prefix.size())] = serialize(change.at("change").at("actions"));
  }
  return actions;
}

BOOST_AUTO_TEST_SUITE(law_of_templates, *boost::unit_test::label("random"))

BOOST_AUTO_TEST_CASE(expressions_keep_their_values, *needs_terraform()) {
  Random random(1);
  for (std::size_t round = 0; round < sampled(64); ++round) {
    RandomTemplate generator(random);
    const std::string inputs = generator.expand(RandomTemplate::values, 0);
    const std::string text = random_outputs(generator);
    const Document model = template_of(text);
    const Document native = rendered_with(model, inputs);
    const Document json = rendered_with(load(to_json(model)).value(), inputs);
    check_nothing_is_decided(native);
    const std::string root = "module \"original\" {\nsource = \"./original\"" + inputs + R"(}
      module "native" { source = "./native" }
      module "json" { source = "./json" }
      output "original" { value = module.original }
      output "native" { value = module.native }
      output "json" { value = module.json }
    )" + outer_block;
    const auto outputs = TerraformJudge::init_and_outputs({{"main.tf", root},
                                                           {"original/main.tf", text},
                                                           {"native/main.tf", to_hcl(native)},
                                                           {"json/main.tf.json", to_json(json)}});
    for (const auto& [name, expected] : outputs.at("original").as_object()) {
      const std::string address = "output." + std::string(name);
      BOOST_TEST_INFO_SCOPE(inputs << to_native(model.at(address).get("value")) << "\nbecame\n"
                                   << to_native(native.at(address).get("value")));
      for (const char* syntax : {"native", "json"})
        BOOST_TEST(serialize(outputs.at(syntax).at(name)) == serialize(expected));
    }
  }
}

BOOST_AUTO_TEST_CASE(blocks_plan_alike, *needs_recorded_schemas()) {
  Random random(2);
  const ReplayJudge judge("aws-v6-popular__assembled.json");
  for (std::size_t round = 0; round < sampled(8); ++round) {
    RandomTemplate generator(random);
    const std::string inputs = generator.expand(RandomTemplate::values, 0);
    std::string text(RandomTemplate::declarations);
    for (int i = 0; i < 20; ++i) {
      text += "resource \"aws_security_group\" \"g" + std::to_string(i) +
              generator.expand(R"(" {
        count       = @B ? 1 : 0
        description = @Q
        tags        = @M
        depends_on  = [terraform_data.counted]
        dynamic "ingress" {
          for_each = @O
          content {
            description = ingress.value.note
            from_port   = ingress.key
            to_port     = ingress.value.port
            protocol    = @S
            cidr_blocks = try(ingress.value.tls.hosts, @L)
          }
        }
      }
      )",
                               2);
    }
    text += generator.expand(blocks_with_instances, 1);
    const Document result = rendered_with(template_of(text), inputs);
    check_nothing_is_decided(result);
    // The template gets its values from a variable file, so that all addresses are equal.
    std::string constants = inputs;
    for (const auto& [from, to] :
         {std::pair<std::string, std::string>{"terraform_data.outer.input", "5"},
          {"terraform_data.outer[*].input", "[5]"}})
      for (std::size_t at = 0; (at = constants.find(from)) != std::string::npos;)
        constants.replace(at, from.size(), to);
    const auto expected =
        judge.plan({{"main.tf", text + outer_block}, {"terraform.tfvars", constants}});
    const auto actual = judge.plan({{"main.tf.json", to_json(result)}});
    BOOST_TEST_REQUIRE(expected.verdict.valid, expected.verdict);
    BOOST_TEST_REQUIRE(actual.verdict.valid, actual.verdict);
    BOOST_TEST((actual.planned.at("resource_changes") == expected.planned.at("resource_changes")));
  }
}

BOOST_AUTO_TEST_CASE(a_change_of_the_caller_plans_alike, *needs_terraform()) {
  const Object values{{"path", expr("terraform_data.hub[0].input.path")},
                      {"all", expr("terraform_data.hub")},
                      {"names", List{"a"}},
                      {"tag", var("release")}};
  Document filled = template_of(data_sources);
  Document results;
  Scope(results, "rendered").add(render_template(filled, values));
  fill_variables(filled, values);
  Scope(results, "filled").add(filled);
  const boost::json::value plan = second_plan(
      {{"main.tf", caller_of_data_sources},
       {"original/main.tf", data_sources},
       {"results.tf.json", to_json(results)},
       {"other.json", R"({"version": 4, "outputs": {"a": {"value": 1, "type": "number"}}})"}});
  const auto expected = actions_of(plan, "module.original.");
  BOOST_TEST(expected.at("terraform_data.user[\"given\"]") == R"(["no-op"])");
  BOOST_TEST(expected.at("terraform_data.user[\"own\"]") == R"(["delete","create"])");
  for (const char* prefix : {"rendered_", "filled_"})
    BOOST_TEST((actions_of(plan, prefix) == expected), serialize(plan.at("resource_changes")));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_templates_tests
