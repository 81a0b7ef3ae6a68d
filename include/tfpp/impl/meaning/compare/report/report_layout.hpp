// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/meaning/compare/report/report_text.hpp>
#include <tfpp/impl/meaning/compare/report/reported_file.hpp>
#include <tfpp/impl/meaning/compare/report/shared_changes.hpp>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Puts a report into its final order: the changes of single blocks, then those that many blocks
/// share, and then a count.
class ReportLayout {
 public:
  static std::string text_of(const Report& report) {
    ReportLayout layout(report);
    layout.print_own_changes();
    layout.print_shared_changes();
    layout.print_count();
    return std::move(layout.out_);
  }

 private:
  using Kind = ReportSection::Kind;
  using Block = SharedChanges::Block;

  static constexpr std::size_t step = 4;

  /// Some lines below the heading of a file.
  struct Passage {
    std::size_t file = 0;
    std::string lines{};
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
    for (std::size_t at = 0; at < block.is_shared.size(); ++at) {
      const ReportItem& item = block.section->items[at];
      if (item.is_heading) heading = &item;
      if (item.is_heading || block.is_shared[at]) continue;
      if (heading != nullptr && is_below(item, *heading)) out += ReportText::with_notes(*heading);
      heading = nullptr;
      out += ReportText::with_notes(item);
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
    if (section.kind == Kind::added && has_shared_item(block))
      ReportText::insert_note(line, "also has shared arguments, see below");
    return line;
  }

  /// Returns the lines about a block that no group has. They may be empty.
  std::string own_lines(const Block& block) {
    const ReportSection& section = *block.section;
    const ReportedFile& file = report_[block.file];
    std::string lines = own_items(block);
    const bool is_address_a_change = section.kind == Kind::renamed || section.items.empty();
    if (lines.empty() && (block.is_address_shared || !is_address_a_change)) return {};
    if (section.address.empty() && file.replaces_file_line) return lines;
    if (section.has_address_line) lines.insert(0, address_line(block));
    ReportText::insert_note(lines, section.location);
    named_locations_.insert(section.location);
    if (section.kind == Kind::renamed) lines.insert(0, line_of("- " + section.old_address));
    return indented(lines, file.indentation);
  }

  [[nodiscard]] bool has_groups() const noexcept {
    return !shared_.groups().empty() || !shared_.replaced().empty();
  }

  void print_own_changes() {
    // In a large report, a block comes first if few others have changed in the same place.
    std::vector<Passage> rare;
    std::vector<Passage> other_files;
    std::vector<Passage> common;
    std::vector<Passage> only_shared;
    auto block = shared_.blocks().begin();
    for (std::size_t file = 0; file < report_.size(); ++file) {
      if (report_[file].sections.empty()) {
        (has_groups() ? other_files : rare).push_back({file, report_[file].text});
        continue;
      }
      bool has_own = false;
      for (; block != shared_.blocks().end() && block->file == file; ++block) {
        std::string lines = own_lines(*block);
        if (lines.empty()) continue;
        (block->has_rare_change ? rare : common).push_back({file, std::move(lines)});
        has_own = true;
      }
      if (!has_own) only_shared.push_back({file});
    }
    // The groups name these files too.
    if (only_shared.size() >= SharedChanges::least_blocks) only_shared.clear();
    std::size_t last_file = report_.size();
    for (const std::vector<Passage>* passages : {&rare, &other_files, &common, &only_shared}) {
      for (const auto& [file, lines] : *passages) {
        if (std::exchange(last_file, file) != file) out_ += report_[file].heading;
        out_ += lines;
      }
    }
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
                                         const std::set<std::size_t>& renamed = {}) const {
    using Names = std::vector<std::string>;
    std::map<std::size_t, Names> by_file;
    for (const std::size_t index : blocks) {
      const Block& block = shared_.blocks()[index];
      const ReportSection& section = *block.section;
      std::string address = section.address.empty() ? "file" : section.address;
      if (renamed.contains(index)) address.insert(0, section.old_address + " -> ");
      by_file[block.file].push_back(std::move(address));
    }
    std::string out;
    std::map<Names, Names> files_by_addresses;
    for (const auto& [file, addresses] : by_file) {
      if (report_[file].name.empty()) {
        out += wrapped(addresses, indentation);
      } else {
        files_by_addresses[addresses].push_back(report_[file].name);
      }
    }
    std::map<Names, const Names*> in_order;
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
    } else if (change.find('\n') == std::string_view::npos &&
               one_line.size() <= ReportText::width) {
      out_ += one_line;
    } else {
      out_ += joined({sign, "shared by ", blocks, ":\n", indented(group.lines, step),
                      indented("in these blocks:\n", step)});
      indentation += step;
    }
    out_ += address_list(group.blocks, indentation);
    out_ += new_locations(group.blocks, step);
  }

  void print_replaced(const SharedChanges::Replaced& replaced) {
    ReportText heading;
    heading.begin_change({});
    heading.add({0, "~"}, joined({replaced.replacement.description(), " in ",
                                  std::to_string(replaced.count), " blocks:"}));
    out_ += heading.take()[0].lines;
    std::multimap<std::size_t, std::string> smallest_first;
    for (const auto& [where, blocks] : replaced.blocks)
      smallest_first.emplace(blocks.size(), where);
    for (const auto& [size, where] : smallest_first) {
      const std::vector<std::size_t>& blocks = replaced.blocks.at(where);
      ReportText line;
      line.begin_change({});
      line.add({step}, where + ':');
      out_ += line.take()[0].lines;
      out_ += address_list(blocks, 2 * step, replaced.renamed);
      out_ += new_locations(blocks, 2 * step);
    }
  }

  /// A long list of addresses must not push a shorter one off the screen.
  void print_shared_changes() {
    const std::size_t group_count = shared_.groups().size();
    std::multimap<std::size_t, std::size_t> smallest_first;
    for (const SharedChanges::Group& group : shared_.groups())
      smallest_first.emplace(group.blocks.size(), smallest_first.size());
    for (const SharedChanges::Replaced& replaced : shared_.replaced())
      smallest_first.emplace(replaced.count, smallest_first.size());
    for (const auto& [size, index] : smallest_first) {
      if (index < group_count) {
        print_group(shared_.groups()[index]);
      } else {
        print_replaced(shared_.replaced()[index - group_count]);
      }
    }
  }

  void print_count() {
    constexpr std::size_t most_without_count = 20;
    std::map<Kind, std::size_t> counts;
    std::size_t total = 0;
    for (const Block& block : shared_.blocks()) {
      if (block.section->address.empty()) continue;
      ++counts[block.section->kind];
      ++total;
    }
    if (total <= most_without_count) return;
    const auto count = [&](Kind kind) { return std::to_string(counts[kind]); };
    out_ += joined({count(Kind::added), " added, ", count(Kind::changed), " changed, ",
                    count(Kind::removed), " removed"});
    if (counts[Kind::renamed] != 0) out_ += joined({", ", count(Kind::renamed), " renamed"});
    out_ += '\n';
  }

  const Report& report_;
  SharedChanges shared_;
  std::set<std::string> named_locations_{};
  std::string out_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
