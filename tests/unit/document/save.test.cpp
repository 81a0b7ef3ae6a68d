// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/query_file.hpp>
#include <tfpp/save.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

namespace save_tests {

using namespace tfpp;
using namespace tfpp_test;
namespace fs = std::filesystem;

Document sample(int value = 1) {
  Document document;
  document.add(Output("o").value(value));
  return document;
}

std::ptrdiff_t files_in(const fs::path& folder) {
  return std::distance(fs::directory_iterator(folder), fs::directory_iterator());
}

BOOST_AUTO_TEST_SUITE(save_file)

BOOST_AUTO_TEST_CASE(writes_the_same_text_as_to_json) {
  const ScratchDirectory folder;
  const auto path = folder.path() / "main.tf.json";
  BOOST_TEST(sample().save(path.string()));
  BOOST_TEST(read_file(path) == to_json(sample()));
  const SaveOptions compact{.write = {.layout = Layout::compact}};
  BOOST_TEST(sample().save(path.string(), compact));
  BOOST_TEST(read_file(path) == to_json(sample(), {.layout = Layout::compact}));
  BOOST_TEST(files_in(folder.path()) == 1);
}

BOOST_AUTO_TEST_CASE(accepts_a_relative_path) {
  const ScratchDirectory folder;
  const auto before = fs::current_path();
  fs::current_path(folder.path());
  BOOST_TEST(sample().save("main.tf.json"));
  fs::current_path(before);
  BOOST_TEST(read_file(folder.path() / "main.tf.json") == to_json(sample()));
}

BOOST_AUTO_TEST_CASE(writes_files_larger_than_one_chunk) {
  const ScratchDirectory folder;
  const auto path = folder.path() / "main.tf.json";
  Document document;
  for (int i = 0; i < 20'000; ++i) document.add(Output("o" + std::to_string(i)).value(i));
  BOOST_TEST(document.save(path.string()));
  BOOST_TEST((read_file(path) == to_json(document)));
  BOOST_TEST(!document.save(path.string()));
  document.add(Output("more").value(1));
  BOOST_TEST(document.save(path.string()));
  BOOST_TEST((read_file(path) == to_json(document)));
}

BOOST_AUTO_TEST_SUITE(names)

BOOST_AUTO_TEST_CASE(rejects_the_name_of_another_kind_of_file) {
  const ScratchDirectory folder;
  const auto path = [&](const char* name) { return (folder.path() / name).string(); };
  for (const char* name : {"a.tftest.json", "a.tofutest.json", "a.tfmock.json", "a.tfquery.json",
                           "a.tfvars.json", "a.tfvars", "a.tftest.hcl"}) {
    BOOST_TEST(rejects([&] { return sample().save(path(name)); }, {name, "*.tf"}));
  }
  const TestFile tests = TestFile().add(Run("r"));
  for (const char* name : {"a.tf.json", "a.tfmock.json", "a.json", "tftest.json"})
    BOOST_TEST(rejects([&] { return tests.save(path(name)); }, {name, ".tftest.json"}));
  BOOST_TEST(files_in(folder.path()) == 0);
  BOOST_TEST(tests.save(path("a.tftest.json")));
  BOOST_TEST(tests.save(path("a.tofutest.json")));
  BOOST_TEST(MockFile().save(path("a.tfmock.json")));
}

BOOST_AUTO_TEST_CASE(requires_a_name_that_terraform_recognizes) {
  const ScratchDirectory folder;
  const auto path = [&](const std::string& name) { return (folder.path() / name).string(); };
  for (const char* name :
       {".tf.json", "main.json", "noext", "main", "main.tf.jsn", "MAIN.TF.JSON", "x.TF.json",
        "terraform.tfstate", "x.tf.json~", ".hidden.tf.json", ".x.tofu.json", "x.tf.json#",
        "#x.tf.json#", "x.tf.json.bak", "tf.json", "x.tf.json/"}) {
    BOOST_TEST(rejects([&] { return sample().save(path(name)); }, {name, "any_name"}), name);
    BOOST_TEST(rejects([&] { return sample().save(path(name)); }, {name}), name);
  }
  for (const char* name : {".tftest.json", ".x.tftest.json", "x.json", "x"})
    BOOST_TEST(rejects([&] { return TestFile().save(path(name)); }, {name, "any_name"}), name);
  for (const char* name : {".tfmock.json", "x.json", "x"})
    BOOST_TEST(rejects([&] { return MockFile().save(path(name)); }, {name, "any_name"}), name);
  for (const char* name : {".tfquery.json", "x.json", "x"})
    BOOST_TEST(rejects([&] { return QueryFile().save(path(name)); }, {name, "any_name"}), name);
  BOOST_TEST(files_in(folder.path()) == 0);
  for (const char* name : {"main", ".hidden.tf.json", "x.txt", "x.tftest.json"})
    BOOST_TEST(sample().save(path(name), {.any_name = true}), name);
  fs::create_directory(folder.path() / ".git");
  BOOST_TEST(sample().save(path(".git/main.tf.json")));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(names_of_override_files)

BOOST_AUTO_TEST_CASE(rejects_override_names_by_default) {
  const ScratchDirectory folder;
  for (const char* name :
       {"override.tf.json", "db_override.tf.json", "_override.tf.json", "x_override.tofu.json"}) {
    const std::string path = (folder.path() / name).string();
    BOOST_TEST(rejects([&] { return sample().save(path); }, {path, "override"}), name);
    BOOST_TEST(!fs::exists(path));
    BOOST_TEST(sample().save(path, {.override_file = true}), name);
    BOOST_TEST(read_file(path) == to_json(sample()));
  }
}

BOOST_AUTO_TEST_CASE(allows_incomplete_blocks_in_override_files) {
  const ScratchDirectory folder;
  const std::string path = (folder.path() / "x_override.tf.json").string();
  Document document;
  document.add(Output("o").sensitive());
  BOOST_TEST(document.save(path, {.override_file = true}));
  BOOST_TEST(
      document.save((folder.path() / "a.tf.json").string(), {.write = {.override_file = true}}));
  BOOST_TEST(rejects([&] { return document.save((folder.path() / "b.tf.json").string()); },
                     {"output \"o\"", this_file(), "value"}));
}

BOOST_AUTO_TEST_CASE(recognizes_the_same_override_names_as_terraform) {
  const ScratchDirectory folder;
  for (const char* name : {"overrides.tf.json", "dboverride.tf.json", "Override.tf.json",
                           "override_x.tf.json", "x_OVERRIDE.tf.json"})
    BOOST_TEST(sample().save((folder.path() / name).string()), name);
  fs::create_directory(folder.path() / "x_override");
  BOOST_TEST(sample().save((folder.path() / "x_override/main.tf.json").string()));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()

}  // namespace save_tests
