// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/walk.hpp>

#include <source_location>
#include <string>
#include <vector>

/// Collects the references from a block to other objects in its module.
namespace tfpp {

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

void append_references(std::vector<BlockReference>& out, const BlockView& block);

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/references.ipp>
#endif
