// SPDX-License-Identifier: BSL-1.0
// Laws B1 and B7, for an attribute such as `ingress` that loses its last block.
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/stream_writer.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace emptied_blocks_tests {

using namespace tfpp;
using tfpp_test::line_of;
using tfpp_test::rejection;
using tfpp_test::says;
using tfpp_test::this_file;

using Edit = std::function<void(Resource&)>;

const Schemas& schemas() {
  static const Schemas all = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/aws": {"resource_schemas": {"aws_security_group": {"block": {
      "attributes": {"ingress": {"optional": true, "computed": true,
                                 "type": ["set", ["object", {"from_port": "number"}]]}}}}}},
    "registry.terraform.io/hashicorp/acme": {"resource_schemas": {"acme_wall": {"block": {
      "attributes": {"rule": {"optional": true, "computed": true,
                              "type": ["set", ["object", {"port": "number"}]]}}}}}}}})");
  return all;
}

const std::vector<Body> no_rules;

Resource group() { return Resource("aws_security_group", "a"); }
Dynamic ports() { return Dynamic("ingress").for_each(List{1}).content({{"from_port", 1}}); }

std::string problem(const Document& document) {
  return rejection([&] { return to_json(document); });
}
std::string problem(const Resource& resource) {
  return problem(Document().add(Resource(resource)));
}
template <class Subject>
bool asks(const Subject& subject) {
  return says(problem(subject), {"List{})", "erase("});
}
template <class Subject>
bool is_written(const Subject& subject) {
  return problem(subject) == "(nothing was rejected)";
}

/// Returns the built, conformed and loaded forms of `resource`, each after `edit`.
std::vector<Document> edited(const Resource& resource, const Edit& edit) {
  const Document built = Document().add(Resource(resource));
  std::vector<Document> forms{built, conform(built, schemas())};
  for (const Schemas* known : {&schemas(), static_cast<const Schemas*>(nullptr)}) {
    forms.push_back(load(to_json(built), {.schemas = known}).value());
    forms.push_back(load(to_hcl(built), {.name = "main.tf", .schemas = known}).value());
  }
  for (Document& form : forms) form.for_each<Resource>("*", edit);
  return forms;
}

BOOST_AUTO_TEST_SUITE(emptied_blocks)

BOOST_AUTO_TEST_CASE(writing_throws_after_an_empty_list_of_rules) {
  const Resource empty = group().block("ingress", no_rules).set("name", "a");
  BOOST_TEST(says(problem(empty), {"aws_security_group", line_of(empty), this_file(),
                                   "set(\"ingress\", List{})", "erase(\"ingress\")"}));
  BOOST_TEST(asks(group().block("ingress", List{})));
  BOOST_TEST(asks(group().block_in_list("ingress", no_rules)));
  BOOST_TEST(asks(Document().add(
      Block("resource", {"aws_security_group", "a"}, Body().block("ingress", no_rules)))));

  const Document document = Document().add(empty);
  BOOST_TEST(says(rejection([&] { return to_hcl(document); }), {"erase("}));
  BOOST_TEST(says(rejection([&] {
                    StreamWriter out([](const char* /*data*/, std::size_t /*size*/) {});
                    out.add(empty);
                  }),
                  {"erase("}));
  BOOST_TEST(says(check(document).text(), {"error", "erase("}));
  BOOST_TEST(diff(document, Document().add(group().set("name", "a"))).empty());
}

BOOST_AUTO_TEST_CASE(a_program_chooses_once_what_an_empty_list_means) {
  const auto text = [](const Resource& resource) { return tfpp_test::written(resource); };
  const std::vector<Body> rules{Body{{"from_port", 22}}};
  const Resource deleting = group().set("ingress", List{});
  const Resource keeping = group().erase("ingress");
  BOOST_TEST(says(text(Resource(deleting).block("ingress", no_rules)), {"\"ingress\":[]"}));
  BOOST_TEST(text(Resource(keeping).block("ingress", no_rules)) == text(group()));
  for (const Resource& chosen : {deleting, keeping, Resource(group().block("ingress", no_rules))})
    BOOST_TEST(text(Resource(chosen).block("ingress", rules)) ==
               text(group().block("ingress", rules)));
  BOOST_TEST(is_written(group().block("ingress", no_rules).erase("ingress")));
  BOOST_TEST(is_written(group().block("ingress", no_rules).set("ingress", List{})));
  BOOST_TEST(is_written(group().block("ingress", no_rules).dynamic(ports())));
}

BOOST_AUTO_TEST_CASE(other_blocks_may_be_empty) {
  BOOST_TEST(is_written(Resource("aws_instance", "a").block("ebs_block_device", no_rules)));
  BOOST_TEST(is_written(Resource("aws_instance", "a").block("ingress", no_rules)));
  BOOST_TEST(is_written(group().erase_blocks("ingress")));
}

BOOST_AUTO_TEST_CASE(removing_the_last_rule_needs_a_choice_in_every_form) {
  const Resource listed = group().set("ingress", List{{{"from_port", 22}}});
  const Resource computed = group().set("ingress", local("rules"));
  for (const Resource& before : {Resource(group().block("ingress", {{"from_port", 22}})),
                                 Resource(group().dynamic(ports())), listed, computed}) {
    for (const Document& form : edited(before, [](Resource& r) { r.erase_blocks("ingress"); }))
      BOOST_TEST(asks(form));
    for (const Document& form : edited(before, [](Resource& r) { r.erase("ingress"); }))
      BOOST_TEST(is_written(form));
    for (const Document& form :
         edited(before, [](Resource& r) { r.erase_blocks("ingress").set("ingress", List{}); }))
      BOOST_TEST(is_written(form));
  }
  for (const Resource& before : {listed, computed}) {
    for (const Document& form :
         edited(before, [](Resource& r) { r.set_in("ingress", std::nullopt); }))
      BOOST_TEST((asks(form) || says(to_hcl(form), {"ingress = []"})));
  }
  BOOST_TEST(asks(Resource(listed).set_in("ingress", std::nullopt)));
  BOOST_TEST(asks(group().dynamic(ports()).erase("dynamic")));
  BOOST_TEST(
      group().dynamic(ports()).set_in("dynamic.ingress", std::nullopt).get("ingress").is_list());
}

BOOST_AUTO_TEST_CASE(an_empty_optional_removes_the_rules_as_erase_does) {
  const Resource fixed = group().block("ingress", {{"from_port", 22}});
  for (const Resource& before :
       {fixed, Resource(group().dynamic(ports())), Resource(Resource(fixed).dynamic(ports()))}) {
    for (const Document& form : edited(before, [](Resource& r) { r.set("ingress", std::nullopt); }))
      BOOST_TEST(diff(Document().add(group()), load(to_json(form)).value()).empty());
  }
}

BOOST_AUTO_TEST_CASE(an_empty_list_after_a_dynamic_block_throws) {
  const Edit clear = [](Resource& r) {
    const Resource before = r;
    BOOST_TEST(tfpp_test::rejects([&] { r.set("ingress", List{}); },
                                  {"aws_security_group", "ingress", "erase_blocks("}));
    BOOST_CHECK_THROW(r.set("ingress", std::vector<int>()), Error);
    BOOST_CHECK_THROW(r.set_in("ingress", List{}), Error);
    BOOST_TEST(diff(Document().add(before), Document().add(Resource(r))).empty());
    r.set("egress", List{}).erase_blocks("ingress").set("ingress", List{});
  };
  const Dynamic other = Dynamic("ingress").for_each(var("ports")).content({{"from_port", 1}});
  for (const Document& form : edited(group().dynamic(other), clear))
    BOOST_TEST(says(to_hcl(form), {"ingress = []"}));
  BOOST_TEST(is_written(group().set("ingress", List{}).dynamic(ports())));
}

BOOST_AUTO_TEST_CASE(a_nested_attribute_needs_the_choice_too) {
  const auto app = [] { return Resource("azurerm_app_service", "a"); };
  const Body empty = Body().block("ip_restriction", no_rules);
  BOOST_TEST(says(problem(app().block("site_config", empty)), {"ip_restriction", "site_config"}));
  BOOST_TEST(asks(app().dynamic(Dynamic("site_config").for_each(List{1}).content(empty))));
  BOOST_TEST(is_written(app().block("site_config", Body(empty).erase("ip_restriction"))));

  const Resource full = app().block("site_config", Body().block("ip_restriction", {{"name", "a"}}));
  const auto erase_all = [](Resource& r) {
    r.edit_blocks("site_config", [](Body& body) { body.erase_blocks("ip_restriction"); });
  };
  for (Document& form : edited(full, erase_all)) {
    BOOST_TEST(asks(form));
    form.for_each<Resource>("*", [](Resource& r) {
      r.edit_blocks("site_config", [](Body& body) { body.erase("ip_restriction"); });
    });
    BOOST_TEST(is_written(form));
  }
  BOOST_TEST(asks(app()
                      .block("site_config", {{"ip_restriction", List{{{"name", "a"}}}}})
                      .set_in("site_config.ip_restriction", std::nullopt)));
}

BOOST_AUTO_TEST_CASE(schemas_reveal_the_attributes_of_other_providers) {
  const Document empty = Document().add(Resource("acme_wall", "a").block("rule", no_rules));
  BOOST_TEST(is_written(empty));
  BOOST_TEST(asks(conform(empty, schemas())));
  BOOST_TEST(says(rejection([&] { return to_json(empty, {.schemas = &schemas()}); }), {"erase("}));
  Document full =
      conform(Document().add(Resource("acme_wall", "a").block("rule", {{"port", 1}})), schemas());
  full.for_each<Resource>("*", [](Resource& r) { r.erase_blocks("rule"); });
  BOOST_TEST(asks(full));
}

BOOST_AUTO_TEST_CASE(the_question_survives_scopes_and_edits) {
  Document document;
  Scope(document, "blue").add(group().block("ingress", no_rules));
  BOOST_TEST(asks(document));
  document.for_each<Resource>("*", [](Resource& r) { r.set("name", "x"); });
  document.rename("aws_security_group.blue_a", "aws_security_group.b", {.moved = true});
  BOOST_TEST(asks(Document().add(document)));
}

BOOST_AUTO_TEST_CASE(a_failed_call_leaves_no_choice_behind) {
  Resource empty = group().block("ingress", no_rules);
  const auto fail = [&](Body& /*body*/) {
    empty.erase("ingress");
    throw Error("stop");
  };
  BOOST_CHECK_THROW(empty.block("timeouts", fail), Error);
  BOOST_TEST(asks(empty));
}

BOOST_AUTO_TEST_CASE(set_arguments_replaces_all_rules) {
  const Resource before = group().block("ingress", {{"from_port", 22}}).dynamic(ports());
  for (const Value& rules : {Value(List{{{"from_port", 80}}}), Value(List{}), Value(local("r"))}) {
    const Document expected = Document().add(group().set_arguments(Object{{"ingress", rules}}));
    for (const Document& form :
         edited(before, [&](Resource& r) { r.set_arguments(Object{{"ingress", rules}}); })) {
      const Difference difference = diff(expected, form, {.schemas = &schemas()});
      BOOST_TEST(difference.empty(), difference);
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace emptied_blocks_tests
