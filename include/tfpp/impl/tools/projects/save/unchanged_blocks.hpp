// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/references.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/features/rewrite/same_spelling.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/moves/containers.hpp>
#include <tfpp/impl/tools/moves/inventory.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Finds the blocks of a root whose objects are the same in two versions, so that no comparison
/// needs to expand them. Takes linear time.
///
/// Such a block is written alike in both. If it has several instances or a trigger, so is all that
/// it reads, at any depth.
class UnchangedBlocks {
 public:
  /// What has changed outside the root's configuration files.
  struct Outside {
    /// Any file that is not the configuration of another root.
    bool has_other_files = false;
    bool has_other_roots = false;
    /// Returns whether the module of a call may see a change of another root.
    std::function<bool(const BlockView&)> may_see_other_roots{};
  };

  /// Returns whether a block itself may read the outputs or the files of another root.
  static bool may_read_other_roots(const BlockView& block) {
    return (block.row() == grammar::data_block && reads_root_outputs(block.label(0))) ||
           node_of(block).may_hold_text("file");
  }

  /// @param named The addresses of blocks that are never left out.
  UnchangedBlocks(const Document& before, const Document& after, Outside outside,
                  std::set<std::string> named)
      : before_(before),
        after_(after),
        outside_(std::move(outside)),
        olds_(before.blocks()),
        news_(after.blocks()),
        in_before_(olds_.size()),
        in_after_(news_.size()) {
    add_stated(olds_, named);
    add_stated(news_, named);
    std::vector<std::pair<std::size_t, std::size_t>> doubtful;
    for (const auto& [old, now] : copies()) {
      const BlockView& block = news_[now];
      if (!has_objects(block) || (!named.empty() && named.contains(block.address()))) continue;
      in_before_[old] = in_after_[now] = true;
      if (depends_on_values(block)) doubtful.emplace_back(old, now);
    }
    for (const auto& [old, now] : doubtful) reach(news_[now].address());
    const std::set<std::string> changed = changed_readers();
    for (const auto& [old, now] : doubtful)
      in_before_[old] = in_after_[now] = !changed.contains(news_[now].address());
  }

  /// Returns the addresses of the resources and module calls that are not left out.
  [[nodiscard]] std::set<std::string> compared() const {
    std::set<std::string> out;
    for (std::size_t i = 0; i < olds_.size(); ++i)
      if (!in_before_[i] && has_objects(olds_[i])) out.insert(olds_[i].address());
    for (std::size_t i = 0; i < news_.size(); ++i)
      if (!in_after_[i] && has_objects(news_[i])) out.insert(news_[i].address());
    return out;
  }

  /// Returns `RootVersion::left_out` for each version.
  [[nodiscard]] const std::vector<bool>& in_before() const noexcept { return in_before_; }
  [[nodiscard]] const std::vector<bool>& in_after() const noexcept { return in_after_; }

 private:
  static bool depends_on_values(const BlockView& block) {
    if (block.row() == grammar::module_block) return true;
    for (const ArgumentRef argument : node_of(block).items().arguments()) {
      const std::string_view name = argument.name();
      if (name == "count" || name == "for_each" || name == replacement_trigger) return true;
    }
    // OpenTofu can switch a block off in its `lifecycle`.
    return !node_of(block).items().blocks().empty() &&
           block.static_block("lifecycle").argument("enabled").exists();
  }

  /// Adds the blocks that `moved`, `removed` and `import` blocks name.
  static void add_stated(const std::vector<BlockView>& blocks, std::set<std::string>& named) {
    for (const BlockView& block : blocks) {
      if (block.label_count() != 0 || block.row() == grammar::locals_block) continue;
      for (const std::string_view end : {"from", "to"})
        if (const auto address = InstanceAddress::parse(text_in(block.argument(end))))
          named.insert(address->steps.front().name);
    }
  }

  /// Returns the old and the new index of each block that is written alike in both versions.
  [[nodiscard]] std::vector<std::pair<std::size_t, std::size_t>> copies() const {
    std::vector<std::pair<std::size_t, std::size_t>> out;
    std::map<std::string, std::size_t> by_address;
    std::size_t old = 0;
    for (std::size_t now = 0; now < news_.size(); ++now, ++old) {
      const BlockView& block = news_[now];
      if (!has_objects(block)) continue;
      if (old >= olds_.size() || olds_[old].row() != block.row() ||
          olds_[old].label(0) != block.label(0) || olds_[old].label(1) != block.label(1)) {
        for (std::size_t i = by_address.empty() ? 0 : olds_.size(); i < olds_.size(); ++i)
          by_address.emplace(olds_[i].address(), i);
        const auto found = by_address.find(block.address());
        if (found == by_address.end()) continue;
        old = found->second;
      }
      if (spells_same_item(node_of(olds_[old]), node_of(block))) out.emplace_back(old, now);
    }
    return out;
  }

  void reach(const std::string& address) {
    if (readers_.try_emplace(address).second) pending_.push_back(address);
  }

  /// Returns the addresses among those reached that have changed, or read one that has.
  std::set<std::string> changed_readers() {
    std::vector<std::string> changed;
    while (!pending_.empty()) {
      const std::string address = std::move(pending_.back());
      pending_.pop_back();
      if (has_changed(address)) changed.push_back(address);
    }
    return reachable(std::move(changed), [&](const std::string& read) { return readers_[read]; });
  }

  /// Compares a block or a local value, and reaches what it reads.
  bool has_changed(const std::string& address) {
    const AddressKind kind = root_kind(first_name(address));
    if (kind == AddressKind::local) {
      const Local& old = local_in(olds_, old_locals_, address);
      const Local& now = local_in(news_, new_locals_, address);
      if (!old.value.exists() || !now.value.exists())
        return old.value.exists() != now.value.exists();
      for (const std::string& read : now.reads) add_reader(read, address);
      return !spells_same(node_of(old.value), node_of(now.value)) ||
             may_read_changed_file(now.value);
    }
    const BlockView old = before_.find(address);
    const BlockView now = after_.find(address);
    if (!old || !now) return old || now;
    if (!spells_same_item(node_of(old), node_of(now))) return true;
    if (kind == AddressKind::variable) return outside_.has_other_files;
    for (const BlockReference& read : references_from(now)) add_reader(read.to, address);
    if (kind != AddressKind::module && kind != AddressKind::data) return may_read_changed_file(now);
    return outside_.has_other_files ||
           (outside_.has_other_roots &&
            (may_read_other_roots(now) ||
             (kind == AddressKind::module && outside_.may_see_other_roots(now))));
  }

  void add_reader(const std::string& read, const std::string& address) {
    reach(read);
    readers_[read].push_back(address);
  }

  static std::vector<BlockReference> references_from(const BlockView& block) {
    std::vector<BlockReference> out;
    append_references(out, block);
    return out;
  }

  struct Local {
    ValueReader value{};
    std::vector<std::string> reads{};
  };
  using Locals = std::map<std::string, Local>;

  static const Local& local_in(const std::vector<BlockView>& blocks, Locals& known,
                               const std::string& address) {
    if (!known.empty()) return known[address];
    for (const BlockView& block : blocks) {
      if (block.row() != grammar::locals_block) continue;
      for (const ArgumentView& local : block.arguments())
        known[joined({"local.", local.name})].value = local.value;
      for (BlockReference& read : references_from(block))
        known[joined({"local.", first_name(read.path)})].reads.push_back(std::move(read.to));
    }
    return known[address];
  }

  /// The name of each function that reads a file has the word `file`.
  [[nodiscard]] bool may_read_changed_file(const auto& block_or_value) const {
    return (outside_.has_other_files || outside_.has_other_roots) &&
           node_of(block_or_value).may_hold_text("file");
  }

  const Document& before_;
  const Document& after_;
  Outside outside_;
  std::vector<BlockView> olds_;
  std::vector<BlockView> news_;
  std::vector<bool> in_before_;
  std::vector<bool> in_after_;
  Locals old_locals_{};
  Locals new_locals_{};
  /// By the address of each block or local value that was reached: those that refer to it.
  std::map<std::string, std::vector<std::string>> readers_{};
  std::vector<std::string> pending_{};
};

}  // namespace tfpp::detail
