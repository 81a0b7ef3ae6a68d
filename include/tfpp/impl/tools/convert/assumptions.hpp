// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/document/write/data_blocks.hpp>
#include <tfpp/impl/language/grammar/attribute_blocks.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/impl/tools/convert/named_places.hpp>

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Finds what a change of syntax has to guess, and reports it once for each resource type.
class Assumptions {
 public:
  Assumptions(const Document& document, const Schemas* schemas)
      : document_(document), schemas_(document, schemas, {}) {}

  [[nodiscard]] Diagnostics find(Syntax syntax) && {
    for_each_provider_block(document_, [&](const BlockView& block) {
      top_ = block;
      if (syntax == Syntax::native) {
        Tape copy;
        const AttributeBlocks at = attributes_of(node_of(block));
        return find_undecided(DataBlocks(syntax).apply(node_of(block), at, copy), at, {}, {});
      }
      if (DocumentAccess::source(document_).syntax == Syntax::native && !schemas_.of(block) &&
          !has_attribute_table(block.label(0)))
        find_nested(block);
    });
    return std::move(found_);
  }

 private:
  /// @param route see `NamedPlaces::locate`
  void find_undecided(BlockRef block, const AttributeBlocks& at, const std::string& prefix,
                      const std::string& route) {
    AssumedBlocks assumed(block);
    for (const ItemRef item : block.items()) {
      if (const BlockRef nested = item.as_block())
        find_undecided(nested, attributes_of(nested, at), joined({prefix, nested.type(), "."}),
                       NamedPlaces::route_into(route, nested));
      const ArgumentRef argument = item.as_argument();
      if (!argument || !is_undecided(block, argument)) continue;
      const std::string path = joined({prefix, argument.name()});
      if (means_no_blocks(argument.value()) && !at[argument.name()].is_attribute())
        add(path, joined({route, "/", argument.name()}), "an argument",
            "If it is a nested block, remove it: only JSON can say with [] or null that there is "
            "none.");
      if (likeness_of(argument.value()) == BlockLikeness::impossible) continue;
      const bool is_blocks = assumed.contains(argument);
      if (!assumed.is_repeated(argument))
        add(path, joined({route, "/", argument.name()}), is_blocks ? "a block" : "an argument",
            "JSON spells blocks and objects alike.");
      if (!is_blocks) continue;
      const BlockExpansion blocks(block, {{}, argument});
      for (const BlockRef nested : blocks.items().blocks())
        find_undecided(nested, attributes_of(nested, at), path + '.',
                       NamedPlaces::route_into(route, nested));
    }
  }

  void find_nested(const BlockView& block) {
    for (const BlockRef nested : Access::items(block).blocks()) {
      if (nested.row() != grammar::provider_nested_block) continue;
      add(std::string(nested.type()), NamedPlaces::route_into({}, nested), "a block",
          "Native syntax also accepts blocks for some arguments, for which JSON needs a list of "
          "complete objects.");
    }
  }

  void add(const std::string& path, const std::string& route, std::string_view what,
           std::string_view why) {
    if (!reported_.insert(joined({top_.type(), " ", top_.label(0), " ", path, " ", what})).second)
      return;
    Finding finding(rules::assumed_spelling, joined({"Assumed to be ", what}),
                    joined({"tfpp wrote \"", path, "\" of ", top_.label(0), " as ", what, ". ", why,
                            " Pass the provider's schema to be sure."}));
    finding.severity = Severity::warning;
    Diagnostic diagnostic = diagnostic_for_path(finding, DocumentAccess::source(document_).name);
    diagnostic.address = top_.address();
    diagnostic.path = path;
    if (DocumentAccess::source(document_).is_loaded) {
      if (!places_) places_.emplace(document_);
      places_->locate(diagnostic, route);
    }
    found_.add(std::move(diagnostic));
  }

  const Document& document_;
  ModuleSchemas schemas_;
  BlockView top_{};
  std::set<std::string> reported_{};
  std::optional<NamedPlaces> places_{};
  Diagnostics found_{};
};

}  // namespace tfpp::detail
