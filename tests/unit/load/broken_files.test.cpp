// SPDX-License-Identifier: BSL-1.0
#include "support/scoped_variable.hpp"
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/all.hpp>

#include <boost/test/unit_test.hpp>

#include <array>
#include <filesystem>
#include <format>
#include <string>

namespace broken_files_tests {

using namespace tfpp;
using namespace tfpp::testing;
using namespace tfpp_test;

struct File {
  const char* name;
  const char* text;

  [[nodiscard]] Document read() const { return load(text, {.name = name}).partial(); }
};

constexpr std::array broken_files{
    File{"base.tf.json", R"({"resource": {"terraform_data": {"web": {"input": 1,}, "db": {}}}})"},
    File{"base.tf.json", R"({"locals": {"a": 1}}, "resource": {"terraform_data": {"db": {}}}})"},
    File{"base.tf.json", R"({"resource": {"terraform_data": {"web": {}, "db": "{}"}}})"},
    File{"base.tf.json", R"("{}")"},
    File{"base.tf", "locals {}\n}\nresource \"terraform_data\" \"db\" {}\n"},
    File{"base.tf", "resource \"terraform_data\" \"web\" {\n  count = 1 +\n}\n"},
    File{"base.tf", "resource \"terraform_data.db\" {}\n"},
    File{"base.tf", "resource = { terraform_data = { db = {} } }\n"}};

Document sound() { return Document().add(Resource("terraform_data", "other")); }

testing::Verdict has_no_database(const Subject& subject) {
  return none(subject, resources("terraform_data"), with("input", "db"));
}

void expect_refusal(const Document& document) {
  const ScratchDirectory folder;
  for (const char* name : {"main.tf.json", "main.tf"})
    BOOST_TEST(rejects([&] { document.save(folder.path() / name); }, {"incomplete", "base"}));
  BOOST_TEST(std::filesystem::is_empty(folder.path()));
  BOOST_TEST(!verify(document));
  BOOST_TEST(says(has_no_database(document).message(), {"incomplete", "base"}));
  BOOST_TEST(check(document).has_errors());
  BOOST_TEST(check(ModuleFiles{&document}).has_errors());
  BOOST_TEST(!plan_offline(document));
}

BOOST_AUTO_TEST_SUITE(broken_file)

BOOST_AUTO_TEST_CASE(value_returns_the_document_or_throws_the_diagnostics) {
  Loaded loaded = load("{}");
  BOOST_TEST(&loaded.value() == &*loaded);
  BOOST_TEST(load(to_json(sound())).value().size() == 1U);
  BOOST_TEST(rejects([] { return load(R"({"output": {"a": {}, "b": {}}})").value(); },
                     {"Missing required argument", "output.a", "output.b"}));
  BOOST_TEST(rejects([] { return load_file("missing.tf").value(); }, {"missing.tf"}));
}

BOOST_AUTO_TEST_CASE(what_was_read_can_be_printed_but_replaces_no_file) {
  const Document document = broken_files[0].read();
  BOOST_TEST(says(std::format("{}", document), {"did not load", "web", "input"}));
  const ScratchDirectory folder;
  folder.write({{"main.tf.json", "{}"}});
  const auto path = folder.path() / "main.tf.json";
  BOOST_TEST(rejects([&] { document.save(path); }, {"base.tf.json", "line 1: Trailing comma"}));
  const ScopedVariable update("TFPP_UPDATE_GOLDEN", "1");
  const ScopedVariable is_ci("CI", "");
  BOOST_TEST(matches_golden(document, path).undecided());
  BOOST_TEST(read_file(path) == "{}");
  BOOST_TEST(suggest_moves(document, sound()).diagnostics.has_errors());
}

BOOST_AUTO_TEST_CASE(the_loss_follows_the_content) {
  for (const File& file : broken_files) {
    BOOST_TEST_INFO_SCOPE(file.text);
    const Document broken = file.read();
    expect_refusal(broken);
    expect_refusal(conform(broken, Schemas()));
    expect_refusal(sound().add(broken));
    Document merged = load(to_json(sound())).partial();
    BOOST_TEST(merge(merged, broken).empty());
    expect_refusal(merged);
    Document overridden = sound();
    static_cast<void>(apply_override(overridden, broken));
    expect_refusal(overridden);
    Document scoped;
    Scope(scoped, "blue").add(broken);
    expect_refusal(scoped);
    const ScratchDirectory folder;
    folder.write({{file.name, file.text}});
    expect_refusal(load_directory(folder.path()).partial());
  }
}

BOOST_AUTO_TEST_CASE(a_project_with_an_incomplete_document_is_not_saved_and_passes_no_guard) {
  const ScratchDirectory folder;
  const auto out = folder.path() / "out";
  const auto expect_failure = [&](const Project& project) {
    BOOST_TEST(rejects([&] { return project.save(out); }, {"incomplete", "base"}));
    BOOST_TEST(rejects([&] { return project.is_current(out); }, {"incomplete"}));
    BOOST_TEST(rejects([&] { return plan_offline(project); }, {"incomplete"}));
    BOOST_TEST(!std::filesystem::exists(out));
    BOOST_TEST(has_no_database(project).undecided());
    BOOST_TEST(checks_clean(project).undecided());
  };
  const Root app = Root("app").add(sound());
  for (const File& file : broken_files) {
    Root root = app;
    BOOST_TEST(has_no_database(root));
    BOOST_TEST(has_no_database(root.add(file.read())).undecided());
    expect_failure(Project().add(root));
    expect_failure(Project().add(app, LocalModule("part").add(file.read())));
  }
  const VariableValues values(File{"base.tfvars", "a = = 1"}.read());
  expect_failure(Project().add(Root(app).values(values)));
}

BOOST_AUTO_TEST_CASE(an_edit_that_throws_takes_the_loss_back) {
  Document document = sound();
  const auto add_and_throw = [&](Resource&) {
    document.add(broken_files[0].read());
    throw Error("stop");
  };
  BOOST_CHECK_THROW(document.for_each<Resource>("terraform_data.*", add_and_throw), Error);
  BOOST_TEST(round_trips(document));
}

BOOST_AUTO_TEST_CASE(a_file_that_exists_but_cannot_be_read_is_lost) {
  const ScratchDirectory folder;
  folder.write({{"base.tf", std::string(100'000, '\0')}});
  expect_refusal(load_file(folder.path() / "base.tf").partial());
  expect_refusal(load_directory(folder.path()).partial());
}

BOOST_AUTO_TEST_CASE(a_missing_or_blank_file_can_be_filled_and_saved) {
  const ScratchDirectory folder;
  folder.write({{"blank.tf.json", "\n"}});
  for (const char* name : {"missing.tf.json", "missing.tf", "blank.tf.json"})
    BOOST_TEST(load_file(folder.path() / name).partial().add(sound()).save(folder.path() / name));
  BOOST_TEST(load_directory(folder.path() / "missing").partial().save(folder.path() / "new.tf"));
}

BOOST_AUTO_TEST_CASE(a_file_that_was_read_completely_can_be_repaired) {
  for (const File& file : {File{"a.tf", "output \"o\" {}"},
                           File{"a.tf.json", R"({"output": {"o": {"value": "${1 +}"}}})"}}) {
    Loaded loaded = load(file.text, {.name = file.name});
    BOOST_TEST(!loaded);
    loaded.partial().edit<Output>("output.o", [](Output& output) { output.value(1); });
    BOOST_TEST(round_trips(loaded.partial()));
    const ScratchDirectory folder;
    BOOST_TEST(loaded.partial().save(folder.path() / file.name));
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace broken_files_tests
