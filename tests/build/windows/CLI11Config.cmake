# SPDX-License-Identifier: BSL-1.0
# Exposes the host's CLI11, which is header-only, without the host's other headers.
if(TARGET CLI11::CLI11)
  return()
endif()

find_path(cli11_include CLI/CLI.hpp PATHS /usr/local /usr PATH_SUFFIXES include REQUIRED)
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/cli11)
file(CREATE_LINK ${cli11_include}/CLI ${CMAKE_BINARY_DIR}/cli11/CLI SYMBOLIC)
add_library(CLI11::CLI11 INTERFACE IMPORTED)
target_include_directories(CLI11::CLI11 INTERFACE ${CMAKE_BINARY_DIR}/cli11)
