// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/characters.hpp>
#include <tfpp/impl/features/functions/linked/patterns.hpp>
#include <tfpp/impl/features/functions/matches.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The functions on regular expressions.
namespace tfpp::detail::functions {
namespace patterns {

/// A valid pattern, or else the result of the call.
struct Compiled {
  const CompiledPattern* pattern = nullptr;
  CallResult otherwise{};
};

/// @param argument the one to blame for an invalid pattern
inline Compiled compile(const FunctionCall& call, std::string_view pattern, std::size_t argument) {
  const PatternLibrary* library = linked<PatternLibrary>;
  if (library == nullptr) return {nullptr, are_known(call) ? without_library() : CallResult()};
  if (!strings::may_read(call)) return {};
  const std::optional<grammar::Target> target = call.evaluator.scope().target();
  const bool is_loose = !target || grammar::available(loose_class_names_since, *target);
  std::size_t work = 0;
  const CompiledPattern& compiled =
      library->compile(pattern, is_loose ? ClassNames::loose : ClassNames::exact, work);
  const PatternFacts& facts = compiled.facts();
  if (!call.budget().spend(work) || facts.is_undecided) return {};
  if (facts.is_valid()) return {&compiled, {}};
  std::string message = joined({"the regular expression has ", facts.error});
  if (!facts.culprit.empty()) message += joined({": ", call.shown(facts.culprit)});
  // Newer versions reject some names that older versions accept, such as `\p{Old_Italic}`.
  if (!target && facts.uses_unicode_tables) {
    work = 0;
    const bool is_invalid =
        !library->compile(pattern, ClassNames::exact, work).facts().error.empty();
    if (!call.budget().spend(work) || !is_invalid) return {};
  }
  return {nullptr, fail(std::move(message), argument)};
}

/// Compiles the pattern of `regex` or `regexall`, whose groups determine the result's type.
inline Compiled compile_for_results(const FunctionCall& call) {
  if (!call[0].is_known()) return {};
  Compiled compiled = compile(call, call[0].as_string(), 0);
  if (compiled.pattern == nullptr) return compiled;
  const std::vector<std::string>& groups = compiled.pattern->facts().groups;
  for (const std::string& name : groups) {
    if (name.empty() == groups.front().empty()) continue;
    return {nullptr, fail("the regular expression has both named and unnamed groups; name them "
                          "all, or start the others with (?:",
                          0)};
  }
  return compiled;
}

/// Returns a string if there are no groups, and otherwise a tuple or an object of the groups.
/// @param parts as in `Matches`, or empty for unknown strings
inline EvaluatedValue value_of(const PatternFacts& facts,
                               const std::vector<std::string_view>& parts) {
  const auto part = [&](std::size_t i) {
    if (parts.empty()) return EvaluatedValue::unknown(EvaluatedType::string());
    return parts[i].data() == nullptr ? EvaluatedValue::null(EvaluatedType::string())
                                      : EvaluatedValue::string(parts[i]);
  };
  if (facts.groups.empty()) return part(0);
  if (facts.groups.front().empty()) {
    std::vector<EvaluatedValue> elements(facts.groups.size());
    for (std::size_t i = 0; i < elements.size(); ++i) elements[i] = part(i + 1);
    return EvaluatedValue::tuple(std::move(elements));
  }
  std::vector<EvaluatedValue::Member> members(facts.groups.size());
  for (std::size_t i = 0; i < members.size(); ++i) members[i] = {facts.groups[i], part(i + 1)};
  return EvaluatedValue::object(std::move(members));
}

inline EvaluatedType type_of(const PatternFacts& facts) { return value_of(facts, {}).type(); }

inline CallResult regex(const FunctionCall& call) {
  const Compiled compiled = compile_for_results(call);
  if (compiled.pattern == nullptr) return compiled.otherwise;
  const PatternFacts& facts = compiled.pattern->facts();
  if (!call[1].is_known()) return unknown(type_of(facts));
  Matches matches(*compiled.pattern, call[1].as_string(), call.budget());
  if (matches.next()) {
    if (!matches.pay_for_copies()) return {};
    return known(value_of(facts, matches.parts()));
  }
  if (!matches.is_certain()) return unknown(type_of(facts));
  return fail(joined({"the regular expression ", call.shown(call[0].as_string()),
                      " does not match the string; use can or regexall if that is expected"}));
}

inline CallResult regexall(const FunctionCall& call) {
  if (!call[0].is_known()) return unknown(EvaluatedType::list({}));
  const Compiled compiled = compile_for_results(call);
  if (compiled.pattern == nullptr) return compiled.otherwise;
  const PatternFacts& facts = compiled.pattern->facts();
  const EvaluatedType type = type_of(facts);
  if (!call[1].is_known()) return unknown(EvaluatedType::list(type));
  Matches matches(*compiled.pattern, call[1].as_string(), call.budget());
  std::vector<EvaluatedValue> results;
  std::size_t weight = 0;
  while (matches.next()) {
    if (weight > EvaluatedValue::max_weight || !matches.pay_for_copies()) return {};
    results.push_back(value_of(facts, matches.parts()));
    weight += results.back().weight() - type.weight();
  }
  if (!matches.is_certain()) return unknown(EvaluatedType::list(type));
  return known(EvaluatedValue::list(type, std::move(results)));
}

inline CallResult replace(const FunctionCall& call) {
  const std::string_view given = call[0].as_string();
  const std::string_view old = call[1].as_string();
  if (old.size() < 2 || !old.starts_with('/') || !old.ends_with('/')) {
    if (!strings::may_read(call)) return {};
    return strings::replaced(call, given, old, call[2].as_string());
  }
  const Compiled compiled = compile(call, old.substr(1, old.size() - 2), CallProblem::no_argument);
  if (compiled.pattern == nullptr) return compiled.otherwise;
  if (linked<UnicodeLibrary> == nullptr) return without_library();
  Matches matches(*compiled.pattern, call[0].as_string(), call.budget());
  const Replacement replacement(call, compiled.pattern->facts());
  std::string out;
  std::size_t done = 0;
  while (matches.next()) {
    if (!strings::append(call, out, given.substr(done, matches.begin() - done)) ||
        !replacement.append_to(out, matches))
      return {};
    done = matches.begin() + matches.parts().front().size();
  }
  if (!matches.is_certain() || !strings::append(call, out, given.substr(done))) return {};
  return known_string(out);
}

}  // namespace patterns

inline constexpr NamedBehavior patterns_family[] = {
    {"regex", {.rule = patterns::regex}},
    {"regexall", {.rule = patterns::regexall}},
    {"replace", {.compute = patterns::replace}},
};

}  // namespace tfpp::detail::functions
