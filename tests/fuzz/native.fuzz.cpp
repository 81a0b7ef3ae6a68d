// SPDX-License-Identifier: BSL-1.0
// The body parser must not throw or crash on any input. Input that loads without errors must
// survive writing in either syntax, and editing.
#include "support/native_properties.hpp"

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <string>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text(reinterpret_cast<const char*>(data), size);
  const auto check = [size](const std::string& file, tfpp::FileKind kind) {
    const std::string violation =
        tfpp_test::check_native_text(file, kind, static_cast<std::uint32_t>(size));
    if (violation.empty()) return;
    std::fprintf(stderr, "violation: %s\ninput:\n%s\n", violation.c_str(), file.c_str());
    std::abort();
  };
  check(text, size % 4 == 0 ? tfpp::FileKind::variables : tfpp::FileKind::configuration);
  check("resource \"a\" \"b\" {\n" + text + "\n}\n", tfpp::FileKind::configuration);
  return 0;
}
