// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"
#include "support/linked_libraries.hpp"
#include <tfpp/impl/features/functions/linked/crypto.hpp>
#if TFPP_TEST_HAS_FUNCTIONS
#include "support/throwaway_key.hpp"
#endif

#include <boost/test/unit_test.hpp>

#include <string>

namespace hash_function_tests {

using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(hash_functions)

BOOST_AUTO_TEST_CASE(hashes_need_their_library_but_some_errors_do_not) {
  const Unlinked<tfpp::detail::CryptoLibrary> unlinked;
  test_lacking({{"md5(1)", "md5"},
                {R"(filesha1("a.txt"))", "filesha1"},
                {R"(uuidv5("dns", "a"))", "uuidv5"},
                {R"(rsadecrypt("", "-----BEGIN PRIVATE KEY-----\n-----END PRIVATE KEY-----"))",
                 "rsadecrypt"}});
  test_cases({{R"(filemd5("b"))", call_error},
              {R"(uuidv5("DNS", "a"))", call_error},
              {R"(rsadecrypt("!", ""))", argument_error},
              {R"(rsadecrypt("", "a"))", argument_error}});
}

BOOST_AUTO_TEST_CASE(bcrypt_has_no_value_and_no_error_before_apply) {
  test_cases({{R"(bcrypt("a"))", "unknown(string)"}, {R"(bcrypt("a", 1, 2))", "unknown(string)"}});
}

BOOST_AUTO_TEST_CASE(hashes_match_the_published_vectors, *needs_linked_libraries()) {
  test_cases({{R"(md5("abc"))", R"("900150983cd24fb0d6963f7d28e17f72")"},
              {R"(sha1("abc"))", R"("a9993e364706816aba3e25717850c26c9cd0d89d")"},
              {R"(base64sha256("abc"))", R"("ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0=")"}});
  BOOST_TEST(result_with(R"(sha256("abc"))").starts_with("\"ba7816bf8f01cfea"));
  BOOST_TEST(result_with(R"(sha512("abc"))").starts_with("\"ddaf35a193617aba"));
  BOOST_TEST(result_with(R"(base64sha512("abc"))").starts_with("\"3a81oZNherrMQXNJ"));
  for (const std::string name : {"md5", "sha1", "sha256", "sha512", "base64sha256", "base64sha512"})
    BOOST_TEST(result_with("file" + name + "(x)", "a.txt") == result_with(name + "(x)", "abc"),
               name);
}

BOOST_AUTO_TEST_CASE(uuidv5_reads_each_spelling_of_a_namespace, *needs_linked_libraries()) {
  const std::string expected = R"("2ed6657d-e927-568b-95e1-2665a8aea6a2")";
  test_texts(R"(uuidv5(x, "www.example.com"))",
             {{"dns", expected},
              {"6BA7B8109DAD11D180B400C04FD430C8", expected},
              {"{6ba7b810-9dad-11d1-80b4-00c04fd430c8}", expected},
              {"URN:uuid:6ba7b810-9dad-11d1-80b4-00c04fd430c8", expected},
              {"urn:uuix:6ba7b810-9dad-11d1-80b4-00c04fd430c8", call_error},
              {"6ba7b810_9dad-11d1-80b4-00c04fd430c8", call_error}});
}

#if TFPP_TEST_HAS_FUNCTIONS
BOOST_AUTO_TEST_CASE(rsadecrypt_reads_unencrypted_keys_in_pkcs1_and_pkcs8) {
  const ThrowawayKey key;
  const auto pem = ThrowawayKey::pem;
  const std::string usual = pem("RSA PRIVATE KEY", key.pkcs1());
  const auto with_header = [&](const char* header) {
    return std::string(usual).insert(usual.find('\n'), header);
  };
  std::string inconsistent = key.pkcs1();
  inconsistent.back() = static_cast<char>(inconsistent.back() ^ 1);
  test_texts("rsadecrypt(\"" + key.encrypted("é") + "\", x)",
             {{usual, R"("é")"},
              {with_header("\r"), R"("é")"},
              {"a note\n" + usual.substr(0, usual.size() - 1), R"("é")"},
              {pem("PRIVATE KEY", key.pkcs8()), R"("é")"},
              {pem("RSA PRIVATE KEY", ThrowawayKey().pkcs1()), call_error},
              {" " + usual, argument_error},
              {pem("OPENSSH PRIVATE KEY", key.openssh()), "unknown(string)"},
              {pem("PUBLIC KEY", "a") + usual, argument_error},
              {with_header(" \r\n\t"), "unknown(string)"},
              {with_header("x"), "unknown(string)"},
              {with_header("\nProc-Type: 4,ENCRYPTED"), "unknown(string)"},
              {usual.substr(0, 200), "unknown(string)"},
              {pem("ENCRYPTED PRIVATE KEY", key.pkcs8()), argument_error},
              {pem("RSA PRIVATE KEY", "a"), "unknown(string)"},
              {pem("RSA PRIVATE KEY", key.pkcs8()), "unknown(string)"},
              {pem("PRIVATE KEY", key.pkcs1()), "unknown(string)"},
              {with_header("\nComment: a"), "unknown(string)"},
              {pem("RSA PRIVATE KEY", inconsistent), "unknown(string)"},
              {pem("RSA PRIVATE KEY", key.pkcs1() + "a"), "unknown(string)"},
              {pem("RSA PRIVATE KEY", ThrowawayKey(512).pkcs1()), "unknown(string)"}});
  const auto decrypted = [&](const std::string& ciphertext) {
    return result_with("rsadecrypt(\"" + ciphertext + "\", x)", usual);
  };
  BOOST_TEST(decrypted("") == call_error);
  BOOST_TEST(decrypted(repeated("/", 200)) == call_error);
  BOOST_TEST(decrypted("AAAA" + key.encrypted("a")) == "unknown(string)");
  BOOST_TEST(decrypted(key.encrypted("\xFF")) == "unknown(string)");
}
#endif

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hash_function_tests
