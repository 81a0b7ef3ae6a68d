# SPDX-License-Identifier: BSL-1.0
# tfpp_add_constraints(FILE... [FLAGS FLAG...]) adds one ctest entry per file. See check.sh for the
# format of the files.
function(tfpp_add_constraints)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "" "FLAGS")
  if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
    # Otherwise each case instantiates the templates of the precompiled header again.
    list(APPEND arg_FLAGS -fpch-instantiate-templates)
  endif()
  foreach(file IN LISTS arg_UNPARSED_ARGUMENTS)
    cmake_path(GET file STEM LAST_ONLY name)
    cmake_path(REPLACE_EXTENSION name "")
    add_test(NAME constraints/${name}
      COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check.sh ${CMAKE_CURRENT_SOURCE_DIR}/${file}
        ${CMAKE_CXX_COMPILER} -std=c++23 -I${PROJECT_SOURCE_DIR}/include -DTFPP_SEPARATE_COMPILATION
        ${arg_FLAGS})
    set_tests_properties(constraints/${name} PROPERTIES LABELS constraints ENVIRONMENT TFPP_CASE_STRIDE=8)
  endforeach()
endfunction()

# The harness must be able to fail.
add_test(NAME constraints/harness
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/harness.test.sh ${CMAKE_CXX_COMPILER})
tfpp_add_constraints(
  blocks.fail.cpp
  boost_json.fail.cpp
  chains.fail.cpp
  compare.fail.cpp
  conversions.fail.cpp
  diagnostics.fail.cpp
  expressions.fail.cpp
  files.fail.cpp
  includes.fail.cpp
  iteration.fail.cpp
  literals.fail.cpp
  matchers.fail.cpp
  members.fail.cpp
  ostream.fail.cpp
  own_json.fail.cpp
  sameness.fail.cpp
  settings.fail.cpp
  templates.fail.cpp
  typed.fail.cpp
  values.fail.cpp
  version.fail.cpp)

if(TARGET fixtures)
  # Naming the generated files lets `./dev test constraints` find out that it must build them.
  set(generated ${PROJECT_BINARY_DIR}/tests/tfpp_generated)
  tfpp_add_constraints(generated.fail.cpp FLAGS -I${generated} -Werror=deprecated-declarations
    -DFIXTURES=${generated}/fixtures/common.hpp -DNETWORK=${generated}/network/common.hpp)
  add_test(NAME constraints/designators COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_clang.sh designators.cpp
    -DTFPP_SEPARATE_COMPILATION -I${generated} -DFIXTURES=${generated}/fixtures/common.hpp)
  set_tests_properties(constraints/designators PROPERTIES LABELS constraints SKIP_RETURN_CODE 77)
endif()

# Views of temporaries: only clang warns.
if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
  tfpp_add_constraints(dangling_values.fail.cpp FLAGS -Werror=dangling)
else()
  # Only g++ can tell `NULL` from 0.
  tfpp_add_constraints(null.fail.cpp FLAGS -Werror=conversion-null)
endif()

# This one finds clang by itself, so it also runs in a build with g++.
add_test(NAME constraints/lifetimes COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/with_clang.sh lifetimes.cpp
  -DTFPP_SEPARATE_COMPILATION)
set_tests_properties(constraints/lifetimes PROPERTIES LABELS constraints SKIP_RETURN_CODE 77)
