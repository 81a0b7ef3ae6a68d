cmake_minimum_required(VERSION 4.4)
project(infra LANGUAGES CXX)

find_package(tfpp 0.13 CONFIG)
if(NOT TARGET tfpp::compiled AND tfpp_DIR)
  message(FATAL_ERROR [[
tfpp is installed, but cannot be used for the reason above.
This project needs all of tfpp, and Boost 1.81 or newer with Boost.JSON; see tfpp's docs/installing.md.
If Boost is installed under another prefix, add that to CMAKE_PREFIX_PATH.]])
elseif(NOT TARGET tfpp::compiled)
  message(FATAL_ERROR [[
This project needs tfpp 0.13 or later, and CMake found no such version.
tfpp and this project need g++ 16, CMake 4.4 and some libraries. tfpp's docs/installing.md says how to get
them. Then run these commands in a copy of tfpp's source:
    cmake -S . -B build -G Ninja -DCMAKE_BUILD_TYPE=Release
    cmake --build build
    sudo cmake --install build
The build uses all cores, and needs up to 2.5 GB of memory for each job. To limit the jobs, run:
    cmake --build build --parallel 2
If tfpp is installed under another prefix than /usr/local or /usr, configure this project with:
    cmake -S . -B build -G Ninja -DCMAKE_PREFIX_PATH=/path/to/prefix]])
endif()
find_package(Threads REQUIRED)
# Editors and clangd read build/compile_commands.json.
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
# Scanning for C++ modules slows down every build. If you use them, remove the next line.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
# With this option, a library and a program cannot share a precompiled header.
set(CMAKE_POSITION_INDEPENDENT_CODE OFF)

# All programs link this library. Add the .cpp file of each new component here.
add_library(configuration STATIC configuration.cpp)
target_link_libraries(configuration PUBLIC tfpp::compiled)
# CMake drops a definition that has a number sign, so that is written as an escape.
string(REPLACE "#" "\\043" project_directory "${PROJECT_SOURCE_DIR}")
target_compile_definitions(configuration PUBLIC "PROJECT_DIRECTORY=\"${project_directory}\"")
# Lets settings be YAML, and lets checks and plans run functions such as regex and sha256.
if(TARGET tfpp::functions)
  target_link_libraries(configuration PUBLIC tfpp::functions)
endif()

# The generator reuses this precompiled header, so it needs the library's flags. Give any compile
# option to the library, as PUBLIC.
target_precompile_headers(configuration PRIVATE <tfpp/all.hpp>)
target_link_libraries(configuration PUBLIC Threads::Threads)

# Downloads the registry and Git modules of the generated files, for checks and tests.
tfpp_install_modules(install_modules DIRECTORY .)

tfpp_add_generator(generate TOOLS main.cpp)
target_link_libraries(generate PRIVATE configuration)
target_precompile_headers(generate REUSE_FROM configuration)

# Add further files of tests here. They need no `main`.
tfpp_add_test(tests TOOLS configuration.test.cpp)
target_link_libraries(tests PRIVATE configuration)
