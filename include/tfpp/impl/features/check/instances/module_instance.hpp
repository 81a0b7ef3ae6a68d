// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/causes.hpp>
#include <tfpp/impl/features/check/instances/instances.hpp>
#include <tfpp/impl/features/check/instances/on_demand.hpp>
#include <tfpp/impl/features/check/module/binding.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// What all instances of a module share.
class ModuleFacts {
 public:
  /// @param root the directory in which Terraform runs, if it is known
  ModuleFacts(const CheckedModule& checked, const std::string& root)
      : module(checked),
        overrides(checked),
        scope(checked, overrides, ModulePlace::of(checked.folder(), root)),
        blocks(checked.merged().blocks()) {}

  const TypeConstraint& constraint(const BlockView& block) {
    const TypeConstraint*& known = constraints_[node_of(block)];
    if (known == nullptr) known = &module.constraint(block.argument("type"));
    return *known;
  }

  /// Returns the blocks of a type that no file can override, as their files have them.
  const std::vector<BlockView>& written(const grammar::BlockType& row) {
    const auto [known, is_new] = written_.try_emplace(row.name);
    if (!is_new) return known->second;
    for (const CheckedFile& file : module.files(FileKind::configuration)) {
      if (file.is_override) continue;
      for (const BlockView& block : file.document->blocks(row.name)) known->second.push_back(block);
    }
    return known->second;
  }

  /// The merged module is a copy, which has no lines. Returns the same part of a file.
  DocumentPart in_file(const BlockView& block, const DocumentPart& part) {
    if (!block || block.label_count() == 0 || !is_within(part, part_of(block)) ||
        module.around(part).block())
      return part;
    if (!originals_.contains(node_of(block))) find_originals(block);
    const auto found = originals_.find(part.node);
    return found == originals_.end() ? DocumentPart{originals_[node_of(block)]}
                                     : DocumentPart{found->second, part.offset, part.size};
  }

  const CheckedModule& module;
  Overrides overrides;
  /// Resolves `path`, `terraform`, functions and files.
  ModuleScope scope;
  std::vector<BlockView> blocks;

 private:
  static std::string key_of(const BlockView& block) {
    return address_after({}, block).append(
        block.row() == grammar::provider_block ? text_in(block.argument("alias")) : "");
  }

  /// Returns the blocks in the files by `key_of`, each before its overrides.
  std::map<std::string, std::vector<BlockView>>& sources() {
    if (!sources_.empty()) return sources_;
    for (const bool is_override : {false, true}) {
      for (const CheckedFile& file : module.files(FileKind::configuration)) {
        if (file.is_override != is_override) continue;
        for (const BlockView& block : file.document->blocks()) {
          if (!is_override || block.label_count() != 0) sources_[key_of(block)].push_back(block);
          if (block.row() != grammar::check_block) continue;
          for (const BlockView& data : block.static_blocks(grammar::scoped_data_block.name))
            sources_[key_of(data)].push_back(data);
        }
      }
    }
    return sources_;
  }

  void find_originals(const BlockView& merged) {
    std::map<std::pair<std::string, bool>, NodeRef> by_path;
    for (const BlockView& block : sources()[key_of(merged)]) {
      originals_.emplace(node_of(merged), node_of(block));
      for_each_value_in(block, [&](const ValuePosition& at) {
        by_path[{std::string(at.path), at.is_key}] = node_of(at.value);
      });
    }
    for_each_value_in(merged, [&](const ValuePosition& at) {
      const auto found = by_path.find({std::string(at.path), at.is_key});
      if (found != by_path.end()) originals_.emplace(node_of(at.value), found->second);
    });
  }

  std::unordered_map<NodeRef, const TypeConstraint*, NodeHash> constraints_{};
  std::map<std::string_view, std::vector<BlockView>> written_{};
  std::map<std::string, std::vector<BlockView>> sources_{};
  std::unordered_map<NodeRef, NodeRef, NodeHash> originals_{};
};

struct BlockInstances;
struct ModuleInstance;

/// Where an expression is evaluated.
struct Site {
  ModuleInstance* module = nullptr;
  /// The block in the merged module. Absent for a local value.
  BlockView block{};
  /// The instance key, or the name of a local value.
  std::string_view key{};
  /// In an instance of a block: all instances, and its place among them.
  BlockInstances* owner = nullptr;
  std::size_t index = 0;

  [[nodiscard]] std::string address() const;
  [[nodiscard]] DocumentPart in_file(const DocumentPart& part) const;
};

/// A value that is computed once, when it is first needed.
struct LazyValue {
  OnDemand::State state = OnDemand::State::unseen;
  Traced result{};
};

/// A resource, a data source or a module call in one instance of a module.
struct BlockInstances {
  ModuleInstance& module;
  BlockView block{};
  SchemaItem schema{};
  OnDemand::State state = OnDemand::State::unseen;
  InstanceList list = InstanceList::unknown(InstanceList::Kind::single);
  /// Why the instances, or their `each.value`, are unknown.
  Causes causes{};
  /// The module that it calls, if that can be read, and its arguments.
  const CheckedModule* called = nullptr;
  CallValues arguments{};
  /// For a call, one for each element of `list`. Null if the client does not enter it.
  std::vector<ModuleInstance*> children{};
  /// What references to all instances yield, by the attribute that they read.
  std::map<std::string, LazyValue> collections{};

  [[nodiscard]] bool is_call() const noexcept { return block.row() == grammar::module_block; }
  [[nodiscard]] bool is_resource() const noexcept { return block.row() == grammar::resource_block; }
  [[nodiscard]] bool is_data() const noexcept { return block.type() == grammar::data_block.name; }

  [[nodiscard]] Site site() const { return {&module, block}; }
  [[nodiscard]] Site site(std::size_t i) { return {&module, block, list.all[i].key, this, i}; }
};

/// One instance of a module.
struct ModuleInstance {
  ModuleFacts& facts;
  /// The start of the addresses in it: `module.a[0].`, or nothing in the root module.
  std::string prefix{};
  /// The call, and the place of this instance among those of the call.
  BlockInstances* call = nullptr;
  std::size_t index = 0;
  std::size_t depth = 0;
  /// Variables and outputs by their blocks, and local values by their expressions.
  std::map<NodeRef, LazyValue> values{};
  std::map<NodeRef, BlockInstances> blocks{};

  [[nodiscard]] Site site(const BlockView& block) { return {this, block}; }
  [[nodiscard]] std::string address() const { return prefix.substr(0, prefix.size() - 1); }
};

inline std::string Site::address() const {
  return block ? address_after(module->prefix, block).append(key)
               : joined({module->prefix, "local.", key});
}

inline DocumentPart Site::in_file(const DocumentPart& part) const {
  return module->facts.in_file(block, part);
}

}  // namespace tfpp::detail
