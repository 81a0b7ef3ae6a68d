// SPDX-License-Identifier: BSL-1.0
// Clang passes designators to a constructor in another way than g++, which builds the other
// tests of generated classes. The linter has no such classes. The test fails without them, because
// it then sees no directive.
#if __has_include(<fixtures/needs.hpp>)
// expected-no-diagnostics
#include <fixtures/needs.hpp>

fixtures::needs::Site required_blocks_take_bare_designators() {
  return fixtures::needs::Site(
      "a", {.limits = {.region = {.mode = "m"}}, .methods = {"GET"}, .origin = {.host = "h"}});
}
#endif
