// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/api/document/expr/template.hpp>
#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/resource.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace blocks_module_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(module_block)

BOOST_AUTO_TEST_CASE(passes_variables) {
  BOOST_TEST(
      written(Module("net")
                  .comment("why")
                  .source("./net")
                  .version("~> 1.0")
                  .set("cidr", var("c"))
                  .set("tags", {{"k", "${t}"}})) ==
      R"({"module":{"net":{"//":"why","source":"./net","version":"~> 1.0","cidr":"${var.c}","tags":{"k":"$${t}"}}}})");
}

BOOST_AUTO_TEST_CASE(passes_providers) {
  const auto west = Provider("aws").alias("west");
  BOOST_TEST(
      written(Module("m").source("./m").providers(
          {{"aws", west}, {"aws.replica", ProviderReference("aws")}})) ==
      R"({"module":{"m":{"source":"./m","providers":{"aws":"aws.west","aws.replica":"aws"}}}})");
}

BOOST_AUTO_TEST_CASE(rejects_invalid_provider_mappings) {
  const auto west = Provider("aws").alias("west");
  const auto check_rejected = [](const ValueView& providers) {
    BOOST_TEST(rejects([&] { return Module("m").set("providers", providers); },
                       {"module \"m\"", "providers"}));
  };
  check_rejected({{"aws", "${aws.west}"}});
  check_rejected({{"aws.a.b", "aws"}});
  check_rejected({{"aws", "aws.a.b"}});
  check_rejected({{"aws", nullptr}});
  check_rejected({{"//", "comment"}});
  check_rejected(List{"aws"});
  check_rejected(nullptr);
  BOOST_TEST(rejects([&] { return Module("m").providers({{"no name", west}}); },
                     {"module \"m\"", "no name"}));
  // Terraform rejects duplicate addresses.
  BOOST_TEST(
      rejects([&] { return Module("m").providers({{"aws", west}, {"aws", Provider("aws")}}); },
              {"module \"m\"", "providers", "aws", "twice"}));
}

BOOST_AUTO_TEST_CASE(has_a_source_whose_reading_depends_on_the_version) {
  Document document;
  document.add(Module("m").source("./m/${x}"));
  BOOST_TEST(rejects([&] { return to_json(document); },
                     {"module \"m\"", this_file(), "source", "./m/${x}", "target"}));
  const auto text = [&](Product product, std::uint8_t minor) {
    return to_json(document, {.layout = Layout::compact, .target = Target{product, {1, minor}}});
  };
  BOOST_TEST(text(Product::terraform, 11) == R"({"module":{"m":{"source":"./m/${x}"}}})");
  BOOST_TEST(text(Product::terraform, 14) == R"({"module":{"m":{"source":"./m/${x}"}}})");
  BOOST_TEST(text(Product::terraform, 15) == R"({"module":{"m":{"source":"./m/$${x}"}}})");
  BOOST_TEST(text(Product::opentofu, 7) == R"({"module":{"m":{"source":"./m/${x}"}}})");
  BOOST_TEST(text(Product::opentofu, 8) == R"({"module":{"m":{"source":"./m/$${x}"}}})");
}

BOOST_AUTO_TEST_CASE(accepts_expressions_for_source_and_version_where_the_target_does) {
  Document document;
  document.add(Module("m").source(tmpl("./{}", var("x"))).version(var("v")));
  const auto text = [&](Product product, std::uint8_t minor) {
    return to_json(document, {.layout = Layout::compact, .target = Target{product, {1, minor}}});
  };
  BOOST_TEST(text(Product::terraform, 15) ==
             R"({"module":{"m":{"source":"./${var.x}","version":"${var.v}"}}})");
  BOOST_TEST(text(Product::opentofu, 8) ==
             R"({"module":{"m":{"source":"./${var.x}","version":"${var.v}"}}})");
  BOOST_TEST(
      rejects([&] { return text(Product::terraform, 11); }, {"module \"m\"", "source", "var.x"}));
  BOOST_TEST(rejects([&] { return to_json(document); }, {"module \"m\"", "source", "var.x"}));
  BOOST_TEST(rejects([] { return Module("m").source(1); }, {"source"}));
  BOOST_TEST(rejects([] { return Module("m").source(nullptr); }, {"source"}));
  BOOST_TEST(rejects([] { return Module("m").version(List{"1"}); }, {"version"}));
}

BOOST_AUTO_TEST_CASE(rejects_reserved_names) {
  for (const char* name : {"locals", "provider"}) {
    BOOST_TEST(
        rejects([&] { return Module("m").set(name, 1); }, {"module \"m\"", "reserves", name}));
    BOOST_TEST(
        rejects([&] { return Module("m").block(name, {}); }, {"module \"m\"", "reserves", name}));
  }
  BOOST_TEST(
      rejects([] { return Module("m").block("anything", {}); }, {"module \"m\"", "anything"}));
  BOOST_TEST(rejects([] { return Module("m").dynamic(Dynamic("x").for_each(List{1}).content({})); },
                     {"module \"m\"", "dynamic"}));
  BOOST_TEST(
      written(Module("m").source("./m").escape(Body().set("count", "c").set("dynamic", 1))) ==
      R"({"module":{"m":{"source":"./m","_":{"count":"c","dynamic":1}}}})");
}

BOOST_AUTO_TEST_CASE(returns_references) {
  const Module net("net");
  BOOST_TEST(to_native(net.ref()) == "module.net");
  BOOST_TEST(to_native(net.attr("vpc_id")) == "module.net.vpc_id");
  BOOST_TEST(to_native(net["eu"].attr("vpc_id")) == "module.net[\"eu\"].vpc_id");
}

BOOST_AUTO_TEST_CASE(rejects_a_duplicate_declaration) {
  const Module one("m");
  const Module two("m");
  BOOST_TEST(
      rejects([&] { return written(one, two); }, {"module \"m\"", line_of(one), line_of(two)}));
  BOOST_TEST(rejects([] { return Module("a.b"); }, {"module", this_file(), "a.b", "identifier"}));
}

BOOST_AUTO_TEST_CASE(a_loop_passes_one_provider_at_a_time) {
  Module call = Module("m").source("./m").providers({{"aws", Provider("aws").alias("eu")}});
  for (const std::string region : {"us", "dr"})
    call.provider("aws." + region, Provider("aws").alias(region));
  BOOST_TEST(to_json(Document().add(call), {.layout = Layout::compact})
                 .find(R"("providers":{"aws":"aws.eu","aws.us":"aws.us","aws.dr":"aws.dr"})") !=
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_lifecycle_takes_only_enabled) {
  BOOST_TEST(written(Module("m").lifecycle(Lifecycle().enabled(var("on")))) ==
             R"({"module":{"m":{"lifecycle":{"enabled":"${var.on}"}}}})");
  BOOST_TEST(rejects([] { return Module("m").lifecycle(Lifecycle().prevent_destroy()); },
                     {"prevent_destroy"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace blocks_module_tests
