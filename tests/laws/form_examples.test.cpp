// SPDX-License-Identifier: BSL-1.0
// Law B7, for what a comparison of meanings cannot see: exact text, comments and messages.
#include "sample_schemas.hpp"
#include "support/written.hpp"
#include <tfpp/check.hpp>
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
#include <utility>
#include <vector>

namespace form_examples_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::rejects;
using tfpp_test::says;

const Schemas* schemas() { return &tfpp_test::sample_schemas(); }

Document from_hcl(const std::string& text, const Schemas* known = nullptr) {
  return load(text, {.name = "main.tf", .schemas = known}).value();
}

std::vector<Document> six_forms(const Document& built) {
  return {built,
          conform(built, *schemas()),
          load(to_json(built)).value(),
          load(to_json(built), {.schemas = schemas()}).value(),
          from_hcl(to_hcl(built)),
          from_hcl(to_hcl(built), schemas())};
}

Resource server() {
  return Resource("aws_instance", "web")
      .block("root_block_device", {{"encrypted", false}, {"volume_size", 20}});
}

BOOST_AUTO_TEST_SUITE(form_examples)

BOOST_AUTO_TEST_CASE(removing_one_of_several_blocks_needs_an_index) {
  Resource group = Resource("aws_security_group", "web")
                       .block("ingress", {{"from_port", 22}})
                       .block("ingress", {{"from_port", 80}});
  BOOST_TEST(rejects([&] { return group.set_in("ingress", std::nullopt); },
                     {"ingress[0]", "erase_blocks(\"ingress\")", "List{}"}));
  BOOST_TEST(group.set("ingress", std::nullopt).blocks("ingress").empty());
}

BOOST_AUTO_TEST_CASE(erase_throws_for_a_path_to_something) {
  Resource web = server().set("tags", {{"A", "a"}});
  const std::string path = "tags.A";
  BOOST_TEST(rejects([&] { return web.erase(path); }, {"tags.A", "set_in"}));
  BOOST_TEST(web.erase(path + "B").get("tags")["A"].exists());
}

BOOST_AUTO_TEST_CASE(a_replaced_block_keeps_its_comments) {
  const Resource web = server()
                           .comment_above("The system disk.", "root_block_device")
                           .comment_after("root_block_device.volume_size", "In GB.");
  for (Document form : six_forms(Document().add(web))) {
    form.edit<Resource>("aws_instance.web", [](Resource& r) {
      r.set_in("root_block_device[0]", {{"volume_size", 30}});
    });
    BOOST_TEST(says(to_json(form), {"The system disk.", "In GB.", "30"}));
  }
}

BOOST_AUTO_TEST_CASE(conform_leaves_a_static_rule_beside_a_dynamic_one_a_plain_block) {
  const Document built = Document().add(
      Resource("aws_security_group", "web")
          .block("ingress", {{"from_port", 22}})
          .dynamic(Dynamic("ingress").for_each(var("ports")).content({{"from_port", 80}})));
  BOOST_TEST(to_hcl(built, {.schemas = schemas()}) == to_hcl(built));
  BOOST_TEST(to_json(conform(built, *schemas())) == to_json(built));
  BOOST_TEST(says(to_json(built), {"tfpp_once"}));
}

BOOST_AUTO_TEST_CASE(schemas_correct_the_edits_of_a_native_file_and_nothing_else) {
  const std::string untouched =
      "resource \"aws_security_group\" \"a\" {\n  ingress { from_port=22 }\n}\n";
  const std::string text = untouched + "\nresource \"aws_instance\" \"b\" {\n  ami = \"x\"\n}\n";
  for (const bool at_loading : {false, true}) {
    Document doc = from_hcl(text, at_loading ? schemas() : nullptr);
    doc.edit<Resource>("aws_instance.b",
                       [](Resource& r) { r.set_in("metadata_options.http_tokens", "required"); });
    doc.add(Resource("aws_instance", "c").set("timeouts", {{"create", "5m"}}));
    WriteOptions options{.layout = Layout::as_loaded};
    if (!at_loading) options.schemas = schemas();
    BOOST_TEST(says(to_hcl(doc, options), {untouched, "metadata_options {", "timeouts {"}));
    if (at_loading) BOOST_TEST(rewrite(text, doc, {.name = "main.tf"}) == to_hcl(doc, options));
  }
}

BOOST_AUTO_TEST_CASE(writing_throws_if_an_edit_has_broken_a_block) {
  const Document built = Document().add(Variable("n").type(types::number), Output("o").value(1),
                                        Module("m").source("./m"));
  const std::vector<std::pair<std::string, std::function<void(Block&)>>> edits{
      {"var.n", [](Block& b) { b.set("default", "many"); }},
      {"output.o", [](Block& b) { b.set("value", std::optional<int>()); }},
      {"module.m", [](Block& b) { b.erase("source"); }}};
  for (const auto& [address, edit] : edits) {
    for (Document form : six_forms(built)) {
      form.edit<Block>(address, edit);
      for (const WriteOptions& options : {WriteOptions{}, {.layout = Layout::as_loaded}}) {
        BOOST_CHECK_THROW(static_cast<void>(to_json(form, options)), Error);
        BOOST_CHECK_THROW(static_cast<void>(to_hcl(form, options)), Error);
      }
      BOOST_TEST(!check(form).empty());
    }
  }
}

BOOST_AUTO_TEST_CASE(a_block_that_was_incomplete_when_it_was_loaded_is_still_written) {
  for (const char* name : {"main.tf", "override.tf"}) {
    Document doc = load("output \"o\" {\n  sensitive = true\n}\n", {.name = name}).partial();
    doc.edit<Output>("output.o", [](Output& o) { o.description("Secret."); });
    BOOST_TEST(says(to_hcl(doc, {.layout = Layout::as_loaded}), {"sensitive", "Secret."}));
    BOOST_TEST(says(to_json(doc), {"Secret."}));
  }
}

BOOST_AUTO_TEST_CASE(braces_for_a_part_of_a_block_cannot_tell) {
  const Schemas known = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "hashicorp/aws": {"resource_schemas": {"aws_instance": {"version": 0, "block": {"block_types": {
      "root_block_device": {"nesting_mode": "list", "max_items": 1, "block": {"attributes": {
        "encrypted": {"type": "bool", "optional": true},
        "volume_size": {"type": "number", "optional": true}}}}}}}}}}})");
  const Matcher braces({{"encrypted", false}});
  const Document built = Document().add(server());
  const auto guard = [](const auto& subject, const Matcher& matcher) {
    return none(subject, resources(), with("root_block_device", matcher));
  };
  BOOST_TEST(guard(conform(built, known), braces).undecided());
  BOOST_TEST(guard(load(to_json(built), {.schemas = &known}).value(), braces).undecided());
  BOOST_TEST(guard(plan_offline(built, {.schemas = &known}), braces).undecided());
  BOOST_TEST(guard(load(to_json(built)).value(), braces).undecided());
  BOOST_TEST(guard(conform(built, known), exactly(braces)));
  BOOST_TEST(guard(conform(built, known), {{"encrypted", true}}));
}

BOOST_AUTO_TEST_CASE(a_failure_shows_conformed_blocks_in_one_list) {
  const Document built = Document().add(Resource("aws_instance", "web")
                                            .block("ebs_block_device", {{"device_name", "b"}})
                                            .block("ebs_block_device", {{"device_name", "c"}}));
  const Verdict verdict =
      has(conform(built, *schemas()), resources(), with("ebs_block_device", absent()));
  BOOST_TEST(says(verdict.message(), {R"([{"device_name":"b"}, {"device_name":"c"}])"}));
}

BOOST_AUTO_TEST_CASE(a_number_as_a_key_is_its_string) {
  const Document doc =
      from_hcl("locals {\n  m = { 443 = \"a\", 007 = \"b\", 1.50 = \"c\", 1e3 = \"d\" }\n}\n");
  const Document quoted =
      Document().add(Locals().set("m", {{"443", "a"}, {"7", "b"}, {"1.5", "c"}, {"1000", "d"}}));
  BOOST_TEST(diff(doc, quoted).empty(), diff(doc, quoted));
  BOOST_TEST(to_json(doc) == to_json(quoted));
  BOOST_TEST(doc.blocks()[0].get("m")["443"].as_string() == "a");
  // Earlier releases wrote this spelling.
  const Document json = load(R"({"locals": {"m": {"${443}": "a"}}})").value();
  BOOST_TEST(json.blocks()[0].get("m")["443"].as_string() == "a");
  BOOST_TEST(diff(json, Document().add(Locals().set("m", {{"443", "a"}}))).empty());
}

BOOST_AUTO_TEST_CASE(a_number_as_a_key_keeps_its_comment_and_its_text) {
  const std::string text = "locals {\n  m = {\n    80  = 1\n    443 = 2 # TLS.\n  }\n}\n";
  BOOST_TEST(says(to_hcl(load(to_json(from_hcl(text))).value()), {"80", "# TLS.\n", "443"}));
  Document doc = from_hcl(text);
  doc.edit<Block>("local.m", [](Block& b) { b.set_in("m[\"80\"]", 3); });
  BOOST_TEST(says(to_hcl(doc, {.layout = Layout::as_loaded}), {"    80  = 3\n    443 = 2 # TLS."}));
}

BOOST_AUTO_TEST_CASE(a_block_of_a_backend_equals_the_argument_that_is_written_for_it) {
  for (const auto& [type, name] : {std::pair("kubernetes", "labels"), std::pair("http", "headers"),
                                   std::pair("s3", "assume_role_tags")}) {
    const Document built =
        Document().add(Terraform().backend(type, Body().block(name, Body().set("a", "b"))));
    BOOST_TEST(diff(built, from_hcl(to_hcl(built))).empty(), type);
  }
}

BOOST_AUTO_TEST_CASE(provider_meta_with_an_object_differs_from_one_with_a_list) {
  const auto meta = [](const std::string& value) {
    return from_hcl("terraform {\n  provider_meta \"aws\" {\n    m = " + value + "\n  }\n}\n");
  };
  BOOST_CHECK_THROW(static_cast<void>(meta("[{ a = 1 }]").add(meta("{ a = 1 }"))), Error);
  BOOST_TEST(equal(meta("{ a = 1 }").add(meta("{ a = 1 }")), meta("{ a = 1 }")));
}

BOOST_AUTO_TEST_CASE(two_slashes_as_a_key_in_data_are_reported_as_a_key) {
  const Difference changes = diff(from_hcl("locals {\n  m = { \"//\" = \"x\" }\n}\n"),
                                  from_hcl("locals {\n  m = { \"//\" = \"y\" }\n}\n"));
  BOOST_TEST(says(changes.text(), {R"(["//"]: "x" -> "y")"}));
}

BOOST_AUTO_TEST_CASE(the_index_of_an_import_is_checked_for_any_target) {
  const auto has_error = [](const char* to, const CheckOptions& options) {
    const Document doc = Document().add(Variable("k").type(types::string), Import(to).id("x"),
                                        Resource("terraform_data", "m").for_each(Object{{"a", 1}}));
    return check(doc, options).has_errors();
  };
  for (const CheckOptions& options :
       {CheckOptions{}, CheckOptions{.target = Target{Product::opentofu, {1, 9}}}}) {
    BOOST_TEST(has_error("terraform_data.m[a]", options));
    BOOST_TEST(has_error("terraform_data.m[each.key]", options));
    BOOST_TEST(has_error("terraform_data.m[var.other]", options));
    BOOST_TEST(!has_error("terraform_data.m[var.k]", options));
    BOOST_TEST(!has_error("terraform_data.m[\"a\"]", options));
  }
  const Document doc = Document().add(Import("terraform_data.m[a]").id("x"),
                                      Resource("terraform_data", "m").for_each(Object{{"a", 1}}));
  BOOST_TEST(plan_offline(doc).diagnostics.has_errors());
}

BOOST_AUTO_TEST_CASE(removing_a_list_of_rules_does_not_delete_the_deployed_rules) {
  const Document listed =
      from_hcl("resource \"aws_security_group\" \"web\" {\n  ingress = [{ from_port = 22 }]\n}\n",
               schemas());
  for (Document form : {listed, conform(listed, *schemas())}) {
    form.edit<Resource>("aws_security_group.web",
                        [](Resource& r) { r.set_in("ingress", std::nullopt); });
    BOOST_TEST(!form.at("aws_security_group.web").get("ingress"));
  }
}

BOOST_AUTO_TEST_CASE(replacing_a_block_needs_its_label) {
  Terraform settings = Terraform().backend("s3", {{"key", "a"}});
  BOOST_TEST(rejects([&] { return settings.set_in("backend", {{"local", {{"path", "x"}}}}); },
                     {"backend.s3"}));
  BOOST_TEST(settings.set_in("backend", std::nullopt).blocks().empty());
}

BOOST_AUTO_TEST_CASE(a_loaded_connection_that_no_provisioner_uses_needs_no_host) {
  Document doc = from_hcl(
      "resource \"a_b\" \"c\" {\n  connection {\n    host = \"h\"\n    port = 22\n  }\n}\n");
  doc.edit<Resource>("a_b.c", [](Resource& r) { r.set_in("connection.host", std::nullopt); });
  BOOST_TEST(says(to_hcl(doc), {"port = 22"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace form_examples_tests
