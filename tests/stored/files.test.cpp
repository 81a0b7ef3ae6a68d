// SPDX-License-Identifier: BSL-1.0
// Opens the configurations, source maps and packed schemas that earlier releases wrote.
#include "stored/data/configuration.hpp"
#include "stored/stored_files.hpp"
#include <tfpp/access.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/schema_diff.hpp>
#include <tfpp/source_map.hpp>

namespace stored_files_tests {

using namespace tfpp;
using namespace stored_data;

/// Returns the address and the C++ line that the source map of `file` gives for `part` of it.
std::string origin_of(const std::filesystem::path& folder, const std::string& file,
                      std::string_view part) {
  Diagnostic reported;
  reported.range.file = file;
  reported.range.start.offset = tfpp_test::read_file(folder / file).find(part);
  Diagnostics diagnostics;
  diagnostics.add(reported);
  const Diagnostic found = tfpp::detail::with_source_lines(diagnostics, folder)[0];
  if (!found.built_at) return "unknown";
  return found.address + ' ' + std::filesystem::path(found.built_at->file).filename().string() +
         ':' + std::to_string(found.built_at->start.line);
}

BOOST_AUTO_TEST_SUITE(stored_files)

BOOST_AUTO_TEST_CASE(configurations_load_with_their_meaning) {
  for (const char* file : {"main.tf.json", "main.tf"}) {
    for (const auto& [release, sample] : samples_of(file)) {
      BOOST_TEST_INFO_SCOPE(file << " of release " << release);
      const Loaded loaded = load_file(stored(sample));
      BOOST_TEST(loaded.diagnostics().text() == "");
      BOOST_TEST(diff(configuration(), *loaded).empty());
      BOOST_TEST(loaded->at("terraform_data.web").get("input")["note"].as<std::string>() ==
                 "a literal ${dollar}\n");
    }
  }
}

BOOST_AUTO_TEST_CASE(source_maps_lead_to_the_lines) {
  for (const std::string file : {"main.tf.json", "main.tf"}) {
    for (const auto& [release, sample] : samples_of(file + ".map")) {
      BOOST_TEST_INFO_SCOPE(file << " of release " << release);
      const StoredFolder folder(sample);
      folder.add(samples_of(file).at(release));
      const std::filesystem::path& path = folder.path();
      BOOST_TEST(origin_of(path, file, "dev") == "var.env configuration.hpp:11");
      BOOST_TEST(origin_of(path, file, "green") == "terraform_data.web configuration.hpp:13");
      BOOST_TEST(origin_of(path, file, "dollar") == "terraform_data.web configuration.hpp:14");
      BOOST_TEST(origin_of(path, file, "depends_on") == "output.id configuration.hpp:21");
    }
  }
  BOOST_TEST(origin_of(stored("0.2/project"), "app/main.tf.json", "port") ==
             "module.service project.hpp:21");
  BOOST_TEST(origin_of(stored("0.3/project"), "jobs/main.tf.json", "source") ==
             "module.third fleet.hpp:20");
}

BOOST_AUTO_TEST_CASE(packed_schemas_have_all_that_was_packed) {
  for (const auto& [release, sample] : samples_of("aws.tfpp-schemas")) {
    BOOST_TEST_INFO_SCOPE("release " << release);
    const LoadedSchemas packed = load_packed(stored(sample));
    BOOST_TEST_REQUIRE(packed.diagnostics().text() == "");
    BOOST_TEST(diff(*load_schemas(stored("schemas.json")), *packed).empty());
    BOOST_TEST_REQUIRE(packed->providers().size() == 1U);
    const ProviderSchema& aws = packed->providers()[0];
    BOOST_TEST(aws.version() == "6.47.0");
    BOOST_TEST(aws.configuration()["region"].is_optional());
    BOOST_TEST(aws.find(SchemaKind::function, "arn_parse").parameters().size() == 1U);
    BOOST_TEST(packed->data_source("aws_ami")["most_recent"].type().text() == "bool");

    const SchemaItem instance = packed->resource("aws_instance");
    BOOST_TEST(instance.version() == 2U);
    BOOST_TEST(instance["ami"].is_required());
    BOOST_TEST(instance["ami"].description() == "The image.");
    BOOST_TEST(instance["id"].is_read_only());
    BOOST_TEST(instance["password"].is_sensitive());
    BOOST_TEST(instance["rules"].type().element()["port"].type().text() == "number");
    BOOST_TEST(instance["tags"].is_deprecated());
    BOOST_TEST(instance["disk"].is_block());
    BOOST_TEST(instance["disk"].max_items() == 1U);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace stored_files_tests
