#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Tests what scripts/setup/packages.sh says on machines that lack something. Functions stand in for their programs.
# shellcheck disable=SC2317
set -euo pipefail
# shellcheck source=scripts/setup/packages.sh
source "$(dirname "${BASH_SOURCE[0]}")/../../../scripts/setup/packages.sh"

apt-get() { echo "apt-get $*" >&2 && false; }
apt-cache() { printf 'g++:\n  Installed: (none)\n  Candidate: 4:11.2.0-1ubuntu1\n'; }
as_root() { echo "as root: $*" >&2 && false; }
sudo() { false; }
old_compiler() { echo 'g++ (Ubuntu 11.4.0-1ubuntu1~22.04) 11.4.0'; }
new_compiler() { echo 'g++ (GCC) 12.1.1 20220507 (Red Hat 12.1.1-1)'; }

# refused PATTERN COMMAND...: after the command, installing must fail with output that matches.
refused() {
  local out
  if out=$({ "${@:2}" && install_missing; } 2>&1); then
    echo "no failure after ${*:2}" && false
  fi
  [[ $out =~ $1 ]] || { printf 'unexpected output after %s:\n%s\n' "${*:2}" "$out" && false; }
}

refused '^tfpp needs old_compiler 12.0 or newer, but this machine has 11.4.*first on PATH' \
  want_version old_compiler g++ 12.0
refused 'missing.*: g\+\+.*this machine has 11\.2\..[^:]*$' want_version no_compiler g++ 12.0
refused '^These packages are missing.*: some-package.*update failed.*apt-get install some-package' \
  want no_program some-package
# Before its first update, apt knows no g++, and lists the installed packages that match it as a pattern.
without_package_lists() {
  apt-cache() { printf 'dpkg:\n  Installed: 1.21.22\n  Candidate: 1.21.22\n'; }
  want_version no_compiler g++ 12.0
}
refused '^These packages are missing.*as root: apt-get .*update.*Installing g\+\+' without_package_lists
on_a_mac() {
  uname() { echo Darwin; }
  missing_packages=(g++ ninja-build boost libre2-dev valgrind)
}
refused 'xcode-select --install.*install valgrind.*: brew install ninja boost re2$' on_a_mac
(want_version new_compiler g++ 12.0 && install_missing)
old_clang() { echo 'Debian clang version 14.0.6'; }
new_clang() { echo 'Debian clang version 22.1.0 (1)'; }
CXX=old_clang refused 'needs old_clang 22.0 or newer.*docs/installing.md' want_compiler
CXX=no_compiler refused 'CXX names no_compiler' want_compiler
(CXX=new_clang want_compiler && install_missing)
with_unusable_boost() {
  as_root() { true; }
  boost_package_version() { echo 1.81; }
  boost_works() { false; }
  want_boost
}
refused 'Boost is installed, but .* cannot use it' with_unusable_boost

unset CXX
g++() { false; }
unset BOOST_ROOT Boost_ROOT Boost_DIR
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
mkdir -p "$folder/with/include/boost"
CMAKE_PREFIX_PATH=$folder/other:$folder/with boost_works
if CMAKE_PREFIX_PATH=$folder/other boost_works; then
  echo 'an unrelated prefix was taken for Boost' && false
fi
