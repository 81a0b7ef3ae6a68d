// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>

namespace tfpp::detail {

class DataFile;

/// A value of a file that a program's `read_value` is reading.
struct LentValue {
  DataFile* file = nullptr;
  ValueRef value{};
};
TFPP_VISIBLE inline constinit thread_local LentValue lent_value{};

}  // namespace tfpp::detail
