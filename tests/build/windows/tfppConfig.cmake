# SPDX-License-Identifier: BSL-1.0
# Lets project.sh build a project against the library in the build folder TFPP_BUILD, without an installation.
cmake_path(SET source NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../../..)
find_package(Boost REQUIRED CONFIG COMPONENTS json)
add_library(tfpp::core INTERFACE IMPORTED)
target_include_directories(tfpp::core INTERFACE ${source}/include)
target_compile_features(tfpp::core INTERFACE cxx_std_23)
# tfppPrograms.cmake looks for these names, which an installation has too.
add_library(tfpp::installed_libtfpp_compiled STATIC IMPORTED)
set_property(TARGET tfpp::installed_libtfpp_compiled PROPERTY IMPORTED_LOCATION ${TFPP_BUILD}/libtfpp_compiled.a)
add_library(tfpp_compiled INTERFACE)
add_library(tfpp::compiled ALIAS tfpp_compiled)
target_compile_definitions(tfpp_compiled INTERFACE TFPP_SEPARATE_COMPILATION)
target_link_libraries(tfpp_compiled INTERFACE tfpp::installed_libtfpp_compiled tfpp::core Boost::json)
include(${source}/cmake/tfppGenerate.cmake)
include(${source}/cmake/tfppModules.cmake)
include(${source}/cmake/tfppPrograms.cmake)
