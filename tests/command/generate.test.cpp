// SPDX-License-Identifier: BSL-1.0
// End-to-end tests of `tfpp gen`. The tests in typed/ compile and run what it generates.
#include "command/tested_command.hpp"
#include "support/fake_program.hpp"
#include "support/process.hpp"
#include "support/terraform.hpp"
#include "support/written.hpp"

#include <boost/test/unit_test.hpp>

#include <chrono>
#include <filesystem>
#include <string>
#include <vector>

namespace generate_tests {

namespace fs = std::filesystem;
using namespace tfpp_test;

const std::string repository = TFPP_TESTS "/../";
const std::string shapes_option =
    "--schemas=" + repository + "tests/unit/features/schemas/shapes.json";
const std::string odd_option =
    "--schemas=" + repository + "tests/unit/document/typed/collisions.json";
const std::string network_path = repository + "tests/unit/document/typed/network";

Files files_in(const fs::path& folder) {
  Files out;
  for (const auto& entry : fs::recursive_directory_iterator(folder))
    if (entry.is_regular_file())
      out[entry.path().lexically_relative(folder).string()] = read_file(entry.path());
  return out;
}

struct Generated {
  ScratchDirectory folder{};

  /// Returns the standard output, or `failed: ` and the standard error.
  std::string gen(std::vector<std::string> arguments) const {
    arguments.insert(arguments.begin(), {tfpp_test::tested_command(), "gen"});
    arguments.push_back("--output=" + folder.path().string());
    const ProcessResult result = run_process(arguments, environment_without("NO_COLOR"));
    return result.status == 0 ? result.out : "failed: " + result.err;
  }
  [[nodiscard]] std::string text(const char* path) const { return read_file(folder.path() / path); }
};

BOOST_FIXTURE_TEST_SUITE(generate, Generated)

BOOST_AUTO_TEST_CASE(two_runs_give_the_same_bytes) {
  const Generated other;
  BOOST_TEST(says(gen({shapes_option, odd_option}), {"38 written"}));
  other.gen({odd_option, shapes_option});
  BOOST_TEST((files_in(folder.path()) == files_in(other.folder.path())));
  BOOST_TEST(says(gen({shapes_option, odd_option}), {"0 written, 38 unchanged, 0 removed"}));
}

BOOST_AUTO_TEST_CASE(the_built_in_classes_are_up_to_date) {
  gen({"--built-in", "--schemas=" + repository + "scripts/generate/backends.json"});
  BOOST_TEST((files_in(folder.path() / "tfpp/api/document/built_in") ==
              files_in(repository + "include/tfpp/api/document/built_in")),
             "run: tfpp gen --built-in --schemas scripts/generate/backends.json -o include");
}

BOOST_AUTO_TEST_CASE(lists_what_the_patterns_select) {
  BOOST_TEST(gen({shapes_option, odd_option, "--name=x", "--list", "--include", "data.*",
                  "function.*", "--exclude", "*.upper", "*.delete"}) ==
             "provider.shapes\tx::shapes::Provider\tx/shapes/provider.hpp\n"
             "data.shapes_image\tx::shapes::data::Image\tx/shapes/data/image.hpp\n"
             "function.parse\tx::shapes::fn::parse\tx/shapes/functions.hpp\n");
  BOOST_TEST(files_in(folder.path()).empty());
}

BOOST_AUTO_TEST_CASE(removes_its_own_stale_headers_and_touches_no_others) {
  gen({shapes_option});
  folder.write({{"providers/mine.hpp", "mine"}});
  gen({shapes_option, "--include=shapes_server"});
  BOOST_TEST(!exists(folder.path() / "providers/shapes/cluster.hpp"));
  BOOST_TEST(text("providers/mine.hpp") == "mine");
  folder.write({{"providers/shapes/gateway.hpp", "mine"}});
  const Files before = files_in(folder.path());
  BOOST_TEST(says(gen({shapes_option}), {"failed: ", "gateway.hpp exists and was not generated"}));
  BOOST_TEST((files_in(folder.path()) == before));
}

BOOST_AUTO_TEST_CASE(headers_carry_the_documentation) {
  gen({shapes_option});
  BOOST_TEST(says(
      text("providers/shapes/server.hpp"),
      {"struct Server\n", "[[deprecated(\"Use size.\")]] Self_ flavor(",
       "/// The `name`.\n  /// Required.", "/// Sensitive", "Self_ password(", "/// Write-only",
       "Self_ password_wo(", "/// A server.",
       "@see "
       "https://registry.terraform.io/providers/hashicorp/shapes/2.3.0/docs/resources/server\n"}));
  BOOST_TEST(says(text("providers/shapes/services/server.hpp"),
                  {"shapes/server.hpp", "shapes/list/server.hpp"}));
  gen({"module", network_path});
  BOOST_TEST(says(
      text("network/module.hpp"),
      {"The address range.", "`can(cidrhost(var.cidr, 0))`: Must be a CIDR block.", "Default: 3"}));
  BOOST_TEST(text("network/module.hpp").find("hunter2") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_depfile_lists_the_inputs) {
  folder.write(
      {{"a b/main.tf.json",
        R"({"resource":{"shapes_server":{"a":{}}},"output":{"o":{"value":"${shapes_server.a.size}"}}})"}});
  gen({"module", (folder.path() / "a b").string(), shapes_option,
       "--depfile=" + (folder.path() / "d").string()});
  BOOST_TEST(says(text("d"), {"a_b/common.hpp:", "a\\ b \\\n", "a\\ b/main.tf.json"}));
  BOOST_TEST(says(text("d"), {"shapes.json"}));
  BOOST_TEST(says(text("a_b/module.hpp"), {"tf::refer<tf::Number>(*this, \"o\")"}));
}

// Ninja compiles the users of the classes only if the target has become newer.
BOOST_AUTO_TEST_CASE(the_target_of_an_unchanged_depfile_is_renewed) {
  const auto run = [&] {
    gen({shapes_option, "--name=infra", "--depfile=" + (folder.path() / "d").string()});
  };
  run();
  const fs::path target = folder.path() / "infra/common.hpp";
  const auto earlier = fs::last_write_time(target) - std::chrono::hours(1);
  for (const fs::path& file : {target, folder.path() / "d"}) fs::last_write_time(file, earlier);
  run();
  BOOST_TEST((fs::last_write_time(target) > earlier));
}

BOOST_AUTO_TEST_CASE(asks_terraform_for_a_provider) {
  const FakeProgram program(R"(case $1 in
    init) grep -q '~> 2.1' main.tf.json && echo '{"@level":"info","@message":"done","type":"log"}' ;;
    providers) cat ')" + repository +
                            R"(tests/unit/features/schemas/shapes.json' ;;
    version) echo '{"terraform_version":"1.11.4"}' ;;
  esac)");
  BOOST_TEST(says(gen({"--provider=hashicorp/shapes", "--version=~> 2.1",
                       "--program=" + program.path().string()}),
                  {" written"}));
  BOOST_TEST(
      says(text("providers/providers.hpp"), {R"({"shapes", "hashicorp/shapes", "~> 2.1"})"}));
}

BOOST_AUTO_TEST_CASE(asks_terraform_for_a_module_that_is_not_a_directory, *needs_terraform()) {
  const std::string source = "file://" + fs::canonical(network_path).string();
  BOOST_TEST(says(gen({"module", source}), {"network: 2 written"}));
  BOOST_TEST(says(text("network/module.hpp"), {"source(\"" + source, "Self_ cidr("}));
}

BOOST_AUTO_TEST_CASE(explains_invalid_input) {
  BOOST_TEST(says(gen({}), {"failed: ", "expected --schemas"}));
  BOOST_TEST(says(gen({shapes_option, "--include=shapes_sever"}),
                  {"failed: ", "Did you mean \"shapes_server\"?"}));
  BOOST_TEST(says(gen({shapes_option, "--name=my-infra"}), {"failed: ", "such as my_infra"}));
  BOOST_TEST(says(gen({shapes_option, "--provider=acme/odd"}),
                  {"failed: ", "they contain hashicorp/shapes"}));
  BOOST_TEST(says(gen({shapes_option, "--version=new"}), {"failed: ", "not a version constraint"}));
  BOOST_TEST(says(gen({"--schemas=none.json"}), {"failed: ", "none.json"}));
  BOOST_TEST(says(gen({"module", "./none"}), {"failed: ", "cannot read the module"}));
  BOOST_TEST(files_in(folder.path()).empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace generate_tests
