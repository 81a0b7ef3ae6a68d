// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <boost/json/value.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp_test {

/// A mutable JSON tree. Unlike a parser's value type, it allows duplicate keys.
struct JsonTree {
  enum class Kind : char { scalar, array, object };

  Kind kind = Kind::scalar;
  /// The JSON text of a scalar.
  std::string scalar = "null";
  /// Elements, or the values of members.
  std::vector<JsonTree> children{};
  /// The member keys; empty for an array.
  std::vector<std::string> keys{};

  [[nodiscard]] static JsonTree from(const boost::json::value& value);
  [[nodiscard]] static JsonTree text(std::string_view text);

  [[nodiscard]] bool is_text() const { return kind == Kind::scalar && scalar.front() == '"'; }
  [[nodiscard]] std::string as_text() const;

  void add(std::string key, JsonTree value);
  void add(JsonTree element);
  void erase(std::size_t index);
};

/// Printed JSON, with the path of the value that starts on each line.
struct PrintedTree {
  std::string text{};
  /// For each line, the keys from the root to its value, joined by newlines. Array indexes are
  /// omitted.
  std::vector<std::string> paths{};

  [[nodiscard]] std::string_view path_at(std::size_t line) const {
    return line == 0 || line > paths.size() ? std::string_view() : paths[line - 1];
  }
};

/// Prints one member or element per line.
[[nodiscard]] PrintedTree print(const JsonTree& tree);

/// Shrinks the tree while `fails(tree)` is true. Removes members and elements, unwraps single
/// elements, then empties values. Calls `fails` at most `most` times.
template <class Fails>
JsonTree reduced(JsonTree tree, const Fails& fails, std::size_t most = 300);

/// Lists all values of a tree in pre-order.
template <class Tree>
void append_values(Tree& tree, std::vector<Tree*>& out) {
  out.push_back(&tree);
  for (auto& child : tree.children) append_values(child, out);
}

template <class Fails>
JsonTree reduced(JsonTree tree, const Fails& fails, std::size_t most) {
  std::size_t asked = 0;
  // Changes the value at this index, and keeps the change if the tree still fails.
  const auto keeps = [&](std::size_t number, const auto& change) {
    if (asked >= most) return false;
    JsonTree candidate = tree;
    std::vector<JsonTree*> values;
    append_values(candidate, values);
    if (number >= values.size() || !change(*values[number])) return false;
    ++asked;
    if (!fails(candidate)) return false;
    tree = std::move(candidate);
    return true;
  };
  const auto count = [&tree] {
    std::vector<JsonTree*> values;
    append_values(tree, values);
    return values.size();
  };
  for (bool any = true; any;) {
    any = false;
    for (std::size_t number = 0; number < count(); ++number) {
      for (std::size_t child = 0; child < 64;) {
        bool is_there = false;
        const bool kept = keeps(number, [&](JsonTree& value) {
          is_there = child < value.children.size();
          if (is_there) value.erase(child);
          return is_there;
        });
        any = any || kept;
        if (!is_there) break;
        if (!kept) ++child;
      }
      any = keeps(number,
                  [](JsonTree& value) {
                    if (value.kind != JsonTree::Kind::array || value.children.size() != 1)
                      return false;
                    const JsonTree only = value.children.front();
                    value = only;
                    return true;
                  }) ||
            any;
    }
  }
  return tree;
}

}  // namespace tfpp_test
