// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/document/view/references.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>
#include <tfpp/impl/tools/moves/containers.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Finds the blocks of a module that a variable can reach through references.
class VariableReaders {
 public:
  /// @param finds_outputs Whether to find the outputs instead of the blocks that have instances.
  VariableReaders(const Document& module, bool finds_outputs) {
    for (const BlockView& block : module.blocks()) {
      const bool is_locals = block.row() == grammar::locals_block;
      if (finds_outputs
              ? block.row() == grammar::output_block
              : block.row() == grammar::resource_block || block.row() == grammar::data_block ||
                    block.row() == grammar::module_block)
        indexes_.emplace(block.address(), size_);
      ++size_;
      std::vector<BlockReference> reads;
      append_references(reads, block);
      for (BlockReference& read : reads)
        readers_[read.to].push_back(is_locals ? joined({"local.", first_name(read.path)})
                                              : std::move(read.from));
    }
  }

  /// The blocks that it can find, each with its index among all blocks.
  using Blocks = std::map<std::string, std::size_t>;

  /// Returns the number of all blocks.
  [[nodiscard]] std::size_t size() const noexcept { return size_; }
  [[nodiscard]] const Blocks& all() const noexcept { return indexes_; }

  /// Returns the blocks that read `variable`, directly or not.
  [[nodiscard]] Blocks of(const std::string& variable) const {
    const auto readers_of = [&](const std::string& address) { return entry_of(readers_, address); };
    Blocks found;
    for (const std::string& address : reachable(std::vector{"var." + variable}, readers_of))
      if (const auto block = indexes_.find(address); block != indexes_.end()) found.insert(*block);
    return found;
  }

 private:
  std::size_t size_ = 0;
  Blocks indexes_{};
  /// By the address of each block or local value: those that refer to it.
  std::map<std::string, std::vector<std::string>> readers_{};
};

}  // namespace tfpp::detail
