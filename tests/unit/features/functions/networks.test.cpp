// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"
#include "support/linked_libraries.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace evaluate_network_functions_tests {

using namespace tfpp_test;

struct WithNewerFunctions final : tfpp::detail::EvaluationHooks {
  std::optional<bool> may_have_function(std::string_view /*name*/) override { return true; }
};

BOOST_AUTO_TEST_SUITE(evaluate_network_functions)

BOOST_AUTO_TEST_CASE(a_host_number_counts_with_all_its_digits, *needs_linked_libraries()) {
  test_cases({{R"(cidrhost("::/0", pow(2, 64)))", R"("0:0:0:1::")"}});
}

BOOST_AUTO_TEST_CASE(cidrhost_counts_from_either_end) {
  test_cases({
      {R"(cidrhost("10.1.2.3/16", 258))", R"("10.1.1.2")"},
      {R"(cidrhost("10.0.0.0/24", -1))", R"("10.0.0.255")"},
      {R"(cidrhost("10.0.0.0/24", -100))", R"("10.0.0.156")"},
      {R"(cidrhost("10.0.0.0/24", -256))", R"("10.0.0.0")"},
      {R"(cidrhost("fd00::/8", -1))", R"("fdff:ffff:ffff:ffff:ffff:ffff:ffff:ffff")"},
      {R"(cidrhost("::/0", 1e30))", R"("0:c:9f2c:9cd0:4674:edea:4000:0")"},
      {R"(cidrhost("10.0.0.0/24", 256))", call_error},
      {R"(cidrhost("10.0.0.0/24", -257))", call_error},
      {R"(cidrhost("10.0.0.0/24", 1e19))", call_error},
      {R"(cidrhost("10.0.0.0/24", 0.5))", call_error},
      {R"(cidrhost("::/0", 4e38))", call_error},
      {"cidrhost(local.a, 1)", "unknown(string)"},
  });
}

BOOST_AUTO_TEST_CASE(addresses_are_printed_in_their_shortest_form) {
  test_cases({
      {R"(cidrhost("010.0.0.09/032", 0))", R"("10.0.0.9")"},
      {R"(cidrhost("1:0:0:2:0:0:3:00AB/128", 0))", R"("1::2:0:0:3:ab")"},
      {R"(cidrhost("1:0:0:2::/64", 0))", R"("1:0:0:2::")"},
      {R"(cidrhost("1::3:4:5:6:7:8/128", 0))", R"("1:0:3:4:5:6:7:8")"},
      {R"(cidrhost("::1.2.3.4/128", 0))", R"("::102:304")"},
      {R"(cidrhost("::ffff:1.2.3.4/128", 0))", R"("1.2.3.4")"},
      {R"(cidrsubnet("::ffff:10.0.0.0/104", 8, 1))", R"("10.1.0.0/16")"},
  });
}

BOOST_AUTO_TEST_CASE(malformed_prefixes_are_errors) {
  for (const std::string prefix :
       {"", "10.0.0.0", "10.0.0/8", "10.0.0.256/8", "10.0.0.0/33", "10.0.0.0/", "10.0.0.a/8",
        "1:2/8", "1::2::3/8", ":::/8", "1.2.3.4::/8", "::1.2.3/8", "1:2:3:4::5:6:7:8/8",
        "1:2:3:4:5:6:7:8:9/8", "10000::/8", "::/129"}) {
    const std::string start = "(\"" + prefix + '"';
    test_cases({{"cidrhost" + start + ", 0)", call_error},
                {"cidrnetmask" + start + ")", call_error},
                {"cidrsubnet" + start + ", 0, 0)", call_error},
                {"cidrsubnets" + start + ")", argument_error}});
  }
}

BOOST_AUTO_TEST_CASE(cidrnetmask_takes_only_ipv4) {
  test_cases({
      {R"(cidrnetmask("172.16.0.0/12"))", R"("255.240.0.0")"},
      {R"(cidrnetmask("0.0.0.0/0"))", R"("0.0.0.0")"},
      {R"(cidrnetmask("fd00::/8"))", call_error},
  });
}

BOOST_AUTO_TEST_CASE(cidrsubnet_extends_a_prefix) {
  test_cases({
      {R"(cidrsubnet("10.1.2.0/24", 4, 15))", R"("10.1.2.240/28")"},
      {R"(cidrsubnet("fd00:fd12:3456:7890::/56", 16, 162))", R"("fd00:fd12:3456:7800:a200::/72")"},
      {R"(cidrsubnet("10.0.0.0/16", 8, -1))", R"("0.0.1.0/24")"},
      {R"(cidrsubnet("10.0.0.0/16", -8, 0))", R"("10.0.0.0/8")"},
      {R"(cidrsubnet("10.0.0.0/16", -17, 0))", R"("<nil>")"},
      {R"(cidrsubnet("10.0.0.0/16", -15, 2))", call_error},
      {R"(cidrsubnet("0.0.0.0/16", -15, -2))", call_error},
      {R"(cidrsubnet("10.0.0.0/16", 8, 256))", call_error},
      {R"(cidrsubnet("10.0.0.0/16", 17, 0))", call_error},
      {R"(cidrsubnet("10.0.0.0/16", 0.5, 0))", call_error},
  });
}

BOOST_AUTO_TEST_CASE(cidrsubnets_allocates_aligned_subnets_in_order) {
  test_cases({
      {R"(cidrsubnets("10.1.0.0/16", 8, 4))", R"(tolist(["10.1.0.0/24", "10.1.16.0/20"]))"},
      {R"(length(cidrsubnets("10.1.0.0/16")))", "0"},
      {R"(cidrsubnets("10.1.0.0/16", 1, 1, 1))", argument_error},
      {R"(cidrsubnets("10.1.0.0/16", 0))", argument_error},
      {R"(cidrsubnets("10.1.0.0/16", 17))", argument_error},
      {R"(cidrsubnets("fd00::/8", 33))", argument_error},
      {R"(cidrsubnets("0.0.0.0/0", 1))", argument_error},
  });
}

BOOST_AUTO_TEST_CASE(cidrcontains_takes_an_address_or_a_prefix) {
  WithNewerFunctions scope;
  test_cases(scope, {
                        {R"(cidrcontains("10.0.0.0/8", "10.1.2.3"))", "true"},
                        {R"(cidrcontains("10.0.0.0/8", "::ffff:10.1.2.3"))", "true"},
                        {R"(cidrcontains("10.0.0.0/8", "10.0.0.0/7"))", "false"},
                        {R"(cidrcontains("fd00::/8", "fe00::/16"))", "false"},
                        {R"(cidrcontains("10.0.0.0/8", "::1"))", call_error},
                        {R"(cidrcontains("10.0.0.0/8", "x"))", call_error},
                        {R"(cidrcontains("x", "::1"))", call_error},
                    });
}

BOOST_AUTO_TEST_CASE(messages_hide_sensitive_prefixes) {
  BOOST_TEST(detail_of(R"(cidrhost("10.7.0.0/32", 1))").find("10.7") != std::string::npos);
  BOOST_TEST(detail_of(R"(cidrhost(sensitive("10.7.0.0/32"), 1))").find("10.7") ==
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(opentofu_1_13_extends_a_prefix_by_more_than_32_bits) {
  const char* const call = R"(cidrsubnets("fd00::/16", 48, 48)[1])";
  test_cases({{call, argument_error}});
  test_cases({{call, R"("fd00:0:0:1::/64")"}},
             tfpp::grammar::Target{tfpp::grammar::Product::opentofu, {1, 13}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_network_functions_tests
