// SPDX-License-Identifier: BSL-1.0
// Blocks and values as the parameters and results of a program's own functions.
#include "support/written.hpp"
#include <tfpp/access.hpp>
#include <tfpp/load.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <map>
#include <optional>
#include <string>
#include <type_traits>
#include <unordered_map>
#include <variant>
#include <vector>

namespace passing_tests {

using namespace tfpp;
using tfpp_test::rejects;

Resource web() { return Resource("aws_instance", "web").set("ami", "a"); }
Module vpc() { return Module("vpc").source("./vpc"); }
std::string both() { return to_json(Document().add(web(), vpc())); }

enum class Tier { web, database };
struct Sizes {
  std::map<Tier, int> by_tier;
};

BOOST_AUTO_TEST_SUITE(passing)

BOOST_AUTO_TEST_CASE(add_takes_optionals_and_variants) {
  using Either = std::variant<Resource, Module>;
  BOOST_TEST(to_json(Document().add(std::optional(web()), std::optional<Output>(), vpc())) ==
             both());
  BOOST_TEST(to_json(Document().add(std::vector<Either>{web(), vpc()})) == both());
  BOOST_TEST(to_json(Document().add(std::vector<std::optional<Either>>{web(), {}, vpc()})) ==
             both());
  BOOST_TEST(to_json(Document().add(std::optional(Document().add(web())), Either(vpc()))) ==
             both());
  Document doc;
  Scope(doc, "a").add(std::optional(web()));
  BOOST_TEST(doc.find("aws_instance.a_web").exists());
}

BOOST_AUTO_TEST_CASE(a_vector_of_block_holds_blocks_of_any_class) {
  std::vector<Block> blocks{web()};
  blocks.push_back(vpc());  // NOLINT(modernize-use-emplace): this tests the implicit conversion.
  BOOST_TEST(to_json(Document().add(blocks)) == both());
  BOOST_TEST(rejects([&] { return Block(blocks[1]).set("lifecycle", 1); }, {"lifecycle"}));
}

BOOST_AUTO_TEST_CASE(a_programs_own_conversion_to_block_is_still_used) {
  struct Own : Resource {
    using Resource::Resource;
    explicit operator Block() const { return Block("own", {}); }
  };
  BOOST_TEST(Block(Own("a_b", "c")).view().type() == "own");
}

BOOST_AUTO_TEST_CASE(braces_copy_a_value) {
  const Value list = List{1};
  const Literal one = 1;
  BOOST_TEST(to_native(Value{list}) == "[1]");
  BOOST_TEST(to_native(Literal{one}) == "1");
  BOOST_TEST(to_native(Value{}) == "{}");
}

BOOST_AUTO_TEST_CASE(has_finds_arguments_and_nested_blocks_in_every_form) {
  const Resource built = web()
                             .set("monitoring", false)
                             .set("tags", {{"Name", "web"}})
                             .block("disk", {{"size", 1}})
                             .dynamic(Dynamic("nic").for_each(var("nics")).content({}));
  const Document doc = Document().add(built);
  const Document json = load(to_json(doc)).value();
  const Document hcl = load(to_hcl(doc), {.name = "main.tf"}).value();
  for (const BlockView& view : {built.view(), json.blocks()[0], hcl.blocks()[0]}) {
    for (const char* name : {"ami", "monitoring", "disk", "nic"}) BOOST_TEST(view.has(name), name);
    BOOST_TEST(view.block("disk").has("size"));
    BOOST_TEST(!view.has("size"));
    BOOST_TEST(!view.has("labels.Name"));
    BOOST_TEST(rejects([&] { return view.has("tags.Name"); }, {"is a path"}));
  }
  BOOST_TEST(built.has("nic"));
  BOOST_TEST(!built.has("count"));
}

BOOST_AUTO_TEST_CASE(enumerators_as_keys_are_written_and_read_by_name) {
  const Sizes sizes{{{Tier::database, 2}, {Tier::web, 1}}};
  BOOST_TEST(to_native(Object(sizes.by_tier)) == "{ web = 1, database = 2 }");
  BOOST_TEST(to_native(std::unordered_map<Tier, int>(sizes.by_tier.begin(), sizes.by_tier.end())) ==
             "{ web = 1, database = 2 }");
  const Locals locals({{"sizes", sizes}});
  BOOST_TEST((locals.get("sizes").as<Sizes>().by_tier == sizes.by_tier));
  const Locals wrong({{"sizes", {{"by_tier", {{"wob", 1}}}}}});
  BOOST_TEST(rejects([&] { return wrong.get("sizes").as<Sizes>(); }, {"wob", "web"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace passing_tests
