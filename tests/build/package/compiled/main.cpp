// SPDX-License-Identifier: BSL-1.0
// Calls every separately compiled part, and prints the same output as the other consumers.
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <cstdio>
#include <string>

std::string rewritten(const tfpp::Document& document);

int main() {
  tfpp::Document doc;
  doc.add(tfpp::Output("o").value("x"));
  const std::string text = rewritten(doc);
  const tfpp::Loaded loaded = tfpp::load(text);
  if (!tfpp::testing::checks_clean(doc) || !tfpp::testing::round_trips(doc) || !(*loaded == doc) ||
      !tfpp::testing::has_output(loaded, "o",
                                 tfpp::testing::with("value", tfpp::testing::regex("^x$"))))
    return 1;
  std::fputs(text.c_str(), stdout);
}
