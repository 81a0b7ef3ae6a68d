#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# The record of tools/release_record/record_api.py must stop compiling if a returned struct gains or loses a member,
# but not if a struct of options gains one. Skipped (77) without doxygen or clang++-16.
set -uo pipefail
command -v doxygen >/dev/null || { echo 'install doxygen'; exit 77; }
command -v clang++-16 >/dev/null || { echo 'install clang-16'; exit 77; }
repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
cd "$root" && mkdir -p docs include/tfpp && ln -s "$repository/tools" . || exit
cp "$repository"/docs/{Doxyfile,reference.css,reference.dox,reference_layout.xml} docs || exit
touch include/tfpp/{src.hpp,rules.def}

fail() { echo "FAILED: $1" && exit 1; }

cat >include/tfpp/boxes.hpp <<'END'
#pragma once
#include <optional>
#include <vector>

namespace tfpp {
struct Limits { int most; };
struct Options { int depth; Limits limits; };
struct Direct { int a; int b; };
struct Listed { int a; };
struct Aliased { int a; };
struct Trailing { int a; };
struct Element { int a; };
struct Wrapped { int a; };
struct Inner { int a; };
struct Outer { std::optional<Inner> inner; };
struct Derived : Outer {};
struct Hidden {
  int shown;
  /// Internal.
  int cache;
};
struct Closed {
  int shown;

 private:
  int secret_;
};
template <class T>
struct Generic { T value; };
template <class T>
class Result {
 public:
  const T& value() const;
};
class Range {
 public:
  const Element* begin() const;
  const Element* end() const;
};
using Aliases = std::vector<Aliased>;

Direct direct(const Options& options);
std::vector<Listed> listed();
Aliases aliased();
auto trailing() -> Trailing;
Range range();
Result<Wrapped> wrapped();
Derived derived();
Hidden hidden();
Closed closed();
Generic<int> generic();
}
END
cp include/tfpp/boxes.hpp released.hpp

tools/release_record/record_api.py . >api.cpp 2>gaps || { cat gaps; fail 'writes a record'; }
diff - <(grep '^UNPACK' api.cpp) <<'END' || fail 'unpacks exactly the returned structs'
UNPACK((a<tfpp::Aliased>()), m1)
UNPACK((a<tfpp::Derived>()), m1)
UNPACK((a<tfpp::Direct>()), m1, m2)
UNPACK((a<tfpp::Element>()), m1)
UNPACK((a<tfpp::Generic<int>>()), m1)
UNPACK((a<tfpp::Hidden>()), m1, m2)
UNPACK((a<tfpp::Inner>()), m1)
UNPACK((a<tfpp::Listed>()), m1)
UNPACK((a<tfpp::Trailing>()), m1)
UNPACK((a<tfpp::Wrapped>()), m1)
END
grep -qx 'not recorded: a structured binding of tfpp::Closed' gaps || fail 'lists a struct that cannot be unpacked'

# compiles_after SED_SCRIPT: leaves out Boost, which takes most of the time.
compiles_after() {
  sed "$1" released.hpp >include/tfpp/boxes.hpp &&
    grep -v '<boost/' api.cpp | clang++-16 -std=c++20 -fsyntax-only -Wno-everything -Iinclude -xc++ - 2>errors
}

compiles_after 's/Limits limits;/& int added;/; s/int most;/& int added;/' ||
  { cat errors; fail 'accepts a new member in a struct of options'; }
compiles_after 's/int b;/& int added;/; /int cache;/d' && fail 'rejects a change of a returned struct'
grep -q "error: .*Direct" errors || fail 'rejects a new member'
grep -q "error: .*Hidden" errors || fail 'rejects the removal of an internal member'
echo passed
