// SPDX-License-Identifier: BSL-1.0
// Passes values between two files, which run.sh compiles in different ways.
#include <tfpp/tfpp.hpp>

#include <cstdio>
#include <string>

tfpp::Document with_generated_class(const tfpp::Expr& input);
void add_twice(tfpp::Document& document);

int main() try {
  // The nested loop gets another variable only if both files share the library's state.
  std::string typed;
  const tfpp::Expr outer = tfpp::for_list(tfpp::var("rows"), [&](const tfpp::Expr& row) {
    typed = tfpp::to_json(with_generated_class(row));
    return row;
  });
  if (!typed.contains("[for v2 in ")) {
    std::fputs(typed.c_str(), stderr);
    return 1;
  }
  tfpp::Document doc;
  try {
    add_twice(doc);
  } catch (const tfpp::Error&) {
    std::fputs(tfpp::to_json(doc).c_str(), stdout);
  }
} catch (const tfpp::Error& error) {
  std::fputs(error.what(), stderr);
  return 1;
}
