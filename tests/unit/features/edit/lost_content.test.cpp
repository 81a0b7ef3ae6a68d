// SPDX-License-Identifier: BSL-1.0
// Calls that would lose a part of a configuration throw, or keep it.
#include "support/written.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <fstream>
#include <string>
#include <utility>
#include <vector>

namespace lost_content_tests {

using namespace tfpp;
using tfpp_test::rejects;

Document from_hcl(const std::string& text) { return load(text, {.name = "a.tf"}).partial(); }

BOOST_AUTO_TEST_SUITE(lost_content)

// NOLINTBEGIN(bugprone-use-after-move): that use is what is tested.
BOOST_AUTO_TEST_CASE(a_moved_from_document_or_body_is_not_written) {
  Document doc;
  doc.add(Variable("a"));
  const Document both = std::move(doc).add(Variable("b"));
  BOOST_TEST(rejects([&] { return to_json(doc); }, {"moved from"}));
  BOOST_TEST(rejects([&] { return to_json(Document().add(doc)); }, {"moved from"}));
  doc = both;
  BOOST_TEST(to_json(doc) == to_json(both));

  Body disk{{"size", 1}};
  const Body other = std::move(disk).set("size", 2);
  BOOST_TEST(rejects([&] { Resource("t_a", "a").block("disk", disk); }, {"moved-from"}));
}
// NOLINTEND(bugprone-use-after-move)

BOOST_AUTO_TEST_CASE(an_incomplete_document_is_not_written_in_any_way) {
  Document broken = from_hcl("resource t_a a {\n  a = 1\n  b = = 2\n}\n");
  BOOST_TEST(rejects([&] { return to_hcl(broken); }, {"cannot write"}));
  Document other;
  move_block(broken, "t_a.a", other);
  BOOST_TEST(rejects([&] { return to_json(other); }, {"cannot write"}));
}

BOOST_AUTO_TEST_CASE(a_stream_that_did_not_open_is_an_error) {
  std::ofstream closed;
  BOOST_TEST(rejects([&] { write(closed, Document()); }, {"did not open"}));
}

BOOST_AUTO_TEST_CASE(a_dynamic_block_over_nothing_leaves_no_rules_unnoticed) {
  const auto with_ports = [](Resource group, const std::vector<int>& ports) {
    group.dynamic(Dynamic("ingress").for_each(ports).content({{"from_port", 1}}));
    return to_hcl(Document().add(group));
  };
  const Resource group("aws_security_group", "web");
  BOOST_TEST(rejects([&] { return with_ports(group, {}); }, {"left no ingress block"}));
  const auto late = Resource(group)
                        .dynamic(Dynamic("ingress").for_each(List{}).content({}))
                        .set("ingress", List{});
  BOOST_TEST(rejects([&] { return to_hcl(Document().add(late)); }, {"Put that call before"}));
  const Resource cleared = Resource(group).set("ingress", List{});
  BOOST_TEST(with_ports(cleared, {}) == to_hcl(Document().add(cleared)));
  BOOST_TEST(with_ports(cleared, {80}) == with_ports(group, {80}));
}

BOOST_AUTO_TEST_CASE(rename_updates_a_file_that_only_refers_to_the_block) {
  Document outputs = from_hcl("output id { value = t_a.a.id }");
  outputs.rename("t_a.a", "t_a.z", {.moved = true});
  BOOST_TEST(to_hcl(outputs) == to_hcl(from_hcl("output id { value = t_a.z.id }")));
  BOOST_TEST(
      rejects([&] { outputs.rename("t_a.a", "t_a.z", {.moved = true}); }, {"there is no t_a.a"}));

  Document history = from_hcl("moved {\nfrom = t_a.old\nto = t_a.a\n}");
  const std::string before = to_hcl(history);
  BOOST_TEST(to_hcl(history.rename("t_a.a", "t_a.z", {.moved = true})) == before);

  Document both = from_hcl("output o { value = [var.a, var.b] }");
  BOOST_TEST(rejects([&] { both.rename("var.a", "var.b"); }, {"refers to both"}));
  Document patch = load("resource t_a a {}", {.name = "override.tf"}).value();
  BOOST_TEST(patch.rename("t_a.a", "t_a.z", {.moved = true}).size() == 1U);

  Document user = from_hcl("resource t_a a { provider = t.west }");
  BOOST_TEST(to_hcl(user.rename("provider.t.west", "provider.t.east")).contains("t.east"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace lost_content_tests
