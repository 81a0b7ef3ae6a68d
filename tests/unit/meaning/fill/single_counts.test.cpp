// SPDX-License-Identifier: BSL-1.0
#include "support/terraform.hpp"
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace single_counts_tests {

using namespace tfpp;
using tfpp_test::needs_terraform;
using tfpp_test::TerraformJudge;

Document native(const std::string& text) {
  auto loaded = load(text, {.name = "main.tf"});
  BOOST_REQUIRE_MESSAGE(static_cast<bool>(loaded), loaded.diagnostics());
  return *loaded;
}

/// Checks that `before` becomes `after` in both syntaxes, and that a second call changes nothing.
void check_change(const std::string& before, const std::string& after,
                  const RenameOptions& options = {}) {
  BOOST_TEST_INFO_SCOPE(before);
  Document hcl = native(before);
  Document json = *load(to_json(hcl));
  for (int run = 0; run < 2; ++run) {
    remove_single_counts(hcl, options);
    remove_single_counts(json, options);
    BOOST_TEST(to_hcl(hcl) == to_hcl(native(after)));
    BOOST_TEST(to_json(json) == to_json(hcl));
  }
}

const std::string counted = "resource \"a\" \"b\" { count = 1 }\n";
const std::string plain = "resource \"a\" \"b\" {}\n";

void check_use(const std::string& before, const std::string& after) {
  check_change(counted + "locals { x = " + before + " }", plain + "locals { x = " + after + " }");
}

/// Checks the items of another block that has `count = 1`.
void check_body(const std::string& before, const std::string& after) {
  check_change(counted + "resource \"a\" \"c\" {\ncount = 1\n" + before + "\n}",
               plain + "resource \"a\" \"c\" {\n" + after + "\n}");
}

std::string moved(const std::string& from, const std::string& to) {
  return "moved {\nfrom = " + from + "\nto = " + to + "\n}\n";
}

BOOST_AUTO_TEST_SUITE(single_counts)

BOOST_AUTO_TEST_CASE(removes_the_index_of_a_reference) {
  check_use("a.b[0].id", "a.b.id");
  check_use("a.b[0]", "a.b");
  check_use("a.b.0.id", "a.b.id");
  check_use(R"(a.b["0"].id)", "a.b.id");
  check_use("resource.a.b[0].x[0]", "resource.a.b.x[0]");
  check_use(R"({ (a.b[0].id) = "x-${a.b[0].id}" })", R"({ (a.b.id) = "x-${a.b.id}" })");
  check_use("[for a in a.b[0].x : a.b[0]]", "[for a in a.b.x : a.b[0]]");
  check_use("a.b.id", "a.b.id");
}

BOOST_AUTO_TEST_CASE(other_uses_still_get_a_tuple) {
  check_use("f(a.b[*].id, a.b.*.id, a.b[*], a.b)", "f([a.b.id], [a.b.id], [a.b], [a.b])");
  check_use("f(a.b[*].x[a.b[0].i].y[*].z)", "f([a.b.x[a.b.i].y[*].z])");
  check_use(R"(a.b[*]["id"])", R"([a.b][*]["id"])");
  check_use("length(a.b)", "length([a.b])");
  check_use("{ for i, x in a.b : i => x.id }", "{ for i, x in [a.b] : i => x.id }");
  check_use("try(a.b[var.i].id, a.b[1])", "try([a.b][var.i].id, [a.b][1])");
  check_use("a.b.*.id[var.i]", "[a.b.id][var.i]");
}

BOOST_AUTO_TEST_CASE(the_only_element_replaces_its_selection) {
  check_use("one(a.b[*].id)", "a.b.id");
  check_use("f((one(a.b)).id, one((a.b[*])).id)", "f((a.b).id, a.b.id)");
  check_use(R"("x${element(a.b.*.id, 0)}")", R"("x${a.b.id}")");
  check_use("a.b.*.x[0][1]", "a.b.x[1]");
  check_use("one(a.b[*].x[*].y)[0]", "one([a.b.x[*].y])[0]");
  check_use(R"(one(a.b)["id"])", R"(one([a.b])["id"])");
}

BOOST_AUTO_TEST_CASE(count_index_becomes_zero) {
  check_body("x = count.index", "x = 0");
  check_body(R"(x = "${count.index}")", "x = 0");
  check_body(R"(x = "web-${count.index}")", R"(x = "web-0")");
  check_body(R"(x = "${var.a}-${ count.index + 1 }")", R"(x = "${var.a}-1")");
  check_body(R"(x = f("${count.index}", (count.index + 1) * 2))", "x = f(0, (1) * 2)");
  check_body("x = <<E\n${var.a} ${count.index}\nE", "x = <<E\n${var.a} 0\nE");
  check_body(R"(x = { "k${count.index}" = 1, (count.index) = 2 })", R"(x = { k0 = 1, "0" = 2 })");
  check_body("x = f(a.b[count.index].id, var.a[count.index])", "x = f(a.b.id, var.a[0])");
  check_body("x = element(a.b[*].id, count.index)", "x = a.b.id");
  check_body("x = [for count in y.z : a.b[count.index]]",
             "x = [for count in y.z : [a.b][count.index]]");
  check_body(R"(provisioner "local-exec" { command = "echo ${count.index}" })",
             R"(provisioner "local-exec" { command = "echo 0" })");
  check_body("dynamic \"d\" {\nfor_each = a.b[0].x\ncontent { x = count.index }\n}",
             "dynamic \"d\" {\nfor_each = a.b.x\ncontent { x = 0 }\n}");
}

BOOST_AUTO_TEST_CASE(addresses_lose_their_index_and_get_no_brackets) {
  check_body("depends_on = [a.b[0], a.b]", "depends_on = [a.b, a.b]");
  check_body("lifecycle { replace_triggered_by = [a.b[count.index].id, a.b, x.y[count.index]] }",
             "lifecycle { replace_triggered_by = [a.b.id, a.b, x.y[0]] }");
  check_change(counted + "import {\nto = a.b[0]\nid = \"x\"\n}",
               plain + "import {\nto = a.b\nid = \"x\"\n}");
}

BOOST_AUTO_TEST_CASE(changes_every_kind_of_block_but_no_other_count) {
  check_change(R"(data "a" "b" { count = "1" }
                  ephemeral "a" "b" { count = 1 }
                  resource "a" "b" { count = 2 }
                  locals { x = [data.a.b[0].id, ephemeral.a.b[0].id, a.b[0].id] })",
               R"(data "a" "b" {}
                  ephemeral "a" "b" {}
                  resource "a" "b" { count = 2 }
                  locals { x = [data.a.b.id, ephemeral.a.b.id, a.b[0].id] })");
}

BOOST_AUTO_TEST_CASE(a_module_call_changes_only_with_a_moved_block) {
  const std::string call = "module \"m\" {\nsource = \"./m\"\n";
  const std::string before = call + "count = 1\n}\nlocals { x = module.m[0].id }\n" + counted;
  check_change(before, call + "count = 1\n}\nlocals { x = module.m[0].id }\n" + plain);
  check_change(before,
               call + "}\nlocals { x = module.m.id }\n" + plain + moved("module.m[0]", "module.m"),
               {.moved = true});
}

BOOST_AUTO_TEST_CASE(extends_the_chain_of_existing_moves) {
  const std::string last = moved("a.b[0]", "a.b");
  for (const std::string& move : {moved("a.old", "a.b"), moved("a.old", "a.b[0]")})
    check_change(counted + move, detail::joined({plain, move, last}));
  check_change(counted + moved("a.b", "a.b[0]"), plain);
  check_change(counted + last, plain + last);
  check_change(counted + moved("a.old[1]", "a.b") + moved("a.b", "a.b[0]"),
               plain + moved("a.old[1]", "a.b[0]") + last);
  check_change(counted + moved("a.b", "a.c[0]"), counted + moved("a.b", "a.c[0]"));
}

BOOST_AUTO_TEST_CASE(changes_a_built_document) {
  const auto web = Resource("a", "b").count(1).set("x", tmpl("web-{}", expr("count.index")));
  Document doc;
  doc.add(web, Output("o").value(web[0].attr("id")).depends_on(web));
  remove_single_counts(doc);
  BOOST_TEST(to_json(doc, {.layout = Layout::compact}) ==
             R"({"resource":{"a":{"b":{"x":"web-0"}}},)"
             R"("output":{"o":{"value":"${a.b.id}","depends_on":["a.b"]}}})");
}

BOOST_AUTO_TEST_CASE(keeps_the_layout_and_the_comments_of_other_items) {
  Document doc = native(R"(# Kept.
resource "a" "b" {
  # Only if enabled.
  count = 1 # Or 0.

  x = 1 # Kept too.

  y = <<-E
    web-${count.index}
  E
}

output "o" { value = a.b[0].id }
)");
  remove_single_counts(doc);
  BOOST_TEST(to_hcl(doc, {.layout = Layout::as_loaded}) == R"(# Kept.
resource "a" "b" {
  # Only if enabled.

  x = 1 # Kept too.

  y = <<-E
    web-0
  E
}

output "o" { value = a.b.id }
)");
}

BOOST_AUTO_TEST_CASE(terraform_computes_the_same_values_and_types, *needs_terraform()) {
  Document doc = native(R"(
    resource "terraform_data" "a" {
      count = 1
      input = "web-${count.index}"
      lifecycle {
        precondition {
          condition     = count.index == 0
          error_message = "Number ${count.index}."
        }
      }
    }
    output "o" {
      value = [
        terraform_data.a[0].input, terraform_data.a[*].input == ["web-0"],
        one(terraform_data.a[*].input), length(terraform_data.a),
        try(terraform_data.a[1].input, "none"), [for i, a in terraform_data.a : [i, a.input]],
      ]
    })");
  const auto before = TerraformJudge::outputs({{"main.tf", to_hcl(doc)}});
  remove_single_counts(doc);
  BOOST_TEST((TerraformJudge::outputs({{"main.tf.json", to_json(doc)}}) == before));
}

std::string node(const std::string& items) {
  return "resource \"a\" \"b\" {\ncount = 1\n" + items + "\n}\n";
}
const std::string deregisters =
    "provisioner \"local-exec\" {\nwhen = destroy\ncommand = \"drop ${count.index}\"\n}";

BOOST_AUTO_TEST_CASE(keeps_a_count_whose_index_is_read_on_destruction) {
  const std::string by_connection =
      "connection { host = \"h${count.index}\" }\n"
      "provisioner \"remote-exec\" {\nwhen = destroy\ninline = [\"drop\"]\n}";
  for (const std::string& items : {deregisters, by_connection}) {
    const std::string text = node(items) + "locals { x = a.b[0].id }\n";
    check_change(text, text + moved("a.b", "a.b[0]"));
  }
  check_body("provisioner \"local-exec\" { command = \"add ${count.index}\" }",
             "provisioner \"local-exec\" { command = \"add 0\" }");
}

BOOST_AUTO_TEST_CASE(throws_if_the_move_to_a_kept_count_would_be_invalid) {
  for (const std::string& move : {moved("a.old", "a.b[0]"), moved("a.b[0]", "a.b")}) {
    const Document before = native(node(deregisters) + move + "resource \"a\" \"c\" { count = 1 }");
    Document doc = before;
    BOOST_CHECK_THROW(remove_single_counts(doc), Error);
    BOOST_TEST(to_hcl(doc) == to_hcl(before));
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace single_counts_tests
