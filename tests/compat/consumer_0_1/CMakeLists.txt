# SPDX-License-Identifier: BSL-1.0
# A project for release 0.1. Its program needs TFPP_API_0_1. LIBRARY saves building tfpp::compiled.
cmake_minimum_required(VERSION 3.24)
project(app LANGUAGES CXX)

find_package(tfpp 0.1 REQUIRED)
add_executable(app ../0.1/readme/07.cpp)
target_compile_definitions(app PRIVATE TFPP_SEPARATE_COMPILATION)
target_link_libraries(app PRIVATE ${LIBRARY} tfpp::tfpp)
