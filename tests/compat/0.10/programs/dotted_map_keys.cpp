// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>

namespace dotted_map_keys_program {

using namespace tfpp;

bool is_reported(const char* entry, const CheckOptions& options) {
  Document doc;
  doc.add(Resource("aws_vpc", "main").lifecycle(Lifecycle().ignore_changes({entry})));
  for (const Diagnostic& found : check(doc, options))
    if (found.rule == rules::dotted_map_key.id) return true;
  return false;
}

int run() {
  std::cout << is_reported("tags.Name", {.lint = true}) << '\n'
            << is_reported(R"(tags["Name"])", {.lint = true}) << '\n'
            << is_reported("tags.Name", {}) << '\n';
  return 0;
}

}  // namespace dotted_map_keys_program
