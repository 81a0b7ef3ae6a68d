// SPDX-License-Identifier: BSL-1.0
// File behavior that must be the same on POSIX and on Windows.
#include "support/folder_contents.hpp"
#include "support/preconditions.hpp"
#include "support/shapes.hpp"
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/project.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

namespace system_tests {

using Folder = tfpp_test::ScratchDirectory;
using tfpp_test::files_in;
namespace fs = std::filesystem;

tfpp::Document sample(int value = 1) {
  return tfpp::Document().add(tfpp::Output("o").value(value));
}

/// Saves a root, a child module, a data file and schemas in `folder`, and reads them all back.
void expect_usable(const fs::path& folder) {
  using namespace tfpp;
  const Document root =
      Document().add(Module("m").source("./child")).add(Output("o").value(fn::file("data.txt")));
  const std::string schemas = tfpp_test::read_file(tfpp_test::shapes_path);
  Project()
      .add(Root("r")
               .file("main.tf.json", root)
               .file("child/main.tf.json", sample())
               .file("data.txt", "text"))
      .file("schemas/shapes.json", schemas)
      .save(folder);
  BOOST_TEST(check(load_directory(folder / "r")).text() == "");
  BOOST_TEST(tfpp::testing::Subject(folder / "r").problem() == "");
  BOOST_TEST(load_schemas(folder / "schemas")->save_packed(folder / "all.tfpp-schemas"));
  BOOST_TEST(!load_packed(folder / "all.tfpp-schemas")->providers().empty());
  BOOST_TEST(detail::system::remove_file(PathText(folder / "all.tfpp-schemas")));
  BOOST_TEST(Project().save(folder, {.accepted_losses = {"*"}}).removed.size() == 4U);
}

BOOST_AUTO_TEST_SUITE(operating_system)

#ifdef MADV_HUGEPAGE
/// Returns whether Linux records the request of `ask` for a new mapping.
template <class Ask>
bool is_marked(std::size_t size, const Ask& ask) {
  void* const pages = ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (pages == MAP_FAILED) throw std::bad_alloc();
  const auto count = [] {
    std::ifstream maps("/proc/self/smaps");
    return std::count(std::istream_iterator<std::string>(maps), {}, "hg");
  };
  // A marked neighbor would merge with the mapping, so leave the first and last bytes out.
  constexpr std::size_t margin = 1U << 17U;
  const auto before = count();
  ask(static_cast<char*>(pages) + margin, size - 2 * margin);
  const bool marked = count() > before;
  ::munmap(pages, size);
  return marked;
}

bool has_huge_pages() {
  return is_marked(8U << 20U,
                   [](char* at, std::size_t size) { ::madvise(at, size, MADV_HUGEPAGE); });
}

BOOST_AUTO_TEST_CASE(only_large_buffers_ask_for_huge_pages,
                     *tfpp_test::run_if(has_huge_pages(), false, "the kernel has no huge pages")) {
  // Buffers from malloc do not start on a page boundary.
  const auto prefer = [](char* at, std::size_t size) {
    tfpp::detail::system::prefer_huge_pages(at + 16, size);
  };
  BOOST_TEST(is_marked(8U << 20U, prefer));
  BOOST_TEST(!is_marked(3U << 20U, prefer));
}
#endif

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
  BOOST_TEST(tfpp::Project().save(folder.path(), {.accepted_losses = {"*"}}).removed.size() == 1U);
  BOOST_TEST(!fs::exists(folder.path() / name));
}

BOOST_AUTO_TEST_CASE(modules_data_files_and_schemas_may_have_long_paths_in_utf8) {
  const Folder folder;
  const std::string name(100, 'n');
  expect_usable(folder.path() / u8"größe-日本" / name / name / name);
}

BOOST_AUTO_TEST_CASE(golden_files_and_converted_modules_may_have_names_in_utf8) {
  const Folder folder;
  const fs::path path = folder.path() / u8"größe" / u8"日本.tf.json";
  fs::create_directory(path.parent_path());
  sample().save(path);
  BOOST_TEST(tfpp::testing::matches_golden(sample(), path));
  BOOST_TEST(to_cpp(tfpp::load_directory(path.parent_path())).find("\"日本.tf.json\"") !=
             std::string::npos);
}

#ifdef _WIN32
BOOST_AUTO_TEST_CASE(network_paths_keep_both_leading_separators) {
  const fs::path share = R"(\\server\share\root)";
  BOOST_TEST(tfpp::PathText(share) == "//server/share/root");
  BOOST_TEST(to_native(tfpp::fn::file(share)) == R"(file("//server/share/root"))");
  BOOST_TEST(tfpp::detail::ModuleFolders::path_of(share.string(), "../child") ==
             "//server/share/child");
}

BOOST_AUTO_TEST_CASE(paths_may_have_the_prefix_for_long_paths) {
  const Folder folder;
  expect_usable(LR"(\\?\)" + (folder.path() / std::string(200, 'n')).native());
}
#endif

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
                         {"main.tf.json", "does not exist"}));
  BOOST_TEST(!tfpp::load_file(folder.path() / "none.tf.json"));
  BOOST_TEST(!tfpp::load_file(folder.path()));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace system_tests
