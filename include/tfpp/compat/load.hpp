// SPDX-License-Identifier: BSL-1.0
#pragma once

// In release 0.1, <tfpp/load.hpp> was enough for `Layout::as_loaded`.

#include <tfpp/rewrite.hpp>
