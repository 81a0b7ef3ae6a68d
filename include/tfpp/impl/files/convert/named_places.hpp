// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/files/load/reload.hpp>
#include <tfpp/impl/files/places/document_places.hpp>
#include <tfpp/impl/files/schema/module_schemas.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>

/// Locates the items of a loaded text by name.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the text of an item in a document that may have been edited or conformed since it was
/// loaded. Construction loads the text again.
class NamedPlaces {
 public:
  explicit NamedPlaces(const Document& document) : loaded_(as_loaded(document)), places_(loaded_) {
    for_each_provider_block(
        loaded_, [&](const BlockView& block) { blocks_.emplace(block.address(), block.node()); });
  }
  NamedPlaces(const NamedPlaces&) = delete;
  NamedPlaces& operator=(const NamedPlaces&) = delete;
  ~NamedPlaces() = default;

  /// Returns `route` followed by the type and labels of `block`.
  static std::string route_into(std::string route, const char* block) {
    const char* word = type_of_block(block);
    for (int labels = read_node(block).aux; labels >= 0; --labels, word = after_value(word))
      route.append("/").append(text_of(word));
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
      add_items(indexed_, {});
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

  void add_items(const char* block, const std::string& route) {
    for (const char* item : items_of(block)) {
      const Tag tag = read_node(item).tag;
      if (tag == Tag::argument) add_named(item, value_of_argument(item), route);
      if (tag != Tag::block) continue;
      const std::string own = route_into(route, item);
      nodes_.emplace(own, item);
      add_items(item, own);
    }
  }

  void add_named(const char* name, const char* value, const std::string& route) {
    if (read_node(value).tag < Tag::list) return;
    const std::string own = joined({route, "/", text_of(name)});
    nodes_.emplace(own, name);
    add_members(value, own);
  }

  void add_members(const char* value, const std::string& route) {
    const Tag tag = read_node(value).tag;
    if (tag < Tag::list) return;
    for (const char* p = value + sizeof(Node); p != after_value(value); p = after_value(p)) {
      if (tag == Tag::list) {
        add_members(p, route);
      } else {
        const char* key = exchange_value(p, after_value(p));
        add_named(key, p, route);
      }
    }
  }

  Document loaded_;
  DocumentPlaces places_;
  std::map<std::string, const char*> blocks_{};
  /// The block whose items are in `nodes_`, by route.
  const char* indexed_ = nullptr;
  std::map<std::string, const char*> nodes_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
