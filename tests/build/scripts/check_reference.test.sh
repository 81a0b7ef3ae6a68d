#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# scripts/checks/check_reference.py must accept a documented header and report each kind of gap. Skipped (77)
# without doxygen.
set -uo pipefail
command -v doxygen >/dev/null || { echo 'install doxygen'; exit 77; }
repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
cd "$root" && mkdir -p include/tfpp pages && ln -s "$repository"/{docs,scripts} . || exit

check() {
  # reference.dox describes the library's own classes, which these headers lack.
  { cat docs/Doxyfile; echo 'GENERATE_HTML = NO'; echo 'EXCLUDE += docs/reference.dox'; } | TFPP_PAGES=pages doxygen - &&
    scripts/checks/check_reference.py xml .
}

cat >include/tfpp/good.hpp <<'END'
#pragma once

/// Boxes.
namespace tfpp {
namespace detail {
[[noreturn]] void fail();
}
/// A box.
///
///     Box().put(1, 2);
class Box {
 public:
  Box(const Box& other);
  /// Stores `value` under `key`.
  /// @throws Error if the box is full.
  void put(int key, int value, bool replace = true) {
    detail::fail();
  }
  void put(int key);
  bool operator==(const Box& other) const;
  /// @private
  void link(int from, int to);

 private:
  void grow();
};
}
END
check || exit 1

cat >include/tfpp/bad.hpp <<'END'
namespace tfpp {
struct Bag {
  void clear();
};
/// Adds to `a`.
///
///     add(1, 2)
inline void add(int a, int b) {
  detail::fail();
}
/// @throws Error always.
inline void stop() {
  throw 1;
}
}
END
output=$(check) && { echo 'expected the check to fail'; exit 1; }
diff -u - <(echo "$output") <<'END'
include/tfpp/bad.hpp:1: <tfpp/bad.hpp> lacks a header comment
include/tfpp/bad.hpp:2: tfpp::Bag lacks a description
include/tfpp/bad.hpp:3: tfpp::Bag::clear lacks a description, an example
include/tfpp/bad.hpp:8: tfpp::add lacks the parameter `b`, @throws
include/tfpp/bad.hpp:12: tfpp::stop lacks a description, an example
reference: 3 of 8 headers, types and functions are documented
END
