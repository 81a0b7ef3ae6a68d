// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include "support/checked.hpp"
#include "support/scratch_directory.hpp"
#include <tfpp/impl/features/check/module/data_files.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <set>
#include <string>

#ifndef _WIN32
#include <sys/stat.h>
#endif

namespace check_module_data_files_tests {

using namespace tfpp_test;

/// An output with this value, in native syntax without quotes to escape.
std::string output(const std::string& native) {
  std::string text;
  for (const char c : native) text += c == '"' ? std::string("\\\"") : std::string(1, c);
  return R"({"output":{"o":{"value":"${)" + text + "}\"}}}";
}
Findings of(const std::string& native) {
  return check_folder({{"main.tf.json", output(native)}, {"a.txt", "1"}, {"d/b.txt", "x"}});
}
/// Returns the sorted names in a directory. `/` follows a directory, and `?` an unknown entry.
std::string listed(tfpp::detail::ModuleDataFiles& files, const char* path) {
  using enum tfpp::ReferencedFile::Kind;
  const tfpp::detail::ModuleDataFiles::Listing entries = files.list(path);
  if (!entries) return "unknown";
  std::set<std::string> names;
  for (const tfpp::DirectoryEntry& entry : *entries)
    names.insert(entry.name + (entry.kind == file ? " " : entry.kind == directory ? "/ " : "? "));
  std::string all;
  for (const std::string& name : names) all += name;
  return all;
}
/// A listing of the root module, whose own names sort before `terraform.tfstate`.
std::string in_root(const std::string& names) {
  return ".terraform.lock.hcl? .terraform.tfstate.lock.info? .terraform? " + names +
         "terraform.tfstate? ";
}
const Findings none{};
const Findings bad_argument{"main.tf.json:1 Invalid function argument"};

BOOST_AUTO_TEST_SUITE(check_module_data_files)

BOOST_AUTO_TEST_CASE(files_that_functions_read_must_exist) {
  BOOST_TEST(of("file(\"nope\")") == bad_argument);
  BOOST_TEST(of("file(\"${path.module}/nope\")") == bad_argument);
  BOOST_TEST(of("file(\"${path.module}/a.txt\")") == none);
  BOOST_TEST(of("tonumber(file(\"a.txt\"))") == none);
  BOOST_TEST(of("tonumber(file(\"./d/../d/b.txt\"))") == bad_argument);
  BOOST_TEST(of("file(\"nope/../a.txt\")") == none);
}

BOOST_AUTO_TEST_CASE(paths_that_depend_on_the_machine_are_unknown) {
  for (const char* path : {"~/nope", "/nope/nope", ".terraform/nope", "a.txt/nope"})
    BOOST_TEST(of("file(\"" + std::string(path) + "\")") == none, path);
}

/// Returns the file and line of each note about a path that was not read.
std::string unread_in(const Files& files) {
  const tfpp::Diagnostics found = check_folder_fully(files);
  std::string places;
  for (const tfpp::Diagnostic& note : found.notes()) {
    BOOST_TEST(note.violates(tfpp::rules::unread_path));
    places += std::filesystem::path(note.range.file).filename().string() + ':' +
              std::to_string(note.range.start.line) + ' ';
  }
  return places;
}

BOOST_AUTO_TEST_CASE(an_absolute_path_gets_a_note) {
  for (const char* call : {R"(filemd5("/nope"))", R"(file("~/nope"))", R"(fileset("/nope", "*"))",
                           R"(templatefile("/nope", {}))"})
    BOOST_TEST(unread_in({{"main.tf.json", output(call)}}) == "main.tf.json:1 ", call);
  BOOST_TEST(unread_in({{"main.tf.json", output(R"(file("a"))")}, {"a", ""}}).empty());
}

BOOST_AUTO_TEST_CASE(the_note_stands_once_where_the_file_is_read) {
  BOOST_TEST(unread_in({{"main.tf",
                         "output a { value = local.key }\n"
                         "locals { key = file(local.path) }\n"
                         "locals { path = \"/nope\" }\n"}}) == "main.tf:2 ");
  BOOST_TEST(unread_in({{"main.tf", "module m {\nsource = \"./m\"\ncount = 2\npath = \"/a\"\n}\n"},
                        {"m/m.tf",
                         "variable path {}\n"
                         "output a { value = file(var.path) }\n"
                         "output b { value = file(\"/b\") }\n"}}) == "m.tf:2 m.tf:3 ");
}

#ifndef _WIN32
BOOST_AUTO_TEST_CASE(pipes_and_devices_are_not_read) {
  const ScratchDirectory folder;
  BOOST_REQUIRE(mkfifo((folder.path() / "pipe").c_str(), 0600) == 0);
  std::filesystem::create_symlink("/dev/zero", folder.path() / "zero");
  tfpp::detail::ModuleDataFiles files(folder.path().string());
  for (const char* name : {"pipe", "zero"})
    BOOST_TEST((files.find(name).kind == tfpp::ReferencedFile::Kind::unknown), name);
  BOOST_TEST(listed(files, ".") == in_root("pipe? ") + "zero? ");
}

BOOST_AUTO_TEST_CASE(listings_follow_symbolic_links) {
  const ScratchDirectory folder;
  folder.write({{"d/a", ""}});
  std::filesystem::create_symlink("d", folder.path() / "link");
  std::filesystem::create_symlink("loop", folder.path() / "loop");
  tfpp::detail::ModuleDataFiles files(folder.path().string());
  BOOST_TEST(listed(files, ".") == in_root("d/ link/ loop? "));
  BOOST_TEST(listed(files, "link") == "a ");
  BOOST_TEST(listed(files, "loop") == "unknown");
}
#endif

BOOST_AUTO_TEST_CASE(directories_are_listed_within_the_bounds_for_files) {
  const ScratchDirectory folder;
  folder.write({{"a", ""}, {"d/b", ""}});
  tfpp::detail::ModuleDataFiles files(folder.path().string());
  BOOST_TEST(listed(files, ".") == in_root("a d/ "));
  BOOST_TEST(listed(files, "nope/../d") == "b ");
  for (const char* path : {"nope", "a", "a/nope"}) BOOST_TEST(listed(files, path) == "", path);
  for (const char* path : {"~", "/", ".terraform"})
    BOOST_TEST(listed(files, path) == "unknown", path);
  tfpp::detail::ModuleDataFiles in_memory("");
  BOOST_TEST(listed(in_memory, ".") == "unknown");
}

BOOST_AUTO_TEST_CASE(listings_count_toward_the_total_size) {
  using tfpp::detail::ModuleDataFiles;
  const ScratchDirectory folder;
  folder.write({{"large", std::string(ModuleDataFiles::max_size, 'x')}, {"other", ""}});
  ModuleDataFiles files(folder.path().string());
  for (std::string path = "large"; files.find(path).content;) path.insert(0, "./");
  BOOST_TEST(listed(files, ".") == "unknown");
}

BOOST_AUTO_TEST_CASE(files_of_installed_modules_are_read) {
  using enum tfpp::ReferencedFile::Kind;
  const ScratchDirectory folder;
  folder.write({{".terraform/modules/m/a", "1"}, {".terraform/modules/modules.json", "{}"}});
  tfpp::detail::ModuleDataFiles files(folder.path().string());
  BOOST_TEST(files.find("./.terraform/modules/m/a").content.value_or("") == "1");
  BOOST_TEST((files.find(".terraform/modules/m/b").kind == missing));
  BOOST_TEST(listed(files, ".terraform/modules/m") == "a ");
  for (const std::string rest : {"", "modules.json", "absent/a", "m/.terraform/a", "m/../../a"})
    BOOST_TEST((files.find(".terraform/modules/" + rest).kind == unknown), rest);
}

BOOST_AUTO_TEST_CASE(fileset_finds_the_files_of_the_module) {
  BOOST_TEST(of("tonumber(one(fileset(path.module, \"d*/*.txt\")))") == bad_argument);
  BOOST_TEST(of("tonumber(one(fileset(path.module, \"**/b.txt\")))") == bad_argument);
}

BOOST_AUTO_TEST_CASE(paths_of_modules_are_relative_to_the_root_module) {
  const std::string call = R"({"module":{"c":{"source":"./c"}}})";
  const auto child = [&](const std::string& native) {
    return check_folder({{"main.tf.json", call}, {"c/main.tf.json", output(native)}, {"c/x", "1"}});
  };
  BOOST_TEST(child("file(\"${path.module}/x\")") == none);
  BOOST_TEST(child("file(\"c/x\")") == none);
  BOOST_TEST(child("file(\"x\")").size() == 1U);
  BOOST_TEST(child("path.module == \"c\" ? 1 : tonumber(path.module)") == none);
}

BOOST_AUTO_TEST_CASE(documents_in_memory_have_no_files) {
  BOOST_TEST(broken_rules(output("file(\"nope\")")) == "");
  BOOST_TEST(broken_rules(output("{ for k, v in { b = 1, a = 2 } : path.module => k }")) ==
             "duplicate-object-key");
  BOOST_TEST(broken_rules(output("tonumber(path.root)")) == "invalid-function-argument");
  BOOST_TEST(broken_rules(output("tonumber(terraform.workspace)")) == "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_module_data_files_tests
