// SPDX-License-Identifier: BSL-1.0
// Finds the functions that a header declares. It reads only as much C++ as tfpp's headers need.
#pragma once

#include <cctype>
#include <cstddef>
#include <set>
#include <string>
#include <vector>

namespace tfpp_test {

class PublicCalls {
 public:
  using Names = std::set<std::string>;

  /// Returns the public functions that take one of `types`, or are a member of one.
  static Names of(const std::string& header, const Names& types) {
    PublicCalls reader(header, types);
    reader.read_scope(true, false);
    return reader.calls_;
  }

 private:
  /// Splits the header into words and single characters, without comments, literals and directives.
  PublicCalls(const std::string& text, const Names& types) : types_(&types) {
    const auto is_word = [](char c) {
      return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
    };
    for (std::size_t at = 0, end = 1; at < text.size(); at = end++) {
      if (text[at] == '#' || text.compare(at, 2, "//") == 0) {
        while (end < text.size() && (text[end] != '\n' || text[end - 1] == '\\')) ++end;
        if (text.compare(at, 12, "/// Internal") == 0) tokens_.emplace_back("Internal");
      } else if (text[at] == '"' || text[at] == '\'') {
        while (end < text.size() && text[end] != text[at]) end += text[end] == '\\' ? 2U : 1U;
        ++end;
      } else if (text[at] != ' ' && text[at] != '\n') {
        while (is_word(text[at]) && (is_word(text[end]) || text[end] == '\'')) ++end;
        tokens_.push_back(text.substr(at, end - at));
      }
    }
  }

  /// Skips past the end of a group whose opening bracket was read. Returns whether it names a type.
  bool skip_group(const char* open, const char* close) {
    bool has_type = false;
    for (int depth = 1; depth != 0; ++at_) {
      depth += tokens_.at(at_) == open ? 1 : tokens_[at_] == close ? -1 : 0;
      has_type = has_type || types_->contains(tokens_[at_]);
    }
    return has_type;
  }

  void read_scope(bool is_visible, bool is_wanted_class, bool is_public = true) {
    const Names keywords{"decltype", "explicit",      "noexcept", "requires",
                         "sizeof",   "static_assert", "void"};
    // The namespace or class that the current declaration opens.
    std::string kind;
    std::string name;
    // Whether the rest of the declaration cannot name a public function.
    bool is_done = false;
    while (at_ < tokens_.size() && tokens_[at_] != "}") {
      const std::string& token = tokens_[at_++];
      const std::string next = at_ < tokens_.size() ? tokens_[at_] : "";
      if (token == "template" && next == "<") {
        ++at_;
        skip_group("<", ">");
      } else if (token == "namespace" || token == "class" || token == "struct") {
        kind = token;
        name = next;
      } else if (token == "detail" && kind == "namespace") {
        name = token;
      } else if (next == ":" && kind.empty() &&
                 Names{"public", "protected", "private"}.contains(token)) {
        is_public = token == "public";
      } else if (token == "Internal" || token == "operator" || token == "using") {
        is_done = true;
      } else if (token == "(") {
        const std::string& called = tokens_[at_ - 2];
        const bool is_wanted = skip_group("(", ")") || is_wanted_class;
        if (is_done || keywords.contains(called) || called[0] < 'a' || called[0] > 'z') continue;
        if (is_wanted && is_visible && is_public) calls_.insert(called);
        is_done = true;
      } else if (token == "{" || token == ";") {
        if (token == "{" && kind.empty()) skip_group("{", "}");
        if (token == "{" && !kind.empty())
          read_scope(is_visible && is_public && name != "detail", types_->contains(name),
                     kind != "class");
        kind.clear();
        is_done = false;
      }
    }
    ++at_;
  }

  const Names* types_;
  std::vector<std::string> tokens_;
  std::size_t at_ = 0;
  Names calls_;
};

}  // namespace tfpp_test
