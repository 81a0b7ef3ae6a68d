// SPDX-License-Identifier: BSL-1.0
#pragma once

// Validates an argument that a program sets on a block.

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/model/name_check.hpp>
#include <tfpp/impl/document/model/reading_check.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// The builder's report for `ReadingCheck`: throws the first error, with advice for C++ code.
class ThrowingReport {
 public:
  using Reading = grammar::Reading;
  static constexpr ReadingPolicy policy = building_policy;

  ThrowingReport(Reading reading, const grammar::Argument* listed) noexcept
      : reading_(reading), listed_(listed) {}

  [[noreturn]] void mismatch(Reading expected, ValueRef value) const {
    if (reading_ == Reading::literal_data) fail_expression(value);
    if (reading_ == Reading::provider_requirement) {
      if (expected != Reading::traversal && expected != Reading::traversal_list)
        fail_expected(expected);
      fail({"expected a list of provider configurations, such as List{\"aws.west\"}"});
    }
    // Every list of references has a setter with the name of the argument.
    if (reading_ == Reading::traversal_list)
      fail_expected(reading_, joined({"; write ", listed_->name, "(other)"}));
    if (expected != reading_ && expected == Reading::provider_reference && value.is_text())
      fail_expected(expected, joined({" instead of \"", value.text(), "\""}));
    if (listed_ == nullptr || listed_->keywords.empty()) fail_expected(reading_);
    fail({"expected ", reading_ == Reading::keyword ? "one" : "a list",
          " of these keywords: ", keywords_text(*listed_)});
  }
  [[noreturn]] void invalid_provider_name(ValueRef value, std::string_view /*name*/) const {
    mismatch(Reading::provider_reference, value);
  }
  [[noreturn]] static void syntax_errors(ValueRef value, const ParsedSyntax& parsed) {
    fail_syntax("expression", value.text(), parsed.problems());
  }
  [[noreturn]] static void unknown_requirement_member(ValueRef key) {
    if (key.text() == comment_property)
      fail(
          {"\"//\" is not a comment inside a required_providers entry; comment the block instead"});
    fail({"\"", key.text(),
          "\" is not allowed in a required_providers entry; use source, version or "
          "configuration_aliases"});
  }

  // These checks need a target, or code that every user of the core would have to compile. For a
  // built document, `verify` and `check` perform them.
  static bool check_type_constraint(ValueRef /*value*/) noexcept { return true; }
  static void check_keyword_version(ValueRef /*value*/) noexcept {}
  static bool check_instance_key_version(ValueRef /*value*/) noexcept { return true; }
  static void check_unique_provider(ValueRef /*key*/) noexcept {}
  static void check_alias_owners(ValueRef /*list*/) noexcept {}
  static bool allows_wildcard_target() noexcept { return true; }
  static bool allows_requirement_templates() noexcept { return true; }

 private:
  [[noreturn]] static void fail_expected(Reading expected, std::string_view remark = {}) {
    struct Words {
      const char* what;
      const char* hint;
    };
    static constexpr Words table[] = {
#define TFPP_READING(reading, rule, what, cpp_hint, json_hint) {what, cpp_hint},
#include <tfpp/impl/language/grammar/reading_words.def>
#undef TFPP_READING
    };
    const Words& words = table[static_cast<std::size_t>(expected)];
    fail({"expected ", words.what, remark, words.hint});
  }

  [[noreturn]] static void fail_expression(ValueRef value) {
    while (!value.is_expression()) {
      auto part = value.parts().begin();
      while (!holds_expression(*part)) ++part;
      value = *part;
    }
    fail({"an expression is not allowed here: Terraform reads this position literally. Found: ",
          value.text()});
  }

  Reading reading_;
  const grammar::Argument* listed_;
};

/// A provider's nested block may have an attribute called `dynamic`. A single value can only be
/// that.
inline bool may_be_attribute(const grammar::BlockType& row, ValueRef value) noexcept {
  return (row == grammar::provider_nested_block || row == grammar::dynamic_content_block) &&
         !value.is_compound();
}

/// Throws unless `row` allows an argument that it does not list.
TFPP_NOINLINE inline void check_unlisted(const grammar::BlockType& row, std::string_view name,
                                         ValueRef value) {
  const bool is_block = row != grammar::unplaced_body &&
                        grammar::find_block(row, name) != nullptr &&
                        row.content != grammar::Content::free_form && !may_be_attribute(row, value);
  if (row.content == grammar::Content::closed || is_block || grammar::is_reserved(row, name))
    fail_unknown(row, "argument", name);
}

/// Throws unless `row` allows the argument `name` with this value. `listed` is its entry in `row`,
/// or null.
inline void check_argument(const grammar::BlockType& row, std::string_view name,
                           const grammar::Argument* listed, ValueRef value) {
  if (listed == nullptr && !value.is_verbatim()) check_unlisted(row, name, value);
  const grammar::Reading reading = listed != nullptr ? listed->reading : row.rest;
  ThrowingReport report(reading, listed);
  ReadingCheck<ThrowingReport>(row, listed, report).check(reading, value);
}

}  // namespace tfpp::detail
