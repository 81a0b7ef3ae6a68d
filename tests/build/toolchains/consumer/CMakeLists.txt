# SPDX-License-Identifier: BSL-1.0
cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)
find_package(tfpp 0.11 REQUIRED)
add_executable(consumer main.cpp)
target_link_libraries(consumer PRIVATE tfpp::tfpp)
# Warnings in tfpp's headers count too.
set_target_properties(consumer PROPERTIES NO_SYSTEM_FROM_IMPORTED ON)
target_compile_options(consumer PRIVATE -Wall -Wextra -Werror)
