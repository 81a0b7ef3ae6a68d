// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/compare/report/report_text.hpp>
#include <tfpp/impl/compare/report/reported_file.hpp>
#include <tfpp/impl/compare/report/shared_changes.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Puts a report into its final order: the unusual changes first, long lists of addresses last, and
/// then a count.
class ReportLayout {
 public:
  static std::string text_of(const Report& report) {
    ReportLayout layout(report);
    layout.sort_own_changes();
    for (auto& [rank, passages] : layout.passages_) layout.join_directories(passages);
    layout.print({Rank::rare, Rank::other_file, Rank::removed});
    layout.print_shared_changes(/*with_additions=*/false);
    layout.print({Rank::rare_addition, Rank::common});
    layout.print_shared_changes(/*with_additions=*/true);
    layout.print({Rank::addition, Rank::only_shared});
    layout.out_ += layout.long_lists_;
    layout.print_count();
    return std::move(layout.out_);
  }

 private:
  using Kind = ReportSection::Kind;
  using Block = SharedChanges::Block;

  static constexpr std::size_t step = 4;

  /// What a passage is about. A short report has only `rare` ones, in the order of its files.
  enum class Rank : std::uint8_t {
    rare,
    other_file,
    removed,
    rare_addition,
    common,
    addition,
    only_shared
  };

  /// Some lines below the heading of a file.
  struct Passage {
    std::size_t file = 0;
    std::string lines{};
    /// If several directories have these lines, the heading that names them all.
    std::string heading{};
  };

  explicit ReportLayout(const Report& report) : report_(report), shared_(report) {}

  static std::string indented(std::string_view lines, std::size_t indentation) {
    std::string out;
    for (const std::string_view line : text::lines_of(lines))
      out.append(line == "\n" ? 0 : indentation, ' ').append(line);
    return out;
  }

  static std::string line_of(std::string_view content) { return printable_line(content) + '\n'; }

  /// Returns the items that are not shared, with their headings.
  static std::string own_items(const Block& block) {
    std::string out;
    const ReportItem* heading = nullptr;
    // A shared item may have the note that names an element.
    const ReportItem* noted = nullptr;
    for (std::size_t at = 0; at < block.is_shared.size(); ++at) {
      const ReportItem& item = block.section->items[at];
      if (item.is_heading) heading = &item;
      if (item.is_heading || !item.notes.empty()) noted = block.is_shared[at] ? &item : nullptr;
      if (item.is_heading || block.is_shared[at]) continue;
      if (heading != nullptr && is_below(item, *heading)) out += ReportText::with_notes(*heading);
      std::string lines = ReportText::with_notes(item);
      if (noted != nullptr && are_in_one_element(*noted, item))
        ReportText::insert_note(lines, noted->notes[0]);
      out += lines;
      heading = noted = nullptr;
    }
    return out;
  }

  static bool has_shared_item(const Block& block) noexcept {
    for (const bool is_shared : block.is_shared)
      if (is_shared) return true;
    return false;
  }

  /// Returns the line with the address, which for a renamed block is the new one.
  static std::string address_line(const Block& block) {
    const ReportSection& section = *block.section;
    if (section.kind == Kind::changed)
      return line_of(section.address.empty() ? "~ file" : "~ " + section.address);
    std::string line = line_of((section.kind == Kind::removed ? "- " : "+ ") + section.address);
    if (section.kind == Kind::renamed)
      ReportText::insert_note(line, rename_note(section, section.old_address));
    if (!block.lacks.empty()) {
      std::string paths;
      for (const std::string& path : block.lacks) (paths += paths.empty() ? "" : ", ") += path;
      ReportText::insert_note(line,
                              joined({"lacks ", paths, ", unlike other added blocks of its type"}));
    }
    if (section.kind == Kind::added && has_shared_item(block))
      ReportText::insert_note(line, "also has shared arguments");
    return line;
  }

  /// Returns the lines about a block that no group has. They may be empty.
  std::string own_lines(const Block& block) {
    const ReportSection& section = *block.section;
    const ReportedFile& file = report_[block.file];
    std::string lines = own_items(block);
    const bool is_address_a_change = section.kind == Kind::renamed || section.items.empty();
    if (lines.empty() && block.lacks.empty() && (block.is_address_shared || !is_address_a_change))
      return {};
    if (section.address.empty() && file.replaces_file_line) return lines;
    if (section.has_address_line) lines.insert(0, address_line(block));
    ReportText::insert_note(lines, section.location);
    named_locations_.insert(section.location);
    if (section.kind == Kind::renamed) lines.insert(0, line_of("- " + section.old_address));
    return indented(lines, file.indentation);
  }

  [[nodiscard]] Rank rank_of(const Block& block) const noexcept {
    if (shared_.blocks().size() < SharedChanges::least_blocks || !block.lacks.empty())
      return Rank::rare;
    if (block.section->kind == Kind::removed) return Rank::removed;
    if (block.section->kind != Kind::added)
      return block.has_rare_change ? Rank::rare : Rank::common;
    // An unusual argument of one among many added blocks is an exception.
    if (block.has_rare_change && has_shared_item(block)) return Rank::rare;
    return block.has_rare_change ? Rank::rare_addition : Rank::addition;
  }

  void sort_own_changes() {
    const bool has_groups = !shared_.groups().empty() || !shared_.replaced().empty();
    auto block = shared_.blocks().begin();
    for (std::size_t file = 0; file < report_.size(); ++file) {
      if (report_[file].sections.empty()) {
        passages_[has_groups ? Rank::other_file : Rank::rare].push_back({file, report_[file].text});
        continue;
      }
      bool has_own = false;
      for (; block != shared_.blocks().end() && block->file == file; ++block) {
        std::string lines = own_lines(*block);
        if (lines.empty()) continue;
        passages_[rank_of(*block)].push_back({file, std::move(lines)});
        has_own = true;
      }
      if (!has_own)
        passages_[report_[file].is_created_or_removed ? Rank::other_file : Rank::only_shared]
            .push_back({file});
    }
    // The groups name these files too.
    if (passages_[Rank::only_shared].size() >= SharedChanges::least_blocks)
      passages_.erase(Rank::only_shared);
  }

  /// Keeps one of the passages that several directories have, and puts it after the others.
  void join_directories(LeanVector<Passage>& passages) const {
    LeanMap<std::string, std::vector<std::string>> directories;
    const auto may_join = [&](const Passage& one) {
      return report_[one.file].is_directory && !one.lines.empty();
    };
    for (const Passage& one : passages) {
      if (!may_join(one)) continue;
      std::vector<std::string>& names = directories[one.lines];
      if (names.empty() || names.back() != report_[one.file].name)
        names.push_back(report_[one.file].name);
    }
    LeanMultimap<std::string, Passage> common;
    for (Passage& one : std::exchange(passages, {})) {
      if (!may_join(one) || directories[one.lines].size() == 1) {
        passages.push_back(std::move(one));
      } else if (std::vector<std::string> names = std::exchange(directories[one.lines], {});
                 !names.empty()) {
        names[0].insert(0, "~ directories ");
        one.heading = wrapped(names, 0);
        common.emplace(one.heading, one);
      }
    }
    for (auto& [heading, one] : common) passages.push_back(std::move(one));
  }

  void print(std::initializer_list<Rank> ranks) {
    for (const Rank rank : ranks) {
      for (const auto& [file, lines, of_several] : passages_[rank]) {
        const std::string& heading = of_several.empty() ? report_[file].heading : of_several;
        if (rank == Rank::only_shared) {
          if (!heading.empty())
            out_ += joined({text::without_newline(heading), " (only shared changes)\n"});
          continue;
        }
        if (std::exchange(last_heading_, heading) != heading) out_ += heading;
        out_ += lines;
      }
    }
  }

  /// Prints the addresses of some blocks, or else says which list at the end of the report has
  /// them.
  void print_addresses(const std::vector<std::size_t>& blocks, std::size_t indentation,
                       const LeanSet<std::size_t>& renamed = {}) {
    constexpr std::size_t most_lines = 5;
    last_heading_.clear();
    const std::string lines = address_list(blocks, indentation, renamed);
    if (text::lines_of(lines).size() <= most_lines) {
      out_ += lines;
      return;
    }
    const std::string addresses = address_list(blocks, step, renamed);
    const auto [list, is_new] =
        list_names_.emplace(addresses, "list " + std::to_string(list_names_.size() + 1));
    const std::string& first = shared_.blocks()[blocks.front()].section->address;
    out_ += indented(
        line_of(joined({first.empty() ? "file" : first, " and ", std::to_string(blocks.size() - 1),
                        " more; see ", list->second, " below"})),
        indentation);
    if (is_new) long_lists_ += joined({list->second, ":\n", addresses});
  }

  /// Returns entries with commas between them, on as few lines as possible. Only a rename that fits
  /// on no line is broken, after its arrow.
  static std::string wrapped(const std::vector<std::string>& entries, std::size_t indentation,
                             std::string_view ending = {}) {
    constexpr std::string_view arrow = " -> ";
    std::string out;
    std::string line;
    const auto add = [&](std::string_view word) {
      if (!line.empty() && indentation + line.size() + 1 + word.size() > ReportText::width)
        out += line_of(std::exchange(line, {}));
      (line += line.empty() ? "" : " ") += word;
    };
    for (const std::string& entry : entries) {
      const std::string word =
          joined({text::printable(entry), &entry == &entries.back() ? ending : ","});
      const std::size_t cut = word.find(arrow);
      if (cut == std::string::npos || indentation + word.size() <= ReportText::width) {
        add(word);
      } else {
        add(word.substr(0, cut + arrow.size() - 1));
        add(word.substr(cut + arrow.size()));
      }
    }
    return indented(out + line_of(line), indentation);
  }

  /// Lists the addresses of blocks. Files that have the same addresses share a list.
  /// @param renamed The blocks to list with both addresses.
  [[nodiscard]] std::string address_list(const std::vector<std::size_t>& blocks,
                                         std::size_t indentation,
                                         const LeanSet<std::size_t>& renamed = {}) const {
    using Names = std::vector<std::string>;
    LeanMap<std::size_t, Names> by_file;
    for (const std::size_t index : blocks) {
      const Block& block = shared_.blocks()[index];
      const ReportSection& section = *block.section;
      std::string address = section.address.empty() ? "file" : section.address;
      if (renamed.contains(index)) address.insert(0, section.old_address + " -> ");
      by_file[block.file].push_back(std::move(address));
    }
    std::string out;
    LeanMap<Names, Names> files_by_addresses;
    for (const auto& [file, addresses] : by_file) {
      if (report_[file].name.empty()) {
        out += wrapped(addresses, indentation);
      } else {
        files_by_addresses[addresses].push_back(report_[file].name);
      }
    }
    LeanMap<Names, const Names*> in_order;
    for (const auto& [addresses, files] : files_by_addresses) in_order[files] = &addresses;
    for (const auto& [files, addresses] : in_order) {
      if (*addresses == Names{"file"}) {
        out += wrapped(files, indentation);
      } else {
        out += wrapped(files, indentation, ":") + wrapped(*addresses, indentation + step);
      }
    }
    return out;
  }

  /// Lists the C++ lines of blocks, except those that the report has named already.
  std::string new_locations(const std::vector<std::size_t>& blocks, std::size_t indentation) {
    std::vector<std::string> locations;
    for (const std::size_t index : blocks) {
      const std::string& location = shared_.blocks()[index].section->location;
      if (!location.empty() && named_locations_.insert(location).second)
        locations.push_back(locations.empty() ? "built at " + location : location);
    }
    return locations.empty() ? std::string() : wrapped(locations, indentation);
  }

  void print_group(const SharedChanges::Group& group) {
    std::string_view sign = "~ ";
    std::string blocks = std::to_string(group.blocks.size());
    if (group.kind == Kind::changed) {
      blocks += " blocks";
    } else {
      sign = group.kind == Kind::added ? "+ " : "- ";
      blocks += group.kind == Kind::added ? " added blocks" : " removed blocks";
    }
    const std::string_view change = text::without_newline(group.lines);
    const std::string one_line = joined({change, " in ", blocks, ":\n"});
    std::size_t indentation = step;
    if (change.empty()) {
      out_ += joined({sign, blocks, ":\n"});
    } else if (!change.contains('\n') && one_line.size() <= ReportText::width) {
      out_ += one_line;
    } else {
      out_ += joined({sign, "shared by ", blocks, ":\n", indented(group.lines, step),
                      indented("in these blocks:\n", step)});
      indentation += step;
    }
    print_addresses(group.blocks, indentation);
    out_ += new_locations(group.blocks, step);
  }

  static std::string wrapped_line(const LineStart& start, std::string_view content) {
    ReportText text;
    text.begin_change({});
    text.add(start, content);
    return text.take()[0].lines;
  }

  /// Returns a number that is lower for the lists that the reader should see earlier: first the
  /// exceptions, then the objects that Terraform may destroy, and then the shorter lists.
  [[nodiscard]] std::size_t rank_of(const std::vector<std::size_t>& blocks,
                                    const LeanSet<std::size_t>& renamed = {}) const {
    const ReportSection& first = *shared_.blocks()[blocks[0]].section;
    const std::size_t all = shared_.blocks().size();
    const bool destroys =
        renamed.contains(blocks[0]) ? first.loses_object() : first.kind == Kind::removed;
    return (destroys || blocks.size() < SharedChanges::least_blocks ? 0 : all) + blocks.size();
  }

  /// Returns the places of a replacement by their ranks.
  [[nodiscard]] LeanMultimap<std::size_t, std::string> ranked_places(
      const SharedChanges::Replaced& replaced) const {
    LeanMultimap<std::size_t, std::string> places;
    for (const auto& [where, blocks] : replaced.blocks)
      places.emplace(rank_of(blocks, replaced.renamed), where);
    return places;
  }

  void print_replaced(const SharedChanges::Replaced& replaced) {
    out_ += wrapped_line({0, "~"}, joined({replaced.description, " in ",
                                           std::to_string(replaced.count), " blocks:"}));
    for (const auto& [rank, where] : ranked_places(replaced)) {
      const std::vector<std::size_t>& blocks = replaced.blocks.at(where);
      out_ += wrapped_line({step}, where + ':');
      print_addresses(blocks, 2 * step, replaced.renamed);
      out_ += new_locations(blocks, 2 * step);
    }
  }

  /// @param with_additions Whether to print the groups of added blocks, or all the others.
  void print_shared_changes(bool with_additions) {
    const std::size_t group_count = shared_.groups().size();
    LeanMultimap<std::size_t, std::size_t> ranked;
    for (const SharedChanges::Group& group : shared_.groups())
      ranked.emplace(rank_of(group.blocks), ranked.size());
    for (const SharedChanges::Replaced& replaced : shared_.replaced())
      ranked.emplace(ranked_places(replaced).begin()->first, ranked.size());
    for (const auto& [rank, index] : ranked) {
      if ((index < group_count && shared_.groups()[index].kind == Kind::added) != with_additions)
        continue;
      if (index < group_count) {
        print_group(shared_.groups()[index]);
      } else {
        print_replaced(shared_.replaced()[index - group_count]);
      }
    }
  }

  void print_count() {
    constexpr std::size_t most_without_count = 20;
    LeanMap<Kind, std::size_t> counts;
    std::size_t total = 0;
    std::size_t unmoved = 0;
    for (const Block& block : shared_.blocks()) {
      if (block.section->address.empty()) continue;
      ++counts[block.section->kind];
      ++total;
      if (block.section->loses_object()) ++unmoved;
    }
    if (total <= most_without_count) return;
    const auto count = [&](Kind kind) { return std::to_string(counts[kind]); };
    out_ += joined({count(Kind::added), " added, ", count(Kind::changed), " changed, ",
                    count(Kind::removed), " removed"});
    if (counts[Kind::renamed] != 0) out_ += joined({", ", count(Kind::renamed), " renamed"});
    if (unmoved != 0) out_ += joined({" (", std::to_string(unmoved), " without a moved block)"});
    std::size_t unlisted = 0;
    for (const ReportedFile& file : report_)
      if (file.is_created_or_removed && file.sections.empty()) ++unlisted;
    if (unlisted != 0) {
      out_ += joined({", not counting ", std::to_string(unlisted), " created or removed file",
                      unlisted == 1 ? "" : "s"});
    }
    out_ += '\n';
  }

  const Report& report_;
  SharedChanges shared_;
  LeanSet<std::string> named_locations_{};
  LeanMap<Rank, LeanVector<Passage>> passages_{};
  /// The heading under which the last line stands.
  std::string last_heading_{};
  /// The name of each long list of addresses, and their lines.
  LeanMap<std::string, std::string> list_names_{};
  std::string long_lists_{};
  std::string out_{};
};

}  // namespace tfpp::detail
