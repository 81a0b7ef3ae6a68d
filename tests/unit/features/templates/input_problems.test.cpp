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

/// Returns `RULE PATH` for each problem of a template that has no validations.
std::string blame_for(const std::string& body, const Object& values) {
  const Document model = load(R"(
    variable n { default = 1 }
    variable queues {
      type    = number
      default = 1
    }
    variable text {
      type    = string
      default = "small"
    }
    variable zones {
      type    = list(string)
      default = []
    }
    variable disks {
      type    = map(object({ size = number, kind = optional(string) }))
      default = {}
    }
    locals {
      sizes = { small = { cpu = 1 }, large = { cpu = 2 } }
      size  = local.sizes[var.text]
      zones = [for zone in var.zones : upper(zone)]
    }
    resource t_a r {
)" + body + "\n}",
                              {.name = "t.tf"})
                             .value();
  const auto blame_in = [&](const Document& form) {
    std::string out;
    for (const std::string& line : problems_of([&] { return render_template(form, values); }))
      out += line.substr(0, line.find(':') + 1);
    return out;
  };
  BOOST_TEST(blame_in(load(to_json(model)).value()) == blame_in(model), body);
  return blame_in(model);
}

BOOST_AUTO_TEST_CASE(a_value_is_blamed_if_another_of_its_type_could_succeed) {
  const auto blames = [](const char* body, const char* name, const Value& value) {
    BOOST_TEST_INFO_SCOPE(body);
    BOOST_TEST(blame_for(body, {{name, value}}) ==
               "invalid-variable-value " + std::string(name) + ':');
  };
  for (const Value& count : {Value(-1), Value(1.5), Value(nullptr)})
    blames("count = var.queues", "queues", count);
  blames("v = var.queues + 1", "queues", nullptr);
  blames("v = var.n.size", "n", 1);
  blames("v = 1", "text", "huge");
  blames("v = lookup({ a = 1 }, var.text)", "text", "large");
  blames(R"(v = index(["a"], var.text))", "text", "large");
  blames(R"(v = format("%d", var.text))", "text", "large");
  blames(R"(v = formatdate("YYYY", var.text))", "text", "large");
  blames(R"(v = "a${cidrsubnet(var.text, 8, 1)}")", "text", "large");
  blames(R"(v = cidrsubnet("10.0.0.0/16", 1, var.queues))", "queues", 9);
  blames(R"(v = cidrhost("10.0.0.0/30", var.queues))", "queues", 9);
  blames("v = var.zones[0]", "zones", List{});
  blames("v = local.zones[0]", "zones", List{});
  blames("v = element(var.zones, 0)", "zones", List{});
  blames("v = slice(var.zones, 0, 3)", "zones", List{"a"});
  blames("v = { for zone in var.zones : zone => 1 }", "zones", List{"a", "a"});
  blames("v = [for zone in var.zones : local.sizes[zone]]", "zones", List{"a"});
  blames("for_each = var.disks", "disks", nullptr);
  blames("dynamic d {\nfor_each = var.zones\ncontent { v = tonumber(d.value) }\n}", "zones",
         List{"a"});
  blames("b {\ndynamic d {\nfor_each = var.zones\ncontent {}\n}\n}", "zones", nullptr);
  BOOST_TEST(blame_for("v = var.queues > 1 ? var.zones[0] : null", {{"queues", 2}}) ==
             "invalid-variable-value zones:");
}

BOOST_AUTO_TEST_CASE(the_template_is_blamed_if_an_expression_fails_for_every_value) {
  const Object values{{"queues", 1},
                      {"text", "large"},
                      {"zones", List{"a"}},
                      {"disks", Object{{"a", Object{{"size", 1}}}}}};
  for (const char* body : {"v = var.text.size",
                           "v = upper(var.zones)",
                           "v = var.zones.first",
                           "count = var.zones",
                           "count = -1",
                           "for_each = var.zones",
                           "v = var.disks.a.sise",
                           "v = local.size.cpuu",
                           "v = local.sizes[var.text].cpuu",
                           R"(v = "${var.text}${local.sizes.huge}")",
                           "v = var.queues > 0 ? local.sizes.huge : null",
                           "v = [for disk in var.disks : disk.sise]",
                           R"(v = cidrsubnet("10.0/16", 8, var.queues))",
                           "v = upper(var.text, 1)",
                           R"(v = format("%s %s", var.text))",
                           R"(v = format("%s-%d", var.text, "x"))",
                           R"(v = formatdate("QQQ", var.text))",
                           "for_each = var.disks\nv = each.value.sise",
                           "dynamic d {\nfor_each = var.text\ncontent {}\n}",
                           "dynamic d {\nfor_each = var.disks\ncontent { v = d.value.sise }\n}"})
    BOOST_TEST(blame_for(body, values) == "invalid-template :",
               body << ' ' << blame_for(body, values));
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

BOOST_AUTO_TEST_CASE(an_error_in_a_validation_blames_the_value_if_another_could_pass) {
  const auto with_condition = [](const std::string& condition) {
    const Document model =
        model_with("variable zones {\ntype = list(string)\nvalidation {\ncondition = " + condition +
                   "\nerror_message = \"No.\"\n}\n}");
    const Object values{{"name", "abc"}, {"zones", List{"a"}}};
    return problems_of([&] { return render_template(model, values); }).at(0);
  };
  for (const char* condition :
       {R"(var.zones[1] != "")", "alltrue([for z in var.zones : tonumber(z) > 0])"})
    BOOST_TEST(with_condition(condition) == "failed-validation zones: The value is not valid.");
  for (const char* condition :
       {R"(var.zones.first != "")", "alltrue([for z in var.zones : z.size > 0])"})
    BOOST_TEST(with_condition(condition).starts_with("invalid-template zones: "), condition);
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
