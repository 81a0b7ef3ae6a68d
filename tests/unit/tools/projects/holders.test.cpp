// SPDX-License-Identifier: BSL-1.0
// The operations that take a root, a module or a project in place of a document.
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/built_in.hpp>
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/required_providers.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <vector>

namespace holders_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::line_of;
using tfpp_test::rejects;
using tfpp_test::says;
using Subjects = std::tuple<Document, Root, LocalModule, Project>;
using Receivers = std::tuple<Document, Root, LocalModule>;

Resource item(std::string_view name, const ValueView& input) {
  return Resource("terraform_data", name).set("input", input);
}

Document pair() {
  const Resource a = item("a", {{"Name", "a"}});
  return Document().comment("A pair.").add(a, item("b", {{"Name", a.attr("id")}}));
}

template <class T>
T holding(const Document& document) {
  if constexpr (std::is_same_v<T, Project>) {
    return Project().add(Root("app").add(document));
  } else if constexpr (std::is_same_v<T, Document>) {
    return document;
  } else {
    return T("app").add(document);
  }
}

void require_aws(DocumentsRef documents) {
  require_used_providers(documents, {{"aws", "hashicorp/aws", "~> 6.0"}});
}

void tag(Resource& resource) { resource.merge("input", {{"Team", "shop"}}); }

/// Two roots that call one module and read a third root.
Project shop() {
  Root network("network");
  network.add(Output("id").value("n-1"));
  LocalModule service("modules/service");
  service.add(Variable("id"), item("web", var("id")));
  Project project;
  project.add(network, service);
  for (const char* name : {"dev", "prod"}) {
    Root root(name);
    root.add(root.call("web", service).set("id", root.read(network).attr("id")));
    project.add(root.add(item("own", name), Output("id").value(name)));
  }
  return project;
}

BOOST_AUTO_TEST_SUITE(holders)

BOOST_AUTO_TEST_CASE_TEMPLATE(add_documents_blocks_and_ranges, T, Receivers) {
  T subject = holding<T>({});
  subject.add(pair(), Variable("x"), std::vector{Variable("y")});
  subject.add(std::vector{Document().add(Variable("z"))});
  BOOST_TEST(count_is(subject, variables(), 3));
  Scope blue(subject, "blue");
  blue.add(pair(), std::vector{Variable("x")});
  BOOST_TEST(references(subject, "terraform_data.blue_b", "terraform_data.blue_a"));
  BOOST_TEST(rejects([&] { blue.add(Document().add(Variable("w"), Variable("x"))); }, {"twice"}));
  BOOST_TEST(rejects([&] { subject.add(TestFile()); }, {"cannot be added to"}));
  BOOST_TEST(count_is(subject, variables(), 4));
}

BOOST_AUTO_TEST_CASE(an_added_document_keeps_comments_and_lines) {
  BOOST_TEST(to_json(Document().add(pair())) == to_json(pair()));
  const Loaded text =
      load(R"({"variable": {"a": {}}, "//": "between", "output": {"o": {"value": 1}}})");
  BOOST_TEST(to_json(Document().add(*text)) == to_json(*text));
  const Variable first("x");
  const Variable second("x");
  Document doc = Document().add(first);
  const std::string before = to_json(doc);
  BOOST_TEST(rejects([&] { doc.add(Document().comment("c").add(Variable("w"), second)); },
                     {line_of(first), line_of(second)}));
  BOOST_TEST(rejects([&] { doc.add(doc); }, {"twice"}));
  BOOST_TEST(to_json(doc) == before);
  Document settings = Document().add(Terraform().required_version(">= 1.5"));
  BOOST_TEST(settings.add(settings).size() == 2U);
  VariableValues file({{"a", 1}});
  Document& values = file;
  values.add(VariableValues({{"b", 2}}));
  BOOST_TEST(rejects([&] { values.add(VariableValues({{"a", 3}})); }, {"a"}));
  BOOST_TEST(to_json(values) == to_json(VariableValues({{"a", 1}, {"b", 2}})));
}

BOOST_AUTO_TEST_CASE(a_root_takes_every_kind_of_backend) {
  const Document expected = Document().add(Terraform().backend("local", {{"path", "x"}}));
  BOOST_TEST(to_json(Root("a").backend(built_in::backend::Local().path("x")).document()) ==
             to_json(expected));
  BOOST_TEST(to_json(Root("a").backend("local", Body().set("path", "x")).document()) ==
             to_json(expected));
}

BOOST_AUTO_TEST_CASE_TEMPLATE(predicates_and_edits_take_every_subject, T, Subjects) {
  T subject = holding<T>(pair());
  BOOST_TEST(check(subject).empty());
  BOOST_TEST(checks_clean(subject));
  BOOST_TEST(round_trips(subject));
  BOOST_TEST(references(subject, "terraform_data.b", "terraform_data.a"));
  BOOST_TEST(count_is(plan_offline(subject), creates(), 2));
  BOOST_TEST(keeps_addresses(pair(), subject));
  BOOST_TEST(!keeps_addresses(subject, holding<T>(Document().add(Variable("x")))));
  BOOST_TEST(says(none(subject, resources()).message(), {"terraform_data.a (holders.test.cpp:"}));
  const tfpp_test::ScratchDirectory folder;
  pair().save(folder.path() / "golden.tf.json");
  BOOST_TEST(matches_golden(subject, folder.path() / "golden.tf.json"));
  BOOST_TEST(subject.template for_each<Resource>("terraform_*", tag) == 2U);
  BOOST_TEST(all(subject, resources(), with("input.Team", "shop")));

  const T broken = holding<T>(Document().add(item("a", var("nope"))));
  BOOST_TEST(says(checks_clean(broken).message(), {"holders.test.cpp:"}));
  BOOST_TEST(has_diagnostic(broken, "undeclared-variable"));
  BOOST_TEST(says(checks_clean(broken).message(), {"undeclared-variable"}));

  T cloud = holding<T>(Document().add(Resource("aws_vpc", "main")));
  require_aws(cloud);
  require_aws(cloud);
  BOOST_TEST(
      count_is(cloud, blocks("terraform"), 1, with("required_providers.aws.version", "~> 6.0")));
}

BOOST_AUTO_TEST_CASE(a_module_has_one_block_of_required_providers) {
  Root root("app");
  root.add(Resource("aws_vpc", "main"));
  root.file("versions.tf",
            "# Ours.\nterraform {\n  required_providers {\n    tls = { source = \"hashicorp/tls\" "
            "}\n  }\n}\n");
  require_aws(root);
  require_aws(root);
  BOOST_TEST(root.document().size() == 1U);
  BOOST_TEST(has(root, blocks("terraform"), with("required_providers.aws"),
                 with("required_providers.tls")));
  BOOST_TEST(checks_clean(root));
}

BOOST_AUTO_TEST_CASE(copied_files_count) {
  Root root("app");
  root.file("main.tf",
            "resource \"terraform_data\" \"a\" {}\nmodule \"m\" { source = \"./m/\" }\n");
  BOOST_TEST(none(root, resources("aws_vpc")).undecided());
  BOOST_TEST(has_diagnostic(root, "unreadable-module"));
  BOOST_TEST(root.for_each<Resource>("*", tag) == 1U);
  BOOST_TEST(has_resource(root, "terraform_data.a", with("input.Team", "shop")));
  root.file("m/main.tf", "resource \"aws_vpc\" \"a\" {}\n");
  BOOST_TEST(has_resource(root, "aws_vpc"));
  BOOST_TEST(round_trips(root));
  root.file("bad.tf", "resource {");
  BOOST_TEST(none(root, resources("aws_subnet")).undecided());
  BOOST_TEST(rejects([&] { root.for_each<Resource>("*", tag); }, {"app/bad.tf"}));
}

BOOST_AUTO_TEST_CASE(overrides_apply_and_stop_an_edit) {
  Root root("b");
  root.add(pair()).document("override.tf.json").add(item("a", 1));
  BOOST_TEST(has_resource(root, "terraform_data.a", with("input", 1)));
  root.document("z_override.tf.json").add(item("b", {{"x", 1}}));
  Project project = Project().add(Root("a").add(pair()), root);
  BOOST_TEST(rejects([&] { project.for_each<Resource>("*.b", tag); }, {"z_override.tf.json"}));
  BOOST_TEST(to_json(project.documents().at("a/main.tf.json")) == to_json(pair()));
}

BOOST_AUTO_TEST_CASE(a_project_shows_its_roots_and_their_modules) {
  const Project project = shop();
  BOOST_TEST(checks_clean(project));
  BOOST_TEST(count_is(project, resources(), 4));
  BOOST_TEST(count_is(project, data_sources("terraform_remote_state"), 2));
  BOOST_TEST(references(project, "terraform_data.web", "var.id"));
  BOOST_TEST(says(none(project, resources("*.web")).message(),
                  {"module.web.terraform_data.web (holders.test.cpp:", "in dev", "in prod"}));
  BOOST_TEST(says(has_resource(project, "terraform_data.wbe").message(), {"terraform_data.web"}));
  BOOST_TEST(says(matches_golden(project, "unused.tf.json").message(), {"is_current"}));
  BOOST_TEST(rejects([&] { return keeps_addresses(project, project); }, {"project.roots()"}));
  BOOST_TEST(checks_clean(Project()).undecided());
  BOOST_TEST(none(Project().add(project.roots()[1]), resources()).undecided());
}

BOOST_AUTO_TEST_CASE(addresses_are_compared_in_called_modules) {
  const auto version = [](std::string_view name) {
    const LocalModule service = LocalModule("modules/service").add(item(name, 1));
    Root root("app");
    return Project().add(root.add(root.call("web", service)), service);
  };
  BOOST_TEST(keeps_addresses(version("a"), version("a")));
  BOOST_TEST(says(keeps_addresses(version("a"), version("b")).message(),
                  {"module.web.terraform_data.a would be destroyed"}));
  BOOST_TEST(
      says(keeps_addresses(version("a"), version("a").roots()[0]).message(), {"cannot tell"}));
}

BOOST_AUTO_TEST_CASE(a_lone_root_cannot_tell_about_other_folders) {
  const Root dev = shop().roots()[1];
  const Diagnostics found = check(dev);
  BOOST_TEST(!found.has_errors(), found);
  BOOST_TEST(
      says(found.text(), {"modules/service", "holders.test.cpp:", "reads the root network"}));
  BOOST_TEST(checks_clean(dev).undecided());
  BOOST_TEST(checks_clean(dev, {.disabled = {"unchecked-folder", "null-root-output"}}));
  BOOST_TEST(has_resource(dev, "terraform_data.own"));
  BOOST_TEST(none(dev, resources("*.web")).undecided());
  BOOST_TEST(has_data_source(dev, "terraform_remote_state").undecided());
  const Plan plan = plan_offline(dev);
  BOOST_TEST(creates(plan, "terraform_data.own"));
  BOOST_TEST(count_is(plan, creates(), 1).undecided());
  BOOST_TEST(says(plan.diagnostics.text(), {"module.web", "plan a Project"}));
}

BOOST_AUTO_TEST_CASE(a_constant_root_gives_only_the_documents_that_it_has) {
  const Root root = Root("dev").add(Variable("v"));
  BOOST_TEST(has_variable(root.document(), "v"));
  BOOST_TEST(
      rejects([&] { return root.document("main.tf"); }, {"no document main.tf;", "main.tf.json"}));
}

BOOST_AUTO_TEST_CASE(the_plans_of_a_project_combine) {
  const Project project = shop();
  const Plan plan = plan_offline(project);
  BOOST_TEST(count_is(plan, creates("*.web"), 2, with("input", "n-1")));
  BOOST_TEST(says(none(plan, creates("*.own")).message(), {"in dev", "in prod"}));
  BOOST_TEST(output_is(plan, "id", "dev").undecided());
  BOOST_TEST(rejects([&] { return plan.find("terraform_data.own"); }, {"dev and prod"}));
  const std::map<std::string, Plan> plans = plan_offline(project);
  BOOST_TEST(output_is(plans.at("dev"), "id", "dev"));
  BOOST_TEST(!plan_offline(Project()));
  BOOST_TEST(none(plan_offline(Project()), destroys()).undecided());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace holders_tests
