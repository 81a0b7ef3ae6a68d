// SPDX-License-Identifier: BSL-1.0
#include "support/random_values.hpp"
#include "support/written.hpp"
#include <tfpp/tfpp.hpp>
#include <tfpp/verify.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

namespace sorted_order_tests {

using namespace tfpp;
using tfpp_test::Random;
using tfpp_test::says;

template <class T>
std::vector<T> shuffled(Random& random, std::vector<T> items) {
  for (std::size_t i = 1; i < items.size(); ++i)
    std::swap(items[i], items[random.between<std::size_t>(0, i)]);
  return items;
}

Resource shuffled_group(Random& random, const std::string& name) {
  Resource group("aws_security_group", name);
  Object tags;
  for (const std::string& key : shuffled<std::string>(random, {"a", "a b", "b"}))
    tags.set(key, comment_next_to("on " + key, 1));
  for (const std::string& item :
       shuffled<std::string>(random, {"ingress", "egress", "timeouts", "rule", "tags", "labels"})) {
    if (item == "tags" || item == "labels") {
      group.set(item, comment_above("on all", tags));
      continue;
    }
    group.block(item, {{"n", 2}});
    if (item == name) group.dynamic(Dynamic(item).for_each(List{1}).content({}));
    group.block(item, {{"n", 1}});
  }
  return group;
}

Document shuffled_document(Random& random) {
  std::vector<Document> parts;
  const auto add = [&](const auto&... blocks) { (parts.push_back(Document().add(blocks)), ...); };
  add(Provider("aws").set("region", "x"), Terraform().backend("local", {}),
      Terraform().required_version(">= 1.7").required_provider("aws", {.source = "hashicorp/aws"}),
      Terraform().required_version("< 2.0"));
  for (const std::string name : {"ingress", "plain", "rule"}) {
    const Resource group = shuffled_group(random, name);
    add(group, Provider("aws").alias(name), Locals().comment(name).set(name, 1),
        Output(name).value(1), Terraform().required_provider(name, {.source = "acme/" + name}),
        Import(group).id(name), Moved(resource("aws_security_group", "old_" + name), group),
        Removed(resource("aws_vpc", name)));
  }
  return Document().add(shuffled(random, parts));
}

BOOST_AUTO_TEST_SUITE(sorted_order)

BOOST_AUTO_TEST_CASE(any_order_of_the_same_blocks_gives_the_same_bytes,
                     *boost::unit_test::label("random")) {
  Random random(1);
  const WriteOptions sorted{.order = Order::sorted};
  const Document first = shuffled_document(random);
  for (int round = 0; round < 30; ++round) {
    const Document other = shuffled_document(random);
    BOOST_TEST_REQUIRE(to_json(other, sorted) == to_json(first, sorted));
    BOOST_TEST_REQUIRE(to_hcl(other, sorted) == to_hcl(first, sorted));
    BOOST_TEST_REQUIRE(verify(other, sorted));
  }
}

BOOST_AUTO_TEST_CASE(blocks_go_by_alias_address_or_first_name) {
  Random random(2);
  BOOST_TEST(says(to_hcl(shuffled_document(random), {.order = Order::sorted}),
                  {"ingress = 1", "plain = 1", "rule = 1", "old_ingress", "old_plain", "old_rule",
                   "region", "alias = \"ingress", "alias = \"plain", "alias = \"rule"}));
}

BOOST_AUTO_TEST_CASE(comments_in_json_are_in_the_order_of_their_items) {
  List list;
  for (int i = 0; i < 11; ++i) list.add(comment_next_to("x", i));
  const Document doc = Document().add(
      Locals()
          .set("b", comment_next_to("last", list))
          .set("a", {{"z", comment_above("x", 1)}, {"y y", comment_next_to("x", 1)}}));
  BOOST_TEST(says(to_json(doc, {.order = Order::sorted}),
                  {"y y", "a.z: x", "b[2]: x", "b[10]: x", "b: last"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace sorted_order_tests
