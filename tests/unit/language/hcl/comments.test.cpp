// SPDX-License-Identifier: BSL-1.0
#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace hcl_comments_tests {

using namespace tfpp;

Document native(const std::string& text) { return *load(text, {.name = "main.tf"}); }

BOOST_AUTO_TEST_SUITE(hcl_comments)

BOOST_AUTO_TEST_CASE(every_comment_stays_with_what_it_describes) {
  const std::string text = R"(# Header

#### Banner

# About the block.
resource "a" "b" { # Opening.
  # About c.
  c = 1 # After c.
  d = [
    1, # After 1.
    # Above the object.
    {
      e = f(
        # Inside a call.
        2
      )
    },
    # Last.
  ]

  # Detached.

  # About g.
  g {}
} # Closing.

# Between.

locals {}
)";
  BOOST_TEST(to_hcl(native(text)) == text);
  BOOST_TEST((*load(to_json(native(text))) == native(text)));
}

BOOST_AUTO_TEST_CASE(removes_the_markers_of_all_styles) {
  BOOST_TEST(native("/**\n * One\n *\n * Two\n */\n// Three\r\n#Four\n").comments() ==
             std::vector<std::string>{"One\n\nTwo\nThree\nFour"});
}

BOOST_AUTO_TEST_CASE(a_license_belongs_to_the_file) {
  BOOST_TEST(to_hcl(native("# Copyright X\nvariable \"a\" {}\n").erase("var.a")) ==
             "# Copyright X\n");
  BOOST_TEST(to_hcl(native("# About a\nvariable \"a\" {}\n").erase("var.a")) == "");
}

BOOST_AUTO_TEST_CASE(a_comment_that_is_data_survives_native_syntax) {
  Document doc;
  doc.comment_value({{"stack", List{1, "${x}"}}}).add(Variable("a").comment_value(-1.5));
  BOOST_TEST(to_hcl(doc) ==
             "#tfpp:value { stack = [1, \"$${x}\"] }\n\n#tfpp:value -1.5\nvariable \"a\" {}\n");
  BOOST_TEST(to_json(native(to_hcl(doc))) == to_json(doc));
}

BOOST_AUTO_TEST_CASE(tolerates_invalid_utf8_as_terraform_does) {
  BOOST_TEST(to_hcl(native("# caf\xE9\n")) == "# caf?\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hcl_comments_tests
