// SPDX-License-Identifier: BSL-1.0
// Runs Terraform on edited documents. Renaming an object must not change any value.
#include "support/references.hpp"
#include "support/terraform.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <map>
#include <string>
#include <string_view>

namespace terraform_editing_tests {

using namespace tfpp;
using namespace tfpp_test;

using Outputs = std::map<std::string, boost::json::value>;

/// Returns a document that refers to its objects in every possible way.
Document sample() {
  const auto env = Variable("env").default_("dev").validation(var("env") != "", "no");
  const auto a = Resource("terraform_data", "a").set("input", env.ref());
  const auto many = Resource("terraform_data", "many")
                        .for_each(expr("toset([\"x\", var.env])"))
                        .set("input", tmpl("{}-{}", each::key, local("prefix")))
                        .depends_on(a)
                        .lifecycle(Lifecycle()
                                       .replace_triggered_by(a.attr("input"))
                                       .precondition(a.attr("input") == env.ref(), "differ"));
  Document doc;
  doc.add(
      env,
      Locals(
          {{"prefix", tmpl("p-{}", env)}, {"twice", expr("\"${local.prefix}${local.prefix}\"")}}),
      a, many, Resource("terraform_data", "item").set("input", expr("[for a in [1, 2] : a + 1]")),
      Module("child").source("./child").set("in", a.attr("output")).depends_on(many),
      Output("all").value(Object{{"a", a.attr("output")},
                                 {"many", expr("[for k, v in terraform_data.many : v.output]")},
                                 {"shadowed", resource("terraform_data", "item").attr("output")},
                                 {a.attr("input"), local("twice")},
                                 {"raw", raw("${terraform_data.a.input}$${var.env}")},
                                 {"child", expr("module.child.out")},
                                 {"direct", tmpl("{}{}", env, local("prefix"))}}));
  return doc;
}

Outputs outputs_of(const Document& document) {
  Document child;
  child.add(Variable("in"), Output("out").value(var("in")));
  return TerraformJudge::init_and_outputs(
      {{"main.tf.json", to_json(document)}, {"child/main.tf.json", to_json(child)}});
}

BOOST_AUTO_TEST_SUITE(terraform_editing, *needs_terraform())

BOOST_AUTO_TEST_CASE(renaming_preserves_all_values) {
  Document renamed = sample();
  renamed.rename("var.env", "var.environment_name")
      .rename("local.prefix", "local.p")
      .rename("terraform_data.a", "terraform_data.first", {.moved = true})
      .rename("terraform_data.many", "terraform_data.each-of", {.moved = true})
      .rename("module.child", "module.offspring", {.moved = true});
  const Outputs before = outputs_of(sample());
  const Outputs after = outputs_of(renamed);
  BOOST_TEST(before.size() == 1U);
  BOOST_TEST(boost::json::serialize(before.at("all")) == boost::json::serialize(after.at("all")));
  BOOST_TEST(tfpp_test::references_to(renamed, "var.env") == 0U);
  BOOST_TEST(tfpp_test::references_to(renamed, "terraform_data.a") == 1U);  // moved
}

BOOST_AUTO_TEST_CASE(edited_documents_are_valid) {
  Document doc = sample();
  doc.edit<Resource>("terraform_data.a", [](Resource& r) { r.set("triggers_replace", 1); });
  doc.erase("local.twice");
  doc.edit<Output>("output.all", [](Output& o) { o.value("x"); });
  Document moved;
  move_block(doc, "terraform_data.item", moved);
  move_block(doc, "module.child", moved);
  doc.erase("output.all");
  const Verdict verdict = TerraformJudge::validate({{"main.tf.json", to_json(doc)}});
  BOOST_TEST(verdict.valid, verdict);
}

BOOST_AUTO_TEST_CASE(companions_added_inside_for_each_are_saved_and_valid) {
  Document doc = *load(to_json(sample().erase("module.child").erase("output.all")));
  const std::size_t count = doc.for_each<Resource>("*", [&](Resource& r) {
    doc.add(Resource("terraform_data", std::string(r.label(1)) + "_companion").set("input", r));
  });
  const TemporaryDirectory folder;
  const std::string path = (std::filesystem::path(folder.path()) / "main.tf.json").string();
  doc.save(path);
  const Loaded saved = load_file(path);
  BOOST_TEST(count > 1U);
  BOOST_TEST(saved->resources().size() == 2 * count);
  const Verdict verdict = TerraformJudge::validate({{"main.tf.json", to_json(*saved)}});
  BOOST_TEST(verdict.valid, verdict);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_editing_tests
