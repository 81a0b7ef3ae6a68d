// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/opaque.hpp>

namespace tfpp::detail {

/// Room for something that a reader has worked out about the object with this member. It does not
/// follow copies or moves. The reader must check that it is still true; see `recall`.
struct Memo {
  Memo() = default;
  Memo(const Memo& /*other*/) noexcept {}
  Memo& operator=(const Memo& other) noexcept {
    if (this != &other) content = Opaque();
    return *this;
  }
  ~Memo() = default;

  mutable Opaque content{};
};

}  // namespace tfpp::detail
