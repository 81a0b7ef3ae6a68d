// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/impl/tools/projects/save/content_digest.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace several_files_tests {

using namespace tfpp;
using namespace tfpp_test;

Document file(const std::string& text, const std::string& name = "main.tf") {
  return load(text, {.name = name}).value();
}

Document directory(const Files& files) {
  ScratchDirectory folder;
  folder.write(files);
  return *load_directory(folder.path().string());
}

Document used_twice(const Document& part) {
  Document doc;
  Scope(doc, "x").add(part);
  Scope(doc, "y").add(part);
  return doc;
}

BOOST_AUTO_TEST_SUITE(several_files)

BOOST_AUTO_TEST_CASE(a_directory_has_one_license_and_each_heading_above_its_blocks) {
  const Document doc =
      directory({{"a.tf", "# Inputs\n\nvariable \"a\" {}\n"},
                 {"b.tf", "# Copyright E\n\n# --- B ---\n\nvariable \"b\" {}\n\n# End\n"},
                 {"c.tf", "# Copyright E\n\n# More\n\nvariable \"c\" {}\n"}});
  BOOST_TEST(to_hcl(doc) ==
             "# Copyright E\n\n# Inputs\n\nvariable \"a\" {}\n\n# --- B ---\n\n"
             "variable \"b\" {}\n\n# End\n\n# More\n\nvariable \"c\" {}\n");
  BOOST_TEST((file(to_hcl(doc)) == doc));
  BOOST_TEST((*load(to_json(doc)) == doc));
  const std::string twice = to_hcl(used_twice(doc));
  for (const char* header : {"Copyright", "Inputs", "More"})
    BOOST_TEST(twice.find(header) == twice.rfind(header));
}

BOOST_AUTO_TEST_CASE(a_header_is_shared_between_the_syntaxes) {
  const Document doc = directory({{"a.tf.json", R"({"//": "Ours", "variable": {"a": {}}})"},
                                  {"b.tf", "# Ours\n\nvariable \"b\" {}\n"},
                                  {"c.tf.json", R"({"//": "Other"})"}});
  BOOST_TEST((used_twice(doc).comments() == std::vector<std::string>{"Ours", "Other"}));
}

BOOST_AUTO_TEST_CASE(each_use_has_its_headings_but_no_header) {
  BOOST_TEST(
      to_hcl(used_twice(file("# One zone.\n\n# --- A ---\n\nvariable \"a\" {}\n"))) ==
      "# One zone.\n\n# --- A ---\n\nvariable \"x_a\" {}\n\n# --- A ---\n\nvariable \"y_a\" {}\n");
  const Document banners = file("#####\n# A\n\nlocals {}\n\n#####\n# B\n\nlocals {}\n");
  BOOST_TEST(to_hcl(Document().add(banners, banners)) == to_hcl(banners) + "\n" + to_hcl(banners));
}

BOOST_AUTO_TEST_CASE(a_built_header_counts_as_a_whole) {
  const Document a = Document().comment("--").comment("A");
  const Document b = Document().comment("--").comment("B");
  BOOST_TEST(to_hcl(Document().add(a, b, a, b)) == "# --\n# A\n# --\n# B\n");
}

BOOST_AUTO_TEST_CASE(the_digest_of_a_file_with_a_header_stays_that_of_release_0_8) {
  const std::string text = "# Copyright E\n\n# --- A ---\n\nvariable \"a\" {}\n\n# End\n";
  BOOST_TEST(detail::ContentDigest::of(load(text, {.name = "main.tf"})) == "7cbdefe127ee9ebb");
}

const char* const spread = R"(terraform {
  required_providers {
    aws = { version = "5" }
  }
}

# The state.
terraform {
  # Why.
  required_version = ">= 1.5"

  backend "local" {
    path = "x" # Where.
  }
}
)";

BOOST_AUTO_TEST_CASE(an_edit_changes_each_setting_in_its_own_terraform_block) {
  Document doc = file(spread);
  doc.edit<Terraform>("terraform", [](Terraform& t) {
    t.set_in("backend.local.path", "y").required_version(">= 1.6");
  });
  std::string expected = spread;
  expected.replace(expected.find("1.5"), 3, "1.6").replace(expected.find("\"x\""), 3, "\"y\"");
  BOOST_TEST(to_hcl(doc, {.layout = Layout::as_loaded}) == expected);

  doc.edit<Terraform>("terraform", [](Terraform& t) { t.erase_blocks("backend").cloud(Cloud()); });
  BOOST_TEST(doc.blocks()[1].block("cloud").exists());
  BOOST_TEST(!doc.blocks()[1].block("backend").exists());
}

BOOST_AUTO_TEST_CASE(an_edit_reaches_the_providers_of_a_later_file) {
  Document doc =
      directory({{"backend.tf", "terraform {\n  backend \"local\" {}\n}\n"},
                 {"versions.tf.json",
                  R"({"terraform": {"required_providers": {"aws": {"version": "5"}}}})"}});
  doc.edit<Terraform>("terraform", [](Terraform& t) {
    t.required_provider("aws", {.version = "6"}).required_version("1");
  });
  BOOST_TEST(doc.blocks()[0].get("required_version").as_string() == "1");
  BOOST_TEST(doc.blocks()[1].block("required_providers").get("aws")["version"].as_string() == "6");
}

BOOST_AUTO_TEST_CASE(a_failed_edit_or_an_assignment_loses_no_setting) {
  Document doc = file(spread);
  const auto clash = [&](Terraform& t) {
    t.comment("New.").required_version("2");
    doc.edit<Terraform>("terraform", [](Terraform& inner) { inner.required_version("3"); });
  };
  BOOST_CHECK_THROW(doc.edit<Terraform>("terraform", clash), Error);
  BOOST_TEST((doc == file(spread)));
  doc.edit<Terraform>("terraform", [](Terraform& t) { t = Terraform(); });
  BOOST_TEST(doc.blocks()[1].block("backend").exists());
}

BOOST_AUTO_TEST_CASE(no_scope_is_advised_for_what_it_does_not_rename) {
  for (const char* text : {spread, "provider \"aws\" {}\n"}) {
    const std::string message = rejection([&] { return used_twice(file(text)); });
    BOOST_TEST(says(message, {"declared twice, at main.tf and at main.tf"}));
    BOOST_TEST(message.find("Scope") == std::string::npos);
  }
}

BOOST_AUTO_TEST_CASE(messages_name_the_loaded_files) {
  const Document a = file("locals {\n  x = 1\n}\n", "a.tf");
  const Document b = file(R"({"locals": {"x": 2}})", "b.tf.json");
  BOOST_TEST(rejects([&] { return Document().add(a, b); }, {"at a.tf and at b.tf.json"}));
  BOOST_TEST(
      rejects([&] { return used_twice(a).add(used_twice(a)); }, {"at a.tf and at a.tf", "Scope"}));
  Document all = a;
  BOOST_TEST(says(merge(all, b).at(0).message(), {"at a.tf and at b.tf.json"}));
  const BlockView backend = directory({{"state.tf", spread}}).blocks()[1].block("backend");
  BOOST_TEST(rejects([&] { return backend.get("path").as<int>(); }, {"state.tf)"}));
  BOOST_TEST(backend.where().line() == 0U);
}

BOOST_AUTO_TEST_CASE(only_a_reference_from_the_program_is_ambiguous_in_a_loaded_block) {
  const Document native = file(R"(variable "hub" {}
resource "t_vpc" "main" {}
locals { own = t_vpc.main.id }
resource "t_peering" "up" {
  own  = t_vpc.main.id
  tags = { Own = t_vpc.main.id }
  rule {
    both = [t_vpc.main.id, var.hub]
  }
}
)");
  const Resource hub("t_vpc", "main");
  for (const Document& model : {native, file(to_json(native), "main.tf.json")}) {
    const auto warnings = [&](auto value) {
      Document doc = Document().add(hub);
      Scope scope(doc, "shop");
      Document part = model;
      fill_variables(part, {{"hub", value(scope)}});
      part.edit<Resource>("t_peering.up", [](Resource& r) { r.merge("tags", {{"Team", "a"}}); });
      scope.add(part);
      std::string out;
      for (const Diagnostic& one : check(doc, {.lint = true}))
        if (one.violates(rules::ambiguous_reference)) out += one.path + one.text();
      return out;
    };
    BOOST_TEST(
        says(warnings([&](Scope&) { return hub.attr("id"); }), {"both", "(main.tf", line_of(hub)}));
    BOOST_TEST(warnings([&](Scope& scope) { return scope.outer(hub.attr("id")); }) == "");
    BOOST_TEST(warnings([&](Scope& scope) { return scope.inner(hub.attr("id")); }) == "");
    BOOST_TEST(warnings([](Scope&) { return "vpc-1"; }) == "");
  }
}

BOOST_AUTO_TEST_CASE(an_assigned_terraform_block_leaves_the_settings_of_the_others) {
  const auto versions = [](const char* version) { return Terraform().required_version(version); };
  const std::string backend = "terraform {\n  backend \"local\" {}\n}\n";
  const auto assigned = [&](Document doc, const Terraform& block) {
    doc.add(file(backend)).edit<Terraform>("terraform", [&](Terraform& all) { all = block; });
    return to_hcl(doc);
  };
  const std::string expected = "terraform {\n  required_version = \">= 1.9\"\n}\n\n" + backend;
  BOOST_TEST(assigned(Document().add(versions(">= 1.5")), versions(">= 1.9")) == expected);
  const Document older = file("terraform {\n  required_version = \">= 1.5\"\n}\n");
  BOOST_TEST(assigned(older, file(expected).at("terraform").copy<Terraform>()) == expected);

  Terraform of_earlier_edit;
  Document other = file(expected);
  other.edit<Terraform>("terraform",
                        [&](Terraform& all) { of_earlier_edit = all.erase_blocks("backend"); });
  BOOST_TEST(!says(to_hcl(other), {"backend"}));
  BOOST_TEST(assigned(older, of_earlier_edit) == expected);
}

BOOST_AUTO_TEST_CASE(an_assigned_terraform_block_leaves_the_providers_of_the_others) {
  Document doc;
  doc.add(Terraform().required_version(">= 1.5"), Terraform()
                                                      .required_provider("aws", {.version = "5"})
                                                      .required_provider("tls", {.version = "4"}));
  doc.edit<Terraform>("terraform", [](Terraform& all) {
    all = Terraform().required_provider("aws", {.version = "6"});
  });
  const BlockView providers = doc.blocks("terraform").back().block("required_providers");
  BOOST_TEST(providers.get("aws")["version"].as_string() == "6");
  BOOST_TEST(providers.get("tls")["version"].as_string() == "4");
}

BOOST_AUTO_TEST_CASE(the_names_of_files_do_not_decide_which_comments_a_template_keeps) {
  const auto rendered = [](const std::string& first, const std::string& second) {
    Document model = file("variable \"a\" {}\n\n# The end of the first file.\n", first);
    model.add(file("variable \"b\" {}\n", second));
    return to_hcl(render_template(model, Object{{"a", 1}, {"b", 2}}));
  };
  BOOST_TEST(says(rendered("a.tf", "b.tf"), {"The end of the first file."}));
  BOOST_TEST(rendered("main.tf", "main.tf") == rendered("a.tf", "b.tf"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace several_files_tests
