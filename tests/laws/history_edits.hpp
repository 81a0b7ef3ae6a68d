// SPDX-License-Identifier: BSL-1.0
// The random edits of the team's program in histories.test.cpp.
#pragma once

#include "history_program.hpp"
#include "support/hostile_text.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <format>
#include <iterator>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace laws_histories_tests {

using tfpp_test::Random;

/// What the edits of all branches share.
struct Supply {
  Random& random;
  int last_number = 0;
  /// The keys that were used again. If two branches gave one key to objects that look alike, no
  /// tool could tell those objects apart.
  std::set<std::string> reused_keys{};

  int number() { return ++last_number; }
  std::string name(char letter) { return std::format("{}{}", letter, number()); }
  bool one_in(int chances) { return random.between(1, chances) == 1; }
  Entry entry() { return {number(), name('k'), 1, one_in(3)}; }
};

/// Each function makes one kind of edit, and returns false if that does not fit `block`.
struct Editor {
  Supply& supply;
  Program& program;
  Block& block;

  Block& add(const std::string& place, bool is_call) {
    constexpr std::array shapes{Shape::single, Shape::single,   Shape::single,       Shape::keyed,
                                Shape::listed, Shape::numbered, Shape::from_variable};
    Block out{.place = place, .is_call = is_call, .naming = {supply.name(is_call ? 'm' : 'r')}};
    out.shape = supply.random.pick(shapes);
    if (place == module_path && out.shape == Shape::from_variable) out.shape = Shape::single;
    if (is_call && out.shape == Shape::numbered) out.shape = Shape::keyed;
    if (place != module_path && !is_call && !supply.one_in(3)) {
      if (out.shape == Shape::numbered) out.identity = Identity::input;
      if (out.shape == Shape::keyed) out.identity = Identity::none;
    }
    out.entries.push_back({supply.number(), supply.name('k')});
    if (out.is_repeated()) out.entries.push_back(supply.entry());
    return program.blocks[supply.number()] = out;
  }

  bool add_object() { return !block.is_call && add(block.place, false).is_declared(); }
  bool add_call() { return block.is_call && add(supply.random.pick(root_names), true).is_call; }
  bool add_output() { return ++program.outputs != 0; }
  bool change_input() {
    return !block.is_call && block.identity != Identity::input && ++block.input != 0;
  }
  bool change_values() { return block.has_keys() && ++some_entry().size != 0; }

  bool add_key() {
    if (block.is_repeated()) block.entries.push_back(supply.entry());
    return block.is_repeated();
  }

  bool toggle_count() {
    return reshape(Shape::single, Shape::count_one) || reshape(Shape::count_one, Shape::single);
  }

  bool make_optional() {
    if (block.place == module_path || !reshape(Shape::single, Shape::optional)) return false;
    block.is_off_in_prod = supply.one_in(3);
    return true;
  }

  bool use_for_each() {
    return reshape(Shape::listed, Shape::keyed) || reshape(Shape::count_one, Shape::keyed) ||
           (supply.one_in(4) && reshape(Shape::single, Shape::keyed));
  }

  bool use_variable() {
    return block.place != module_path && block.identity == Identity::trigger &&
           reshape(Shape::keyed, Shape::from_variable);
  }

  bool delete_block() { return end_with(Status::deleted); }
  bool write_removed_line() {
    return block.shape != Shape::numbered &&
           end_with(supply.one_in(4) ? Status::removed : Status::released);
  }

  bool rename() { return rename_to(supply.name(block.is_call ? 'm' : 'r')); }
  bool rename_in_module() { return block.place == module_path && rename(); }

  bool write_moved_line() {
    if (block.shape == Shape::numbered || !rename()) return false;
    block.naming.moved_lines.emplace_back(block.naming.former.back(), block.naming.name);
    return true;
  }

  bool delete_line() {
    for (auto& [number, other] : program.blocks) {
      if (other.place != block.place) continue;
      if (!std::exchange(other.naming.moved_lines, {}).empty()) return true;
      if (other.is_declared()) continue;
      if (std::exchange(other.status, Status::deleted) != Status::deleted) return true;
    }
    return false;
  }

  bool undo_rename() {
    return !block.naming.former.empty() && is_free(block.naming.former.back()) &&
           rename_to(block.naming.former.back());
  }

  bool reuse_address() {
    const std::string name = old_name();
    if (name.empty()) return false;
    Block& added = add(block.place, block.is_call);
    added.naming.name = name;
    added.identity = Identity::trigger;
    return true;
  }

  bool rename_onto_old_address() {
    const std::string name = old_name();
    return !name.empty() && block.identity == Identity::trigger && rename_to(name);
  }

  bool rename_key() {
    if (!block.has_keys()) return false;
    block.former_keys.push_back(std::exchange(some_entry().key, supply.name('k')));
    return true;
  }

  bool drop_entry() {
    if (block.entries.size() < 2) return false;
    const Entry gone = some_entry();
    std::erase(block.entries, gone);
    block.former_keys.push_back(gone.key);
    return true;
  }

  bool replace_entry() {
    if (!block.has_keys()) return false;
    block.former_keys.push_back(std::exchange(some_entry(), supply.entry()).key);
    return true;
  }

  bool reuse_key() {
    if (!block.has_keys() || block.former_keys.empty()) return false;
    if (!supply.reused_keys.insert(block.former_keys.back()).second) return false;
    block.entries.push_back({supply.number(), block.former_keys.back()});
    return true;
  }

  bool shift() {
    if (block.shape != Shape::listed && block.shape != Shape::numbered) return false;
    block.entries.insert(block.entries.begin(), supply.entry());
    return true;
  }

  Entry& some_entry() {
    return block.entries[supply.random.between<std::size_t>(0, block.entries.size() - 1)];
  }

  bool reshape(Shape from, Shape to) {
    if (block.shape != from) return false;
    block.shape = to;
    return true;
  }

  [[nodiscard]] bool is_sibling(const Block& other) const {
    return other.place == block.place && other.is_call == block.is_call;
  }

  /// Keeps the last block of its kind in `app` and in the module, so that later edits have a
  /// target.
  bool end_with(Status status) {
    int siblings = 0;
    for (const auto& [number, other] : program.blocks)
      siblings += other.is_declared() && is_sibling(other) ? 1 : 0;
    if (siblings == 1 && block.place != root_names.back()) return false;
    block.status = status;
    return true;
  }

  bool rename_to(std::string name) {
    block.naming.former.push_back(std::exchange(block.naming.name, std::move(name)));
    return true;
  }

  [[nodiscard]] bool is_free(const std::string& name) const {
    for (const auto& [number, other] : program.blocks)
      if (other.is_declared() && is_sibling(other) && other.naming.name == name) return false;
    return true;
  }

  /// Returns a free name that a block of the same kind had, or nothing.
  std::string old_name() {
    std::vector<std::string> names;
    for (const auto& [number, other] : program.blocks) {
      if (!is_sibling(other) || other.identity != Identity::trigger) continue;
      std::ranges::copy(other.naming.former, std::back_inserter(names));
      names.push_back(other.naming.name);
    }
    std::erase_if(names, [&](const std::string& name) { return !is_free(name); });
    return names.empty() ? "" : supply.random.pick(names);
  }
};

struct Edit {
  const char* name;
  bool (Editor::*make)();
  /// An edit that fits few programs has a high weight, so that it is made when it does fit.
  int weight;
  bool is_harmless = false;
};

inline constexpr Edit edits[] = {
    {"add an object", &Editor::add_object, 2, true},
    {"add a call", &Editor::add_call, 7, true},
    {"add an output", &Editor::add_output, 1, true},
    {"add a key", &Editor::add_key, 6, true},
    {"change the input", &Editor::change_input, 2, true},
    {"change a value of a for_each", &Editor::change_values, 4, true},
    {"add or remove count = 1", &Editor::toggle_count, 5, true},
    {"make optional", &Editor::make_optional, 7},
    {"use for_each", &Editor::use_for_each, 10},
    {"take the keys from a variable", &Editor::use_variable, 6},
    {"delete", &Editor::delete_block, 5},
    {"write a Removed line", &Editor::write_removed_line, 4},
    {"rename", &Editor::rename, 4},
    {"rename in the module", &Editor::rename_in_module, 9},
    {"rename with a Moved line", &Editor::write_moved_line, 2},
    {"delete a Moved or Removed line", &Editor::delete_line, 16},
    {"undo a rename", &Editor::undo_rename, 10},
    {"reuse an address", &Editor::reuse_address, 14},
    {"rename onto an old address", &Editor::rename_onto_old_address, 8},
    {"rename a key", &Editor::rename_key, 6},
    {"drop an entry", &Editor::drop_entry, 3},
    {"replace an entry", &Editor::replace_entry, 6},
    {"reuse a key", &Editor::reuse_key, 25},
    {"shift the entries", &Editor::shift, 8}};

inline Program first_program(Supply& supply) {
  Program out{.file = supply.random.flip() ? "main.tf" : "main.tf.json"};
  Block unused;
  Editor editor{supply, out, unused};
  editor.add(root_names.front(), true);
  editor.add(module_path, false);
  for (int i = 0; i < 2; ++i) editor.add(root_names.front(), false);
  if (supply.random.flip()) editor.add(module_path, false);
  return out;
}

/// Makes an edit that fits a block outside `touched`, and adds that block to `touched`.
inline const Edit& make_edit(Supply& supply, Program& program, std::set<int>& touched) {
  int total = 0;
  for (const Edit& edit : edits) total += edit.weight;
  for (;;) {
    const Edit* edit = std::begin(edits);
    for (int left = supply.random.between(0, total - 1); left >= edit->weight; ++edit)
      left -= edit->weight;
    auto& [number, block] =
        *std::next(program.blocks.begin(),
                   supply.random.between<std::ptrdiff_t>(1, std::ssize(program.blocks)) - 1);
    if (!block.is_declared() || touched.contains(number)) continue;
    if (!(Editor{supply, program, block}.*edit->make)()) continue;
    touched.insert(number);
    return *edit;
  }
}

}  // namespace laws_histories_tests
