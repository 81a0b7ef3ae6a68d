// SPDX-License-Identifier: BSL-1.0
#include <tfpp/api/document/model/name.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace name_tests {

using tfpp::Name;
namespace grammar = tfpp::grammar;

std::string_view text_of(const Name& name) { return name.view(); }

BOOST_AUTO_TEST_SUITE(name_test)

BOOST_AUTO_TEST_CASE(accepts_every_string_type) {
  const std::string text = "ami";
  const char* pointer = "ami";
  BOOST_TEST(text_of("ami") == "ami");
  BOOST_TEST(text_of(text) == "ami");
  BOOST_TEST(text_of(std::string_view(text)) == "ami");
  BOOST_TEST(text_of(pointer) == "ami");
}

BOOST_AUTO_TEST_CASE(hashes_all_string_types_identically) {
  const std::string text = "instance_type";
  BOOST_TEST(tfpp::detail::Access::hash(Name("instance_type")) ==
             tfpp::detail::Access::hash(Name(text)));
  BOOST_TEST(tfpp::detail::Access::hash(Name("instance_type")) !=
             tfpp::detail::Access::hash(Name("instance_typf")));
}

BOOST_AUTO_TEST_CASE(literals_are_kept_by_reference) {
  static constexpr char literal[] = "literal";
  BOOST_TEST(
      (static_cast<const void*>(Name(literal).view().data()) == static_cast<const void*>(literal)));
}

BOOST_AUTO_TEST_CASE(grammar_names_are_listed) {
  // The filter must have no false negatives for the names in open rows.
  const auto check = [](const auto& self, const grammar::BlockType& row, int levels) -> void {
    if (row.content != grammar::Content::closed) {
      for (const grammar::Argument& argument : row.arguments)
        BOOST_TEST(Name(argument.name).is_listed(), argument.name);
      for (const grammar::NestedBlock& nested : row.blocks)
        BOOST_TEST(Name(nested.type->name).is_listed(), nested.type->name);
    }
    for (const grammar::NestedBlock& nested : row.blocks) {
      if (levels > 0) self(self, *nested.type, levels - 1);
    }
  };
  for (const grammar::BlockType* file :
       {&grammar::module_file, &grammar::test_file, &grammar::mock_file, &grammar::query_file})
    check(check, *file, 5);
  BOOST_TEST(Name("count").is_listed());
  BOOST_TEST(Name("provider").is_listed());
  BOOST_TEST(Name("provisioner").is_listed());
}

BOOST_AUTO_TEST_CASE(most_provider_names_are_not_listed) {
  int listed = 0;
  for (int i = 0; i < 1000; ++i)
    listed += Name("attribute_" + std::to_string(i)).is_listed() ? 1 : 0;
  BOOST_TEST(listed < 100);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace name_tests
