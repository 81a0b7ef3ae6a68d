// SPDX-License-Identifier: BSL-1.0
#pragma once

// Decides whether a value fits the reading of its position, for both the builder and the loader.

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/language/grammar/type_keywords.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>
#include <tfpp/impl/language/syntax/address/traversal.hpp>
#include <tfpp/impl/language/syntax/version_constraint.hpp>

#include <string>
#include <string_view>

namespace tfpp::detail {

/// The deliberate differences between checking a built value and checking a loaded one.
struct ReadingPolicy {
  /// Accept `raw` values unseen, and do not parse an `Expr` again.
  bool trusts_caller = false;
  /// Accept an expression where only some versions allow one. The writer knows the target.
  bool defers_to_writer = false;
  /// Reject values that Terraform can read but that are almost certainly mistakes: a reference with
  /// a single name, "all" inside a list, or a number as a module source.
  bool rejects_likely_mistakes = false;
  /// Allow whitespace and comments in keywords and references, as Terraform does.
  bool allows_whitespace = false;
};
inline constexpr ReadingPolicy building_policy{
    .trusts_caller = true, .defers_to_writer = true, .rejects_likely_mistakes = true};
inline constexpr ReadingPolicy loading_policy{.allows_whitespace = true};

/// Returns whether no version of Terraform allows an expression at a position with this reading.
constexpr bool is_literal(grammar::Reading reading) noexcept {
  using grammar::Reading;
  return reading == Reading::literal_string || reading == Reading::literal_bool ||
         reading == Reading::literal_identifier || reading == Reading::literal_data ||
         reading == Reading::version_constraint || reading == Reading::keyword ||
         reading == Reading::keyword_list || reading == Reading::type_expression;
}

/// Returns whether the value is a string, a number or a bool.
inline bool converts_to_string(Tag tag) noexcept {
  return tag == Tag::text || tag == Tag::number || tag == Tag::boolean;
}

/// Returns the keywords of an argument for a message, such as "plan, apply".
inline std::string keywords_text(const grammar::Argument& argument) {
  std::string words;
  for (const grammar::Word& word : argument.keywords)
    words.append(words.empty() ? "" : ", ").append(word.text);
  return words;
}

/// Checks the value of one argument.
///
/// `Report` supplies the `policy` and decides what an error means: `ThrowingReport` throws the
/// first one, and `CollectingReport` collects them all. Its `check_*` and `allows_*` members add
/// the checks that only the loader performs.
template <class Report>
class ReadingCheck {
 public:
  using Reading = grammar::Reading;

  /// @param listed The argument's entry in `row`, or null.
  ReadingCheck(const grammar::BlockType& row, const grammar::Argument* listed,
               Report& report) noexcept
      : row_(row), listed_(listed), report_(report) {}

  /// Reports every way in which `value` does not fit `reading`.
  void check(Reading reading, ValueRef value) const {
    if (!is_trusted(value) && !fits(reading, value)) [[unlikely]]
      report_.mismatch(reading, value);
  }

 private:
  static constexpr ReadingPolicy policy = Report::policy;

  /// Returns whether the value as a whole has the right shape. Reports errors in its parts.
  [[nodiscard]] bool fits(Reading reading, ValueRef value) const {
    const bool is_text = value.is_text();
    const bool is_deferred = policy.defers_to_writer && value.is_expression();
    switch (reading) {
      case Reading::literal_string:
        return converts_to_string(value.tag());
      case Reading::literal_bool:
        return is_bool(value);
      case Reading::lifecycle_bool:
        return is_deferred || is_bool(value);
      case Reading::literal_identifier:
        // Terraform parses an iterator as native syntax, but reads an alias as a plain string.
        return is_text && text::is_identifier(row_ == grammar::dynamic_block ? native_text(value)
                                                                             : value.text());
      case Reading::literal_data:
        return !holds_expression(value);
      case Reading::version_constraint:
        return is_version_constraint(value);
      case Reading::module_address:
        return is_deferred ||
               (policy.rejects_likely_mistakes ? is_text : converts_to_string(value.tag()));
      case Reading::module_version:
        return is_deferred || is_version_constraint(value) ||
               (policy.defers_to_writer && value.needs_template_escape());
      case Reading::traversal:
        return is_reference(value) || is_wildcard_target(value);
      case Reading::traversal_list:
        return check_list(Reading::traversal, value);
      case Reading::keyword:
        return is_text && check_keyword(value);
      case Reading::keyword_list:
        return check_list(Reading::keyword, value);
      case Reading::all_or_relative_traversals:
        return is_text ? native_text(value) == all_attributes : check_attribute_list(value);
      case Reading::native_expression:
        if (holds_native(value)) static_cast<void>(check_syntax(value));
        return holds_native(value);
      case Reading::native_expression_list:
        return check_list(Reading::native_expression, value);
      case Reading::type_expression:
        return is_text && report_.check_type_constraint(value);
      case Reading::provider_reference:
        static_cast<void>(check_provider_instance(value));
        break;
      case Reading::provider_references:
        return check_provider_map(value);
      case Reading::provider_requirement:
        return check_provider_requirement(value);
      case Reading::expression:
      case Reading::backend_argument:
      case Reading::mock_data:
        break;
    }
    return true;
  }

  static bool is_trusted(ValueRef value) noexcept {
    return policy.trusts_caller && value.is_verbatim();
  }

  static bool is_bool(ValueRef value) {
    if (!value.is_text()) return value.tag() == Tag::boolean;
    return converts_to_bool(value.text());
  }

  static bool is_version_constraint(ValueRef value) {
    if (value.tag() == Tag::number) return !value.text().starts_with('-');
    return value.is_null() || (value.is_text() && detail::is_version_constraint(value.text()));
  }

  /// Checks each element. Returns false if `list` is not a list.
  [[nodiscard]] bool check_list(Reading element_reading, ValueRef list) const {
    if (!list.is_list()) return false;
    for (const ValueRef element : list.elements()) check(element_reading, element);
    return true;
  }

  // Native syntax in a string.

  /// Returns whether the value is a string, or an expression other than a template.
  static bool holds_native(ValueRef value) {
    return value.is_text() || (value.is_expression() && !value.is_template());
  }

  static std::string_view native_text(ValueRef value) {
    if constexpr (policy.allows_whitespace) return trimmed(value.text());
    return value.text();
  }

  static bool is_traversal(ValueRef value) {
    if (!holds_native(value)) return false;
    if (text::is_ascii_identifier(value.text())) return true;
    if constexpr (policy.allows_whitespace) return Report::parses_as_traversal(value.text());
    return traversal_shape(value.text()).is_traversal;
  }

  static bool is_reference(ValueRef value) {
    if constexpr (!policy.rejects_likely_mistakes) return is_traversal(value);
    return holds_native(value) && (text::count_dotted_names(value.text()) >= 2 ||
                                   traversal_shape(value.text()).names >= 2);
  }

  /// Returns whether an override targets all instances, as in `data.aws_ami.base[*]`.
  [[nodiscard]] bool is_wildcard_target(ValueRef value) const {
    return row_.identity == "target" && holds_native(value) && report_.allows_wildcard_target() &&
           traversal_shape(without_wildcard_keys(native_text(value))).names >= 2;
  }

  [[nodiscard]] bool check_attribute_list(ValueRef list) const {
    if (!list.is_list()) return false;
    for (const ValueRef element : list.elements()) {
      const bool is_attribute = is_traversal(element) && !(policy.rejects_likely_mistakes &&
                                                           element.text() == all_attributes);
      if (!is_attribute && !is_trusted(element)) report_.mismatch(Reading::traversal, element);
    }
    return true;
  }

  [[nodiscard]] bool check_keyword(ValueRef value) const {
    const std::string_view word = native_text(value);
    if (!text::is_identifier(word) || !grammar::has_keyword(*listed_, word)) return false;
    report_.check_keyword_version(value);
    return true;
  }

  /// Returns false after reporting syntax errors.
  [[nodiscard]] bool check_syntax(ValueRef value) const {
    if (policy.trusts_caller && value.is_expression()) return true;
    const ParsedSyntax parsed = parse_expression(value.text());
    if (!parsed.ok()) report_.syntax_errors(value, parsed);
    return parsed.ok();
  }

  // Providers.

  /// Checks `aws` or `aws.west`. Returns false after reporting an error.
  [[nodiscard]] bool check_provider_name(ValueRef value) const {
    const std::string_view text = holds_native(value) ? native_text(value) : "";
    const TraversalShape shape = traversal_shape(text);
    if (shape.is_traversal ? shape.names > 2 || shape.indexes != 0 : !is_traversal(value)) {
      report_.mismatch(Reading::provider_reference, value);
      return false;
    }
    const std::string_view name = text.substr(0, text::identifier_length(text));
    if (text::is_provider_local_name(name)) return true;
    report_.invalid_provider_name(value, name);
    return false;
  }

  /// Like `check_provider_name`, but also accepts OpenTofu's instance key: `aws.west[each.key]`.
  [[nodiscard]] bool check_provider_instance(ValueRef value) const {
    const std::string_view text = holds_native(value) ? native_text(value) : "";
    const TraversalShape shape =
        text.ends_with(']') ? traversal_shape(before_key(text)) : TraversalShape();
    if (shape.names != 2 || !text::is_provider_local_name(shape.root))
      return check_provider_name(value);
    return report_.check_instance_key_version(value) && check_syntax(value);
  }

  [[nodiscard]] bool check_provider_map(ValueRef object) const {
    if (!object.is_object()) return false;
    for (const auto [key, value] : object.members()) {
      if (check_provider_name(key) && check_provider_instance(value))
        report_.check_unique_provider(key);
    }
    return true;
  }

  [[nodiscard]] bool check_provider_requirement(ValueRef value) const {
    if (value.is_text()) check(Reading::version_constraint, value);
    if (!value.is_object()) return value.is_text();
    for (const auto [key, member] : value.members()) {
      const grammar::Argument* argument =
          grammar::find_argument(grammar::provider_requirement_arguments, key.text());
      if (argument == nullptr) {
        report_.unknown_requirement_member(key);
      } else if (!is_trusted(member) && !fits_requirement_member(argument->reading, member)) {
        report_.mismatch(argument->reading, member);
      }
    }
    return true;
  }

  [[nodiscard]] bool fits_requirement_member(Reading reading, ValueRef member) const {
    if (reading == Reading::traversal_list) {
      if (!fits(reading, member)) return false;
      report_.check_alias_owners(member);
      return true;
    }
    // Terraform does not convert a number or null to a source or version here.
    if (!member.is_text()) return false;
    return fits(reading, member) ||
           (text::has_template_markers(member.text()) && report_.allows_requirement_templates());
  }

  static constexpr std::string_view all_attributes = "all";

  const grammar::BlockType& row_;
  const grammar::Argument* listed_;
  Report& report_;
};

}  // namespace tfpp::detail
