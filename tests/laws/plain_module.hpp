// SPDX-License-Identifier: BSL-1.0
// The modules in samples/ as plain trees, which a test can change, print, or build with the API.
#pragma once

#include "support/scratch_directory.hpp"
#include <tfpp/access.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <cstdint>
#include <filesystem>
#include <istream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

namespace tfpp_test {

/// An argument, a block or a comment. A module is a block without a name.
struct PlainItem {
  enum class Kind : std::uint8_t { block, argument, comment };

  Kind kind = Kind::block;
  std::string name{};
  /// The expression of an argument in native syntax, or the text of a comment.
  std::string text{};
  std::vector<std::string> labels{};
  std::vector<PlainItem> items{};

  [[nodiscard]] bool is_block() const { return kind == Kind::block; }
  [[nodiscard]] bool is_argument() const { return kind == Kind::argument; }
};

inline PlainItem plain_argument(const std::string& name, const std::string& expression) {
  return {.kind = PlainItem::Kind::argument, .name = name, .text = expression};
}

/// Reads items up to the closing brace. Each argument must be on one line.
inline std::vector<PlainItem> read_items(std::istream& lines) {
  std::vector<PlainItem> items;
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    PlainItem item;
    if (!(words >> item.name >> std::ws) && item.name.empty()) continue;
    if (item.name == "}") break;
    if (item.name == "#") {
      item.kind = PlainItem::Kind::comment;
      std::getline(words, item.text);
    } else if (words.peek() == '=') {
      item.kind = PlainItem::Kind::argument;
      std::getline(words.ignore() >> std::ws, item.text);
    } else {
      for (std::string word; words >> word && word != "{";)
        item.labels.push_back(word.substr(1, word.size() - 2));
      item.items = read_items(lines);
    }
    items.push_back(item);
  }
  return items;
}

/// Returns the modules in samples/, by the names of their files. Each is valid for its provider.
inline const std::map<std::string, PlainItem>& sample_modules() {
  static const auto all = [] {
    std::map<std::string, PlainItem> modules;
    for (const auto& file : std::filesystem::directory_iterator(TFPP_TESTS "/laws/samples")) {
      std::istringstream lines(read_file(file.path()));
      modules[file.path().stem().string()].items = read_items(lines);
    }
    return modules;
  }();
  return all;
}

/// Returns the items of `body` in native syntax.
inline std::string native_text(const PlainItem& body, const std::string& margin = "") {
  std::string out;
  for (const PlainItem& item : body.items) {
    out += margin + item.name;
    if (item.is_block()) {
      for (const std::string& label : item.labels) out += " \"" + label + "\"";
      out.append(" {\n").append(native_text(item, margin + "  ")).append(margin).append("}\n");
    } else {
      out += (item.is_argument() ? " = " : " ") + item.text + "\n";
    }
  }
  return out;
}

/// Returns an expression as a program would write it, with `List`, `Object` and C++ literals.
inline tfpp::Value value_of(const std::string& expression) {
  const std::string text = "locals {\n  v = " + expression + "\n}\n";
  return tfpp::load(text, {.name = "value.tf"}).value().local("v").to_value();
}

inline tfpp::Body built_body(const PlainItem& block) {
  tfpp::Body body;
  for (const PlainItem& item : block.items) {
    if (item.is_block()) {
      body.block(item.name, item.labels, built_body(item));
    } else if (!item.is_argument()) {
      body.comment(item.text);
    } else if (item.name == "iterator" || item.name == "when" ||
               (block.name == "variable" && item.name == "type")) {
      body.set(item.name, item.text);
    } else {
      body.set(item.name, value_of(item.text));
    }
  }
  return body;
}

/// Builds a module with the API, so that its blocks have the origin `built`.
inline tfpp::Document built_document(const PlainItem& module) {
  tfpp::Document document;
  for (const PlainItem& block : module.items) {
    if (block.is_block()) document.add(tfpp::Block(block.name, block.labels, built_body(block)));
  }
  return document;
}

}  // namespace tfpp_test
