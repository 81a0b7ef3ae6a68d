// SPDX-License-Identifier: BSL-1.0
// Law B7, for templates: the keys of the values have the same effect in every form of a template.
#include "sample_schemas.hpp"
#include "support/written.hpp"
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace template_forms_tests {

using namespace tfpp;
using tfpp_test::rejects;

std::vector<Document> forms() {
  const Document built =
      Document().add(Variable("disk").type(type("object({size = number})")).default_({{"size", 8}}),
                     Variable("copies").default_(1),
                     Resource("aws_instance", "web")
                         .count(var("copies"))
                         .block("root_block_device", {{"volume_size", var("disk").attr("size")}}));
  std::vector<Document> all{built, conform(built, tfpp_test::sample_schemas())};
  for (const Schemas* schemas :
       {static_cast<const Schemas*>(nullptr), &tfpp_test::sample_schemas()}) {
    all.push_back(load(to_json(built), {.schemas = schemas}).value());
    all.push_back(load(to_hcl(built), {.name = "main.tf", .schemas = schemas}).value());
  }
  return all;
}

BOOST_AUTO_TEST_SUITE(template_forms)

BOOST_AUTO_TEST_CASE(an_unknown_key_throws_or_is_ignored_in_every_form) {
  const Object values{{"disk", {{"size", 20}, {"kind", "ssd"}}}, {"copies", 2}, {"owner", "a"}};
  for (Document form : forms()) {
    const std::string expected =
        to_json(render_template(form, {{"disk", {{"size", 20}}}, {"copies", 2}}));
    BOOST_TEST(rejects([&] { return render_template(form, values); }, {".kind", "var.owner"}));
    BOOST_TEST(rejects([&] { fill_variables(form, values); }, {".kind", "var.owner"}));
    BOOST_TEST(to_json(render_template(form, values, {.ignore_unknown_keys = true})) == expected);
    fill_variables(form, values, {.ignore_unknown_keys = true});
    BOOST_TEST(to_json(form) == expected);
  }
}

BOOST_AUTO_TEST_CASE(a_cell_takes_the_type_of_the_default_in_every_form) {
  const auto rows = load_value_text("copies\n2\n", "a.csv").as<std::vector<Object>>();
  for (const Document& form : forms())
    BOOST_TEST(render_template(form, rows.at(0)).at("aws_instance.web").at("count").as_int() == 2);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace template_forms_tests
