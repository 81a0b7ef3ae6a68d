// SPDX-License-Identifier: BSL-1.0
// What differs between systems when the tfpp tool or the generator starts.
#pragma once

namespace tfpp_generate {

/// The body of the program, which each program defines. Its arguments are UTF-8, and the standard
/// streams translate nothing.
int run_main(int argc, char** argv);

/// Returns whether `descriptor` is a terminal that understands escape sequences.
[[nodiscard]] bool is_terminal(int descriptor);

}  // namespace tfpp_generate
