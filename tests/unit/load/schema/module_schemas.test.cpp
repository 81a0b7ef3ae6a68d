// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "support/shapes.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace schema_module_schemas_tests {

using namespace tfpp;
using namespace tfpp_test;

Document settled(const std::string& text) { return *load(text, {.schemas = &shapes()}); }

bool has_disk_block(const std::string& body, const std::string& more = "") {
  return settled(server(R"("disk":{"size":1})" + body, more))
             .at("shapes_server.a")
             .blocks()
             .size() == 1;
}

BOOST_AUTO_TEST_SUITE(schema_module_schemas)

BOOST_AUTO_TEST_CASE(the_loader_tells_blocks_from_arguments_and_comments_from_data) {
  const Document doc = settled(server(
      R"("tags":{"//":"data"},"boot":{"//":"${ note"},"setting":{"k":{}},"ingress":[{"port":1}])"));
  const BlockView block = doc.at("shapes_server.a");
  BOOST_TEST(block.blocks().size() == 2U);
  BOOST_TEST(block.static_blocks("tags").empty());
  BOOST_TEST(block.get("tags")["//"].as_string() == "data");
  BOOST_TEST(!block.argument("boot").exists());
  BOOST_TEST(block.block("boot").comments().at(0) == "${ note");
  BOOST_TEST(block.block("setting").label(0) == "k");
  BOOST_TEST(block.blocks("ingress").size() == 1U);
}

BOOST_AUTO_TEST_CASE(predicates_follow_the_schemas) {
  using testing::with;
  const Document doc = settled(server(R"("tags":{"a":"b"},"boot":[{"size":1}])"));
  BOOST_TEST(testing::has_resource(doc, "shapes_server", with("boot.size", 1),
                                   with("boot[0].size", 1), with("boot", {{"size", 1}})));
  BOOST_TEST(testing::has_resource(doc, "shapes_server", with("tags[0].a", "b")).undecided());
  BOOST_TEST(testing::checks_clean(doc));
  BOOST_TEST(testing::has_diagnostic(settled(server(R"("sise":1)")), "unsupported-argument"));
}

BOOST_AUTO_TEST_CASE(the_provider_argument_and_the_requirements_choose_the_schema) {
  const auto require = [](const std::string& entry) {
    return R"("terraform":{"required_providers":{)" + entry + "}}";
  };
  BOOST_TEST(has_disk_block(""));
  BOOST_TEST(!has_disk_block(R"(,"provider":"other")"));
  BOOST_TEST(has_disk_block(R"(,"provider":"other.x")",
                            require(R"("other":{"source":"HashiCorp/shapes"})")));
  BOOST_TEST(!has_disk_block("", require(R"("shapes":{"source":"fork/shapes"})")));
  BOOST_TEST(!has_disk_block("", require(R"("shapes":{"version":"< 2"})")));
}

BOOST_AUTO_TEST_CASE(a_requirement_applies_to_the_other_files_of_a_directory) {
  const tfpp_test::ScratchDirectory folder;
  folder.write(
      {{"a.tf.json", server(R"("provider":"x","boot":{})")},
       {"b.tf", ""},
       {"z.tf.json", R"({"terraform":{"required_providers":{"x":{"source":"shapes"}}}})"}});
  const LoadedDirectory loaded = load_directory(folder.path(), {.schemas = &shapes()});
  BOOST_TEST(loaded->at("shapes_server.a").blocks().size() == 1U);
  BOOST_TEST(loaded.diagnostics().empty());
}

BOOST_AUTO_TEST_CASE(arrays_and_layout_survive_even_after_the_schemas_are_gone) {
  const std::string plain = server(R"("disk":[{"size":1}],"boot":{"size":2})");
  BOOST_TEST(to_json(settled(plain), {.layout = Layout::compact}) == plain);
  const std::string rest = R"(, "network": [], "boot": [ {"size":  2} ], "limits": null)";
  Document doc;
  {
    const Schemas own = *load_schemas(shapes_path);
    doc = *load(server(R"("size": 1)" + rest), {.schemas = &own});
  }
  doc.edit<Resource>("shapes_server.a", [](Resource& a) { a.set("size", 5); });
  BOOST_TEST(to_json(doc, {.layout = Layout::as_loaded}) == server(R"("size": 5)" + rest));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace schema_module_schemas_tests
