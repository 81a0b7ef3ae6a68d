// SPDX-License-Identifier: BSL-1.0
// Checks that the parser accepts the same inputs as Terraform and reports the first error at the
// same location. Set TFPP_TEST_ROUNDS=50 to test fifty times as many.
#include "support/random_syntax.hpp"
#include "support/syntax.hpp"
#include "support/syntax_texts.hpp"
#include "support/terraform.hpp"
#include "terraform/known_differences.hpp"
#include <tfpp/tfpp.hpp>

#include <boost/json/serialize.hpp>
#include <boost/json/string.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <ostream>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

namespace terraform_syntax_verdicts_tests {

using namespace tfpp_test;

/// The location and summary of an error.
struct ReportedError {
  std::size_t line = 0;
  std::size_t column = 0;
  std::string summary{};

  friend bool operator<(const ReportedError& a, const ReportedError& b) {
    return std::tie(a.line, a.column, a.summary) < std::tie(b.line, b.column, b.summary);
  }
  friend std::ostream& operator<<(std::ostream& out, const ReportedError& problem) {
    return out << problem.line << ':' << problem.column << ' ' << problem.summary;
  }
};

/// Returns whether a diagnostic is a syntax error rather than an evaluation error.
bool is_about_syntax(std::string_view summary) {
  constexpr std::string_view summaries[] = {"Ambiguous attribute key",
                                            "Extra characters after interpolation expression",
                                            "Invalid 'for' directive",
                                            "Invalid 'for' expression",
                                            "Invalid attribute name",
                                            "Invalid character",
                                            "Invalid character encoding",
                                            "Invalid escape sequence",
                                            "Invalid expression",
                                            "Invalid legacy index syntax",
                                            "Invalid multi-line string",
                                            "Invalid number literal",
                                            "Invalid template control keyword",
                                            "Invalid template directive",
                                            "Missing argument separator",
                                            "Missing attribute separator",
                                            "Missing attribute value",
                                            "Missing close bracket on index",
                                            "Missing close bracket on splat index",
                                            "Missing closing parenthesis",
                                            "Missing expression",
                                            "Missing false expression in conditional",
                                            "Missing function name",
                                            "Missing item separator",
                                            "Missing key/value separator",
                                            "Missing open parenthesis",
                                            "Nested splat expression not allowed",
                                            "Unbalanced parentheses",
                                            "Unclosed template interpolation sequence",
                                            "Unexpected end of template",
                                            "Unsupported operator",
                                            "Unterminated function call",
                                            "Unterminated object constructor expression",
                                            "Unterminated template string",
                                            "Unterminated tuple constructor expression"};
  return std::binary_search(std::begin(summaries), std::end(summaries), summary) ||
         (summary.starts_with("Extra characters in ") && summary.ends_with(" marker")) ||
         (summary.starts_with("Unexpected ") && summary.ends_with(" directive"));
}

/// Returns the syntax errors in each input, in order, from a single Terraform run.
std::vector<std::vector<ReportedError>> terraform_errors(const std::vector<std::string>& texts) {
  // Each input is a local value on its own line. Terraform counts escaped line breaks as lines of
  // the file.
  constexpr std::string_view broken = "${1 +}";
  std::string json = "{\"locals\": {\n\"broken\": \"" + std::string(broken) + "\"";
  std::size_t line = 3;
  std::size_t column = 0;
  std::vector<std::size_t> lines;
  for (const std::string& text : texts) {
    const std::string index = std::to_string(100000 + texts.size() - lines.size());
    const std::string start = "\"t" + index + "\": ";
    column = start.size() + 1;
    json += ",\n" + start;
    json += boost::json::serialize(boost::json::string(text));
    lines.push_back(line);
    const auto breaks = static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
    json.append(breaks, '\n');
    line += breaks + 1;
  }
  json += "\n}}\n";

  std::vector<std::vector<ReportedError>> result(texts.size());
  bool found_broken = false;
  for (const Complaint& said : TerraformJudge::validate({{"main.tf.json", json}}).diagnostics) {
    if (said.line == 2) found_broken = true;
    if (said.line < 3 || !is_about_syntax(said.summary)) continue;
    const auto next = std::upper_bound(lines.begin(), lines.end(), said.line);
    const std::size_t line_in_text = said.line - *std::prev(next) + 1;
    result[static_cast<std::size_t>(next - lines.begin()) - 1].push_back(
        {line_in_text, line_in_text == 1 ? said.column - column : said.column, said.summary});
  }
  // If this error is missing, Terraform stopped before it parsed the inputs.
  BOOST_REQUIRE(found_broken);
  for (std::vector<ReportedError>& problems : result) std::sort(problems.begin(), problems.end());
  return result;
}

bool has_no_certain_place(std::string_view summary) {
  return std::ranges::any_of(
      known_places, [&](const KnownPlace& known) { return summary.starts_with(known.summary); });
}

void compare(const std::string& text, const std::vector<ReportedError>& theirs) {
  const tfpp::ParsedSyntax parsed = tfpp::parse_template(text);
  const std::string about = "TFPP_TEST_SEED=" + std::to_string(test_seed()) + ' ' + visible(text);
  if (parsed.ok()) {
    const ReportedError first = theirs.empty() ? ReportedError{} : theirs.front();
    BOOST_TEST(theirs.empty(), about << " is taken, but Terraform says " << first);
    return;
  }
  // Terraform finds an ambiguous key only when it evaluates the object.
  const std::string_view evaluated = "Ambiguous attribute key";
  const bool evaluates =
      std::any_of(theirs.begin(), theirs.end(),
                  [&](const ReportedError& problem) { return problem.summary == evaluated; });
  const auto problem = std::find_if(
      parsed.problems().begin(), parsed.problems().end(),
      [&](const tfpp::SyntaxProblem& one) { return evaluates || one.summary != evaluated; });
  if (problem == parsed.problems().end()) return;
  const ReportedError ours{problem->line, problem->column, std::string(problem->summary)};
  BOOST_TEST(!theirs.empty(), about << " is rejected, " << ours << ", but not by Terraform");
  if (theirs.empty()) return;
  const auto named = std::find_if(theirs.begin(), theirs.end(), [&](const ReportedError& error) {
    return error.summary == ours.summary &&
           (has_no_certain_place(error.summary) ||
            (error.line == ours.line && error.column == ours.column));
  });
  BOOST_TEST((named != theirs.end()),
             about << ": " << ours << ", but Terraform says " << theirs.front());
  if (named == theirs.end() || has_no_certain_place(named->summary)) return;
  BOOST_TEST((theirs.front().line == ours.line && theirs.front().column == ours.column),
             about << ": " << ours << ", but Terraform says first " << theirs.front());
}

void compare_all(const std::vector<std::string>& texts) {
  const auto problems = terraform_errors(texts);
  for (std::size_t i = 0; i < texts.size(); ++i) compare(texts[i], problems[i]);
}

/// Splits a template into tokens, each with its leading whitespace.
std::vector<std::string> tokens(std::string_view text) {
  tfpp::detail::Lexer lexer(text, tfpp::detail::Lexer::Start::template_text);
  std::vector<std::string> result;
  std::size_t at = 0;
  while (at < text.size()) {
    const tfpp::detail::Token token = lexer.next();
    const std::size_t end = std::max(token.end, at);
    result.emplace_back(text.substr(
        at, token.type == tfpp::detail::TokenType::end ? std::string_view::npos : end - at));
    if (token.type == tfpp::detail::TokenType::end) break;
    at = end;
  }
  return result;
}

/// Returns `text` with a token deleted, doubled, swapped with its neighbor, replaced or inserted.
std::string mutate(Random& random, const std::string& text) {
  constexpr std::string_view strays[] = {"(",
                                         ")",
                                         "[",
                                         "]",
                                         "{",
                                         "}",
                                         "~}",
                                         "\"",
                                         "${",
                                         "%{",
                                         ".",
                                         ",",
                                         "?",
                                         ":",
                                         "::",
                                         "=",
                                         "=>",
                                         "...",
                                         "+",
                                         "-",
                                         "*",
                                         "/",
                                         "!",
                                         "==",
                                         "<=",
                                         "&&",
                                         "||",
                                         "&",
                                         ";",
                                         "'",
                                         "a",
                                         " for ",
                                         " in ",
                                         " if ",
                                         "1.5",
                                         "null",
                                         "[*]",
                                         ".*",
                                         ".0",
                                         ".0.1",
                                         "\\q",
                                         "<<E\n",
                                         "\nE\n",
                                         "\n",
                                         "\r\n",
                                         "#",
                                         "/*",
                                         "*/",
                                         "\"x\"",
                                         "\"${",
                                         "}\"",
                                         "$${",
                                         "%{ else }",
                                         "%{ endif }",
                                         "%{ endfor }",
                                         "%{ if true }",
                                         "%{ for x in [] }",
                                         "1.2.3",
                                         "é",
                                         "€"};
  std::vector<std::string> words = tokens(text);
  if (words.empty()) return std::string(random.pick(strays));
  for (int changes = random.between(1, 2); changes > 0 && !words.empty(); --changes) {
    const auto at = random.between<std::size_t>(0, words.size() - 1);
    const auto place = words.begin() + static_cast<std::ptrdiff_t>(at);
    switch (random.between(0, 5)) {
      case 0:
        words.erase(place);
        break;
      case 1:
        words.insert(place, std::string(words[at]));
        break;
      case 2:
        std::swap(words[at], words[(at + 1) % words.size()]);
        break;
      case 3:
        words[at] = random.pick(strays);
        break;
      case 4:
        words.insert(place, std::string(random.pick(strays)));
        break;
      default:
        words.resize(at + 1);
    }
  }
  std::string out;
  for (const std::string& word : words) out += word;
  return out;
}

BOOST_AUTO_TEST_SUITE(terraform_syntax_verdicts, *tfpp_test::needs_terraform())

BOOST_AUTO_TEST_CASE(agrees_on_handwritten_inputs) {
  std::vector<std::string> texts(std::begin(syntax_texts), std::end(syntax_texts));
  // OpenTofu stops at a function of an unknown provider, before it parses the other inputs.
  if (TerraformJudge::target().product == tfpp::grammar::Product::opentofu)
    std::erase_if(texts, [](const std::string& text) { return text.starts_with("${provider::"); });
  compare_all(texts);
}

BOOST_AUTO_TEST_CASE(agrees_on_mutated_inputs, *tfpp_test::random_test()) {
  Random random(1);
  for (std::size_t round = 0; round < test_rounds(); ++round) {
    std::vector<std::string> texts;
    for (int i = 0; i < 700; ++i) {
      RandomSyntax syntax(random,
                          random.flip() ? RandomSyntax::Names::any : RandomSyntax::Names::closed);
      const int depth = random.between(1, 3);
      const TwoTexts grown = random.flip() ? syntax.template_text(depth) : [&] {
        const TwoTexts expression = syntax.expression(depth);
        return TwoTexts{"${" + expression.canonical + "}", "${" + expression.wild + "}"};
      }();
      texts.push_back(mutate(random, random.between(0, 3) == 0 ? grown.wild : grown.canonical));
    }
    compare_all(texts);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_syntax_verdicts_tests
