// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/api/document/expr/template.hpp>
#include <tfpp/blocks/check.hpp>
#include <tfpp/compare.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace blocks_check_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(check_block)

BOOST_AUTO_TEST_CASE(writes_a_data_source_and_ordered_assertions) {
  const Data site = Data("http", "site").set("url", var("url"));
  BOOST_TEST(
      written(Check("health")
                  .comment("why")
                  .data(site)
                  .assert_(site.attr("status_code") == 200, "site is up")
                  .assert_(true, tmpl("{} is \"up\"", site.attr("url")))) ==
      R"({"check":{"health":{"//":"why","data":{"http":{"site":{"url":"${var.url}"}}},"assert":[)"
      R"({"condition":"${data.http.site.status_code == 200}","error_message":"site is up"},)"
      R"({"condition":true,"error_message":"${data.http.site.url} is \"up\""}]}}})");
}

BOOST_AUTO_TEST_CASE(restricts_its_scoped_data_source) {
  Check health("health");
  const auto check_rejected = [&](const Data& data, std::string_view named) {
    BOOST_TEST(rejects([&] { return health.data(data); },
                       {"check \"health\"", line_of(health), "data", named}));
  };
  check_rejected(Data("t", "a").count(1), "count");
  check_rejected(Data("t", "a").for_each(List{"x"}), "for_each");
  check_rejected(Data("t", "a").lifecycle(Lifecycle()), "lifecycle");
  BOOST_TEST((health == Check("health")));
  health.data(
      Data("t", "a").depends_on(resource("t", "b")).escape({{"count", 1}}).block("b", {{"n", 1}}));
  BOOST_TEST(says(written(health),
                  {R"("data":{"t":{"a":{"depends_on":["t.b"],"_":{"count":1},"b":{"n":1}}}})"}));
}

BOOST_AUTO_TEST_CASE(rejects_a_second_data_source) {
  const Data one("t", "a");
  const Data two("t", "b");
  BOOST_TEST(rejects([&] { return Check("c").data(one).data(two); },
                     {"check \"c\"", "data", line_of(one), line_of(two)}));
}

BOOST_AUTO_TEST_CASE(shares_the_names_of_data_sources_with_the_module) {
  const Data scoped("t", "a");
  const Check check = Check("c").data(scoped);
  const Data data("t", "a");
  BOOST_TEST(rejects([&] { return written(check, data); },
                     {"data \"t\" \"a\"", "declared twice", line_of(data)}));
  BOOST_TEST(rejects([&] { return written(data, check); }, {"data \"t\" \"a\"", line_of(data)}));
  BOOST_TEST(rejects([&] { return written(check, Check("d").data(Data("t", "a"))); },
                     {"data \"t\" \"a\""}));
  BOOST_TEST(
      says(written(check, Data("t", "b"), Check("d").data(Data("t", "c"))), {"\"d\"", "\"b\""}));
}

BOOST_AUTO_TEST_CASE(rejects_a_duplicate_declaration) {
  const Check one("c");
  const Check two("c");
  BOOST_TEST(
      rejects([&] { return written(one, two); }, {"check \"c\"", line_of(one), line_of(two)}));
  BOOST_TEST(rejects([] { return Check("c").set("x", 1); }, {"check \"c\"", this_file(), "x"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace blocks_check_tests
