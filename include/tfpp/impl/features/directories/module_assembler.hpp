// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/document/model/block_origins.hpp>
#include <tfpp/impl/features/directories/module_comments.hpp>
#include <tfpp/impl/load/finding_locator.hpp>
#include <tfpp/impl/load/summaries.hpp>
#include <tfpp/merge.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Combines loaded configuration files into one module, and reports the conflicts between them.
/// The files must outlive the assembler.
class ModuleAssembler {
 public:
  explicit ModuleAssembler(Diagnostics& diagnostics) : diagnostics_(diagnostics) {}

  /// Appends the blocks and comments of an ordinary file.
  void add(const Document& file) {
    DocumentAccess::inherit_loss(module_, file);
    comments_.add(module_, file);
    OriginCopier origins(module_, file);
    tree_of(file).for_each(
        [&](std::size_t at) {
          add_comment_between(module_, tape_of(file).cursor<CommentRef>(at), Attachment::none);
        },
        [&](std::uint32_t entry) {
          add_block(file, tree_of(file).entry(entry));
          origins.copy(entry, module_.size() - 1);
        });
  }

  /// Applies an override file. Call this after adding all ordinary files.
  void apply(const Document& file) {
    std::vector<OverrideProblem> problems;
    try {
      problems = apply_override(module_, file);
    } catch (const Error&) {
      // The loader keeps a value that it has reported, and the error would quote it.
      if (diagnostics_.has_errors()) return;
      diagnostics_.add(diagnostic_for_path(
          {rules::override,
           "tfpp cannot merge this file, because it computes a value that Terraform reads as a "
           "constant. Write the result instead."},
          DocumentAccess::source(file).name));
    }
    if (problems.empty()) return;
    const FindingLocator locator(file);
    const auto origins = origins_by_address(file);
    for (const OverrideProblem& problem : problems) {
      const auto origin = origins.find(problem.address);
      TokenIndex token =
          locator.find_item(origin == origins.end() ? no_token : origin->second, problem.item);
      // Terraform points at the first reference.
      if (grammar::role_of(grammar::resource_block, problem.item) == grammar::Role::dependencies)
        token = locator.first_element(token);
      Diagnostic diagnostic =
          locator.locate(LoadProblem{static_cast<const Finding&>(problem), token});
      diagnostic.range.file = DocumentAccess::source(file).name;
      diagnostic.address = problem.address;
      diagnostics_.add(std::move(diagnostic));
    }
  }

  [[nodiscard]] Document take() && {
    comments_.finish(module_);
    return std::move(module_);
  }

 private:
  /// The file that a block of the module came from, and the first token of its body.
  struct Origin {
    const Document* file = nullptr;
    TokenIndex token = no_token;
  };

  void add_block(const Document& file, const BlockTree::Entry& entry) {
    Tape& tape = DocumentAccess::tape(module_);
    const std::size_t at = tape.size();
    tape.append(block_of(file, entry));
    const auto block = tape.cursor<BlockRef>(at);
    // Duplicates within the file were reported when it was loaded.
    DocumentAccess::declarations(module_).enter(
        DocumentAccess::tree(module_), tape, block, BlockTree::none,
        [&](const Collision& collision) {
          if (collision.earlier < origins_.size() && origins_[collision.earlier].file != &file)
            report_collision(collision, block, {&file, entry.origin});
        });
    origins_.push_back({&file, entry.origin});
  }

  static std::unordered_map<std::string, TokenIndex> origins_by_address(const Document& file) {
    std::unordered_map<std::string, TokenIndex> out;
    for (const BlockTree::Entry& entry : tree_of(file).entries())
      out.try_emplace(BlockView(block_of(file, entry)).address(), entry.origin);
    return out;
  }

  void report_collision(const Collision& collision, BlockRef block, const Origin& origin) {
    const std::string_view item = collision.item ? collision.item.name() : std::string_view();
    const FindingLocator here(*origin.file);
    Diagnostic diagnostic =
        here.locate(LoadProblem{collision_finding(block, collision, FileKind::configuration),
                                here.find_item(origin.token, item)});
    diagnostic.address = BlockView(block).address();
    const Origin& earlier = origins_[collision.earlier];
    const FindingLocator there(*earlier.file);
    diagnostic.related = there.range(there.find_item(earlier.token, item));
    diagnostics_.add(std::move(diagnostic));
  }

  Diagnostics& diagnostics_;
  Document module_{};
  ModuleComments comments_{};
  /// One for each top-level block of the module.
  std::vector<Origin> origins_{};
};

}  // namespace tfpp::detail
