// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/view/walk.hpp>

#include <source_location>
#include <string>
#include <string_view>
#include <vector>

/// Collects the references from a block to other objects in its module.
namespace tfpp {
inline namespace v1 {

/// A reference from a block to an object in the same module.
/// @see https://developer.hashicorp.com/terraform/language/expressions/references
struct BlockReference {
  /// The address of the referring block, such as `aws_instance.web`.
  std::string from{};
  /// The path within that block, such as `tags.Name` or `depends_on[0]`.
  std::string path{};
  /// The address of the target, such as `var.env`, `module.net` or `provider.aws.west`.
  std::string to{};
  /// The C++ source location where the referring block was built.
  std::source_location where{};

  /// Compares all members except `where`.
  friend bool operator==(const BlockReference& a, const BlockReference& b) {
    return a.from == b.from && a.path == b.path && a.to == b.to;
  }
};

namespace detail {

/// Returns whether objects of this kind are declared by the module rather than built in.
constexpr bool is_declared(AddressKind kind) noexcept { return kind <= AddressKind::module; }

/// Calls `found(address)` with the target of each reference at `position`.
template <class Found>
void find_references(const ValuePosition& position, const Found& found) {
  const TextRole role = role_at(position);
  if (role == TextRole::data) return;
  const std::string_view text = text_of(position.value.node());
  if (role == TextRole::provider) {
    const ProviderName provider = provider_name(text);
    found(BlockAddress::of_provider(provider.name, provider.alias).text());
  }
  for (const Reference& reference : references_in(text, role, position.local_names)) {
    if (is_declared(reference.address.kind)) found(reference.address.text());
  }
}

inline void append_references(std::vector<BlockReference>& out, const BlockView& block) {
  walk_block(block.node(), [&](const ValuePosition& position) {
    find_references(position, [&](const std::string& to) {
      out.push_back({block.address(), std::string(position.path), to, block.where()});
    });
  });
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
