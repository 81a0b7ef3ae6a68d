// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/convert/cpp_expressions.hpp>
#include <tfpp/type.hpp>

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail::cpp {

/// Translates a type constraint to the functions in `types`.
class TypeTranslator {
 public:
  /// @param constraint must outlive the translator
  TypeTranslator(const Type& constraint, CodeScope& scope)
      : text_(constraint.text()),
        parsed_(parse_expression(text_)),
        defaults_(scope, parsed_.tree()) {}

  [[nodiscard]] std::string code() const { return code_of(parsed_.tree().root(), 0); }

 private:
  /// Deeper types are easier to read in native syntax.
  static constexpr int deepest = 12;

  [[nodiscard]] std::string code_of(const SyntaxNode& node, int depth) const {
    std::string name = "types::" + NameScope().claim(std::string(node.text()));
    if (node.kind() != SyntaxKind::call) return name;
    const std::string_view source =
        text_.substr(node.begin_offset(), node.end_offset() - node.begin_offset());
    // Nested collections of a primitive type are a `KnownType`, whose length is limited.
    const bool is_too_long = source.size() >= KnownType::capacity &&
                             source.find_first_of("{[") == std::string_view::npos;
    if (const std::optional<std::string> inner =
            depth < deepest && !is_too_long ? inside(*node.begin(), depth + 1) : std::nullopt)
      return called(name, {*inner});
    return called("type", {literal(source)});
  }

  /// Returns the argument of `list`, `tuple`, `object` and so on.
  [[nodiscard]] std::optional<std::string> inside(const SyntaxNode& node, int depth) const {
    if (node.kind() == SyntaxKind::object) return attributes(node, depth);
    if (node.kind() != SyntaxKind::tuple) return code_of(node, depth);
    Pieces elements;
    for (const SyntaxNode each : node) elements.push_back(code_of(each, depth));
    return bracketed("{", elements, "}");
  }

  [[nodiscard]] std::optional<std::string> attributes(const SyntaxNode& node, int depth) const {
    Pieces members;
    std::set<std::string_view> names;
    for (SyntaxNode::Iterator each = node.begin(); each != node.end(); ++each) {
      const std::string_view name = (*each).text();
      const std::optional<std::string> own = attribute(*++each, depth);
      if (!own || !text::is_identifier(name) || !names.insert(name).second) return std::nullopt;
      members.push_back(entry_of(literal(name), *own));
    }
    return bracketed("{", members, "}");
  }

  [[nodiscard]] std::optional<std::string> attribute(const SyntaxNode& node, int depth) const {
    if (node.text() != "optional") return code_of(node, depth);
    SyntaxNode::Iterator argument = node.begin();
    Pieces arguments{code_of(*argument, depth)};
    if (++argument != node.end()) {
      std::optional<std::string> value = defaults_.constant(*argument);
      if (!value) return std::nullopt;
      arguments.push_back(std::move(*value));
    }
    return called("types::optional", arguments);
  }

  std::string_view text_;
  ParsedSyntax parsed_;
  ExpressionTranslator defaults_;
};

}  // namespace tfpp::detail::cpp
