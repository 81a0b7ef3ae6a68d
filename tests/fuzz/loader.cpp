// SPDX-License-Identifier: BSL-1.0
// The part of `tfpp::compiled` that the fuzzers of the loaders need. load.cpp includes the core.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "../../src/load.cpp"
#include "../../src/rewrite.cpp"
#include "../../src/schema.cpp"
// NOLINTEND(bugprone-suspicious-include)
