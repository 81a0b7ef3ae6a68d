// SPDX-License-Identifier: BSL-1.0
// The paths of a plain block, and what an edit at a path should make of that block. Nothing here
// uses the library's code for paths.
#pragma once

#include "plain_module.hpp"
#include "sample_schemas.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

namespace tfpp_test {

/// A step into one of the nested blocks of a type.
struct BlockStep {
  std::string type;
  std::size_t index;
};

/// A name in a top-level block, or in one of its nested blocks. It need not exist.
struct PlainPath {
  std::vector<BlockStep> blocks{};
  std::string name{};
  /// The path up to `name`, with a final dot unless it is empty.
  std::string prefix{};
  /// The position of `name` in the table of attributes that look like blocks.
  AttributeBlocks position{};

  [[nodiscard]] std::string text() const { return prefix + name; }
};

/// Returns the indexes of the static blocks of `type` among the items of `body`.
inline std::vector<std::size_t> blocks_of(const PlainItem& body, const std::string& type) {
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < body.items.size(); ++i)
    if (body.items[i].is_block() && body.items[i].name == type) found.push_back(i);
  return found;
}

inline bool generates(const PlainItem& item, const std::string& type) {
  return item.name == "dynamic" && item.labels[0] == type;
}

inline bool has_generator(const PlainItem& body, const std::string& type) {
  return std::ranges::any_of(body.items, [&](const auto& item) { return generates(item, type); });
}

/// Returns the argument `name` of `body`, or null.
template <class Body>
auto* argument_of(Body& body, const std::string& name) {
  const auto found = std::ranges::find_if(
      body.items, [&](const PlainItem& item) { return item.is_argument() && item.name == name; });
  return found == body.items.end() ? nullptr : &*found;
}

/// Returns the body that has the last name of `path`.
template <class Body>
Body& body_at(Body& top, const PlainPath& path) {
  Body* body = &top;
  for (const BlockStep& step : path.blocks)
    body = &body->items[blocks_of(*body, step.type)[step.index]];
  return *body;
}

/// Appends a path for each name in `body` and below it, and one that does not exist. A block that
/// is the only one of its type is entered both with and without an index.
inline void add_paths(const PlainItem& body, const PlainPath& start, std::vector<PlainPath>& out) {
  std::vector<std::string> names{"missing"};
  for (const PlainItem& item : body.items) {
    const std::string name = item.name == "dynamic" ? item.labels[0] : item.name;
    if (item.kind != PlainItem::Kind::comment && std::ranges::count(names, name) == 0)
      names.push_back(name);
  }
  for (const std::string& name : names) {
    const PlainPath path{start.blocks, name, start.prefix, start.position[name]};
    out.push_back(path);
    const std::vector<std::size_t> blocks = blocks_of(body, name);
    for (std::size_t i = 0; i < blocks.size(); ++i) {
      const PlainItem& nested = body.items[blocks[i]];
      PlainPath inner = path;
      inner.blocks.push_back({name, i});
      if (!nested.labels.empty()) {
        inner.prefix = path.text() + "[\"" + nested.labels.back() + "\"].";
        if (nested.labels.size() == 1) add_paths(nested, inner, out);
        continue;
      }
      inner.prefix = path.text() + "[" + std::to_string(i) + "].";
      add_paths(nested, inner, out);
      inner.prefix = path.text() + ".";
      if (blocks.size() == 1 && !has_generator(body, name)) add_paths(nested, inner, out);
    }
  }
}

inline std::vector<PlainPath> paths_of(const PlainItem& top) {
  const bool is_data = top.name == "data";
  PlainPath start;
  if (top.labels.size() == 2)
    start.position = AttributeBlocks(is_data ? "data." + top.labels[0] : top.labels[0]);
  std::vector<PlainPath> paths;
  add_paths(top, start, paths);
  return paths;
}

/// Removes the argument `name`, or all static and `dynamic` blocks of that type.
inline void erase_name(PlainItem& body, const std::string& name) {
  std::erase_if(body.items,
                [&](const PlainItem& item) { return item.name == name || generates(item, name); });
}

/// Removes one static block. Only an empty list makes the provider delete the last rule.
inline void remove_block(PlainItem& body, const PlainPath& path, std::size_t index) {
  const std::size_t at = blocks_of(body, path.name)[index];
  body.items.erase(body.items.begin() + static_cast<std::ptrdiff_t>(at));
  if (path.position.is_attribute_today() && blocks_of(body, path.name).empty() &&
      !has_generator(body, path.name))
    body.items.push_back(plain_argument(path.name, "[]"));
}

}  // namespace tfpp_test
