#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# run_examples.test.sh COMPILER: a page with wrong examples must fail, for exactly those examples.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >page.md <<'PAGE'
```cpp
#include <cstdio>
int main() {
  const char* name = "web";
  std::puts("start");
}
```
```text
start
```
```cpp
std::puts(name);
```
```text
web
```
```cpp
std::puts(name);
```
```text
db
```
```cpp
std::puts("unseen");
```
```cpp
return 1;
```
PAGE
if "$here/run_examples.py" page.md "$1" -- >found; then exit 1; fi
cat found
expected=('20: the output differs' '23: the page does not show' '26: it exits with 1')
for pattern in "${expected[@]}"; do grep -q "^page.md:$pattern" found; done
(($(grep -c '^page.md:' found) == ${#expected[@]}))
