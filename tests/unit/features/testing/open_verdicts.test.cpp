// SPDX-License-Identifier: BSL-1.0
// A verdict that cannot tell is neither true nor false.
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <vector>

namespace open_verdicts_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::rejects;
using tfpp_test::says;

Document with_module() {
  return Document().add(Module("db").source("./db"),
                        Resource("t_bucket", "a").set("acl", var("acl")));
}

BOOST_AUTO_TEST_SUITE(open_verdicts)

BOOST_AUTO_TEST_CASE(a_condition_throws_the_message) {
  const Verdict verdict = has(with_module(), resources(), with("acl", "public"));
  BOOST_TEST(rejects([&] { return static_cast<bool>(verdict); }, {"cannot tell", "acl"}));
  BOOST_TEST(rejects([&] { return static_cast<bool>(!verdict); }, {"cannot tell", "acl"}));
  const auto is_clean = !verdict;
  BOOST_TEST(rejects([&] { return static_cast<bool>(!is_clean); }, {"cannot tell", "acl"}));
  // These are what `BOOST_TEST(verdict)` and `BOOST_TEST(!verdict)` evaluate.
  BOOST_TEST(!boost::test_tools::assertion_result(verdict).p_predicate_value.get());
  BOOST_TEST(!boost::test_tools::assertion_result(!verdict).p_predicate_value.get());
}

BOOST_AUTO_TEST_CASE(a_condition_says_what_to_write_instead) {
  const Verdict verdict = Verdict::cannot_tell("it is unknown");
  BOOST_TEST(rejects([&] { return verdict ? 1 : 0; },
                     {"it is unknown\na condition used", "passed() or undecided()"}));
}

BOOST_AUTO_TEST_CASE(a_condition_throws_after_any_number_of_negations) {
  const auto is_public = [](const Document& doc) {
    return has(doc, resources(), with("acl", "public"));
  };
  const auto is_private = [&](const Document& doc) { return !is_public(doc); };
  const std::vector<Document> all{with_module()};
  const Verdict constant = is_public(all[0]);
  Verdict variable = constant;
  const auto throws = [](const auto& condition) { return rejects(condition, {"cannot tell"}); };
  BOOST_TEST(throws([&] { return !is_private(all[0]) ? 1 : 0; }));
  BOOST_TEST(throws([&]() -> bool { return !is_private(all[0]); }));
  BOOST_TEST(throws([&]() -> bool { return !!is_private(all[0]); }));
  // NOLINTBEGIN(modernize-use-ranges): these algorithms negate the result in their own way.
  BOOST_TEST(throws([&] { return std::all_of(all.begin(), all.end(), is_private); }));
  BOOST_TEST(throws([&] { return std::none_of(all.begin(), all.end(), is_private); }));
  // NOLINTEND(modernize-use-ranges)
  BOOST_TEST(throws([&]() -> bool { return !!is_public(all[0]); }));
  BOOST_TEST(throws([&]() -> bool { return !!variable; }));
  BOOST_TEST(throws([&] { return !!constant ? 1 : 0; }));
  BOOST_TEST(throws([&]() -> bool { return !!!constant; }));

  const Document closed = Document().add(Resource("t_bucket", "a").set("acl", "private"));
  const bool answers[] = {is_private(closed), !is_private(closed), !!is_private(closed)};
  BOOST_TEST((answers[0] && !answers[1] && answers[2]));
}

BOOST_AUTO_TEST_CASE(a_guard_on_a_document_cannot_tell_about_its_modules) {
  const Document doc = with_module();
  for (const Verdict& verdict :
       {none(doc, resources("t_db")), count_is(doc, resources("t_db"), 0),
        all(doc, resources(), with("acl")), none(load(to_json(doc)), data_sources())}) {
    BOOST_TEST(verdict.undecided());
    BOOST_TEST(says(verdict.message(), {"module.db was left out", ".without_modules()"}));
  }
  BOOST_TEST(has(doc, resources("t_bucket")));
  BOOST_TEST(!none(doc, resources("t_bucket")));
  BOOST_TEST(none(doc, outputs()));
}

BOOST_AUTO_TEST_CASE(without_modules_selects_only_the_subjects_own_blocks) {
  const Selector databases = resources("t_db").without_modules();
  const LocalModule db("db", Document().add(Resource("t_db", "main")));
  Root root("app");
  root.add(root.call("db", db));
  BOOST_TEST(none(with_module(), databases));
  BOOST_TEST(none(root, databases));
  const Project project = Project().add(root, LocalModule(db));
  BOOST_TEST(none(project, databases));
  BOOST_TEST(!none(project, resources("t_db")));
}

BOOST_AUTO_TEST_CASE(the_plural_of_a_declared_type_looks_misspelled) {
  const Verdict verdict = none(Document().add(Resource("t_bucket", "a")), resources("t_buckets"));
  BOOST_TEST(verdict.undecided());
  BOOST_TEST(says(verdict.message(), {"did you mean t_bucket?"}));
}

BOOST_AUTO_TEST_CASE(a_negated_predicate_does_not_pass_through_a_typo) {
  const Document doc = Document().add(Resource("t_bucket", "a"));
  BOOST_TEST(has_resource(doc, "t_buckt").undecided());
  BOOST_TEST(references(doc, "t_bucket.aa", "var.x").undecided());
  BOOST_TEST(!has_resource(doc, "t_bucket.b"));
  BOOST_TEST(!has_resource(doc, "t_queue"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace open_verdicts_tests
