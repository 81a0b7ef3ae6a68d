// SPDX-License-Identifier: BSL-1.0
// Builds and writes a block with the <source_location> in wide_location/.
#include <tfpp/tfpp.hpp>

#include <source_location>
#include <string>

#ifndef __clang_analyzer__  // The linter has the usual include path.
static_assert(sizeof(std::source_location) == 8 + 2 * sizeof(void*));
#endif

int main() try {
  tfpp::Resource block("a_b", "c");
  std::string members;
  // Names of every length put the locations at every distance from the end of the buffer.
  for (std::string name = "n"; name.size() < 200; name += 'n') {
    block.set(name, 1);
    members.append(members.empty() ? "\"" : ",\"").append(name).append("\":1");
  }
  const std::string text =
      tfpp::to_json(tfpp::Document().add(block), {.layout = tfpp::Layout::compact});
  return text.starts_with(R"({"resource":{"a_b":{"c":{)" + members + "}}}}") ? 0 : 1;
} catch (...) {
  return 1;
}
