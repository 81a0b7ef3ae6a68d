// SPDX-License-Identifier: BSL-1.0
// File behavior that must be the same on POSIX and on Windows.
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/project.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <fstream>
#include <string>

namespace system_tests {

using Folder = tfpp_test::TemporaryDirectory;
using tfpp_test::files_in;
namespace fs = std::filesystem;

tfpp::Document sample(int value = 1) {
  return tfpp::Document().add(tfpp::Output("o").value(value));
}

BOOST_AUTO_TEST_SUITE(operating_system)

BOOST_AUTO_TEST_CASE(newlines_are_not_translated) {
  const Folder folder;
  sample().save(folder.path() / "main.tf.json");
  BOOST_TEST(files_in(folder.path()).at("main.tf.json") == to_json(sample()));
  const std::string text = "{\r\n  \"locals\": {\"a\": 1}\r\n}\r\n";
  folder.write({{"crlf.tf.json", text}});
  BOOST_TEST(to_json(*tfpp::load_file(folder.path() / "crlf.tf.json"),
                     {.layout = tfpp::Layout::as_loaded}) == text);
}

BOOST_AUTO_TEST_CASE(strings_and_paths_name_the_same_file_in_utf8) {
  const Folder folder;
  const fs::path path = folder.path() / u8"größe-日本-😀.tf.json";
  const std::u8string text = path.u8string();
  BOOST_TEST(sample().save(std::string(text.begin(), text.end())));
  BOOST_TEST(fs::exists(path));
  BOOST_TEST(!sample().save(path));
  BOOST_TEST((*tfpp::load_directory(folder.path()) == sample()));
}

BOOST_AUTO_TEST_CASE(paths_may_be_longer_than_260_characters) {
  const Folder folder;
  const std::string name(100, 'n');
  const std::string path = name + '/' + name + '/' + name;
  tfpp::Project().add(tfpp::Root(path).file("main.tf.json", sample())).save(folder.path());
  BOOST_TEST((*tfpp::load_directory(folder.path() / path) == sample()));
  BOOST_TEST(tfpp::Project().save(folder.path()).removed.size() == 1U);
  BOOST_TEST(!fs::exists(folder.path() / name));
}

BOOST_AUTO_TEST_CASE(an_open_file_is_replaced_whole_or_not_at_all) {
  const Folder folder;
  const fs::path path = folder.path() / "main.tf.json";
  sample().save(path);
  {
    const std::ifstream reader(path);
    // Windows refuses if the reader does not share the file for deletion.
    const std::string error = tfpp_test::rejection([&] { return sample(2).save(path); });
    const bool is_refused = error.find("main.tf.json") != std::string::npos;
    BOOST_TEST((files_in(folder.path()) ==
                tfpp_test::Files{{"main.tf.json", to_json(sample(is_refused ? 1 : 2))}}));
  }
  BOOST_TEST(sample(3).save(path));
}

BOOST_AUTO_TEST_CASE(a_missing_directory_is_reported) {
  const Folder folder;
  BOOST_TEST(
      tfpp_test::rejects([&] { return sample().save(folder.path() / "none" / "main.tf.json"); },
                         {"main.tf.json", "No such file"}));
  BOOST_TEST(!tfpp::load_file(folder.path() / "none.tf.json"));
  BOOST_TEST(!tfpp::load_file(folder.path()));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace system_tests
