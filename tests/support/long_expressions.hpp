// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "support/hostile_text.hpp"

#include <string>
#include <string_view>

namespace tfpp_test {

/// Returns a valid expression on one line, with many brackets and with keywords used as names.
inline std::string bracketed_expression(Random& random, int depth) {
  static constexpr std::string_view leaves[] = {
      "1",     "-1",    "var.a",       "local.some_long_name", R"("é, [x]")", R"("arn:s3:::b/*")",
      "in[0]", "if[0]", "var.a[*].in", "var.a.*.b[0]",         "f([], {})",   R"("a${f([1, 2])}")"};
  static constexpr std::string_view shapes[] = {
      "f({ a = @, longer_name = @ })",
      R"(merge(var.tags, { "a b" = @, (var.k) = @ }))",
      "concat([@], [@, @])",
      "f([{ a = @, b = @ }])",
      "f([@, @]...)",
      "provider::p::f(@, [@], @)",
      "[for in in in[0] : @ if if[0]]",
      "[for k, v in [@, @] : @]",
      "{ for k in var.a ? f(@) : [] : k => f(@)... if @ }",
      "(var.a ? { a = @ } : { b = @ })",
      "f(@) ? [@] : f(@)",
      "{ a = @, b = @ }[f([@])]",
      "[@, @][*].id",
      "!f([@]) && f(@) > -1"};
  if (depth == 0 || random.between(0, 4) == 0) return std::string(random.pick(leaves));
  std::string out;
  for (const char c : random.pick(shapes))
    out += c == '@' ? bracketed_expression(random, depth - 1) : std::string(1, c);
  return out;
}

/// Returns a file with such expressions in arguments, lists and objects, next to comments.
inline std::string file_of_long_expressions(Random& random) {
  constexpr std::string_view file =
      "locals {\n a = @\n bb = [@, 1]\n ccc = 1 # c\n d = @ # d\n"
      " e = { f = @, gg = [@], h = [\"one\", \"two\", \"three\"] }\n}\n";
  std::string out;
  for (const char c : file)
    out += c == '@' ? bracketed_expression(random, random.between(0, 3)) : std::string(1, c);
  return out;
}

}  // namespace tfpp_test
