# SPDX-License-Identifier: BSL-1.0
# Defines tfpp_add_generator() and tfpp_add_test(), whose programs rebuild quickly after an edit.

# The functions run with these policies, whichever version the calling project asks for.
cmake_policy(VERSION 4.4)

# tfpp_add_generator(NAME [TOOLS] [FUNCTIONS] SOURCE...)
#
# Defines the executable NAME, which links tfpp::compiled_library. TOOLS links tfpp::compiled instead, which
# adds projects, plans, moves and conversion. FUNCTIONS also links tfpp::functions.
function(tfpp_add_generator name)
  tfpp_add_program(generator ${ARGV})
endfunction()

# tfpp_add_test(NAME [TOOLS] [FUNCTIONS] SOURCE...)
#
# Like tfpp_add_generator, for sources with Boost.Test's cases and without `main`. CTest runs the program in
# the directory of the calling CMakeLists.txt.
function(tfpp_add_test name)
  tfpp_add_program(test ${ARGV})
  if(NOT TARGET Boost::unit_test_framework)
    find_package(Boost QUIET CONFIG COMPONENTS unit_test_framework)
  endif()
  if(NOT TARGET Boost::unit_test_framework)
    message(FATAL_ERROR "tfpp_add_test(${name}) needs Boost.Test, in the version of the other Boost libraries. On Debian:
    sudo apt-get install libboost-test${Boost_VERSION_MAJOR}.${Boost_VERSION_MINOR}-dev
If it is installed under another prefix, add that to CMAKE_PREFIX_PATH.")
  endif()
  target_sources(${name} PRIVATE ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/tfppTestMain.cpp)
  target_link_libraries(${name} PRIVATE Boost::unit_test_framework)
  add_test(NAME ${name} COMMAND ${name} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  # CTest reaches a test only through directories that have enabled testing, which a function cannot do itself.
  set(directory ${CMAKE_CURRENT_SOURCE_DIR})
  while(directory)
    cmake_language(DEFER DIRECTORY ${directory} CALL enable_testing)
    get_property(directory DIRECTORY ${directory} PROPERTY PARENT_DIRECTORY)
  endwhile()
endfunction()

# tfpp_add_program(KIND NAME [TOOLS] [FUNCTIONS] SOURCE...): what both functions do.
function(tfpp_add_program kind name)
  cmake_parse_arguments(PARSE_ARGV 2 arg "TOOLS;FUNCTIONS" "" "")
  set(call "tfpp_add_${kind}(${name})")
  if(NOT arg_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "${call}: expected [TOOLS] [FUNCTIONS] and at least one source file")
  endif()
  if(NOT TARGET tfpp::compiled AND (arg_TOOLS OR arg_FUNCTIONS OR kind STREQUAL "test"))
    message(FATAL_ERROR "${call} needs all of tfpp, but only its core was found. "
      "Remove TFPP_CORE_ONLY, or COMPONENTS core from find_package.")
  elseif(arg_FUNCTIONS AND NOT TARGET tfpp::functions)
    message(FATAL_ERROR "${call}: FUNCTIONS needs RE2, libyaml, OpenSSL 3, zlib and utf8proc, and CMake did not "
      "find them all. Install them as docs/installing.md describes.")
  elseif(arg_TOOLS)
    set(library compiled)
    set(headers <tfpp/all.hpp>)
  elseif(TARGET tfpp::compiled)
    set(library compiled_library)
    set(headers <tfpp/tfpp.hpp> <tfpp/load.hpp> <tfpp/structs.hpp> <tfpp/write_hcl.hpp>)
  else()
    set(library compiled_core)
    set(headers <tfpp/tfpp.hpp>)
  endif()
  if(kind STREQUAL "test")
    list(APPEND headers <tfpp/testing.hpp> <boost/test/unit_test.hpp>)
  endif()

  add_executable(${name} ${arg_UNPARSED_ARGUMENTS})
  set_property(TARGET ${name} PROPERTY CXX_SCAN_FOR_MODULES OFF)
  target_link_libraries(${name} PRIVATE tfpp::${library})
  if(arg_FUNCTIONS)
    target_link_libraries(${name} PRIVATE tfpp::functions)
  endif()
  # The rest depends on the flags that the project gives the program, so it waits until they are final.
  cmake_language(EVAL CODE "
    cmake_language(DEFER CALL tfpp_precompile ${name} ${headers})
    cmake_language(DEFER DIRECTORY [[${CMAKE_SOURCE_DIR}]] CALL tfpp_link_quickly ${name} ${kind} ${library})")
endfunction()

# tfpp_precompile(NAME HEADER...): precompiles the headers, once for all programs with the same flags.
function(tfpp_precompile name)
  set(shared COMPILE_DEFINITIONS COMPILE_FEATURES COMPILE_FLAGS COMPILE_OPTIONS CXX_EXTENSIONS CXX_STANDARD
    CXX_VISIBILITY_PRESET INCLUDE_DIRECTORIES INTERPROCEDURAL_OPTIMIZATION LINK_LIBRARIES)
  set(flags ${CMAKE_CURRENT_BINARY_DIR} ${ARGN})
  foreach(property IN LISTS shared ITEMS DISABLE_PRECOMPILE_HEADERS ENABLE_EXPORTS POSITION_INDEPENDENT_CODE
      PRECOMPILE_HEADERS PRECOMPILE_HEADERS_REUSE_FROM SOURCES)
    get_property(own_${property} TARGET ${name} PROPERTY ${property})
    if(property IN_LIST shared)
      list(APPEND flags "${property}=${own_${property}}")
    endif()
  endforeach()
  if(own_DISABLE_PRECOMPILE_HEADERS OR own_PRECOMPILE_HEADERS_REUSE_FROM)
    return()
  endif()
  foreach(source IN LISTS own_SOURCES)
    foreach(property IN ITEMS COMPILE_DEFINITIONS COMPILE_FLAGS COMPILE_OPTIONS)
      get_source_file_property(value ${source} ${property})
      if(value OR source MATCHES "\\.c$")
        set_property(SOURCE ${source} PROPERTY SKIP_PRECOMPILE_HEADERS ON)
      endif()
    endforeach()
  endforeach()
  # A library would be compiled with -fPIC where such a program has -fPIE.
  if(own_PRECOMPILE_HEADERS OR own_POSITION_INDEPENDENT_CODE OR own_ENABLE_EXPORTS)
    target_precompile_headers(${name} PRIVATE ${ARGN})
    return()
  endif()

  # The header belongs to a library of its own, so that no program has to wait for another.
  string(MD5 flags "${flags}")
  string(SUBSTRING ${flags} 0 8 flags)
  set(owner tfpp_headers_${flags})
  if(NOT TARGET ${owner})
    file(CONFIGURE OUTPUT tfpp_units/empty.cpp CONTENT "\n")
    add_library(${owner} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/tfpp_units/empty.cpp)
    set_target_properties(${owner} PROPERTIES CXX_SCAN_FOR_MODULES OFF POSITION_INDEPENDENT_CODE OFF)
    foreach(property IN LISTS shared)
      set_property(TARGET ${owner} PROPERTY ${property} ${own_${property}})
    endforeach()
    target_precompile_headers(${owner} PRIVATE ${ARGN})
  endif()
  target_precompile_headers(${name} REUSE_FROM ${owner})
endfunction()

# tfpp_flags_of(VARIABLE NAME): sets VARIABLE to the flags of the program NAME, and of the targets that it links.
function(tfpp_flags_of variable name)
  get_property(directory TARGET ${name} PROPERTY SOURCE_DIR)
  string(TOUPPER "${CMAKE_BUILD_TYPE}" type)
  set(flags "")
  foreach(setting IN ITEMS CXX_FLAGS CXX_FLAGS_${type} EXE_LINKER_FLAGS EXE_LINKER_FLAGS_${type})
    get_directory_property(value DIRECTORY ${directory} DEFINITION CMAKE_${setting})
    string(APPEND flags " ${value}")
  endforeach()
  set(pending ${name})
  set(seen "")
  while(pending)
    list(POP_FRONT pending target)
    if(NOT TARGET ${target} OR target IN_LIST seen)
      continue()
    endif()
    list(APPEND seen ${target})
    foreach(property IN ITEMS COMPILE_OPTIONS INTERFACE_COMPILE_OPTIONS INTERFACE_LINK_OPTIONS LINK_FLAGS LINK_OPTIONS
        LINK_LIBRARIES INTERFACE_LINK_LIBRARIES INTERPROCEDURAL_OPTIMIZATION INTERPROCEDURAL_OPTIMIZATION_${type})
      get_property(value TARGET ${target} PROPERTY ${property})
      if(value AND property MATCHES "^INTERPROCEDURAL")
        set(value -flto)
      elseif(property MATCHES "LIBRARIES$")
        list(APPEND pending ${value})
      endif()
      string(APPEND flags " ${value}")
    endforeach()
  endwhile()
  string(REPLACE ";" " " flags "${flags}")
  set(${variable} "${flags}" PARENT_SCOPE)
endfunction()

# tfpp_link_quickly(NAME KIND LIBRARY): GNU ld takes seconds to read the unoptimized tfpp::LIBRARY. So this
# chooses mold or lld, or else gives a test a shared copy of the library. A generator stays self-contained.
function(tfpp_link_quickly name kind library)
  tfpp_flags_of(flags ${name})
  get_property(linker TARGET ${name} PROPERTY LINKER_TYPE)
  # lld cannot read the objects of g++'s link-time optimization, which any of several configurations may use.
  if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux" OR NOT CMAKE_CXX_COMPILER_LOADED OR CMAKE_CONFIGURATION_TYPES
      OR flags MATCHES "[ :]-(flto|fuse-ld|static)")
    return()
  endif()

  include(CheckLinkerFlag)
  set(CMAKE_REQUIRED_QUIET ON)
  foreach(fast IN ITEMS mold lld)
    if(NOT linker)
      check_linker_flag(CXX -fuse-ld=${fast} TFPP_HAS_${fast})
      if(TFPP_HAS_${fast})
        string(TOUPPER ${fast} linker)
        set_property(TARGET ${name} PROPERTY LINKER_TYPE ${linker})
      endif()
    endif()
  endforeach()

  get_property(lacks_path TARGET ${name} PROPERTY SKIP_BUILD_RPATH)
  get_property(has_other_path TARGET ${name} PROPERTY BUILD_WITH_INSTALL_RPATH)
  get_property(visibility TARGET tfpp_${library} PROPERTY CXX_VISIBILITY_PRESET)
  if(linker MATCHES "^(MOLD|LLD)$" OR NOT kind STREQUAL "test" OR lacks_path OR has_other_path OR visibility
      OR flags MATCHES "-fvisibility=|-coverage|-fprofile" OR TARGET tfpp::installed_libtfpp_compiled)
    return()
  endif()
  if(NOT TARGET tfpp_shared_${library})
    set(parts tfpp_compiled_core tfpp_compiled_library tfpp_${library})
    list(REMOVE_DUPLICATES parts)
    add_library(tfpp_shared_${library} SHARED EXCLUDE_FROM_ALL)
    tfpp_take_objects(tfpp_shared_${library} ${parts})
    target_link_libraries(tfpp_shared_${library} PRIVATE tfpp_${library})
  endif()
  # It comes first, so the linker finds nothing to take from the archives after it.
  get_property(libraries TARGET ${name} PROPERTY LINK_LIBRARIES)
  set_property(TARGET ${name} PROPERTY LINK_LIBRARIES tfpp_shared_${library} ${libraries})
endfunction()
