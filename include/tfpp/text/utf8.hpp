// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/utf8.hpp>  // Forwards a path of release 0.1.
