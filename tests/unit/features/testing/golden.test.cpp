// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include <tfpp/api/features/testing/golden.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstdlib>
#include <filesystem>
#include <optional>
#include <string>

namespace testing_golden_tests {

using namespace tfpp;
using namespace tfpp::testing;
using namespace tfpp_test;

/// Sets or unsets an environment variable until the end of the test.
class EnvironmentVariable {
 public:
  EnvironmentVariable(const char* name, const char* value) : name_(name) {
    if (const char* before = std::getenv(name)) before_ = before;
    set(value);
  }
  EnvironmentVariable(const EnvironmentVariable&) = delete;
  EnvironmentVariable& operator=(const EnvironmentVariable&) = delete;
  ~EnvironmentVariable() { set(before_ ? before_->c_str() : nullptr); }

  void set(const char* value) const {
#ifdef _WIN32
    ::_putenv_s(name_, value == nullptr ? "" : value);
#else
    value == nullptr ? ::unsetenv(name_) : ::setenv(name_, value, 1);
#endif
  }

 private:
  const char* name_;
  std::optional<std::string> before_{};
};

struct Golden {
  ScratchDirectory directory{};
  std::filesystem::path file = directory.path() / "new" / "o.tf.json";
  EnvironmentVariable update{"TFPP_UPDATE_GOLDEN", nullptr};
  EnvironmentVariable ci{"CI", nullptr};
  Document doc = Document().add(Output("o").value(1));
};

BOOST_FIXTURE_TEST_SUITE(matches_golden_predicate, Golden)

BOOST_AUTO_TEST_CASE(passes_for_an_identical_file) {
  directory.write(
      {{"new/o.tf.json", to_json(doc)}, {"new/c.json", to_json(doc, {.layout = Layout::compact})}});
  BOOST_TEST(matches_golden(doc, file));
  BOOST_TEST(matches_golden(doc, directory.path() / "new/c.json", {.layout = Layout::compact}));
  BOOST_TEST(matches_golden(load(to_json(doc)), file));
  BOOST_TEST(matches_golden(load("{"), file).undecided());
}

BOOST_AUTO_TEST_CASE(explains_how_to_create_a_missing_file) {
  BOOST_TEST(matches_golden(doc, file).message() ==
             "cannot read " + file.generic_string() +
                 ": No such file or directory\n"
                 "set TFPP_UPDATE_GOLDEN=1 in the environment to write the file");
  BOOST_TEST(!std::filesystem::exists(file));
}

BOOST_AUTO_TEST_CASE(writes_the_file_on_request) {
  update.set("1");
  BOOST_TEST(matches_golden(doc, file).message() == file.generic_string() + " was written");
  BOOST_TEST(read_file(file) == to_json(doc));
  doc.add(Output("p").value(2));
  BOOST_TEST(matches_golden(doc, file));
  BOOST_TEST(read_file(file) == to_json(doc));
  update.set("0");
  BOOST_TEST(matches_golden(doc, file).message() == file.generic_string() + " matches");
  BOOST_TEST(!matches_golden(Document(), file));
  update.set("false");
  BOOST_TEST(!matches_golden(Document(), file));
  update.set("");
  BOOST_TEST(!matches_golden(Document(), file));
  update.set("1");
  BOOST_TEST(matches_golden(doc, directory.path() / "a_override.tf.json"));
  BOOST_TEST(matches_golden(doc, directory.path() / "a.txt").undecided());
}

BOOST_AUTO_TEST_CASE(writes_nothing_under_ci) {
  update.set("1");
  for (const char* value : {"true", "1", "yes"}) {
    ci.set(value);
    BOOST_TEST(matches_golden(doc, file).message().ends_with(
        "\nTFPP_UPDATE_GOLDEN is ignored because CI is set"));
  }
  BOOST_TEST(!std::filesystem::exists(file));
  for (const char* value : {"", "0", "false"}) {
    ci.set(value);
    BOOST_TEST(matches_golden(doc, file));
    std::filesystem::remove(file);
  }
  ci.set("true");
  directory.write({{"new/o.tf.json", to_json(doc)}});
  BOOST_TEST(matches_golden(doc, file));
}

BOOST_AUTO_TEST_CASE(shows_semantic_differences) {
  directory.write({{"new/o.tf.json", to_json(Document().add(Output("o").value(2)))}});
  BOOST_TEST(matches_golden(doc, file).message() ==
             file.generic_string() +
                 " differs:\n"
                 "~ output.o (golden.test.cpp:" +
                 std::to_string(doc.at("output.o").where().line()) +
                 ")\n"
                 "    ~ value: 2 -> 1\n"
                 "set TFPP_UPDATE_GOLDEN=1 in the environment to write the file");
}

BOOST_AUTO_TEST_CASE(shows_the_first_line_that_differs_if_nothing_else_does) {
  directory.write({{"new/o.tf.json", "{\n  \"output\": {\n    \"o\": { \"value\": 1 }\n  }\n}\n"},
                   {"new/invalid.json", "{\n  \"output\": ]"},
                   {"new/empty.json", ""}});
  const std::string hint = "\nset TFPP_UPDATE_GOLDEN=1 in the environment to write the file";
  BOOST_TEST(matches_golden(doc, file).message() ==
             file.generic_string() +
                 " differs:\n"
                 "the meaning is the same; line 3 is the first that differs:\n"
                 "  expected \"    \\\"o\\\": { \\\"value\\\": 1 }\"\n"
                 "  found    \"    \\\"o\\\": {\"" +
                 hint);
  BOOST_TEST(matches_golden(doc, directory.path() / "new/invalid.json")
                 .message()
                 .ends_with(" differs:\n"
                            "the file does not load; line 2 is the first that differs:\n"
                            "  expected \"  \\\"output\\\": ]\"\n"
                            "  found    \"  \\\"output\\\": {\"" +
                            hint));
  BOOST_TEST(matches_golden(doc, directory.path() / "new/empty.json")
                 .message()
                 .ends_with(" differs:\n"
                            "the file does not load; line 1 is the first that differs:\n"
                            "  expected the end of the text\n"
                            "  found    \"{\"" +
                            hint));
  BOOST_TEST(matches_golden(doc, directory.path()).undecided());
}

BOOST_AUTO_TEST_CASE(hides_the_default_of_a_sensitive_variable) {
  const Document secret =
      Document().add(Variable("pw").default_({{"hunter1", "hunter2"}}).sensitive(true));
  const auto message_for = [&](const std::string& name, const std::string& golden) {
    directory.write({{name, golden}});
    const std::string message = matches_golden(secret, directory.path() / name).message();
    BOOST_TEST(message.find("hunter") == std::string::npos, message);
    return message;
  };
  BOOST_TEST(message_for("a.tf.json", R"({"variable":{"pw":{"default":{"hunter3":1}}}})")
                 .find(")\n    ~ default: (sensitive value) -> (sensitive value)\n"
                       "    + sensitive: true\n") != std::string::npos);
  BOOST_TEST(message_for("b.tf.json", R"({"variable":{"pw":{"sensitive":true}}})")
                 .find("+ default: (sensitive value)\n") != std::string::npos);
  BOOST_TEST(message_for("c.tf.json", to_json(secret, {.layout = Layout::compact}))
                 .find("line 1 is the first that differs; it is not shown") != std::string::npos);
  BOOST_TEST(message_for("d.tf", "variable \"pw\" {\n default = \"hunter2\n sensitive = true\n}\n")
                 .find("line 2 is the first that differs; it is not shown") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(names_the_line_that_built_each_changed_added_or_renamed_block) {
  directory.write(
      {{"new/o.tf.json",
        to_json(Document().add(Locals().set("a", 1), Output("old").value(7), Variable("gone")))}});
  const auto line = [](int number) {
    return " (golden.test.cpp:" + std::to_string(number) + ")\n";
  };
  const int first = __LINE__ + 1;
  const Locals locals = Locals().set("a", 2);
  const Output renamed = Output("renamed").value(7);
  const Resource added("terraform_data", "added");
  const Schemas schemas;
  for (const WriteOptions& options : {WriteOptions{}, WriteOptions{.schemas = &schemas}}) {
    const std::string message =
        matches_golden(Document().add(locals, renamed, added), file, options).message();
    const std::string expected = "~ local.a: 1 -> 2" + line(first) + "- output.old\n" +
                                 "+ output.renamed (renamed from output.old)" + line(first + 1) +
                                 "+ terraform_data.added" + line(first + 2) + "- var.gone\n";
    BOOST_TEST(message.find(expected) != std::string::npos, message);
  }
}

BOOST_AUTO_TEST_CASE(names_the_line_of_a_shared_change_once) {
  const int line = __LINE__ + 3;
  const auto version = [](int value) {
    Document out;
    for (int i = 0; i < 12; ++i) out.add(Output("o" + std::to_string(i)).value(value));
    return out;
  };
  directory.write({{"new/o.tf.json", to_json(version(1))}});
  const std::string message = matches_golden(version(2), file).message();
  const std::string place = "golden.test.cpp:" + std::to_string(line);
  BOOST_TEST(message.find("    built at " + place + '\n') != std::string::npos, message);
  BOOST_TEST(message.find(place) == message.rfind(place), message);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace testing_golden_tests
