# SPDX-License-Identifier: BSL-1.0
cmake_minimum_required(VERSION 4.4)
project(parts LANGUAGES CXX)
set(CMAKE_MAP_IMPORTED_CONFIG_DEBUG Release)
add_subdirectory(earlier)
find_package(tfpp REQUIRED COMPONENTS compiled terraform OPTIONAL_COMPONENTS functions)

include(CheckCXXSourceCompiles)
set(CMAKE_REQUIRED_LIBRARIES tfpp::compiled)
check_cxx_source_compiles("#include <tfpp/version.hpp>\nint main() {}" has_tfpp)
if(NOT has_tfpp)
  message(FATAL_ERROR "try_compile cannot use tfpp::compiled")
endif()

add_library(objects OBJECT EXCLUDE_FROM_ALL ../../terraform/main.cpp)
target_link_libraries(objects PUBLIC tfpp::compiled tfpp::terraform)
add_executable(from_objects EXCLUDE_FROM_ALL)
target_link_libraries(from_objects PRIVATE objects)

add_library(parts STATIC ../../compiled/other.cpp)
target_link_libraries(parts PUBLIC tfpp::compiled)
install(TARGETS parts EXPORT parts)
install(EXPORT parts DESTINATION share/parts FILE parts-config.cmake NAMESPACE team::)
