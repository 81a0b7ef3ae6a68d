// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/features/check/module/dependency_graph.hpp>
#include <tfpp/impl/language/grammar/self_references.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Returns the references within a module as a graph of addresses. Each local value is a node of
/// its own. An object has an edge to itself only where Terraform does not allow the reference.
inline DependencyGraph reference_graph_of(const Document& module) {
  DependencyGraph graph;
  for (const BlockView& block : module.blocks()) {
    std::vector<BlockReference> references;
    append_references(references, block);
    for (const BlockReference& reference : references) {
      const std::string_view item = first_name(reference.path);
      const std::string from =
          block.row() == grammar::locals_block ? joined({"local.", item}) : reference.from;
      if (from == reference.to && may_refer_to_owner(block.row(), item)) continue;
      graph.add(from, reference.to, {node_of(block)});
    }
  }
  return graph;
}

}  // namespace tfpp::detail
