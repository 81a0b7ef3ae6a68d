# SPDX-License-Identifier: BSL-1.0
cmake_minimum_required(VERSION 4.4)
project(parts LANGUAGES CXX)
set(TFPP_INSTALL ON)
add_subdirectory(../../../../.. tfpp)

add_library(parts STATIC ../../compiled/other.cpp)
target_link_libraries(parts PUBLIC tfpp::compiled tfpp::compiled_library tfpp::compiled_core tfpp::functions)
install(TARGETS parts EXPORT parts)
install(EXPORT parts DESTINATION share/parts FILE parts-config.cmake NAMESPACE team::)
