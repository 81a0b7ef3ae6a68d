# SPDX-License-Identifier: BSL-1.0
cmake_minimum_required(VERSION 4.4)
project(app LANGUAGES CXX)
find_package(tfpp REQUIRED)
find_package(parts REQUIRED)
add_executable(app ../../compiled/main.cpp)
target_link_libraries(app PRIVATE team::parts)
