// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/api/document/view/references.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/document/view/walk.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Reads documents: finds blocks, iterates over values and lists references.
///
///     for (const BlockView& web : doc.resources("aws_*", "web*"))
///       std::cout << web.address() << ": " << web.get("ami").value_or("none") << '\n';
///     doc.at("aws_instance.web").block("lifecycle").get("prevent_destroy").value_or(false);
///
/// Lookups, diagnostics and diffs use the same addresses, which extend Terraform's:
///
///     aws_instance.web        a resource; `resource.run.x` if its type is a reserved word
///     var.env                 a variable
///     local.x                 a local value
///     data.aws_ami.x          any other labeled block: `module.m`, `output.ip`, `run.first`
///     output["a b"]           a label that is not an identifier
///     provider.aws.west       a provider configuration; `provider.aws` is the default
///     moved.aws_instance.old  `moved` and `removed` by `from`, `import` by `to`,
///                             `override_resource` and the like by `target`
///     terraform               all `terraform` blocks together; likewise `locals`
///
/// Functions that return several results take linear time and preserve the document's order.
/// A view keeps showing what it showed when it was taken, so loops and visitors may change the
/// document.
///
/// @see https://developer.hashicorp.com/terraform/cli/state/resource-addressing
namespace tfpp {

namespace detail {

struct AccessHeader {};  // See base/included.hpp.

/// Returns the blocks of a grammar row whose labels match the patterns. `second` must be `*` if the
/// row has only one label.
std::vector<BlockView> blocks_of(const Document& document, const grammar::BlockType& row,
                                 std::string_view first, std::string_view second = "*");

std::vector<BlockView> all_blocks_of(const Document& document);

std::vector<BlockView> blocks_of_type(const Document& document, std::string_view type);

std::vector<ArgumentView> local_values_of(const Document& document);

ValueReader local_value_of(const Document& document, std::string_view name);

BlockView find_by_address(const Document& document, std::string_view address);

BlockView block_at_address(const Document& document, std::string_view address);

std::vector<BlockReference> all_references_of(const Document& document);

BlockView find_by_labels(const Document& document, std::string_view block_type,
                         std::string_view type, std::string_view name);

/// Visits every argument, list element and object member in every block, including nested blocks.
void visit_values(const Document& document, FunctionRef<void(const ValuePosition&)> visitor);

}  // namespace detail

/// Returns all top-level blocks.
template <detail::Included>
std::vector<BlockView> Document::blocks() const {
  return detail::all_blocks_of(*this);
}

/// Returns the top-level blocks of one type.
///
///     for (const BlockView& moved : doc.blocks("moved")) std::cout << moved.get("to");
///
/// @throws Error if the document has no such block and Terraform has no such block type.
template <detail::Included>
std::vector<BlockView> Document::blocks(std::string_view type) const {
  return detail::blocks_of_type(*this, type);
}

/// Returns the managed resources whose type and name match the patterns. `*` matches any sequence
/// of bytes, and `?` matches one byte. Here and below, a pattern may also be written as an address.
///
///     doc.resources("aws_*", "web?");  // aws_instance.web1, aws_eip.web2
///     doc.resources("aws_*.web?");     // the same
///
/// @throws Error if the pattern can match no such block, as `module.vpc.aws_subnet.a` cannot.
template <detail::Included>
std::vector<BlockView> Document::resources(std::string_view type, std::string_view name) const {
  return detail::blocks_of(*this, grammar::resource_block, type, name);
}

/// Returns the matching data sources, except those nested in `check` blocks; see `resources`.
template <detail::Included>
std::vector<BlockView> Document::data_sources(std::string_view type, std::string_view name) const {
  return detail::blocks_of(*this, grammar::data_block, type, name);
}

/// Returns the matching ephemeral resources; see `resources`.
template <detail::Included>
std::vector<BlockView> Document::ephemerals(std::string_view type, std::string_view name) const {
  return detail::blocks_of(*this, grammar::ephemeral_block, type, name);
}

/// Returns the variables whose name matches the pattern.
///
///     doc.variables("db_*");  // var.db_name, var.db_port
template <detail::Included>
std::vector<BlockView> Document::variables(std::string_view name) const {
  return detail::blocks_of(*this, grammar::variable_block, name);
}

/// Returns the outputs whose name matches the pattern.
template <detail::Included>
std::vector<BlockView> Document::outputs(std::string_view name) const {
  return detail::blocks_of(*this, grammar::output_block, name);
}

/// Returns the module calls whose name matches the pattern.
template <detail::Included>
std::vector<BlockView> Document::modules(std::string_view name) const {
  return detail::blocks_of(*this, grammar::module_block, name);
}

/// Returns the provider configurations whose local name matches the pattern, with any alias. An
/// address names one configuration.
///
///     doc.providers("aws");           // provider.aws, provider.aws.west
///     doc.providers("provider.aws");  // provider.aws
template <detail::Included>
std::vector<BlockView> Document::providers(std::string_view name) const {
  return detail::blocks_of(*this, grammar::provider_block, name);
}

/// Returns the local values of all `locals` blocks.
template <detail::Included>
std::vector<ArgumentView> Document::locals() const {
  return detail::local_values_of(*this);
}

/// Returns a local value, or an absent reader. Takes time linear in the size of its block.
///
///     doc.local("size").as_int();  // 3, as for "local.size"
///
/// @throws Error if `name` is a path into a local value, such as `tags.Name`.
template <detail::Included>
ValueReader Document::local(std::string_view name) const {
  return detail::local_value_of(*this, name);
}

/// Returns the block at `address`, or an absent view. Takes constant time on average for blocks
/// that are identified by their labels.
///
///     if (const BlockView env = doc.find("var.env")) std::cout << env.get("default");
///
/// For `local.x`, the result is a `locals` block with only that value. For `terraform`, it has the
/// settings of all such blocks, and their `required_version` constraints are joined by commas.
///
/// @throws Error if `address` is malformed, names an instance, or is a type such as `moved` that
///   has several blocks.
template <detail::Included>
BlockView Document::find(std::string_view address) const {
  return detail::find_by_address(*this, address);
}

/// Returns the block at `address`, which must exist.
///
///     const BlockView culprit = doc.at(diagnostic.address);
///
/// @throws Error if there is no such block. The message suggests a similar address.
template <detail::Included>
BlockView Document::at(std::string_view address) const {
  return detail::block_at_address(*this, address);
}

/// Returns the file-level comments that precede the first block.
template <detail::Included>
std::vector<std::string> Document::comments() const {
  return detail::DocumentAccess::header(*this).view().comments();
}

/// Returns every reference from a block to an object in the module.
///
///     for (const BlockReference& edge : doc.references())
///       std::cout << edge.from << " -> " << edge.to;  // aws_instance.web -> var.env
template <detail::Included>
std::vector<BlockReference> Document::references() const {
  return detail::all_references_of(*this);
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/access.ipp>
#endif
