// SPDX-License-Identifier: BSL-1.0
// What a service learns from the errors of reading settings, filling and rendering.
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace input_problems_tests {

using namespace tfpp;
using Lines = std::vector<std::string>;

/// Returns `RULE PATH: DETAIL` for each diagnostic of the error that `call` throws.
Lines problems_of(const auto& call) {
  Lines out;
  try {
    static_cast<void>(call());
  } catch (const Error& error) {
    for (const Diagnostic& each : error.diagnostics())
      out.push_back(each.rule + ' ' + each.path + ": " + each.detail);
  }
  return out;
}

Document model_with(const std::string& more = {}) {
  return load(R"(
variable "name" {
  type = string
  validation {
    condition     = length(var.name) > 2
    error_message = "A name has three letters."
  }
  validation {
    condition     = lower(var.name) == var.name
    error_message = "A name is in lower case."
  }
}
variable "disks" {
  type    = list(object({ size = number }))
  default = []
}
)" + more,
              {.name = "t.tf"})
      .value();
}

struct Disk {
  int size;
};
struct Request {
  std::string name;
  std::vector<Disk> disks;
};

BOOST_AUTO_TEST_SUITE(input_problems)

BOOST_AUTO_TEST_CASE(every_wrong_value_and_failed_validation_is_listed) {
  const Object values{{"name", "A"}, {"disks", List{Object{{"size", "big"}}}}, {"nmae", 1}};
  const auto expect_all = [](const Lines& found) {
    BOOST_TEST_REQUIRE(found.size() == 4U);
    BOOST_TEST(found[0].starts_with("invalid-variable-value disks[0].size: "), found[0]);
    BOOST_TEST(found[1].starts_with("undeclared-variable-value nmae: "), found[1]);
    BOOST_TEST(found[2] == "failed-validation name: A name has three letters.");
    BOOST_TEST(found[3] == "failed-validation name: A name is in lower case.");
  };
  expect_all(problems_of([&] { return render_template(model_with(), values); }));
  Document model = model_with();
  expect_all(problems_of([&] { fill_variables(model, values); }));
}

BOOST_AUTO_TEST_CASE(a_missing_value_and_a_reference_in_a_string_have_their_paths) {
  BOOST_TEST(problems_of([] { return render_template(model_with(), Object()); }) ==
             Lines{"invalid-variable-value name: a value is required"});
  const Lines found =
      problems_of([] { return render_template(model_with(), {{"name", "${var.other}"}}); });
  BOOST_TEST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].starts_with("invalid-variable-value name: "), found[0]);
}

BOOST_AUTO_TEST_CASE(the_rule_tells_a_wrong_template_from_a_wrong_value) {
  const auto first = [](const char* more) {
    return problems_of([&] { return render_template(model_with(more), {{"name", "abc"}}); }).at(0);
  };
  BOOST_TEST(first(R"(output "o" { value = var.disks[3] })").starts_with("invalid-template "));
  BOOST_TEST(first(R"(variable "n" {
  default = 0
  validation {
    condition     = var.n > 0
    error_message = "Too small."
  }
})") == "invalid-template n: Too small.");
  BOOST_TEST(first(R"(output "o" {
  value = 1
  precondition {
    condition     = length(var.disks) > 0
    error_message = "Add a disk."
  }
})") == "failed-condition : Add a disk.");
}

BOOST_AUTO_TEST_CASE(a_validation_blames_the_caller_only_if_it_rejects_a_given_value) {
  const auto with_condition = [](const std::string& condition, const char* name) {
    const Document model =
        model_with("variable n {\ndefault = 3\nvalidation {\ncondition = " + condition +
                   "\nerror_message = \"No.\"\n}\n}");
    return problems_of([&] { return render_template(model, {{"name", name}}); });
  };
  BOOST_TEST(with_condition("var.n >= length(var.name)", "abcd") ==
             Lines{"failed-validation n: No."});
  BOOST_TEST(with_condition("var.n.size > 0", "abc").at(0).starts_with("invalid-template n: "));
  BOOST_TEST(with_condition("var.n.size > 0", "a") ==
             Lines{"failed-validation name: A name has three letters."});
}

BOOST_AUTO_TEST_CASE(a_null_that_breaks_a_validation_is_a_wrong_value) {
  BOOST_TEST(problems_of([] { return render_template(model_with(), {{"name", nullptr}}); }).at(0) ==
             "failed-validation name: The value must not be null.");
}

BOOST_AUTO_TEST_CASE(build_from_puts_its_place_before_each_path) {
  const LoadedValue request = load_value_text(R"({"site": {"name": "a"}})", "request.json");
  const auto in_site = [&](const auto& build) {
    return problems_of([&] { build_from(request.at("site"), build); });
  };
  BOOST_TEST(in_site([] { Document().add(render_template(model_with(), {{"name", "a"}})); }) ==
             Lines{"failed-validation site.name: A name has three letters."});
  BOOST_TEST(
      in_site([] { Document().add(Variable("a b")); }).at(0).starts_with("invalid-setting site: "));
}

BOOST_AUTO_TEST_CASE(a_path_has_no_control_character_of_the_request) {
  const LoadedValue request = load_value_text(R"({"size": 1, "x\u001b\n": 1})");
  for (const Lines& found : {problems_of([&] { return request.as<Disk>(); }), problems_of([&] {
                               return render_template(model_with(), request.as<Object>());
                             })}) {
    BOOST_TEST(!found.empty());
    for (const std::string& line : found)
      BOOST_TEST(line.find_first_of("\x1b\n") == line.npos, line);
  }
}

BOOST_AUTO_TEST_CASE(no_diagnostic_shows_a_secret) {
  const Document model = model_with(R"(variable "password" {
  validation {
    condition     = length(var.password) > 20
    error_message = "${var.password} is too short."
  }
})");
  BOOST_TEST(problems_of([&] {
               return render_template(model, {{"name", "abc"}, {"password", "Xk7-qP2-zz9"}});
             }) == Lines{"failed-validation password: The value is not valid."});
}

BOOST_AUTO_TEST_CASE(settings_from_a_string_have_their_paths_and_lines) {
  const LoadedValue request =
      load_value_text("{\"disks\": [{\"size\": \"a\"},\n{\"size\": \"b\"}]}", "request.json");
  BOOST_TEST(problems_of([&] { return request.as<Request>(); }) ==
                 (Lines{"invalid-setting name: the required attribute \"name\" is missing; add it",
                        "invalid-setting disks[0].size: expected a number, but found a string",
                        "invalid-setting disks[1].size: expected a number, but found a string"}),
             boost::test_tools::per_element());
  BOOST_TEST(request.at("disks", 1).lines.at(0).start.line == 2U);
  BOOST_TEST(load_value_text("size = 3", "a.tfvars").as<Disk>().size == 3);
  BOOST_TEST(problems_of([] { return load_value_text("{").as<Disk>(); }).size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_finding_in_a_rendered_document_has_no_line_of_the_template) {
  const Diagnostics found = check(
      render_template(model_with(R"(output "o" { value = local.missing })"), {{"name", "abc"}}));
  BOOST_TEST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].range.file == "");
  BOOST_TEST(tfpp_test::says(found.text(), {"output.o", "rendered from t.tf."}));
  BOOST_TEST(!found.text().contains("t.tf:"), found.text());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace input_problems_tests
