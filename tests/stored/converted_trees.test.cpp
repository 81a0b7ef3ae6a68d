// SPDX-License-Identifier: BSL-1.0
// Opens what the releases stored when they converted data/original/: manifests, known findings and
// packed schemas. A release's converted_tree/ holds only the files that differ from the original.
#include "stored/stored_files.hpp"
#include "support/answers.hpp"
#include <tfpp/check.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/write_hcl.hpp>

namespace converted_trees_tests {

using namespace tfpp;
using namespace stored_data;

/// The tree after the first save of a release.
struct ConvertedTree : StoredFolder {
  explicit ConvertedTree(const std::string& sample) : StoredFolder("original") {
    add(sample);
    // The original has grown from release to release.
    for (const char* file :
         {"envs/dev/banner.tf", "envs/dev/firewall.tf", "envs/dev/moved.tf.json"})
      if (!is_generated(file)) std::filesystem::remove(path() / file);
  }

  [[nodiscard]] bool is_generated(const std::string& file) const {
    return tfpp_test::read_file(path() / ".tfpp-manifest.json").contains(file);
  }

  /// Returns a project that generates the same files, but with this name for the rule.
  [[nodiscard]] Project project(const std::string& rule = "services") const {
    Root dev = root("envs/dev");
    if (rule != "services")
      dev.document("main.tf").rename("cloud_rule.services", "cloud_rule." + rule, {.moved = false});
    Project all;
    all.laid_over(path()).add(
        dev, LocalModule("modules/service").file("main.tf", loaded("modules/service/main.tf")));
    // Release 0.6 could not convert in place, so it generated every file.
    if (is_generated("envs/prod/")) all.add(root("envs/prod"));
    for (const char* file :
         {"envs/dev/ports.json", "envs/dev/terraform.tfvars", "modules/service/server.tftpl"})
      if (is_generated(file)) all.file(file, tfpp_test::read_file(path() / file));
    return all;
  }

  [[nodiscard]] Root root(const std::string& folder) const {
    Root found(folder);
    // The original of 0.6 left the settings of its backends to `terraform init`.
    if (is_generated("envs/prod/")) found.partial_backend();
    for (const char* file : {"banner.tf", "firewall.tf", "main.tf", "main.tf.json", "moved.tf.json",
                             "network.tf", "versions.tf"})
      if (is_generated(folder + '/' + file + '"')) found.file(file, loaded(folder + '/' + file));
    return found;
  }

  [[nodiscard]] Document loaded(const std::string& file) const {
    return load_file(path() / file).value();
  }
};

/// Returns the converted files that the manifest does not allow a save to replace.
Texts edited_in(const StoredFolder& folder) {
  const Document other = Document().add(Variable("zone"));
  return Project()
      .add(Root("envs/dev").file("main.tf", other).file("network.tf", other))
      .save(folder.path(), {.dry_run = true})
      .edited;
}

BOOST_AUTO_TEST_SUITE(stored_converted_trees)

BOOST_AUTO_TEST_CASE(the_known_findings_accept_what_the_release_found_and_nothing_else) {
  for (const auto& [release, sample] : samples_of("converted_tree")) {
    BOOST_TEST_INFO_SCOPE("release " << release);
    const ConvertedTree tree(sample);
    const Schemas schemas = *load_schemas(tree.path() / "providers.tfpp-schemas");
    BOOST_TEST(schemas.resource("cloud_rule")["actions"].is_required());
    const auto findings = [&] {
      return check(tree.project(), {.schemas = &schemas, .lint = true});
    };
    const std::filesystem::path known = tree.path() / "known_findings.txt";
    BOOST_TEST(findings().size() >= 4U);
    BOOST_TEST(without_known_findings(findings(), known).text() == "");
    tree.write({{"envs/dev/main.tf", tfpp_test::read_file(tree.path() / "envs/dev/main.tf") +
                                         "variable \"new\" {}\n"}});
    BOOST_TEST(without_known_findings(findings(), known).size() == 1U);
  }
}

BOOST_AUTO_TEST_CASE(the_manifest_of_the_first_save_finds_an_edited_file) {
  for (const auto& [release, sample] : samples_of("converted_tree")) {
    BOOST_TEST_INFO_SCOPE("release " << release);
    const ConvertedTree tree(sample);
    BOOST_TEST(edited_in(tree).empty());
    tree.write({{"envs/dev/network.tf", "locals {}\n"}});
    BOOST_TEST(edited_in(tree) == Texts{"envs/dev/network.tf"}, boost::test_tools::per_element());
  }
}

BOOST_AUTO_TEST_CASE(the_next_save_moves_a_renamed_resource_and_loses_nothing) {
  for (const auto& [release, sample] : samples_of("converted_tree")) {
    BOOST_TEST_INFO_SCOPE("release " << release);
    const ConvertedTree tree(sample);
    const Project project = tree.project("allowed");
    const SaveReport report = project.save(
        tree.path(),
        tfpp_test::accepting_all({.dry_run = true, .moves = MoveHistory{.version = 2}}));
    BOOST_TEST(addresses_at_risk(report) == "");
    BOOST_TEST(report.moves.at("envs/dev").moves.at(0).to == "cloud_rule.allowed");
  }
}

BOOST_AUTO_TEST_CASE(the_manifest_of_the_conversion_lets_a_save_replace_only_unchanged_originals) {
  for (const auto& [release, sample] : samples_of("first_manifest.json")) {
    BOOST_TEST_INFO_SCOPE("release " << release);
    const StoredFolder folder("original");
    folder.write({{".tfpp-manifest.json", tfpp_test::read_file(stored(sample))}});
    BOOST_TEST(edited_in(folder).empty());
    folder.write({{"envs/dev/main.tf", "locals {}\n"}});
    BOOST_TEST(edited_in(folder) == Texts{"envs/dev/main.tf"}, boost::test_tools::per_element());
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace converted_trees_tests
