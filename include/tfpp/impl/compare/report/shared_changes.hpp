// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/compare/report/report_text.hpp>
#include <tfpp/impl/compare/report/reported_file.hpp>
#include <tfpp/impl/compare/report/text_replacement.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns words such as `probably renamed from a.b; has a moved block`.
/// @param from The old address, or nothing.
inline std::string rename_note(const ReportSection& section, std::string_view from) {
  constexpr std::string_view about_moves[] = {
      "",
      "; no moved block here, and without one Terraform destroys the old object",
      "; no moved block, and with its removed block Terraform destroys the old object",
      "; its moved block does not fit count and for_each, so Terraform destroys the old object",
      "; no moved block, but a removed block takes the old object out of the state",
      "; has moved blocks only for single instances or resources, so Terraform destroys any others",
      "; has a moved block",
      "; has a moved block, but Terraform destroys any instance whose key is gone"};
  return joined({section.is_certain ? "" : "probably ", "renamed", from.empty() ? "" : " from ",
                 from, about_moves[static_cast<std::size_t>(section.move)]});
}

/// Returns whether two changes are inside one element of a list.
inline bool are_in_one_element(const ReportItem& a, const ReportItem& b) {
  const std::size_t end = a.path.rfind("].");
  return end != std::string::npos && b.path.starts_with(a.path.substr(0, end + 2));
}

/// Finds the changes of a report that many blocks share. It refers to the report.
///
/// It looks for equal changes first, then for those that differ only in an index, and then for
/// texts in which the same part is replaced. Each step needs enough blocks among what the earlier
/// ones have left, so a single change that only resembles a common one is still printed by itself.
class SharedChanges {
 public:
  static constexpr std::size_t least_blocks = 10;

  /// A section of the report, and what has become of its parts.
  struct Block {
    std::size_t file = 0;
    const ReportSection* section = nullptr;
    /// For each item.
    std::vector<bool> is_shared{};
    /// Whether the rename, the removal, or the addition of an empty block is shared.
    bool is_address_shared = false;
    /// Whether it has a change at a path where few other blocks have one.
    bool has_rare_change = false;
    /// For an added block: the paths that nearly all other added blocks of its type have.
    std::vector<std::string> lacks{};
  };

  /// Changes that the same blocks have.
  struct Group {
    ReportSection::Kind kind{};
    /// Without indentation. It is empty if the blocks are only added or removed.
    std::string lines{};
    std::vector<std::size_t> blocks{};
  };

  /// A replacement, and the blocks that have it, by where in a block it is.
  struct Replaced {
    std::string description{};
    LeanMap<std::string, std::vector<std::size_t>> blocks{};
    /// The blocks in whose names the text is replaced.
    LeanSet<std::size_t> renamed{};
    std::size_t count = 0;
  };

  /// Takes O(n log n) time.
  explicit SharedChanges(const Report& report) {
    for (std::size_t file = 0; file < report.size(); ++file)
      for (const ReportSection& section : report[file].sections)
        blocks_.push_back({file, &section, std::vector<bool>(section.items.size())});
    if (blocks_.size() < least_blocks) {
      for (Block& block : blocks_) block.has_rare_change = true;
      return;
    }
    for (std::size_t block = 0; block < blocks_.size(); ++block) add_entries(block);
    set_aside_extra_changes();
    LeanVector<EqualEntries> equal;
    find_equal(/*with_indexes=*/true, equal);
    find_equal(/*with_indexes=*/false, equal);
    find_replacements(equal);
    combine(equal);
    mark_rare_changes();
    find_lacking();
  }

  [[nodiscard]] const LeanVector<Block>& blocks() const noexcept { return blocks_; }
  [[nodiscard]] const LeanVector<Group>& groups() const noexcept { return groups_; }
  [[nodiscard]] const LeanVector<Replaced>& replaced() const noexcept { return replaced_; }

 private:
  using Kind = ReportSection::Kind;
  /// Indexes of `entries_`, in ascending order.
  using Entries = std::vector<std::size_t>;

  /// One change of a block. Without an item, it is the change of the address.
  struct Entry {
    std::size_t block = 0;
    const ReportItem* item = nullptr;
    const ReportItem* heading = nullptr;
    bool is_shared = false;
    /// False if its block has the same change more often than the other blocks do.
    bool may_be_shared = true;
    /// What names the element of a list that it is in, such as `name = "PORT"`.
    std::string element{};
  };

  struct EqualEntries {
    Entries entries{};
    bool with_indexes = true;
    /// The name that the element has in all blocks, if the lines do not have it.
    std::string element{};
  };

  [[nodiscard]] const ReportSection& section_of(const Entry& entry) const noexcept {
    return *blocks_[entry.block].section;
  }

  void add_entries(std::size_t block) {
    const ReportSection& section = *blocks_[block].section;
    if (section.kind == Kind::renamed || section.items.empty()) entries_.push_back({block});
    const ReportItem* heading = nullptr;
    // Only the first change in an element has the note with its name.
    const ReportItem* noted = nullptr;
    for (const ReportItem& item : section.items) {
      if (heading != nullptr && !is_below(item, *heading)) heading = nullptr;
      if (noted != nullptr && noted != heading && !are_in_one_element(*noted, item))
        noted = nullptr;
      if (!item.notes.empty()) noted = &item;
      if (item.is_heading) {
        heading = &item;
      } else {
        entries_.push_back({block, &item, heading});
        if (noted != nullptr) entries_.back().element = noted->notes[0];
      }
    }
  }

  static std::string without_indexes(std::string_view path) {
    std::string out;
    bool is_quoted = false;
    for (std::size_t at = 0; at < path.size(); ++at) {
      out += path[at];
      if (is_quoted && path[at] == '\\' && at + 1 < path.size()) {
        out += path[++at];
        continue;
      }
      if (path[at] == '"') is_quoted = !is_quoted;
      if (is_quoted || path[at] != '[') continue;
      const std::size_t end = path.find_first_not_of("0123456789", at + 1);
      if (end == at + 1 || end == std::string_view::npos || path[end] != ']') continue;
      out += "...";
      at = end - 1;
    }
    return out;
  }

  /// Returns the path of an item, which must not be the address of its block.
  static std::string path_of(const ReportItem& item, const ReportSection& section,
                             bool with_indexes) {
    if (!section.has_address_line && &item == section.items.data()) return "value";
    return with_indexes ? item.path : without_indexes(item.path);
  }

  /// Returns the lines of an item so that they say nothing about its block.
  static std::string lines_of(const ReportItem* item, const ReportSection& section,
                              bool with_indexes) {
    if (item == nullptr) return {};
    std::string lines = with_indexes ? ReportText::with_notes(*item) : item->lines;
    const std::string path = text::printable(item->path);
    if (const std::size_t at = lines.find(path); at != std::string::npos)
      lines.replace(at, path.size(), text::printable(path_of(*item, section, with_indexes)));
    if (!section.has_address_line) return lines;
    constexpr std::size_t indentation = 4;
    std::string out;
    for (const std::string_view line : text::lines_of(lines))
      out += line.substr(line.size() > indentation ? indentation : 0);
    return out;
  }

  /// The changes in a renamed block are shared with those in other blocks.
  static Kind kind_of(const ReportSection& section) noexcept {
    return section.kind == Kind::renamed ? Kind::changed : section.kind;
  }

  /// Added and removed blocks share changes only within their type, so that one removed database
  /// is not listed among many removed alarms.
  [[nodiscard]] std::string key_of(const Entry& entry, std::string_view rest) const {
    const ReportSection& section = section_of(entry);
    if (kind_of(section) == Kind::changed) return joined({"~\n", rest});
    return joined({section.kind == Kind::added ? "+" : "-", section.type, "\n", rest});
  }

  [[nodiscard]] std::vector<std::size_t> blocks_of(const Entries& entries) const {
    std::vector<std::size_t> blocks;
    for (const std::size_t entry : entries)
      if (blocks.empty() || blocks.back() != entries_[entry].block)
        blocks.push_back(entries_[entry].block);
    return blocks;
  }

  /// Marks the entries as shared, if enough blocks have them.
  bool share(const Entries& entries) {
    if (blocks_of(entries).size() < least_blocks) return false;
    for (const std::size_t index : entries) {
      Entry& entry = entries_[index];
      Block& block = blocks_[entry.block];
      entry.is_shared = true;
      if (entry.item == nullptr) {
        block.is_address_shared = true;
      } else {
        block.is_shared[static_cast<std::size_t>(entry.item - block.section->items.data())] = true;
      }
    }
    return true;
  }

  /// Returns the entries that may still be shared, by their lines.
  [[nodiscard]] LeanMap<std::string, Entries> by_lines(bool with_indexes) const {
    LeanMap<std::string, Entries> all;
    for (std::size_t index = 0; index < entries_.size(); ++index) {
      const Entry& entry = entries_[index];
      const ReportSection& section = section_of(entry);
      const bool is_rename = entry.item == nullptr && section.kind == Kind::renamed;
      if (entry.is_shared || !entry.may_be_shared || is_rename) continue;
      all[key_of(entry, lines_of(entry.heading, section, with_indexes) +
                            lines_of(entry.item, section, with_indexes))]
          .push_back(index);
    }
    return all;
  }

  /// Returns the few blocks that have more of some entries than most blocks do.
  [[nodiscard]] LeanSet<std::size_t> with_extra_changes(const Entries& entries) const {
    LeanMap<std::size_t, std::size_t> times_by_block;
    for (const std::size_t index : entries) ++times_by_block[entries_[index].block];
    LeanMap<std::size_t, std::size_t> blocks_by_times;
    for (const auto& [block, times] : times_by_block) ++blocks_by_times[times];
    std::size_t usual = blocks_by_times.begin()->first;
    for (const auto& [times, count] : blocks_by_times)
      if (count > blocks_by_times.at(usual)) usual = times;
    LeanSet<std::size_t> out;
    for (const auto& [block, times] : times_by_block)
      if (times > usual && blocks_by_times[times] < least_blocks) out.insert(block);
    return out;
  }

  /// If most blocks open one rule and a few open two, a list of addresses would hide the second.
  void set_aside_extra_changes() {
    for (const auto& [lines, entries] : by_lines(/*with_indexes=*/false)) {
      const LeanSet<std::size_t> extra = with_extra_changes(entries);
      for (const std::size_t index : entries)
        if (extra.contains(entries_[index].block)) entries_[index].may_be_shared = false;
    }
  }

  void find_equal(bool with_indexes, LeanVector<EqualEntries>& found) {
    for (const auto& [lines, all] : by_lines(with_indexes)) {
      for (auto& [element, entries] :
           by_usual(all, [](const Entry& entry) { return entry.element; })) {
        // An element without a name is known by its contents.
        if (entries_[entries[0]].element.empty())
          entries = std::move(with_exceptions(entries, contents_of)[""]);
        if (share(entries))
          found.push_back({std::move(entries), with_indexes, with_indexes ? "" : element});
      }
    }
  }

  /// Splits entries by a trait, if one value of it is usual. A few blocks with another value are
  /// then exceptions. Otherwise it does what `with_exceptions` does.
  [[nodiscard]] LeanMap<std::string, Entries> by_usual(
      const Entries& entries, FunctionRef<std::string(const Entry&)> trait) const {
    LeanMap<std::string, Entries> all;
    for (const std::size_t index : entries) all[trait(entries_[index])].push_back(index);
    const std::size_t count = blocks_of(entries).size();
    for (const auto& [value, own] : all)
      if (2 * blocks_of(own).size() > count) return all;
    return with_exceptions(entries, trait);
  }

  /// Puts the entries under the empty value, except for a few whose value of a trait is rare where
  /// the others repeat theirs.
  [[nodiscard]] LeanMap<std::string, Entries> with_exceptions(
      const Entries& entries, FunctionRef<std::string(const Entry&)> trait) const {
    constexpr std::size_t most_of_rare_value = 2;
    LeanMap<std::string, std::size_t> counts;
    for (const std::size_t index : entries) ++counts[trait(entries_[index])];
    LeanMap<std::string, Entries> out;
    for (const std::size_t index : entries) {
      const std::string value = trait(entries_[index]);
      out[counts[value] <= most_of_rare_value ? value : ""].push_back(index);
    }
    const std::size_t rare = entries.size() - out[""].size();
    if (rare < least_blocks && 4 * rare <= entries.size()) return out;
    out.clear();
    out[""] = entries;
    return out;
  }

  static constexpr auto contents_of = [](const Entry& entry) -> std::string {
    return entry.item == nullptr ? "" : std::to_string(entry.item->element_hash);
  };

  /// @param may_be_whole Whether replacing the whole text counts.
  [[nodiscard]] LeanVector<TextReplacement> replacements_of(const Entry& entry,
                                                            bool may_be_whole) const {
    const ReportSection& section = section_of(entry);
    if (entry.item == nullptr) return ReplacementSearch::between(section.old_name, section.name);
    LeanVector<TextReplacement> all =
        ReplacementSearch::between(entry.item->before, entry.item->after);
    all.erase_if([&](const TextReplacement& one) {
      return !may_be_whole && one.from == entry.item->before;
    });
    return all;
  }

  /// Several replacements may explain one change. This chooses the one that explains the most
  /// changes, for each change that is not shared yet.
  [[nodiscard]] LeanMap<TextReplacement, Entries> likeliest_replacements() const {
    LeanVector<LeanVector<TextReplacement>> candidates(entries_.size());
    LeanMap<TextReplacement, Entries> possible;
    for (std::size_t index = 0; index < entries_.size(); ++index) {
      const Entry& entry = entries_[index];
      if (entry.is_shared || !entry.may_be_shared) continue;
      candidates[index] = replacements_of(entry, section_of(entry).kind == Kind::renamed);
      for (const TextReplacement& one : candidates[index]) {
        Entries& entries = possible[one];
        if (entries.empty() || entries.back() != index) entries.push_back(index);
      }
    }
    LeanMap<TextReplacement, Entries> chosen;
    for (std::size_t index = 0; index < entries_.size(); ++index) {
      const TextReplacement* best = nullptr;
      for (const TextReplacement& one : candidates[index])
        if (best == nullptr || possible[one].size() > possible[*best].size()) best = &one;
      if (best != nullptr) chosen[*best].push_back(index);
    }
    return chosen;
  }

  /// Returns how many blocks have one of these entries at each path.
  [[nodiscard]] LeanMap<std::string, std::size_t> count_paths(const Entries& entries) const {
    LeanSet<std::pair<std::string, std::size_t>> seen;
    LeanMap<std::string, std::size_t> counts;
    for (const std::size_t index : entries) {
      const std::string path = whole_path_of(entries_[index]);
      if (seen.insert({path, entries_[index].block}).second) ++counts[path];
    }
    return counts;
  }

  /// @param equal A change that one of the replacements explains is moved from here to that.
  void find_replacements(LeanVector<EqualEntries>& equal) {
    LeanMap<TextReplacement, Entries> shared;
    for (auto& [replacement, all] : likeliest_replacements()) {
      // In different arguments, the same numbers are probably chance, as in a version and a range.
      const bool is_number =
          replacement.from.find_first_not_of("0123456789.") == std::string::npos &&
          replacement.to.find_first_not_of("0123456789.") == std::string::npos;
      const LeanMap<std::string, std::size_t> counts = count_paths(all);
      Entries entries;
      for (const std::size_t index : all) {
        if (!is_number || counts.at(whole_path_of(entries_[index])) >= least_blocks)
          entries.push_back(index);
      }
      if (share(entries)) shared[replacement] = std::move(entries);
    }
    for (EqualEntries& one : equal) {
      for (const TextReplacement& replacement :
           replacements_of(entries_[one.entries[0]], /*may_be_whole=*/true)) {
        const auto found = shared.find(replacement);
        if (found == shared.end()) continue;
        found->second.insert(found->second.end(), one.entries.begin(), one.entries.end());
        one.entries.clear();
      }
    }
    for (const auto& [replacement, entries] : shared) add_replaced(replacement, entries);
  }

  /// Returns the path of a change within its block. It is empty for a change of the address.
  [[nodiscard]] std::string whole_path_of(const Entry& entry, bool with_indexes = false) const {
    if (entry.item == nullptr) return {};
    const ReportSection& section = section_of(entry);
    std::string own = path_of(*entry.item, section, with_indexes);
    if (entry.heading == nullptr) return own;
    const bool needs_dot = !own.empty() && !own.starts_with('[');
    return joined({path_of(*entry.heading, section, with_indexes), needs_dot ? "." : "", own});
  }

  /// Returns the exact path of a change with its element, and its values if they are short.
  [[nodiscard]] std::string path_with_values(const Entry& entry) const {
    constexpr std::size_t longest = 200;
    const ReportItem& item = *entry.item;
    std::string path = with_element(whole_path_of(entry, /*with_indexes=*/true), entry.element);
    if (item.before.size() + item.after.size() > longest) return path;
    return joined({path, " (", text::without_newline(item.before), " -> ",
                   text::without_newline(item.after), ")"});
  }

  static std::string with_element(const std::string& path, const std::string& element) {
    return element.empty() ? path : joined({path, " (", element, ")"});
  }

  /// Adds to `places` what the report calls the place of each of some entries with one path.
  void name_places(const Entries& all, LeanMap<std::size_t, LeanSet<std::string>>& places) const {
    // A text that only a few blocks have in that place may have been replaced by mistake.
    constexpr std::size_t most_with_values = 3;
    const auto exact_path = [this](const Entry& entry) {
      return whole_path_of(entry, /*with_indexes=*/true);
    };
    const auto identity = [&](const Entry& entry) {
      return entry.element.empty() ? exact_path(entry) : entry.element;
    };
    LeanMap<std::string, Entries> groups = by_usual(all, identity);
    // Each block may have its own element, and most of them at one index.
    const bool has_no_usual = groups.size() == 1 && groups.contains("");
    if (has_no_usual) groups = with_exceptions(all, exact_path);
    for (const auto& [usual, entries] : groups) {
      const Entry& first = entries_[entries.front()];
      bool has_one_index = true;
      for (const std::size_t index : entries)
        has_one_index = has_one_index && exact_path(entries_[index]) == exact_path(first);
      const std::string name = with_element(whole_path_of(first, has_one_index),
                                            usual.empty() || has_no_usual ? "" : first.element);
      const bool is_rare = blocks_of(entries).size() <= most_with_values;
      const LeanSet<std::size_t> extra = with_extra_changes(entries);
      for (const std::size_t index : entries) {
        const Entry& entry = entries_[index];
        places[entry.block].insert(is_rare || extra.contains(entry.block) ? path_with_values(entry)
                                                                          : name);
      }
    }
  }

  void add_replaced(const TextReplacement& replacement, const Entries& entries) {
    Replaced& out = replaced_.push_back(Replaced{replacement.description()});
    LeanMap<std::size_t, LeanSet<std::string>> paths;
    LeanMap<std::string, Entries> by_path;
    LeanSet<std::size_t> in_order;
    in_order.insert_all(entries);
    for (const std::size_t index : in_order) {
      const Entry& entry = entries_[index];
      paths.emplace(entry.block, {});
      if (entry.item == nullptr) {
        out.renamed.insert(entry.block);
      } else {
        by_path[whole_path_of(entry)].push_back(index);
      }
    }
    for (const auto& [path, own] : by_path) name_places(own, paths);
    out.count = paths.size();
    for (const auto& [block, own] : paths) {
      std::string where;
      for (const std::string& path : own) (where += where.empty() ? "in " : ", ") += path;
      if (out.renamed.contains(block)) {
        where = joined(
            {rename_note(*blocks_[block].section, {}), where.empty() ? "" : "; also ", where});
      }
      out.blocks[where].push_back(block);
    }
  }

  /// Puts the changes of the same blocks into one group, in the order that a block has them.
  void combine(const LeanVector<EqualEntries>& equal) {
    LeanMap<std::size_t, const EqualEntries*> in_order;
    for (const EqualEntries& one : equal)
      if (!one.entries.empty()) in_order[one.entries[0]] = &one;
    LeanMap<std::vector<std::size_t>, std::size_t> group_of_blocks;
    LeanVector<const ReportItem*> last_headings;
    for (const auto& [first, one] : in_order) {
      const Entry& entry = entries_[first];
      const ReportSection& section = section_of(entry);
      const auto [at, is_new] = group_of_blocks.emplace(blocks_of(one->entries), groups_.size());
      if (is_new) {
        groups_.push_back({kind_of(section), {}, at->first});
        last_headings.push_back(nullptr);
      }
      std::string& lines = groups_[at->second].lines;
      if (std::exchange(last_headings[at->second], entry.heading) != entry.heading)
        lines += lines_of(entry.heading, section, one->with_indexes);
      std::string own = lines_of(entry.item, section, one->with_indexes);
      if (!own.empty()) ReportText::insert_note(own, one->element);
      lines += own;
    }
  }

  void mark_rare_changes() {
    LeanMap<std::string, Entries> by_path;
    for (std::size_t index = 0; index < entries_.size(); ++index) {
      const Entry& entry = entries_[index];
      if (entry.is_shared) continue;
      // Removing an argument is another change than giving it a new value.
      const std::string_view lines =
          entry.item == nullptr ? "" : std::string_view(entry.item->lines);
      const std::string_view sign =
          lines.substr((std::min)(lines.find_first_not_of(' '), lines.size()), 1);
      by_path[key_of(entry, joined({sign, whole_path_of(entry)}))].push_back(index);
    }
    for (const auto& [path, entries] : by_path) {
      const std::vector<std::size_t> blocks = blocks_of(entries);
      if (blocks.size() >= least_blocks) continue;
      for (const std::size_t block : blocks) blocks_[block].has_rare_change = true;
    }
  }

  /// Otherwise the reader would have to compare a list of 499 addresses with one of 500.
  void find_lacking() {
    LeanMap<std::string_view, std::vector<std::size_t>> by_type;
    for (std::size_t block = 0; block < blocks_.size(); ++block)
      if (blocks_[block].section->kind == Kind::added && blocks_[block].section->has_address_line)
        by_type[blocks_[block].section->type].push_back(block);
    for (const auto& [type, all] : by_type) {
      LeanMap<std::string, LeanSet<std::size_t>> owners;
      for (const std::size_t block : all)
        for (const ReportItem& item : blocks_[block].section->items)
          owners[item.path.substr(0, item.path.find('['))].insert(block);
      for (const auto& [path, own] : owners) {
        const std::size_t lacking = all.size() - own.size();
        if (lacking == 0 || lacking >= least_blocks || lacking * least_blocks > own.size())
          continue;
        for (const std::size_t block : all)
          if (!own.contains(block)) blocks_[block].lacks.push_back(path);
      }
    }
  }

  LeanVector<Block> blocks_{};
  LeanVector<Entry> entries_{};
  LeanVector<Group> groups_{};
  LeanVector<Replaced> replaced_{};
};

}  // namespace tfpp::detail
