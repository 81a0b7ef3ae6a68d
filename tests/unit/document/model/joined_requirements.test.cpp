// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace joined_requirements_tests {

using namespace tfpp;
Document requiring(const char* name, const char* version = "1") {
  return Document().add(Terraform().required_provider(name, {.version = version}));
}

BOOST_AUTO_TEST_SUITE(joined_requirements)

BOOST_AUTO_TEST_CASE(components_require_their_own_providers) {
  const Loaded both = load(
      R"({"terraform": {"required_providers": {"a": {"version": "1"}, "b": {"version": "1"}}}})");
  BOOST_TEST(diff(requiring("a").add(requiring("b"), requiring("a")), *both) == no_changes);
  BOOST_TEST(diff(Document(*both).add(requiring("b")), *both) == no_changes);
  Document merged = requiring("a");
  BOOST_TEST(merge(merged, requiring("b")).empty());
  BOOST_TEST(diff(merged, *both) == no_changes);
  Document scoped = requiring("a");
  Scope(scoped, "blue").add(requiring("b"));
  BOOST_TEST(diff(scoped, *both) == no_changes);
}

BOOST_AUTO_TEST_CASE(a_scope_updates_the_blocks_around_a_joined_one) {
  Document doc = requiring("a");
  Scope scope(doc, "blue");
  scope.add(Document().add(Output("o").value(var("v")), requiring("b"), Output("p").value(1)));
  scope.add(Variable("v"));
  BOOST_TEST(tfpp_test::says(to_json(doc), {"blue_o", "var.blue_v", "blue_p"}));
}

BOOST_AUTO_TEST_CASE(a_failed_edit_takes_joined_entries_back) {
  const Document before = requiring("a").add(Variable("v"));
  Document doc = before;
  const auto add_twice = [&](Variable& variable) { doc.add(requiring("b"), variable); };
  BOOST_TEST(tfpp_test::rejects(
      [&] {
        doc.edit<Variable>("var.v", add_twice);
        return 0;
      },
      {"variable", "twice"}));
  BOOST_TEST(diff(before, doc) == no_changes);
}

BOOST_AUTO_TEST_CASE(a_conflict_changes_nothing) {
  const Document before = requiring("a").add(Terraform().backend("local", {}));
  Document doc = before;
  BOOST_TEST(tfpp_test::rejects([&] { return doc.add(requiring("a", "2")); },
                                {"same source and version"}));
  BOOST_CHECK_THROW(doc.add(Terraform().required_provider("b", {}).backend("s3", {})), Error);
  BOOST_TEST(diff(before, doc) == no_changes);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace joined_requirements_tests
