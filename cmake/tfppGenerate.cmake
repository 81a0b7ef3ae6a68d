# SPDX-License-Identifier: BSL-1.0
# Defines tfpp_generate(). The including file sets two global properties: TFPP_SOURCE_FOLDER, which
# contains generate/, and TFPP_INSTALLED_PROGRAM, where the tfpp tool may have been installed.

# The function runs with these policies, whichever version the calling project asks for.
cmake_policy(VERSION 4.4)

# tfpp_add_class_writer(): defines tfpp_generator_code, which the tfpp tool links too.
function(tfpp_add_class_writer)
  get_property(folder GLOBAL PROPERTY TFPP_SOURCE_FOLDER)
  tfpp_sources(sources ${folder} generator)
  add_library(tfpp_generator_code INTERFACE)
  target_sources(tfpp_generator_code INTERFACE ${sources})
  target_include_directories(tfpp_generator_code INTERFACE ${folder})
  target_link_libraries(tfpp_generator_code INTERFACE tfpp::compiled)
  if(MINGW)
    target_compile_options(tfpp_generator_code INTERFACE -Wa,-mbig-obj)
    # The programs start at wmain. Deeply nested input needs the stack that Linux gives.
    target_link_options(tfpp_generator_code INTERFACE -municode LINKER:--stack,8388608)
  endif()
endfunction()

# tfpp_find_generator(VARIABLE): sets VARIABLE to the program or target that generates classes.
function(tfpp_find_generator variable)
  get_property(installed GLOBAL PROPERTY TFPP_INSTALLED_PROGRAM)
  if(TFPP_PROGRAM)
    set(generator ${TFPP_PROGRAM})
    # A rule can depend on a file, but not on a name on PATH.
    if(NOT TARGET ${generator} AND generator MATCHES "^[A-Za-z0-9_.-]+$")
      find_program(tfpp_program_on_path ${generator} NO_CACHE)
      if(tfpp_program_on_path)
        set(generator ${tfpp_program_on_path})
      endif()
    endif()
  elseif(CMAKE_CROSSCOMPILING)
    message(FATAL_ERROR "tfpp_generate: when cross-compiling, set TFPP_PROGRAM to a tfpp tool "
      "that runs on this machine.")
  elseif(TARGET tfpp_command)
    set(generator tfpp_command)
  elseif(EXISTS "${installed}")
    set(generator ${installed})
  elseif(NOT TARGET tfpp::compiled)
    message(FATAL_ERROR "tfpp_generate: the tfpp tool is not installed, and the core alone cannot "
      "build it. Set TFPP_PROGRAM to the tool, or use all of tfpp, which needs Boost.")
  else()
    set(generator tfpp_generator)
    if(NOT TARGET tfpp_generator)
      get_property(folder GLOBAL PROPERTY TFPP_SOURCE_FOLDER)
      tfpp_add_class_writer()
      add_executable(tfpp_generator EXCLUDE_FROM_ALL ${folder}/generate/main.cpp)
      target_link_libraries(tfpp_generator PRIVATE tfpp_generator_code)
      if(NOT WIN32)
        target_link_libraries(tfpp_generator PRIVATE tfpp::terraform)
      endif()
      set_target_properties(tfpp_generator PROPERTIES
        UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0 CXX_SCAN_FOR_MODULES OFF)
    endif()
  endif()
  set(${variable} ${generator} PARENT_SCOPE)
endfunction()

# tfpp_generate(NAME SCHEMA FILE... [PROVIDER SOURCE] [INCLUDE PATTERN...] [EXCLUDE PATTERN...] [REQUIRE SOURCE=CONSTRAINT...])
# tfpp_generate(NAME PROVIDER SOURCE [VERSION CONSTRAINT] [INCLUDE PATTERN...] [PROGRAM tofu])
# tfpp_generate(NAME MODULE DIRECTORY|ADDRESS [SOURCE ADDRESS] [VERSION CONSTRAINT] [SCHEMA FILE...])
#
# Defines the interface library NAME, whose headers <NAME/...> declare typed classes in the namespace
# NAME. They are generated into the build tree whenever an input changes. Paths are relative to the
# current source directory. See docs/typed-classes.md.
function(tfpp_generate name)
  set(values MODULE PROGRAM PROVIDER SOURCE VERSION)
  set(lists EXCLUDE INCLUDE REQUIRE SCHEMA)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "${values}" "${lists}")
  if(arg_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "tfpp_generate(${name}): unexpected arguments: ${arg_UNPARSED_ARGUMENTS}")
  elseif(arg_KEYWORDS_MISSING_VALUES)
    message(FATAL_ERROR "tfpp_generate(${name}): expected a value after ${arg_KEYWORDS_MISSING_VALUES}")
  elseif(NOT (arg_SCHEMA OR arg_PROVIDER OR arg_MODULE))
    message(FATAL_ERROR "tfpp_generate(${name}): expected SCHEMA, PROVIDER or MODULE")
  endif()

  set(output ${CMAKE_CURRENT_BINARY_DIR}/tfpp_generated)
  set(arguments --name=${name} --output=${output} --depfile=${output}/${name}.d)
  foreach(keyword IN LISTS values lists)
    string(TOLOWER ${keyword} option)
    string(REPLACE schema schemas option ${option})
    foreach(value IN LISTS arg_${keyword})
      list(APPEND arguments --${option}=${value})
    endforeach()
  endforeach()

  tfpp_find_generator(generator)
  # The schemas are in the depfile too; listing them here lets another command produce them.
  add_custom_command(OUTPUT ${output}/${name}/common.hpp
    COMMAND ${generator} gen ${arguments}
    DEPENDS ${generator} ${arg_SCHEMA}
    DEPFILE ${output}/${name}.d
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
    COMMENT "Generating the classes of ${name}"
    VERBATIM)
  add_custom_target(${name}_headers DEPENDS ${output}/${name}/common.hpp)
  add_library(${name} INTERFACE)
  add_dependencies(${name} ${name}_headers)
  target_include_directories(${name} INTERFACE $<BUILD_INTERFACE:${output}>)
  target_link_libraries(${name} INTERFACE tfpp::core)
endfunction()
