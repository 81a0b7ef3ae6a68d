// SPDX-License-Identifier: BSL-1.0
// A project can be saved again, whatever its unchanged blocks read.
#include "support/preconditions.hpp"
#include "support/scratch_directory.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <filesystem>
#include <format>
#include <string>

namespace unchanged_blocks_tests {

using namespace tfpp;
namespace fs = std::filesystem;

/// Saves a root, adds an output, and returns the error of the second save. Returns nothing if
/// Terraform could not load the root either.
std::string error_after_an_addition(const Root& root, std::size_t& count) {
  const tfpp_test::ScratchDirectory out;
  if (Project().add(root).save(out.path()).moves["prod"].diagnostics.has_errors()) return {};
  ++count;
  try {
    Project().add(Root(root).file("zz_added.tf", "output zz_added { value = 1 }")).save(out.path());
    return {};
  } catch (const Error& error) {
    return error.what();
  }
}

BOOST_AUTO_TEST_SUITE(unchanged_blocks)

BOOST_AUTO_TEST_CASE(a_repeated_block_may_read_built_in_names_and_iterators) {
  std::size_t count = 0;
  for (const std::string name : {"action", "data", "ephemeral", "provider", "terraform"}) {
    const std::string block = std::format(
        "resource t_a a {{\ncount = 2\nname = local.name\n"
        "dynamic {0} {{\nfor_each = [path.module]\ncontent {{ type = {0}.value }}\n}}\n}}\n",
        name);
    const Root root = Root("prod").file(
        "main.tf", block +
                       "locals { name = terraform.workspace }\n"
                       "module m {\nsource = \"a/b/c\"\nname = terraform.workspace\n}");
    BOOST_TEST(error_after_an_addition(root, count) == "", name);
  }
  BOOST_TEST(count == 5U);
}

BOOST_AUTO_TEST_CASE(a_change_of_another_root_reaches_the_modules_that_read_it) {
  for (const std::string keys :
       {"data.terraform_remote_state.base.outputs.keys",
        R"(jsondecode(file("${path.root}/../base/main.tf.json")).output.keys.value)"}) {
    const bool reads_state = keys.starts_with("data");
    const auto inner = LocalModule("inner").file(
        "main.tf", "resource t_a a { for_each = toset(" + keys + ") }\n" +
                       (reads_state ? "data terraform_remote_state base {\nbackend = \"local\"\n"
                                      "config = { path = \"../base/terraform.tfstate\" }\n}"
                                    : ""));
    const auto outer = LocalModule("outer").file("main.tf", "module m { source = \"../inner\" }");
    const Root app = Root("app").file("main.tf", "module m { source = \"../outer\" }");
    const tfpp_test::ScratchDirectory out;
    const auto save = [&](const Value& all) {
      Project()
          .add(inner, outer, app, Root("base").add(Output("keys").value(all)))
          .save(out.path());
    };
    save(List{"a", "b"});
    BOOST_CHECK_EXCEPTION(save(List{"a"}), Error, [](const Error& error) {
      return std::string(error.what()).contains("module.m.module.m.t_a.a");
    });
  }
}

BOOST_AUTO_TEST_CASE(the_output_of_each_example_can_be_saved_twice) {
  std::size_t count = 0;
  for (const fs::directory_entry& entry :
       fs::recursive_directory_iterator(fs::path(TFPP_TESTS) / "../examples/expected"))
    if (entry.is_directory())
      BOOST_TEST(error_after_an_addition(Root("prod").copy(".", entry.path()), count) == "",
                 entry.path());
  BOOST_TEST(count >= 12U);
}

BOOST_AUTO_TEST_CASE(each_public_module_can_be_saved_twice,
                     *tfpp_test::needs_collected_configurations()) {
  std::size_t count = 0;
  for (const fs::directory_entry& entry :
       fs::directory_iterator(tfpp_test::collected_configurations("corpus/tfjson")))
    if (entry.path().extension() == ".json")
      BOOST_TEST(
          error_after_an_addition(Root("prod").copy("main.tf.json", entry.path()), count) == "",
          entry.path());
  BOOST_TEST_MESSAGE(count << " modules were saved twice");
  BOOST_TEST(count >= 100U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace unchanged_blocks_tests
