// SPDX-License-Identifier: BSL-1.0
// Edits and writers keep the comments and blank lines of the items that they do not change.
#include "support/written.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/json.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/json/parse.hpp>
#include <boost/test/unit_test.hpp>

#include <optional>
#include <string>

namespace kept_comments_tests {

using namespace tfpp;
using tfpp_test::says;

Document from_hcl(const std::string& text) { return load(text, {.name = "main.tf"}).value(); }
std::string as_loaded(const Document& doc) { return to_hcl(doc, {.layout = Layout::as_loaded}); }
std::string replaced(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}

Document with_data(Document doc, const char* json) {
  doc.for_each<Resource>("*",
                         [&](Resource& block) { block.set_arguments(boost::json::parse(json)); });
  return doc;
}

constexpr const char* group = R"(resource "aws_security_group" "w" {
  # For the bastion.
  ingress {
    from_port = 22 # ssh
  }

  # --- Open to all ---

  # Public.
  ingress { # on the brace
    # --- Ports ---

    from_port = 80 # http
    cidr_blocks = [
      "0.0.0.0/0", # everyone
    ]
  }
}
)";

constexpr const char* server = R"(resource "x_y" "a" {
  # Logs.
  disk {
    size = 1 # GB

    # Required by the audit.
    encryption {
      key = "a" # rotated
    }
  }

  # Data.
  disk {
    size = 2
  }
}
)";

BOOST_AUTO_TEST_SUITE(kept_comments)

BOOST_AUTO_TEST_CASE(set_arguments_with_the_same_rules_changes_nothing) {
  const char* const same =
      R"({"ingress":[{"from_port":22},{"from_port":80,"cidr_blocks":["0.0.0.0/0"]}]})";
  BOOST_TEST(as_loaded(with_data(from_hcl(group), same)) == group);
  const std::string json = to_json(from_hcl(group));
  BOOST_TEST(to_json(with_data(*load(json), same)) == json);
  BOOST_TEST(to_json(with_data(*load(json), same), {.layout = Layout::as_loaded}) == json);
}

BOOST_AUTO_TEST_CASE(set_arguments_changes_only_the_lines_of_a_changed_rule) {
  const Document doc =
      with_data(from_hcl(group),
                R"({"ingress":[{"from_port":2222},{"cidr_blocks":["0.0.0.0/0"],"from_port":80}]})");
  BOOST_TEST(as_loaded(doc) == replaced(group, "22", "2222"));
}

BOOST_AUTO_TEST_CASE(only_a_removed_rule_loses_its_comments) {
  const Document doc =
      with_data(from_hcl(group),
                R"({"ingress":[{"from_port":80,"cidr_blocks":["0.0.0.0/0"]},{"from_port":443}]})");
  const std::string text = as_loaded(doc);
  BOOST_TEST(says(text, {"Open to all", "# Public.\n  ingress {", "80 # http", "443\n"}));
  BOOST_TEST(!says(text, {"bastion"}));
  BOOST_TEST(!says(text, {"ssh"}));
  BOOST_TEST(diff(from_hcl(text), doc) == no_changes);
}

BOOST_AUTO_TEST_CASE(set_arguments_keeps_the_comments_of_ordinary_and_inner_blocks) {
  const char* const data = R"({"disk":[{"size":1,"encryption":[{"key":"a"}]},{"size":3}]})";
  const std::string expected = replaced(server, "size = 2", "size = 3");
  BOOST_TEST(as_loaded(with_data(from_hcl(server), data)) == expected);
  const Document json = with_data(*load(to_json(from_hcl(server))), data);
  BOOST_TEST(to_json(json) == to_json(from_hcl(expected)));
  BOOST_TEST(to_json(json, {.layout = Layout::as_loaded}) == to_json(from_hcl(expected)));
}

BOOST_AUTO_TEST_CASE(a_comment_in_the_data_replaces_the_old_one) {
  Document doc = from_hcl(server);
  doc.for_each<Resource>("*", [](Resource& block) {
    block.set_arguments({{"disk", List{Object{{"size", comment_next_to("TB", 1)}}, Object()}}});
  });
  BOOST_TEST(says(as_loaded(doc), {"# Logs.", "size = 1 # TB\n"}));
}

BOOST_AUTO_TEST_CASE(the_only_member_takes_its_comment_along) {
  Document doc =
      *load(to_json(from_hcl("resource \"x_y\" \"a\" {\n  b = {\n    c = 1 # gone\n  }\n}\n")));
  doc.for_each<Resource>("*", [](Resource& block) { block.set_in("b.c", std::optional<int>()); });
  BOOST_TEST(doc.at("x_y.a").comments().empty());
}

BOOST_AUTO_TEST_CASE(edit_blocks_keeps_the_comments_of_equal_objects) {
  const Object rule{{"port", 1}};
  Resource block("x_y", "a");
  block.set_arguments(
      {{"rule", List{comment_next_to("first", rule), comment_next_to("second", rule)}}});
  int port = 2;
  block.edit_blocks("rule", [&](Body& body) { body.set("port", port--); });
  BOOST_TEST(says(to_hcl(Document().add(block)), {"port = 2", "first", "port = 1", "second"}));
}

BOOST_AUTO_TEST_CASE(a_reworded_header_does_not_join_the_next_block) {
  Document doc = from_hcl("# Run 1\n\nlocals {\n  old = 1\n}\noutput \"b\" { value = 1 }\n");
  doc.erase("local.old").erase_comments("Run").comment("Run 2");
  BOOST_TEST(as_loaded(doc) == "# Run 2\n\noutput \"b\" { value = 1 }\n");
}

BOOST_AUTO_TEST_CASE(a_file_with_a_byte_order_mark_does_not_start_with_a_blank_line) {
  const std::string mark = "\xEF\xBB\xBF";
  Document doc = from_hcl(mark + "variable \"a\" {}\n\nvariable \"b\" {}\n");
  BOOST_TEST(as_loaded(doc.erase("var.a")) == mark + "variable \"b\" {}\n");
}

BOOST_AUTO_TEST_CASE(a_comment_from_windows_has_plain_line_breaks) {
  const auto with = [](const std::string& text) {
    const Resource block = Resource("x_y", "a")
                               .comment(text)
                               .comment_here(text)
                               .set("a", List{comment_above(text, 1)})
                               .comment_above(text, "a");
    return Document().comment(text).add(block).comment_here(text);
  };
  BOOST_TEST(to_json(with("x\r\ny\r")) == to_json(with("x\ny")));
  BOOST_TEST(diff(from_hcl(to_hcl(with("x\r\ny"))), with("x\r\ny")) == no_changes);
  const std::string loaded = R"({"//":["x\r","y"]})";
  BOOST_TEST(to_json(*load(loaded), {.layout = Layout::compact}) == loaded);
}

BOOST_AUTO_TEST_CASE(a_heredoc_does_not_decide_the_spacing_of_a_new_block) {
  Document doc = from_hcl(
      "resource \"x_y\" \"a\" {\n  conf = <<-EOT\n    user nginx;\n    server {\n    }\n  "
      "EOT\n}\n\n"
      "resource \"x_y\" \"b\" {\n  size = 1\n}\n");
  doc.edit<Resource>("x_y.b", [](Resource& b) { b.block("timeouts", {{"create", "1m"}}); });
  BOOST_TEST(says(as_loaded(doc), {"size = 1\n\n  timeouts {"}));
}

BOOST_AUTO_TEST_CASE(canonical_order_keeps_a_heading_above_its_group) {
  const auto canonical = [](const std::string& body) {
    const std::string head = "resource \"x_y\" \"a\" {\n";
    const std::string text = to_hcl(from_hcl(head + body + "}\n"), {.order = Order::canonical});
    std::string words;
    for (const char c : text.substr(head.size()))
      if (c != ' ' && c != '\n' && c != '}') words += c;
    return words;
  };
  BOOST_TEST(canonical("#A\n\na=1\n#B\n\nb=1\n#end\n") == "#Aa=1#Bb=1#end");
  BOOST_TEST(canonical("#A\n\ncount=1\na=1\n") == "#Acount=1a=1");
  BOOST_TEST(canonical("#A\n\na=1\n#B\n\ncount=1\n") == "#Bcount=1#Aa=1");
  BOOST_TEST(canonical("#A\n\na=1\n#B\n\ncount=1\nb=1\n") == "count=1#Aa=1#Bb=1");
  BOOST_TEST(canonical("#A\n\ncount=1\na=1\n#B\n\nprovider=p\n") == "count=1#Bprovider=p#Aa=1");
  BOOST_TEST(canonical("#A\n\nc {}\n#B\n\nb=1\n") == "#Bb=1#Ac{");
}

BOOST_AUTO_TEST_CASE(a_comment_in_json_does_not_turn_data_into_blocks) {
  const char* const text =
      R"({"resource":{"x_y":{"a":{"disk":{"//":["note","old: x"],"old":1}}}}})";
  Document doc = with_data(*load(text), R"({"disk":{"size":2}})");
  BOOST_TEST(to_json(doc, {.layout = Layout::compact}) ==
             R"({"resource":{"x_y":{"a":{"disk":{"//":["note"],"size":2}}}}})");
  BOOST_TEST(doc.at("x_y.a").get("disk")["size"].as<int>() == 2);
  doc.for_each<Resource>("*", [](Resource& block) { block.set("disk", std::optional<int>()); });
  BOOST_TEST(doc.at("x_y.a").blocks("disk").empty());
}

BOOST_AUTO_TEST_CASE(a_heading_in_the_data_is_not_repeated_by_a_second_run) {
  const auto run = [](const std::string& text) {
    Document doc = from_hcl(text);
    doc.for_each<Resource>("*", [](Resource& block) {
      block.set_arguments({{"disk", List{Object{{"size", 1}}.comment_here("iops = 3")}}});
    });
    return as_loaded(doc);
  };
  const std::string once = run("resource \"x_y\" \"a\" {\n  disk {\n    size = 1\n  }\n}\n");
  BOOST_TEST(says(once, {"iops = 3"}));
  BOOST_TEST(run(once) == once);
}

BOOST_AUTO_TEST_CASE(a_rule_in_another_spelling_keeps_its_comments) {
  Document doc = from_hcl(
      "resource \"x_y\" \"a\" {\n  # Kept.\n  rule {\n    c = 1.50\n    d = max(1,2)\n  }\n}\n");
  doc.for_each<Resource>("*", [](Resource& block) {
    block.set_arguments({{"rule", List{Object{{"c", 1.5}, {"d", expr("max(1, 2)")}}, Object()}}});
  });
  BOOST_TEST(says(as_loaded(doc), {"# Kept."}));
}

BOOST_AUTO_TEST_CASE(set_in_of_a_whole_block_keeps_its_comments) {
  Document doc = from_hcl(server);
  doc.for_each<Resource>("*", [](Resource& block) {
    block.set_in("disk[0]", Object{{"size", 5}, {"encryption", Object{{"key", "a"}}}});
  });
  BOOST_TEST(as_loaded(doc) == replaced(server, "size = 1", "size = 5"));
}

BOOST_AUTO_TEST_CASE(a_job_finds_the_block_that_it_gave_to_a_backend) {
  const auto run = [](const std::string& text) {
    Document doc = from_hcl(text);
    doc.edit<Terraform>("terraform", [](Terraform& settings) {
      settings.edit_blocks("backend", [](Body& backend) {
        backend.erase_blocks("assume_role").block("assume_role", {{"role_arn", "a"}});
      });
    });
    BOOST_TEST(diff(from_hcl(as_loaded(doc)), doc) == no_changes);
    return as_loaded(doc);
  };
  const std::string once = run("terraform {\n  backend \"s3\" {\n    bucket = \"b\"\n  }\n}\n");
  BOOST_TEST(says(once, {"assume_role = {"}));
  BOOST_TEST(run(once) == once);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace kept_comments_tests
