// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/report/block_renames.hpp>
#include <tfpp/impl/compare/report/reported_expression.hpp>
#include <tfpp/impl/compare/secrets/secret_nodes.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/document/view/text_role.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Converts the values and blocks of a document to `ReportedValue`s, without their secrets.
class ReportedNodes {
 public:
  /// @param renamed If not null, expressions get the new addresses of these blocks.
  ReportedNodes(const SecretNodes& secret, bool with_comments,
                const BlockRenames* renamed = nullptr) noexcept
      : secret_(secret), with_comments_(with_comments), renamed_(renamed) {}

  [[nodiscard]] ReportedValue value(ValueRef node, grammar::Reading reading) const {
    ReportedValue out = node.is_compound() ? collection(node, reading) : single(node, reading);
    // Only an expression or a text can show its other parts, and only once its secret is found.
    const bool shows_parts =
        !node.is_compound() && !secret_.pieces.contains({node, no_node}) && out.has_secret();
    if (secret_.nodes.contains(node) && !shows_parts) out.hide();
    return out;
  }

  /// Returns the body of a block as an object. Repeated blocks get an index in their `step`.
  [[nodiscard]] ReportedValue body(BlockRef block) const {
    ReportedValue out{.kind = Kind::object};
    for (const ItemRef item : block.items()) {
      if (const ArgumentRef argument = item.as_argument()) {
        out.parts.push_back(value(argument.value(), argument.reading()));
        set_key(out.parts.back(), argument.name());
      } else if (const BlockRef nested = item.as_block()) {
        out.parts.push_back(body(nested));
        name_block(out.parts.back(), nested);
      } else if (with_comments_) {
        CommentLines lines;
        lines.add_item(item.as_comment());
        add_comments(out, lines, item);
      }
    }
    return out;
  }

  /// Returns whether a line belongs to a secret comment.
  [[nodiscard]] bool is_secret(const CommentLines::Line& line) const { return secret_.hides(line); }

 private:
  using Kind = ReportedValue::Kind;

  static void name_block(ReportedValue& member, BlockRef block) {
    set_key(member, block.type());
    for (const ValueRef label : block.labels()) {
      text::append_quoted(member.key += ' ', label.text());
      append_step(member.step, label.text());
    }
  }

  /// Adds one member for each line. Its `step` is the path of the item that the line is about.
  void add_comments(ReportedValue& object, const CommentLines& lines, NodeRef node) const {
    const bool is_hidden = secret_.are_in(node);
    for (const CommentLines::Line& line : lines.lines()) {
      std::string text(is_hidden ? hidden_text : line.text);
      if (line.value && !is_hidden)
        text = value(line.value, grammar::Reading::literal_data).one_line();
      // The keys inside a secret value are secret too.
      const std::string_view path = is_hidden ? commented_argument(line.path) : line.path;
      object.parts.push_back(
          {.kind = Kind::comment, .step = std::string(path), .hcl = std::move(text)});
      if (is_hidden) return;
    }
  }

  [[nodiscard]] ReportedValue collection(ValueRef node, grammar::Reading reading) const {
    ReportedValue out{.kind = node.is_list() ? Kind::list : Kind::object};
    for (const ValueRef element : node.elements())
      out.parts.push_back(value(element, element_reading(reading)));
    for (const auto [key, member] : node.members()) {
      out.parts.push_back(value(member, member_reading(reading, key.text())));
      if (!is_parsed(key, role_of(key, reading, /*is_key=*/true)) ||
          !set_computed_key(out.parts.back(), key))
        set_key(out.parts.back(), key.text());
    }
    hash_parts(out);
    return out;
  }

  static bool is_parsed(ValueRef node, TextRole role) noexcept {
    return node.is_expression() || (node.is_text() && role != TextRole::data);
  }

  bool set_computed_key(ReportedValue& member, ValueRef key) const {
    const ParsedSyntax parsed = parse_node(key, key.is_text() || key.is_template());
    if (parsed.ok()) ReportedExpression(parsed.tree()).set_as_key_of(member);
    return parsed.ok();
  }

  /// New addresses have as many steps as the old ones, so the indexes of secret pieces stay valid.
  [[nodiscard]] ParsedSyntax parse_node(ValueRef node, bool is_template) const {
    const auto parsed = [&](std::string_view source) {
      return is_template ? parse_template(source) : parse_expression(source);
    };
    ParsedSyntax own = parsed(node.text());
    if (renamed_ == nullptr || !own.ok()) return own;
    return parsed(renamed_->with_new_addresses(node.text(), own.tree()));
  }

  [[nodiscard]] ReportedValue single(ValueRef node, grammar::Reading reading) const {
    if (node.is_null()) return parsed_source("null", node);
    if (node.tag() == Tag::boolean) return parsed_source(node.is_true() ? "true" : "false", node);
    if (node.tag() == Tag::number) return parsed_source(node.text(), node);
    TextRole role = role_of(node, reading, /*is_key=*/false);
    if (reading == grammar::Reading::type_expression) role = TextRole::native;
    if (is_parsed(node, role)) {
      const bool is_template =
          node.is_text() ? role == TextRole::template_text : node.is_template();
      const ParsedSyntax parsed = parse_node(node, is_template);
      // `SecretWalk` reads any other string as a literal, so its pieces are not those of this tree.
      const bool has_same_tree = is_template || node.is_expression();
      if (parsed.ok()) {
        return ReportedExpression(parsed.tree(), has_same_tree ? &secret_ : nullptr, node)
            .root(secret_.with_password.contains(node), secret_.copies_in(node));
      }
      if (node.is_expression()) return reported_word(node.text());
    }
    std::string quoted;
    text::append_quoted(quoted, node.text());
    return parsed_source(quoted, node);
  }

  [[nodiscard]] ReportedValue parsed_source(std::string_view source, ValueRef node) const {
    const ParsedSyntax parsed = parse_expression(source);
    if (!parsed.ok()) return reported_word(source);
    ReportedValue out = ReportedExpression(parsed.tree())
                            .root(secret_.with_password.contains(node), secret_.copies_in(node));
    if (secret_.has_pieces_in(node)) out.hide();
    return out;
  }

  const SecretNodes& secret_;
  bool with_comments_;
  const BlockRenames* renamed_;
};

}  // namespace tfpp::detail
