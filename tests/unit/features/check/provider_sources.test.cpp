// SPDX-License-Identifier: BSL-1.0
// Which spellings of a source mean the same provider when a call passes one.
#include "support/scratch_directory.hpp"
#include <tfpp/check.hpp>
#include <tfpp/load_directory.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace provider_sources_tests {

using namespace tfpp;

bool is_mismatch(const std::string& outer, const std::string& inner) {
  const auto requirement = [](const std::string& source) {
    return "terraform {\n  required_providers {\n    p = { source = \"" + source + "\" }\n  }\n}\n";
  };
  const std::string call = R"(provider "p" { alias = "hub" }
module "m" {
  source    = "./m"
  providers = { p = p.hub }
}
)";
  const tfpp_test::ScratchDirectory directory;
  directory.write({{"main.tf", requirement(outer) + call}, {"m/main.tf", requirement(inner)}});
  bool is_found = false;
  for (const Diagnostic& found : check(load_directory(directory.path())))
    is_found = is_found || found.violates(rules::mismatching_provider);
  return is_found;
}

BOOST_AUTO_TEST_SUITE(provider_sources)

BOOST_AUTO_TEST_CASE(case_and_a_default_registry_make_no_other_provider) {
  BOOST_TEST(!is_mismatch("Azure/azapi", "azure/azapi"));
  BOOST_TEST(!is_mismatch("registry.opentofu.org/hashicorp/random", "hashicorp/random"));
  BOOST_TEST(is_mismatch("azure/azapi", "other/azapi"));
  BOOST_TEST(is_mismatch("example.com/azure/azapi", "azure/azapi"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace provider_sources_tests
