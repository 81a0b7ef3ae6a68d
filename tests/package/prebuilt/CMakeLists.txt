# SPDX-License-Identifier: BSL-1.0
cmake_minimum_required(VERSION 3.24)
project(consumer LANGUAGES CXX)
add_compile_options(${EARLY_OPTIONS})
find_package(tfpp REQUIRED COMPONENTS core)
find_package(tfpp REQUIRED)
string(APPEND CMAKE_CXX_FLAGS " ${LATE_FLAGS}")

add_executable(core ../modes/main.cpp ../modes/other.cpp)
target_link_libraries(core PRIVATE tfpp::compiled_core)
add_executable(whole ../compiled/main.cpp ../compiled/other.cpp)
target_link_libraries(whole PRIVATE tfpp::compiled)
add_executable(small ../main.cpp)
target_link_libraries(small PRIVATE tfpp::compiled)
