// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include <tfpp/source_map.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace source_map_tests {

using namespace tfpp;

struct Saved {
  tfpp_test::ScratchDirectory folder{};
  Resource block{"a_b", "c"};
  std::string name;

  explicit Saved(std::string file) : name(std::move(file)) {
    block.set("first", 1);
    block.set("second", var("missing"));
    Document().add(block).save(folder.path() / name, {.source_map = true});
  }

  [[nodiscard]] Diagnostic explain(std::string_view part) const {
    Diagnostic one;
    one.range.file = name;
    one.range.start.offset = tfpp_test::read_file(folder.path() / name).find(part);
    Diagnostics found;
    found.add(one);
    return tfpp::detail::with_source_lines(found, folder.path())[0];
  }
};

BOOST_AUTO_TEST_SUITE(source_maps)

BOOST_AUTO_TEST_CASE(lead_to_the_line_of_the_argument) {
  for (const char* name : {"main.tf.json", "main.tf"}) {
    const Saved saved(name);
    const Diagnostic first = saved.explain("first");
    const Diagnostic second = saved.explain("var.missing");
    BOOST_TEST_REQUIRE((first.built_at && second.built_at));
    BOOST_TEST(first.built_at->file.ends_with("source_map.test.cpp"));
    BOOST_TEST(!first.built_at->file.starts_with('/'));
    BOOST_TEST(second.built_at->start.line == first.built_at->start.line + 1);
    BOOST_TEST(second.address == "a_b.c");
  }
}

BOOST_AUTO_TEST_CASE(are_the_same_in_every_folder) {
  const Saved a("main.tf.json");
  const Saved b("main.tf.json");
  BOOST_TEST(tfpp_test::read_file(a.folder.path() / "main.tf.json.map") ==
             tfpp_test::read_file(b.folder.path() / "main.tf.json.map"));
}

BOOST_AUTO_TEST_CASE(are_ignored_if_stale_or_damaged) {
  const Saved stale("main.tf.json");
  stale.folder.write({{stale.name, ' ' + tfpp_test::read_file(stale.folder.path() / stale.name)}});
  BOOST_TEST(!stale.explain("first").built_at.has_value());
  const Saved damaged("main.tf.json");
  damaged.folder.write({{"main.tf.json.map", "{"}});
  BOOST_TEST(!damaged.explain("first").built_at.has_value());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace source_map_tests
