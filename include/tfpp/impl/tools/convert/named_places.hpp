// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/load/places/document_places.hpp>
#include <tfpp/impl/load/reload.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>

/// Locates the items of a loaded text by name.
namespace tfpp::detail {

/// Finds the text of an item in a document that may have been edited or conformed since it was
/// loaded. Construction loads the text again.
class NamedPlaces {
 public:
  explicit NamedPlaces(const Document& document) : loaded_(as_loaded(document)), places_(loaded_) {
    for_each_provider_block(
        loaded_, [&](const BlockView& block) { blocks_.emplace(block.address(), node_of(block)); });
  }
  NamedPlaces(const NamedPlaces&) = delete;
  NamedPlaces& operator=(const NamedPlaces&) = delete;
  ~NamedPlaces() = default;

  /// Returns `route` followed by the type and labels of `block`.
  static std::string route_into(std::string route, BlockRef block) {
    route.append("/").append(block.type());
    for (const ValueRef label : block.labels()) route.append("/").append(label.text());
    return route;
  }

  /// Points `diagnostic` at the first item with this route in the block at its address, or else at
  /// that block. Each change of the address takes time linear in the size of the block.
  /// @param route the names, types and labels that lead to the item, each after a slash
  void locate(Diagnostic& diagnostic, const std::string& route) {
    const auto block = blocks_.find(diagnostic.address);
    if (block == blocks_.end()) return;
    if (indexed_ != block->second) {
      indexed_ = block->second;
      nodes_.clear();
      add_items(indexed_.as_block(), {});
    }
    const auto node = nodes_.find(route);
    if (const std::optional<TextSpan> span =
            places_.find({node == nodes_.end() ? indexed_ : node->second}))
      places_.source().locate(diagnostic, span->begin, span->end);
  }

 private:
  static Document as_loaded(const Document& document) {
    const Source& source = DocumentAccess::source(document);
    Document out = reload(source, document.kind(), source.text).document;
    DocumentAccess::source(out) = source;
    return out;
  }

  void add_items(BlockRef block, const std::string& route) {
    for (const ItemRef item : block.items()) {
      if (const ArgumentRef argument = item.as_argument()) {
        add_named(argument, argument.name(), argument.value(), route);
      } else if (const BlockRef nested = item.as_block()) {
        const std::string own = route_into(route, nested);
        nodes_.emplace(own, nested);
        add_items(nested, own);
      }
    }
  }

  /// @param node the argument or key that has the name
  void add_named(NodeRef node, std::string_view name, ValueRef value, const std::string& route) {
    if (!value.is_compound()) return;
    const std::string own = joined({route, "/", name});
    nodes_.emplace(own, node);
    add_members(value, own);
  }

  void add_members(ValueRef value, const std::string& route) {
    for (const ValueRef element : value.elements()) add_members(element, route);
    for (const auto [key, member] : value.members()) add_named(key, key.text(), member, route);
  }

  Document loaded_;
  DocumentPlaces places_;
  std::map<std::string, NodeRef> blocks_{};
  /// The block whose items are in `nodes_`, by route.
  NodeRef indexed_{};
  std::map<std::string, NodeRef> nodes_{};
};

}  // namespace tfpp::detail
