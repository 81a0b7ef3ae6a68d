# SPDX-License-Identifier: BSL-1.0
cmake_minimum_required(VERSION 4.4)

# version.hpp is the only source of the version.
file(STRINGS include/tfpp/version.hpp version_lines
     REGEX "^#define TFPP_VERSION_(MAJOR|MINOR|PATCH) [0-9]+$")
list(TRANSFORM version_lines REPLACE "^.* " "")
list(JOIN version_lines "." version)

project(tfpp
  VERSION ${version}
  DESCRIPTION "Terraform configurations as typed, fluent C++"
  LANGUAGES CXX)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS include/tfpp/version.hpp)

# tfpp has no C++ modules. Scanning for them would preprocess every source twice.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)

option(TFPP_CORE_ONLY "Provide only tfpp::core and tfpp::compiled_core, which need no Boost" OFF)
option(TFPP_INSTALL "Generate install rules for tfpp" ${PROJECT_IS_TOP_LEVEL})

file(GLOB_RECURSE tfpp_headers CONFIGURE_DEPENDS include/tfpp/*.hpp include/tfpp/*.ipp
  include/tfpp/*.def)

# The build tree provides the same as an installation: the headers and C++23.
add_library(tfpp_core INTERFACE)
target_sources(tfpp_core INTERFACE FILE_SET HEADERS BASE_DIRS include FILES ${tfpp_headers})
target_compile_features(tfpp_core INTERFACE cxx_std_23)
set_target_properties(tfpp_core PROPERTIES EXPORT_NAME core VERIFY_INTERFACE_HEADER_SETS OFF)
add_library(tfpp::core ALIAS tfpp_core)

# tfpp_define_library(NAME): defines the compiled library tfpp::NAME, if what it needs is found.
macro(tfpp_define_library name)
  cmake_language(CALL tfpp_add_${name} ${PROJECT_SOURCE_DIR}/src)
  if(TARGET tfpp_${name})
    add_library(tfpp::${name} ALIAS tfpp_${name})
  endif()
endmacro()

include(cmake/tfppCompiled.cmake)
tfpp_define_library(compiled_core)

if(NOT TFPP_CORE_ONLY)
  find_package(Boost 1.81 QUIET CONFIG COMPONENTS json)
  if(NOT TARGET Boost::json)
    message(FATAL_ERROR
      "tfpp::tfpp needs Boost 1.81 or newer with Boost.JSON, but CMake did not find it.\n"
      "  To get it:  see ${PROJECT_SOURCE_DIR}/docs/installing.md\n"
      "              (libboost-dev of Debian 12 is 1.74, which has no Boost.JSON)\n"
      "  If it is installed under another prefix, add that to CMAKE_PREFIX_PATH.\n"
      "  Without it: -DTFPP_CORE_ONLY=ON provides only tfpp::core, which writes but does not load.")
  endif()
  add_library(tfpp INTERFACE)
  target_link_libraries(tfpp INTERFACE tfpp::core Boost::json)
  add_library(tfpp::tfpp ALIAS tfpp)

  tfpp_define_library(compiled_library)
  tfpp_define_library(compiled)

  include(cmake/tfppFunctions.cmake)
  tfpp_define_library(functions)

  # Targets that link this compile one extra source file, unless an installation has it ready built.
  # Only that file includes Boost.Process.
  find_package(Threads REQUIRED)
  set(tfpp_terraform_source src/terraform/run_program.cpp)
  add_library(tfpp_terraform INTERFACE)
  set_target_properties(tfpp_terraform PROPERTIES EXPORT_NAME terraform)
  target_sources(tfpp_terraform INTERFACE
    $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/${tfpp_terraform_source}>)
  target_link_libraries(tfpp_terraform INTERFACE tfpp::tfpp Threads::Threads)
  add_library(tfpp::terraform ALIAS tfpp_terraform)
endif()

set_property(GLOBAL PROPERTY TFPP_SOURCE_FOLDER ${CMAKE_CURRENT_SOURCE_DIR}/src)
include(cmake/tfppGenerate.cmake)
include(cmake/tfppModules.cmake)
include(cmake/tfppPrograms.cmake)

if(TFPP_INSTALL)
  include(cmake/install.cmake)
endif()

# Projects that add tfpp as a subdirectory get no developer options, targets or flags.
if(PROJECT_IS_TOP_LEVEL)
  include(cmake/developer.cmake)
endif()
