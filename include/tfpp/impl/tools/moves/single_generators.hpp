// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/grammar.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the member `name` of `value`, or an unknown value if there is no such member.
inline EvaluatedValue member_or_unknown(const EvaluatedValue& value, std::string_view name) {
  if (!value.has_content() || value.kind() != EvaluatedKind::object) return {};
  const std::size_t index = value.find(name);
  return index < value.size() ? value.elements()[index] : EvaluatedValue();
}

/// Returns the content of `dynamic "a" { for_each = [1]  iterator = once  content { ... } }`, or an
/// unknown value for any other `dynamic` block.
inline EvaluatedValue content_of_single_generator(const EvaluatedValue& generator) {
  const EvaluatedValue iterator = member_or_unknown(generator, "iterator");
  const EvaluatedValue for_each = member_or_unknown(generator, "for_each");
  const bool is_single = iterator.has_content() && iterator.kind() == EvaluatedKind::string &&
                         iterator.as_string() == "once" && for_each.has_content() &&
                         for_each.type().is_sequence() && for_each.size() == 1;
  return is_single ? member_or_unknown(generator, grammar::dynamic_content_block.name)
                   : EvaluatedValue();
}

/// Returns the described body of a block with a plain block in place of each such `dynamic` block,
/// at any depth. Saved files may have that form where the program has a plain block.
inline EvaluatedValue with_plain_blocks(const EvaluatedValue& body) {
  if (!body.has_content()) return body;
  std::vector<EvaluatedValue> parts;
  if (body.kind() == EvaluatedKind::tuple) {
    for (const EvaluatedValue& element : body.elements())
      parts.push_back(with_plain_blocks(element));
    return EvaluatedValue::tuple(std::move(parts));
  }
  if (body.kind() != EvaluatedKind::object) return body;
  std::map<std::string, EvaluatedValue> members;
  for (std::size_t i = 0; i < body.size(); ++i)
    members[body.key(i)] = with_plain_blocks(body.elements()[i]);
  const auto generated = members.extract(std::string(grammar::dynamic_block.name));
  std::vector<EvaluatedValue::Member> others;
  const EvaluatedValue types = generated ? generated.mapped() : EvaluatedValue::object({});
  if (types.kind() != EvaluatedKind::object || !types.has_content()) return body;
  for (std::size_t i = 0; i < types.size(); ++i) {
    const EvaluatedValue& all = types.elements()[i];
    const bool is_list = all.has_content() && all.kind() == EvaluatedKind::tuple;
    std::vector<EvaluatedValue> plain;
    std::vector<EvaluatedValue> kept;
    for (std::size_t j = 0; j < (is_list ? all.size() : 1); ++j) {
      const EvaluatedValue& generator = is_list ? all.elements()[j] : all;
      const EvaluatedValue content = content_of_single_generator(generator);
      const bool is_plain = content.has_content() && !members.contains(types.key(i));
      (is_plain ? plain : kept).push_back(is_plain ? content : generator);
    }
    if (!plain.empty()) members[types.key(i)] = EvaluatedValue::tuple(std::move(plain));
    if (!kept.empty()) others.push_back({types.key(i), EvaluatedValue::tuple(std::move(kept))});
  }
  if (!others.empty())
    members[std::string(grammar::dynamic_block.name)] = EvaluatedValue::object(std::move(others));
  std::vector<EvaluatedValue::Member> out;
  out.reserve(members.size());
  for (auto& [name, value] : members) out.push_back({name, std::move(value)});
  return EvaluatedValue::object(std::move(out));
}

}  // namespace tfpp::detail
