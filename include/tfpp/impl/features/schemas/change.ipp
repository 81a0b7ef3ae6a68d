// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/schemas/change.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {

TFPP_INLINE std::string SchemaChange::address() const {
  std::string out = kind ? schema_address(*kind, name)
                         : detail::joined({"provider.", provider.substr(provider.rfind('/') + 1)});
  for (const std::string& step : path) out.append(".").append(step);
  return out;
}

TFPP_INLINE std::string SchemaChange::text() const {
  std::string out = is_breaking ? "! " : aspect == Aspect::added ? "+ " : "~ ";
  out.append(address()).append(": ").append(detail);
  if (needs_setter) out += "; typed classes take it in a setter, not in braces";
  for (const std::string& block : used_by)
    out.append(&block == used_by.data() ? " (used by " : ", ").append(block);
  return used_by.empty() ? out : out + ')';
}

}  // namespace tfpp
