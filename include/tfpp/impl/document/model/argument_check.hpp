// SPDX-License-Identifier: BSL-1.0
#pragma once

// Validates an argument that a program sets on a block.

#include <tfpp/impl/document/model/name_check.hpp>
#include <tfpp/impl/document/model/reading_check.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The builder's report for `ReadingCheck`: throws the first error, with advice for C++ code.
class ThrowingReport {
 public:
  using Reading = grammar::Reading;
  static constexpr ReadingPolicy policy = building_policy;

  ThrowingReport(Reading reading, const grammar::Argument* listed) noexcept
      : reading_(reading), listed_(listed) {}

  [[noreturn]] void mismatch(Reading expected, const char* value) const {
    if (reading_ == Reading::literal_data) fail_expression(value);
    if (reading_ == Reading::provider_requirement) {
      if (expected != Reading::traversal && expected != Reading::traversal_list)
        fail_expected(expected);
      fail({"expected a list of provider configurations, such as List{\"aws.west\"}"});
    }
    // Every list of references has a setter with the name of the argument.
    if (reading_ == Reading::traversal_list)
      fail_expected(reading_, joined({"; write ", listed_->name, "(other)"}));
    if (expected != reading_ && expected == Reading::provider_reference &&
        read_node(value).tag == Tag::text)
      fail_expected(expected, joined({" instead of \"", text_of(value), "\""}));
    if (listed_ == nullptr || listed_->keywords.empty()) fail_expected(reading_);
    fail({"expected ", reading_ == Reading::keyword ? "one" : "a list",
          " of these keywords: ", keywords_text(*listed_)});
  }
  [[noreturn]] void invalid_provider_name(const char* value, std::string_view /*name*/) const {
    mismatch(Reading::provider_reference, value);
  }
  [[noreturn]] static void syntax_errors(const char* value, const ParsedSyntax& parsed) {
    fail_syntax("expression", text_of(value), parsed.problems());
  }
  [[noreturn]] static void unknown_requirement_member(const char* key) {
    if (text_of(key) == comment_property)
      fail(
          {"\"//\" is not a comment inside a required_providers entry; comment the block instead"});
    fail({"\"", text_of(key),
          "\" is not allowed in a required_providers entry; use source, version or "
          "configuration_aliases"});
  }

  // These checks need a target, or code that every user of the core would have to compile. For a
  // built document, `verify` and `check` perform them.
  static bool check_type_constraint(const char* /*value*/) noexcept { return true; }
  static void check_keyword_version(const char* /*value*/) noexcept {}
  static bool check_instance_key_version(const char* /*value*/) noexcept { return true; }
  static void check_unique_provider(const char* /*key*/) noexcept {}
  static void check_alias_owners(const char* /*list*/) noexcept {}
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

  [[noreturn]] static void fail_expression(const char* value) {
    while (read_node(value).tag != Tag::expression) {
      for (value += sizeof(Node); !holds_expression(value);) value = after_value(value);
    }
    fail({"an expression is not allowed here: Terraform reads this position literally. Found: ",
          text_of(value)});
  }

  Reading reading_;
  const grammar::Argument* listed_;
};

/// A provider's nested block may have an attribute called `dynamic`. A single value can only be
/// that.
inline bool may_be_attribute(const grammar::BlockType& row, const char* value) noexcept {
  const Tag tag = read_node(value).tag;
  return (&row == &grammar::provider_nested_block || &row == &grammar::dynamic_content_block) &&
         tag != Tag::object && tag != Tag::list;
}

/// Throws unless `row` allows an argument that it does not list.
[[gnu::noinline]] inline void check_unlisted(const grammar::BlockType& row, std::string_view name,
                                             const char* value) {
  const bool is_block = &row != &grammar::unplaced_body &&
                        grammar::find_block(row, name) != nullptr &&
                        row.content != grammar::Content::free_form && !may_be_attribute(row, value);
  if (row.content == grammar::Content::closed || is_block || grammar::is_reserved(row, name))
    fail_unknown(row, "argument", name);
}

/// Throws unless `row` allows the argument `item`. `listed` is its entry in `row`, or null.
inline void check_argument(const grammar::BlockType& row, std::string_view name,
                           const grammar::Argument* listed, const char* item) {
  const char* value = value_of_argument(item);
  const bool is_raw = (read_node(value).flags & verbatim) != 0;
  if (listed == nullptr && !is_raw) check_unlisted(row, name, value);
  const grammar::Reading reading = listed != nullptr ? listed->reading : row.rest;
  ThrowingReport report(reading, listed);
  ReadingCheck<ThrowingReport>(row, listed, report).check(reading, value);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
