// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar/address_words.hpp>

#include <compare>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {

/// The name of an object of a module, as expressions refer to it.
struct Address {
  AddressKind kind = AddressKind::unknown;
  /// The type of a resource, data source, ephemeral resource or action; else empty.
  std::string type{};
  /// The name of the object: `web` of `aws_instance.web`, `key` of `each.key`.
  std::string name{};

  /// As Terraform writes it. A managed resource whose type looks like another kind of object gets
  /// the prefix `resource.`.
  [[nodiscard]] std::string text() const {
    std::string out(prefix());
    for (const std::string& part : {type, name}) {
      if (part.empty()) continue;
      if (!out.empty()) out += '.';
      out += part;
    }
    return out;
  }

  friend auto operator<=>(const Address&, const Address&) = default;

 private:
  [[nodiscard]] std::string_view prefix() const noexcept {
    if (kind == AddressKind::resource && detail::find_address_root(type) == nullptr) return "";
    for (const detail::AddressRoot& root : detail::address_roots) {
      if (root.kind == kind) return root.word;
    }
    return "";
  }
};

}  // namespace v1
}  // namespace tfpp
