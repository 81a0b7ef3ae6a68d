// SPDX-License-Identifier: BSL-1.0
#include "support/call_judge.hpp"
#include "support/encodable_values.hpp"
#include "support/linked_libraries.hpp"
#include "support/terraform.hpp"
#if TFPP_TEST_HAS_FUNCTIONS
#include "support/throwaway_key.hpp"
#endif

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace hashes_conformance_tests {

using namespace tfpp_test;

std::string uuid_arguments(Random& random) {
  static constexpr std::string_view spaces[] = {"dns",
                                                "url",
                                                "oid",
                                                "x500",
                                                "DNS",
                                                "743ac3c0-3bf7-4a5b-9e6c-59360447c757",
                                                "743AC3C03BF74A5B9E6C59360447C757",
                                                "{743ac3c0-3bf7-4a5b-9e6c-59360447c757}",
                                                "(743ac3c0-3bf7-4a5b-9e6c-59360447c757x",
                                                "urn:UUID:743ac3c0-3bf7-4a5b-9e6c-59360447c757",
                                                "urx:uuid:743ac3c0-3bf7-4a5b-9e6c-59360447c757",
                                                "743ac3c0_3bf7-4a5b-9e6c-59360447c757",
                                                "g43ac3c0-3bf7-4a5b-9e6c-59360447c757"};
  return disturbed(random,
                   {native_string(random.pick(spaces)), native_string(encodable_text(random))});
}

BOOST_AUTO_TEST_SUITE(hashes_conformance, *needs_terraform() * needs_linked_libraries())

BOOST_AUTO_TEST_CASE(hash_functions_agree_with_terraform, *random_test()) {
  static constexpr std::string_view paths[] = {"text", "binary", "empty", "./text", "missing", "."};
  std::vector<CallMaker> makers = {{"uuidv5", uuid_arguments}};
  for (const std::string name :
       {"md5", "sha1", "sha256", "sha512", "base64sha256", "base64sha512"}) {
    makers.push_back(string_calls(name, encodable_text));
    makers.push_back(
        string_calls("file" + name, [](Random& random) { return random.pick(paths); }));
  }
  test_random_calls(makers, {{"text", "e\u0301\r\n"}, {"binary", "\xFF\xFE\x01"}, {"empty", ""}});
}

#if TFPP_TEST_HAS_FUNCTIONS
BOOST_AUTO_TEST_CASE(rsadecrypt_agrees_with_terraform, *random_test()) {
  const ThrowawayKey key;
  const std::string usual = ThrowawayKey::pem("RSA PRIVATE KEY", key.pkcs1());
  const std::vector<std::string> valid = {usual, "a note\n" + usual + "more",
                                          usual.substr(0, usual.size() - 1),
                                          ThrowawayKey::pem("PRIVATE KEY", key.pkcs8())};
  const std::vector<std::string> invalid = {
      " " + usual, ThrowawayKey::pem("RSA PRIVATE KEY", ThrowawayKey().pkcs1())};
  const std::vector<std::string> unread = {
      ThrowawayKey::pem("OPENSSH PRIVATE KEY", key.openssh()),
      usual.substr(0, 200),
      std::string(usual).insert(usual.find('\n'), "\nProc-Type: 4,ENCRYPTED\nDEK-Info: x\n"),
      ThrowawayKey::pem("RSA PRIVATE KEY", key.pkcs8()),
      ThrowawayKey::pem("RSA PRIVATE KEY", key.pkcs1().substr(0, 99)),
      ThrowawayKey::pem("ENCRYPTED PRIVATE KEY", key.pkcs8()),
      ThrowawayKey::pem("OPENSSH PRIVATE KEY", key.openssh("\2")),
      ThrowawayKey::pem("OPENSSH PRIVATE KEY", key.pkcs1())};
  const auto arguments = [&](Random& random) {
    static constexpr std::string_view pieces[] = {"AAAA", "\n", "!"};
    const std::string ciphertext = key.encrypted(hostile_text(random, 6));
    return disturbed(random,
                     {native_string(damaged(random, ciphertext, pieces)),
                      native_string(random.pick(random.between(0, 2) == 0 ? invalid : valid))});
  };
  const auto with_unread_key = [&](Random& random) {
    return native_string(key.encrypted("a")) + ", " +
           native_string(random.pick(random.between(0, 2) == 0 ? valid : unread));
  };
  // Versions of Go differ on a ciphertext that is too long but starts with zero bytes.
  test_random_calls({{"rsadecrypt", arguments, 1}});
  // Such keys give an unknown result, which is never wrong.
  test_random_calls({{"rsadecrypt", with_unread_key, 100}});
}
#endif

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hashes_conformance_tests
