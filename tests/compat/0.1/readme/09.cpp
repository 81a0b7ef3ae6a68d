#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  const auto env = Variable("env").default_value("dev").validation(var("env") != "", "no name");
  const auto name = Output("name").value(tmpl("web-{}", env));
  Document().add(env, name).save("main.tf.json");

  TestFile tests;
  tests.add(Run("names").variables({{"env", "prod"}}).assert_(output(name) == "web-prod", "named"),
            Run("refuses").command(Command::plan).variables({{"env", ""}}).expect_failures(env));
  tests.save("main.tftest.json");

  VariableValues({{"env", "prod"}, {"note", "${literal}"}}).save("production.tfvars.json");
  std::cout << to_json(tests, {.layout = Layout::compact}) << '\n';
}
