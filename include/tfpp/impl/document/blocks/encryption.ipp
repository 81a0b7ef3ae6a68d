// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/encryption.hpp>
#include <tfpp/impl/base/inline.hpp>

#include <initializer_list>
#include <source_location>

namespace tfpp {

TFPP_INLINE EncryptionTarget& EncryptionTarget::enforced(bool on) & TFPP_LIFETIMEBOUND {
  body_.set("enforced", on);
  return *this;
}

TFPP_INLINE EncryptionTarget& EncryptionTarget::fallback(
    const EncryptionTarget& other, const std::source_location& where) & TFPP_LIFETIMEBOUND {
  body_.block("fallback", other.body(), where);
  return *this;
}

TFPP_INLINE Encryption& Encryption::remote_states(
    const EncryptionTarget& defaults, std::initializer_list<NamedEncryptionTarget> others,
    const std::source_location& where) & TFPP_LIFETIMEBOUND {
  Body body;
  body.block("default", defaults.body(), where);
  for (const NamedEncryptionTarget& other : others)
    body.block("remote_state_data_source", {other.data_source}, other.target.body(), where);
  return block("remote_state_data_sources", body, where);
}

}  // namespace tfpp
