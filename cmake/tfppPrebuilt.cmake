# SPDX-License-Identifier: BSL-1.0
# Chooses between the static libraries of an installation and a build from its sources.

# The functions run with these policies, whichever version the calling project asks for.
cmake_policy(VERSION 4.4)

# tfpp_abi_flags(VARIABLE TEXT): sets VARIABLE to the flags in TEXT that change the ABI or need a runtime
# library. Generator expressions have no value yet, so those in them count too.
function(tfpp_abi_flags variable text)
  string(REGEX MATCHALL "-(fsanitize=|stdlib=|fno-rtti|m32|f(un)?signed-char|fshort-|fpack-|-coverage|fprofile-)[a-z,+-]*" found "${text}")
  string(REGEX MATCHALL "_(GLIBCXX|LIBCPP)_[A-Z0-9_]+(=[0-9]+)?" macros "${text}")
  list(TRANSFORM macros PREPEND -D)
  set(${variable} ${found} ${macros} PARENT_SCOPE)
endfunction()

# tfpp_abi_of(TARGET VARIABLE): sets VARIABLE to a list of NAME=VALUE with all that decides whether
# code from TARGET's compiler and flags links with other code.
function(tfpp_abi_of target variable)
  set(flags)
  get_property(options TARGET ${target} PROPERTY COMPILE_OPTIONS)
  get_property(definitions DIRECTORY PROPERTY COMPILE_DEFINITIONS)
  get_property(own TARGET ${target} PROPERTY COMPILE_DEFINITIONS)
  list(APPEND definitions ${own})
  list(TRANSFORM definitions PREPEND -D)
  foreach(flag IN LISTS options definitions)
    if(flag MATCHES "\\$<|>$|^SHELL:")
      tfpp_abi_flags(found "${flag}")
      list(APPEND flags ${found})
    else()
      list(APPEND flags ${flag})
    endif()
  endforeach()
  set(includes)
  if(TARGET Boost::headers)
    get_property(includes TARGET Boost::headers PROPERTY INTERFACE_INCLUDE_DIRECTORIES)
    # Conan wraps each path in a condition on the configuration.
    string(REGEX REPLACE "\\$<\\$<CONFIG:[^>]*>:|\\$<BUILD_INTERFACE:|>" "" includes "${includes}")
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
    CMAKE_FLAGS "-DINCLUDE_DIRECTORIES=${includes}" COMPILE_DEFINITIONS ${flags} CXX_STANDARD 23
    COPY_FILE ${folder}.a)
  set(abi layout=unknown)
  if(tfpp_abi_compiles)
    file(STRINGS ${folder}.a abi REGEX "^tfpp-abi\\|" LIMIT_COUNT 1)
    string(REPLACE "|" ";" abi "${abi}")
    list(REMOVE_ITEM abi tfpp-abi)
  endif()
  unset(tfpp_abi_compiles CACHE)
  # These define no macro, but their code needs a runtime library.
  tfpp_abi_flags(runtime "${CMAKE_CXX_FLAGS} ${flags}")
  list(FILTER runtime INCLUDE REGEX "sanitize|coverage|profile")
  set(coverage OFF)
  if(runtime MATCHES "--coverage|-fprofile-arcs")
    set(coverage ON)
  endif()
  list(FILTER runtime EXCLUDE REGEX "^(--coverage|-fprofile-(arcs|abs-path|update))$")
  list(REMOVE_DUPLICATES runtime)
  list(JOIN runtime " " runtime)
  set(${variable} compiler=${CMAKE_CXX_COMPILER_ID}
    system=${CMAKE_SYSTEM_NAME}-${CMAKE_SYSTEM_PROCESSOR} ${abi} "instrumentation=${runtime}"
    coverage=${coverage} PARENT_SCOPE)
endfunction()

# tfpp_unmap_configurations(TARGET): makes the imported TARGET serve every configuration, although the
# project maps some to others.
function(tfpp_unmap_configurations target)
  get_cmake_property(mappings VARIABLES)
  list(FILTER mappings INCLUDE REGEX "^CMAKE_MAP_IMPORTED_CONFIG_")
  foreach(mapping IN LISTS mappings)
    string(REPLACE CMAKE_MAP MAP mapping ${mapping})
    set_property(TARGET ${target} PROPERTY ${mapping})
  endforeach()
endfunction()

# tfpp_link_to(NAME LIBRARY...): decides what tfpp::NAME stands for.
function(tfpp_link_to name)
  set_target_properties(tfpp::${name} PROPERTIES INTERFACE_LINK_LIBRARIES "${ARGN}" TFPP_IS_CHOSEN ON)
endfunction()

# tfpp_link_archive(NAME ARCHIVE LIBRARY...): makes tfpp::NAME stand for the file ARCHIVE, which needs these
# libraries. Only for a target does CMake keep the archive before them, in whatever order a project links.
function(tfpp_link_archive name archive)
  cmake_path(GET archive STEM file)
  if(NOT TARGET tfpp::installed_${file})
    add_library(tfpp::installed_${file} STATIC IMPORTED GLOBAL)
  endif()
  set_target_properties(tfpp::installed_${file} PROPERTIES
    IMPORTED_LOCATION ${archive} INTERFACE_LINK_LIBRARIES "${ARGN}")
  tfpp_unmap_configurations(tfpp::installed_${file})
  tfpp_link_to(${name} tfpp::installed_${file})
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

# tfpp_offer_run_program(FOLDER): makes tfpp::compiled bring the archive in FOLDER that runs Terraform, if there
# is one. It was compiled for tfpp::compiled, so it does not serve a header-only user of tfpp::terraform.
function(tfpp_offer_run_program folder)
  set(archive ${folder}/${CMAKE_STATIC_LIBRARY_PREFIX}tfpp_run_program${CMAKE_STATIC_LIBRARY_SUFFIX})
  if(EXISTS ${archive})
    get_property(libraries TARGET tfpp::compiled PROPERTY INTERFACE_LINK_LIBRARIES)
    tfpp_link_archive(compiled ${archive} ${libraries})
    # Each target that links tfpp::compiled inherits this property, which tfpp::terraform reads.
    set_target_properties(tfpp::compiled PROPERTIES
      COMPATIBLE_INTERFACE_BOOL TFPP_HAS_RUN_PROGRAM INTERFACE_TFPP_HAS_RUN_PROGRAM ON)
  endif()
endfunction()

# tfpp_choose_libraries(FOLDER): links each tfpp::NAME that is still open to the archive in FOLDER or to
# the target that builds it. FOLDER is empty if no archive may be used.
function(tfpp_choose_libraries folder)
  # A target has only the options that its directory had when the target was defined.
  get_property(options DIRECTORY PROPERTY COMPILE_OPTIONS)
  get_property(early TARGET tfpp_compiled_core PROPERTY COMPILE_OPTIONS)
  tfpp_abi_flags(late "${options}")
  tfpp_abi_flags(early "${early}")
  list(REMOVE_ITEM late ${early} "")
  foreach(target IN ITEMS tfpp_compiled_core tfpp_compiled_library tfpp_compiled tfpp_functions_archive)
    if(late AND TARGET ${target})
      set_property(TARGET ${target} APPEND PROPERTY COMPILE_OPTIONS "${options}" -w)
    endif()
  endforeach()
  set(ours "")
  if(folder)
    file(STRINGS ${folder}/abi.txt built)
    tfpp_abi_of(tfpp_compiled_core ours)
    get_property(sources GLOBAL PROPERTY TFPP_SOURCE_FOLDER)
    file(STRINGS ${sources}/../sources.txt digest)
    list(APPEND ours ${digest})
    file(STRINGS ${folder}/sources.txt digest)
    list(APPEND built ${digest})
    if(NOT TARGET tfpp_compiled)
      list(FILTER ours EXCLUDE REGEX "^BOOST_")
    endif()
    # A program with coverage can link any archive. Only the reverse lacks the runtime library.
    list(REMOVE_ITEM ours ${built} coverage=ON)
  endif()
  if(ours)
    list(GET ours 0 reason)
    string(REGEX REPLACE "=.*" "" reason ${reason})
    message(STATUS "tfpp: building the library from source, because the installed one differs in ${reason}")
  endif()
  set(names compiled_core compiled_library compiled functions)
  # One installed archive serves the library and the tools.
  set(files compiled_core compiled compiled functions)
  set(interfaces tfpp::core tfpp::tfpp tfpp::tfpp)
  foreach(name file interface IN ZIP_LISTS names files interfaces)
    set(archive ${folder}/${CMAKE_STATIC_LIBRARY_PREFIX}tfpp_${file}${CMAKE_STATIC_LIBRARY_SUFFIX})
    if(NOT TARGET tfpp::${name})
      continue()
    endif()
    get_property(is_chosen TARGET tfpp::${name} PROPERTY TFPP_IS_CHOSEN)
    if(is_chosen)
      continue()
    elseif(NOT folder OR ours OR NOT EXISTS ${archive})
      # Until the last directory ends, try_compile may still need the header-only form.
      set_property(TARGET tfpp::${name} PROPERTY TFPP_IS_CHOSEN ON)
      cmake_language(EVAL CODE
        "cmake_language(DEFER DIRECTORY [[${CMAKE_SOURCE_DIR}]] CALL tfpp_link_to ${name} tfpp_${name})")
    elseif(name STREQUAL "functions")
      tfpp_choose_functions(${archive} "${built}")
    else()
      target_compile_definitions(tfpp::${name} INTERFACE TFPP_SEPARATE_COMPILATION)
      tfpp_link_archive(${name} ${archive} ${interface})
      if(name STREQUAL "compiled")
        tfpp_offer_run_program(${folder})
      endif()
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
