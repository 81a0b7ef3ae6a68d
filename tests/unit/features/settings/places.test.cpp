// SPDX-License-Identifier: BSL-1.0
#include "support/linked_libraries.hpp"
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/load.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <vector>

namespace setting_places_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::rejects;

LoadedValue layers(const tfpp_test::Files& files) {
  const tfpp_test::ScratchDirectory folder;
  folder.write(files);
  std::vector<std::filesystem::path> paths;
  for (const auto& file : files) paths.push_back(folder.path() / file.first);
  return load_layers(paths);
}

std::string lines_of(const SettingPlace& place) {
  std::string out = place.path;
  for (const SourceRange& line : place.lines)
    out += " " + line.file.substr(line.file.size() - 6) + ":" + std::to_string(line.start.line);
  return out;
}

std::size_t count_of(const std::string& text, const std::string& part) {
  std::size_t count = 0;
  for (std::size_t at = 0; (at = text.find(part, at)) != std::string::npos; ++at) ++count;
  return count;
}

SettingPlace line(std::size_t number) {
  return {"services.s" + std::to_string(number), {{"s.yaml", {0, number, 0}, {0, number, 0}}}};
}

Resource misspelled(std::size_t number) {
  return Resource("terraform_data", "r" + std::to_string(number)).set("inptu", number);
}

BOOST_AUTO_TEST_SUITE(setting_places)

BOOST_AUTO_TEST_CASE(an_entry_has_the_lines_of_the_layers_that_count,
                     *tfpp_test::needs_linked_libraries()) {
  const LoadedValue files = layers({{"1.yaml",
                                     "all:\n  api:\n    port: 1\n    max-size: 2\n    zones:\n     "
                                     " - a\n      - b\n  3d.x: {}\n"},
                                    {"2.json", "{\"all\": {\n\"api\": {\n\"port\": 3}}}"}});
  BOOST_TEST(lines_of(files.at("all", "api")) == "all.api 2.json:2 1.yaml:2");
  BOOST_TEST(lines_of(files.at("all", "api", "port")) == "all.api.port 2.json:3");
  BOOST_TEST(lines_of(files.at("all.api.max_size")) == "all.api.max_size 1.yaml:4");
  BOOST_TEST(lines_of(files.at("all.api", "zones", 1)) == "all.api.zones[1] 1.yaml:7");
  BOOST_TEST(lines_of(files.at("all", std::string("3d.x"))) == "all[\"3d.x\"] 1.yaml:8");
  BOOST_TEST(lines_of(files.at("all.api.unset.port")) == "all.api.unset.port 2.json:2 1.yaml:2");
}

BOOST_AUTO_TEST_CASE(a_cell_of_a_table_has_the_line_of_its_row) {
  BOOST_TEST(lines_of(layers({{"11.csv", "Name,Max Size\na,1\n\nb,2\n"}}).at(1, "max_size")) ==
             "[1].max_size 11.csv:4");
}

BOOST_AUTO_TEST_CASE(a_file_with_invalid_syntax_has_no_places) {
  BOOST_TEST(rejects([] { return layers({{"1.json", "{"}}).at("a"); }, {"1.json:1"}));
}

BOOST_AUTO_TEST_CASE(a_rule_of_the_program_prints_like_one_of_tfpp) {
  BOOST_TEST(line(3).error("the port is taken", "port").text() ==
             "s.yaml:3: error: the port is taken [port]\n  in services.s3\n");
}

BOOST_AUTO_TEST_CASE(an_error_in_building_starts_with_the_innermost_entry) {
  const auto nested = [] {
    build_from(line(1),
               [] { build_from(line(2), [] { static_cast<void>(Resource("t", "3d.x")); }); });
    return 0;
  };
  BOOST_TEST(rejects(nested, {"s.yaml:2: services.s2: resource", "identifier(text)"}));
  const auto other = [] {
    build_from(line(4), [] { throw std::out_of_range("no such queue"); });
    return 0;
  };
  BOOST_TEST(rejects(other, {"s.yaml:4: services.s4: no such queue"}));
  BOOST_TEST(check(Document().add(misspelled(1)))[0].built_from.empty());
}

BOOST_AUTO_TEST_CASE(two_entries_with_one_label_are_both_named) {
  for (const bool has_scope : {false, true}) {
    const auto both = [&] {
      Document doc;
      for (const std::size_t number : {5U, 9U}) {
        build_from(line(number), [&] {
          if (has_scope) Scope(doc, "s").add(Resource("t", "a"));
          if (!has_scope) doc.add(Document().add(Resource("t", "a")));
        });
      }
      return doc;
    };
    BOOST_TEST(rejects(both, {"declared twice", "from s.yaml:5", "s.yaml:9"}));
  }
}

BOOST_AUTO_TEST_CASE(the_written_files_do_not_change) {
  const auto fill = [](Root& root) {
    Scope(root, "s").add(Variable("v").default_(1), Locals().set("l", var("v")));
    root.add(Terraform().required_version(">= 1"), Resource("terraform_data", "a").set("input", 1),
             Output("o").value(1));
    root.document().rename("terraform_data.a", "terraform_data.b", {.moved = true});
  };
  Root plain("r");
  fill(plain);
  Root noted("r");
  build_from(line(1), [&] { fill(noted); });
  const tfpp_test::ScratchDirectory folder;
  Project().add(plain).save(folder.path());
  BOOST_TEST(Project().add(noted).is_current(folder.path()));
}

BOOST_AUTO_TEST_CASE(one_slip_in_many_blocks_is_printed_once_and_listed_for_each) {
  Root root("prod");
  for (std::size_t number = 1; number <= 30; ++number)
    build_from(line(number), [&] { root.add(misspelled(number)); });
  for (const Diagnostics& found : {check(root.document()), check(Project().add(Root(root)))}) {
    const std::string text = found.text();
    BOOST_TEST(text.starts_with("s.yaml:1: error: "), text);
    BOOST_TEST(count_of(text, "places.test.cpp") == 1U, text);
    BOOST_TEST(count_of(text, "and 29 more: s.yaml:2 (terraform_data.r2), ") == 1U, text);
    BOOST_TEST(count_of(text, "\n") <= 10U, text);
    BOOST_TEST(found.size() == 30U);
    BOOST_TEST(count_of(found.json(), "\"built_from\"") == 30U);
  }
}

BOOST_AUTO_TEST_CASE(a_finding_without_settings_starts_with_the_cpp_line) {
  const std::string text = check(Project().add(Root("prod").add(misspelled(1)))).text();
  BOOST_TEST(text.find("places.test.cpp") < text.find(": error: "), text);
  BOOST_TEST(count_of(text, "prod/main.tf.json:") == 1U, text);
}

BOOST_AUTO_TEST_CASE(a_failed_test_names_the_entries_and_each_reason_once) {
  Document doc;
  for (std::size_t number = 1; number <= 30; ++number) {
    build_from(line(number), [&] {
      doc.add(Resource("terraform_data", "r" + std::to_string(number)).set("input", number == 30));
    });
  }
  for (const Verdict& verdict :
       {all(doc, resources(), with("input", 1)),
        all(plan_offline(doc), creates("terraform_data"), with("input", true))}) {
    BOOST_TEST(count_of(verdict.message(), ", from s.yaml:1)") == 1U, verdict.message());
    BOOST_TEST(count_of(verdict.message(), "found false") == 1U, verdict.message());
    BOOST_TEST(count_of(verdict.message(), " and 26 more") == 1U, verdict.message());
  }
}

BOOST_AUTO_TEST_CASE(a_merge_and_a_plan_of_a_module_name_the_entry) {
  LocalModule module("modules/m");
  module.add(Resource("terraform_data", "a"));
  Root root("prod");
  build_from(line(7), [&] { root.add(root.call("c", module)); });
  Document twice = root.document();
  BOOST_TEST(count_of(merge(twice, root.document()).at(0).message(), "from s.yaml:7") == 2U);
  const Verdict verdict =
      none(plan_offline(Project().add(module, root)), creates("terraform_data"));
  BOOST_TEST(count_of(verdict.message(), "from s.yaml:7") == 1U, verdict.message());
}

BOOST_AUTO_TEST_CASE(a_condition_on_a_variable_recommends_a_plan) {
  const auto message = [](const Value& space) {
    return all(Document().add(Resource("t", "a").set("space", space).set("on", false)),
               resources().where(with("space", all_of(anything(), "x"))), with("on", true))
        .message();
  };
  BOOST_TEST(count_of(message(var("ns")), "space is var.ns; test an offline plan") == 1U,
             message(var("ns")));
  BOOST_TEST(count_of(message(cond(var("on"), "quince", var("ns"))), "space is an expression;") ==
             1U);
}

BOOST_AUTO_TEST_CASE(a_root_and_a_module_take_a_comment) {
  BOOST_TEST(Root("a").comment("One.").document().comments() == std::vector<std::string>{"One."});
  BOOST_TEST(LocalModule("a").comment("Two.").document().comments().size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace setting_places_tests
