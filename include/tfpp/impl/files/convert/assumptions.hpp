// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/files/convert/named_places.hpp>
#include <tfpp/impl/files/places/item_places.hpp>
#include <tfpp/impl/files/schema/module_schemas.hpp>

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds what a change of syntax has to guess, and reports it once for each resource type.
class Assumptions {
 public:
  Assumptions(const Document& document, const Schemas* schemas)
      : document_(document), schemas_(document, schemas, {}) {}

  [[nodiscard]] Diagnostics find(Syntax syntax) && {
    for_each_provider_block(document_, [&](const BlockView& block) {
      top_ = block;
      if (syntax == Syntax::native) return find_undecided(block.node(), {}, {});
      if (!schemas_.of(block) && DocumentAccess::source(document_).syntax == Syntax::native)
        find_nested(block);
    });
    return std::move(found_);
  }

 private:
  /// @param route see `NamedPlaces::locate`
  void find_undecided(const char* block, const std::string& prefix, const std::string& route) {
    AssumedBlocks assumed(block);
    for (const char* item : items_of(block)) {
      const Tag tag = read_node(item).tag;
      if (tag == Tag::block)
        find_undecided(item, joined({prefix, text_of(type_of_block(item)), "."}),
                       NamedPlaces::route_into(route, item));
      if (tag != Tag::argument || !is_undecided(block, item) ||
          likeness_of(value_of_argument(item)) == BlockLikeness::impossible)
        continue;
      const std::string path = joined({prefix, text_of(item)});
      const bool is_blocks = assumed.contains(item);
      if (!assumed.is_repeated(item))
        add(path, joined({route, "/", text_of(item)}), is_blocks ? "a block" : "an argument",
            "JSON spells blocks and objects alike.");
      if (!is_blocks) continue;
      const BlockExpansion blocks(block, item);
      for (const char* nested : items_of(blocks.begin(), blocks.end()))
        find_undecided(nested, path + '.', NamedPlaces::route_into(route, nested));
    }
  }

  void find_nested(const BlockView& block) {
    for (const char* item : items_of(block.node())) {
      if (read_node(item).tag != Tag::block ||
          read_head(item).row != &grammar::provider_nested_block)
        continue;
      add(std::string(text_of(type_of_block(item))), NamedPlaces::route_into({}, item), "a block",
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

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
