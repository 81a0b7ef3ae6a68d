// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/merge.hpp>  // Forwards a path of release 0.1.
