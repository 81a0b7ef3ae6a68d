// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <mutex>

namespace tfpp::detail {

/// Guards the content of every `Memo`, because several threads may read one object.
TFPP_VISIBLE inline std::mutex& memo_mutex() {
  static std::mutex mutex;
  return mutex;
}

}  // namespace tfpp::detail
