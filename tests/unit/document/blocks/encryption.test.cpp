// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/blocks/encryption.hpp>
#include <tfpp/blocks/language.hpp>
#include <tfpp/blocks/terraform.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace blocks_encryption_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(encryption)

BOOST_AUTO_TEST_CASE(writes_key_providers_methods_and_targets) {
  const auto key = KeyProvider("pbkdf2", "k").set("passphrase", var("p"));
  const auto aes = EncryptionMethod("aes_gcm", "m").set("keys", key.ref());
  const EncryptionMethod none("unencrypted", "n");
  BOOST_TEST(
      written(Terraform().encryption(
          Encryption()
              .key_provider(key)
              .method(aes)
              .method(none)
              .state(EncryptionTarget(aes).enforced(true).fallback(EncryptionTarget(none)))
              .plan(EncryptionTarget(aes))
              .remote_states(EncryptionTarget(none), {{"net", EncryptionTarget(aes)}}))) ==
      R"({"terraform":{"encryption":{"key_provider":{"pbkdf2":{"k":{"passphrase":"${var.p}"}}},)"
      R"("method":{"aes_gcm":{"m":{"keys":"${key_provider.pbkdf2.k}"}},"unencrypted":{"n":{}}},)"
      R"("state":{"method":"method.aes_gcm.m","enforced":true,)"
      R"("fallback":{"method":"method.unencrypted.n"}},"plan":{"method":"method.aes_gcm.m"},)"
      R"("remote_state_data_sources":{"default":{"method":"method.unencrypted.n"},)"
      R"("remote_state_data_source":{"net":{"method":"method.aes_gcm.m"}}}}}})");
}

BOOST_AUTO_TEST_CASE(stores_metadata_under_another_name) {
  BOOST_TEST(says(written(Terraform().encryption(Encryption().key_provider(
                      KeyProvider("pbkdf2", "k").encrypted_metadata_alias("a")))),
                  {R"("k":{"encrypted_metadata_alias":"a"})"}));
}

BOOST_AUTO_TEST_CASE(only_state_and_plan_can_be_enforced) {
  const EncryptionMethod aes("aes_gcm", "m");
  BOOST_TEST(
      rejects([&] { return Encryption().remote_states(EncryptionTarget(aes).enforced(true)); },
              {"default", "enforced"}));
}

BOOST_AUTO_TEST_CASE(writes_the_language_of_a_module) {
  BOOST_TEST(written(Language().compatible_with(">= 1.12").edition("tofu2024")) ==
             R"({"language":{"compatible_with":{"opentofu":">= 1.12"},"edition":"tofu2024"}})");
  BOOST_TEST(rejects([] { return Language().compatible_with("new"); },
                     {"compatible_with", "opentofu", "constraint"}));
}

BOOST_AUTO_TEST_CASE(providers_can_be_required_by_templates) {
  BOOST_TEST(written(Terraform().required_provider(
                 "x", {.source = "a.io/${var.o}/x", .version = "${local.v}"})) ==
             R"({"terraform":{"required_providers":{"x":{"source":"a.io/${var.o}/x",)"
             R"("version":"${local.v}"}}}})");
  BOOST_TEST(rejects([] { return Terraform().required_provider("x", {.version = "new"}); },
                     {"constraint"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace blocks_encryption_tests
