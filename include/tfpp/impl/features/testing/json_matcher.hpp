// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/features/check/module/json_parts.hpp>
#include <tfpp/impl/features/testing/json_secrets.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>
#include <tfpp/impl/features/testing/partial_json.hpp>
#include <tfpp/impl/features/testing/syntax_value.hpp>
#include <tfpp/impl/load/parse_value.hpp>
#include <tfpp/load.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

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
    match_content(place.decoded(node_of(content), grammar::Reading::expression),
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
      const TestedValue content = place.decoded(parsed.value(), reading);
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
