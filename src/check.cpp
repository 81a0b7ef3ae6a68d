// SPDX-License-Identifier: BSL-1.0
// Part of what load.cpp is about.
#ifndef TFPP_SEPARATE_COMPILATION
#error "This file is for programs that are compiled with -DTFPP_SEPARATE_COMPILATION"
#endif

#include <tfpp/check.ipp>
#include <tfpp/evaluate.ipp>
