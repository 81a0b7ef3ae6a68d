// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/edit/override.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_origins.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/impl/document/view/typed_copy.hpp>
#include <tfpp/impl/features/edit/filter.hpp>
#include <tfpp/impl/features/edit/override_body.hpp>
#include <tfpp/impl/language/diagnostic/versioned_summaries.hpp>

#include <cstdint>
#include <set>
#include <source_location>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
namespace detail {

/// Applies an override document block by block.
class Overrider {
 public:
  explicit Overrider(Document& base) : base_(base), editor_(base) {}

  void apply(const Document& override) {
    for (const BlockView& block : override.blocks()) apply(block);
    for (const BlockView& block : override.blocks(grammar::terraform_block.name))
      override_requirements(block);
    override_versions(override);
    override_backend(override, grammar::backend_block);
    override_backend(override, grammar::cloud_block);
    copy_origins(override);
  }

  [[nodiscard]] std::vector<OverrideProblem> problems() && { return std::move(problems_); }

 private:
  /// Lets a message about an overridden argument name the override file.
  void copy_origins(const Document& override) {
    OriginCopier origins(base_, override);
    for (std::uint32_t entry = 0; entry < override.size(); ++entry) {
      const BlockRef block = block_of(override, entry);
      std::set<std::uint32_t> targets;
      if (block.row() == grammar::locals_block) {
        for (const ArgumentRef local : block.items().arguments())
          targets.insert(find(BlockAddress::of_local(local.name())));
      } else if (block.row() == grammar::terraform_block) {
        for (const std::uint32_t target : terraform_blocks()) targets.insert(target);
      } else if (block.label_count() != 0) {
        targets.insert(find(BlockAddress::of(block)));
      }
      targets.erase(BlockTree::none);
      for (const std::uint32_t target : targets) origins.copy(entry, target);
    }
  }

  void apply(const BlockView& block) {
    const grammar::BlockType* row = &block.row();
    const detail::BlockOverride rule = detail::block_override(*row);
    // `terraform` blocks are merged afterwards, setting by setting.
    if (rule.effect == detail::OverrideEffect::ignored || row == grammar::terraform_block) return;
    if (row == grammar::locals_block) return override_locals(block);
    if (row == grammar::provider_block) return override_provider(block);
    if (rule.effect == detail::OverrideEffect::merges)
      return override_block(block, rule.missing_base);
    if (row == grammar::check_block)
      return report(block, "Can't override check blocks",
                    "An override file cannot change or add check blocks. Move this block to an "
                    "ordinary file.");
    report(block, joined({"Cannot override '", block.type(), "' blocks"}),
           joined({"An override file cannot contain ", block.type(),
                   " blocks. Move this block to an ordinary file."}));
  }

  void override_block(const BlockView& block, std::string_view missing) {
    const std::uint32_t entry = find(BlockAddress::of(node_of(block)));
    if (entry == BlockTree::none)
      return report(block, missing,
                    joined({"There is no ", block.address(),
                            " to override. Declare it in an ordinary file first."}));
    replace(block, entry);
  }

  void override_provider(const BlockView& block) {
    const std::uint32_t entry = find(BlockAddress::of(node_of(block)));
    if (entry != BlockTree::none) return replace(block, entry);
    if (alias_of(node_of(block)).empty()) return add(Access::store(block));
    report(block, detail::block_override(block.row()).missing_base,
           "An override file cannot add an aliased provider configuration. Declare it in an "
           "ordinary file first.");
  }

  void override_locals(const BlockView& block) {
    for (const ArgumentView& local : block.arguments()) {
      const std::uint32_t entry = find(BlockAddress::of_local(local.name));
      if (entry == BlockTree::none) {
        report(block, detail::block_override(block.row()).missing_base,
               joined({"There is no local value \"", local.name,
                       "\" to override. Declare it in an ordinary file first."}),
               local.name);
        continue;
      }
      BodyStore locals = Access::store(BlockView(editor_.block(entry)));
      locals.set(Name(local.name), Stored{node_of(local.value)});
      editor_.replace(entry, locals);
    }
  }

  void replace(const BlockView& block, std::uint32_t entry) {
    OverriddenBody body(Access::store(BlockView(editor_.block(entry))), block, problems_);
    editor_.replace(entry, std::move(body).take());
  }

  // The terraform block.

  void override_requirements(const BlockView& block) {
    for (const BlockView& requirements : block.static_blocks("required_providers")) {
      const std::uint32_t entry = terraform_with("required_providers");
      BodyStore target = Access::store(BlockView(editor_.block(entry)));
      target.edit_block("required_providers", requirements.where(), [&](BodyStore& body) {
        for (const ArgumentView& required : requirements.arguments())
          body.set(Name(required.name), Stored{node_of(required.value)});
      });
      editor_.replace(entry, target);
    }
  }

  /// Replaces all `required_version` constraints of the base if the override file has any.
  void override_versions(const Document& override) {
    bool first = true;
    for (const BlockView& block : override.blocks(grammar::terraform_block.name)) {
      const ValueReader version = block.argument("required_version");
      if (!version.exists()) continue;
      const Stored value{node_of(version)};
      if (std::exchange(first, false)) {
        const std::uint32_t kept = terraform_with("required_version");
        for (const std::uint32_t entry : terraform_blocks()) {
          BodyStore terraform = Access::store(BlockView(editor_.block(entry)));
          if (entry == kept) {
            terraform.set("required_version", value);
          } else {
            terraform.erase("required_version");
          }
          editor_.replace(entry, terraform);
        }
      } else {
        BodyStore terraform = new_terraform(block.where());
        terraform.set("required_version", value);
        add(terraform);
      }
    }
  }

  /// Applies a `backend` or `cloud` block. Either type replaces both types in the base.
  void override_backend(const Document& override, const grammar::BlockType& row) {
    std::vector<BlockView> found;
    for (const BlockView& block : override.blocks(grammar::terraform_block.name))
      for (const BlockView& nested : block.static_blocks(row.name)) found.push_back(nested);
    if (found.empty()) return;
    if (found.size() > 1) {
      const bool is_cloud = row == grammar::cloud_block;
      const std::string_view summary = is_cloud ? second_cloud_summary : second_backend_summary;
      problems_.push_back(
          {{rules::override, summary,
            joined({"An override file can contain only one ", row.name, " block."})},
           std::string(grammar::terraform_block.name),
           found[1].where(),
           std::string(row.name)});
      return;
    }
    std::uint32_t target = BlockTree::none;
    for (const std::uint32_t entry : terraform_blocks()) {
      const BodyStore before = Access::store(BlockView(editor_.block(entry)));
      const BodyStore after = without_blocks(without_blocks(before, "backend"), "cloud");
      if (after.tape().size() == before.tape().size()) continue;
      editor_.replace(entry, after);
      if (target == BlockTree::none) target = entry;
    }
    if (target == BlockTree::none) target = terraform_with("");
    BodyStore terraform = Access::store(BlockView(editor_.block(target)));
    terraform.add_block(Access::store(found[0]));
    editor_.replace(target, terraform);
  }

  [[nodiscard]] std::vector<std::uint32_t> terraform_blocks() const {
    std::vector<std::uint32_t> out;
    for (std::uint32_t entry = 0; entry < tree_of(base_).entries().size(); ++entry)
      if (BlockView(editor_.block(entry)).row() == grammar::terraform_block) out.push_back(entry);
    return out;
  }

  /// Returns the first `terraform` block that has the named item. Falls back to the first
  /// `terraform` block, which is created if necessary.
  [[nodiscard]] std::uint32_t terraform_with(std::string_view name) {
    const std::vector<std::uint32_t> all = terraform_blocks();
    for (const std::uint32_t entry : all) {
      const BlockView block(editor_.block(entry));
      if (block.argument(name).exists() || block.static_block(name)) return entry;
    }
    if (!all.empty()) return all.front();
    add(new_terraform(std::source_location::current()));
    return static_cast<std::uint32_t>(base_.size() - 1);
  }

  static BodyStore new_terraform(const std::source_location& where) {
    return {grammar::terraform_block, "terraform", {}, where};
  }

  [[nodiscard]] std::uint32_t find(const BlockAddress& address) const {
    return BlockFinder(base_).find(address);
  }

  void add(const BodyStore& block) { base_.add(typed_block<Block>(block)); }

  void report(const BlockView& block, std::string_view summary, std::string_view detail,
              std::string_view item = {}) {
    problems_.push_back({{rules::override, summary, std::string(detail)},
                         block.address(),
                         block.where(),
                         std::string(item)});
  }

  Document& base_;
  DocumentEditor editor_;
  std::vector<OverrideProblem> problems_{};
};

}  // namespace detail

TFPP_INLINE std::vector<OverrideProblem> apply_override(Document& base, const Document& override) {
  detail::DocumentAccess::check_changeable(base);
  if (&base == &override) return {};
  detail::DocumentAccess::inherit_loss(base, override);
  detail::Overrider overrider(base);
  overrider.apply(override);
  return std::move(overrider).problems();
}

}  // namespace tfpp
