// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/blocks/terraform.hpp>
#include <tfpp/compare.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace blocks_terraform_tests {

using namespace tfpp;
using namespace tfpp_test;

std::string body_text(const Terraform& settings) {
  const std::string text = written(settings);
  const std::string before = R"({"terraform":)";
  return text.substr(before.size(), text.size() - before.size() - 1);
}

BOOST_AUTO_TEST_SUITE(terraform_block)

BOOST_AUTO_TEST_CASE(holds_settings_in_order) {
  BOOST_TEST(
      body_text(Terraform().comment("why").required_version(">= 1.5").experiments(List{"x"}).set(
          "language", "TF2021")) ==
      R"({"//":"why","required_version":">= 1.5","experiments":["x"],"language":"TF2021"})");
  BOOST_TEST(rejects([] { return Terraform().set("language", "TF2022"); },
                     {"terraform", this_file(), "language", "TF2021"}));
  BOOST_TEST(rejects([] { return Terraform().set("required_version", var("x")); },
                     {"required_version", "var.x"}));
  BOOST_TEST(rejects([] { return Terraform().experiments("x"); }, {"experiments", "list"}));
}

BOOST_AUTO_TEST_SUITE(required_providers)

BOOST_AUTO_TEST_CASE(required_providers_merge_into_one_block) {
  BOOST_TEST(
      body_text(Terraform()
                    .required_provider("aws", {.source = "hashicorp/aws", .version = "~> 5.0"})
                    .required_version(">= 1.5")
                    .required_provider("google", {.source = "hashicorp/google"})) ==
      R"({"required_providers":{"aws":{"source":"hashicorp/aws","version":"~> 5.0"},)"
      R"("google":{"source":"hashicorp/google"}},"required_version":">= 1.5"})");
}

BOOST_AUTO_TEST_CASE(a_repeated_provider_is_replaced_in_place) {
  BOOST_TEST(body_text(Terraform()
                           .required_provider("aws", {.version = "1"})
                           .required_provider("b", {.version = "2"})
                           .required_provider("aws", {.version = "3"})) ==
             R"({"required_providers":{"aws":{"version":"3"},"b":{"version":"2"}}})");
}

BOOST_AUTO_TEST_CASE(required_providers_form_a_single_block) {
  BOOST_TEST(rejects(
      [] {
        return Terraform()
            .block("required_providers", {{"a", "1"}})
            .block("required_providers", {{"b", "1"}});
      },
      {"terraform", this_file(), "required_providers"}));
}

BOOST_AUTO_TEST_CASE(required_providers_merge_with_an_existing_block) {
  BOOST_TEST(
      body_text(Terraform()
                    .block("required_providers", Body().comment("why").set("a", "~> 1.0"))
                    .backend("local", {})
                    .required_provider("b", {.version = "2"})) ==
      R"({"required_providers":{"//":"why","a":"~> 1.0","b":{"version":"2"}},"backend":{"local":{}}})");
}

BOOST_AUTO_TEST_CASE(writes_configuration_aliases) {
  BOOST_TEST(
      body_text(Terraform().required_provider(
          "aws", {.source = "hashicorp/aws", .configuration_aliases = {"aws.a", "aws.b"}})) ==
      R"({"required_providers":{"aws":{"source":"hashicorp/aws","configuration_aliases":["aws.a","aws.b"]}}})");
  BOOST_TEST(rejects(
      [] { return Terraform().required_provider("aws", {.configuration_aliases = {"aws"}}); },
      {"terraform", "aws", "aws.west"}));
}

BOOST_AUTO_TEST_CASE(requires_valid_local_names) {
  for (const char* name : {"Aws", "a_b", "", "a--b"}) {
    Terraform settings;
    BOOST_TEST(rejects([&] { return settings.required_provider(name, {.version = "1"}); },
                       {"terraform", line_of(settings), name, "local name"}));
    BOOST_TEST(rejects(
        [&] {
          return settings.block("required_providers",
                                Body().set(std::string("x") + name, "1").set("A", "1"));
        },
        {"terraform", line_of(settings)}));
    BOOST_TEST((settings == Terraform()));
  }
  BOOST_TEST(body_text(Terraform().required_provider("3scale", {.source = "x/3scale"})) ==
             R"({"required_providers":{"3scale":{"source":"x/3scale"}}})");
}

BOOST_AUTO_TEST_CASE(a_namespace_may_have_underscores_but_a_type_may_not) {
  for (const std::string source : {"my_org/x", "example.com/my_org/x"}) {
    BOOST_TEST(body_text(Terraform().required_provider("x", {.source = source})) ==
               R"({"required_providers":{"x":{"source":")" + source + "\"}}}");
  }
  for (const char* source : {"a_b", "org/a_b", "example.com/my_org/a_b"}) {
    BOOST_TEST(rejects([&] { return Terraform().required_provider("x", {.source = source}); },
                       {source, "not a valid source"}));
  }
}

BOOST_AUTO_TEST_CASE(validates_the_members_of_a_requirement) {
  const auto check_rejected = [](const ValueView& entry, std::string_view named) {
    BOOST_TEST(rejects([&] { return Terraform().block("required_providers", {{"aws", entry}}); },
                       {"terraform", "required_providers", named}));
  };
  check_rejected({{"sorce", "x"}}, "sorce");
  check_rejected({{"//", "comment"}}, "//");
  check_rejected({{"source", nullptr}}, "string");
  check_rejected({{"source", "x"}, {"version", List{"1"}}}, "version");
  check_rejected({{"source", var("x")}}, "");
  check_rejected(List{"x"}, "expected an object");
  check_rejected(nullptr, "expected an object");
  check_rejected(1, "expected an object");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(state)

BOOST_AUTO_TEST_CASE(writes_a_backend) {
  BOOST_TEST(body_text(Terraform().backend("s3", {{"bucket", "b"}, {"encrypt", true}})) ==
             R"({"backend":{"s3":{"bucket":"b","encrypt":true}}})");
  BOOST_TEST(
      body_text(Terraform().backend(
          "remote",
          Body().comment("why").set("organization", "o").block("workspaces", {{"name", "n"}}))) ==
      R"({"backend":{"remote":{"//":"why","organization":"o","workspaces":{"name":"n"}}}})");
}

BOOST_AUTO_TEST_CASE(has_arguments_whose_reading_depends_on_the_product) {
  Document document;
  document.add(Terraform().backend(
      "s3", Body().set("key", "${x}").block("assume_role", {{"role_arn", "%{y}"}})));
  BOOST_TEST(rejects([&] { return to_json(document); },
                     {"backend \"s3\"", this_file(), "key", "${x}", "target"}));
  const auto text = [&](const Target& target) {
    return to_json(document, {.layout = Layout::compact, .target = target});
  };
  BOOST_TEST(
      text({}) ==
      R"({"terraform":{"backend":{"s3":{"key":"${x}","assume_role":{"role_arn":"%{y}"}}}}})");
  BOOST_TEST(text({Product::terraform, {1, 15}}) == text({}));
  BOOST_TEST(text({Product::opentofu, {1, 7}}) == text({}));
  BOOST_TEST(
      text({Product::opentofu, {1, 8}}) ==
      R"({"terraform":{"backend":{"s3":{"key":"$${x}","assume_role":{"role_arn":"%%{y}"}}}}})");
}

BOOST_AUTO_TEST_CASE(accepts_expressions_for_opentofu_only) {
  Document document;
  document.add(
      Terraform().backend("s3", {{"key", var("k")}, {"more", {{"list", List{var("l")}}}}}));
  BOOST_TEST(
      to_json(document, {.layout = Layout::compact, .target = Target{Product::opentofu, {1, 8}}}) ==
      R"({"terraform":{"backend":{"s3":{"key":"${var.k}","more":{"list":["${var.l}"]}}}}})");
  BOOST_TEST(rejects([&] { return to_json(document, {.target = Target{}}); },
                     {"backend \"s3\"", "key", "var.k"}));
  BOOST_TEST(rejects([&] { return to_json(document); }, {"backend \"s3\"", "key", "var.k"}));
}

BOOST_AUTO_TEST_CASE(writes_a_cloud_block) {
  BOOST_TEST(
      body_text(Terraform().cloud(
          Cloud().comment("why").organization("o").hostname("h").token("t").workspaces(
              {{"name", "n"}}))) ==
      R"({"cloud":{"//":"why","organization":"o","hostname":"h","token":"t","workspaces":{"name":"n"}}})");
  BOOST_TEST(rejects([] { return Cloud().workspaces({{"nmae", "n"}}); },
                     {"cloud", this_file(), "nmae", "did you mean \"name\"?"}));
}

BOOST_AUTO_TEST_CASE(allows_only_one_backend_or_cloud_block) {
  BOOST_TEST(rejects([] { return Terraform().backend("s3", {}).cloud(Cloud()); },
                     {"terraform", this_file(), "backend"}));
  BOOST_TEST(rejects([] { return Terraform().cloud(Cloud()).backend("s3", {}); },
                     {"terraform", this_file(), "cloud"}));
  BOOST_TEST(
      rejects([] { return written(Terraform().cloud(Cloud()), Terraform().backend("s3", {})); },
              {"backend", this_file(), this_file()}));
  BOOST_TEST(rejects([] { return Cloud().workspaces({{"name", "n"}, {"tags", List{"t"}}}); },
                     {"cloud", this_file(), "tags"}));
  const Terraform one = Terraform().backend("s3", {});
  const Terraform two = Terraform().backend("gcs", {});
  BOOST_TEST(rejects([&] { return written(one, two); }, {"backend", line_of(one), line_of(two)}));
  BOOST_TEST(rejects([&] { return Terraform().backend("s3", {}).backend("gcs", {}); },
                     {"terraform", "backend", this_file()}));
  BOOST_TEST(
      rejects([&] { return written(Terraform().cloud(Cloud()), Terraform().cloud(Cloud())); },
              {"cloud", this_file(), this_file()}));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_CASE(writes_provider_meta) {
  BOOST_TEST(body_text(Terraform()
                           .provider_meta("aws", {{"module_name", var("m")}})
                           .provider_meta("google", {{"x", "${t}"}})) ==
             R"({"provider_meta":{"aws":{"module_name":"${var.m}"},"google":{"x":"$${t}"}}})");
  BOOST_TEST(
      rejects([] { return Terraform().provider_meta("A", {}); }, {"provider_meta", "local name"}));
}

BOOST_AUTO_TEST_CASE(writes_encryption_for_opentofu) {
  BOOST_TEST(
      body_text(Terraform().encryption(
          Body()
              .block("key_provider", {"pbkdf2", "k"}, {{"passphrase", var("p")}})
              .block("method", {"aes_gcm", "m"}, {{"keys", expr("key_provider.pbkdf2.k")}})
              .block("state",
                     Body().set("method", expr("method.aes_gcm.m")).set("enforced", true)))) ==
      R"({"encryption":{"key_provider":{"pbkdf2":{"k":{"passphrase":"${var.p}"}}},)"
      R"("method":{"aes_gcm":{"m":{"keys":"${key_provider.pbkdf2.k}"}}},"state":{"method":"method.aes_gcm.m","enforced":true}}})");
}

BOOST_AUTO_TEST_CASE(writes_several_blocks_as_an_array) {
  BOOST_TEST(
      written(Terraform().required_version(">= 1"),
              Terraform().required_version("< 2").backend("local", {})) ==
      R"({"terraform":[{"required_version":">= 1"},{"required_version":"< 2","backend":{"local":{}}}]})");
}

BOOST_AUTO_TEST_CASE(rejects_settings_repeated_within_a_module) {
  const Terraform one = Terraform().required_provider("a", {.version = "1"}).provider_meta("a", {});
  const Terraform two = Terraform().required_provider("a", {.version = "2"});
  const Terraform three = Terraform().provider_meta("a", {});
  BOOST_TEST(rejects([&] { return written(one, two); },
                     {"required_providers", line_of(one), line_of(two)}));
  BOOST_TEST(rejects([&] { return written(one, three); },
                     {"provider_meta \"a\"", line_of(one), line_of(three)}));
  BOOST_TEST(says(written(one, Terraform().provider_meta("b", {})), {"\"a\":{}", "\"b\":{}"}));
}

BOOST_AUTO_TEST_CASE(suggests_similar_names) {
  BOOST_TEST(rejects([] { return Terraform().set("required_versoin", ">= 1"); },
                     {"terraform", "did you mean \"required_version\"?"}));
  BOOST_TEST(rejects([] { return Terraform().block("required_provider", {}); },
                     {"terraform", "did you mean \"required_providers\"?"}));
}

BOOST_AUTO_TEST_CASE(rejects_a_malformed_provider_source) {
  for (const char* source : {"app.example.io/org/x_y", "a/b/c/d", "a//b", "/b", "a/", "a b"}) {
    BOOST_TEST(rejects([&] { return Terraform().required_provider("x", {.source = source}); },
                       {this_file(), source, "[HOST/][NAMESPACE/]TYPE"}));
  }
  for (const char* source : {"aws", "Acme/Kafka", "example.com:8443/a-b/c", "${var.my_org}/x"})
    BOOST_CHECK_NO_THROW(static_cast<void>(Terraform().required_provider("x", {.source = source})));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace blocks_terraform_tests
