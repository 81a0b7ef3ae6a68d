// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "preconditions.hpp"
#include <tfpp/impl/evaluate/linked/linked.hpp>

#include <utility>

namespace tfpp_test {

/// Skips a test unless the build has `tfpp::functions`.
[[nodiscard]] inline boost::unit_test::precondition needs_linked_libraries() {
  return run_if(TFPP_TEST_HAS_FUNCTIONS != 0, false,
                "the libraries of tfpp::functions are missing");
}

/// Hides a library for its lifetime, as if the program did not link `tfpp::functions`.
template <class Library>
class Unlinked {
 public:
  Unlinked() = default;
  Unlinked(const Unlinked&) = delete;
  Unlinked& operator=(const Unlinked&) = delete;
  ~Unlinked() { tfpp::detail::linked<Library>.in_use = library_; }

 private:
  const Library* library_ = std::exchange(tfpp::detail::linked<Library>.in_use, nullptr);
};

}  // namespace tfpp_test
