// SPDX-License-Identifier: BSL-1.0
// `check` and `Layout::as_loaded` use the loaded text only while the document is as it was loaded.
#include <tfpp/check.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/impl/document/model/load_record.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/required_providers.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace unchanged_documents_tests {

using namespace tfpp;

const std::string json = R"({"//": "Head",
 "variable": {"v": {"default": "a"}},
 "resource": {"aws_vpc": {"a": {"count": 1, "name": "${var.v}", "size": "${local.gone}"}}},
 "output":   {"o": {"value": 1}}})";
const std::string native = R"(# Head

variable "v" { default   = "a" }
resource "aws_vpc" "a" {
  count = 1
  name = var.v
  size = local.gone
}
output "o" { value = 1 }
)";

std::vector<Document> loaded_files() {
  return {*load(json, {.name = "main.tf.json"}), *load(native, {.name = "main.tf"})};
}

bool is_unchanged(const Document& document) {
  return detail::LoadRecord::if_unchanged(document) != nullptr;
}

const std::string& loaded_text(const Document& document) {
  return detail::DocumentAccess::source(document).text;
}

std::string written(const Document& document) {
  const Syntax syntax = detail::DocumentAccess::source(document).syntax;
  return detail::text_in_syntax(document, {.layout = Layout::as_loaded}, syntax);
}

/// Returns a copy that is always rewritten and loaded again.
Document without_record(Document document) {
  detail::DocumentAccess::source(document).record = {};
  return document;
}

void expect_same_results(const Document& document, const CheckOptions& options = {}) {
  const Document plain = without_record(document);
  BOOST_TEST(written(document) == written(plain));
  // The lines differ, because the copy is checked in the layout that `save` writes.
  const auto findings = [&](const Document& checked) {
    std::string out;
    for (const Diagnostic& one : check(checked, options)) out += one.summary + one.address + '\n';
    return out;
  };
  BOOST_TEST(findings(document) == findings(plain));
}

using Edit = std::pair<const char*, std::function<void(Document&)>>;

std::vector<Edit> edits() {
  const auto set_value = [](Output& output) { output.value(2); };
  const auto other = [] { return Document().add(Variable("w")); };
  return {
      {"add a block", [](Document& d) { d.add(Variable("w")); }},
      {"add a range", [](Document& d) { d.add(std::vector{Variable("w")}); }},
      {"add a document", [=](Document& d) { d.add(other()); }},
      {"add_or_replace", [](Document& d) { d.add_or_replace(Output("o").value(2)); }},
      {"comment", [](Document& d) { d.comment("More"); }},
      {"comment_value", [](Document& d) { d.comment_value(1); }},
      {"comment_here", [](Document& d) { d.comment_here("More"); }},
      {"edit", [=](Document& d) { d.edit<Output>("output.o", set_value); }},
      {"for_each", [=](Document& d) { d.for_each<Output>("*", set_value); }},
      {"erase", [](Document& d) { d.erase("output.o"); }},
      {"erase_if", [](Document& d) { d.erase_if([](const BlockView&) { return true; }); }},
      {"erase_comments", [](Document& d) { d.erase_comments(); }},
      {"rename", [](Document& d) { d.rename("var.v", "var.w"); }},
      {"merge", [=](Document& d) { static_cast<void>(merge(d, other())); }},
      {"move a block in",
       [=](Document& d) {
         Document from = other();
         move_block(from, "var.w", d);
       }},
      {"move a block out",
       [](Document& d) {
         Document to;
         move_block(d, "output.o", to);
       }},
      {"scope", [](Document& d) { Scope(d, "s").add(Resource("aws_vpc", "b")); }},
      {"fill_variables", [](Document& d) { fill_variables(d, {{"v", "b"}}); }},
      {"require_used_providers",
       [](Document& d) { require_used_providers(d, {{"aws", "hashicorp/aws", "~> 5.0"}}); }},
  };
}

BOOST_AUTO_TEST_SUITE(unchanged_documents)

BOOST_AUTO_TEST_CASE(copies_and_moves_stay_unchanged) {
  for (const Document& copy : loaded_files()) {
    Document first = copy;
    const Document moved = std::move(first);
    BOOST_TEST(is_unchanged(copy));
    BOOST_TEST(is_unchanged(moved));
    BOOST_TEST(written(moved) == loaded_text(copy));
    BOOST_TEST(check(moved).has_errors());
    expect_same_results(moved);
  }
}

BOOST_AUTO_TEST_CASE(every_edit_is_noticed) {
  for (const auto& [name, edit] : edits()) {
    BOOST_TEST_INFO_SCOPE(name);
    for (const auto& [text, file] : {std::pair(json, "main.tf.json"), {native, "main.tf"}}) {
      // The first shares its buffers with the record.
      Loaded loaded = load(text, {.name = file});
      Document copy = *loaded;
      const Document bystander = *loaded;
      for (Document* document : {&*loaded, &copy}) {
        edit(*document);
        BOOST_TEST(!is_unchanged(*document));
        BOOST_TEST(written(*document) != text);
      }
      expect_same_results(*loaded);
      BOOST_TEST(is_unchanged(bystander));
    }
  }
}

BOOST_AUTO_TEST_CASE(every_edit_of_a_variable_file_is_noticed) {
  const std::vector<std::pair<std::function<void(VariableValues&)>, std::string>> cases{
      {[](VariableValues& v) { v.set("b", 3); }, "a = 1\nb = 3\n"},
      {[](VariableValues& v) { v.set("c", 3); }, "a = 1\nb = 2\nc = 3\n"},
      {[](VariableValues& v) { v.erase("b"); }, "a = 1\n"},
      {[](VariableValues& v) { v.erase("b").set("c", 2); }, "a = 1\nc = 2\n"}};
  for (const auto& [edit, expected] : cases) {
    VariableValues values(*load("a = 1\nb = 2\n", {.name = "a.tfvars"}));
    BOOST_TEST(is_unchanged(values));
    edit(values);
    BOOST_TEST(written(values) == expected);
  }
}

BOOST_AUTO_TEST_CASE(an_equal_block_from_another_place_is_a_change) {
  Loaded loaded = load(R"({"output": {"o": {"value": 1}}})");
  const detail::Opaque record = detail::DocumentAccess::source(*loaded).record;
  loaded->erase("output.o").add(*load(R"([{"output": {"o": {"value": 1}}}])"));
  detail::DocumentAccess::source(*loaded).record = record;
  BOOST_TEST(!is_unchanged(*loaded));
}

BOOST_AUTO_TEST_CASE(adding_a_file_that_did_not_load_is_a_change) {
  Document document = load(json).partial();
  document.add(load("{").partial());
  BOOST_TEST(!is_unchanged(document));
  expect_same_results(document);
}

BOOST_AUTO_TEST_CASE(write_options_leave_an_unchanged_text_alone) {
  const WriteOptions options{.layout = Layout::as_loaded,
                             .order = Order::sorted,
                             .target = target(opentofu, "1.6"),
                             .form = Form::general,
                             .line_width = 10,
                             .attributes_as_blocks = true};
  const std::vector<Document> files = loaded_files();
  BOOST_TEST(to_json(files[0], options) == to_json(without_record(files[0]), options));
  BOOST_TEST(to_hcl(files[1], options) == to_hcl(without_record(files[1]), options));
  BOOST_TEST(to_hcl(files[0], options) == to_hcl(without_record(files[0]), options));
}

BOOST_AUTO_TEST_CASE(check_loads_again_for_another_target) {
  const std::string text = R"({"ephemeral": {"random_password": {"a": {}}}})";
  const CheckOptions old{.target = target(terraform, "1.5")};
  for (const LoadOptions& options : {LoadOptions{}, {.target = target(terraform, "1.12")}}) {
    const Loaded loaded = load(text, options);
    BOOST_TEST(check(*loaded, old).has_errors());
    expect_same_results(*loaded, old);
  }
}

BOOST_AUTO_TEST_CASE(check_loads_again_if_only_an_option_made_an_override_file) {
  const Loaded loaded = load(R"({"output": {"o": {}}})", {.override_file = true});
  BOOST_TEST(is_unchanged(*loaded));
  BOOST_TEST(check(*loaded).has_errors());
  expect_same_results(*loaded);
}

BOOST_AUTO_TEST_CASE(check_repeats_the_warnings_of_the_loader) {
  const Loaded loaded = load(R"({"resource": {"a": {"b": {"connection": {"hots": "x"}}}}})");
  BOOST_TEST(!loaded.diagnostics().empty());
  expect_same_results(*loaded);
}

BOOST_AUTO_TEST_CASE(check_applies_schemas_to_a_document_loaded_without) {
  const Loaded loaded = load(R"({"resource": {"terraform_data": {"a": {"inptu": 1}}}})");
  BOOST_TEST(check(*loaded).has_errors());
  expect_same_results(*loaded);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace unchanged_documents_tests
