// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/meaning/secrets/guessed_secrets.hpp>
#include <tfpp/impl/meaning/secrets/secret_expressions.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Decides which comments look like a secret. People comment out an old secret, or note it next to
/// the new one.
class SecretComments {
 public:
  using Part = SecretGraph::Part;

  /// Comments that belong together, and are hidden together.
  struct Comment {
    std::vector<NodeRef> nodes{};
    std::string text{};
    /// Is secret if the text looks like a secret.
    Part part = 0;
    /// The innermost block around it, or the single value that it is about. It may be null.
    NodeRef owner{};
    /// Whether its block reads a secret. Only there does a copy count that could be a name.
    bool is_near_secret = false;
  };

  struct Argument {
    NodeRef value{};
    Part part = 0;
  };

  /// The block or the file that has some comments.
  struct Body {
    BlockRef block{};
    /// Whether its arguments have nothing to do with each other, as in `locals`.
    bool holds_values = false;
    /// The variable or the output that it declares.
    std::optional<Part> declared{};
    bool stores_secret = false;
    std::map<std::string_view, Argument> arguments{};
  };

  SecretComments(SecretGraph& graph, SecretExpressions& expressions,
                 const SecretExpressions::Context& context) noexcept
      : graph_(graph), expressions_(expressions), context_(context) {}

  /// @param nodes Comments, or the values of `"//"` properties.
  void add(const std::vector<NodeRef>& nodes, const Body& body, std::vector<Comment>& out) {
    std::map<std::string_view, Comment> by_path;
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
    for (auto& [path, comment] : by_path) {
      const auto found = body.arguments.find(commented_argument(path));
      const Argument* const about = found == body.arguments.end() ? nullptr : &found->second;
      comment.part = part_for(comment.text, body, about);
      comment.is_near_secret = context_.has_marks && !body.holds_values;
      if (!body.holds_values) comment.owner = body.block;
      if (body.holds_values && about != nullptr) comment.owner = about->value;
      out.push_back(std::move(comment));
    }
  }

 private:
  using Role = SecretGraph::Role;

  /// Returns whether a line looks like code with a string, such as `pin = "1234"`.
  static bool has_code(std::string_view text) {
    for (const std::string_view line : text::lines_of(text)) {
      if (line.find('"', line.find_first_of("=[(")) != std::string_view::npos ||
          trimmed(line).starts_with('"'))
        return true;
    }
    return false;
  }

  /// Returns whether a word mixes letters and digits, as `hunter22` and `Zq7-kw!H` do. A name such
  /// as `eu-west-1` has signs, but no capital.
  /// @param needs_capital Whether a word such as `route53` does not count.
  static bool has_odd_word(std::string_view text, bool needs_capital = false) {
    constexpr std::size_t shortest = 7;
    for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
      end = (std::min)(text.find_first_of(" \t\n:=/,.\"'()", at), text.size());
      const std::string_view word = text.substr(at, end - at);
      const auto has = [&](std::string_view any) {
        return word.find_first_of(any) != std::string_view::npos;
      };
      if (word.size() >= shortest && has("0123456789") && has("abcdefghijklmnopqrstuvwxyz") &&
          ((!has("-_") && !needs_capital) || has("ABCDEFGHIJKLMNOPQRSTUVWXYZ")))
        return true;
    }
    return false;
  }

  Part part_for(std::string_view text, const Body& body, const Argument* about) {
    const Part part = graph_.add();
    const bool is_code = has_code(text);
    if (is_code ? mentions_secret(text) : has_password(text)) graph_.mark(part);
    const bool is_on_block_with_secret =
        about == nullptr && context_.has_marks && !body.holds_values;
    if (context_.has_marks && has_odd_word(text, /*needs_capital=*/true)) graph_.mark(part);
    if (has_odd_word(text) && (is_on_block_with_secret || mentions_secret(text))) graph_.mark(part);
    if (text.find('"') != std::string_view::npos || has_odd_word(text)) {
      if (about != nullptr) graph_.link(about->part, Role::operand, part);
      if (body.declared) graph_.link(*body.declared, Role::operand, part);
    }
    // A variable file may once have set a variable that is no longer declared.
    if (is_code && body.holds_values && !body.block) graph_.mark(part);
    if (is_code) link_names(text, body, part);
    return part;
  }

  /// Makes code secret that sets something secret.
  void link_names(std::string_view code, const Body& body, Part part) {
    has_name(code, [&](std::string_view name) {
      if (!trimmed(text_after(name, code).substr(0, SecretFilter::longest)).starts_with('='))
        return false;
      if (const auto found = body.arguments.find(name); found != body.arguments.end())
        graph_.link(found->second.part, Role::operand, part);
      graph_.link(expressions_.named(joined({"var.", name})), Role::operand, part);
      if (names_credential(name, context_.scope)) graph_.mark(part);
      expressions_.guess_by_name(name, part, context_);
      if (body.stores_secret && !describes_secret({}, name)) graph_.guess(part);
      return false;
    });
  }

  SecretGraph& graph_;
  SecretExpressions& expressions_;
  const SecretExpressions::Context& context_;
};

}  // namespace tfpp::detail
