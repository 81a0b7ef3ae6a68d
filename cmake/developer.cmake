# SPDX-License-Identifier: BSL-1.0
# Options and targets for working on tfpp itself. By default only the installed programs are built;
# the presets enable the rest.
option(TFPP_BUILD_TESTS "Build the tests" OFF)
option(TFPP_BUILD_EXAMPLES "Build the examples" OFF)
option(TFPP_BUILD_TOOLS "Build the command line, which is installed (needs CLI11)" ON)
option(TFPP_BUILD_BENCHMARKS "Build the benchmarks" OFF)
option(TFPP_BUILD_FUZZERS "Build the fuzzers, which need clang" OFF)
option(TFPP_STRICT "Compile with many warnings, which are errors" OFF)

set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

# ccache needs this sloppiness to cache files that use a precompiled header. Its depend mode avoids
# running the preprocessor twice on a miss.
find_program(CCACHE ccache)
if(CCACHE AND NOT DEFINED CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER
    ${CMAKE_COMMAND} -E env CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_DEPEND=1 ${CCACHE})
endif()

# Only tfpp's own programs link this. It is empty by default, so that a new compiler's warnings
# cannot break a user's build.
add_library(tfpp_developer_warnings INTERFACE)
if(TFPP_STRICT)
  target_compile_options(tfpp_developer_warnings INTERFACE
    -Wall -Wextra -Wpedantic -Wconversion -Wshadow -Werror)
  # The macros of Boost.Test use __COUNTER__.
  target_compile_options(tfpp_developer_warnings INTERFACE $<$<CXX_COMPILER_ID:Clang>:-Wno-c2y-extensions>)
endif()

# The tests are many large programs. These settings halve the time for linking them, and keep g++
# from collecting garbage below 1 GB.
if(TFPP_BUILD_TESTS AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT WIN32)
  include(CheckLinkerFlag)
  foreach(linker IN ITEMS lld gold)
    check_linker_flag(CXX -fuse-ld=${linker} TFPP_HAS_${linker})
    if(TFPP_HAS_${linker})
      set(tfpp_linker_flag -fuse-ld=${linker})
      add_link_options(${tfpp_linker_flag})
      break()
    endif()
  endforeach()
endif()
if(TFPP_BUILD_TESTS AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(tfpp_developer_warnings INTERFACE --param=ggc-min-heapsize=1048576)
endif()

# These targets were created before the settings above.
foreach(target IN ITEMS tfpp_compiled_core tfpp_compiled_library tfpp_compiled tfpp_functions_archive)
  if(NOT TARGET ${target})
    continue()
  endif()
  set_target_properties(${target} PROPERTIES
    EXPORT_COMPILE_COMMANDS ON CXX_COMPILER_LAUNCHER "${CMAKE_CXX_COMPILER_LAUNCHER}")
  target_link_libraries(${target} PRIVATE tfpp_developer_warnings)
endforeach()

# tfpp's own programs link this. It is empty if the libraries of `tfpp::functions` are missing.
add_library(tfpp_found_functions INTERFACE)
target_link_libraries(tfpp_found_functions INTERFACE $<TARGET_NAME_IF_EXISTS:tfpp_functions>)

# Shared by tfpp's programs that run Terraform; `tfpp::terraform` would compile it for each of them.
# It is installed with the other static libraries.
if(TARGET tfpp_terraform)
  tfpp_add_static_library(tfpp_run_program ${tfpp_terraform_source})
  target_link_libraries(tfpp_run_program
    PUBLIC tfpp::compiled Threads::Threads PRIVATE tfpp_developer_warnings)
  tfpp_optimize_less(-O0 ${tfpp_terraform_source})
endif()

# These need the whole library. The package tests cover the core-only build.
if(NOT TFPP_CORE_ONLY)
  enable_testing()
  if(TFPP_BUILD_FUZZERS)
    add_subdirectory(tests/fuzz)
  endif()
  foreach(part IN ITEMS TOOLS TESTS EXAMPLES BENCHMARKS)
    string(TOLOWER ${part} folder)
    if(TFPP_BUILD_${part} AND EXISTS ${PROJECT_SOURCE_DIR}/${folder}/CMakeLists.txt)
      add_subdirectory(${folder})
    endif()
  endforeach()
endif()
