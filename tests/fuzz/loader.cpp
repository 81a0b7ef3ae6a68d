// SPDX-License-Identifier: BSL-1.0
// The part of `tfpp::compiled` that the fuzzers of the loaders need.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "../../src/core/access.cpp"
#include "../../src/core/author.cpp"
#include "../../src/core/build.cpp"
#include "../../src/core/edit.cpp"
#include "../../src/core/evaluate.cpp"
#include "../../src/core/fill.cpp"
#include "../../src/core/native.cpp"
#include "../../src/files/places.cpp"
#include "../../src/load.cpp"
#include "../../src/rewrite.cpp"
#include "../../src/schema.cpp"
// NOLINTEND(bugprone-suspicious-include)
