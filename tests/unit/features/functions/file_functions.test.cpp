// SPDX-License-Identifier: BSL-1.0
#include "support/evaluated.hpp"
#include <tfpp/impl/features/functions/files.hpp>

#include <boost/test/unit_test.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace evaluate_file_functions_tests {

using namespace tfpp;
using namespace tfpp_test;

/// A scope with some files, and a folder `d`.
class Files final : public tfpp::detail::EvaluationHooks {
 public:
  explicit Files(std::map<std::string, std::string, std::less<>> files)
      : files_(std::move(files)) {}
  ReferencedFile file_at(std::string_view path) override {
    using enum ReferencedFile::Kind;
    if (path == "d") return {directory, {}};
    const auto found = files_.find(path);
    return found == files_.end() ? ReferencedFile{missing, {}}
                                 : ReferencedFile{file, found->second};
  }
  std::optional<grammar::Product> product() override { return grammar::Product::terraform; }

 private:
  std::map<std::string, std::string, std::less<>> files_;
};

std::string in_scope(std::string_view native) {
  Files files({{"a.txt", "hello"},
               {"binary", "\xff\xfe"},
               {"x.tpl", "a ${x}"},
               {"syntax.tpl", "\n${x"},
               {"nested.tpl", "${templatefile(\"x.tpl\", { x = 1 })}"},
               {"list.tpl", "${[1, x]}"},
               {"loop.tpl", "%{ for v in x }${v};%{ endfor }"},
               {"null.tpl", "${x}"}});
  return yields(native, files);
}

BOOST_AUTO_TEST_SUITE(evaluate_file_functions)

BOOST_AUTO_TEST_CASE(file_functions_read_nothing_without_a_scope_that_does) {
  BOOST_TEST(yields("file(\"/etc/passwd\")") == "unknown(string)");
  BOOST_TEST(yields("fileexists(\"/etc/passwd\")") == "unknown(bool)");
}

BOOST_AUTO_TEST_CASE(file_yields_the_text_of_a_file) {
  BOOST_TEST(in_scope("file(\"a.txt\")") == "\"hello\"");
  BOOST_TEST(in_scope("filebase64(\"a.txt\")") == "\"aGVsbG8=\"");
  BOOST_TEST(in_scope("file(local.a)") == "unknown(string)");
  BOOST_TEST(in_scope("fileexists(\"a.txt\")") == "true");
  BOOST_TEST(in_scope("fileexists(\"b.txt\")") == "false");
}

BOOST_AUTO_TEST_CASE(missing_and_binary_files_are_errors) {
  BOOST_TEST(in_scope("file(\"b\")") == "Invalid function argument `b\"`");
  BOOST_TEST(in_scope("filebase64(\"d\")") == "Invalid function argument `d\"`");
  BOOST_TEST(in_scope("filemd5(\"b\")") == "Error in function call `filemd5(\"b\")`");
  BOOST_TEST(in_scope("fileexists(\"d\")") == "Error in function call `fileexists(\"d\")`");
  BOOST_TEST(in_scope("file(\"binary\")") == "Error in function call `file(\"binary\")`");
  BOOST_TEST(in_scope("filebase64(\"binary\")").starts_with('"'));
  BOOST_TEST(in_scope("try(file(\"b\"), 1)") == "1");
}

BOOST_AUTO_TEST_CASE(templatefile_renders_the_file) {
  BOOST_TEST(in_scope("templatefile(\"x.tpl\", { x = 1 })") == "\"a 1\"");
  BOOST_TEST(in_scope("templatefile(\"x.tpl\", tomap({ x = \"b\" }))") == "\"a b\"");
  BOOST_TEST(in_scope("templatefile(\"x.tpl\", { x = local.a })") == "unknown(string)");
  BOOST_TEST(in_scope("templatefile(\"list.tpl\", { x = 2 })") == "[1, 2]");
  BOOST_TEST(in_scope("templatefile(\"loop.tpl\", { x = [1, 2] })") == "\"1;2;\"");
  BOOST_TEST(in_scope("templatefile(local.a, 1)") == "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(templatefile_requires_the_variables_of_the_file) {
  BOOST_TEST(in_scope("templatefile(\"x.tpl\", {})") == "Invalid function argument `{}`");
  BOOST_TEST(in_scope("templatefile(\"x.tpl\", { \"x y\" = 1, x = 1 })") ==
             "Invalid function argument `{ \"x y\" = 1, x = 1 }`");
  BOOST_TEST(in_scope("templatefile(\"b\", {})") == "Invalid function argument `b\"`");
}

BOOST_AUTO_TEST_CASE(an_error_in_a_template_fails_the_call) {
  constexpr std::string_view calls[] = {
      "templatefile(\"syntax.tpl\", { x = 1 })", "templatefile(\"nested.tpl\", {})",
      "templatefile(\"x.tpl\", { x = [] })", "templatefile(\"null.tpl\", { x = null })"};
  for (const std::string_view call : calls)
    BOOST_TEST(in_scope(call) == "Error in function call `" + std::string(call) + "`");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_file_functions_tests
