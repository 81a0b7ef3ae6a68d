// SPDX-License-Identifier: BSL-1.0
#include <tfpp/diff.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>

namespace shared_changes_tests {

using namespace tfpp;

/// Returns `count` copies of a text, with the number of each in place of `#`.
std::string repeated(int count, const std::string& pattern) {
  std::string out;
  for (int i = 0; i < count; ++i) {
    for (const char c : pattern) out += c == '#' ? std::to_string(i) : std::string(1, c);
    out += '\n';
  }
  return out;
}

std::string resources(int count, const std::string& body) {
  return repeated(count, "resource t r# {\n" + body + "\n}");
}

std::string report(const std::string& before, const std::string& after) {
  return diff(load(before, {.name = "a.tf"}).value(), load(after, {.name = "a.tf"}).value()).text();
}

bool has(const std::string& text, const std::string& part) { return text.contains(part); }

const std::string ten = "t.r0, t.r1, t.r2, t.r3, t.r4, t.r5, t.r6, t.r7, t.r8, t.r9\n";

BOOST_AUTO_TEST_SUITE(diff_shared_changes)

BOOST_AUTO_TEST_CASE(a_change_of_ten_blocks_is_printed_once_and_one_of_nine_is_not) {
  BOOST_TEST(report(resources(10, "a = 1"), resources(10, "a = 2")) ==
             "~ a: 1 -> 2 in 10 blocks:\n    " + ten);
  BOOST_TEST(report(resources(9, "a = 1"), resources(9, "a = 2")) ==
             repeated(9, "~ t.r#\n    ~ a: 1 -> 2"));
}

BOOST_AUTO_TEST_CASE(a_single_change_among_three_hundred_comes_first) {
  const auto version = [](const char* release, bool destroys) {
    Document doc;
    for (int i = 0; i < 300; ++i) {
      Resource bucket("aws_s3_bucket", "bucket_" + std::to_string(i));
      if (destroys && i == 77) bucket.set("force_destroy", true);
      doc.add(bucket.set("tags", {{"Release", release}}));
    }
    return doc;
  };
  const std::string found = diff(version("41", false), version("42", true)).text();
  BOOST_TEST(found.starts_with("~ aws_s3_bucket.bucket_77\n    + force_destroy: true\n"
                               "~ tags.Release: \"41\" -> \"42\" in 300 blocks:\n"),
             found);
  BOOST_TEST(found.ends_with("\n0 added, 300 changed, 0 removed\n"), found);
  BOOST_TEST(detail::text::lines_of(found).size() <= 70U);
}

BOOST_AUTO_TEST_CASE(the_count_starts_at_twenty_one_blocks) {
  BOOST_TEST(!has(report(resources(20, ""), ""), "0 added"));
  BOOST_TEST(report(resources(21, ""), "").ends_with("\n0 added, 0 changed, 21 removed\n"));
}

BOOST_AUTO_TEST_CASE(changes_of_the_same_blocks_share_one_list) {
  BOOST_TEST(report(resources(10, "a = f({ b = 1, c = 1, d = 1 })"),
                    resources(10, "a = f({ b = 2, c = 2, d = 1 })\nz = 3")) ==
             R"(~ shared by 10 blocks:
    ~ a:
        ~ b: 1 -> 2
        ~ c: 1 -> 2
    + z: 3
    in these blocks:
        )" + ten);
}

BOOST_AUTO_TEST_CASE(a_change_inside_a_value_with_a_shared_change_keeps_its_argument) {
  const auto last = [](const std::string& c) { return "resource t z { a = f({ " + c + " }) }"; };
  BOOST_TEST(report(resources(10, "a = f({ b = 1 })") + last("b = 1"),
                    resources(10, "a = f({ b = 2 })") + last("b = 2, c = 3"))
                 .starts_with("~ t.z\n    ~ a:\n        + c: 3\n~ shared by 11 blocks:\n"));
}

BOOST_AUTO_TEST_CASE(the_same_replaced_text_is_one_change) {
  const auto version = [](const std::string& color) {
    return repeated(10, "resource t " + color + "_# {\nname = \"" + color + "-#/" + color +
                            "\"\nstack = \"" + color + "\"\n}");
  };
  const std::string found = report(version("blue"), version("green"));
  BOOST_TEST(found.starts_with(R"(~ "blue" is replaced by "green" in 10 blocks:
    renamed; no moved block here, and without one Terraform destroys the old object; also in name, stack:
        t.blue_0 -> t.green_0, t.blue_1 -> t.green_1,)"),
             found);
  BOOST_TEST(detail::text::lines_of(found).size() == 4U);
}

BOOST_AUTO_TEST_CASE(a_replacement_is_found_in_any_part_of_a_text) {
  const auto heading = [](const std::string& before, const std::string& after) {
    const std::string found = report(resources(10, "a = " + before), resources(10, "a = " + after));
    return found.substr(0, found.find(" in 10 blocks:\n"));
  };
  BOOST_TEST(heading(R"("q#")", R"("prod-q#")") == R"(~ "prod-" is added at the start)");
  BOOST_TEST(heading(R"("q#.old")", R"("q#")") == R"(~ ".old" is removed from the end)");
  BOOST_TEST(heading(R"("app-q#")", R"("app-eu-q#")") == R"(~ "app" is replaced by "app-eu")");
  BOOST_TEST(heading(R"("bluelog#")", R"("greenlog#")") == R"(~ "blue" is replaced by "green")");
  BOOST_TEST(heading("var.a.x#", "var.b.x#") == R"(~ "a" is replaced by "b")");
  BOOST_TEST(heading("<<E\nx\nrun v1 #\nE", "<<E\nx\nrun v2 #\nE") ==
             R"(~ "v1" is replaced by "v2")");
}

BOOST_AUTO_TEST_CASE(a_single_change_that_resembles_a_shared_one_is_printed_by_itself) {
  const auto first_lines = [](const std::string& many, const std::string& one) {
    const auto version = [&](const std::string& word) {
      std::string text = resources(12, many) + "resource t z {\n" + one + "\n}\n";
      for (std::size_t at = 0; (at = text.find('@')) != std::string::npos;)
        text.replace(at, 1, word);
      return text;
    };
    return report(version("private"), version("public")).substr(0, 11);
  };
  BOOST_TEST(first_lines(R"(name = "@-#")", R"(acl = "@")") == "~ t.z\n    ~");
  BOOST_TEST(first_lines(R"(name = "a-@")", R"(acl = "b-@")") == "~ t.z\n    ~");
  BOOST_TEST(first_lines(R"(a = ["@", 1])", R"(a = [1, "@"])") == "~ t.z\n    ~");
}

BOOST_AUTO_TEST_CASE(the_name_and_the_index_of_an_element_may_differ) {
  BOOST_TEST(report(resources(10, R"(a = [{ name = "n#", cpu = 1 }])"),
                    resources(10, R"(a = [{ name = "n#", cpu = 2 }])")) ==
             "~ a[...].cpu: 1 -> 2 in 10 blocks:\n    " + ten);
}

BOOST_AUTO_TEST_CASE(a_change_in_a_rare_place_comes_before_many_different_ones) {
  const std::string found = report(resources(30, "") + "resource t z { b = 1 }",
                                   resources(30, "a = #") + "resource t z { b = 2 }");
  BOOST_TEST(found.starts_with("~ t.z\n    ~ b: 1 -> 2\n~ t.r0\n    + a: 0\n"), found);
}

BOOST_AUTO_TEST_CASE(added_and_removed_blocks_are_shared_within_their_type) {
  BOOST_TEST(report(resources(10, "") + "resource z db {}", "") ==
             "- z.db\n- 10 removed blocks:\n    " + ten);
  BOOST_TEST(report("", resources(10, "a = 1")) == "+ a: 1 in 10 added blocks:\n    " + ten);
  BOOST_TEST(report("", resources(10, "a = 1\nb = #"))
                 .starts_with("+ a: 1 in 10 added blocks:\n    " + ten +
                              "+ t.r0 (also has shared arguments)\n    + b: 0\n"));
}

BOOST_AUTO_TEST_CASE(the_moved_blocks_of_many_renames_are_left_out) {
  const std::string found =
      report(repeated(10, "resource t a_# {}"),
             repeated(10, "resource t b_# {}\nmoved {\nfrom = t.a_#\nto = t.b_#\n}"));
  BOOST_TEST((has(found, "renamed; has a moved block:") && !has(found, "moved.t.")), found);
  BOOST_TEST(detail::text::lines_of(found).size() == 4U, found);
}

BOOST_AUTO_TEST_CASE(local_values_share_changes_too) {
  BOOST_TEST(report(repeated(10, "locals { a# = 1 }"), repeated(10, "locals { a# = 2 }"))
                 .starts_with("~ value: 1 -> 2 in 10 blocks:\n    local.a0, local.a1,"));
}

BOOST_AUTO_TEST_CASE(a_shared_change_shows_no_part_of_a_secret) {
  const std::string found =
      report(resources(10, R"(password = "hunter-#")"), resources(10, R"(password = "seeker-#")"));
  BOOST_TEST((!has(found, "hunter") && !has(found, "seeker") && has(found, ten)), found);
}

BOOST_AUTO_TEST_CASE(a_block_that_has_a_shared_change_twice_is_printed_by_itself) {
  const auto version = [](const std::string& value) {
    const std::string rule = "{ p = 1, from = " + value + " }";
    return resources(12, "a = [" + rule + "]") + "resource t z { a = [" + rule +
           ", { p = 2, from = " + value + " }] }";
  };
  BOOST_TEST(report(version("7"), version("8"))
                 .starts_with("~ t.z\n    ~ a[0].from: 7 -> 8\n    ~ a[1].from: 7 -> 8\n"));
}

BOOST_AUTO_TEST_CASE(a_replaced_number_is_shared_only_within_one_argument) {
  const auto version = [](const std::string& n) {
    return resources(10, "range = \"10." + n + ".9#.0\"") + "resource t z { v = \"15." + n + "\" }";
  };
  BOOST_TEST(
      report(version("1"), version("2")).starts_with("~ t.z\n    ~ v: \"15.1\" -> \"15.2\"\n"));
}

BOOST_AUTO_TEST_CASE(a_replacement_in_a_rare_place_comes_first_with_its_values) {
  const auto version = [](const std::string& word) {
    return resources(10, "a = \"" + word + "-#\"") + "resource t z { b = [\"x/" + word + "\"] }";
  };
  const std::string found = report(version("blue"), version("green"));
  BOOST_TEST(has(found, "11 blocks:\n    in b[0] (x/blue -> x/green):\n        t.z\n"), found);
}

BOOST_AUTO_TEST_CASE(a_forgotten_move_comes_before_the_others) {
  const std::string found = report(
      repeated(40, "resource t a_# {}"),
      repeated(40, "resource t b_# {}") + repeated(39, "moved {\nfrom = t.a_#\nto = t.b_#\n}"));
  BOOST_TEST(detail::text::lines_of(found)[2] == "        t.a_39 -> t.b_39\n", found);
  BOOST_TEST(found.ends_with("40 renamed (1 without a moved block)\n"), found);
}

BOOST_AUTO_TEST_CASE(a_replacement_has_whole_characters) {
  BOOST_TEST(report(resources(10, "a = \"本番東京#\""), resources(10, "a = \"本番栃木#\""))
                 .starts_with("~ \"東京\" is replaced by \"栃木\""));
}

BOOST_AUTO_TEST_CASE(a_change_keeps_the_name_of_its_element_next_to_a_shared_one) {
  const auto block = [](const std::string& members) {
    return "resource t z { a = [{ name = \"n\", " + members + " }] }";
  };
  BOOST_TEST(report(resources(10, R"(a = [{ name = "n", b = 1 }])") + block("b = 1"),
                    resources(10, R"(a = [{ name = "n", b = 2 }])") + block("b = 2, c = 3"))
                 .starts_with("~ t.z\n    + a[0].c: 3 (name = \"n\")\n"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace shared_changes_tests
