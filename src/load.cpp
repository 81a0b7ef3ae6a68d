// SPDX-License-Identifier: BSL-1.0
// Compiles the loader once per program. The CMake target `tfpp::compiled` builds this file. Without
// CMake, compile the files in this directory and pass -DTFPP_SEPARATE_COMPILATION for every file
// that includes tfpp.
#ifndef TFPP_SEPARATE_COMPILATION
#error "Compile this file and the rest of the program with -DTFPP_SEPARATE_COMPILATION"
#endif

#include <tfpp/load.ipp>
