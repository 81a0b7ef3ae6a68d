# SPDX-License-Identifier: BSL-1.0
set(compile ${CMAKE_CXX_COMPILER} -std=c++23 -Wall -Wextra -Werror
  -I${PROJECT_SOURCE_DIR}/include -DTFPP_SEPARATE_COMPILATION -pthread ${tfpp_linker_flag})
set(library $<TARGET_FILE:tfpp_compiled_library>)
set(tools $<TARGET_FILE:tfpp_run_program> $<TARGET_FILE:tfpp_compiled>)
set(link $<TARGET_FILE:Boost::json> $<TARGET_FILE:Boost::unit_test_framework>)
if(TARGET tfpp_functions)
  get_property(libraries TARGET tfpp_functions PROPERTY TFPP_LIBRARIES)
  list(APPEND link -Wl,--whole-archive $<TARGET_FILE:tfpp_functions_archive> -Wl,--no-whole-archive ${libraries})
endif()
set(programs ${CMAKE_CURRENT_SOURCE_DIR}/run_examples.py)

# The label lets builds with other compilers skip these tests.
add_test(NAME readme/predicates COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/predicates.test.sh)
set_tests_properties(readme/predicates PROPERTIES LABELS readme)
if(TARGET tfpp_command)
  add_test(NAME readme/commands
    COMMAND ${PROJECT_SOURCE_DIR}/scripts/generate/command_reference.py --check $<TARGET_FILE:tfpp_command>)
  set_tests_properties(readme/commands PROPERTIES LABELS readme)
endif()

add_executable(tfpp_debugged debugged.cpp)
target_link_libraries(tfpp_debugged PRIVATE tfpp::compiled_core tfpp_developer_warnings)
target_compile_options(tfpp_debugged PRIVATE -O0 -g)
add_test(NAME readme/debugger COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/debugger.test.sh $<TARGET_FILE:tfpp_debugged>)
set_tests_properties(readme/debugger PROPERTIES LABELS readme SKIP_RETURN_CODE 77)

# Linked into the guides' programs; it writes out each document that they hold.
add_library(tfpp_record_documents STATIC EXCLUDE_FROM_ALL record_documents.cpp)
target_link_libraries(tfpp_record_documents PRIVATE tfpp::compiled_library tfpp_developer_warnings)
set(recorder -Wl,--whole-archive $<TARGET_FILE:tfpp_record_documents> -Wl,--no-whole-archive)
# The destructors and assignments of Document.
foreach(member D1Ev D2Ev aSERKS0_ aSEOS0_)
  list(APPEND recorder -Wl,--wrap=_ZN4tfpp8Document${member})
endforeach()
set(records ${CMAKE_CURRENT_BINARY_DIR}/records)

# The guides take too long for `./dev test`. `.ci/run docs` runs them with `ctest -C docs`.
file(GLOB pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/*.md ${PROJECT_SOURCE_DIR}/docs/recipes/*.md
  ${PROJECT_SOURCE_DIR}/docs/reference/*.md)
# The pages that the manual lists under the library must link without the tools.
file(READ ${PROJECT_SOURCE_DIR}/docs/README.md manual)
string(REGEX MATCH "\n\\| The library .*\n\\| The tools " library_guides "${manual}")
string(REGEX MATCH "\n\\| \\| The library [^\n]*" library_reference "${manual}")
if(NOT library_guides OR NOT library_reference)
  message(FATAL_ERROR "docs/README.md no longer lists the library's pages as this file expects")
endif()
foreach(page IN LISTS pages)
  cmake_path(RELATIVE_PATH page BASE_DIRECTORY ${PROJECT_SOURCE_DIR}/docs OUTPUT_VARIABLE path)
  set(archives ${tools})
  if("${library_guides}${library_reference}" MATCHES "\\(${path}\\)")
    set(archives ${library})
  endif()
  file(STRINGS ${page} includes REGEX "^#include")
  cmake_path(GET page STEM name)
  # typed-classes.md needs a project; package/generate/run.sh follows it.
  if(includes AND NOT name STREQUAL "typed-classes")
    add_test(NAME docs/${name} CONFIGURATIONS docs
      COMMAND ${programs} ${page} ${compile} -- ${recorder} ${archives} ${link})
    set_tests_properties(docs/${name} PROPERTIES ENVIRONMENT TFPP_RECORDS=${records} FIXTURES_SETUP records
      ENVIRONMENT_MODIFICATION PATH=path_list_prepend:${PROJECT_BINARY_DIR}/tools/tfpp SKIP_RETURN_CODE 77)
  endif()
endforeach()
add_test(NAME docs/front_page CONFIGURATIONS docs
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/front_page.test.sh ${library})
set_tests_properties(docs/front_page PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME docs/run_examples/mistakes CONFIGURATIONS docs
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run_examples.test.sh ${CMAKE_CXX_COMPILER})

if(TARGET tfpp_command)
  add_test(NAME docs/check_schemas CONFIGURATIONS docs
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_schemas.py $<TARGET_FILE:tfpp_command> ${records} ${pages})
  add_test(NAME docs/check_schemas/mistakes CONFIGURATIONS docs
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_schemas.test.sh $<TARGET_FILE:tfpp_command>
      ${compile} -- ${recorder} ${library} ${link})
  set_tests_properties(docs/check_schemas PROPERTIES FIXTURES_REQUIRED records)
  set_tests_properties(docs/check_schemas docs/check_schemas/mistakes PROPERTIES SKIP_RETURN_CODE 77)
endif()
