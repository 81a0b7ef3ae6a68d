# SPDX-License-Identifier: BSL-1.0
cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)
find_package(tfpp 0.10...0.11 QUIET)
if(tfpp_FOUND)
  message(FATAL_ERROR "the upper end of a range was ignored")
endif()
# A single version is a minimum.
find_package(tfpp 0.11 REQUIRED)
add_executable(consumer ../main.cpp)
target_link_libraries(consumer PRIVATE tfpp::tfpp)

# Loading, checking and testing from headers alone, in two files of one program.
add_executable(from_headers ../compiled/main.cpp ../compiled/other.cpp)
target_link_libraries(from_headers PRIVATE tfpp::tfpp)
