// SPDX-License-Identifier: BSL-1.0
#include <tfpp/built_in.hpp>
#include <tfpp/tfpp.hpp>

tfpp::Document with_generated_class(const tfpp::Expr& input) {
  tfpp::Document doc;
  doc.add(tfpp::built_in::Data("d").input(
      tfpp::for_list(input, [](const tfpp::Expr& cell) { return cell; })));
  return doc;
}

void add_twice(tfpp::Document& document) {
  for (int i = 0; i < 2; ++i) document.add(tfpp::Output("o").value("x"));
}
