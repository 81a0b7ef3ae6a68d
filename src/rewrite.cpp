// SPDX-License-Identifier: BSL-1.0
// Part of what load.cpp is about.
#ifndef TFPP_SEPARATE_COMPILATION
#error "This file is for programs that are compiled with -DTFPP_SEPARATE_COMPILATION"
#endif

#include <tfpp/load_directory.ipp>
#include <tfpp/rewrite.ipp>
#include <tfpp/rewrite/rewrite_loaded.ipp>
