# SPDX-License-Identifier: BSL-1.0
add_test(NAME tools/check_layers COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_layers.test.sh)
add_test(NAME tools/check_names COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_names.test.sh)
add_test(NAME tools/check_reference COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_reference.test.sh)
set_tests_properties(tools/check_reference PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME tools/generate_functions
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/generate_functions.test.sh)
set_tests_properties(tools/generate_functions PROPERTIES LABELS terraform SKIP_RETURN_CODE 77)
add_test(NAME tools/grammar_gaps
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/grammar_gaps.test.sh ${CMAKE_CXX_COMPILER})
set_tests_properties(tools/grammar_gaps PROPERTIES SKIP_RETURN_CODE 77)
