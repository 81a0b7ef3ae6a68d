// SPDX-License-Identifier: BSL-1.0
// Reads and edits of a name that several blocks share, or that is only a part of a block.
#include "support/written.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace edit_named_objects_tests {

using namespace tfpp;
using namespace tfpp_test;

Document file(const std::string& text) { return load(text, {.name = "main.tf"}).value(); }

std::string text_of(const Document& doc) { return to_hcl(doc, {.layout = Layout::as_loaded}); }

const char* const settings = R"(terraform {
  # Tested with this release.
  required_version = "~> 1.5.0"
  required_providers {
    aws    = { source = "hashicorp/aws", version = "~> 5.0" }
    random = { source = "hashicorp/random" }
  }
}

terraform {
  backend "s3" {
    bucket = "states"
  }
}

terraform {
  required_version = "< 1.6"
}
)";

/// Stands in for a generated class.
struct Bucket : Resource {
  static constexpr const char* tfpp_type = "aws_s3_bucket";
  using Resource::Resource;
};

const auto nothing = [](auto& /*block*/) {};

BOOST_AUTO_TEST_SUITE(named_objects)

BOOST_AUTO_TEST_CASE(a_read_of_the_settings_has_every_constraint) {
  const BlockView all = file(settings).at("terraform");
  BOOST_TEST(all.get("required_version").as_string() == "~> 1.5.0, < 1.6");
  BOOST_TEST(all.block("backend").get("bucket").as_string() == "states");
}

BOOST_AUTO_TEST_CASE(a_given_setting_replaces_all_its_namesakes) {
  Document doc = file(settings);
  const auto given = Terraform()
                         .required_version(">= 1.9")
                         .required_provider("aws", {"hashicorp/aws", "~> 6.0"})
                         .required_provider("tls", {"hashicorp/tls"});
  doc.add_or_replace(given);
  const Document once = doc;
  BOOST_TEST(doc.add_or_replace(given) == once);
  BOOST_TEST(doc.size() == 2U);
  const BlockView all = doc.at("terraform");
  BOOST_TEST(all.get("required_version").as_string() == ">= 1.9");
  const BlockView providers = all.block("required_providers");
  BOOST_TEST(providers.get("aws")["version"].as_string() == "~> 6.0");
  BOOST_TEST((providers.has("random") && providers.has("tls") && all.has("backend")));
  BOOST_TEST(says(text_of(doc), {"# Tested with this release.\n  required_version = \">= 1.9\""}));
}

BOOST_AUTO_TEST_CASE(a_backend_replaces_any_other_way_to_store_the_state) {
  for (const char* old : {settings, "terraform {\n cloud { organization = \"a\" }\n}"}) {
    Document doc = file(old);
    doc.add_or_replace(Terraform().backend("local", {{"path", "a.tfstate"}}));
    BOOST_TEST(doc.at("terraform").block("backend").label(0) == "local");
    BOOST_TEST(!doc.at("terraform").has("cloud"));
  }
}

BOOST_AUTO_TEST_CASE(local_values_are_replaced_by_name) {
  Document doc = Document().add(Locals({{"a", 1}, {"b", 1}}), Locals({{"c", 1}}));
  doc.add_or_replace(Locals({{"c", 2}, {"d", 2}, {"a", 2}})).add_or_replace(Locals({{"e", 2}}));
  BOOST_TEST(doc == Document().add(Locals({{"a", 2}, {"b", 1}, {"c", 2}, {"d", 2}, {"e", 2}})));
  BOOST_TEST(doc.local("d").as_int() == 2);
}

BOOST_AUTO_TEST_CASE(a_move_replaces_that_from_the_same_address) {
  Document doc = Document().add(Moved("t.a", "t.b"), Moved("t.x", "t.y"));
  doc.add_or_replace(Moved("t.a", "t.c"));
  BOOST_TEST(doc == Document().add(Moved("t.a", "t.c"), Moved("t.x", "t.y")));
  BOOST_TEST(rejects([&] { return doc.at("moved"); }, {"several moved", "moved.t.a"}));
  BOOST_TEST(rejects([&] { doc.erase("moved"); }, {"several moved", "blocks(\"moved\")"}));
}

BOOST_AUTO_TEST_CASE(the_view_of_a_local_value_ignores_its_neighbors) {
  const BlockView one = file("locals {\n a = 1\n b = 2\n}").at("local.a");
  BOOST_TEST(one == file("locals {\n b = 3\n a = 1\n}").at("local.a"));
  BOOST_TEST(written(one.copy<Locals>()) == R"({"locals":{"a":1}})");
}

BOOST_AUTO_TEST_CASE(locals_stands_for_all_such_blocks) {
  Document doc = Document().add(Locals({{"a", 1}}), Locals({{"b", 1}, {"c", 1}}));
  BOOST_TEST(doc.at("locals").arguments().size() == 3U);
  doc.edit<Locals>("locals", [](Locals& all) { all.set("b", 2).erase("c").set("d", 2); });
  BOOST_TEST(written(doc) == R"({"locals":[{"a":1,"d":2},{"b":2}]})");
  BOOST_TEST(doc.erase("locals").empty());
}

BOOST_AUTO_TEST_CASE(a_read_of_one_nested_block_refuses_several) {
  const Document built =
      Document().add(Resource("t", "a").block("disk", {{"size", 1}}).block("disk", {{"size", 2}}));
  for (const Document& doc : {built, load(to_json(built)).value(), file(to_hcl(built))})
    BOOST_TEST(rejects([&] { return doc.at("t.a").block("disk"); }, {"2", "blocks(\"disk\")"}));
}

BOOST_AUTO_TEST_CASE(an_unknown_block_type_is_an_error) {
  const Document doc = Document().add(Block("widget", {"a"}));
  for (const char* type : {"variables", "var"})
    BOOST_TEST(rejects([&] { return doc.blocks(type); }, {"did you mean variable?"}));
  for (const char* type : {"resources", "backend", "local", ""})
    BOOST_CHECK_THROW(static_cast<void>(doc.blocks(type)), Error);
  BOOST_TEST(doc.blocks("widget").size() == 1U);
  BOOST_TEST((doc.blocks("moved").empty() && doc.blocks("run").empty()));
  BOOST_TEST(VariableValues().blocks("resource").empty());
}

BOOST_AUTO_TEST_CASE(for_each_throws_only_for_an_evident_mistake) {
  Document doc = Document().add(Resource("aws_s3_bucket", "logs"), Provider("aws").alias("west"));
  for (const char* right : {"aws_s3_buckets", "aws_s3_bucket.log", "aws_.*", "*logs*", "logs.*",
                            "aws_s3_bucket_acl", "*aws_s3_bukcet", "google_*"})
    BOOST_TEST(doc.for_each<Resource>(right, nothing) == 0U, right);
  for (const char* wrong : {"logs", "aws_s3_bukcet", "aws_s3_bukcet.*", "aws_s3bucket"})
    BOOST_TEST(rejects([&] { doc.for_each<Resource>(wrong, nothing); }, {"aws_s3_bucket"}));
  BOOST_TEST(doc.for_each<Data>("logs", nothing) == 0U);
  doc.add(Resource("aws_iam_role_policy", "aws_iam_role"));
  BOOST_TEST(doc.for_each<Resource>("aws_iam_role", nothing) == 0U);
  BOOST_TEST(rejects([&] { doc.for_each<Provider>("west", nothing); }, {"\"aws.west\""}));
  BOOST_TEST(doc.for_each<Provider>("provider.aws", nothing) == 0U);
  BOOST_TEST(doc.for_each<Provider>("aws", nothing) == 1U);
}

BOOST_AUTO_TEST_CASE(a_generated_class_takes_a_name) {
  Document doc = Document().add(Resource("aws_s3_bucket", "logs"), Resource("aws_s3_bucket", "b"),
                                Resource("aws_sqs_queue", "logs"), Resource("aws_vpc", "main"));
  for (const char* one : {"logs", "lo*", "*.logs", "aws_s3_bucket.logs"})
    BOOST_TEST(doc.for_each<Bucket>(one, nothing) == 1U, one);
  for (const char* both : {"*", "aws_*", "aws_s3_bucket"})
    BOOST_TEST(doc.for_each<Bucket>(both, nothing) == 2U, both);
  BOOST_TEST(doc.for_each<Bucket>("main", nothing) == 0U);
}

BOOST_AUTO_TEST_CASE(rename_does_not_take_a_former_address_for_a_reference) {
  Document doc = Document().add(Resource("t", "app"), Moved("t.web", "t.app"), Removed("t.old"));
  for (const char* gone : {"t.web", "t.old"})
    for (const bool moved : {false, true})
      BOOST_TEST(rejects([&] { doc.rename(gone, "t.front", {.moved = moved}); }, {"there is no"}));
  doc.add(Output("o").value(resource("t", "web"))).rename("t.web", "t.front", {.moved = false});
  BOOST_TEST(doc.find("moved.t.web").exists());
  BOOST_TEST(says(to_hcl(doc), {"value = t.front"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace edit_named_objects_tests
