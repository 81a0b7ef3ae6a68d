#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# scripts/checks/check_dependencies.py must notice a library or a source file that is not declared.
set -euo pipefail
top=$(dirname "${BASH_SOURCE[0]}")/../../..
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
cp -r "$top"/{CMakeLists.txt,cmake,docs,include,packaging,src} "$root"
check=("$top/scripts/checks/check_dependencies.py" "$root")

"${check[@]}"
echo '#include <boost/uuid/uuid.hpp>' >>"$root/include/tfpp/load.hpp"
echo '#include <curl/curl.h>' >"$root/src/functions/fetch.cpp"
sed -i '/#include <zlib.h>/d' "$root/src/functions/compression.cpp"
output=$(! "${check[@]}")
for words in 'vcpkg.json: add boost-uuid' 'installing.md: name boost-uuid' 'feature functions: add curl' \
  'conanfile.py: require curl' 'remove zlib' 'src/functions/fetch.cpp: list it'; do
  [[ $output == *"$words"* ]] || { printf 'expected "%s" in:\n%s\n' "$words" "$output" && exit 1; }
done
