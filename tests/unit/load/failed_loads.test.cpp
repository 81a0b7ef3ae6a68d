// SPDX-License-Identifier: BSL-1.0
// What a program gets from a load that has failed, or that has changed a character.
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/load_directory.hpp>
#include <tfpp/schema.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace failed_loads_tests {

using namespace tfpp;
using tfpp_test::rejects;
using tfpp_test::says;

template <class Result>
void check_throws(const Result& result, const std::string& cause) {
  BOOST_TEST(rejects([&] { return &result.value(); }, {cause}));
  BOOST_TEST(rejects([&] { return &*result; }, {cause}));
  BOOST_TEST(rejects([&] { return result.operator->(); }, {cause}));
  BOOST_TEST(rejects([&] { return *Result(result); }, {cause}));
  BOOST_CHECK_NO_THROW(static_cast<void>(result.partial()));
}

BOOST_AUTO_TEST_SUITE(failed_loads)

BOOST_AUTO_TEST_CASE(each_loader_throws_its_diagnostics_instead_of_giving_a_part) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"bad/a.tf", "variable \"a\" {}\n"}, {"bad/b.tf", "locals {\n"}});
  check_throws(load_file(folder.path() / "missing.tf"), "missing.tf");
  check_throws(load_directory(folder.path() / "missing"), "missing");
  check_throws(load_schemas(folder.path() / "missing.json"), "missing.json");
  check_throws(load_directory(folder.path() / "bad"), "b.tf");
  BOOST_TEST(load_directory(folder.path() / "bad").partial().variables().size() == 1U);
  load_file(folder.path() / "new.tf").partial().save(folder.path() / "new.tf");
  BOOST_TEST(load_file(folder.path() / "new.tf"));
}

BOOST_AUTO_TEST_CASE(a_skipped_tofu_file_makes_the_module_incomplete) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"a.tf", "variable \"a\" {}\n"}, {"b.tofu", "variable \"b\" {}\n"}});
  const auto copy = [&](const LoadOptions& options) {
    load_directory(folder.path(), options)->save(folder.path() / "copy.tf.json");
  };
  BOOST_TEST(rejects([&] { copy({}); }, {"incomplete", "b.tofu", "target"}));
  BOOST_CHECK_NO_THROW(copy({.target = Target{Product::terraform}}));
}

BOOST_AUTO_TEST_CASE(a_replaced_character_gets_a_warning_with_its_place) {
  const Loaded latin1 = load("{\"locals\": {\n\"a\": \"caf\xE9\"}}", {.name = "a.tf.json"});
  BOOST_TEST(latin1->local("a").as_string() == "caf\xEF\xBF\xBD");
  BOOST_TEST(says(latin1.diagnostics().text(), {"a.tf.json:2:10", "warning", "UTF-8", "U+FFFD"}));
  BOOST_TEST(says(load(R"({"locals": {"a": "\ud800"}})").diagnostics().text(), {"surrogate"}));
  BOOST_TEST(load("{\"locals\": {\"a\": \"\xEF\xBF\xBD\"}}").diagnostics().empty());
}

BOOST_AUTO_TEST_CASE(a_named_file_is_recognized_in_any_case_but_a_directory_skips_it) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"MAIN.TF", "variable \"a\" {}\n"}, {"prod.TfVars", "a = 1\n"}});
  BOOST_TEST(load_file(folder.path() / "MAIN.TF")->variables().size() == 1U);
  BOOST_TEST((load_file(folder.path() / "prod.TfVars")->kind() == FileKind::variables));
  BOOST_TEST(load_directory(folder.path()).files().empty());
}

BOOST_AUTO_TEST_CASE(a_directory_without_terraform_files_gives_no_document) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"notes.txt", ""}});
  const LoadedDirectory loaded = load_directory(folder.path());
  BOOST_TEST(tfpp_test::rejects([&] { return *loaded; }, {"no Terraform files", "partial()"}));
  BOOST_TEST(loaded.partial().empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace failed_loads_tests
