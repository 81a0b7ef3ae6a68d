// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/changes.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/impl/tools/moves/root_version.hpp>
#include <tfpp/impl/tools/projects/folder_content.hpp>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Makes the `moved` blocks that `Project::move_scope` stands for in one module.
class ScopeMoves {
 public:
  /// @param own The files whose blocks may move.
  /// @param all Those, and the other files of the module.
  ScopeMoves(const std::vector<Document>& own, const std::vector<Document>& all) {
    for (const Document& file : all) {
      for (const BlockView& block : file.blocks()) {
        const std::string from(text_in(block.argument("from")));
        if (block.row() == grammar::moved_block)
          origins_.emplace(text_in(block.argument("to")), from);
        if (block.row() == grammar::moved_block || block.row() == grammar::removed_block)
          taken_.insert(from);
        if (has_objects(block)) taken_.insert(block.address());
      }
    }
    // An override file repeats a block.
    std::set<std::string> seen;
    for (const Document& file : own)
      for (const BlockView& block : file.blocks())
        if (has_objects(block) && seen.insert(block.address()).second)
          declared_.push_back(block.address());
  }

  [[nodiscard]] Document for_all(const std::vector<MovedScope>& scopes) && {
    for (const std::string& address : declared_) add_moves_to(address, scopes);
    return std::move(moves_);
  }

 private:
  /// Terraform takes only one move to an address, so all earlier addresses form one chain.
  void add_moves_to(const std::string& address, const std::vector<MovedScope>& scopes) {
    std::vector<std::string> chain{address};
    while (const auto own = origins_.extract(chain.back())) chain.push_back(own.mapped());
    // A scope may be named like the start of its earlier name, so each rename applies once on the
    // way to an address.
    std::vector<std::set<const MovedScope*>> applied(chain.size());
    for (std::size_t i = 0; i < chain.size(); ++i) {
      for (const MovedScope& scope : scopes) {
        const std::size_t name = chain[i].rfind('.') + 1;
        if (chain[i].compare(name, scope.to.size() + 1, scope.to + '_') != 0 ||
            chain[i].ends_with(']') || applied[i].contains(&scope))
          continue;
        const std::string earlier =
            std::string(chain[i]).replace(name, scope.to.size(), scope.from);
        if (!taken_.insert(earlier).second) continue;
        moves_.add(Moved(earlier, chain.back(), scope.where));
        chain.push_back(earlier);
        applied.push_back(applied[i]);
        applied.back().insert(&scope);
      }
    }
  }

  /// The addresses of the resources and module calls.
  std::vector<std::string> declared_{};
  /// The addresses from which no further move may start.
  std::set<std::string> taken_{};
  /// The `from` of the module's own `moved` blocks, by their `to`.
  std::map<std::string, std::string> origins_{};
  Document moves_{};
};

}  // namespace tfpp::detail
