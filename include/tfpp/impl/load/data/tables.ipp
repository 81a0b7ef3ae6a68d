// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/load/data/tables.hpp>
#include <tfpp/impl/load/data/typed_data.hpp>
#include <tfpp/type.hpp>

#include <optional>

namespace tfpp::detail {

/// Drops the underscore that sets a name apart from a C++ keyword, as in `default_`.
inline std::string_view without_underscore(std::string_view name) noexcept {
  return name.substr(0, name.size() - (name.size() > 1 && name.ends_with('_') ? 1 : 0));
}

[[noreturn]] inline void reject_signature(std::string_view signature) {
  fail({"cannot read the name of a member or enumerator from this compiler's signature \"",
        signature,
        "\"; annotate the type with Boost.Describe: BOOST_DESCRIBE_STRUCT or BOOST_DESCRIBE_ENUM"});
}

/// Returns a signature up to the end of its last template argument, or nothing.
inline std::string_view up_to_last_argument(std::string_view signature) noexcept {
  if (!signature.ends_with(']') || !signature.contains("Value = ")) return {};
  return signature.substr(0, signature.size() - 1);
}

TFPP_INLINE MemberNames find_names(const char* const* signatures, std::size_t count,
                                   std::string_view* names) {
  for (std::size_t i = 0; i < count; ++i) {
    std::string_view text = up_to_last_argument(signatures[i]);
    text = text.substr(0, text.find_last_not_of("}) ") + 1);
    const std::size_t before = text.find_last_of(" .,:()<>-");
    const std::string_view name = text.substr(before + 1);
    if (before == std::string_view::npos || name.empty()) reject_signature(signatures[i]);
    // A value without a name is a number, or a cast such as `(Flag)true`.
    const bool is_value = text[before] == ')' || (name[0] >= '0' && name[0] <= '9');
    if (!is_value && (name.find_first_of("!\"#%&'*+/;=?@[]^`{|}~") != std::string_view::npos ||
                      (text[before] == '>' && !text.substr(0, before).ends_with('-'))))
      reject_signature(signatures[i]);
    names[i] = is_value ? "" : without_underscore(name);
  }
  return {names, count};
}

TFPP_INLINE MemberNames find_member_names(const char* const* signatures, std::size_t count,
                                          std::string_view* names) {
  const MemberNames found = find_names(signatures, count, names);
  for (std::size_t i = 0; i < count; ++i)
    if (names[i].empty()) reject_signature(signatures[i]);
  return found;
}

TFPP_INLINE MemberNames described_names(const char* const* words, std::size_t count,
                                        std::string_view* names) {
  for (std::size_t i = 0; i < count; ++i) names[i] = without_underscore(words[i]);
  return {names, count};
}

TFPP_INLINE std::string_view Enumerators::name_of(unsigned long long value) const {
  for (std::size_t i = 0; i < names.size; ++i)
    if (values[i] == value && !names.first[i].empty()) return names.first[i];
  fail({"the enum value ",
        is_signed ? std::to_string(static_cast<long long>(value)) : std::to_string(value),
        " has no name; if it is a large enumerator, add BOOST_DESCRIBE_ENUM"});
}

TFPP_INLINE void emit_struct(ValueSink& sink, const StructMembers& members,
                             bool (*is_set_initially)(std::size_t)) {
  sink.begin_object();
  for (std::size_t i = 0; i < members.names.size; ++i) {
    const ValueView value = members.views[i](members.addresses[i]);
    if (value.is_absent() && !is_set_initially(i)) continue;
    sink.key(members.names.first[i]);
    if (value.is_absent()) {
      enable_typed_defaults();
      emit_emptied(sink);
    } else {
      emit_view(sink, value);
    }
  }
  sink.end_object();
}

/// Returns the value of `member`, unless that is absent or cannot be written.
inline std::optional<Value> try_value(ViewOf view, const void* member) {
  try {
    if (const ValueView value = view(member); !value.is_absent()) return Value(value);
  } catch (const Error&) {  // NOLINT(bugprone-empty-catch): an enum may have no name for 0.
  }
  return std::nullopt;
}

TFPP_INLINE bool have_same_value(ViewOf view, const void* a, const void* b) {
  const std::optional<Value> first = try_value(view, a);
  const std::optional<Value> second = try_value(view, b);
  return first && second ? to_native(*first) == to_native(*second) : !first && !second;
}

/// @param list the name of the list that has `name`
inline MemberDefault& listed_member(const InitialMembers& members, std::string_view list,
                                    std::string_view name) {
  for (std::size_t i = 0; i < members.names.size; ++i)
    if (members.names.first[i] == without_underscore(name)) return members.defaults[i];
  fail({list, " lists \"", name, "\", but the struct has no such member"});
}

TFPP_INLINE void InitialMembers::list_as_optional(std::string_view name) const {
  listed_member(*this, "optional_members", name).is_listed = true;
}

TFPP_INLINE void InitialMembers::list_as_required(std::string_view name) const {
  listed_member(*this, "required_members", name) = {.is_required = true};
}

inline std::optional<Value> default_of(const InitialMembers& members, std::size_t index) {
  if (!members.has_default(index)) return std::nullopt;
  return try_value(members.views[index], members.addresses[index]);
}

TFPP_INLINE bool InitialMembers::has_default(std::size_t index) const {
  const MemberDefault& facts = defaults[index];
  return !facts.is_required && (facts.is_listed || !facts.is_blank(addresses[index]));
}

TFPP_INLINE std::string object_type_text(const InitialMembers& members, const TypeTextOf* types) {
  std::string attributes;
  for (std::size_t i = 0; i < members.names.size; ++i) {
    const std::string_view name = members.names.first[i];
    const std::optional<Value> initial = default_of(members, i);
    std::string type = types[i]();
    if (initial) type += joined({", ", to_native(*initial)});
    if (initial || members.defaults[i].is_std_optional) type = joined({"optional(", type, ")"});
    const std::string_view comma = attributes.empty() ? "" : ", ";
    // A leading `for` would start a for expression.
    attributes = attributes.starts_with("for =") ? joined({name, " = ", type, comma, attributes})
                                                 : joined({attributes, comma, name, " = ", type});
  }
  if (attributes.starts_with("for ="))
    fail(
        {"Terraform cannot read an object type whose only attribute is \"for\"; rename the "
         "member"});
  return joined({"object({", attributes, "})"});
}

TFPP_INLINE std::vector<Variable> variables_for(const InitialMembers& members,
                                                const TypeTextOf* types,
                                                const std::source_location& where) {
  std::vector<Variable> variables;
  for (std::size_t i = 0; i < members.names.size; ++i) {
    Variable& variable =
        variables.emplace_back(members.names.first[i], where).type(type(types[i]()));
    if (const std::optional<Value> initial = default_of(members, i)) {
      variable.default_(*initial);
    } else if (members.defaults[i].is_std_optional) {
      variable.default_(nullptr);
    }
  }
  return variables;
}

}  // namespace tfpp::detail
