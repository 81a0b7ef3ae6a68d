# SPDX-License-Identifier: BSL-1.0
# Defines tfpp_install_modules(). Its target runs this file as a script.

cmake_policy(VERSION 3.24)

# tfpp_install_modules(NAME DIRECTORY FOLDER [PROGRAM tofu])
#
# Defines the target NAME, which runs `terraform get` in each root of the project that is saved in FOLDER, or in
# FOLDER itself if no project is saved there. That needs no backend and no credentials of a provider.
function(tfpp_install_modules name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "DIRECTORY;PROGRAM" "")
  if(NOT DEFINED arg_DIRECTORY OR arg_UNPARSED_ARGUMENTS OR arg_KEYWORDS_MISSING_VALUES)
    message(FATAL_ERROR "tfpp_install_modules(${name}): expected DIRECTORY FOLDER [PROGRAM tofu]")
  endif()
  cmake_path(ABSOLUTE_PATH arg_DIRECTORY NORMALIZE)
  add_custom_target(${name}
    COMMAND ${CMAKE_COMMAND} "-DFOLDER=${arg_DIRECTORY}" "-DPROGRAM=${arg_PROGRAM}" -P ${CMAKE_CURRENT_FUNCTION_LIST_FILE}
    USES_TERMINAL VERBATIM)
endfunction()

# tfpp_saved_roots(VARIABLE FOLDER): sets VARIABLE to the roots that have configuration files. Only a save with
# moves records which folders are roots. After any other, local modules count too.
function(tfpp_saved_roots variable folder)
  set(roots .)
  if(EXISTS "${folder}/.tfpp-manifest.json")
    file(READ "${folder}/.tfpp-manifest.json" manifest)
    string(JSON entries ERROR_VARIABLE lacks_states GET "${manifest}" states)
    if(lacks_states)
      string(JSON entries GET "${manifest}" files)
    endif()
    string(JSON count LENGTH "${entries}")
    while(count GREATER 0)
      math(EXPR count "${count} - 1")
      string(JSON root MEMBER "${entries}" ${count})
      if(lacks_states)
        cmake_path(GET root PARENT_PATH root)
      endif()
      list(PREPEND roots "${root}")
    endwhile()
    list(REMOVE_ITEM roots "")
    list(REMOVE_DUPLICATES roots)
  endif()
  set(saved "")
  string(REGEX REPLACE "([][*?])" "[\\1]" start "${folder}")
  foreach(root IN LISTS roots)
    file(GLOB files "${start}/${root}/*.tf" "${start}/${root}/*.tf.json" "${start}/${root}/*.tofu*")
    if(files)
      list(APPEND saved "${root}")
    endif()
  endforeach()
  set(${variable} "${saved}" PARENT_SCOPE)
endfunction()

if(CMAKE_SCRIPT_MODE_FILE)
  tfpp_saved_roots(roots "${FOLDER}")
  if(roots STREQUAL "")
    message(FATAL_ERROR "There is no configuration in ${FOLDER}. Generate it first.")
  endif()
  if(PROGRAM STREQUAL "")
    unset(PROGRAM CACHE)
    find_program(PROGRAM NAMES terraform tofu REQUIRED)
  endif()
  foreach(root IN LISTS roots)
    message(STATUS "Installing the modules of ${root}")
    execute_process(COMMAND "${PROGRAM}" get WORKING_DIRECTORY "${FOLDER}/${root}" COMMAND_ERROR_IS_FATAL ANY)
  endforeach()
endif()
