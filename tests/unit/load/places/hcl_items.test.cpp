// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace hcl_items_tests {

using namespace tfpp;
using tfpp_test::checked;

BOOST_AUTO_TEST_SUITE(hcl_items)

BOOST_AUTO_TEST_CASE(check_points_into_expressions_and_heredocs) {
  BOOST_TEST(
      checked({{"a.tf",
                "locals {\n a = [1, max(\n  var.x)]\n b = <<-E\n   one\n   ${ var.y }\n E\n}"}}) ==
      "a.tf:3:3 undeclared-variable: Reference to undeclared input variable\n"
      "a.tf:6:7 undeclared-variable: Reference to undeclared input variable\n");
}

BOOST_AUTO_TEST_CASE(a_comment_above_a_block_silences_a_rule) {
  BOOST_TEST(checked({{"a.tf", "# tfpp:ignore undeclared-variable\nlocals { a = var.x }"}}) == "");
}

BOOST_AUTO_TEST_CASE(schemas_reject_a_block_for_an_argument_and_the_reverse) {
  const Schemas schemas = *load_schemas(TFPP_TESTS "/unit/features/schemas/stub.json");
  const auto with = [&](const std::string& item) {
    return checked({{"a.tf", "resource stub_thing a {\n" + item + "\n}"}}, {.schemas = &schemas});
  };
  BOOST_TEST(with("disk { size = 1 }") == "");
  BOOST_TEST(with("disk = { size = 1 }") ==
             "a.tf:2:1 unsupported-argument: Unsupported argument\n");
  BOOST_TEST(with("nest {}") == "a.tf:2:1 unsupported-block: Unsupported block type\n");
  BOOST_TEST(with("disk x {}") == "a.tf:2:6 label-count: Extraneous label for disk\n");
}

BOOST_AUTO_TEST_CASE(an_edited_argument_is_reported_with_its_cpp_line) {
  Loaded loaded = load("output \"o\" {\n  value = 1\n}\n", {.name = "a.tf"});
  const std::size_t line = __LINE__ + 1;
  loaded->edit<Output>("output.o", [](Output& it) { it.value(var("x")); });
  const Diagnostics found = check(*loaded);
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].snippet == "  value = var.x");
  BOOST_TEST(found[0].built_at.value().start.line == line);
}

BOOST_AUTO_TEST_CASE(locates_many_errors_in_one_heredoc) {
  constexpr int lines = 20;
  std::string text = "locals {\n a = <<-E\n";
  for (int i = 0; i < lines; ++i) text += "  x ${var.v}\n";
  const Diagnostics found = check(load(text + " E\n}", {.name = "a.tf"}));
  BOOST_REQUIRE(found.size() == static_cast<std::size_t>(lines));
  BOOST_TEST(found[found.size() - 1].range.start.line == found.size() + 2);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hcl_items_tests
