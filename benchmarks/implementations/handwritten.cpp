// SPDX-License-Identifier: BSL-1.0
#include "implementations.hpp"
#include "workload_handwritten.hpp"

#include <cstring>

namespace bench {
namespace {

/// Copies the finished text. This is the lower bound for any writer.
Job copy_only(std::size_t n, Style style) {
  const auto text = std::make_shared<std::string>(workload_handwritten(n, style));
  const auto copy = std::make_shared<std::string>(text->size(), '\0');
  return [=](const std::string& path) {
    std::memcpy(copy->data(), text->data(), text->size());
    return put(*copy, path);
  };
}

}  // namespace

Implementations handwritten_implementations() {
  return {{"memcpy", copy_only}, {"handwritten", whole<workload_handwritten>}};
}

}  // namespace bench
