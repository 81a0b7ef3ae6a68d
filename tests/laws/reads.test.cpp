// SPDX-License-Identifier: BSL-1.0
// Law B8: a read returns what is there, or throws. Only what is absent reads as absent.
#include "support/written.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace law_of_reads_tests {

using namespace tfpp;
using tfpp_test::rejects;

Dynamic generator(const char* type) {
  return Dynamic(type).for_each(var("all")).content({{"id", 0}});
}

/// A resource with each form that a name can have.
Document sample() {
  return Document().add(Resource("t_a", "a")
                            .set("text", "s3:*")
                            .set("number", 1)
                            .set("computed", var("rules"))
                            .set("list", List{"a", "b"})
                            .set("mixed", List{Object{{"id", 1}}, local("ssh")})
                            .set("tags", {{"Env", "prod"}})
                            .block("one", {{"id", 1}})
                            .block("two", {{"id", 1}})
                            .block("two", {{"id", 2}})
                            .dynamic(generator("generated"))
                            .block("both", {{"id", 1}})
                            .dynamic(generator("both"))
                            .lifecycle(Lifecycle().prevent_destroy(true)));
}

std::vector<Document> forms_of(const Document& built) {
  return {built, load(to_json(built)).value(), load(to_hcl(built), {.name = "a.tf"}).value()};
}

/// Returns the result of `call`, or nothing if it throws `Error`.
auto attempt(const auto& call) -> std::optional<decltype(call())> {
  try {
    return call();
  } catch (const Error&) {
    return std::nullopt;
  }
}

/// Lists the nested blocks that `document` has once it is written and loaded again.
std::string nested_blocks(const Document& document) {
  const BlockView block = load(to_json(document)).value().at("t_a.a");
  std::string out;
  for (const char* name : {"one", "two", "both", "generated", "lifecycle"}) {
    out += block.has(name) ? name : "-";
    for (const BlockView& nested : block.static_blocks(name))
      out += ' ' + std::to_string(nested.get("id").value_or(0));
    out += "; ";
  }
  return out;
}

BOOST_AUTO_TEST_SUITE(law_of_reads)

BOOST_AUTO_TEST_CASE(only_an_absent_name_reads_as_absent) {
  for (const Document& form : forms_of(sample())) {
    const BlockView block = form.at("t_a.a");
    for (const char* name :
         {"text", "number", "computed", "list", "mixed", "tags", "one", "two", "generated", "both",
          "lifecycle", "tags.Env", "two[1]", "lifecycle.prevent_destroy"}) {
      BOOST_TEST(attempt([&] { return block.get(name).exists(); }).value_or(true), name);
      BOOST_TEST(attempt([&] { return block.block(name).exists(); }).value_or(true), name);
      BOOST_TEST(attempt([&] { return block.blocks(name).size(); }).value_or(1) != 0U, name);
      const auto copy = block.copy<Resource>();
      BOOST_TEST(attempt([&] { return copy.get(name).exists(); }).value_or(true), name);
    }
    BOOST_TEST(!block.get("missing")["id"][0].exists());
    BOOST_TEST(!block.block("missing").get("id").exists());
    BOOST_TEST(block.blocks("two").size() == 2U);
  }
}

BOOST_AUTO_TEST_CASE(only_static_blocks_skips_what_terraform_generates) {
  for (const Document& form : forms_of(sample())) {
    const BlockView block = form.at("t_a.a");
    BOOST_TEST(rejects([&] { return block.blocks("both"); }, {"t_a", "static_blocks(\"both\")"}));
    BOOST_TEST(rejects([&] { return block.get("both"); }, {"dynamic block"}));
    BOOST_TEST(block.static_blocks("both").size() == 1U);
    BOOST_TEST(block.static_blocks("computed").empty());
    BOOST_TEST(block.has("generated"));
  }
}

BOOST_AUTO_TEST_CASE(a_value_has_parts_only_of_its_own_kind) {
  for (const Document& form : forms_of(sample())) {
    const BlockView block = form.at("t_a.a");
    for (const char* name : {"text", "number", "computed", "list", "tags"}) {
      const ValueReader value = block.get(name);
      BOOST_TEST(attempt([&] { return value.begin(); }).has_value() == value.is_list(), name);
      BOOST_TEST(attempt([&] { return value[0]; }).has_value() == value.is_list(), name);
      BOOST_TEST(attempt([&] { return value.members(); }).has_value() == value.is_object(), name);
      BOOST_TEST(attempt([&] { return value["id"]; }).has_value() == value.is_object(), name);
      BOOST_TEST(attempt([&] { return value.size(); }).has_value() ==
                     (value.is_list() || value.is_object()),
                 name);
    }
  }
  const ValueReader null = Resource("t_a", "a").set("key", nullptr).get("key");
  BOOST_TEST(rejects([&] { return static_cast<bool>(null); }, {"exists()", "is_null()"}));
  BOOST_TEST(null.members().empty());
}

// This extends law B7.
BOOST_AUTO_TEST_CASE(a_path_to_a_nested_block_means_the_same_in_each_form_or_throws) {
  const std::vector<std::optional<Value>> values{Value{{"id", 9}}, std::nullopt};
  std::size_t compared = 0;
  for (const char* path : {"one", "one[0]", "one[1]", "two", "two[0]", "two[1]", "two[2]", "both",
                           "both[0]", "generated", "lifecycle", "lifecycle[0]"}) {
    for (const std::optional<Value>& value : values) {
      std::vector<std::optional<std::string>> results;
      for (Document form : forms_of(sample())) {
        results.push_back(attempt([&] {
          form.edit<Resource>("t_a.a", [&](Resource& r) { r.set_in(path, value); });
          return nested_blocks(form);
        }));
        if (!results.back()) continue;
        // What the built document refuses as ambiguous must not replace blocks in a loaded one.
        BOOST_TEST((results.front().has_value() || !value), path);
        if (!results.front()) continue;
        BOOST_TEST(*results.back() == *results.front(), path << ": " << *results.back());
        ++compared;
      }
    }
  }
  BOOST_TEST(compared > 24U);
}

BOOST_AUTO_TEST_CASE(an_address_is_a_pattern_everywhere) {
  Document doc =
      Document().add(Resource("t_a", "a"), Data("t_a", "a"), Module("vpc").source("./m"),
                     Variable("env"), Provider("aws"), Provider("aws").alias("west"),
                     Locals({{"x", {{"y", 1}}}}), Output("o").value(resource("t_a", "a")));
  const auto nothing = [](auto& /*block*/) {};
  BOOST_TEST(doc.for_each<Module>("module.vpc", nothing) == 1U);
  BOOST_TEST(doc.for_each<Variable>("var.*", nothing) == 1U);
  BOOST_TEST(doc.for_each<Data>("data.t_a.a", nothing) == 1U);
  BOOST_TEST(doc.for_each<Provider>("provider.aws.west", nothing) == 1U);
  BOOST_TEST(doc.resources("t_a.*").size() == 1U);
  BOOST_TEST(doc.data_sources("data.t_a", "a").size() == 1U);
  BOOST_TEST(doc.modules("module.vpc").size() == 1U);
  BOOST_TEST(doc.variables("var.env").size() == 1U);
  BOOST_TEST(doc.providers("aws").size() == 2U);
  BOOST_TEST(doc.local("local.x").exists());
  BOOST_TEST(testing::references(doc, "output.o", "t_a"));
  BOOST_TEST(rejects([&] { return doc.local("x.y"); }, {"is a path"}));
  BOOST_TEST(rejects([&] { return doc.resources("module.vpc.t_a.a"); }, {"module path"}));
  BOOST_TEST(rejects([&] { doc.for_each<Resource>("t_a.a[0]", nothing); }, {"instance key"}));
  BOOST_TEST(rejects([&] { return doc.resources("data.t_a"); }, {"any resource"}));
  BOOST_TEST(rejects([&] { return doc.blocks("t_a"); }, {"resources(\"t_a\")"}));
  BOOST_CHECK_THROW(doc.erase("t_a.*"), Error);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_reads_tests
