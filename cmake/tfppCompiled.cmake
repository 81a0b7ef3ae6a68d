# SPDX-License-Identifier: BSL-1.0
# Defines the static libraries from tfpp's sources. The consuming project builds them with its own
# compiler and flags, and only if a target links them.

# The functions run with these policies, whichever version the calling project asks for.
cmake_policy(VERSION 3.24)

# tfpp_sources(VARIABLE FOLDER GROUP...): sets VARIABLE to the sources of these groups in FOLDER.
function(tfpp_sources variable folder)
  set(core_hottest core/build.cpp)
  set(core_hot core/native.cpp)
  set(core_cold core/access.cpp core/author.cpp core/edit.cpp core/evaluate.cpp core/fill.cpp)
  set(hot load.cpp)
  set(cold check.cpp convert.cpp project.cpp rewrite.cpp schema.cpp testing.cpp)
  # Without CMake, the two groups above include these and the core.
  set(cold_parts files/places.cpp project/plans.cpp project/predicates.cpp project/save.cpp)
  set(functions functions/charsets.cpp functions/compression.cpp functions/crypto.cpp functions/numbers.cpp
    functions/patterns.cpp functions/unicode.cpp functions/yaml.cpp)
  set(generator generate/class_writer.cpp generate/generate.cpp generate/inputs.cpp generate/library.cpp
    generate/providers.cpp generate/start.cpp)
  set(sources "")
  foreach(group IN LISTS ARGN)
    list(APPEND sources ${${group}})
  endforeach()
  list(SORT sources)
  list(TRANSFORM sources PREPEND ${folder}/)
  set(${variable} ${sources} PARENT_SCOPE)
endfunction()

# tfpp_add_static_library(NAME SOURCE...): the settings that the libraries share.
function(tfpp_add_static_library name)
  add_library(${name} STATIC EXCLUDE_FROM_ALL ${ARGN})
  # It may become part of a shared library.
  set_target_properties(${name} PROPERTIES POSITION_INDEPENDENT_CODE ON)
  target_compile_definitions(${name} PUBLIC TFPP_SEPARATE_COMPILATION)
  # Without this, g++ does not inline one function of the library into another.
  target_compile_options(${name} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
  # Unoptimized objects have more sections than the default Windows format allows.
  if(MINGW)
    target_compile_options(${name} PRIVATE -Wa,-mbig-obj)
  endif()
endfunction()

# tfpp_optimize_less(LEVEL SOURCE...): in a Release build, compiles these at LEVEL, unless the project
# has replaced the flags of that configuration.
function(tfpp_optimize_less level)
  if(CMAKE_CXX_FLAGS_RELEASE MATCHES "-O3")
    set_property(SOURCE ${ARGN} APPEND PROPERTY COMPILE_OPTIONS $<$<CONFIG:Release>:${level}>)
  endif()
endfunction()

# tfpp_add_compiled_core(FOLDER): defines tfpp_compiled_core from FOLDER/core.
function(tfpp_add_compiled_core folder)
  tfpp_sources(sources ${folder} core_hottest core_hot core_cold)
  tfpp_add_static_library(tfpp_compiled_core ${sources})
  target_link_libraries(tfpp_compiled_core PUBLIC tfpp::core)
  tfpp_sources(cold ${folder} core_cold)
  tfpp_optimize_less(-O1 ${cold})
  tfpp_sources(hot ${folder} core_hot)
  tfpp_optimize_less(-O2 ${hot})
endfunction()

# tfpp_add_compiled(FOLDER): defines tfpp_compiled from FOLDER. It also holds the objects of the core,
# so a program needs only one of the two archives.
function(tfpp_add_compiled folder)
  tfpp_sources(sources ${folder} hot cold cold_parts)
  tfpp_add_static_library(tfpp_compiled $<TARGET_OBJECTS:tfpp_compiled_core> ${sources})
  add_dependencies(tfpp_compiled tfpp_compiled_core)
  target_compile_definitions(tfpp_compiled PRIVATE TFPP_SUBFOLDERS_ARE_COMPILED)
  target_link_libraries(tfpp_compiled PUBLIC tfpp::tfpp)
  tfpp_sources(cold ${folder} cold cold_parts)
  tfpp_optimize_less(-O1 ${cold})
  # Unoptimized, the names of their sections overflow the string table of the Windows format.
  if(MINGW)
    set_property(SOURCE ${folder}/project.cpp ${folder}/project/plans.cpp ${folder}/project/save.cpp
      APPEND PROPERTY COMPILE_OPTIONS -O1)
  endif()
  tfpp_sources(hot ${folder} hot)
  tfpp_optimize_less(-O2 ${hot})
  # With its default inlining limits, g++ leaves parts of Boost.JSON's parser out of line, which
  # makes loading 10 % slower.
  set_property(SOURCE ${hot} APPEND PROPERTY COMPILE_OPTIONS
    "$<$<CXX_COMPILER_ID:GNU>:--param=inline-unit-growth=400;--param=max-inline-insns-single=400>")
endfunction()
