// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/compare/secrets/secret_expressions.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Decides which comments may hold a secret. People comment out an old secret, or note it next to
/// the new one.
class SecretComments {
 public:
  using Part = SecretGraph::Part;

  /// Comments that belong together, and are hidden together.
  struct Comment {
    LeanVector<NodeRef> nodes{};
    std::string text{};
    /// Is secret if the text looks like a secret.
    Part part = 0;
    /// The top-level block around it. It may be null.
    NodeRef owner{};
    /// Is computed from all values of that block or file.
    Part values = 0;
  };

  /// The block or the file that has some comments.
  struct Body {
    BlockRef block{};
    /// Whether it is a variable file.
    bool holds_values = false;
    bool stores_secret = false;
    PlainArray<Part> values{};
  };

  SecretComments(SecretGraph& graph, SecretExpressions& expressions,
                 const SecretExpressions::Context& context) noexcept
      : graph_(graph), expressions_(expressions), context_(context) {}

  /// @param nodes Comments, or the values of `"//"` properties.
  void add(const LeanVector<NodeRef>& nodes, const Body& body, LeanVector<Comment>& out) {
    LeanMap<std::string_view, Comment> by_path;
    for (const NodeRef node : nodes) {
      CommentLines lines;
      if (node.as_comment()) {
        lines.add_item(node.as_comment());
      } else {
        lines.add_value(node.as_value());
      }
      Comment& comment = by_path[lines.empty() ? "" : lines.lines()[0].path];
      comment.nodes.push_back(node);
      for (const CommentLines::Line& line : lines.lines()) (comment.text += line.text) += '\n';
    }
    const Part values = graph_.add();
    for (const Part value : body.values) graph_.link(values, SecretGraph::Role::operand, value);
    for (auto& [path, comment] : by_path) {
      comment.part = part_for(comment.text, body);
      comment.owner = body.block;
      comment.values = values;
      out.push_back(std::move(comment));
    }
  }

 private:
  /// Returns whether a line looks like code with a string, such as `pin = "1234"`.
  static bool has_code(std::string_view text) {
    for (const std::string_view line : text::lines_of(text)) {
      if (line.find('"', line.find_first_of("=[(")) != std::string_view::npos ||
          trimmed(line).starts_with('"'))
        return true;
    }
    return false;
  }

  Part part_for(std::string_view text, const Body& body) {
    const Part part = graph_.add();
    const bool is_code = has_code(text);
    const bool names_secret = mentions_secret(text);
    // A value may be a copy of a password in the comment.
    if (SecretExpressions::Context alone; names_secret) expressions_.add_literal(text, alone);
    // A variable file may once have set a variable that is no longer declared.
    if (names_secret || body.stores_secret || (is_code && body.holds_values)) graph_.mark(part);
    if (is_code) link_names(text, part);
    return part;
  }

  /// Makes code secret that sets something secret.
  void link_names(std::string_view code, Part part) {
    has_name(code, [&](std::string_view name) {
      if (!trimmed(text_after(name, code).substr(0, SecretFilter::longest)).starts_with('='))
        return false;
      graph_.link(expressions_.named(joined({"var.", name})), SecretGraph::Role::operand, part);
      if (names_credential(name, context_.scope)) graph_.mark(part);
      expressions_.guess_by_name(name, part, context_);
      return false;
    });
  }

  SecretGraph& graph_;
  SecretExpressions& expressions_;
  const SecretExpressions::Context& context_;
};

}  // namespace tfpp::detail
