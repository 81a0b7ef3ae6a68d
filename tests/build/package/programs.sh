#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Builds generators and tests with tfpp's CMake functions, as on a machine that has only GNU ld.
#   programs.sh GENERATOR [DIRECTORY]
# With DIRECTORY, the project is built there and kept.
set -euo pipefail
root=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../../..")
work=${2:-$(mktemp -d)}
[[ ${2:-} ]] || trap 'rm -rf "$work"' EXIT
mkdir -p "$work/part"
cd "$work"
fail() { echo "$1" && exit 1; }

cat >CMakeLists.txt <<END
cmake_minimum_required(VERSION 4.4)
project(programs CXX)
add_subdirectory("$root" tfpp)
add_subdirectory(part)
END
cat >part/CMakeLists.txt <<'END'
tfpp_add_generator(generate main.cpp)
tfpp_add_test(first FUNCTIONS yaml.test.cpp module.test.cpp)
tfpp_add_test(second FUNCTIONS module.test.cpp)
tfpp_add_test(optimized module.test.cpp)
target_compile_options(optimized PRIVATE -O1 -Werror)
END
echo 'size: 3' >part/settings.yaml
cat >part/main.cpp <<'END'
#include <tfpp/tfpp.hpp>
int main() { tfpp::Document().add(tfpp::Variable("a")).save("main.tf.json"); }
END
cat >part/yaml.test.cpp <<'END'
#include <boost/test/unit_test.hpp>
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
struct Settings { int size = 0; };
BOOST_AUTO_TEST_CASE(reads_a_file_of_its_directory) {
  BOOST_TEST(tfpp::load_value("settings.yaml").as<Settings>().size == 3);
}
END
cat >part/module.test.cpp <<'END'
#define BOOST_TEST_MODULE may_stay
#include <boost/test/unit_test.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
BOOST_AUTO_TEST_CASE(checks_a_document) {
  BOOST_TEST(tfpp::testing::checks_clean(tfpp::Document().add(tfpp::Variable("a"))));
}
END

cmake -B build -G "$1" -DTFPP_HAS_lld=OFF -DTFPP_HAS_mold=OFF
cmake --build build --parallel "$(nproc)"
ctest --test-dir build --output-on-failure | tee log
grep -q ' out of 3$' log || fail 'CTest does not find the three tests'
[[ $(find build -name '*.[gp]ch' | wc -l) == 3 ]] || fail 'two tests with the same flags do not share a precompiled header'
[[ $(readelf -d build/part/first) == *libtfpp_shared* ]] || fail 'the test does not link the shared library'
[[ $(readelf -d build/part/generate) != *libtfpp* ]] || fail 'the generator needs a library of the build'
build/part/generate
grep -q variable main.tf.json
