// SPDX-License-Identifier: BSL-1.0
// The ways in which JSON spells several nested blocks, or none, when there is no schema.
#include "support/written.hpp"
#include <tfpp/convert.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <functional>
#include <optional>
#include <string>

namespace repeated_keys_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::says;

std::string file(const std::string& body) {
  return R"({"resource": {"t_r": {"a": {)" + body + "}}}}";
}
Document with_body(const std::string& body) { return load(file(body)).value(); }

constexpr const char* in_one_array = R"("x": 1, "disk": [{"on": true}, {"on": false}])";
constexpr const char* repetitions[] = {
    R"("x": 1, "disk": {"on": true}, "disk": {"on": false})",
    R"("disk": [{"on": true}], "x": 1, "disk": [{"on": false}])",
    R"("disk": null, "disk": {"on": true}, "x": 1, "disk": [], "disk": [{"on": false}])"};

BOOST_AUTO_TEST_SUITE(repeated_keys)

BOOST_AUTO_TEST_CASE(guards_plans_and_comparisons_see_every_block) {
  const Expectation off = with("disk", contains(superset({{"on", false}})));
  for (const char* body : repetitions) {
    BOOST_TEST_INFO_SCOPE(body);
    const Document doc = with_body(body);
    BOOST_TEST(!none(doc, resources(), off));
    BOOST_TEST(!all(doc, resources(), with("disk.on", true)).passed());
    BOOST_TEST(creates(plan_offline(doc), "t_r", off, with("disk[0].on", true)));
    BOOST_TEST(diff(doc, with_body(in_one_array)).empty());
    BOOST_TEST(doc.at("t_r.a").blocks("disk").size() == 2U);
    BOOST_TEST(to_json(doc, {.layout = Layout::as_loaded}) == file(body));
  }
  BOOST_TEST(has(with_body(R"("rule": {"step": {"days": 1}, "step": {"days": 2}})"), resources(),
                 with("rule.step", contains({{"days", 2}}))));
}

BOOST_AUTO_TEST_CASE(edits_count_across_the_repetitions) {
  for (const char* body : repetitions) {
    const auto gives = [&](const std::function<void(Resource&)>& edit, const std::string& disks) {
      Document doc = with_body(body);
      doc.edit<Resource>("t_r.a", edit);
      const Document written = load(to_json(doc, {.layout = Layout::as_loaded})).value();
      return diff(written, with_body(R"("x": 1, "disk": )" + disks));
    };
    BOOST_TEST_INFO_SCOPE(body);
    BOOST_TEST(
        gives([](Resource& a) { a.set_in("disk[1].on", true); }, R"([{"on": true}, {"on": true}])")
            .empty());
    BOOST_TEST(gives([](Resource& a) { a.block("disk", {{"on", 1}}); },
                     R"([{"on": true}, {"on": false}, {"on": 1}])")
                   .empty());
    auto block = with_body(body).at("t_r.a").copy<Resource>();
    BOOST_CHECK_THROW(block.set_in("disk.on", true), Error);
    block.set_in("disk[0]", std::nullopt);
    BOOST_TEST(has(Document().add(block), resources(), with("disk", elements({{"on", false}}))));
  }
}

BOOST_AUTO_TEST_CASE(an_empty_list_or_null_counts_as_a_guess) {
  const auto guesses = [](const Document& doc) { return assumptions(doc, Syntax::native).text(); };
  BOOST_TEST(says(guesses(with_body(R"("disk": [], "root": null, "rule": [{"step": []}])")),
                  {"\"disk\"", "\"root\"", "\"rule.step\""}));
  Document emptied = with_body(in_one_array);
  emptied.edit<Resource>("t_r.a", [](Resource& a) {
    a.set_in("disk[0]", std::nullopt).set_in("disk[0]", std::nullopt);
  });
  BOOST_TEST((!to_hcl(emptied).contains("disk") || !guesses(emptied).empty()));
  BOOST_TEST(guesses(*load(R"({"resource": {"aws_security_group": {"a": {"ingress": []}}}})")) ==
             "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace repeated_keys_tests
