// SPDX-License-Identifier: BSL-1.0
// What `check` and the predicates say about a rendered document.
#include <tfpp/check.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace render_messages_tests {

using namespace tfpp;

Document model() {
  return load(
             "variable \"name\" {}\n\nresource \"a_b\" \"c\" {\nname = var.name\nid = local.x\n}\n",
             {.name = "q.tf"})
      .value();
}

BOOST_AUTO_TEST_SUITE(render_messages)

BOOST_AUTO_TEST_CASE(check_names_the_template_only_as_the_origin) {
  const std::string rendered = check(render_template(model(), {{"name", "a"}})).text();
  BOOST_TEST(rendered.find("was rendered from") != std::string::npos, rendered);
  Document mixed =
      load("output \"o\" { value = local.y }\nlocals { x = 1 }", {.name = "own.tf"}).value();
  mixed.add(render_template(model(), {{"name", "a"}}));
  const std::string own = check(mixed).text();
  BOOST_TEST((own.contains("output.o") && !own.contains("rendered")), own);
}

BOOST_AUTO_TEST_CASE(a_failed_test_names_the_template) {
  Document doc;
  Scope(doc, "copy").add(render_template(model(), {{"name", "a"}}));
  const std::string message =
      testing::has_resource(doc, "a_b", testing::with("name", "b")).message();
  BOOST_TEST(message.starts_with("a_b.copy_c (q.tf) does not match"), message);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace render_messages_tests
