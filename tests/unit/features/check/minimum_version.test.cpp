// SPDX-License-Identifier: BSL-1.0
#include <tfpp/load.hpp>
#include <tfpp/minimum_version.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace minimum_version_tests {

using namespace tfpp;

std::string least(const std::string& text, Product product = terraform) {
  return minimum_version(*load(text), product);
}

BOOST_AUTO_TEST_SUITE(minimum_versions)

BOOST_AUTO_TEST_CASE(are_determined_by_the_newest_feature_used) {
  BOOST_TEST(least("{}") == "0.12");
  BOOST_TEST(least("{}", opentofu) == "1.6");
  BOOST_TEST(least(R"({"resource":{"terraform_data":{"a":{}}}})") == "1.4");
  BOOST_TEST(least(R"({"output":{"o":{"value":"${strcontains(\"a\", \"b\")}"}}})") == "1.5");
  BOOST_TEST(least(R"({"removed":{"from":"aws_x.y","lifecycle":{"destroy":false}}})") == "1.7");
  const std::string calculated = R"({"variable":{"r":{"const":true,"default":"a"}},
                                     "module":{"m":{"source":"./${var.r}"}}})";
  BOOST_TEST(least(calculated) == "1.15");
  BOOST_TEST(least(calculated, opentofu) == "1.12");
}

BOOST_AUTO_TEST_CASE(ignore_other_errors_and_required_version) {
  BOOST_TEST(least(R"({"terraform":{"required_version":">= 1.9"},
                       "output":{"o":{"value":"${startswith(var.x, \"b\")}"}}})") == "1.3");
}

BOOST_AUTO_TEST_CASE(are_found_for_documents_that_are_built) {
  Document network;
  network.add(Output("o").value(fn::one(List{1})));
  Document data;
  data.add(Resource("terraform_data", "a"));
  BOOST_TEST(minimum_version(network) == "0.15");
  BOOST_TEST(minimum_version({&network, &data}) == "1.4");
}

BOOST_AUTO_TEST_CASE(throw_if_the_product_lacks_a_feature) {
  const std::string text = R"({"output":{"o":{"value":"${urldecode(\"a\")}"}}})";
  BOOST_TEST(least(text, opentofu) == "1.7");
  BOOST_CHECK_EXCEPTION(least(text), Error, [](const Error& error) {
    const std::string what = error.what();
    return what.find("no version of Terraform supports the configuration") != std::string::npos &&
           what.find("urldecode") != std::string::npos;
  });
}

BOOST_AUTO_TEST_CASE(are_at_least_those_that_read_the_kind_of_file) {
  const Document test = *load(R"({"run": {"a": {}}})", {.name = "a.tftest.json"});
  const Document main = *load("{}", {.name = "main.tf.json"});
  BOOST_TEST(minimum_version(test) == "1.6");
  BOOST_TEST(minimum_version(test, opentofu) == "1.6");
  BOOST_TEST(minimum_version({&main, &test}) == "1.6");
  BOOST_TEST(minimum_version(*load("{}", {.name = "a.tfmock.json"})) == "1.7");
  const Document query = *load("{}", {.name = "a.tfquery.json"});
  BOOST_TEST(minimum_version(query) == "1.14");
  BOOST_CHECK_THROW(static_cast<void>(minimum_version(query, opentofu)), Error);
}

BOOST_AUTO_TEST_CASE(depend_on_the_references_in_the_variables_of_a_test) {
  const auto version = [](const std::string& text, Product product,
                          const std::string& module = "") {
    const Document main =
        *load("variable v {}\noutput o { value = 1 }\n" + module, {.name = "a.tf"});
    const Document test = *load(text, {.name = "a.tftest.hcl"});
    try {
      return minimum_version({&main, &test}, product);
    } catch (const Error&) {
      return std::string("none");
    }
  };
  const std::string outside = "variables { v = var.w }\nrun a {}";
  const std::string chain = "variables {\nw = 1\nv = var.w\n}\nrun a {}";
  const std::string from_run = "variables { v = run.a.o }\nrun a {}";
  const std::string in_run = "variables { w = 1 }\nrun a {\nvariables { v = var.w }\n}";
  BOOST_TEST(version(outside, terraform) == "1.8");
  BOOST_TEST(version(chain, terraform) == "1.13");
  BOOST_TEST(version(from_run, terraform) == "1.13");
  BOOST_TEST(version(from_run, opentofu) == "1.11");
  BOOST_TEST(version(in_run, terraform) == "1.6");
  for (const std::string& text : {chain, in_run}) {
    BOOST_TEST(minimum_version(*load(text, {.name = "a.tftest.hcl"}), opentofu) == "1.6");
    BOOST_TEST(version(text, opentofu) == "none");
    BOOST_TEST(version(text, opentofu, "variable w {}") == "1.6");
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace minimum_version_tests
