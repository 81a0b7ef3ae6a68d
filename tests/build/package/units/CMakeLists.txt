# SPDX-License-Identifier: BSL-1.0
cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)
add_subdirectory(../../../.. tfpp)
add_executable(library ../main.cpp)
target_link_libraries(library PRIVATE tfpp::compiled_library)
add_executable(tools ../main.cpp)
target_link_libraries(tools PRIVATE tfpp::compiled)
