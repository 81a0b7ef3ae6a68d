# SPDX-License-Identifier: BSL-1.0
set(compile ${CMAKE_CXX_COMPILER} -std=c++20 -Wall -Wextra -Werror
  -I${PROJECT_SOURCE_DIR}/include -DTFPP_SEPARATE_COMPILATION -pthread ${tfpp_linker_flag}
  -- $<TARGET_FILE:tfpp_run_program> $<TARGET_FILE:tfpp_compiled> $<TARGET_FILE:Boost::json>)
set(programs ${CMAKE_CURRENT_SOURCE_DIR}/programs.test.sh)
add_test(NAME readme/programs COMMAND ${programs} ${PROJECT_SOURCE_DIR}/README.md ${compile})
add_test(NAME readme/schemas COMMAND ${programs} ${PROJECT_SOURCE_DIR}/docs/schemas.md ${compile})
add_test(NAME readme/native COMMAND ${programs} ${PROJECT_SOURCE_DIR}/docs/native-syntax.md ${compile})
# The label lets builds with other compilers skip these tests.
set_tests_properties(readme/programs readme/schemas readme/native PROPERTIES LABELS readme)
# Start the slow test early.
set_tests_properties(readme/programs PROPERTIES COST 40)
