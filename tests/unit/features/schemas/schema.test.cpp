// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "support/shapes.hpp"

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>

namespace schema_tests {

using namespace tfpp;
using namespace tfpp_test;

constexpr const char* small =
    R"({"provider_schemas":{"registry.opentofu.org/hashicorp/shapes":{},"example.com/a/b":{}}})";

BOOST_AUTO_TEST_SUITE(schema)

BOOST_AUTO_TEST_CASE(a_packed_file_outlives_its_name) {
  const tfpp_test::ScratchDirectory folder;
  const std::string path = (folder.path() / "packed").string();
  BOOST_TEST(shapes().save_packed(path));
  BOOST_TEST(!shapes().save_packed(path));
  BOOST_TEST(load_schemas(path)->providers().size() == 1U);
  const Schemas schemas = *load_packed(path);
  std::filesystem::remove(path);
  BOOST_TEST(schemas.data_source("shapes_image")["owner"].is_required());
}

BOOST_AUTO_TEST_CASE(reports_unreadable_and_invalid_files) {
  const tfpp_test::ScratchDirectory folder;
  BOOST_TEST(
      load_schemas(folder.path() / "no.json").diagnostics()[0].violates(rules::unreadable_file));
  BOOST_TEST(load_schemas(folder.path()).diagnostics()[0].violates(rules::invalid_schemas));
  BOOST_TEST(load_packed(shapes_path).diagnostics()[0].violates(rules::invalid_schemas));
  BOOST_CHECK_THROW(shapes().save_packed(folder.path() / "no" / "file"), Error);
}

BOOST_AUTO_TEST_CASE(combines_the_files_of_a_directory) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"a.json", small}, {"main.tf.json", "{}"}, {"notes.txt", ""}, {"z.json", "1"}});
  shapes().save_packed(folder.path() / "b.tfpp-schemas");
  const LoadedSchemas loaded = load_schemas(folder.path());
  BOOST_TEST(loaded.diagnostics().size() == 1U);
  BOOST_TEST(loaded.partial().providers().size() == 2U);
  BOOST_TEST(loaded.partial().find_provider("example.com/a/b")->name() == "b");
  BOOST_TEST(!!loaded.partial().resource("shapes_server"));
}

BOOST_AUTO_TEST_CASE(keeps_the_newer_version_of_a_provider) {
  Schemas newer = *parse_schemas(small);
  newer.set_version("hashicorp/shapes", "2.10.0");
  BOOST_TEST(Schemas(shapes()).add(newer).find_provider("shapes")->version() == "2.10.0");
  BOOST_TEST(newer.add(shapes()).find_provider("shapes")->version() == "2.10.0");
  BOOST_CHECK_THROW(newer.set_version("a/b", "1.0.0"), Error);
  BOOST_CHECK_THROW(newer.set_version("shapes", "new"), Error);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace schema_tests
