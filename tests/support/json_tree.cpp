// SPDX-License-Identifier: BSL-1.0
#include "json_tree.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/string.hpp>

#include <utility>

namespace tfpp_test {

namespace json = boost::json;

namespace {

std::string json_string(std::string_view text) { return json::serialize(json::string(text)); }

class Printer {
 public:
  PrintedTree take() && {
    end_line("");
    return std::move(out_);
  }

  void value(const JsonTree& tree, const std::string& path, std::size_t depth) {
    if (tree.kind == JsonTree::Kind::scalar) {
      out_.text += tree.scalar;
      return;
    }
    const bool is_object = tree.kind == JsonTree::Kind::object;
    out_.text += is_object ? '{' : '[';
    for (std::size_t i = 0; i < tree.children.size(); ++i) {
      if (i != 0) out_.text += ',';
      const std::string below = !is_object     ? path
                                : path.empty() ? tree.keys[i]
                                               : path + '\n' + tree.keys[i];
      end_line(below);
      out_.text.append(2 * depth + 2, ' ');
      if (is_object) (out_.text += json_string(tree.keys[i])) += ": ";
      value(tree.children[i], below, depth + 1);
    }
    if (!tree.children.empty()) {
      end_line(path);
      out_.text.append(2 * depth, ' ');
    }
    out_.text += is_object ? '}' : ']';
  }

 private:
  /// Ends a line. The next line belongs to the value at `path`.
  void end_line(std::string path) {
    out_.text += '\n';
    out_.paths.push_back(std::move(path));
  }

  // The first line belongs to the root.
  PrintedTree out_{.paths = {""}};
};

}  // namespace

JsonTree JsonTree::from(const json::value& value) {
  JsonTree tree;
  if (const auto* object = value.if_object()) {
    tree.kind = Kind::object;
    for (const auto& [key, member] : *object) tree.add(std::string(key), from(member));
  } else if (const auto* array = value.if_array()) {
    tree.kind = Kind::array;
    for (const json::value& element : *array) tree.add(from(element));
  } else {
    tree.scalar = json::serialize(value);
  }
  return tree;
}

JsonTree JsonTree::text(std::string_view text) {
  JsonTree tree;
  tree.scalar = json_string(text);
  return tree;
}

std::string JsonTree::as_text() const { return std::string(json::parse(scalar).as_string()); }

void JsonTree::add(std::string key, JsonTree value) {
  keys.push_back(std::move(key));
  children.push_back(std::move(value));
}

void JsonTree::add(JsonTree element) { children.push_back(std::move(element)); }

void JsonTree::erase(std::size_t index) {
  const auto at = static_cast<std::ptrdiff_t>(index);
  children.erase(children.begin() + at);
  if (kind == Kind::object) keys.erase(keys.begin() + at);
}

PrintedTree print(const JsonTree& tree) {
  Printer printer;
  printer.value(tree, "", 0);
  return std::move(printer).take();
}

}  // namespace tfpp_test
