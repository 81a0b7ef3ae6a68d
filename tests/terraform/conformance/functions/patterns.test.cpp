// SPDX-License-Identifier: BSL-1.0
// Compares the functions on regular expressions with Terraform.
#include "support/call_judge.hpp"
#include "support/linked_libraries.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace terraform_patterns_tests {

using namespace tfpp_test;

constexpr std::string_view atoms[] = {
    // clang-format off
    "a", "a", "a", "b", "b", "A", "k", "1", "-", "é", "😀", ".", ".", "\\.", "\\n", "\\x61", "\\141",
    "\\x{e9}", "\\Q(a|\\E", "\\w", "\\W", "\\d", "\\s", "\\S", "[ab]", "[^a]", "[Aa]", "[a-z]",
    "[](|]", "[\\d-]", "[[:alpha:]]", "[[:^digit:]]", "\\pL", "\\p{Lu}", "\\PL", "\\p{^Greek}",
    "[\\pN\\p{Ll}]", "[^\\p{Latin}]", "^", "$", "\\A", "\\z", "\\b", "\\B", "{", "{,2}",
    // clang-format on
};

/// Most of these are errors, at least in some versions or places.
constexpr std::string_view oddities[] = {
    // clang-format off
    "(", ")", "[", "]", "*", "?", "\\", "\\C", "\\1", "\\Z", "\\_", "\\é", "\\E", "\\Q", "\\x", "\\x{",
    "\\x{110000}", "\\p", "\\p{", "\\p{Nope}", "\\p{^^L}", "\\p^", "\\pé", "\\pl", "\\p{letter}",
    "\\P{ASCII}", "\\p{LC}", "\\P{LC}", "\\p{Cn}", "\\p{Assigned}", "\\p{Kawi}", "\\p{Old_Italic}",
    "[A-\\p{ASCII}]", "[z-a]", "[[:nope:]]", "[\\b]", "[\\C]", "(?=a)", "(?<!a)", "(?#a)", "(?x)",
    "(?i-)", "(?P<é>a)", "(?P<>a)", "(?<n", "(?P=n)", "(?<n>?:a)", "a{1001}", "a{2,1}", "a{01}",
    "a{99999999999}", "a{1,99999999999}", "(?:a{40}){40}", "a**", "a++", "(a)", "(?P<n>a)",
    // clang-format on
};

/// Makes patterns whose groups are all named or all unnamed.
class PatternMaker {
 public:
  explicit PatternMaker(Random& random) : random_(random), has_names_(random.between(0, 2) == 0) {}

  std::string pattern() {
    constexpr std::string_view flags[] = {"(?i)", "(?i)", "(?m)", "(?s)", "(?U)", "(?ms-i)"};
    std::string text(random_.between(0, 4) == 0 ? random_.pick(flags) : "");
    text += alternatives(2);
    if (random_.between(0, 5) != 0) return text;
    return text.insert(random_.flip() ? 0 : text.size(), random_.pick(oddities));
  }

 private:
  std::string alternatives(int depth) {
    std::string text;
    for (int count = random_.between(0, 9) == 0 ? 0 : random_.between(1, 2); count > 0; --count)
      text += repeated(depth);
    return random_.between(0, 3) == 0 ? text + "|" + alternatives(depth) : text;
  }

  std::string repeated(int depth) {
    constexpr std::string_view counts[] = {"*",  "*",  "+",   "+",    "?",     "*?",
                                           "+?", "??", "{2}", "{1,}", "{0,2}", "{1,2}?"};
    constexpr std::string_view named[] = {"(?P<n>", "(?<n>", "(?<name>", "(?P<1>", "(?<01>"};
    std::string text;
    if (depth == 0 || random_.between(0, 2) != 0) {
      text = random_.pick(atoms);
    } else {
      text = has_names_ ? random_.pick(named) : "(";
      if (random_.between(0, 2) == 0) text = "(?:";
      text.append(alternatives(depth - 1)).append(")");
    }
    return text.append(random_.flip() ? random_.pick(counts) : "");
  }

  Random& random_;
  bool has_names_;
};

template <class Pieces>
std::string some_of(Random& random, const Pieces& pieces, int most) {
  std::string text;
  for (int count = random.between(0, most); count > 0; --count) text += random.pick(pieces);
  return native_string(text);
}

std::string some_subject(Random& random) {
  constexpr std::string_view pieces[] = {"a", "a",  "aa", "ab", "b", "A", "K",  "1",   "-", ".",
                                         " ", "\n", "é",  "É",  "λ", "/", "😀", "(a|", "{"};
  return some_of(random, pieces, 9);
}

std::string pattern_and_subject(Random& random) {
  return disturbed(random, {native_string(PatternMaker(random).pattern()), some_subject(random)});
}

std::string replace_arguments(Random& random) {
  constexpr std::string_view plain[] = {"a", "a", "b", "/", ".", "é"};
  constexpr std::string_view pieces[] = {"<",   ">",  "x",  "é",  "€",     "_",       "$",
                                         "$$",  "$0", "$1", "$1", "$2",    "${1}",    "$01",
                                         "${1", "$n", "$9", "}",  "${01}", "${name}", "\\1"};
  const std::string old = random.between(0, 3) == 0
                              ? some_of(random, plain, 2)
                              : native_string("/" + PatternMaker(random).pattern() + "/");
  return disturbed(random, {some_subject(random), old, some_of(random, pieces, 4)});
}

BOOST_AUTO_TEST_SUITE(terraform_patterns, *needs_terraform() * needs_linked_libraries())

BOOST_AUTO_TEST_CASE(random_calls_agree, *random_test()) {
  test_random_calls({{"regex", pattern_and_subject},
                     {"regexall", pattern_and_subject},
                     {"replace", replace_arguments}});
}

BOOST_AUTO_TEST_CASE(unusual_syntax_is_read_as_in_terraform) {
  std::vector<std::string> calls;
  for (const std::string_view pattern : oddities)
    calls.push_back("regexall(" + native_string(pattern) + ", \"aaA_1é{\")");
  for (const JudgedCall& call : judge_calls(calls))
    BOOST_TEST((call.agreement == Agreement::same), call.report);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_patterns_tests
