// SPDX-License-Identifier: BSL-1.0
// Runs the examples of docs/templates.md and of rules.md. The first section of each
// describes their forms.
#include "unit/features/templates/rendering.hpp"
#include <tfpp/access.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <fstream>
#include <string>
#include <vector>

namespace reference_page_tests {

using namespace tfpp;
using namespace tfpp_test;
using Lines = std::vector<std::string>;

struct Example {
  /// The heading of the result, which names the function unless that is `render_template`.
  std::string heading{};
  std::string values{};
  std::string model{};
  std::string result{};
  bool throws = false;
};

bool has(const std::string& text, const std::string& part) { return text.contains(part); }

Lines split(const std::string& text, const std::string& separator) {
  Lines parts;
  std::size_t start = 0;
  for (std::size_t end = 0; (end = text.find(separator, start)) != std::string::npos;
       start = end + separator.size())
    parts.push_back(text.substr(start, end - start));
  parts.push_back(text.substr(start));
  return parts;
}

/// Returns the code spans of a table's cell, one on each line.
std::string code_in(const std::string& cell) {
  const Lines parts = split(cell, "`");
  std::string code;
  for (std::size_t i = 1; i < parts.size(); i += 2) code += (i > 1 ? "\n" : "") + parts[i];
  return code;
}

/// A table shows on one line what the writer may spread over several.
std::string without_layout(std::string text) {
  std::erase_if(text, [](char c) { return c == ' ' || c == '\n' || c == ','; });
  return text;
}

/// Puts the shared declarations that `model` needs before it. Each may use those above it.
std::string with_declarations(std::string model, const Lines& shared) {
  for (const std::string& line : Lines(shared.rbegin(), shared.rend())) {
    const Lines words = split(line, "\"");
    if (has(model, words[0] == "variable " ? "var." + words[1] : words[1] + "." + words[3]))
      model.insert(0, line + "\n");
  }
  return model;
}

/// Returns the result as HCL, or the message of the error.
std::string run(const Example& example, const Lines& shared) {
  Document doc = template_of(with_declarations(example.model + "\n", shared));
  const Document given = template_of("output \"o\" {\nvalue = {\n" + example.values + "\n}\n}\n");
  const auto values = given.at("output.o").get("value").as<Object>();
  try {
    if (has(example.heading, "fill_variables"))
      fill_variables(doc, values);
    else
      doc = render_template(doc, values);
  } catch (const Error& error) {
    return error.what();
  }
  return to_hcl(doc);
}

void check_row(const Lines& header, const Lines& cells, const Lines& shared) {
  BOOST_TEST_REQUIRE(cells.size() == header.size());
  Example example{.heading = header.back(),
                  .result = code_in(cells.back()),
                  .throws = cells.back().starts_with(" Throws")};
  for (std::size_t i = 0; i < header.size(); ++i) {
    if (header[i] == " values") example.values = code_in(cells[i]);
    if (header[i] == " template") example.model = code_in(cells[i]);
  }
  bool is_expression = true;
  for (const char* start : {"variable ", "locals ", "resource ", "data ", "output ", "module "})
    if (example.model.starts_with(start)) is_expression = false;
  if (is_expression) {
    const std::string count = has(example.model, "count.index") ? "count = 1\n" : "";
    example.model = "resource \"a_b\" \"c\" {\n" + count + "argument = " + example.model + "\n}";
  }
  std::string actual = run(example, shared);
  if (is_expression && has(actual, "argument = "))
    actual = split(split(actual, "argument = ")[1], "\n}\n")[0];
  const bool matches = example.throws ? has(actual, example.result)
                                      : without_layout(actual) == without_layout(example.result);
  BOOST_TEST(matches, cells.back() << " differs from:\n" << actual);
}

void check_listing(const Lines& lines, const Lines& shared) {
  Example example;
  for (const std::string& line : lines) {
    if (line.starts_with("# Values: "))
      example.values = line.substr(line.find(':') + 1);
    else if (line.starts_with("# Result") || line.starts_with("# Throws: "))
      example.heading = line;
    else
      (example.heading.empty() ? example.model : example.result) += line + "\n";
  }
  const std::string actual = run(example, shared);
  const bool matches = example.heading.starts_with("# Throws: ")
                           ? has(actual, split(example.heading, "# Throws: ")[1])
                           : !example.heading.empty() && actual == example.result;
  BOOST_TEST(matches, example.heading << "\n" << example.result << "differs from:\n" << actual);
}

/// Returns the number of examples after the line `start`.
int check_page(const std::string& path, const std::string& start) {
  std::ifstream page(path);
  Lines shared;
  Lines header;
  int number = 0;
  int examples = 0;
  for (std::string line; line != start && std::getline(page, line);) ++number;
  for (std::string line; std::getline(page, line);) {
    BOOST_TEST_INFO_SCOPE(path << ':' << ++number);
    if (line == "```hcl") {
      Lines listing;
      for (++number; std::getline(page, line) && line != "```"; ++number) listing.push_back(line);
      if (shared.empty())
        shared = listing;
      else
        check_listing(listing, shared);
      ++examples;
    } else if (line.starts_with("| ")) {
      const Lines cells = split(line.substr(1, line.size() - 3), " |");
      if (header.empty()) {
        header = cells;
      } else if (header.back().starts_with(" result")) {
        check_row(header, cells, shared);
        ++examples;
      }
    } else if (line.empty()) {
      header.clear();
    }
  }
  return examples;
}

BOOST_AUTO_TEST_CASE(the_reference_of_templates_shows_the_real_results) {
  BOOST_TEST(check_page(TFPP_DOCS "/templates.md", "## How to read the examples") > 20);
}

BOOST_AUTO_TEST_CASE(the_detailed_rules_of_rendering_hold) {
  BOOST_TEST(check_page(TFPP_DOCS "/../tests/unit/features/templates/rules.md", "") > 60);
}

}  // namespace reference_page_tests
