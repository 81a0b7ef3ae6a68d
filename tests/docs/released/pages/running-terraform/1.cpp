#include <tfpp/terraform.hpp>
#include <tfpp/tfpp.hpp>

#include <fstream>
#include <iostream>
using namespace tfpp;

int main() {
  const auto env = Variable("env").default_("dev");
  const auto web = Resource("terraform_data", "web").set("input", tmpl("web-{}", env));
  const Document doc = Document().add(env, web, Output("name").value(web.attr("output")));

  const TemporaryDirectory scratch;
  WorkingDirectory directory(find_terraform().value(), scratch.path());
  directory.save("main.tf.json", doc);

  const auto init = directory.init();
  std::cerr << init.diagnostics;
  if (!init) return 1;
  std::cout << directory.plan({.variables = {{"env", "prod"}}}) << '\n';
if (std::getenv("BLOCK_3")) {
if (!directory.plan({.out = "tfplan"})) return 1;
std::cout << directory.apply({.plan_file = "tfplan", .run = {.timeout = std::chrono::minutes(30)}}) << '\n';
std::cout << directory.output().at("name").value.as_string() << '\n';
std::ofstream file("outputs.txt");
for (const auto& [name, output] : directory.output()) file << name << " = " << output.value.json() << '\n';
std::cout << directory.destroy() << '\n';
} else if (std::getenv("BLOCK_5")) {
std::cout << testing::accepted_by_terraform(doc) << '\n';
}
}
