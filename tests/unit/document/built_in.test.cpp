// SPDX-License-Identifier: BSL-1.0
#include "support/terraform.hpp"
#include "unit/document/typed/bodies.hpp"
#include <tfpp/built_in.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/schema.hpp>

#include <set>
#include <string_view>

namespace built_in_tests {

using namespace tfpp_test::typed;

BOOST_AUTO_TEST_SUITE(built_in_classes)

namespace backend = built_in::backend;

BOOST_AUTO_TEST_CASE(a_backend_is_literal_but_its_remote_state_is_a_template) {
  const auto state =
      backend::S3().comment("c").key("k").assume_role(backend::S3::AssumeRole({.role_arn = "r"}));
  BOOST_TEST(
      written(Terraform().backend(state)) ==
      R"({"terraform":{"backend":{"s3":{"//":"c","key":"k","assume_role":{"role_arn":"r"}}}}})");
  BOOST_TEST(
      written(built_in::remote_state("a", backend::S3(state).key("${k}"))) ==
      R"({"data":{"terraform_remote_state":{"a":{"backend":"s3","config":{"key":"$${k}","assume_role":{"role_arn":"r"}}}}}})");
}

BOOST_AUTO_TEST_CASE(each_backend_class_writes_its_own_type) {
  const auto is = [](const auto& state, const std::string& type) {
    return written(Terraform().backend(state)).find('"' + type + "\":") != std::string::npos;
  };
  BOOST_TEST(is(backend::Azurerm().key("app").encryption_scope("states"), "azurerm"));
  BOOST_TEST((is(backend::Consul(), "consul") && is(backend::Cos(), "cos")));
  BOOST_TEST((is(backend::Gcs(), "gcs") && is(backend::Http(), "http")));
  BOOST_TEST((is(backend::Oci(), "oci") && is(backend::Oss(), "oss") && is(backend::Pg(), "pg")));
}

BOOST_AUTO_TEST_CASE(a_remote_state_fits_its_target_and_has_no_literal_credentials) {
  const auto state = backend::Kubernetes().token("hunter2").exec(
      backend::Kubernetes::Exec({.api_version = "v", .command = "c"}));
  const std::string start = R"({"data":{"terraform_remote_state":{"a":{"backend":"kubernetes",)";
  BOOST_TEST(written(built_in::remote_state("a", state)) ==
             start + R"("config":{"exec":{"api_version":"v","command":"c"}}}}}})");
  for (const Target older : {target(opentofu, "1.11"), target(terraform, "1.9")}) {
    BOOST_TEST(written(built_in::remote_state("a", state, older)) ==
               start + R"("config":{"exec":[{"api_version":"v","command":"c"}]}}}}})");
  }
}

BOOST_AUTO_TEST_CASE(every_sensitive_backend_setting_counts_as_a_credential) {
  const Schemas described = *load_schemas(TFPP_TESTS "/../scripts/generate/backends.json");
  for (const SchemaItem item : described.providers().at(0).all(SchemaKind::state_store)) {
    BOOST_TEST(detail::find_backend(item.name()) != nullptr);
    for (const SchemaItem setting : item.type().attributes())
      BOOST_TEST(detail::is_credential(item.name(), setting.name(), "x") == setting.is_sensitive(),
                 item.name() << ' ' << setting.name());
  }
}

BOOST_AUTO_TEST_CASE(the_grammar_has_the_settings_of_the_typed_backends) {
  const Schemas described = *load_schemas(TFPP_TESTS "/../scripts/generate/backends.json");
  const auto compare = [](const std::string& path, const SchemaItem& item) {
    std::set<std::string_view> typed;
    for (const SchemaItem setting : item.items()) typed.insert(setting.name());
    std::set<std::string_view> known;
    for (std::string_view rest = detail::settings_of_backend(path); !rest.empty();)
      known.insert(grammar::take_word(rest));
    BOOST_TEST(known == typed, boost::test_tools::per_element());
  };
  for (const SchemaItem item : described.providers().at(0).all(SchemaKind::state_store)) {
    compare(std::string(item.name()), item);
    for (const SchemaItem setting : item.items())
      compare(std::string(item.name()).append(".").append(setting.name()), setting);
  }
}

BOOST_AUTO_TEST_CASE(terraform_reads_a_typed_remote_state, *tfpp_test::needs_terraform()) {
  const auto other = built_in::remote_state("other", backend::Local().path("other.tfstate"));
  const auto copy = built_in::Data("copy").input(other.outputs().attr("x"));
  const auto outputs = tfpp_test::TerraformJudge::init_and_outputs(
      {{"main.tf.json", written(Terraform().backend(backend::Local().path("own.tfstate")), other,
                                copy, Output("x").value(copy.output()))},
       {"other.tfstate", R"({"version":4,"outputs":{"x":{"value":"y","type":"string"}}})"}});
  BOOST_TEST(outputs.at("x").as_string() == "y");
}

bool is_too_new(SchemaItem item) {
  return item.description().ends_with("Not in Terraform 1.11.") ||
         item.description().ends_with("Only in OpenTofu.");
}

Value example_of(SchemaType type) {
  using Kind = SchemaType::Kind;
  if (type.kind() == Kind::map) return Object{{"k", example_of(type.element())}};
  if (type.is_collection()) return List<>().add(example_of(type.element()));
  if (type.kind() == Kind::boolean) return true;
  if (type.kind() == Kind::number) return 1000;
  if (type.kind() != Kind::object) return "x";
  Object all;
  for (const SchemaItem item : type.attributes())
    if (!is_too_new(item)) all.set(item.name(), example_of(item.type()));
  return all;
}

BOOST_AUTO_TEST_CASE(terraform_knows_every_backend_setting, *tfpp_test::needs_terraform()) {
  const Schemas described = *load_schemas(TFPP_TESTS "/../scripts/generate/backends.json");
  Document doc;
  doc.add(built_in::remote_state("control", backend::Local().set("wrong", 1)));
  for (const SchemaItem item : described.providers().at(0).all(SchemaKind::state_store))
    if (!is_too_new(item))
      doc.add(built_in::data::RemoteState(item.name(), {.backend = item.name()})
                  .config(example_of(item.type())));
  BOOST_TEST(doc.size() == 12U);
  // The values are nonsense, so only complaints about names and types count.
  std::string complaints;
  for (const auto& each :
       tfpp_test::TerraformJudge::validate({{"main.tf.json", to_json(doc)}}).diagnostics)
    if (each.summary == "Invalid backend configuration") complaints += each.detail;
  BOOST_TEST(
      complaints ==
      R"(The given configuration is not valid for backend "local": unexpected attribute "wrong".)");
}

BOOST_AUTO_TEST_CASE(a_member_of_a_generated_class_hides_no_other_setter) {
  struct Release : typed::TypedBody<Release, Resource> {
    using TypedBody::TypedBody;
    void set(int /*value*/) {}
  };
  BOOST_TEST(written(Release("t_a", "a").set_in("b.c", 1).count(2)) ==
             written(Resource("t_a", "a").set("b", {{"c", 1}}).count(2)));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace built_in_tests
