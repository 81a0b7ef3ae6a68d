// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>
#include <tfpp/ostream.hpp>

#include <fstream>
#include <iostream>
#include <sstream>

namespace printed_views_program {

using namespace tfpp;

namespace library_operator {

void print(const BlockView& view) {
  std::cout << view << '\n';
  std::ostringstream text;
  text << view;
  std::cout << text.str() << '\n';
}

}  // namespace library_operator

namespace own_operator {

std::ostream& operator<<(std::ostream& stream, const BlockView& view) {
  return stream << "block " << view.address();
}

void print(const BlockView& view) {
  std::cout << view << '\n';
  std::ostringstream text;
  text << view;
  std::cout << text.str() << '\n';
  std::ofstream file("own_operator.txt");
  file << view << '\n';
}

}  // namespace own_operator

int run() {
  Document doc;
  doc.add(Resource("terraform_data", "app").set("input", "web"));
  library_operator::print(doc.at("terraform_data.app"));
  own_operator::print(doc.at("terraform_data.app"));
  return 0;
}

}  // namespace printed_views_program
