// SPDX-License-Identifier: BSL-1.0
// Law S7: a save that keeps the layout changes only the lines of what has changed.
#include "support/answers.hpp"
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/project.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>

namespace kept_layout_tests {

using namespace tfpp;
using tfpp_test::rejects;
using tfpp_test::says;

std::string with(std::string text, const std::string& from, const std::string& to) {
  BOOST_TEST_REQUIRE(says(text, {from}));
  for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size())
    text.replace(at, from.size(), to);
  return text;
}

Document shop(const std::string& size = "small", const std::string& name = "queue") {
  const auto queue = Resource("terraform_data", name).comment("Jobs.").set("input", List{1, 2});
  return Document().add(queue, Locals().set("size", size).set("id", fn::upper(queue.attr("id"))));
}

constexpr const char* native =
    "locals {\n\tid= upper(\n\t\t\"${terraform_data.queue.id}\")\n\n\tsize = \"small\"\n}\n\n\n"
    "//Jobs.\nresource \"terraform_data\" \"queue\" {\n\tinput = [\n\t\t1,\n\t\t2\n\t]\n}";
constexpr const char* json =
    R"({"locals": [{"id": "${upper(terraform_data.queue.id)}", "size" : "small"}],
    "resource": {"terraform_data": {"queue": {"input": [1.0,2], "//": "Jobs."}}}})";

struct Folder {
  [[nodiscard]] Project project(const Document& document) const {
    return Project().laid_over(top.path()).add(Root(".").file(name, document));
  }
  void save(const Document& document) { report = project(document).save(top.path(), options); }
  void write(const std::string& text) const { top.write({{name, text}}); }
  [[nodiscard]] std::string read(const std::string& file) const {
    return tfpp_test::read_file(top.path() / file);
  }

  std::string name = "main.tf";
  tfpp_test::ScratchDirectory top{};
  ProjectOptions options = tfpp_test::accepting_moves({.keep_layout = true});
  SaveReport report{};
};

BOOST_FIXTURE_TEST_SUITE(kept_layout, Folder)

BOOST_AUTO_TEST_CASE(a_save_changes_only_the_value_and_the_name) {
  for (const std::string& text : {std::string(native), with(native, "\n", "\r\n"),
                                  std::string(json), with(json, "\n", "\r\n")}) {
    Folder folder{text[0] == '{' ? "main.tf.json" : "main.tf"};
    folder.write(text);
    folder.save(shop());
    BOOST_TEST(!folder.report.has_changes());
    folder.save(shop("large", "jobs"));
    BOOST_TEST(folder.read(folder.name) == with(with(text, "small", "large"), "queue", "jobs"));
    BOOST_TEST(says(folder.read("moved.tf.json"), {"data.queue", "data.jobs"}));
  }
}

BOOST_AUTO_TEST_CASE(a_change_of_layout_by_hand_is_no_edit) {
  for (const std::string text : {native, json}) {
    Folder folder{text[0] == '{' ? "main.tf.json" : "main.tf"};
    folder.save(shop());
    const std::string manifest = folder.read(".tfpp-manifest.json");
    folder.write(text);
    BOOST_TEST(folder.project(shop()).is_current(folder.top.path(), options));
    folder.save(shop());
    BOOST_TEST(folder.read(".tfpp-manifest.json") == manifest);
    folder.save(shop("large"));
    BOOST_TEST(folder.read(folder.name) == with(text, "small", "large"));
  }
}

BOOST_AUTO_TEST_CASE(a_changed_value_or_comment_is_still_an_edit) {
  save(shop());
  for (const std::string& text :
       {with(native, "small", "huge"), with(native, "Jobs", "Tasks"),
        with(native, "upper(", "upper( # Why?"), with(native, "1,", "1, # Why?"),
        "# Mine.\n\n" + std::string(native), std::string(native) + "\n}"}) {
    write(text);
    BOOST_TEST(rejects([&] { save(shop()); }, {"someone else wrote or changed main.tf"}), text);
  }
}

BOOST_AUTO_TEST_CASE(spaces_that_were_trimmed_after_a_comment_stay_away) {
  const auto sized = [](int size) {
    return Document().add(Locals().set("a", comment_above("Why.  ", 1)).set("size", size));
  };
  save(sized(1));
  const std::string trimmed = with(read(name), "Why.  ", "Why.");
  write(trimmed);
  save(sized(2));
  BOOST_TEST(read(name) == with(trimmed, "size = 1", "size = 2"));
  BOOST_TEST(report.warnings.empty());
}

BOOST_AUTO_TEST_CASE(a_refusal_names_a_byte_order_mark) {
  Folder folder{"main.tf.json"};
  folder.save(shop());
  folder.write("\xEF\xBB\xBF" + folder.read(folder.name));
  BOOST_TEST(rejects([&] { folder.save(shop()); }, {"byte order mark"}));
}

BOOST_AUTO_TEST_CASE(a_file_with_a_conflict_keeps_the_layout_of_our_side) {
  save(shop());
  const std::string line = "\tsize = \"small\"\n";
  write(with(native, line, "<<<<<<< ours\n" + line + "=======\nsize=1\n>>>>>>> theirs\n"));
  options.overwrite_edits = true;
  save(shop("large"));
  BOOST_TEST(read(name) == with(native, "small", "large"));
}

BOOST_AUTO_TEST_CASE(a_file_that_cannot_be_edited_is_written_afresh_with_a_warning) {
  write("locals {");
  options.overwrite_edits = true;
  save(shop());
  BOOST_TEST(read(name) == to_hcl(shop()));
  BOOST_TEST(says(report.text(), {"main.tf is written afresh"}));
}

BOOST_AUTO_TEST_CASE(the_line_ends_of_a_checkout_do_not_change_a_heredoc) {
  save(shop("a\nb\n"));
  const std::string text = read(name);
  write(with(text, "\n", "\r\n"));
  save(shop("a\nb\n"));
  BOOST_TEST(!report.has_changes());
  save(shop("a\nc\n"));
  BOOST_TEST(read(name) == with(text, " b\n", " c\n"));
}

BOOST_AUTO_TEST_CASE(the_file_decides_whether_a_list_of_rules_is_blocks) {
  const auto group = [](int port) {
    return Document().add(Resource("aws_security_group", "a")
                              .set("ingress", List{Object{{"to_port", port}, {"self", nullptr}}}));
  };
  for (const std::string rules :
       {"ingress {\n\n to_port=80\n}", "ingress=[{self=null,to_port=80}]"}) {
    for (const bool as_blocks : {false, true}) {
      Folder folder;
      folder.options.write.attributes_as_blocks = as_blocks;
      const std::string text = "resource aws_security_group a {\n" + rules + "\n}\n";
      folder.write(text);
      folder.save(group(80));
      folder.save(group(443));
      BOOST_TEST(folder.read(name) == with(text, "80", "443"));
    }
  }
}

BOOST_AUTO_TEST_CASE(a_source_map_describes_the_kept_text) {
  options.source_map = true;
  write(native);
  save(shop());
  save(shop("small", "jobs"));
  BOOST_TEST(says(read("main.tf.map"), {detail::fingerprint(with(native, "queue", "jobs"))}));
}

BOOST_AUTO_TEST_CASE(the_recorded_moves_keep_their_layout_too) {
  save(shop());
  save(shop("small", "jobs"));
  top.write({{"moved.tf.json", with(read("moved.tf.json"), "  ", "\t")}});
  save(shop("small", "tasks"));
  BOOST_TEST(says(read("moved.tf.json"), {"\t\"moved\"", "queue", "tasks"}));
  BOOST_TEST(report.warnings.empty());
}

BOOST_AUTO_TEST_CASE(a_check_gives_the_lines_of_the_kept_text_and_ignores_its_spelling) {
  write(native);
  save(shop());
  const Diagnostics found = check(project(shop()), {.lint = true});
  BOOST_TEST_REQUIRE(found.size() == 2U, found);
  BOOST_TEST(
      says(found.text(), {"Unused", "main.tf:2:2: written", "Unused", "main.tf:5:2: written"}));
}

BOOST_AUTO_TEST_CASE(a_document_with_schemas_keeps_its_layout) {
  const auto schemas = parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/acme": {"resource_schemas": {"acme_wall": {"block": {
      "attributes": {"rule": {"optional": true,
        "type": ["set", ["object", {"port": "number", "note": "string"}]]}}}}}}}})");
  BOOST_TEST_REQUIRE(schemas.diagnostics().empty());
  const auto wall = [&](int port) {
    return conform(Document().add(Resource("acme_wall", "a").block("rule", {{"port", port}})),
                   *schemas);
  };
  const std::string text = "resource acme_wall a {\n\nrule {\n\n port=80\n}\n}\n";
  options.write.attributes_as_blocks = true;
  write(text);
  save(wall(80));
  save(wall(443));
  BOOST_TEST(read(name) == with(text, "80", "443"));
  BOOST_TEST(report.warnings.empty());
}

// Manifests store this digest. Another value would turn each change of layout into an edit.
BOOST_AUTO_TEST_CASE(the_digest_of_the_content_stays) {
  save(shop().add(Variable("v").type(types::list(types::string)).default_(List{"a${", 1.5}),
                  Output("o").value(expr(R"({for k in var.v : k => !true ? null : "-${k}"})"))));
  BOOST_TEST(says(read(".tfpp-manifest.json"), {"content 0526cd0b9698cdeb from"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace kept_layout_tests
