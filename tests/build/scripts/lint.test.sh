#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Tests that scripts/checks/lint.py finds a flaw in each kind of new file, and leaves the listed ones alone.
set -euo pipefail
root=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../../..")
for program in git clang-tidy-22 shellcheck flake8 mypy; do
  command -v "$program" >/dev/null || { echo 'install git, clang-tidy-22, shellcheck, flake8 and mypy' && exit 77; }
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
git init -q
mkdir -p include tests scripts/checks
cp "$root"/.{clang-tidy,flake8,mypy.ini,shellcheckrc} .
printf 'include/old.hpp\nscripts/old.py\n' >scripts/checks/unlinted_files.txt
echo 'typedef int Old;' >include/old.hpp
echo 'import os' >scripts/old.py
git add .
git -c user.name=test -c user.email=test@example.com commit -qm old
echo '#include "old.hpp"' >include/new.hpp
"$root/scripts/checks/lint.py"

# finds FILE TEXT PROGRAM
finds() {
  printf '%b\n' "$2" >"$1"
  if output=$("$root/scripts/checks/lint.py" --only "$3") || [[ $output != *"$1"* ]]; then
    printf '%s finds nothing in %s:\n%s\n' "$3" "$1" "$output"
    exit 1
  fi
  rm "$1"
}

finds include/flawed.hpp 'typedef int New;' clang-tidy
finds tests/flawed.test.cpp 'typedef int New;' clang-tidy
finds scripts/flawed.cpp 'typedef int New;' clang-tidy
finds scripts/flawed '#!/bin/sh\ncd anywhere' shellcheck
finds tests/flawed.py 'import os' flake8
finds scripts/flawed.py 'def untyped(value):\n    return value' mypy

# With --changed-since, a new file counts only if it differs from that commit.
echo 'import os' >scripts/new.py
git add .
git -c user.name=test -c user.email=test@example.com commit -qm new
lint_changes() { "$root/scripts/checks/lint.py" --changed-since HEAD --only flake8; }
[[ $(lint_changes) == *'lint: skipped ('* ]]
echo 'import re' >>scripts/new.py
[[ $(lint_changes || true) == *'flake8: FAILED'* ]]

# A shallow clone lacks that commit, so every file counts.
first=$(git rev-parse HEAD~)
git clone -q --depth 1 "file://$work" shallow
cd shallow
output=$("$root/scripts/checks/lint.py" --changed-since "$first" --only flake8 || true)
[[ $output == *scripts/new.py* && $output != *scripts/old.py* ]]
