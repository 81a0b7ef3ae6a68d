// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/meaning/compare/report/report_text.hpp>
#include <tfpp/impl/meaning/compare/report/reported_file.hpp>
#include <tfpp/impl/meaning/compare/report/text_replacement.hpp>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns words such as `probably renamed from a.b; has a moved block`.
/// @param from The old address, or nothing.
inline std::string rename_note(const ReportSection& section, std::string_view from) {
  constexpr std::string_view about_moves[] = {
      "", "; no moved block here, and without one Terraform destroys the old object",
      "; no moved block, but a removed block takes the old object out of the state",
      "; has moved blocks only for single instances or resources", "; has a moved block"};
  return joined({section.is_certain ? "" : "probably ", "renamed", from.empty() ? "" : " from ",
                 from, about_moves[static_cast<std::size_t>(section.move)]});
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
  };

  /// Changes that the same blocks have.
  struct Group {
    ReportSection::Kind kind{};
    /// Without indentation. It is empty if the blocks are only added or removed.
    std::string lines{};
    std::vector<std::size_t> blocks{};
    /// Whether they are the `moved` blocks of the report's renames.
    bool records_renames = false;
  };

  /// A replacement, and the blocks that have it, by where in a block it is.
  struct Replaced {
    TextReplacement replacement{};
    std::map<std::string, std::vector<std::size_t>> blocks{};
    /// The blocks in whose names the text is replaced.
    std::set<std::size_t> renamed{};
    std::size_t count = 0;
  };

  /// Takes O(n log n) time.
  explicit SharedChanges(const Report& report) {
    for (std::size_t file = 0; file < report.size(); ++file) {
      for (const ReportSection& section : report[file].sections)
        blocks_.push_back({file, &section, std::vector<bool>(section.items.size())});
    }
    if (blocks_.size() < least_blocks) {
      for (Block& block : blocks_) block.has_rare_change = true;
      return;
    }
    for (std::size_t block = 0; block < blocks_.size(); ++block) add_entries(block);
    set_aside_extra_changes();
    std::vector<EqualEntries> equal;
    find_equal(/*with_indexes=*/true, equal);
    find_equal(/*with_indexes=*/false, equal);
    find_replacements(equal);
    combine(equal);
    mark_rare_changes();
  }

  [[nodiscard]] const std::vector<Block>& blocks() const noexcept { return blocks_; }
  [[nodiscard]] const std::vector<Group>& groups() const noexcept { return groups_; }
  [[nodiscard]] const std::vector<Replaced>& replaced() const noexcept { return replaced_; }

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
  };

  struct EqualEntries {
    Entries entries{};
    bool with_indexes = true;
  };

  [[nodiscard]] const ReportSection& section_of(const Entry& entry) const noexcept {
    return *blocks_[entry.block].section;
  }

  void add_entries(std::size_t block) {
    const ReportSection& section = *blocks_[block].section;
    if (section.kind == Kind::renamed || section.items.empty()) entries_.push_back({block});
    const ReportItem* heading = nullptr;
    for (const ReportItem& item : section.items) {
      if (heading != nullptr && !is_below(item, *heading)) heading = nullptr;
      if (item.is_heading) {
        heading = &item;
      } else {
        entries_.push_back({block, &item, heading});
      }
    }
  }

  static std::string without_indexes(std::string_view path) {
    std::string out;
    for (std::size_t at = 0; at < path.size(); ++at) {
      out += path[at];
      if (path[at] != '[') continue;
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
    if (item == nullptr || (section.records_rename && !with_indexes)) return {};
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
  [[nodiscard]] std::map<std::string, Entries> by_lines(bool with_indexes) const {
    std::map<std::string, Entries> all;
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

  /// If most blocks open one rule and a few open two, a list of addresses would hide the second.
  void set_aside_extra_changes() {
    for (const auto& [lines, entries] : by_lines(/*with_indexes=*/false)) {
      std::map<std::size_t, std::size_t> times_by_block;
      for (const std::size_t index : entries) ++times_by_block[entries_[index].block];
      std::map<std::size_t, std::size_t> blocks_by_times;
      for (const auto& [block, times] : times_by_block) ++blocks_by_times[times];
      std::size_t usual = blocks_by_times.begin()->first;
      for (const auto& [times, count] : blocks_by_times)
        if (count > blocks_by_times.at(usual)) usual = times;
      for (const std::size_t index : entries) {
        const std::size_t times = times_by_block[entries_[index].block];
        if (times > usual && blocks_by_times[times] < least_blocks)
          entries_[index].may_be_shared = false;
      }
    }
  }

  void find_equal(bool with_indexes, std::vector<EqualEntries>& found) {
    for (auto& [lines, entries] : by_lines(with_indexes))
      if (share(entries)) found.push_back({std::move(entries), with_indexes});
  }

  /// @param may_be_whole Whether replacing the whole text counts.
  [[nodiscard]] std::vector<TextReplacement> replacements_of(const Entry& entry,
                                                             bool may_be_whole) const {
    const ReportSection& section = section_of(entry);
    if (entry.item == nullptr) return ReplacementSearch::between(section.old_name, section.name);
    std::vector<TextReplacement> all =
        ReplacementSearch::between(entry.item->before, entry.item->after);
    std::erase_if(all, [&](const TextReplacement& one) {
      return !may_be_whole && one.from == entry.item->before;
    });
    return all;
  }

  /// Several replacements may explain one change. This chooses the one that explains the most
  /// changes, for each change that is not shared yet.
  [[nodiscard]] std::map<TextReplacement, Entries> likeliest_replacements() const {
    std::vector<std::vector<TextReplacement>> candidates(entries_.size());
    std::map<TextReplacement, Entries> possible;
    for (std::size_t index = 0; index < entries_.size(); ++index) {
      const Entry& entry = entries_[index];
      if (entry.is_shared || !entry.may_be_shared) continue;
      candidates[index] = replacements_of(entry, section_of(entry).kind == Kind::renamed);
      for (const TextReplacement& one : candidates[index]) {
        Entries& entries = possible[one];
        if (entries.empty() || entries.back() != index) entries.push_back(index);
      }
    }
    std::map<TextReplacement, Entries> chosen;
    for (std::size_t index = 0; index < entries_.size(); ++index) {
      const TextReplacement* best = nullptr;
      for (const TextReplacement& one : candidates[index])
        if (best == nullptr || possible[one].size() > possible[*best].size()) best = &one;
      if (best != nullptr) chosen[*best].push_back(index);
    }
    return chosen;
  }

  /// Returns how many blocks have one of these entries at each path.
  [[nodiscard]] std::map<std::string, std::size_t> count_paths(const Entries& entries) const {
    std::set<std::pair<std::string, std::size_t>> seen;
    std::map<std::string, std::size_t> counts;
    for (const std::size_t index : entries) {
      const std::string path = whole_path_of(entries_[index]);
      if (seen.emplace(path, entries_[index].block).second) ++counts[path];
    }
    return counts;
  }

  /// @param equal A change that one of the replacements explains is moved from here to that.
  void find_replacements(std::vector<EqualEntries>& equal) {
    std::map<TextReplacement, Entries> shared;
    for (auto& [replacement, all] : likeliest_replacements()) {
      // In different arguments, the same numbers are probably chance, as in a version and a range.
      const bool is_number =
          replacement.from.find_first_not_of("0123456789.") == std::string::npos &&
          replacement.to.find_first_not_of("0123456789.") == std::string::npos;
      const std::map<std::string, std::size_t> counts = count_paths(all);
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

  /// Returns the exact path of a change, and its values if they are short.
  [[nodiscard]] std::string path_with_values(const Entry& entry) const {
    constexpr std::size_t longest = 200;
    const ReportItem& item = *entry.item;
    std::string path = whole_path_of(entry, /*with_indexes=*/true);
    if (item.before.size() + item.after.size() > longest) return path;
    return joined({path, " (", text::without_newline(item.before), " -> ",
                   text::without_newline(item.after), ")"});
  }

  void add_replaced(const TextReplacement& replacement, const Entries& entries) {
    // A text that only a few blocks have in that place may have been replaced by mistake.
    constexpr std::size_t most_with_values = 3;
    const std::map<std::string, std::size_t> counts = count_paths(entries);
    Replaced& out = replaced_.emplace_back(Replaced{replacement});
    std::map<std::size_t, std::set<std::string>> paths;
    for (const std::size_t index : entries) {
      const Entry& entry = entries_[index];
      const std::string path = whole_path_of(entry);
      std::set<std::string>& own = paths[entry.block];
      if (entry.item == nullptr) {
        out.renamed.insert(entry.block);
      } else {
        own.insert(counts.at(path) <= most_with_values ? path_with_values(entry) : path);
      }
    }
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
  void combine(const std::vector<EqualEntries>& equal) {
    std::map<std::size_t, const EqualEntries*> in_order;
    for (const EqualEntries& one : equal)
      if (!one.entries.empty()) in_order[one.entries[0]] = &one;
    std::map<std::vector<std::size_t>, std::size_t> group_of_blocks;
    std::vector<const ReportItem*> last_headings;
    for (const auto& [first, one] : in_order) {
      const Entry& entry = entries_[first];
      const ReportSection& section = section_of(entry);
      const auto [at, is_new] = group_of_blocks.emplace(blocks_of(one->entries), groups_.size());
      if (is_new) {
        groups_.push_back({kind_of(section), {}, at->first, section.records_rename});
        last_headings.push_back(nullptr);
      }
      std::string& lines = groups_[at->second].lines;
      if (std::exchange(last_headings[at->second], entry.heading) != entry.heading)
        lines += lines_of(entry.heading, section, one->with_indexes);
      lines += lines_of(entry.item, section, one->with_indexes);
    }
  }

  void mark_rare_changes() {
    std::map<std::string, Entries> by_path;
    for (std::size_t index = 0; index < entries_.size(); ++index) {
      const Entry& entry = entries_[index];
      if (!entry.is_shared) by_path[key_of(entry, whole_path_of(entry))].push_back(index);
    }
    for (const auto& [path, entries] : by_path) {
      const std::vector<std::size_t> blocks = blocks_of(entries);
      if (blocks.size() >= least_blocks) continue;
      for (const std::size_t block : blocks) blocks_[block].has_rare_change = true;
    }
  }

  std::vector<Block> blocks_{};
  std::vector<Entry> entries_{};
  std::vector<Group> groups_{};
  std::vector<Replaced> replaced_{};
};

}  // namespace tfpp::detail
