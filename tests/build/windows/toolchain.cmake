# SPDX-License-Identifier: BSL-1.0
# Cross-compiles for Windows with clang and the libraries of mingw-w64, because no package has g++ 16 for it.
# The programs run under Wine.
set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_CXX_COMPILER clang++-22)
set(CMAKE_CXX_COMPILER_TARGET x86_64-w64-mingw32)
execute_process(COMMAND ${CMAKE_CURRENT_LIST_DIR}/../../../scripts/setup/cross.sh windows
  OUTPUT_VARIABLE cross OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
set(CMAKE_CXX_FLAGS_INIT --config=${cross})
# GNU ar and ld need minutes for these objects.
find_program(CMAKE_AR llvm-ar-22 REQUIRED)
find_program(CMAKE_RANLIB llvm-ranlib-22 REQUIRED)
set(CMAKE_EXE_LINKER_FLAGS_INIT "-pthread -Wl,--stack,8388608")
set(CMAKE_CROSSCOMPILING_EMULATOR wine)
set(Boost_DIR ${CMAKE_CURRENT_LIST_DIR} CACHE PATH "")
set(CLI11_DIR ${CMAKE_CURRENT_LIST_DIR} CACHE PATH "")
