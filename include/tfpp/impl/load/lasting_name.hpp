// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/lean_map.hpp>

#include <cstddef>
#include <mutex>
#include <string>

namespace tfpp::detail {

/// Returns a copy of a file's `name` that is never freed, so that blocks can point to it. Equal
/// names share one copy. Returns null for an empty name, and for new names once 16 MiB are in use.
TFPP_HIDDEN TFPP_NOINLINE inline const char* lasting_name(const std::string& name) {
  constexpr std::size_t limit = std::size_t{16} << 20U;
  constexpr std::size_t overhead = 96;
  struct Names {
    std::mutex mutex{};
    LeanSet<std::string> all{};
    std::size_t bytes = 0;
  };
  if (name.empty()) return nullptr;
  // A static document may outlive any other static object.
  static auto* const names = new Names();
  const std::scoped_lock lock(names->mutex);
  if (const auto known = names->all.find(name); known != names->all.end()) return known->c_str();
  if (names->bytes >= limit) return nullptr;
  names->bytes += name.size() + overhead;
  return names->all.insert(name).first->c_str();
}

}  // namespace tfpp::detail
