// SPDX-License-Identifier: BSL-1.0
// Only compiled, to count the functions that the header emits although nothing calls them.
#include <tfpp/testing.hpp>

int main() {}
