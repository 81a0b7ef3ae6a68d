// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>
#include <string_view>

namespace hcl_writer_tests {

using namespace tfpp;

/// Returns a value as it is written in a block.
std::string written(const ValueView& value) {
  const std::string text = to_hcl(Document().add(Locals().set("a", value)));
  return text.substr(15, text.size() - 18);
}

BOOST_AUTO_TEST_SUITE(hcl_writer)

BOOST_AUTO_TEST_CASE(writes_each_position_in_its_own_spelling) {
  const auto west = Provider("aws").alias("west");
  const auto web = Resource("aws_instance", "web")
                       .comment("Serves.")
                       .provider(west)
                       .depends_on(module("m"))
                       .set("tags", {{"a b", 1}, {var("k"), 2}, {"for", 3}})
                       .lifecycle(Lifecycle().ignore_all_changes())
                       .dynamic(Dynamic("disk").for_each(List{1}).iterator("it").content(Body()));
  BOOST_TEST(to_hcl(Document().add(west, web)) == R"(provider "aws" {
  alias = "west"
}

# Serves.
resource "aws_instance" "web" {
  provider   = aws.west
  depends_on = [module.m]
  tags = {
    "a b"   = 1
    (var.k) = 2
    "for"   = 3
  }

  lifecycle {
    ignore_changes = all
  }

  dynamic "disk" {
    for_each = [1]
    iterator = it

    content {}
  }
}
)");
}

BOOST_AUTO_TEST_CASE(uses_a_heredoc_where_it_is_safe) {
  BOOST_TEST(written("a\n\n ${b}\n") == "<<-EOT\n    a\n\n     $${b}\n  EOT");
  BOOST_TEST(written(tmpl("EOT\n{}\n", var("x"))) == "<<-EOT_\n    EOT\n    ${var.x}\n  EOT_");
  BOOST_TEST(written(" indented\n") == "<<EOT\n indented\nEOT");
  BOOST_TEST(written("a\nb") == R"("a\nb")");
  BOOST_TEST(written("a\r\n") == R"("a\r\n")");
  BOOST_TEST(written(List{"a\n"}) == R"(["a\n"])");
}

BOOST_AUTO_TEST_CASE(turns_raw_json_into_native_syntax) {
  BOOST_TEST(written(raw("${ a+1 }")) == "a + 1");
  BOOST_TEST(written(raw("${a ?\n1 : 2}")) == "(\n    a ?\n    1 : 2\n  )");
  BOOST_TEST(written(List{raw("${for}")}) == "[(for)]");
  BOOST_CHECK_THROW(written(raw("${")), Error);
}

BOOST_AUTO_TEST_CASE(rejects_what_native_syntax_cannot_say) {
  BOOST_CHECK_THROW(
      static_cast<void>(to_hcl(*load(R"({"a b": 1})", {.kind = FileKind::variables}))), Error);
  BOOST_CHECK_THROW(static_cast<void>(to_hcl(Document().add(Output("o")))), Error);
}

BOOST_AUTO_TEST_CASE(sorts_on_request) {
  const Document doc = Document().add(
      Variable("v"), Resource("a", "b").block("n", Body()).set("b", 1).count(2).set("a", 3));
  BOOST_TEST(to_hcl(doc, {.order = Order::sorted}) ==
             "resource \"a\" \"b\" {\n  a     = 3\n  b     = 1\n  count = 2\n\n  n "
             "{}\n}\n\nvariable \"v\" {}\n");
  BOOST_TEST(to_hcl(doc, {.order = Order::canonical}).find("{\n  count = 2\n  b ") !=
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_schema_decides_what_json_left_open) {
  const Document doc =
      *load(R"({"resource": {"stub_thing": {"a": {"single": {}, "nest": {"a": 1}}}}})");
  const Schemas schemas = *load_schemas(TFPP_TESTS "/unit/features/schemas/stub.json");
  const std::string head = "resource \"stub_thing\" \"a\" {\n";
  BOOST_TEST(to_hcl(doc) == head + "  single = {}\n\n  nest {\n    a = 1\n  }\n}\n");
  BOOST_TEST(to_hcl(doc, {.schemas = &schemas}) ==
             head + "  single {}\n\n  nest = {\n    a = 1\n  }\n}\n");
}

BOOST_AUTO_TEST_CASE(an_edit_does_not_turn_loaded_blocks_into_an_argument) {
  Document doc = *load(R"({"resource": {"a": {"b": {"disk": [{}]}}}})");
  doc.edit<Resource>("a.b", [](Resource& it) { it.block("disk", {{"size", 1}}); });
  BOOST_TEST(to_hcl(doc).find("disk {}") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(knows_the_blocks_of_backends) {
  const auto has = [](const char* type, const char* name, const char* line) {
    return to_hcl(Document().add(
                      Terraform().backend(type, Body().set(std::string(name), {{"a", "b"}}))))
               .find(line) != std::string::npos;
  };
  BOOST_TEST(has("remote", "workspaces", "workspaces {"));
  BOOST_TEST(has("s3", "assume_role", "assume_role = {"));
}

BOOST_AUTO_TEST_CASE(the_name_of_a_saved_file_selects_the_syntax) {
  const tfpp_test::ScratchDirectory folder;
  const auto saved = [&](const Document& doc, const char* name) {
    doc.save((folder.path() / name).string());
    return tfpp_test::read_file(folder.path() / name);
  };
  BOOST_TEST(saved(VariableValues{{"a", "${b}"}}, "x.tfvars") == "a = \"$${b}\"\n");
  BOOST_TEST(saved(TestFile().add(Run("r").command(Command::plan)), "x.tftest.hcl") ==
             "run \"r\" {\n  command = plan\n}\n");
  BOOST_CHECK_THROW(saved(Document(), "override.tf"), Error);
}

BOOST_AUTO_TEST_CASE(the_general_json_form_alternates_arrays_and_objects) {
  const Document doc =
      Document().add(Resource("a", "b").block("c", {{"d", Object{}}}), Resource("a", "e"));
  BOOST_TEST(to_json(doc, {.layout = Layout::compact, .form = Form::general}) ==
             R"({"resource":[{"a":[{"b":[{"c":[{"d":{}}]}]},{"e":[{}]}]}]})");
}

BOOST_AUTO_TEST_CASE(escapes_short_and_long_strings_alike) {
  for (const std::size_t count : {1U, 4096U, 4097U}) {
    std::string expected;
    for (std::size_t i = 0; i < count; ++i) expected += "\\u0001";
    BOOST_TEST(written(std::string(count, '\x01')) == '"' + expected + '"');
  }
}

BOOST_AUTO_TEST_CASE(a_provider_source_with_only_escaped_markers_stays_literal) {
  const Loaded json = load(R"({"terraform": {"required_providers": {"a": {"source": "$${a"}}}})");
  BOOST_TEST(to_hcl(*json).find(R"(source = "$$${a")") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(saving_without_the_writer_names_its_header_and_creates_no_file) {
  const tfpp_test::ScratchDirectory folder;
  // These are the template arguments in a file that lacks <tfpp/write_hcl.hpp>.
  const auto save = [&] {
    Document().save<detail::SaveHeader, detail::HclHeader, false>(folder.path() / "main.tf");
  };
  BOOST_CHECK_EXCEPTION(save(), Error, [](const Error& error) {
    return std::string_view(error.what())
        .ends_with("include <tfpp/write_hcl.hpp> to write native syntax");
  });
  BOOST_TEST(std::filesystem::is_empty(folder.path()));
}

BOOST_AUTO_TEST_CASE(quotes_a_provider_named_for_only_as_the_first_key) {
  const auto passing = [](const std::string& providers) {
    const Document doc =
        *load(R"({"module":{"m":{"source":"./m","providers":)" + providers + "}}}");
    const std::string text = to_hcl(doc);
    const Loaded again = load(text, {.name = "main.tf"});
    BOOST_REQUIRE(again);
    BOOST_TEST(again->at("module.m").get("providers").json() == providers);
    return text;
  };
  BOOST_TEST(passing(R"({"for":"for","for.a":"for.b"})")
                 .ends_with("{\n    \"for\" = for\n    for.a = for.b\n  }\n}\n"));
  BOOST_TEST(passing(R"({"for.a":"x","for":"x"})")
                 .ends_with("{\n    \"for.a\" = x\n    for     = x\n  }\n}\n"));
  BOOST_TEST(passing(R"({"for-x.a":"x"})").ends_with("{\n    for-x.a = x\n  }\n}\n"));
}

BOOST_AUTO_TEST_CASE(rejects_configuration_aliases_of_a_provider_named_for) {
  const Document doc =
      *load(R"({"terraform":{"required_providers":{"for":{"configuration_aliases":["for.a"]}}}})");
  BOOST_CHECK_EXCEPTION(static_cast<void>(to_hcl(doc)), Error, [](const Error& error) {
    return std::string_view(error.what()).ends_with("another local name, or write JSON");
  });
}

BOOST_AUTO_TEST_CASE(writes_a_block_for_an_argument_of_a_backend_as_that_argument) {
  const auto with_role = [](const char* backend) {
    const Body role = Body().comment("For CI.").set("role_arn", "r");
    return Document().add(Terraform().backend(backend, Body().block("assume_role", role)));
  };
  const std::string text = to_hcl(with_role("s3"));
  BOOST_TEST(
      text.find("# For CI.\n    assume_role = {\n      role_arn = \"r\"") != std::string::npos,
      text);
  BOOST_TEST(rewrite(text, with_role("s3"), {.name = "main.tf"}) == text);
  BOOST_TEST(to_hcl(with_role("cos")).find("assume_role {") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hcl_writer_tests
