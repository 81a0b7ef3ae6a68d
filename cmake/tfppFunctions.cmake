# SPDX-License-Identifier: BSL-1.0
# Defines the optional target with the Terraform functions that need an outside library.

# The functions run with these policies, whichever version the calling project asks for.
cmake_policy(VERSION 4.4)

# tfpp_add_functions(FOLDER): defines tfpp_functions from FOLDER/functions if its libraries are found.
# Otherwise sets tfpp_functions_MISSING to a sentence that names them.
function(tfpp_add_functions folder)
  set(names re2 yaml crypto z utf8proc)
  # Only OpenSSL 3 has this header.
  set(headers re2/re2.h yaml.h openssl/core_names.h zlib.h utf8proc.h)
  set(packages libre2-dev libyaml-dev libssl-dev zlib1g-dev libutf8proc-dev)
  if(APPLE OR WIN32)
    list(APPEND names iconv)
    list(APPEND headers iconv.h)
    list(APPEND packages iconv)
  endif()
  # Their names on Windows.
  set(other_names_of_z zs zlib)
  set(other_names_of_crypto libcrypto)
  set(other_names_of_utf8proc utf8proc_static)
  set(libraries)
  set(includes)
  set(missing)
  # find_package would define targets, such as ZLIB::ZLIB, that the calling project may define later.
  foreach(name header package IN ZIP_LISTS names headers packages)
    find_library(TFPP_${name}_LIBRARY NAMES ${name} ${other_names_of_${name}})
    find_path(TFPP_${name}_INCLUDE_DIR ${header})
    mark_as_advanced(TFPP_${name}_LIBRARY TFPP_${name}_INCLUDE_DIR)
    if(TFPP_${name}_LIBRARY AND TFPP_${name}_INCLUDE_DIR)
      list(APPEND libraries ${TFPP_${name}_LIBRARY})
      list(APPEND includes ${TFPP_${name}_INCLUDE_DIR})
    else()
      list(APPEND missing ${package})
    endif()
  endforeach()
  if(missing)
    list(JOIN missing " " missing)
    set(tfpp_functions_MISSING "tfpp::functions needs libraries that were not found (Debian: ${missing})." PARENT_SCOPE)
    return()
  endif()

  # A recent re2.h includes Abseil, which Conan keeps in a package of its own.
  find_path(TFPP_absl_INCLUDE_DIR absl/base/call_once.h HINTS ${TFPP_re2_INCLUDE_DIR})
  mark_as_advanced(TFPP_absl_INCLUDE_DIR)
  if(TFPP_absl_INCLUDE_DIR)
    list(APPEND includes ${TFPP_absl_INCLUDE_DIR})
  endif()

  # A static RE2 needs many libraries of Abseil, which only its own package lists.
  if(TFPP_re2_LIBRARY MATCHES "\\${CMAKE_STATIC_LIBRARY_SUFFIX}$")
    find_package(re2 CONFIG QUIET GLOBAL)
    if(TARGET re2::re2)
      list(APPEND libraries re2::re2)
    endif()
  endif()

  tfpp_sources(sources ${folder} functions)
  add_library(tfpp_functions_archive STATIC EXCLUDE_FROM_ALL ${sources})
  set_target_properties(tfpp_functions_archive PROPERTIES
    OUTPUT_NAME tfpp_functions POSITION_INDEPENDENT_CODE ON UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0
    CXX_SCAN_FOR_MODULES OFF)
  target_include_directories(tfpp_functions_archive SYSTEM PRIVATE ${includes})
  target_link_libraries(tfpp_functions_archive PRIVATE tfpp::core Boost::headers ${libraries})
  # The libraries do the work.
  if(CMAKE_CXX_FLAGS_RELEASE MATCHES "-O3")
    target_compile_options(tfpp_functions_archive PRIVATE $<$<CONFIG:Release>:-O1>)
  endif()

  # No code refers to the objects by name, so the linker must be told to take them.
  add_library(tfpp_functions INTERFACE)
  target_link_libraries(tfpp_functions INTERFACE "$<LINK_LIBRARY:WHOLE_ARCHIVE,tfpp_functions_archive>")
  set_property(TARGET tfpp_functions PROPERTY TFPP_LIBRARIES ${libraries})
endfunction()

# tfpp_functions_abi(VARIABLE): sets VARIABLE to a line that names the versions of those libraries.
function(tfpp_functions_abi variable)
  get_property(libraries TARGET tfpp_functions PROPERTY TFPP_LIBRARIES)
  set(line libraries=)
  list(FILTER libraries INCLUDE REGEX /)
  foreach(library IN LISTS libraries)
    file(REAL_PATH ${library} library)
    cmake_path(GET library FILENAME library)
    string(APPEND line "${library},")
  endforeach()
  set(${variable} ${line} PARENT_SCOPE)
endfunction()
