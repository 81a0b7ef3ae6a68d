// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/moves/suggestions.hpp>
#include <tfpp/impl/features/check/instances/move_graph.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/tools/moves/containers.hpp>
#include <tfpp/impl/tools/moves/inventory.hpp>
#include <tfpp/impl/tools/moves/outcome.hpp>
#include <tfpp/impl/tools/moves/variable_files.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns a deployment whose open values change with what the files offer.
inline Deployment any_deployment(const RootVersion& version) {
  const OfferedValues offered(version);
  Deployment any;
  for (const BlockView& variable : (*version.directory).partial().variables())
    any.tags.emplace(variable.label(0), offered.tag_of(std::string(variable.label(0))));
  return any;
}

/// Finds the objects that may lose their address, whatever the variables and the workspace are.
///
/// An object is safe if the moves take it to a declared address that depends on nothing new. A
/// variable is open in both versions, or takes its value from one place that has changed.
class PossibleLosses {
 public:
  enum class Risk : std::uint8_t {
    none,
    unseen,     ///< Nothing visible has changed, but it depends on something that is not.
    forgotten,  ///< A `removed` block takes it out of the state.
    arguments,  ///< It is, or has moved into, a remote module whose call has changed.
    changed,
    gone,
  };
  struct Entry {
    InventoryItem item{};
    Risk risk = Risk::none;
    /// The outermost module instance around it that is gone, or nothing.
    std::string module{};

    /// Returns whether a save asks before it takes this risk.
    [[nodiscard]] bool may_be_lost() const noexcept { return risk >= Risk::changed; }

    [[nodiscard]] std::string reason() const {
      if (risk == Risk::forgotten) return "it may exist, and a removed block names it";
      if (risk == Risk::gone)
        return "it may exist with other values of the variables, and its address is no longer "
               "declared; add a moved block if it has moved";
      if (risk == Risk::unseen)
        return "its instances depend on a file or another root that is not part of the comparison; "
               "the save of a project compares those too";
      return "what decides its instances or its trigger has changed, and depends on values that "
             "only a deployment has; read the plan of each";
    }
  };

  /// A `merged` version has the objects of two states, so none of them is in another's way.
  enum class State : bool { single, merged };

  /// @param added The `moved` blocks that `after` does not have yet.
  PossibleLosses(const RootVersion& before, const RootVersion& after,
                 std::vector<MoveStatement> added = {}, State state = State::single)
      : before_(before), after_(after), added_(std::move(added)), state_(state) {
    deciding_ = compare({});
    if ((*before.directory).partial().variables().empty()) return;
    const OfferedValues old_values(before);
    const OfferedValues new_values(after);
    for (const Deployments& each : deployments_for(deciding_, old_values, new_values))
      compare(each);
    for (const auto& [path, values] : old_values.by_file()) {
      const auto next = new_values.by_file().find(path);
      if (!path.empty() && next != new_values.by_file().end() && !are_equal(values, next->second))
        compare_contents(values, next->second);
    }
  }

  /// Returns every object that may exist in the earlier version, by address.
  [[nodiscard]] const std::map<std::string, Entry>& entries() const noexcept { return entries_; }

  /// Names the inputs that the comparison cannot see and takes as unchanged, each on a new line.
  [[nodiscard]] std::string assumptions() const {
    std::string out;
    for (const std::string& name : deciding_)
      out.append(out.empty() ? "\n  assumed unchanged: any value from outside these files for var."
                             : ", var.")
          .append(name);
    if (has_computed_path_)
      out +=
          "\n  assumed unchanged: any outside file that a computed path reaches only with other "
          "values or workspaces";
    return out;
  }

  /// Returns the objects at risk that a report does not mention yet.
  [[nodiscard]] std::vector<const Entry*> missing_from(const MoveSuggestions& report) const {
    std::set<std::string> said;
    std::set<std::string> lost;
    for (const MoveWarning& object : report.unknown) said.insert(block_address_of(object.address));
    for (const MoveWarning& object : report.lost)
      lost.insert({object.address, block_address_of(object.address)});
    std::vector<const Entry*> out;
    for (const auto& [address, entry] : entries_) {
      const std::string block = entry.item.place.without_keys().text();
      if (entry.risk != Risk::none && !said.contains(block) &&
          !lost.contains(entry.risk >= Risk::arguments ? address : block))
        out.push_back(&entry);
    }
    return out;
  }

  /// Returns the `moved` blocks that Terraform rejects with the values of a variable file.
  [[nodiscard]] std::vector<MoveWarning> rejected_moves() const {
    std::vector<MoveWarning> out;
    if (!has_moves_ || open_blocks_.empty()) return out;
    const OfferedValues offered(after_);
    const OfferedValues old(before_);
    for (const auto& [path, values] : offered.by_file()) {
      if (path.empty()) continue;
      const Inventory after(with_values(after_, values));
      // Before a file existed, its deployment had the default values.
      const std::string old_path = old.by_file().contains(path) ? path : "";
      const Inventory before(with_values(before_, old.by_file().at(old_path)));
      for (MoveWarning& move : MoveOutcome::rejected_in(moves_in(after), before.state()))
        out.push_back({std::move(move.address), joined({"with ", path, ", ", move.reason})});
    }
    return out;
  }

  void add_to(MoveSuggestions& report) const {
    for (const Entry* entry : missing_from(report))
      if (entry->risk != Risk::forgotten)
        report.unknown.push_back({entry->item.address, entry->reason()});
    for (const SuggestedMove& move : report.moves) {
      if (may_leave_declared_key(move))
        report.unknown.push_back(
            {move.from, joined({"other values of the variables may still declare it, and Terraform "
                                "then rejects its move to ",
                                move.to})});
    }
  }

 private:
  using Deployments = std::pair<Deployment, Deployment>;
  static constexpr std::size_t most_deployments = 32;

  [[nodiscard]] bool may_leave_declared_key(const SuggestedMove& move) const {
    const std::optional<InstanceAddress> from = InstanceAddress::parse(move.from);
    const std::optional<InstanceAddress> to = InstanceAddress::parse(move.to);
    if (!from || !to || from->steps.back().key.empty() ||
        !open_blocks_.contains(from->without_keys()))
      return false;
    const auto is_text = [](const InstanceAddress& one) {
      return one.steps.back().key.starts_with("[\"");
    };
    return from->without_keys() != to->without_keys() || is_text(*from) == is_text(*to);
  }

  /// Returns the file that a deployment which used `path` probably uses now: that file, a new one
  /// of the same name or with the same value, or else none.
  static std::string successor_of(const std::string& path, const VariableSources& olds,
                                  const VariableSources& news) {
    if (news.contains(path)) return path;
    const auto stem = [](std::string_view file) {
      file.remove_prefix(file.rfind('/') + 1);
      return file.substr(0, file.find('.'));
    };
    std::string out;
    const ValueReader& old_value = olds.at(path);
    for (const auto& [other, value] : news) {
      if (olds.contains(other)) continue;
      if (stem(other) == stem(path)) return other;
      if (value.exists() && old_value.exists() && value.json() == old_value.json()) out = other;
    }
    return out;
  }

  /// Returns each way in which some of these variables change their value between the versions.
  [[nodiscard]] std::vector<Deployments> deployments_for(const std::set<std::string>& variables,
                                                         const OfferedValues& old_values,
                                                         const OfferedValues& new_values) const {
    std::vector<Deployments> all(1);
    Deployments coarse;
    for (const std::string& name : variables) {
      const std::size_t count = all.size();
      const VariableSources news = new_values.of(name);
      std::set<std::string> seen;
      const auto add = [&](const ValueReader& old_value, const ValueReader& value) {
        coarse.second.tags.emplace(name, " changed");
        for (std::size_t i = 0; i < count && all.size() <= most_deployments; ++i) {
          Deployments next = all[i];
          next.first.values.emplace(name, old_value);
          next.second.values.emplace(name, value);
          all.push_back(std::move(next));
        }
      };
      const VariableSources olds = old_values.of(name);
      // An automatic file outranks the environment, which a default does not.
      if (after_.values.contains(name) && !before_.values.contains(name)) add({}, news.at(""));
      if (before_.values.contains(name) && !after_.values.contains(name)) add(olds.at(""), {});
      const auto add_change = [&](const ValueReader& old_value, const ValueReader& value) {
        if (old_value.exists() && value.exists() && old_value.json() != value.json() &&
            seen.insert(old_value.json() + ' ' + value.json()).second)
          add(old_value, value);
      };
      const std::vector<ValueReader> old_hidden = old_values.hidden(name);
      const std::vector<ValueReader> new_hidden = new_values.hidden(name);
      for (std::size_t i = 0; i < old_hidden.size() && i < new_hidden.size(); ++i)
        add_change(old_hidden[i], new_hidden[i]);
      for (const auto& [path, old_value] : olds) {
        const std::string next = successor_of(path, olds, news);
        add_change(old_value, news.at(next));
        const bool was_set = old_values.sets(path, name);
        const auto is_same = [&was = old_value](const auto& file) {
          return file.second.exists() && file.second.json() == was.json();
        };
        // No file has the value any more, so a deployment must take it from elsewhere.
        if (was_set && !news.at(next).exists() && std::ranges::none_of(news, is_same))
          add(old_value, {});
        if (next.empty() || was_set == new_values.sets(next, name)) continue;
        // A deployment may name several files. Then another one gives what this one does not.
        for (const auto& [other, value] : was_set ? news : olds) {
          if (was_set && new_values.sets(other, name)) add_change(old_value, value);
          if (!was_set && old_values.sets(other, name)) add_change(value, news.at(next));
        }
      }
    }
    if (all.size() > most_deployments) return {coarse};
    all.erase(all.begin());
    return all;
  }

  /// Returns the variables that may matter.
  std::set<std::string> compare(const Deployments& deployments) {
    const Inventory before(before_, &deployments.first);
    const Inventory after(after_, &deployments.second);
    const MoveGraph graph = moves_in(after);
    // For each object, the most steps that the target of one of its moves has.
    std::vector<std::size_t> named(before.items().size());
    std::vector<InstanceAddress> places = graph.apply(
        before.state(), MoveGraph::Implied::applied,
        [&](std::size_t item, std::size_t move, const InstanceAddress&) {
          named[item] = (std::max)(named[item], graph.statements()[move].to.steps.size());
        });
    for (std::size_t i = 0; state_ == State::merged && i < places.size(); ++i)
      places[i] = graph.destination_of(before.items()[i].place);
    std::map<InstanceAddress, const InventoryItem*> declared;
    std::set<InstanceAddress> blocks;
    AddressTree remote_calls;
    for (const InventoryItem& item : after.items()) {
      if (item.place.is_module() && !is_local_source(item.source()))
        remote_calls.add(with_any_keys(item.place));
      declared.emplace(item.place, &item);
      blocks.insert(item.place.without_keys());
      for (std::size_t i = 0; i < item.place.steps.size(); ++i)
        if (item.place.steps[i].key == unknown_key)
          open_blocks_.insert(prefix_of(item.place, i + 1).without_keys());
    }
    has_computed_path_ = has_computed_path_ || before.has_computed_path();
    has_moves_ = !after.declarations().moves.empty();
    renamed_.clear();
    for (std::size_t i = 0; i < places.size(); ++i)
      renamed_.emplace(before.items()[i].place.without_keys().text(),
                       places[i].without_keys().text());
    for (std::size_t i = 0; i < places.size(); ++i) {
      const InventoryItem& item = before.items()[i];
      if (!item.is_object()) continue;
      // A call keeps its address if its module is vendored or published.
      const InstanceAddress any = with_any_keys(places[i]);
      const bool is_declared = blocks.contains(any.without_keys()) ||
                               remote_calls.has_around(any) ||
                               (any.is_module() && after.declarations().instances.has_within(any));
      Risk risk = is_declared ? Risk::changed : Risk::gone;
      if (after.declarations().forgotten.has_around(places[i])) risk = Risk::forgotten;
      if (const auto heir = declared.find(places[i]); heir != declared.end())
        risk = risk_between(item, *heir->second, calls_same_module(item, *heir->second));
      // Whoever moves an object into a remote module knows what that module declares.
      for (std::size_t size = 1; size < (std::min)(named[i], places[i].steps.size()); ++size) {
        const auto call = declared.find(prefix_of(places[i], size));
        if (call != declared.end() && !is_local_source(call->second->source()))
          risk = risk_between(item, *call->second, /*is_known_module=*/true);
      }
      Entry& entry = note(item, risk);
      for (std::size_t size = item.place.steps.size() - 1; risk >= Risk::changed && size != 0;
           --size) {
        const InstanceAddress module = prefix_of(item.place, size);
        if (!after.declarations().may_declare(graph.destination_of(module)))
          entry.module = module.text();
      }
    }
    return before.variables();
  }

  static bool are_equal(const VariableSources& a, const VariableSources& b) {
    return std::ranges::equal(a, b, [](const auto& x, const auto& y) {
      return x.first == y.first && x.second.json() == y.second.json();
    });
  }

  static RootVersion with_values(RootVersion version, const VariableSources& values) {
    for (const auto& [name, value] : values) version.values[name] = value;
    return version;
  }

  /// A changed variable file may also give an address to another object, by reordering a list.
  void compare_contents(const VariableSources& old_values, const VariableSources& new_values) {
    const Inventory before(with_values(before_, old_values));
    const Inventory after(with_values(after_, new_values));
    const MoveOutcome outcome(before, after, moves_in(after));
    for (std::size_t i = 0; i < before.items().size(); ++i) {
      const InventoryItem& item = before.items()[i];
      if (item.is_object() && outcome.fate_of(i).kind == MoveOutcome::Kind::replaced)
        note(item, Risk::changed);
    }
  }

  [[nodiscard]] MoveGraph moves_in(const Inventory& after) const {
    return {after.declarations(), concatenated(after.declarations().moves, added_)};
  }

  Entry& note(const InventoryItem& item, Risk risk) {
    Entry& entry = entries_.try_emplace(item.address, Entry{item}).first->second;
    entry.risk = (std::max)(entry.risk, risk);
    return entry;
  }

  /// Returns whether two items call one remote module, in any versions.
  static bool calls_same_module(const InventoryItem& a, const InventoryItem& b) {
    return b.place.is_module() && !is_local_source(b.source()) &&
           without_version(a.source()) == without_version(b.source());
  }

  /// @param is_known_module Whether `heir` calls a remote module that is meant to keep the object.
  [[nodiscard]] Risk risk_between(const InventoryItem& item, const InventoryItem& heir,
                                  bool is_known_module) const {
    std::set<std::string> known;
    for (const std::string& text : item.unknowns) known.insert(with_new_addresses(text));
    // The description of another object changes with each of its arguments.
    const auto is_exact = [](const std::optional<std::string>& trigger) {
      return trigger && !trigger->contains(ValueSymbol::object_begin);
    };
    if (is_exact(item.trigger) && is_exact(heir.trigger) && item.trigger != heir.trigger)
      return Risk::changed;
    Risk risk = Risk::none;
    for (const std::string& text : heir.unknowns) {
      if (!known.contains(text))
        return &text == &heir.unknowns.back() && is_known_module ? Risk::arguments : Risk::changed;
      if (text.contains(ValueSymbol::unseen) && !item.place.is_module()) risk = Risk::unseen;
    }
    return risk;
  }

  [[nodiscard]] std::string with_new_addresses(std::string text) const {
    for (std::size_t at = 0;
         (at = text.find(ValueSymbol::object_begin, at)) != std::string::npos;) {
      ++at;
      const std::size_t size = text.find(ValueSymbol::object_end, at) - at;
      if (const auto name = renamed_.find(text.substr(at, size)); name != renamed_.end())
        text.replace(at, size, name->second);
    }
    return text;
  }

  const RootVersion& before_;
  const RootVersion& after_;
  std::vector<MoveStatement> added_;
  State state_;
  /// The new address of each block, without keys.
  std::map<std::string, std::string> renamed_{};
  std::map<std::string, Entry> entries_{};
  /// The blocks of the later version whose keys a deployment decides.
  std::set<InstanceAddress> open_blocks_{};
  /// The variables that decide instances in the earlier version.
  std::set<std::string> deciding_{};
  bool has_moves_ = false;
  bool has_computed_path_ = false;
};

}  // namespace tfpp::detail
