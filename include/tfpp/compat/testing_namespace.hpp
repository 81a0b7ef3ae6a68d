// SPDX-License-Identifier: BSL-1.0
#pragma once

// Release 0.1 had its predicates, matchers and selectors in `tfpp`.

namespace tfpp {
inline namespace v1 {
namespace testing {}
}  // namespace v1

using namespace testing;

}  // namespace tfpp
