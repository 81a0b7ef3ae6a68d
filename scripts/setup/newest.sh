# SPDX-License-Identifier: BSL-1.0
# shellcheck shell=bash
# Sourced in the top folder. `use_newest_toolchain` installs the newest g++, Boost and CMake of conda-forge in
# build/newest-toolchain, and selects them for the rest of the script. Delete that folder to get newer ones.
use_newest_toolchain() {
  local prefix=$PWD/build/newest-toolchain
  if [[ ! -x $prefix/bin/cmake ]]; then
    if ! command -v micromamba >/dev/null; then
      echo 'install micromamba to get the newest g++, Boost and CMake'
      return 77
    fi
    micromamba create -y -q -p "$prefix" -c conda-forge --file scripts/setup/conda-packages.txt &&
      micromamba install -y -q -p "$prefix" -c conda-forge gtest doctest || return
  fi
  export PATH=$prefix/bin:$PATH CMAKE_PREFIX_PATH=$prefix CPLUS_INCLUDE_PATH=$prefix/include CXX=g++
  printf '%s, Boost %s, %s\n' "$(g++ --version | head -n 1)" \
    "$(sed -nE 's/^#define BOOST_LIB_VERSION "(.*)_(.*)"$/\1.\2/p' "$prefix/include/boost/version.hpp")" \
    "$(cmake --version | head -n 1)"
}
