// SPDX-License-Identifier: BSL-1.0
// Measures how CPU time grows with the size of the input.
//
// `growth [FILTER]` runs the comparisons whose names contain FILTER. It exits with 1 if a bar is
// missed, and with 2 if a workload fails or no name matches.
#include "../report.hpp"
#include "check.hpp"
#include "comparison.hpp"
#include "convert.hpp"
#include "document.hpp"
#include "loops.hpp"
#include "parser.hpp"
#include "predicate.hpp"
#include "project.hpp"
#include "rewrite.hpp"
#include "text.hpp"

#include <exception>
#include <iostream>
#include <string>
#include <string_view>

namespace bench::growth {
namespace {

Comparisons comparisons_matching(std::string_view filter) {
  Comparisons matching;
  for (const Comparisons& topic :
       {document_comparisons(), loop_comparisons(), text_comparisons(), parser_comparisons(),
        check_comparisons(), predicate_comparisons(), project_comparisons(), rewrite_comparisons(),
        convert_comparisons()}) {
    for (const Comparison& comparison : topic)
      if (comparison.name.contains(filter)) matching.push_back(comparison);
  }
  return matching;
}

/// Prints the report for `filter` and returns the exit status.
int run(std::string_view filter) {
  const Comparisons comparisons = comparisons_matching(filter);
  if (comparisons.empty()) {
    std::cerr << "growth: no name contains \"" << filter << "\"\n";
    return 2;
  }
  Report report("CPU time of a large input, relative to an input 1/" + std::to_string(size_ratio) +
                    " of its size.",
                "The rewrite rows are relative to loading and writing the same file. "
                "The loop rows are relative to filling an Object, or to the other order. "
                "convert/memory compares peak memory.");
  bool has_failed = false;
  for (const Comparison& comparison : comparisons) {
    try {
      report.add(Row{.what = comparison.name,
                     .unit = "x",
                     .kind = Bar::at_most,
                     .bar = comparison.bar,
                     .measured = measure_ratio(comparison)});
    } catch (const std::exception& error) {
      std::cerr << "growth: " << comparison.name << ": " << error.what() << '\n';
      has_failed = true;
    }
  }
  std::cout << report.text();
  if (has_failed) return 2;
  return report.holds() ? 0 : 1;
}

}  // namespace
}  // namespace bench::growth

int main(int argc, char** argv) { return bench::growth::run(argc > 1 ? argv[1] : ""); }
