// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/schema/item.hpp>

#include <algorithm>
#include <unordered_map>

namespace tfpp::detail {

/// The bodies that use only types which the legacy provider SDK can express. Only there does
/// Terraform let blocks stand for attributes.
class LegacyBodies {
 public:
  bool contains(SchemaItem body) {
    const void* key = Access::record(body.type()).identity();
    if (const auto known = known_.find(key); known != known_.end()) return known->second;
    const SchemaRange<SchemaItem> items = body.items();
    return known_[key] = std::ranges::all_of(items, [this](SchemaItem item) {
             return item.is_block() ? contains(item)
                                    : !item.is_nested_attribute() && is_legacy_type(item.type());
           });
  }

 private:
  static bool is_legacy_type(SchemaType type) noexcept {
    using Kind = SchemaType::Kind;
    if (type.kind() == Kind::tuple || type.kind() == Kind::object) return false;
    const SchemaType element = type.element();
    if (type.kind() == Kind::map && element.kind() == Kind::object) return false;
    return !element.is_collection() || grammar::is_primitive(value_kind(element.element().kind()));
  }

  std::unordered_map<const void*, bool> known_{};
};

}  // namespace tfpp::detail
