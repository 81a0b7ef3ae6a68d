// SPDX-License-Identifier: BSL-1.0
// Compiles the conversion to C++ once per program; see load.cpp.
#ifndef TFPP_SEPARATE_COMPILATION
#error "Compile this file and the rest of the program with -DTFPP_SEPARATE_COMPILATION"
#endif

#include <tfpp/convert.ipp>
