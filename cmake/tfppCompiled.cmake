# SPDX-License-Identifier: BSL-1.0
# Defines the static libraries from tfpp's sources. The consuming project builds them with its own
# compiler and flags, and only if a target links them.

# The functions run with these policies, whichever version the calling project asks for.
cmake_policy(VERSION 4.4)

# tfpp_sources(VARIABLE FOLDER GROUP...): sets VARIABLE to the sources of these groups in FOLDER.
function(tfpp_sources variable folder)
  # The units of the compiled libraries.
  set(core core/access.cpp core/author.cpp core/build.cpp core/edit.cpp core/evaluate.cpp core/fill.cpp
    core/native.cpp)
  set(files files/places.cpp load.cpp rewrite.cpp schema.cpp)
  set(checking check.cpp testing.cpp)
  set(tools convert.cpp project.cpp project/plans.cpp project/predicates.cpp project/save.cpp)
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
  set_target_properties(${name} PROPERTIES POSITION_INDEPENDENT_CODE ON CXX_SCAN_FOR_MODULES OFF)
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

# tfpp_joined_units(VARIABLE): sets VARIABLE to the units that this build compiles as one file each, so
# that it reads their headers only once.
function(tfpp_joined_units variable)
  string(TOUPPER "${CMAKE_BUILD_TYPE}" configuration)
  get_property(options DIRECTORY PROPERTY COMPILE_OPTIONS)
  get_property(has_several_configurations GLOBAL PROPERTY GENERATOR_IS_MULTI_CONFIG)
  set(flags " ${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_${configuration}} ${options} ")
  if(WIN32 OR has_several_configurations OR (DEFINED CMAKE_UNITY_BUILD AND NOT CMAKE_UNITY_BUILD))
    # A whole unit is too large for the object format of Windows.
    set(units "")
  elseif(NOT flags MATCHES "[ ;:]-O[^0]")
    set(units core files checking tools)
  elseif(NOT flags MATCHES "[ ;:]-g[^0]")
    # The others have hot code with its own flags, and small programs link only parts of them.
    set(units checking tools)
  else()
    # Optimizing a whole unit with debug information takes too much memory.
    set(units "")
  endif()
  set(${variable} ${units} PARENT_SCOPE)
endfunction()

# tfpp_set_source_flags(FOLDER SOURCE): optimizes a source as far as that pays.
function(tfpp_set_source_flags folder source)
  cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${folder} OUTPUT_VARIABLE name)
  if(name STREQUAL "load.cpp" OR name STREQUAL "core/native.cpp")
    tfpp_optimize_less(-O2 ${source})
  elseif(NOT name STREQUAL "core/build.cpp")
    tfpp_optimize_less(-O1 ${source})
  endif()
  # With its default inlining limits, g++ leaves parts of Boost.JSON's parser out of line, which
  # makes loading 10 % slower.
  if(name STREQUAL "load.cpp")
    set_property(SOURCE ${source} APPEND PROPERTY COMPILE_OPTIONS
      "$<$<CXX_COMPILER_ID:GNU>:--param=inline-unit-growth=400;--param=max-inline-insns-single=400>")
  endif()
  # Unoptimized, the names of their sections overflow the string table of the Windows format.
  if(MINGW AND name MATCHES "^(check|project|project/plans|project/save)\\.cpp$")
    set_property(SOURCE ${source} APPEND PROPERTY COMPILE_OPTIONS -O1)
  endif()
endfunction()

# tfpp_write_unit(VARIABLE UNIT SOURCE...): writes a file that includes the sources, and sets VARIABLE to it.
function(tfpp_write_unit variable unit)
  set(file ${CMAKE_CURRENT_BINARY_DIR}/tfpp_units/${unit}.cpp)
  set(text "")
  foreach(source IN LISTS ARGN)
    string(APPEND text "#include \"${source}\"  // NOLINT\n")
  endforeach()
  file(CONFIGURE OUTPUT ${file} CONTENT "@text@" @ONLY)
  set_property(SOURCE ${file} PROPERTY SKIP_UNITY_BUILD_INCLUSION ON)
  set(${variable} ${file} PARENT_SCOPE)
endfunction()

# tfpp_add_units(NAME FOLDER UNIT...): defines the static library NAME from these units.
function(tfpp_add_units name folder)
  tfpp_add_static_library(${name})
  # g++ then collects no garbage below about 1.3 GB, which saves time, and sooner above, which saves memory.
  target_compile_options(${name} PRIVATE
    "$<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1048576;--param=ggc-min-expand=30>")
  tfpp_joined_units(joined)
  foreach(unit IN LISTS ARGN)
    tfpp_sources(sources ${folder} ${unit})
    if(unit IN_LIST joined)
      tfpp_write_unit(sources ${unit} ${sources})
    endif()
    foreach(source IN LISTS sources)
      tfpp_set_source_flags(${folder} ${source})
    endforeach()
    target_sources(${name} PRIVATE ${sources})
  endforeach()
endfunction()

# tfpp_take_objects(NAME LIBRARY...): puts the objects of these libraries into the archive of NAME too, so
# that a program needs only one archive, and a project compiles nothing twice.
function(tfpp_take_objects name)
  foreach(library IN LISTS ARGN)
    target_sources(${name} PRIVATE $<TARGET_OBJECTS:${library}>)
    add_dependencies(${name} ${library})
  endforeach()
endfunction()

# tfpp_add_compiled_core(FOLDER): defines tfpp_compiled_core from FOLDER/core.
function(tfpp_add_compiled_core folder)
  tfpp_add_units(tfpp_compiled_core ${folder} core)
  target_link_libraries(tfpp_compiled_core PUBLIC tfpp::core)
endfunction()

# tfpp_add_compiled_library(FOLDER): defines tfpp_compiled_library, which lacks only the tools.
function(tfpp_add_compiled_library folder)
  tfpp_add_units(tfpp_compiled_library ${folder} checking files)
  tfpp_take_objects(tfpp_compiled_library tfpp_compiled_core)
  target_link_libraries(tfpp_compiled_library PUBLIC tfpp::tfpp)
endfunction()

# tfpp_add_compiled(FOLDER): defines tfpp_compiled, which has the library and the tools.
function(tfpp_add_compiled folder)
  tfpp_add_units(tfpp_compiled ${folder} tools)
  tfpp_take_objects(tfpp_compiled tfpp_compiled_core tfpp_compiled_library)
  target_link_libraries(tfpp_compiled PUBLIC tfpp::tfpp)
endfunction()
