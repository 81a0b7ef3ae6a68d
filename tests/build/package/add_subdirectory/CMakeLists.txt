# SPDX-License-Identifier: BSL-1.0
cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)
add_subdirectory(../../../.. tfpp)
add_executable(consumer ../main.cpp)
target_link_libraries(consumer PRIVATE tfpp::tfpp)
if(TARGET tfpp_developer_warnings OR DEFINED CACHE{TFPP_BUILD_TESTS})
  message(FATAL_ERROR "tfpp's developer settings leaked into a consumer")
endif()
