// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/features/check/instances/addresses.hpp>
#include <tfpp/impl/features/check/instances/declared_addresses.hpp>
#include <tfpp/impl/tools/moves/pinned_call.hpp>
#include <tfpp/impl/tools/moves/symbolic_contents.hpp>
#include <tfpp/impl/tools/moves/variable_files.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// An instance of a resource, a data source or an unread module, or an output of the root module.
struct InventoryItem {
  /// A key is `unknown_key` if the instances are unknown, and `absent_key` if there are none.
  InstanceAddress place{};
  /// The text of `place`.
  std::string address{};
  /// Only items of one kind can be the same object: a resource type, or a module's source.
  std::string kind{};
  std::string name{};
  /// The evaluated body in a canonical form. References to other items are symbols, so that they
  /// can be compared after the items have moved.
  std::string content{};
  /// Whether Terraform keeps the object in its state, so that it needs a `moved` block.
  bool has_state = false;
  /// What decides the unknown keys in `place`, and the version of an unread module.
  std::vector<std::string> unknowns{};
  /// The `triggers_replace` of a `terraform_data`, which may have symbols; in a deployment, what
  /// decides it.
  std::optional<std::string> trigger{};
  /// Whether it is a module call that always gets the same code.
  bool is_pinned = false;
  bool has_ignore_changes = false;

  [[nodiscard]] bool is_object() const { return has_state && !has_key(place, absent_key); }
  /// Returns whether the trigger changes, whichever objects it names.
  [[nodiscard]] bool is_replaced_by(const InventoryItem& next) const {
    return trigger && next.trigger &&
           ValueSymbol::without_addresses(*trigger) !=
               ValueSymbol::without_addresses(*next.trigger);
  }
  /// Returns the source of a module call.
  [[nodiscard]] std::string_view source() const {
    return std::string_view(kind).substr(kind.find(' ') + 1);
  }
};

/// Lists the objects of a configuration, and what was left out.
class Inventory final : private SymbolicContents {
 public:
  /// @param deployment If given, the items are the objects that may exist in it, without contents.
  explicit Inventory(const RootVersion& root_version, const Deployment* deployment = nullptr)
      : SymbolicContents(root_version, deployment) {
    const LoadedDirectory& directory = *root_version.directory;
    if (!directory.files().empty())
      root_target_ = DocumentAccess::source(directory.files().front().document).target;
    add_module(root(), {}, {});
    if (is_open()) return;
    for (const BlockView& block : root().facts.module.merged().outputs()) {
      items_.push_back({{{{block.address()}}},
                        block.address(),
                        "output",
                        {},
                        text_of_value(output(root(), block).value)});
    }
  }

  [[nodiscard]] const std::vector<InventoryItem>& items() const noexcept { return items_; }
  /// For a recorded deployment, this lacks the instances, which no digest needs.
  [[nodiscard]] const DeclaredAddresses& declarations() const noexcept { return declarations_; }
  /// Returns the `.tofu` files that were skipped, each with the module that has it.
  [[nodiscard]] const std::set<std::string>& skipped_files() const noexcept { return skipped_; }

  using SymbolicContents::has_computed_path;
  using SymbolicContents::is_open;
  using SymbolicContents::reads_workspace;
  using SymbolicContents::variables;
  /// Describes the named output of the root module. An undeclared name stands for all outputs.
  std::string output_text(std::string_view name) { return text_of_value(outputs_of(root(), name)); }
  /// Describes an expression in the root module.
  std::string root_text(const ValueReader& value) {
    Scope scope(*this, root().site({}));
    return text_of_value(value_of(value, scope));
  }

  /// Returns the addresses of the items, as a state has them.
  [[nodiscard]] std::vector<InstanceAddress> state() const {
    std::vector<InstanceAddress> places;
    places.reserve(items_.size());
    for (const InventoryItem& item : items_) places.push_back(item.place);
    return places;
  }

 private:
  const std::set<std::string>& offered_paths() override {
    std::optional<std::set<std::string>>& known = *version().offered_paths;
    if (known) return *known;
    // The inventories below get this empty set, so they start no search of their own.
    known.emplace();
    std::set<std::string> paths;
    RootVersion watched = version();
    watched.left_out = nullptr;
    watched.fetch = [&](std::string_view path) {
      paths.emplace(path);
      if (version().fetch) version().fetch(path);
    };
    const OfferedValues offered(version());
    for (const auto& [file, values] : offered.by_file()) {
      Deployment one{.values = values, .workspace = default_workspace, .runs_in_root = true};
      one.values.merge(VariableSources(offered.by_file().at("")));
      static_cast<void>(Inventory(watched, &one));
    }
    return *known = std::move(paths);
  }

  void add_module(ModuleInstance& module, const InstanceAddress& place,
                  const std::vector<std::string>& unknowns) {
    const InstanceAddress pattern = with_any_keys(place);
    const bool is_first = seen_.insert(pattern).second;
    if (is_first) note_skipped_files(module, place);
    const std::vector<bool>* const left_out = module.call == nullptr ? version().left_out : nullptr;
    for (std::size_t i = 0; i < module.facts.blocks.size(); ++i) {
      if (left_out != nullptr && (*left_out)[i]) continue;
      const BlockView& block = module.facts.blocks[i];
      const grammar::BlockType* row = &block.row();
      if (row == grammar::module_block || row == grammar::resource_block ||
          row == grammar::data_block) {
        add_block(module, block, place, unknowns);
      } else if (is_first) {
        add_statement(block, pattern);
      }
    }
  }

  void add_statement(const BlockView& block, const InstanceAddress& module) {
    const auto end = [&](std::string_view name) {
      return InstanceAddress::parse(text_in(block.argument(name)));
    };
    if (block.row() == grammar::moved_block) {
      const auto from = end("from");
      const auto to = end("to");
      if (from && to) declarations_.moves.push_back(MoveStatement::written(*from, *to, module));
    } else if (block.row() == grammar::removed_block) {
      const bool destroys =
          block.static_block("lifecycle").argument("destroy").try_as<bool>().value_or(true);
      const auto from = end("from");
      if (!from) return;
      const InstanceAddress pattern = address_in(module, with_any_keys(*from));
      (destroys ? declarations_.removed : declarations_.forgotten).add(pattern);
      if (!destroys) declarations_.forgets.push_back(pattern);
    } else if (block.row() == grammar::import_block) {
      if (const auto to = end("to")) declarations_.imported.add(address_in(module, *to));
    }
  }

  void add_block(ModuleInstance& module, const BlockView& block, InstanceAddress place,
                 std::vector<std::string> unknowns) {
    place.steps.push_back({address_after({}, block)});
    const bool has_implied_moves =
        block.row() == grammar::resource_block || block.row() == grammar::data_block;
    if (!is_recorded() && has_implied_moves && !block.argument("for_each").exists())
      declarations_.is_counted.emplace(place.without_keys(), block.argument("count").exists());
    BlockInstances& all = instances(module, block);
    const InstanceList& list = all.list;
    const std::string repetition = !list.is_known || list.all.empty() ? keys_of(module, block) : "";
    const bool is_switched = is_open() && !list.is_known && is_zero_or_one(block.argument("count"));
    // It matters at which level keys apply, but not at which an object is switched off.
    const auto level = std::ranges::count(place.steps, unknown_key, &InstanceAddress::Step::key);
    if (!list.is_known) unknowns.push_back((is_switched ? "" : std::to_string(level)) + repetition);
    const std::vector<Instance> none = {{std::string(absent_key)}};
    std::size_t index = 0;
    for (const Instance& instance : list.all.empty() ? none : list.all) {
      place.steps.back().key = is_switched ? "[0]" : instance.key;
      if (!is_recorded()) declarations_.instances.add(place);
      if (!is_entered(all)) {
        Scope scope(*this, list.all.empty() ? all.site() : all.site(index++));
        add_item(block, scope, place, unknowns).content += repetition;
      } else if (!list.all.empty()) {
        add_module(*all.children[index++], place, unknowns);
      }
    }
  }

  static bool is_zero_or_one(const ValueReader& count) {
    bool is_it = false;
    if (!count.exists()) return false;
    with_syntax_of(count, false, [&](const SyntaxTree& tree) {
      if (tree.root().kind() != SyntaxKind::conditional) return;
      is_it = true;
      for (SyntaxNode::Iterator at = ++tree.root().begin(); at != tree.root().end(); ++at)
        is_it = is_it && ((*at).text() == "0" || (*at).text() == "1");
    });
    return is_it;
  }

  InventoryItem& add_item(const BlockView& block, Scope& scope, const InstanceAddress& place,
                          const std::vector<std::string>& unknowns) {
    const bool is_call = place.is_module();
    InventoryItem item{
        place,
        place.text(),
        joined({block.type(), " ", is_call ? text_in(block.argument("source")) : block.label(0)}),
        std::string(block.label(block.label_count() - 1)),
        is_open() ? "" : content_of(block, scope),
        block.row() != grammar::data_block,
        unknowns};
    item.is_pinned = is_call && is_pinned_call(text_in(block.argument("source")),
                                               text_in(block.argument("version")));
    if (is_call)
      item.unknowns.push_back(joined({text_in(block.argument("version")),
                                      is_open() ? item.kind + content_of(block, scope) : ""}));
    if (block.row() == grammar::resource_block && block.label(0) == data_resource_type)
      add_trigger(item, block, scope);
    if (is_call || has_key(place, unknown_key)) {
      InstanceAddress pattern = place;
      for (InstanceAddress::Step& step : pattern.steps)
        if (step.key == unknown_key) step.key = any_key;
      (is_call ? declarations_.unread : declarations_.unknown).add(pattern);
    }
    return items_.emplace_back(std::move(item));
  }

  void add_trigger(InventoryItem& item, const BlockView& block, Scope& scope) {
    const ValueReader ignored = block.static_block("lifecycle").argument("ignore_changes");
    item.has_ignore_changes = ignored.exists();
    if (ignored.exists() && !ignored.is_list()) return;
    for (const ValueReader path : if_literal(ignored))
      if (first_name(text_in(path)) == replacement_trigger) return;
    const EvaluatedValue trigger = value_of(block.argument(replacement_trigger), scope);
    if (!is_open() || !trigger.is_null()) item.trigger = text_of_value(trigger);
  }

  void note_skipped_files(const ModuleInstance& module, const InstanceAddress& place) {
    const std::optional<Target>& target =
        place.steps.empty() ? root_target_ : module.facts.module.target();
    if (module.facts.module.folder().empty() || (target && target->product == Product::opentofu))
      return;
    system::for_each_entry(module.facts.module.folder(), [&](std::string_view name) {
      const FileName file(name);
      if (!file.is_configuration() || !file.suffixes->is_opentofu || name.starts_with('.')) return;
      skipped_.insert(
          joined({name, place.steps.empty() ? "" : " in ", place.without_keys().text()}));
    });
  }

  std::vector<InventoryItem> items_{};
  DeclaredAddresses declarations_{};
  /// What the root's files were loaded for. Modules are loaded for the target of the comparison.
  std::optional<Target> root_target_{};
  std::set<InstanceAddress> seen_{};
  std::set<std::string> skipped_{};
};

}  // namespace tfpp::detail
