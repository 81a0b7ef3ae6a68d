// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "support/hostile_text.hpp"

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp_test {

/// Generates expressions that never fail, from the idioms of public modules. In a pattern, `@` and
/// a letter stand for any expression of a type: Bool, Number, String, a string or null (Q), a List
/// or Map of strings, a list of Objects, or Anything. A small letter stands for a variable's value.
class RandomTemplate {
 public:
  explicit RandomTemplate(Random& random) : random_(random) {}

  /// The variables, with patterns for their values. `u` is a block that only Terraform knows, and
  /// `outer` is one of the caller.
  static constexpr std::string_view declarations = R"(
    variable "on" { type = bool }
    variable "off" { default = false }
    variable "n" { type = number }
    variable "s" { type = string }
    variable "q" { type = string }
    variable "l" { type = list(string) }
    variable "set" { type = set(string) }
    variable "m" { type = map(string) }
    variable "any" { type = any }
    variable "o" {
      type = list(object({
        name = string
        port = optional(number, 80)
        note = optional(string)
        tags = optional(map(string))
        tls  = optional(object({ hosts = optional(list(string), []) }))
      }))
    }
    resource "terraform_data" "u" {
      input = { b = true, n = 2, s = "u", l = tolist(["u", "a"]), m = tomap({ a = "u" }) }
    }
    resource "terraform_data" "counted" {
      count = var.on ? var.n : 0
      input = "${var.s}-${count.index}"
    }
    resource "terraform_data" "keyed" {
      for_each = var.set
      input    = each.key
    }
  )";
  static constexpr std::string_view values = R"(
    on = @b
    n = @n
    s = @s
    q = @q
    l = @l
    set = @t
    m = @m
    any = @r
    o = @o
  )";

  void add_leaf(char type, std::string text) { leaves_.at(type).push_back(std::move(text)); }

  std::string expand(std::string_view pattern, int depth) {
    std::string out;
    for (std::size_t i = 0; i < pattern.size(); ++i) {
      if (pattern[i] != '@') {
        out += pattern[i];
        continue;
      }
      const char type = pattern[++i];
      const bool is_leaf = depth <= 0 || !branches_.contains(type) || random_.between(0, 4) == 0;
      const std::vector<std::string>& choices = is_leaf ? leaves_.at(type) : branches_.at(type);
      out += expand(choices[random_.between<std::size_t>(0, choices.size() - 1)], depth - 1);
    }
    return out;
  }

 private:
  using Patterns = std::map<char, std::vector<std::string>>;

  Random& random_;
  Patterns leaves_{
      {'b', {"true", "false", "\"true\""}},
      {'n', {"0", "1", "\"2\""}},
      {'s',
       {"\"\"", "\"a\"", "7", "\"$\"", R"("{b} $${c} %%{d}\"\\")", R"("EOT\n e\n")",
        "terraform_data.outer.input"}},
      {'q', {"null", "@s"}},
      {'l', {"[]", "[@s]", "[@s, @s, @s]", "terraform_data.outer[*].input"}},
      {'t', {"[]", R"(["b", "a", "b"])", "[10, 9]"}},
      {'m', {"{}", "{ z = @s, a = @s }", "{ \"x/y\" = @s, for = @s }"}},
      {'r',
       {"{ name = \"a\" }", "{ name = @s, port = \"1\", note = @q, tags = @m }",
        "{ name = \"b\", tls = {} }", "{ name = \"c\", tls = { hosts = [@s] } }"}},
      {'o', {"[]", "[@r]", "[@r, @r, @r]"}},
      {'B',
       {"var.on", "var.off", "!var.on", "terraform_data.u.input.b", "!terraform_data.u.input.b"}},
      {'N', {"var.n", "-1", "0.5", "terraform_data.u.input.n", "length(terraform_data.counted)"}},
      {'S', {"var.s", "\"a\"", "\"\"", "terraform_data.u.input.s"}},
      {'Q',
       {"var.q", "@S", "try(terraform_data.counted[0].input, null)",
        "(length(terraform_data.counted) > 0 ? terraform_data.counted[0].input : null)"}},
      {'L',
       {"var.l", "[]", "tolist(var.set)", "terraform_data.u.input.l",
        "(terraform_data.counted[*].input)", "keys(terraform_data.keyed)"}},
      {'M', {"var.m", "{}", "terraform_data.u.input.m"}},
      {'O', {"var.o"}},
      {'A', {"var.any", "var.set", "@B", "@N", "@Q", "@L", "@M", "@O"}}};
  Patterns branches_{
      {'B',
       {"(@B && @B)", "(@B || @B && @B)", "!@B", "(@Q == null)", "(@S != \"\")", "(@N > @N)",
        "(@S == @S)", "(length(@L) > 0)", "contains(@L, @S)", "can(@M.a)", "(var.l == [])",
        "(sort(@L) == var.l)", "anytrue([for x in @O : x.tls != null])", "(\n# why\n@B &&\n@B\n)"}},
      {'N',
       {"(@N - @N * @N)", "(@B ? @N : @N)", "-@N", "length(@M)", "max(@N, @N)",
        "try(@O[@N].port, @N)"}},
      {'S',
       {"(@B ? @S : @S)", "(@B ? @S : @B ? @S : @S)", "\"${@S}\"", "\"${@S}${@S}\"",
        "\"${@S}${@N}\"", "\"%{ if @B }${@S}%{ else }b%{ endif }\"",
        "\"%{ for k, x in @M }${k}=${x}${@S},%{ endfor }\"", "upper(@S)", "md5(@S)",
        "join(\",\", @L)", "coalesce(@Q, @Q, \"c\")", "lookup(@M, @S, @S)", "try(@L[1], @M.a, @S)",
        "element(concat(@L, [\"\"]), 0)", "jsonencode(@A)", "(@B ? @N + 1 : \"x${@S}\")",
        "format(\"%s-%v\", @S, @N)",
        "chomp(<<-E\n  a ${var.s}\n  %{~ for x in @L ~}\n   ${x}\n  %{~ endfor ~}\n  E\n)"}},
      {'Q', {"(@B ? @Q : null)", "try(@O[0].note, @Q)", "lookup(@M, \"a\", null)", "@S"}},
      {'L',
       {"(@B ? @L : @L)", "[@S, @S]", "[\n# first\n@S, # second\n]", "concat(@L, @L)",
        "compact([@Q, @Q])", "distinct(@L)", "flatten([@L, [@S]])",
        "[for x in @L : \"${x}${@S}\" if @B]", "[for k, x in var.set : \"${k}.\" if x != @S]",
        "values(@M)", "(@O[*].name)", "coalescelist(@L, [@S])",
        "flatten([for x in @O : try(x.tls.hosts, [])])", "tolist(toset(@L))"}},
      {'M',
       {"(@B ? @M : @M)", "{ a = @S, \"k${@S}\" = @S }", "{\nb = @S # one\na = @S\n}",
        "merge(@M, @M)", "merge(\n@M, # two\n@B ? @M : null,\n@M,\n)",
        "{ for k, x in @M : k => x if @B }", "{ for i, x in @L : i => x }",
        "merge({}, [for x in @O : x.tags]...)"}},
      {'O',
       {"(@B ? @O : [])", "[for x in @O : x if @B]", "concat(@O, @O)",
        "[for x in @O : x if x.port > @N]"}},
      {'A',
       {"@B", "@N", "@S", "@Q", "@L", "@M", "@O", "{ a = @A, b = [@A] }",
        "{ for x in @O : x.name => x.port... }", "(@B ? { a = 1, b = \"x${@S}\" } : {})",
        "lookup(var.m, @S, 1)"}}};
};

}  // namespace tfpp_test
