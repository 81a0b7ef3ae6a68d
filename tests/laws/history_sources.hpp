// SPDX-License-Identifier: BSL-1.0
// What the team in histories.test.cpp does with its sources, apart from editing them: it merges
// them, keeps them valid, and describes a change.
#pragma once

#include "history_edits.hpp"
#include "history_program.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <format>
#include <set>
#include <string>
#include <vector>

namespace laws_histories_tests {

/// Takes the side that changed a value. If both did, it takes either.
template <class T>
T merged_value(const T& base, const T& ours, const T& theirs, Random& random) {
  return ours == base || (theirs != base && random.flip()) ? theirs : ours;
}

inline std::vector<Entry> merged_entries(const Block& base, const Block& ours, const Block& theirs,
                                         Random& random) {
  const auto find = [](const Block& block, int id) -> const Entry* {
    const auto found = std::ranges::find(block.entries, id, &Entry::id);
    return found == block.entries.end() ? nullptr : &*found;
  };
  if (ours.entries == base.entries) return theirs.entries;
  std::vector<Entry> out;
  for (const Entry& entry : ours.entries) {
    const Entry* const original = find(base, entry.id);
    const Entry* const other = find(theirs, entry.id);
    if (original == nullptr) {
      out.push_back(entry);
    } else if (other != nullptr) {
      out.push_back(merged_value(*original, entry, *other, random));
    }
  }
  bool is_at_front = true;
  for (const Entry& entry : theirs.entries) {
    if (find(base, entry.id) != nullptr) {
      is_at_front = false;
    } else if (find(ours, entry.id) == nullptr) {
      out.insert(is_at_front ? out.begin() : out.end(), entry);
    }
  }
  return out.empty() ? ours.entries : out;
}

inline Program merged_program(const Program& base, const Program& ours, const Program& theirs,
                              Random& random) {
  Program out = ours;
  out.outputs = std::max(ours.outputs, theirs.outputs);
  for (const auto& [number, other] : theirs.blocks) {
    Block& block = out.blocks.try_emplace(number, other).first->second;
    if (!base.blocks.contains(number)) continue;
    const Block& original = base.blocks.at(number);
    const auto merge = [&](auto member) {
      block.*member = merged_value(original.*member, block.*member, other.*member, random);
    };
    merge(&Block::naming);
    merge(&Block::shape);
    merge(&Block::status);
    merge(&Block::former_keys);
    merge(&Block::input);
    merge(&Block::is_off_in_prod);
    block.entries = merged_entries(original, block, other, random);
    if (!block.is_repeated()) block.entries.resize(1);
  }
  return out;
}

/// Renames a block whose name is taken, and deletes the lines that Terraform would reject.
inline void make_valid(Program& program, Supply& supply) {
  const auto label = [](const Block& block, const std::string& name) {
    return block.place + ':' + block.address_for(name);
  };
  std::set<std::string> taken;
  for (auto& [number, block] : program.blocks) {
    if (!block.is_declared() || taken.insert(label(block, block.naming.name)).second) continue;
    block.naming = {.name = supply.name(block.is_call ? 'm' : 'r')};
  }
  for (auto& [number, block] : program.blocks) {
    if (block.status != Status::released && block.status != Status::removed) continue;
    if (!taken.insert(label(block, block.naming.name)).second) block.status = Status::deleted;
  }
  std::set<std::string> targets;
  for (auto& numbered : program.blocks) {
    Block& block = numbered.second;
    std::erase_if(block.naming.moved_lines, [&](const auto& line) {
      return !taken.insert(label(block, line.first)).second ||
             !targets.insert(label(block, line.second)).second;
    });
  }
}

inline std::string description_of(const Block& block) {
  constexpr std::array shapes{"single",   "count = 1",           "optional", "count over a list",
                              "for_each", "for_each = variable", "numbered"};
  constexpr std::array identities{"", ", id in input", ", no id"};
  constexpr std::array statuses{"", "deleted", "Removed, destroy = false", "Removed, destroy"};
  std::string out = block.place + ':' + block.address() + ' ';
  if (block.is_declared()) {
    out += std::format("({}{}, input {}{})", shapes.at(static_cast<std::size_t>(block.shape)),
                       identities.at(static_cast<std::size_t>(block.identity)), block.input,
                       block.is_off_in_prod ? ", off in prod" : "");
    for (const Entry& entry : block.entries) {
      out += block.has_keys() ? std::format(" {}=o{}*{}", entry.key, entry.id, entry.size)
                              : std::format(" o{}", entry.id);
      if (block.shape == Shape::from_variable && entry.is_only_in_prod) out += "(prod)";
    }
  }
  out += statuses.at(static_cast<std::size_t>(block.status));
  for (const auto& [from, to] : block.naming.moved_lines)
    out += std::format(", Moved({}, {})", from, to);
  return out;
}

/// Returns two lines for each block that differs.
inline std::string changes_between(const Program& before, const Program& after) {
  std::string out;
  for (const auto& [number, block] : after.blocks) {
    const auto old = before.blocks.find(number);
    const std::string was = old == before.blocks.end() ? "" : description_of(old->second);
    if (was == description_of(block)) continue;
    if (!was.empty()) out += "- " + was + '\n';
    out += "+ " + description_of(block) + '\n';
  }
  return out;
}

}  // namespace laws_histories_tests
