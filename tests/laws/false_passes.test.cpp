// SPDX-License-Identifier: BSL-1.0
// Law G3: no predicate passes on a subject that is missing, empty by mistake, partly loaded or cut
// short by a limit, and neither does the assertion of its negation.
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace false_passes_tests {

using namespace tfpp;
using namespace tfpp::testing;

/// Calls its argument with the subject, which lasts only for that call.
using Source = std::function<Verdict(const std::function<Verdict(const Subject&)>&)>;
template <class F>
using Table = std::vector<std::pair<std::string, F>>;

constexpr const char* sound = R"(resource "terraform_data" "a" { input = "x" })";
constexpr const char* broken = "resource \"terraform_data\" \"a\" {\n  input = \"x\"\n  b = }\n";

struct Folders {
  Folders() {
    folder.write({{"broken/main.tf", broken},
                  {"empty/README.md", ""},
                  {"values/terraform.tfvars", "a = 1"},
                  {"tofu/main.tf", sound},
                  {"tofu/more.tofu", R"(resource "terraform_data" "b" {})"},
                  {"remote/main.tf", R"(module "m" { source = "acme/net/aws" })"},
                  {"caller/main.tf", R"(module "m" { source = "../broken" })"}});
  }

  [[nodiscard]] std::filesystem::path at(const std::string& name) const {
    return folder.path() / name;
  }

  [[nodiscard]] Table<Source> subjects() const {
    Table<Source> all;
    for (const std::string name : {"missing", "broken", "empty", "values", "tofu"}) {
      const std::filesystem::path path = at(name);
      all.emplace_back(name, [=](const auto& test) { return test(path); });
      all.emplace_back(name + ", loaded",
                       [=](const auto& test) { return test(load_directory(path)); });
      all.emplace_back(name + ", partial",
                       [=](const auto& test) { return test(load_directory(path).partial()); });
    }
    for (const std::string name : {"missing.tf", "broken/main.tf"}) {
      const std::filesystem::path path = at(name);
      all.emplace_back(name, [=](const auto& test) { return test(path); });
      all.emplace_back(name + ", loaded", [=](const auto& test) { return test(load_file(path)); });
      all.emplace_back(name + ", partial",
                       [=](const auto& test) { return test(load_file(path).partial()); });
    }
    all.emplace_back("an empty project", [](const auto& test) { return test(Project()); });
    all.emplace_back("a project over a broken file", [path = at("broken")](const auto& test) {
      return test(Project().laid_over(path).add(Root(".").add(Output("o").value(1))));
    });
    return all;
  }

  tfpp_test::ScratchDirectory folder{};
};

/// A predicate may also throw.
Verdict result_of(const std::function<Verdict()>& predicate) {
  try {
    return predicate();
  } catch (const Error& error) {
    return Verdict::cannot_tell(error.what());
  }
}

Table<std::function<Verdict(const Subject&)>> searches() {
  return {{"has", [](const Subject& s) { return has(s, resources(), with("input", "y")); }},
          {"none", [](const Subject& s) { return none(s, resources(), with("input", "y")); }},
          {"count_is", [](const Subject& s) { return count_is(s, resources("aws_vpc"), 0); }},
          {"has_diagnostic", [](const Subject& s) { return has_diagnostic(s, "cycle"); }}};
}

BOOST_FIXTURE_TEST_SUITE(false_passes, Folders)

BOOST_AUTO_TEST_CASE(no_predicate_decides_about_a_subject_that_was_not_read_in_full) {
  const Document whole = load(sound, {.name = "main.tf"}).value();
  const std::filesystem::path golden = at("tofu/main.tf");
  auto predicates = searches();
  predicates.insert(
      predicates.end(),
      {{"all", [](const Subject& s) { return all(s, resources(), with("input")); }},
       {"has_output", [](const Subject& s) { return has_output(s, "other"); }},
       {"references", [](const Subject& s) { return references(s, "*", "var.a"); }},
       {"round_trips", [](const Subject& s) { return round_trips(s); }},
       {"matches_golden", [&](const Subject& s) { return matches_golden(s, golden); }},
       {"keeps_addresses from", [&](const Subject& s) { return keeps_addresses(s, whole); }},
       {"keeps_addresses to", [&](const Subject& s) { return keeps_addresses(whole, s); }}});
  for (const auto& subject : subjects()) {
    for (const auto& predicate : predicates) {
      const Verdict verdict = result_of([&] { return subject.second(predicate.second); });
      BOOST_TEST(verdict.undecided(), predicate.first << ", " << subject.first << ": " << verdict);
    }
    const Verdict clean =
        result_of([&] { return subject.second([](const Subject& s) { return checks_clean(s); }); });
    BOOST_TEST(!clean.passed(), subject.first << ": " << clean);
  }
}

BOOST_AUTO_TEST_CASE(no_search_decides_about_a_module_that_was_not_read) {
  for (const char* name : {"remote", "caller"}) {
    for (const auto& [predicate, test] : searches()) {
      const Verdict verdict = test(at(name));
      BOOST_TEST(verdict.undecided(), predicate << ", " << name << ": " << verdict);
    }
  }
  BOOST_TEST(checks_clean(at("remote")).undecided());
  BOOST_TEST(checks_clean(at("remote/main.tf")));
}

BOOST_AUTO_TEST_CASE(no_predicate_decides_about_a_plan_that_lacks_a_part) {
  Table<Plan> plans{{"default", Plan()},
                    {"missing JSON", load_plan(at("missing.json"))},
                    {"no roots", plan_offline(Project())}};
  for (const char* name : {"missing", "broken", "empty", "values", "tofu", "remote", "caller"}) {
    plans.emplace_back(name, plan_offline(load_directory(at(name))));
    plans.emplace_back(
        name + std::string(", partial"),
        plan_offline(load_directory(at(name)).partial(), {.directory = at(name).string()}));
  }
  for (const auto& [name, plan] : plans) {
    for (const Verdict& verdict :
         {none(plan, creates("*aws_vpc.*")), count_is(plan, creates("*aws_vpc.*"), 0),
          all(plan, creates()), creates(plan, "*aws_vpc.*"), none(plan, destroys()), is_no_op(plan),
          none(plan, data_sources("*aws_vpc.*")),
          each_has(plan, creates("*aws_vpc.*"), creates("*aws_flow_log.*"), {"vpc_id"})})
      BOOST_TEST(verdict.undecided(), name << ": " << verdict);
  }
}

BOOST_AUTO_TEST_CASE(an_offline_plan_cannot_tell_what_happens_to_deployed_objects) {
  for (const Document& doc : {load(sound, {.name = "main.tf"}).value(),
                              Document().add(Resource("terraform_data", "a").count(0))}) {
    const Plan plan = plan_offline(doc);
    for (const ChangeSelector& selector : {destroys(), replaces(), updates()}) {
      BOOST_TEST(none(plan, selector).undecided());
      BOOST_TEST(tfpp_test::says(has(plan, selector).message(), {"keeps_addresses"}));
    }
    BOOST_TEST(!is_no_op(plan).passed());
  }
}

BOOST_AUTO_TEST_CASE(a_project_sees_the_directory_that_an_option_names) {
  folder.write({{"out/prod/terraform.tfvars", "port = 22"}});
  const Project project = Project().add(Root("prod").add(
      Variable("port").default_(443), Resource("terraform_data", "a").set("input", var("port"))));
  BOOST_TEST(creates(plan_offline(project, {.directory = at("out").string()}), "terraform_data",
                     with("input", 22)));
}

BOOST_AUTO_TEST_CASE(a_check_that_reaches_its_limit_says_so) {
  for (const bool is_silenced : {false, true}) {
    Document doc;
    List<> references;
    for (int i = 0; i < (is_silenced ? 10'001 : 1'001); ++i)
      references.add(var("x" + std::to_string(i)));
    doc.add(Output("a")
                .value(references)
                .comment(is_silenced ? "tfpp:ignore undeclared-variable" : "None is declared."),
            Output("z").value(local("missing")));
    const Diagnostics found = check(doc);
    BOOST_TEST(has_diagnostic(found, "too-many-problems"));
    BOOST_TEST(has_diagnostic(found, "undeclared-local").undecided());
  }
}

BOOST_AUTO_TEST_CASE(a_missing_file_or_an_empty_list_of_files_decides_nothing) {
  BOOST_TEST(checks_clean(at("missing.tf")).undecided());
  BOOST_TEST(checks_clean(std::map<std::string, Document>()).undecided());
  BOOST_TEST(matches_golden(Document(), at("missing.tf.json")).undecided());
  BOOST_TEST(none(Document(), resources("aws_vpc")));
}

BOOST_AUTO_TEST_CASE(a_guard_cannot_tell_if_the_value_only_has_more) {
  const Document built =
      Document().add(Resource("t_r", "a")
                         .set("tags", {{"Env", "prod"}, {"Team", "shop"}})
                         .block("root", {{"encrypted", false}, {"size", 8}})
                         .block("disk", {{"encrypted", false}, {"size", 8}})
                         .block("rule", {{"cidrs", List{"10.0.0.0/8", "0.0.0.0/0"}}}));
  const Matcher open = List{"0.0.0.0/0"};
  for (const Document& doc : {built, load(to_json(built)).value()}) {
    for (const Expectation& part :
         {with("tags", {{"Env", "prod"}}), with("root", {{"encrypted", false}}),
          with("disk[0]", {{"encrypted", false}}), with("rule.cidrs", open),
          with("rule", superset({{"cidrs", open}})),
          with("rule", contains(superset({{"cidrs", open}})))})
      BOOST_TEST(none(doc, resources(), part).undecided(), none(doc, resources(), part));
    for (const Expectation& other :
         {with("tags", {{"Env", "dev"}}), with("tags", exactly({{"Env", "prod"}})),
          with("tags", Object()), with("rule.cidrs", List{"10.1.0.0/16"}),
          with("rule.cidrs", List{}), with("rule.cidrs", elements("0.0.0.0/0")),
          with("rule.cidrs", exactly(open))})
      BOOST_TEST(none(doc, resources(), other));
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace false_passes_tests
