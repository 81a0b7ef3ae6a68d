// SPDX-License-Identifier: BSL-1.0
#include "support/native_properties.hpp"
#include "support/random_document.hpp"
#include "support/scratch_directory.hpp"

#include <boost/test/unit_test.hpp>

#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <string>

namespace native_random_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(native_random)

BOOST_AUTO_TEST_CASE(built_documents_mean_the_same_in_native_syntax, *random_test()) {
  int failures = 0;
  for (std::uint32_t number = 0; number < 500 * test_rounds() && failures < 5; ++number) {
    Random random(number);
    Parts parts;
    RandomDocument built = any_document(random, parts);
    if (built.has_unknown_blocks || built.is_decided_by_target) continue;
    if (number % 3 == 0) built.write.line_width = 10 + number % 91;
    const std::string text = native_text_of(built);
    if (text.empty()) continue;
    // A comment loses a final carriage return.
    const bool keeps_comments =
        to_json(built.document, built.write).find("\\r\"") == std::string::npos;
    std::string wrong = check_loads_as(text, built.document, Syntax::native, keeps_comments);
    if (wrong.empty()) wrong = check_native_text(text, built.document.kind(), number);
    if (format_hcl(text).text != text) wrong = "not formatted:\n" + text;
    built.write.form = Form::general;
    if (wrong.empty())
      wrong = check_loads_as(to_json(built.document, built.write), built.document, Syntax::json);
    failures += wrong.empty() ? 0 : 1;
    BOOST_TEST(wrong.empty(),
               "TFPP_TEST_SEED=" << test_seed() << ", document " << number << ": " << wrong);
  }
}

/// Set TFPP_MODULES to a directory with other people's modules to test those instead.
BOOST_AUTO_TEST_CASE(handwritten_files_survive_writing_and_editing, *random_test()) {
  const char* other = std::getenv("TFPP_MODULES");
  std::size_t files = 0;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(
           other != nullptr ? other : TFPP_TESTS "/terraform/native/module")) {
    const std::string path = entry.path().string();
    if (!entry.is_regular_file() || file_syntax(path) != Syntax::native) continue;
    Random random(static_cast<std::uint32_t>(++files));
    std::string wrong;
    for (std::size_t round = 0;
         round < (other != nullptr ? 1 : 60) * test_rounds() && wrong.empty(); ++round)
      wrong = check_native_text(read_file(path), file_kind(path), random.between(0U, 1U << 30U));
    BOOST_TEST(wrong.empty(), "TFPP_TEST_SEED=" << test_seed() << ", " << path << ": " << wrong);
  }
  BOOST_TEST_MESSAGE(files << " files");
  BOOST_TEST(files >= 3);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace native_random_tests
