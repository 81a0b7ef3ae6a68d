# SPDX-License-Identifier: BSL-1.0
# Tests verdicts with the other test frameworks, if they are installed.
find_package(GTest QUIET CONFIG)
find_package(Catch2 QUIET CONFIG)
find_package(doctest QUIET CONFIG)

include(CheckSourceCompiles)

# tfpp_add_framework_test(NAME TARGET HEADER): adds a test that links TARGET, or is skipped without it.
function(tfpp_add_framework_test name framework header)
  set(test testing/${name})
  # CMake finds the system's packages even for a compiler that cannot see them, such as that of conda-forge.
  if(TARGET ${framework})
    set(CMAKE_REQUIRED_LIBRARIES ${framework})
    check_source_compiles(CXX "#if !__has_include(<${header}>)\n#error\n#endif\nint main() {}" TFPP_SEES_${name})
  endif()
  if(NOT TARGET ${framework} OR NOT TFPP_SEES_${name})
    add_test(NAME ${test} COMMAND ${CMAKE_COMMAND} -E echo "install ${name}")
    set_tests_properties(${test} PROPERTIES SKIP_REGULAR_EXPRESSION "^install ")
    return()
  endif()
  set(target tfpp_${name}_tests)
  add_executable(${target} ${name}.cpp)
  target_link_libraries(${target} PRIVATE tfpp::compiled tfpp_developer_warnings ${framework})
  add_test(NAME ${test} COMMAND ${target})
endfunction()

tfpp_add_framework_test(googletest GTest::gtest_main gtest/gtest.h)
tfpp_add_framework_test(catch2 Catch2::Catch2WithMain catch2/catch.hpp)
if(TARGET tfpp_catch2_tests)
  # Two of the three cases must fail once each, and print their messages.
  set_tests_properties(testing/catch2 PROPERTIES PASS_REGULAR_EXPRESSION
    "there is no output \"name\"; found output.ip.*cannot tell why.*1 passed.*2 failed.*3 passed . 2 failed")
endif()
tfpp_add_framework_test(doctest doctest::doctest doctest/doctest.h)
if(TARGET tfpp_doctest_tests)
  set_tests_properties(testing/doctest PROPERTIES PASS_REGULAR_EXPRESSION
    "there is no output \"name\"; found output.ip.*cannot tell why.*1 passed . 2 failed.*3 passed . 2 failed")
endif()
