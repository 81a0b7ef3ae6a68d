# SPDX-License-Identifier: BSL-1.0
find_package(Boost 1.81 REQUIRED CONFIG COMPONENTS unit_test_framework)

# Linking Boost.Test costs half a second per file; including it would cost ten.
add_library(tfpp_test_support STATIC
  support/check_folder.cpp
  support/checked.cpp
  support/difference.cpp
  support/evaluated.cpp
  support/json_tree.cpp
  support/mutated_case.cpp
  support/preconditions.cpp
  support/random_body.cpp
  support/random_document.cpp
  support/random_module.cpp
  support/random_test_blocks.cpp
  support/random_typed_blocks.cpp
  support/random_values.cpp
  support/scratch_directory.cpp)
target_include_directories(tfpp_test_support PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_compile_definitions(tfpp_test_support PUBLIC
  $<$<NOT:$<PLATFORM_ID:Windows>>:BOOST_TEST_DYN_LINK>
  TFPP_TEST_HAS_FUNCTIONS=$<TARGET_EXISTS:tfpp_functions>
  TFPP_TESTS="${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(tfpp_test_support
  PUBLIC tfpp::compiled tfpp_found_functions tfpp_developer_warnings Boost::unit_test_framework)
# g++ blames each `BOOST_TEST(condition, a << b)` for a conversion inside Boost.Test. The option
# must follow the warnings, so it needs a target.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_library(tfpp_boost_test_options INTERFACE)
  target_compile_options(tfpp_boost_test_options INTERFACE -Wno-conversion)
  target_link_libraries(tfpp_test_support PUBLIC tfpp_boost_test_options)
endif()
# On Windows, `main` comes from build/windows/BoostConfig.cmake.
if(WIN32)
  target_sources(tfpp_test_support PRIVATE build/windows/no_terraform.cpp)
else()
  target_sources(tfpp_test_support PRIVATE support/main.cpp support/process.cpp support/terraform.cpp)
  target_link_libraries(tfpp_test_support PRIVATE tfpp_run_program)
endif()
# One precompiled header for all test binaries.
target_precompile_headers(tfpp_test_support PRIVATE
  <boost/json/value.hpp>
  support/lean_boost_test.hpp
  <string>
  <tfpp/load_directory.hpp>
  <tfpp/temporary_directory.hpp>
  <tfpp/tfpp.hpp>
  <vector>)
# This file must include Boost.Test after its #define.
set_source_files_properties(support/main.cpp PROPERTIES
  SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
set_target_properties(tfpp_test_support PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)

include(programs.cmake)

# The Boost.Test programs that do not run Terraform.
add_custom_target(tfpp_unit_tests)

# The programs that `./dev hunt` runs with new seeds.
add_custom_target(tfpp_random_tests)

# The programs of `./dev conformance`.
add_custom_target(tfpp_conformance_tests)

# tfpp_add_suite(NAME [JUDGED|CONFORMANCE] [RANDOM]): adds one program and one ctest entry.
# JUDGED programs run a real Terraform, so CI builds them with one compiler only. So do CONFORMANCE
# programs, which take long: they are built on request, and run only with `ctest -C conformance`.
# RANDOM programs contain randomized tests.
function(tfpp_add_suite name)
  cmake_parse_arguments(PARSE_ARGV 1 test "JUDGED;CONFORMANCE;RANDOM" "" "")
  set(target tfpp_${name}_tests)
  add_executable(${target} ${tests_of_${name}})
  target_link_libraries(${target} PRIVATE tfpp_test_support)
  target_precompile_headers(${target} REUSE_FROM tfpp_test_support)
  # A unity build compiles the library's templates and inline functions once per program, which is
  # six times faster.
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
  set(labels)
  set(configurations)
  if(test_CONFORMANCE)
    set(labels terraform)
    set(configurations CONFIGURATIONS conformance)
    set_target_properties(${target} PROPERTIES EXCLUDE_FROM_ALL ON)
    add_dependencies(tfpp_conformance_tests ${target})
  elseif(test_JUDGED)
    list(APPEND labels terraform)
  else()
    add_dependencies(tfpp_unit_tests ${target})
  endif()
  if(test_RANDOM)
    list(APPEND labels random)
    add_dependencies(tfpp_random_tests ${target})
  endif()
  add_test(NAME ${name} ${configurations} COMMAND ${target})
  set_tests_properties(${name} PROPERTIES LABELS "${labels}")
endfunction()

# The programs are few, because each one compiles the library's inline functions again.
tfpp_add_suite(syntax RANDOM)
tfpp_add_suite(expr RANDOM)
tfpp_add_suite(document RANDOM)
tfpp_add_suite(edit RANDOM)
tfpp_add_suite(laws RANDOM)
tfpp_add_suite(load RANDOM)
tfpp_add_suite(check RANDOM)
target_compile_definitions(tfpp_check_tests PRIVATE TFPP_DOCS="${PROJECT_SOURCE_DIR}/docs")
tfpp_add_suite(functions)
tfpp_add_suite(project RANDOM)
# unit/tools/projects/save/folder_update.test.cpp makes each of these calls fail in turn.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  foreach(call IN ITEMS open read write close fchmod chmod rename unlink mkdir rmdir)
    target_link_options(tfpp_project_tests PRIVATE LINKER:--wrap=${call})
  endforeach()
endif()

# The remaining tests need POSIX.
if(WIN32)
  return()
endif()

# This program uses destroyed objects on purpose, which a sanitizer would report.
if(NOT CMAKE_CXX_FLAGS MATCHES fsanitize)
  add_executable(tfpp_finished_chains build/toolchains/finished_chains.cpp)
  target_compile_definitions(tfpp_finished_chains PRIVATE BOOST_TEST_DYN_LINK)
  target_link_libraries(tfpp_finished_chains PRIVATE tfpp::compiled Boost::unit_test_framework)
  add_test(NAME finished_chains COMMAND tfpp_finished_chains)
endif()

tfpp_add_suite(running RANDOM)
tfpp_add_suite(check_judged CONFORMANCE RANDOM)
tfpp_add_suite(expr_judged CONFORMANCE RANDOM)
tfpp_add_suite(files_judged CONFORMANCE RANDOM)
tfpp_add_suite(laws_judged CONFORMANCE RANDOM)
# terraform/judges.sh runs these two again with other versions of Terraform and with OpenTofu.
tfpp_add_suite(functions_judged CONFORMANCE RANDOM)
target_sources(tfpp_functions_judged_tests PRIVATE support/call_judge.cpp support/console_text.cpp)
tfpp_add_suite(runner_judged JUDGED RANDOM)

# Start the slow tests first.
set_tests_properties(check expr_judged files_judged laws_judged load project PROPERTIES COST 30)

if(TARGET tfpp_command)
  tfpp_generate(fixtures SCHEMA unit/features/schemas/shapes.json
    unit/document/typed/collisions.json unit/document/typed/required.json)
  tfpp_generate(network MODULE unit/document/typed/network SOURCE ./network)
  tfpp_add_suite(tool RANDOM)
  target_link_libraries(tfpp_tool_tests PRIVATE fixtures network)
  target_compile_definitions(tfpp_tool_tests PRIVATE TFPP_COMMAND="$<TARGET_FILE:tfpp_command>")
  add_dependencies(tfpp_tool_tests tfpp_command)
endif()

add_subdirectory(build/constraints)
add_subdirectory(build/headers)
add_subdirectory(build/scripts)
add_subdirectory(docs)
add_subdirectory(unit/features/testing/frameworks)
