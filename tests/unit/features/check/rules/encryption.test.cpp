// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/encryption.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_encryption_tests {

using namespace tfpp_test;

std::string reported(const std::string& encryption, const tfpp::CheckOptions& options = {}) {
  return checked({{"main.tf.json", R"({"terraform":{"encryption":{)" + encryption + "}}}"}},
                 options);
}

BOOST_AUTO_TEST_SUITE(check_encryption)

BOOST_AUTO_TEST_CASE(key_providers_refer_to_each_other) {
  const std::string chained = R"("key_provider":{"external":{"v":{"command":["x"]}},
    "pbkdf2":{"k":{"chain":"${key_provider.external.v}"}}})";
  for (const std::uint8_t minor : std::initializer_list<std::uint8_t>{10, 11, 12})
    BOOST_TEST(reported(chained, for_opentofu(minor)) == "");
  BOOST_TEST(reported(chained) == "");
  BOOST_TEST(
      reported(R"("key_provider":{"pbkdf2":{"k":{"chain":"${key_provider.external.v}"}}})") ==
      "main.tf.json:1:71 undeclared-encryption: Reference to undeclared key provider\n");
}

BOOST_AUTO_TEST_CASE(chain_accepts_a_bare_reference_since_1_12) {
  const std::string bare = R"("key_provider":{"external":{"v":{"command":["x"]}},
    "pbkdf2":{"k":{"chain":"key_provider.external.v"}}})";
  BOOST_TEST(reported(bare, for_opentofu(12)) == "");
  BOOST_TEST(reported(bare) == "");
  BOOST_TEST(reported(bare, for_opentofu(11)) ==
             "main.tf.json:2:28 unsuitable-value-type: Unsuitable value type\n");
  BOOST_TEST(reported(R"("key_provider":{"pbkdf2":{"k":{"chain":"key_provider.external.v"}}})") ==
             "main.tf.json:1:69 undeclared-encryption: Reference to undeclared key provider\n");
}

BOOST_AUTO_TEST_CASE(methods_refer_to_key_providers) {
  BOOST_TEST(reported(R"("method":{"aes_gcm":{"m":{"keys":"${key_provider.a.b}"}}})") ==
             "main.tf.json:1:65 undeclared-encryption: Reference to undeclared key provider\n");
  BOOST_TEST(
      reported(R"("method":{"aes_gcm":{"m":{"keys":"key_provider.a.b"}}})", for_opentofu(10)) ==
      "main.tf.json:1:63 undeclared-encryption: Reference to undeclared key provider\n");
  BOOST_TEST(reported(R"("key_provider":{"a":{"b":{}}},"method":{"aes_gcm":{"m":{)"
                      R"("keys":"key_provider.a.b"}}})",
                      for_opentofu(10)) == "");
  BOOST_TEST(reported(R"("method":{"aes_gcm":{"m":{"keys":"${key_provider.a}"}}})") ==
             "main.tf.json:1:65 encryption-reference: Invalid Key Provider expression format\n");
}

BOOST_AUTO_TEST_CASE(targets_name_methods) {
  const std::string method = R"("method":{"aes_gcm":{"m":{"keys":"x"}}},)";
  BOOST_TEST(reported(method + R"("state":{"method":"method.aes_gcm.m"})") == "");
  for (const std::string target : {"state", "plan"}) {
    BOOST_TEST(
        reported(method + '"' + target + R"(":{"method":"method.aes_gcm.o"})")
            .ends_with("undeclared-encryption: Reference to undeclared encryption method\n"));
    BOOST_TEST(
        reported(method + '"' + target + R"(":{"fallback":{"method":"method.aes_gcm.o"}})")
            .ends_with("undeclared-encryption: Reference to undeclared encryption method\n"));
  }
  BOOST_TEST(reported(method + R"("remote_state_data_sources":{"default":{"method":"method.x.y"}})")
                 .ends_with("undeclared-encryption: Reference to undeclared encryption method\n"));
  for (const std::string wrong : {"aes_gcm.m", "method.aes_gcm", "method.aes_gcm.m.x", "var.a.b"})
    BOOST_TEST(reported(method + R"("state":{"method":")" + wrong + "\"}")
                   .ends_with("encryption-reference: Invalid encryption method identifier\n"),
               wrong);
}

BOOST_AUTO_TEST_CASE(enforced_requires_a_method_that_encrypts) {
  const std::string method = R"("method":{"unencrypted":{"m":{}}},)";
  BOOST_TEST(reported(method + R"("state":{"method":"method.unencrypted.m","enforced":true})")
                 .ends_with("enforced-encryption: Unencrypted method is forbidden\n"));
  BOOST_TEST(reported(method + R"("state":{"method":"method.unencrypted.m"})") == "");
}

BOOST_AUTO_TEST_CASE(other_references_are_checked_as_usual) {
  BOOST_TEST(reported(R"("key_provider":{"pbkdf2":{"k":{"passphrase":"${var.gone}"}}})")
                 .ends_with("undeclared-variable: Reference to undeclared input variable\n"));
  BOOST_TEST(checked({{"main.tf.json", R"({"output":{"o":{"value":"${key_provider.a.b}"}}})"}})
                 .ends_with("undeclared-resource: Reference to undeclared resource\n"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_encryption_tests
