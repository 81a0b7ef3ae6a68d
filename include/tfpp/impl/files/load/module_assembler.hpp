// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/files/load/finding_locator.hpp>
#include <tfpp/impl/files/load/summaries.hpp>
#include <tfpp/merge.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Combines loaded configuration files into one module, and reports the conflicts between them.
/// The files must outlive the assembler.
class ModuleAssembler {
 public:
  explicit ModuleAssembler(Diagnostics& diagnostics) : diagnostics_(diagnostics) {}

  /// Appends the blocks of an ordinary file.
  void add(const Document& file) {
    Tape& tape = DocumentAccess::tape(module_);
    for (const BlockTree::Entry& entry : file.tree().entries()) {
      const char* block = file.tape().at(entry.block);
      const std::size_t at = tape.size();
      tape.append(block, static_cast<std::size_t>(after_item(block) - block));
      // Duplicates within the file were reported when it was loaded.
      DocumentAccess::declarations(module_).enter(
          DocumentAccess::tree(module_), tape.data(), tape.at(at), BlockTree::none,
          [&](const Collision& collision) {
            if (collision.earlier < origins_.size() && origins_[collision.earlier].file != &file)
              report_collision(collision, tape.at(at), {&file, entry.origin});
          });
      origins_.push_back({&file, entry.origin});
    }
  }

  /// Applies an override file. Call this after adding all ordinary files.
  void apply(const Document& file) {
    const auto problems = apply_override(module_, file);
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

  [[nodiscard]] Document take() && { return std::move(module_); }

 private:
  /// The file that a block of the module came from, and the first token of its body.
  struct Origin {
    const Document* file = nullptr;
    TokenIndex token = no_token;
  };

  static std::unordered_map<std::string, TokenIndex> origins_by_address(const Document& file) {
    std::unordered_map<std::string, TokenIndex> out;
    for (const BlockTree::Entry& entry : file.tree().entries())
      out.try_emplace(BlockView(file.tape().at(entry.block)).address(), entry.origin);
    return out;
  }

  /// Returns the name of an argument or nested block, or an empty string for null.
  static std::string_view name_of(const char* item) noexcept {
    if (item == nullptr) return {};
    return read_node(item).tag == Tag::block ? text_of(type_of_block(item)) : text_of(item);
  }

  void report_collision(const Collision& collision, const char* block, const Origin& origin) {
    const std::string_view item = name_of(collision.item);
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
  /// One for each top-level block of the module.
  std::vector<Origin> origins_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
