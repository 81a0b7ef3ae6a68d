#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
using namespace tfpp;

int main() {
  const auto env = Variable("env").validation(var("env") != "", "Name an environment.");
  const auto name = Output("name").value(tmpl("web-{}", env));
  Document().add(env, name).save("main.tf.json");

  TestFile tests;
  tests.add(Run("names").variables({{"env", "prod"}}).assert_(output(name) == "web-prod", "Wrong name."),
            Run("rejects").command(Command::plan).variables({{"env", ""}}).expect_failures(env));
  tests.save("main.tftest.hcl");
  std::cout << to_hcl(tests);
if (std::getenv("BLOCK_9")) {
TestFile mocked;
mocked.add(MockProvider("aws").mock_data(MockData("aws_ami").defaults({{"id", "ami-1"}})));
mocked.add(OverrideModule(module("net")).outputs({{"vpc_id", "vpc-1"}}));
std::cout << to_hcl(mocked);
}
}
