// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "code.hpp"
#include <tfpp/api/load/schema/item.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace tfpp_generate {

/// How a kind of top-level block maps to the classes of <tfpp/typed.hpp>.
struct BlockKind {
  /// The base class template in `tfpp::typed`, and the class in `tfpp` that it extends.
  std::string_view base;
  std::string_view untyped;
  /// The row whose meta-arguments are reserved names.
  const tfpp::grammar::BlockType* row;
  /// Whether the constructor takes the block's name.
  bool is_named = true;
};

/// A top-level block for which to generate a class.
struct BlockClass {
  BlockKind kind;
  /// The name of the C++ class.
  std::string name{};
  /// The resource type, provider or backend. Empty for a module.
  std::string type{};
  /// What can be set, and what can be referred to. The latter may be absent.
  tfpp::SchemaItem inputs{};
  tfpp::SchemaItem outputs{};
  /// Statements that the constructor runs first.
  std::vector<std::string> preamble{};
  /// The `source` of a module call.
  std::string source{};
};

struct WrittenClass {
  /// The name of the class template.
  std::string name{};
  /// A call of its constructor, with the required arguments. It is empty if there are none.
  std::string usage{};
};

/// Writes the contents of the private namespace `scope`: the class of a block.
WrittenClass write_class(Code& code, const std::string& scope, const BlockClass& block);

/// Likewise for the function `scope`, which calls `full_name` in Terraform.
void write_function(Code& code, const std::string& scope, tfpp::SchemaItem function,
                    const std::string& full_name, const std::string& documentation);

}  // namespace tfpp_generate
