# SPDX-License-Identifier: BSL-1.0
cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)
find_package(tfpp REQUIRED COMPONENTS functions)

add_executable(with main.cpp)
target_link_libraries(with PRIVATE tfpp::compiled_core tfpp::functions)
add_executable(without main.cpp)
target_link_libraries(without PRIVATE tfpp::compiled_core)

add_library(plugin MODULE plugin.cpp)
target_link_libraries(plugin PRIVATE tfpp::functions)
set_target_properties(with without PROPERTIES ENABLE_EXPORTS ON)
foreach(program IN ITEMS with without)
  target_link_libraries(${program} PRIVATE ${CMAKE_DL_LIBS})
endforeach()

add_executable(other_abi main.cpp)
target_link_libraries(other_abi PRIVATE tfpp::core tfpp::functions ${CMAKE_DL_LIBS})
target_compile_definitions(other_abi PRIVATE _GLIBCXX_USE_CXX11_ABI=0)
