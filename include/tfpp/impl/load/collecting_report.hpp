// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/document/model/name_check.hpp>
#include <tfpp/impl/document/model/reading_check.hpp>
#include <tfpp/impl/language/grammar/type_keywords.hpp>
#include <tfpp/impl/load/reporter.hpp>
#include <tfpp/impl/load/summaries.hpp>
#include <tfpp/type.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// The loader's report for `ReadingCheck`: records every error in the current property, under
/// Terraform's summary and with advice for JSON.
class CollectingReport {
 public:
  using Reading = grammar::Reading;
  static constexpr ReadingPolicy policy = loading_policy;

  CollectingReport(const LoadState& state, LoadReporter& reporter) noexcept
      : state_(state), property_(state.property()), reporter_(reporter) {}

  /// Returns whether `text` consists of names and constant indexes, ignoring whitespace and
  /// comments. It must be on a tape, because the fast path reads past its end.
  static bool parses_as_traversal(std::string_view text) {
    if (text::is_short_dotted_name(text) || traversal_shape(text).is_traversal) return true;
    const ParsedSyntax parsed = parse_expression(text);
    if (!parsed.ok() || parsed.tree().root().kind() != SyntaxKind::reference) return false;
    if (Access::has(parsed.tree().root(), enclosed)) return false;
    for (const SyntaxNode& step : parsed.tree().root()) {
      if (step.kind() == SyntaxKind::attribute) continue;
      if (step.kind() != SyntaxKind::index || text[step.begin_offset()] != '[' ||
          Access::has((*step.begin()), enclosed))
        return false;
      const SyntaxKind key = (*step.begin()).kind();
      if (key != SyntaxKind::number && key != SyntaxKind::text) return false;
    }
    return true;
  }

  // Errors that `ReadingCheck` found.

  TFPP_COLD void mismatch(Reading expected, ValueRef value) {
    const bool is_wildcard = property_.reading == Reading::all_or_relative_traversals &&
                             expected == Reading::traversal && word_in(value) == "*";
    if (is_wildcard) {
      add(state_.property_value(), {rules::ignore_changes_wildcard,
                                    "To ignore all changes, write \"all\" instead of the list."});
    } else {
      add(value, describe_mismatch(expected, value));
    }
  }

  void invalid_provider_name(ValueRef value, std::string_view name) {
    add(value, {rules::invalid_provider_local_name,
                invalid_name_text(grammar::NameKind::provider_local_name, name) + '.'});
  }

  void syntax_errors(ValueRef value, const ParsedSyntax& parsed) {
    for (const SyntaxProblem& problem : parsed.problems()) {
      LoadProblem& finding =
          reporter_.syntax_error(rules::expression_syntax, problem, state_.token_of(value));
      if (value.text().substr(problem.offset).starts_with("${"))
        finding.detail = expectation(Reading::traversal).detail;
    }
  }

  void unknown_requirement_member(ValueRef key) {
    add(key,
        {rules::invalid_required_provider,
         joined({"\"", key.text(),
                 "\" is not allowed here; use source, version or configuration_aliases.",
                 key.text() == comment_property ? " This object cannot contain comments." : ""})});
  }

  // Checks that only the loader performs.

  /// Reports the errors in a type constraint. Returns false if it is not even an expression.
  bool check_type_constraint(ValueRef value) {
    const std::string_view text = value.text();
    // Skip the parser for the most common types.
    if (is_complete_type(type_keyword(text))) return true;
    if (!parse_expression(text).ok()) return false;
    const ParsedType parsed = parse_type(text);
    for (const SyntaxProblem& problem : parsed.problems())
      reporter_.syntax_error(rules::invalid_type, problem, state_.token_of(value));
    return true;
  }

  void check_keyword_version(ValueRef value) {
    for (const grammar::Word& keyword : property_.listed->keywords) {
      if (state_.context().has(keyword.since) || keyword.text != word_in(value)) continue;
      add(value, invalid_keyword(
                     value, unavailable(joined({"\"", keyword.text, "\" here"}), keyword.since)));
    }
  }

  /// Returns false after reporting that the target does not allow this provider instance key.
  bool check_instance_key_version(ValueRef value) {
    const bool is_constant = traversal_shape(word_in(value)).is_traversal;
    const grammar::Since since = grammar::provider_instance_since(is_constant);
    if (state_.context().has(since)) return true;
    add(value, {rules::invalid_provider_reference,
                unavailable(is_constant ? "a provider instance key"
                                        : "an expression as a provider instance key",
                            since)});
    return false;
  }

  [[nodiscard]] bool allows_wildcard_target() const {
    return state_.context().has(grammar::wildcard_target_since);
  }

  /// Reports a key of `providers` that repeats an earlier key.
  void check_unique_provider(ValueRef key) {
    for (const MemberRef other : state_.property_value().members()) {
      if (other.key == key) return;
      if (word_in(other.key) != word_in(key)) continue;
      return add(key, {rules::duplicate_provider_address,
                       joined({"A configuration is passed to ", word_in(key), " twice."})});
    }
  }

  /// Reports `configuration_aliases` that name another provider. Terraform ignores any steps after
  /// the alias, and points at the list.
  void check_alias_owners(ValueRef list) {
    const std::string_view provider = state_.property_name();
    for (const ValueRef alias : list.elements()) {
      const std::string_view text = word_in(alias);
      if (text.empty() || !parses_as_traversal(text)) continue;
      const std::size_t length = text::identifier_length(text);
      const std::string_view rest = trimmed(text.substr(length));
      if (text.substr(0, length) == provider && (rest.empty() || rest.front() == '.')) continue;
      add(list, {rules::invalid_configuration_alias,
                 joined({"Expected a configuration of the provider \"", provider, "\", such as ",
                         provider, ".west, but found ", text, "."})});
    }
  }

  [[nodiscard]] bool allows_requirement_templates() const noexcept {
    return state_.context().has(grammar::provider_requirement_expressions_since);
  }

 private:
  void add(ValueRef value, Finding finding) {
    reporter_.add(std::move(finding), state_.token_of(value));
  }

  /// Returns the trimmed contents of a string, or an empty view for any other value.
  static std::string_view word_in(ValueRef value) noexcept {
    return value.is_text() ? trimmed(value.text()) : std::string_view();
  }

  /// Returns the standard finding for a reading.
  [[nodiscard]] Finding expectation(Reading expected) const {
    struct Words {
      const Rule* violated;
      const char* text;
      const char* json_text;
    };
    static constexpr Words table[] = {
#define TFPP_READING(reading, rule, what, cpp_hint, json_hint) {&rules::rule, what, what json_hint},
#include <tfpp/impl/language/grammar/reading_words.def>
#undef TFPP_READING
    };
    const auto [rule, native_text, json_text] = table[static_cast<std::size_t>(expected)];
    const char* text = state_.context().syntax == Syntax::native &&
                               is_unquoted(*state_.bodies().top().row, expected)
                           ? native_text
                           : json_text;
    if (*rule != rules::unsuitable_value_type) return {*rule, joined({"Expected ", text, "."})};
    return {*rule, joined({"The argument ", state_.property_name(),
                           " takes a literal value; write ", text, "."})};
  }

  /// Refines the standard finding where Terraform is more specific.
  [[nodiscard]] Finding describe_mismatch(Reading expected, ValueRef value) const {
    const bool is_text = value.is_text();
    if (expected == Reading::literal_identifier) return invalid_identifier(value);
    if (expected == Reading::literal_string && property_.reading == Reading::provider_requirement)
      return {rules::invalid_source, "The source must be a string, such as \"hashicorp/aws\"."};
    if (expected == Reading::keyword && !property_.listed->keywords.empty()) {
      const std::string words = keywords_text(*property_.listed);
      return invalid_keyword(
          value,
          is_text ? joined({"\"", value.text(), "\" is not allowed here; use one of: ", words, "."})
                  : joined({"Expected a keyword, written as a string: ", words, "."}));
    }
    Finding finding = expectation(expected);
    if (expected == Reading::type_expression) {
      finding.summary = "Invalid type specification";
      if (is_text) finding.detail += joined({" Found \"", value.text(), "\"."});
    }
    return finding;
  }

  [[nodiscard]] Finding invalid_identifier(ValueRef value) const {
    if (state_.bodies().top().row != grammar::dynamic_block) {
      return expectation(converts_to_string(value.tag()) ? Reading::literal_identifier
                                                         : Reading::literal_string);
    }
    const std::string_view word = word_in(value);
    return {!word.empty() && parses_as_traversal(word) ? rules::invalid_iterator
                                                       : rules::invalid_expression,
            "The iterator name must be a single identifier."};
  }

  [[nodiscard]] Finding invalid_keyword(ValueRef value, std::string detail) const {
    return {rules::invalid_keyword,
            keyword_summary(*state_.bodies().top().row, *property_.listed, word_in(value)),
            std::move(detail)};
  }

  [[nodiscard]] std::string unavailable(std::string_view feature, grammar::Since since) const {
    return grammar::unavailable_text(feature, since, state_.context().target_or_default());
  }

  const LoadState& state_;
  const OpenProperty& property_;
  LoadReporter& reporter_;
};

}  // namespace tfpp::detail
