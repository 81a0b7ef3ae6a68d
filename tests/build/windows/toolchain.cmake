# SPDX-License-Identifier: BSL-1.0
# Cross-compiles for Windows with mingw-w64. The programs run under Wine.
set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_CXX_COMPILER x86_64-w64-mingw32-g++-posix)
set(CMAKE_CXX_FLAGS_INIT -Wa,-mbig-obj)
# GNU ar needs minutes to index the library.
find_program(CMAKE_AR llvm-ar-22 REQUIRED)
find_program(CMAKE_RANLIB llvm-ranlib-22 REQUIRED)
set(CMAKE_CXX_LINKER_LAUNCHER ${CMAKE_CURRENT_LIST_DIR}/link.sh)
set(CMAKE_EXE_LINKER_FLAGS_INIT -Wl,--stack,8388608)
set(CMAKE_CROSSCOMPILING_EMULATOR wine)
set(Boost_DIR ${CMAKE_CURRENT_LIST_DIR} CACHE PATH "")
set(CLI11_DIR ${CMAKE_CURRENT_LIST_DIR} CACHE PATH "")
