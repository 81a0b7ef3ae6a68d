// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/compare/compared_files.hpp>
#include <tfpp/impl/compare/document_comparison.hpp>
#include <tfpp/impl/compare/report/block_renames.hpp>
#include <tfpp/impl/compare/report/report_writer.hpp>
#include <tfpp/impl/compare/report/reported_file.hpp>
#include <tfpp/impl/compare/report/stated_moves.hpp>
#include <tfpp/impl/compare/report/text_replacement.hpp>
#include <tfpp/impl/compare/secrets/filtered_values.hpp>
#include <tfpp/impl/document/model/block_place.hpp>

#include <algorithm>
#include <cstddef>
#include <source_location>
#include <string>
#include <utility>

namespace tfpp::detail {

/// Describes the changes in some files of one module. A block may have a new name, or be in another
/// of the files now.
class ModuleReport {
 public:
  /// Returns one entry for each of `compared.files`, with only its sections filled in.
  static Report of(const ComparedFiles& compared, SecretNodes secret,
                   const ReportOptions& options) {
    return ModuleReport(compared, secret, options).write();
  }

 private:
  using Draft = ReportSections::Draft;
  using Evidence = BlockRenames::Evidence;
  using Kind = ReportSection::Kind;

  static constexpr std::size_t indentation = ReportSections::indentation;

  ModuleReport(const ComparedFiles& compared, SecretNodes& secret, const ReportOptions& options)
      : compared_(compared),
        secret_(secret),
        options_(options),
        nodes_(secret, options.with_comments) {}

  Report write() {
    LeanVector<ReportSections> all;
    for (const ComparedFile& file : compared_.files) {
      ReportWriter writer(secret_, options_.with_comments, renames_, all.size());
      DocumentComparison<ChangeListener>(options_.with_comments, writer)
          .documents(*file.before, *file.after);
      all.push_back(writer.finish());
      moves_.add(*file.after);
    }
    for (const Document* other : compared_.others) moves_.add(*other);
    renames_.pair(moves_);

    Report report(all.size());
    for (std::size_t at = 0; at < all.size(); ++at) {
      const ComparedFile& file = compared_.files[at];
      if (file.is_created_or_removed && !has_paired_block(all[at])) continue;
      for (Draft& draft : all[at].all())
        if (draft.block != BlockRenames::none) complete(draft);
      report[at].sections = all[at].take();
      if (options_.with_locations) add_locations(report[at].sections, *file.after);
    }
    return report;
  }

  [[nodiscard]] bool has_paired_block(ReportSections& sections) const {
    for (const Draft& draft : sections.all()) {
      if (draft.block != BlockRenames::none && renames_[draft.block].partner != BlockRenames::none)
        return true;
    }
    return false;
  }

  /// Prints a block that only one side has. A renamed block appears with its new version.
  void complete(Draft& draft) {
    const BlockRenames::Block& own = renames_[draft.block];
    if (own.partner == BlockRenames::none) {
      print_lone(draft, own);
    } else if (own.is_added) {
      print_pair(draft, renames_[own.partner], own);
    } else {
      draft = {};
    }
  }

  void print_lone(Draft& draft, const BlockRenames::Block& own) const {
    draft.section.type = own.type;
    const BlockRef block = own.node.as_block();
    if (!block) {
      draft.section.has_address_line = false;
      return ValueChanges(draft.text)
          .print_whole(own.is_added ? "+" : "-", {0, own.address},
                       nodes_.value(own.node.as_value(), grammar::Reading::expression));
    }
    if (!own.is_added) return;
    // The line about a rename says that it has this block.
    if (block.row() == grammar::moved_block &&
        renames_.is_rename(argument_text_of(block, "from"), argument_text_of(block, "to"))) {
      draft = {};
    } else {
      print_contents(draft.text, block);
    }
  }

  void print_contents(ReportText& out, BlockRef added) const {
    constexpr std::size_t most_lines_of_value = 60;
    constexpr std::size_t most_lines = 120;
    const ReportedValue body = nodes_.body(added);
    LeanMap<std::string, std::size_t> counts;
    for (const ReportedValue& item : body.parts) counts[item.key] += 1;
    LeanMap<std::string, std::size_t> next_indexes;
    for (std::size_t at = 0; at < body.parts.size(); ++at) {
      const ReportedValue& item = body.parts[at];
      if (item.kind == ReportedValue::Kind::comment) {
        std::string lines = item.hcl + '\n';
        while (at + 1 < body.parts.size() && body.parts[at + 1].kind == item.kind &&
               body.parts[at + 1].step == item.step)
          lines += body.parts[++at].hcl + '\n';
        print_comment_change(out, indentation, comment_subject({}, item.step), {}, lines);
        continue;
      }
      std::string path = item.step;
      if (counts[item.key] > 1)
        path += joined({"[", std::to_string(next_indexes[item.key]++), "]"});
      ValueChanges(out).print_whole("+", {indentation, path}, item, most_lines_of_value);
    }
    out.shorten(0, most_lines, {indentation});
  }

  /// Returns what differs between the two, apart from their references to renamed blocks.
  LeanVector<ReportItem> differences(const BlockRenames::Block& before,
                                     const BlockRenames::Block& after) {
    FilteredValues::hide_copies_within({before.node, after.node}, secret_);
    renames_.compare_next(before);
    ReportWriter writer(secret_, options_.with_comments, renames_);
    DocumentComparison<ChangeListener> comparison(options_.with_comments, writer);
    if (after.node.as_block()) {
      comparison.renamed(after.address, before.node.as_block(), after.node.as_block());
    } else {
      comparison.renamed(after.address, before.node.as_value(), after.node.as_value());
    }
    LeanVector<ReportItem> items;
    for (ReportSection& section : writer.finish().take())
      for (ReportItem& item : section.items) items.push_back(std::move(item));
    return items;
  }

  void print_pair(Draft& draft, const BlockRenames::Block& before,
                  const BlockRenames::Block& after) {
    LeanVector<ReportItem> items = differences(before, after);
    if (after.evidence == Evidence::address) {
      draft.section.kind = Kind::changed;
    } else {
      describe_rename(draft.section, before, after, items);
    }
    if (before.file != after.file) {
      draft.text.add_change(
          indentation, "~", "moved to another file",
          joined({compared_.files[before.file].name, " -> ", compared_.files[after.file].name}));
    }
    for (ReportItem& item : items) draft.text.add_item(std::move(item));
  }

  void describe_rename(ReportSection& section, const BlockRenames::Block& before,
                       const BlockRenames::Block& after,
                       const LeanVector<ReportItem>& items) const {
    section.kind = Kind::renamed;
    section.old_address = before.address;
    const bool keeps_name = before.name == after.name;
    section.old_name = keeps_name ? before.address : before.name;
    section.name = keeps_name ? after.address : after.name;
    section.is_certain =
        after.evidence == Evidence::moved_block ||
        (after.evidence == Evidence::content && items.empty()) ||
        (after.evidence == Evidence::pattern && only_repeat_rename(items, section));
    const BlockRef block = after.node.as_block();
    if (!block || (block.row() != grammar::resource_block && block.row() != grammar::module_block))
      return;
    section.move = moves_.fate_of(before.address, before.node.as_block(), after.address, block);
    const auto chooses_keys = [](const ReportItem& item) {
      return item.path == "count" ||
             item.path.substr(0, item.path.find_first_of(".[")) == "for_each";
    };
    const Items old = before.node.as_block().items();
    if (section.move == ReportSection::Move::whole &&
        (old.argument("count") || old.argument("for_each")) &&
        std::ranges::any_of(items, chooses_keys))
      section.move = ReportSection::Move::other_keys;
  }

  /// Returns whether each change only replaces the text that the rename replaces.
  static bool only_repeat_rename(const LeanVector<ReportItem>& items,
                                 const ReportSection& renamed) {
    // The name of an object often has hyphens where that of its block has underscores.
    const auto replacements = [](std::string before, std::string after) {
      for (std::string* const text : {&before, &after})
        for (char& c : *text) c = c == '-' ? '_' : c;
      return ReplacementSearch::between(before, after);
    };
    const LeanVector<TextReplacement> of_name = replacements(renamed.old_name, renamed.name);
    LeanSet<TextReplacement> expected;
    expected.insert_all(of_name);
    for (const ReportItem& item : items) {
      bool follows = item.is_heading;
      for (const TextReplacement& one : replacements(item.before, item.after))
        follows = follows || expected.contains(one);
      if (!follows) return false;
    }
    return true;
  }

  static void add_locations(LeanVector<ReportSection>& sections, const Document& after) {
    LeanMap<std::string, std::size_t> indexes;
    PlainArray<std::source_location> locations;
    PlainArray<BlockRef> blocks;
    BlockRef block;
    const auto remember = [&](const std::string& address, const std::source_location& where) {
      if (!is_known(where) || indexes.contains(address)) return;
      indexes[address] = locations.size();
      locations.push_back(where);
      blocks.push_back(block);
    };
    for (const BlockView& view : after.blocks()) {
      block = node_of(view);
      remember(view.address(), block.where());
      if (view.row() != grammar::locals_block) continue;
      for (const ArgumentRef local : node_of(view).items().arguments()) {
        remember(BlockAddress::of_local(local.name()).text(),
                 local.is_built() ? local.where() : node_of(view).where());
      }
    }
    for (ReportSection& section : sections) {
      if (section.kind != Kind::removed && indexes.contains(section.address))
        section.location = to_text(locations[indexes[section.address]]) +
                           from_settings(blocks[indexes[section.address]]);
    }
  }

  const ComparedFiles& compared_;
  SecretNodes& secret_;
  const ReportOptions& options_;
  ReportedNodes nodes_;
  StatedMoves moves_{};
  BlockRenames renames_{};
};

}  // namespace tfpp::detail
