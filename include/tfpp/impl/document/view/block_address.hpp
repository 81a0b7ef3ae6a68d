// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/language/syntax/address.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Spells and parses the addresses of top-level blocks.
namespace tfpp::detail {

/// Identifies a top-level block or a local value. Views, diagnostics, diffs and errors all spell
/// addresses through this type, so `Document::at` accepts every address that they report.
///
///     aws_instance.web    a managed resource; `resource.run.x` if its type is a reserved word
///     var.env, local.x    a variable and a local value
///     data.aws_ami.x      any other block: its type, then its labels
///     output["a b"]       a label that is not an identifier
///     provider.aws.west   a provider configuration with an alias
///     moved.t.old[0]      an unlabeled block, then the object that it is about
///     terraform           an unlabeled block; several such blocks share the address
///
/// Unlike `Address`, which names the target of a reference, it also covers blocks that expressions
/// cannot refer to.
struct BlockAddress {
  /// The block type, such as `resource` for `aws_instance.web`.
  std::string type{};
  std::vector<std::string> labels{};
  /// The value of the argument named by `BlockType::identity`, such as `alias` or `from`, if any.
  std::string identity{};
  /// The name of the local value, unless the address is that of a whole block.
  std::optional<std::string> local{};

  [[nodiscard]] static BlockAddress of(BlockRef block) { return of(block, block.items()); }
  [[nodiscard]] static BlockAddress of(BlockRef block, Items items);
  [[nodiscard]] static BlockAddress of_local(std::string_view name);
  [[nodiscard]] static BlockAddress of_provider(std::string_view name, std::string_view alias);
  /// Parses the result of `text()`.
  /// @throws Error if `address` is malformed or names an instance.
  [[nodiscard]] static BlockAddress parse(std::string_view address);

  [[nodiscard]] std::string text() const;
  /// Returns the address by which expressions refer to the declared object, if they can.
  [[nodiscard]] std::optional<Address> reference() const;
};

/// Returns the grammar row of a top-level block type of any file kind, or null.
const grammar::BlockType* find_top_level(std::string_view type) noexcept;

/// Returns the text of a block's argument, or an empty view if it is absent or a collection.
std::string_view argument_text_of(BlockRef block, std::string_view name) noexcept;

/// Returns the alias of a provider configuration, which is empty for the default configuration.
inline std::string_view alias_of(BlockRef block) noexcept {
  return argument_text_of(block, grammar::provider_block.identity);
}

/// Returns the labels of `block`, and then the alias of a provider configuration.
std::vector<std::string_view> names_of(BlockRef block);

/// Returns the `BlockAddress::identity` of a block.
std::string identity_of(const grammar::BlockType& row, Items items);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/block_address.ipp>
#endif
