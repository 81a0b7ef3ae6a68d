// SPDX-License-Identifier: BSL-1.0
#pragma once

// Comes first in each file that compiles definitions for the whole program.

#ifndef TFPP_SEPARATE_COMPILATION
#error "Compile this file and the rest of the program with -DTFPP_SEPARATE_COMPILATION"
#endif
