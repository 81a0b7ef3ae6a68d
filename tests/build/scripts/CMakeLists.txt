# SPDX-License-Identifier: BSL-1.0
add_test(NAME scripts/check_layers COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_layers.test.sh)
add_test(NAME scripts/check_dependencies COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_dependencies.test.sh)
add_test(NAME scripts/check_names COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_names.test.sh)
add_test(NAME scripts/check_reference COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_reference.test.sh)
set_tests_properties(scripts/check_reference PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME scripts/generate_attribute_blocks
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/generate_attribute_blocks.test.sh)
add_test(NAME scripts/generate_functions
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/generate_functions.test.sh)
set_tests_properties(scripts/generate_functions PROPERTIES LABELS terraform SKIP_RETURN_CODE 77)
add_test(NAME scripts/grammar_gaps
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/grammar_gaps.test.sh ${CMAKE_CXX_COMPILER})
set_tests_properties(scripts/grammar_gaps PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME scripts/lint COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint.test.sh)
set_tests_properties(scripts/lint PROPERTIES SKIP_RETURN_CODE 77)

add_executable(tfpp_counted_cases counted_cases.cpp)
target_link_libraries(tfpp_counted_cases PRIVATE tfpp_test_support)
target_precompile_headers(tfpp_counted_cases REUSE_FROM tfpp_test_support)
add_test(NAME scripts/counted_ctest
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/counted_ctest.test.sh $<TARGET_FILE:tfpp_counted_cases>)
add_test(NAME scripts/packages COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/packages.test.sh)
add_test(NAME scripts/count_gate COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/count_gate.test.sh)
add_test(NAME scripts/select_tests COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/select_tests.test.sh)
add_test(NAME scripts/comment_judge COMMAND ${PROJECT_SOURCE_DIR}/benchmarks/comments/check_judge.py)
