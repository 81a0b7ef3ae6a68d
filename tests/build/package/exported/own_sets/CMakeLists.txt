# SPDX-License-Identifier: BSL-1.0
# Contains tfpp, and puts the targets in LISTED into the export set SET.
cmake_minimum_required(VERSION 3.24)
project(parts LANGUAGES CXX)
set(TFPP_INSTALL ON)
add_subdirectory(../../../../.. tfpp)

add_library(parts STATIC ../../compiled/other.cpp)
target_link_libraries(parts PUBLIC tfpp::compiled_core tfpp::compiled tfpp::functions)
install(TARGETS parts EXPORT parts)
install(TARGETS ${LISTED} EXPORT ${SET})
install(EXPORT parts NAMESPACE team:: DESTINATION cmake)
if(NOT SET STREQUAL "parts")
  install(EXPORT ${SET} NAMESPACE team:: DESTINATION cmake)
endif()
