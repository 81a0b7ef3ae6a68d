# SPDX-License-Identifier: BSL-1.0
add_test(NAME readme/programs
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/programs.test.sh ${PROJECT_SOURCE_DIR}/README.md
    ${CMAKE_CXX_COMPILER} -std=c++20 -Wall -Wextra -Werror
    -I${PROJECT_SOURCE_DIR}/include -DTFPP_SEPARATE_COMPILATION -pthread
    -- ${PROJECT_SOURCE_DIR}/${tfpp_terraform_source} $<TARGET_FILE:tfpp_compiled>
    $<TARGET_FILE:Boost::json>)
add_test(NAME readme/consumers
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/consumers.test.sh ${PROJECT_SOURCE_DIR}/README.md
    ${CMAKE_CXX_COMPILER})
# The label lets builds with other compilers skip these tests.
set_tests_properties(readme/programs readme/consumers PROPERTIES LABELS readme)
# Start the slow test early.
set_tests_properties(readme/programs PROPERTIES COST 40)
