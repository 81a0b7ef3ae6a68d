// SPDX-License-Identifier: BSL-1.0
// Workloads that parse one fragment of syntax, repeated many times.
#pragma once

#include "comparison.hpp"
#include <tfpp/api/document/expr/native.hpp>

#include <string>
#include <string_view>

namespace bench::growth {

struct Fragment {
  std::string_view name;
  std::string_view text;
};

/// Fragments that could make a parser scan the rest of its input once for each repetition.
inline constexpr Fragment fragments[] = {
    {"open_comments", "/*"},
    {"nested_comments", "/*/*/*"},
    {"hashes", "#"},
    {"line_comments", "# \n"},
    {"parentheses", "("},
    {"brackets", "["},
    {"braces", "{"},
    {"quoted_interpolations", "\"${"},
    {"open_interpolations", "${"},
    {"ifs", "%{if a}"},
    {"elses", "%{if a}%{else}"},
    {"fors", "%{for a in b}"},
    {"endifs", "%{endif}"},
    {"dollars", "$"},
    {"double_dollars", "$$"},
    {"percent_signs", "%"},
    {"interpolations", "${a}"},
    {"interpolated_strings", "a${\"b\"}"},
    {"heredocs", "<<A\n"},
    {"indented_heredocs", "<<-A\n a\n"},
    {"backslashes", "\\"},
    {"invalid_escapes", "\"\\q\""},
    {"open_strings", "\"a"},
    {"splats", "a.*"},
    {"legacy_indexes", "a.0"},
    {"open_conditionals", "a ? "},
    {"conditionals", "a ? b : "},
    {"minus_signs", "-"},
    {"open_fractions", "1."},
    {"open_exponents", "1e"},
    {"invalid_bytes", "\xFF"},
    {"accents", "é"},
    {"line_feeds", "\n"},
    {"carriage_returns", "\r"},
    {"tabs", "\t"},
    {"tildes", "~"},
    {"ampersands", "&"},
    {"invalid_groups", "(a b)"},
    {"invalid_objects", "{a b}"},
    {"invalid_calls", "f(a b)"},
    {"invalid_tuples", "[a b]"},
    {"invalid_indexes", "a[b c]"},
    {"open_tuple_fors", "[for a"},
    {"open_object_fors", "{for a"},
    {"leading_namespaces", "::a"},
    {"trailing_namespaces", "a::"},
    {"left_strip_markers", "${~ "},
    {"right_strip_markers", " ~}"},
    {"stripped_interpolations", "${~a~} "},
};

/// Times parsing `count` copies of `fragment` in each mode of the lexer.
inline Seconds parse_repeated(std::string_view fragment, int count) {
  std::string repeated;
  for (int i = 0; i < count; ++i) repeated += fragment;
  return timed([&] {
    for (const char* opening : {"", "${", "\"", "<<E\n"}) {
      const std::string text = opening + repeated;
      static_cast<void>(tfpp::parse_expression(text));
      static_cast<void>(tfpp::parse_template(text));
    }
  });
}

inline Comparisons parser_comparisons() {
  Comparisons comparisons;
  for (const Fragment& fragment : fragments) {
    const auto workload = [fragment](int count) { return parse_repeated(fragment.text, count); };
    comparisons.push_back(linear("parser/" + std::string(fragment.name), workload, 16'000));
  }
  return comparisons;
}

}  // namespace bench::growth
