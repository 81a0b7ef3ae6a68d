// SPDX-License-Identifier: BSL-1.0
#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace renames_tests {

using namespace tfpp;

std::string report(const std::string& before, const std::string& after) {
  return diff(load(before, {.name = "a.tf"}).value(), load(after, {.name = "a.tf"}).value()).text();
}

bool has(const std::string& text, const std::string& part) { return text.contains(part); }

std::string resource(const std::string& type_and_name, const std::string& body = "a = 1") {
  return "resource " + type_and_name + " {\n" + body + "\n}\n";
}

std::string moved(const std::string& from, const std::string& to) {
  return "moved {\nfrom = " + from + "\nto = " + to + "\n}\n";
}

Document scoped(const std::string& prefix, int count) {
  Document doc;
  Scope scope(doc, prefix);
  for (int i = 0; i < count; ++i) {
    const std::string name = "q" + std::to_string(i);
    scope.add(Locals().set(name, i));
    const Resource queue =
        scope.add(Resource("queue", name).set("name", scope.name(name)).set("size", local(name)));
    scope.add(Output(name).value(queue.attr("url")));
  }
  return doc;
}

BOOST_AUTO_TEST_SUITE(diff_renames)

BOOST_AUTO_TEST_CASE(resources_of_different_types_are_no_rename) {
  BOOST_TEST(report(resource("queue a"), resource("topic a")) ==
             "- queue.a\n+ topic.a\n    + a: 1\n");
  const std::string body = "a = 1\nb = 2\nc = 3\n";
  BOOST_TEST(has(report(resource("queue a", body),
                        resource("topic b", body) + resource("queue c", body + "d = 4")),
                 "+ queue.c (probably renamed from queue.a;"));
}

BOOST_AUTO_TEST_CASE(a_version_suffix_or_a_moved_block_allows_another_type) {
  for (const std::string type : {"job_v1", "job_v2beta2"})
    BOOST_TEST(has(report(resource("job a"), resource(type + " a")), "(renamed from job.a;"), type);
  BOOST_TEST(!has(report(resource("job a"), resource("job_vault a")), "renamed"));
  BOOST_TEST(has(report(resource("job a"), resource("task a") + moved("job.a", "task.a")),
                 "+ task.a (renamed from job.a; has a moved block)\n"));
}

BOOST_AUTO_TEST_CASE(names_break_a_tie_between_equal_blocks) {
  const std::string found = report(resource("t old_api") + resource("t mail_one"),
                                   resource("t mail_two") + resource("t api"));
  BOOST_TEST(has(found, "+ t.api (renamed from t.old_api;"), found);
  BOOST_TEST(has(found, "+ t.mail_two (renamed from t.mail_one;"), found);
}

BOOST_AUTO_TEST_CASE(a_tie_that_remains_is_only_probable) {
  const std::string found =
      report(resource("t ip_a") + resource("t ip_b"), resource("t ip_x") + resource("t ip_y_z"));
  BOOST_TEST((has(found, "probably renamed") && !has(found, "(renamed")), found);
}

BOOST_AUTO_TEST_CASE(names_decide_between_similar_blocks) {
  const auto variable = [](const std::string& name, const std::string& description) {
    return "variable " + name + " {\ntype = number\nnullable = false\ndefault = 1\n" +
           "description = \"" + description + "\"\n}\n";
  };
  const std::string found =
      report(variable("min_size", "Nodes"),
             variable("max_nodes", "Nodes, a") + variable("nodes_min", "Nodes, b"));
  BOOST_TEST(has(found, "+ var.nodes_min (probably renamed from var.min_size)"), found);
}

BOOST_AUTO_TEST_CASE(moves_of_instances_and_chains_of_moves_decide) {
  const std::string found =
      report(resource("t a", "count = 2") + resource("t b"),
             resource("t x") + resource("t y", "count = 2") + moved("t.a[0]", "t.y[0]") +
                 moved("t.b", "t.c") + moved("t.c", "t.x"));
  BOOST_TEST(has(found, "+ t.y (renamed from t.a; has moved blocks only for single instances"),
             found);
  BOOST_TEST(has(found, "+ t.x (renamed from t.b; has a moved block)"), found);
}

BOOST_AUTO_TEST_CASE(a_block_that_has_moved_elsewhere_is_not_renamed) {
  for (const char* target : {"module.m.t.a", "t.kept[1]"})
    BOOST_TEST(!has(report(resource("t a"), resource("t b") + moved("t.a", target)), "renamed"));
}

BOOST_AUTO_TEST_CASE(the_moves_of_resources_in_a_renamed_module_count) {
  BOOST_TEST(has(report("module a { source = \"./m\" }",
                        "module b { source = \"./m\" }\n" + moved("module.a.t.x", "module.b.t.x")),
                 "(renamed from module.a; has moved blocks only for single"));
}

BOOST_AUTO_TEST_CASE(only_an_object_without_a_moved_or_removed_block_is_destroyed) {
  BOOST_TEST(has(report("module a { source = \"./m\" }", "module b { source = \"./m\" }"),
                 "no moved block here, and without one Terraform destroys the old object"));
  BOOST_TEST(!has(report("data t a { a = 1 }", "data t b { a = 1 }"), "moved"));
  const std::string forgotten = "removed {\nfrom = t.a\nlifecycle { destroy = false }\n}\n";
  BOOST_TEST(!has(report(resource("t a"), resource("t b") + forgotten), "destroys"));
}

BOOST_AUTO_TEST_CASE(a_removed_block_keeps_the_object_only_if_it_says_so) {
  for (const std::string lifecycle : {"", "lifecycle { destroy = true }\n"})
    BOOST_TEST(has(
        report(resource("t a"), resource("t b") + "removed {\nfrom = t.a\n" + lifecycle + "}\n"),
        "with its removed block Terraform destroys"));
}

BOOST_AUTO_TEST_CASE(a_moved_block_counts_only_if_the_keys_can_fit) {
  const auto note = [](const std::string& before, const std::string& after,
                       const std::string& moves) {
    return report(resource("t a", before), resource("t b", after) + moves);
  };
  const std::string count = "count = 2";
  const std::string each = "for_each = var.all";
  for (const std::string& found :
       {note("", count, moved("t.a", "t.b")), note("", each, moved("t.a", "t.b")),
        note(count, each, moved("t.a", "t.b")), note(count, count, moved("t.a", "t.b[0]")),
        note(each, each, moved("t.a", R"(t.b["x"])"))})
    BOOST_TEST(has(found, "does not fit count and for_each"), found);
  for (const std::string& found :
       {note("", count, moved("t.a", "t.b[0]")), note(each, each, moved("t.a", "t.b")),
        note("", count, moved("t.a", "t.c") + moved("t.c", "t.b[0]")),
        note(each, each, moved(R"(t.a["z"])", "t.z") + moved("t.a", "t.b"))})
    BOOST_TEST(has(found, "; has a moved block)"), found);
  BOOST_TEST(has(note(each, each, moved("t.a", "t.c") + moved(R"(t.c["x"])", R"(t.b["x"])")),
                 "destroys any others"));
}

BOOST_AUTO_TEST_CASE(a_moved_block_does_not_keep_a_key_that_is_gone) {
  const std::string found =
      report(resource("t a", "count = 3\nx = 1\ny = 2\nz = 3"),
             resource("t b", "count = 2\nx = 1\ny = 2\nz = 3") + moved("t.a", "t.b"));
  BOOST_TEST(has(found, "destroys any instance whose key is gone"), found);
}

BOOST_AUTO_TEST_CASE(a_move_to_a_key_that_may_not_exist_says_so) {
  for (const auto& [keys, to] :
       {std::pair("count = 1", "t.b[3]"), std::pair("for_each = { x = 1 }", R"(t.b["y"])")})
    BOOST_TEST(
        has(report(resource("t a"), resource("t b", keys) + moved("t.a", to)), "whose key is gone"),
        keys);
}

BOOST_AUTO_TEST_CASE(a_move_of_an_earlier_refactoring_hides_no_warning) {
  const std::string of_module = moved("module.a.x.z", "x.z");
  BOOST_TEST(has(report("module a { source = \"./m\" }\n" + of_module,
                        "module b { source = \"./m\" }\n" + of_module),
                 "no moved block here"));
  const std::string of_key = moved(R"(t.a["z"])", "t.z");
  BOOST_TEST(has(report(resource("t a", "for_each = var.all") + of_key,
                        resource("t b", "for_each = var.all") + of_key),
                 "no moved block here"));
}

BOOST_AUTO_TEST_CASE(a_reference_with_the_word_resource_follows_a_rename) {
  const auto file = [](const std::string& name) {
    return resource("t " + name) + "output " + name + name + " { value = resource.t." + name +
           ".id }\n";
  };
  BOOST_TEST(has(report(file("a"), file("b")), "+ output.bb (renamed from output.aa)\n"));
}

BOOST_AUTO_TEST_CASE(a_kept_object_shows_its_reference_to_a_replaced_one) {
  const std::string before = resource("t a") + resource("u r1", "trigger = t.a.id");
  const std::string after =
      resource("t b") + resource("u r2", "trigger = t.b.id") + moved("u.r1", "u.r2");
  BOOST_TEST(has(report(before, after), "trigger: t.a.id -> t.b.id"), report(before, after));
  BOOST_TEST(!has(report(before, after + moved("t.a", "t.b")), "trigger"));
}

BOOST_AUTO_TEST_CASE(a_renamed_scope_is_recognized_at_any_size) {
  for (const int count : {1, 3, 8, 200}) {
    const std::string found = diff(scoped("blue", count), scoped("green", count)).text();
    for (int i = 0; i < count; ++i) {
      for (const std::string type : {"queue.", "output.", "local."}) {
        const std::string before = type + "blue_q" + std::to_string(i);
        const std::string after = type + "green_q" + std::to_string(i);
        BOOST_TEST((has(found, detail::joined({before, " -> ", after})) ||
                    has(found, "renamed from " + before)),
                   found);
      }
    }
    if (count >= 3) BOOST_TEST(!has(found, "probably"), found);
  }
}

BOOST_AUTO_TEST_CASE(contents_decide_between_two_scopes_that_are_renamed_at_once) {
  const auto blocks = [](const std::string& prefix, int size) {
    std::string out;
    for (int i = 0; i < 4; ++i) {
      const std::string name = prefix + "_q" + std::to_string(i);
      out += resource("t " + name, "name = \"" + name + "\"\nsize = " + std::to_string(size));
    }
    return out;
  };
  const std::string found =
      report(blocks("a", 1) + blocks("b", 2), blocks("x", 2) + blocks("y", 1));
  BOOST_TEST((has(found, "t.x_q0 (probably renamed from t.b_q0") && !has(found, "size")), found);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace renames_tests
