# SPDX-License-Identifier: BSL-1.0
# Chooses between the static libraries of an installation and a build from its sources.

# The functions run with these policies, whichever version the calling project asks for.
cmake_policy(VERSION 3.24)

# tfpp_abi_of(TARGET VARIABLE): sets VARIABLE to a list of NAME=VALUE with all that decides whether
# code from TARGET's compiler and flags links with other code.
function(tfpp_abi_of target variable)
  set(flags)
  get_property(options TARGET ${target} PROPERTY COMPILE_OPTIONS)
  get_property(definitions DIRECTORY PROPERTY COMPILE_DEFINITIONS)
  get_property(own TARGET ${target} PROPERTY COMPILE_DEFINITIONS)
  list(APPEND definitions ${own})
  list(TRANSFORM definitions PREPEND -D)
  # Generator expressions have no value yet. Assume that those that could matter are in effect.
  foreach(flag IN LISTS options definitions)
    if(flag MATCHES "\\$<|>$|^SHELL:")
      string(REGEX MATCHALL "-(fsanitize=|stdlib=|fno-rtti|m32|fshort-|fpack-)[a-z,+]*" found "${flag}")
      string(REGEX MATCHALL "_(GLIBCXX|LIBCPP)_[A-Z0-9_]+(=[0-9]+)?" macros "${flag}")
      list(TRANSFORM macros PREPEND -D)
      list(APPEND flags ${found} ${macros})
    else()
      list(APPEND flags ${flag})
    endif()
  endforeach()
  set(includes)
  if(TARGET Boost::headers)
    get_property(includes TARGET Boost::headers PROPERTY INTERFACE_INCLUDE_DIRECTORIES)
  endif()

  set(configurations ${CMAKE_CONFIGURATION_TYPES})
  if(NOT configurations)
    set(configurations ${CMAKE_BUILD_TYPE})
  endif()
  foreach(configuration IN LISTS configurations)
    string(TOUPPER ${configuration} configuration)
    string(APPEND CMAKE_CXX_FLAGS " ${CMAKE_CXX_FLAGS_${configuration}}")
  endforeach()
  # Link-time optimization would hide the string, and a warning is no reason to fail.
  list(APPEND flags -fno-lto -w)

  set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)
  set(folder ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/tfpp_abi)
  try_compile(tfpp_abi_compiles ${folder} ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/tfppAbi.cpp
    CMAKE_FLAGS "-DINCLUDE_DIRECTORIES=${includes}" COMPILE_DEFINITIONS ${flags} CXX_STANDARD 20
    COPY_FILE ${folder}.a)
  set(abi layout=unknown)
  if(tfpp_abi_compiles)
    file(STRINGS ${folder}.a abi REGEX "^tfpp-abi\\|" LIMIT_COUNT 1)
    string(REPLACE "|" ";" abi "${abi}")
    list(REMOVE_ITEM abi tfpp-abi)
  endif()
  unset(tfpp_abi_compiles CACHE)
  set(${variable} compiler=${CMAKE_CXX_COMPILER_ID}
    system=${CMAKE_SYSTEM_NAME}-${CMAKE_SYSTEM_PROCESSOR} ${abi} PARENT_SCOPE)
endfunction()

# tfpp_link_to(NAME LIBRARY...): decides what tfpp::NAME stands for.
function(tfpp_link_to name)
  set_target_properties(tfpp::${name} PROPERTIES INTERFACE_LINK_LIBRARIES "${ARGN}" TFPP_IS_CHOSEN ON)
endfunction()

# tfpp_choose_functions(ARCHIVE ABI): uses ARCHIVE if it was built with the libraries that this project found.
function(tfpp_choose_functions archive abi)
  tfpp_functions_abi(line)
  if(line IN_LIST abi)
    get_property(libraries TARGET tfpp_functions PROPERTY TFPP_LIBRARIES)
    tfpp_link_to(functions "$<LINK_LIBRARY:WHOLE_ARCHIVE,${archive}>" ${libraries})
  else()
    message(STATUS "tfpp: building tfpp::functions from source, because the installed one uses other libraries")
    tfpp_link_to(functions tfpp_functions)
  endif()
endfunction()

# tfpp_choose_libraries(FOLDER): links each tfpp::NAME that is still open to the archive in FOLDER or to
# the target that builds it. FOLDER is empty if no archive may be used.
function(tfpp_choose_libraries folder)
  set(ours "")
  if(folder)
    file(STRINGS ${folder}/abi.txt built)
    tfpp_abi_of(tfpp_compiled_core ours)
    if(NOT TARGET tfpp_compiled)
      list(FILTER ours EXCLUDE REGEX "^BOOST_")
    endif()
    list(REMOVE_ITEM ours ${built})
  endif()
  if(ours)
    list(GET ours 0 reason)
    string(REGEX REPLACE "=.*" "" reason ${reason})
    message(STATUS "tfpp: building the library from source, because the installed one differs in ${reason}")
  endif()
  set(names compiled_core compiled functions)
  set(interfaces tfpp::core tfpp::tfpp)
  foreach(name interface IN ZIP_LISTS names interfaces)
    set(archive ${folder}/${CMAKE_STATIC_LIBRARY_PREFIX}tfpp_${name}${CMAKE_STATIC_LIBRARY_SUFFIX})
    if(NOT TARGET tfpp::${name})
      continue()
    endif()
    get_property(is_chosen TARGET tfpp::${name} PROPERTY TFPP_IS_CHOSEN)
    if(is_chosen)
      continue()
    elseif(NOT folder OR ours OR NOT EXISTS ${archive})
      tfpp_link_to(${name} tfpp_${name})
    elseif(name STREQUAL "functions")
      tfpp_choose_functions(${archive} "${built}")
    else()
      target_compile_definitions(tfpp::${name} INTERFACE TFPP_SEPARATE_COMPILATION)
      tfpp_link_to(${name} ${archive} ${interface})
    endif()
  endforeach()
endfunction()

# tfpp_offer_library(NAME FOLDER [HEADERS]): defines tfpp::NAME for the target tfpp_NAME. FOLDER holds the
# installed archives, if any. The choice waits for the end of the directory, when its flags are final.
# Until then it stands for the header-only target HEADERS, which is what try_compile gets.
function(tfpp_offer_library name folder)
  if(NOT EXISTS ${folder}/abi.txt OR TFPP_BUILD_FROM_SOURCE)
    set(folder "")
    if(name STREQUAL "compiled_core" AND NOT TFPP_BUILD_FROM_SOURCE)
      message(STATUS "tfpp: building the library from source if it is linked, because none is installed")
    endif()
  endif()
  # A project can export its own targets only if those that they link are imported.
  add_library(tfpp::${name} INTERFACE IMPORTED GLOBAL)
  set_property(TARGET tfpp::${name} PROPERTY INTERFACE_LINK_LIBRARIES ${ARGN})
  cmake_language(DEFER CANCEL_CALL tfpp_choice)
  cmake_language(EVAL CODE "cmake_language(DEFER ID tfpp_choice CALL tfpp_choose_libraries [[${folder}]])")
endfunction()
