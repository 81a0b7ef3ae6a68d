// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/features/check/module/json_parts.hpp>
#include <tfpp/impl/features/testing/json_secrets.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>
#include <tfpp/impl/features/testing/partial_json.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>
#include <tfpp/impl/load/parse_value.hpp>
#include <tfpp/load.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Presents a syntax node as a value. Object and tuple constructors become objects and lists; nodes
/// that need evaluation remain expressions.
struct SyntaxValue {
  SyntaxNode node;
  const SyntaxTree& tree;

  [[nodiscard]] Expr expression() const {
    text::ShortText out;
    SyntaxPrinter<text::ShortText>(out, tree).print(node);
    return from_native(std::move(out), precedence_of(node));
  }

  /// The parser's depth limit bounds the recursion.
  friend void emit_value(ValueSink& sink, const SyntaxValue& value) {
    const SyntaxNode& at = value.node;
    switch (at.kind()) {
      case SyntaxKind::null:
        return sink.null();
      case SyntaxKind::boolean:
        return sink.boolean(at.text() == "true");
      case SyntaxKind::number:
        return sink.number(at.text());
      case SyntaxKind::text:
        return sink.text(at.text(), false);
      case SyntaxKind::tuple:
        sink.begin_list();
        for (const SyntaxNode element : at) emit_value(sink, SyntaxValue{element, value.tree});
        return sink.end_list();
      case SyntaxKind::object:
        return emit_members(sink, value);
      default:
        return sink.expression(value.expression().view());
    }
  }

 private:
  static void emit_members(ValueSink& sink, const SyntaxValue& object) {
    sink.begin_object();
    for (SyntaxNode::Iterator at = object.node.begin(); at != object.node.end(); ++at) {
      const SyntaxNode key = *at;
      if (key.kind() == SyntaxKind::text) {
        sink.key(key.text());
      } else {
        sink.key(SyntaxValue{key, object.tree}.expression().view());
      }
      emit_value(sink, SyntaxValue{*++at, object.tree});
    }
    sink.end_object();
  }
};

/// Matches the JSON inside a string, a template or a `jsonencode` call.
class JsonRule final : public MatcherRule {
 public:
  explicit JsonRule(testing::Matcher content) : content_(std::move(content)) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::text; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    if (place.form() == Found::text)
      return match_text(place.primitive().as_string(), place, record);
    if (place.is_in_plan() && match_known_parts(place, record)) return;
    if (place.is_in_plan() || !place.is_expression()) return record.reject(description(), place);
    try {
      match_expression(place, record);
    } catch (const Error& error) {
      record.doubt(description(), place, error.what());
    }
  }
  [[nodiscard]] std::string description() const override {
    return joined({"JSON text: ", content_.description()});
  }

 private:
  void match_expression(const TestedValue& place, MatchRecord& record) const {
    const Expr whole = place.reader().as_expr();
    const std::string text(whole.view().text);
    const SyntaxTree tree =
        (whole.view().is_template ? parse_template(text) : parse_expression(text)).tree();
    const SyntaxNode root = tree.root();
    if (whole.view().is_template && root.kind() == SyntaxKind::template_text)
      return match_text(text, place, record);
    const bool is_encoded = root.kind() == SyntaxKind::call && root.text() == "jsonencode" &&
                            !root.empty() && !root.expands();
    if (!is_encoded) return record.reject(description(), place);
    const Value content(SyntaxValue{*root.begin(), tree});
    const ParsedSyntax source = parse_for_secrets(node_of(place.reader()));
    match_content(TestedValue(node_of(content), grammar::Reading::expression),
                  JsonSecrets::of_call(place, source, node_of(content)), record);
  }

  /// Without `secrets`, the caller hides all that is recorded about a sensitive string.
  void match_content(const TestedValue& content, const std::optional<TestedSecrets>& secrets,
                     MatchRecord& record) const {
    if (!secrets) return Access::match(content_, content, record);
    MatchRecord own = record.attempt();
    Access::match(content_, content.screened(*secrets), own);
    // The matcher or another member may repeat a secret.
    SecretFilter filter;
    for (const NodeRef node : secrets->nodes) add_strings(node.as_value(), filter);
    own.screen([&](std::string_view text) { return filter.has_quoted_copy(text); });
    record.take(std::move(own));
  }

  /// Returns false if the known parts of an unknown string are not JSON.
  bool match_known_parts(const TestedValue& place, MatchRecord& record) const {
    const std::optional<EvaluatedValue> known = JsonParts::content_of(place.partial_text());
    if (!known) return false;
    const PartialJson json(*known);
    const TestedValue content = json.place();
    const std::string text = place.open_text().value_or(OpenText()).joined_by("x");
    match_content(content, JsonSecrets::of_text(place, content.reader(), text), record);
    return true;
  }

  /// @param text the string at `place`, or the source of its template
  void match_text(const std::string& text, const TestedValue& place, MatchRecord& record) const {
    const bool is_template = place.form() != Found::text;
    const grammar::Reading reading =
        is_template ? grammar::Reading::expression : grammar::Reading::literal_data;
    const ParsedValue parsed = parse_value(text, reading);
    if (parsed) {
      const TestedValue content(parsed.value(), reading);
      return match_content(content, JsonSecrets::of_text(place, content.reader(), text), record);
    }
    if (is_template && match_known_parts(place, record)) return;
    const Diagnostic& error = parsed.error;
    const std::string found =
        joined({shortened(text), ", which is not valid JSON: ", error.summary, ": ", error.detail});
    // A template may yield JSON, and other parsers accept more.
    record.doubt(description(), found);
  }

  testing::Matcher content_;
};

}  // namespace tfpp::detail
