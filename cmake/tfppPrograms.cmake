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
    cmake_language(DEFER DIRECTORY [[${CMAKE_SOURCE_DIR}]] CALL tfpp_precompile ${name} ${headers})
    cmake_language(DEFER DIRECTORY [[${CMAKE_SOURCE_DIR}]] CALL tfpp_link_quickly ${name} ${kind} ${library})")
endfunction()

# tfpp_precompile(NAME HEADER...): precompiles the headers, or reuses those of a program with the same flags.
function(tfpp_precompile name)
  get_property(is_chosen TARGET ${name} PROPERTY PRECOMPILE_HEADERS_REUSE_FROM SET)
  get_property(is_disabled TARGET ${name} PROPERTY DISABLE_PRECOMPILE_HEADERS)
  if(is_chosen OR is_disabled)
    return()
  endif()
  set(flags ${ARGN})
  foreach(property IN ITEMS SOURCE_DIR COMPILE_DEFINITIONS COMPILE_FEATURES COMPILE_FLAGS COMPILE_OPTIONS
      CXX_EXTENSIONS CXX_STANDARD CXX_VISIBILITY_PRESET ENABLE_EXPORTS INCLUDE_DIRECTORIES
      INTERPROCEDURAL_OPTIMIZATION LINK_LIBRARIES POSITION_INDEPENDENT_CODE PRECOMPILE_HEADERS)
    get_property(value TARGET ${name} PROPERTY ${property})
    list(APPEND flags "${property}=${value}")
  endforeach()
  string(MD5 flags "${flags}")
  get_property(owner GLOBAL PROPERTY TFPP_PRECOMPILED_${flags})
  if(owner AND NOT value)
    target_precompile_headers(${name} REUSE_FROM ${owner})
  else()
    list(TRANSFORM ARGN REPLACE "^<(.*)>$" "$<$<COMPILE_LANGUAGE:CXX>:<\\1$<ANGLE-R>>" OUTPUT_VARIABLE headers)
    target_precompile_headers(${name} PRIVATE ${headers})
    set_property(GLOBAL PROPERTY TFPP_PRECOMPILED_${flags} ${name})
  endif()
endfunction()

# tfpp_link_quickly(NAME KIND LIBRARY): GNU ld takes seconds to read the unoptimized tfpp::LIBRARY. So this
# chooses mold or lld, or else gives a test a shared copy of the library. A generator stays self-contained.
function(tfpp_link_quickly name kind library)
  get_property(directory TARGET ${name} PROPERTY SOURCE_DIR)
  get_directory_property(type DIRECTORY ${directory} DEFINITION CMAKE_BUILD_TYPE)
  string(TOUPPER "${type}" type)
  set(flags "")
  foreach(variable IN ITEMS CXX_FLAGS CXX_FLAGS_${type} EXE_LINKER_FLAGS EXE_LINKER_FLAGS_${type})
    get_directory_property(value DIRECTORY ${directory} DEFINITION CMAKE_${variable})
    string(APPEND flags " ${value}")
  endforeach()
  foreach(property IN ITEMS COMPILE_OPTIONS LINK_FLAGS LINK_LIBRARIES LINK_OPTIONS)
    get_property(value TARGET ${name} PROPERTY ${property})
    string(APPEND flags " ${value}")
  endforeach()
  get_property(linker TARGET ${name} PROPERTY LINKER_TYPE)
  get_property(optimizes TARGET ${name} PROPERTY INTERPROCEDURAL_OPTIMIZATION)
  get_property(optimizes_type TARGET ${name} PROPERTY INTERPROCEDURAL_OPTIMIZATION_${type})
  # lld cannot read the objects of g++'s link-time optimization.
  if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux" OR optimizes OR optimizes_type OR flags MATCHES "-flto|-fuse-ld|-static")
    return()
  endif()

  include(CheckLinkerFlag)
  set(CMAKE_REQUIRED_QUIET ON)
  foreach(fast IN ITEMS mold lld)
    if(NOT linker AND CMAKE_CXX_COMPILER_LOADED)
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
      OR flags MATCHES "-fvisibility=" OR TARGET tfpp::installed_libtfpp_compiled)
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
