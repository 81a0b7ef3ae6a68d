// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/variable.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

/// Structs and enums as tables. Templates fill in the tables, and the code that reads them is
/// compiled once.
namespace tfpp::detail {

/// The names of the members of a struct.
struct MemberNames {
  const std::string_view* first = nullptr;
  std::size_t size = 0;

  [[nodiscard]] const std::string_view* begin() const noexcept { return first; }
  [[nodiscard]] const std::string_view* end() const noexcept { return first + size; }
};

/// Sets each of `names` to the last name in its signature, or to nothing if that ends with a
/// number.
/// @throws Error for a signature that is not in the form of g++ or clang.
MemberNames find_names(const char* const* signatures, std::size_t count, std::string_view* names);
/// Like `find_names`, but each signature must have a name.
MemberNames find_member_names(const char* const* signatures, std::size_t count,
                              std::string_view* names);
/// Like `find_names`, for the plain names that Boost.Describe gives.
MemberNames described_names(const char* const* words, std::size_t count, std::string_view* names);

/// Values of an enum, converted from its underlying type. One that is no enumerator has no name.
struct Enumerators {
  MemberNames names{};
  const unsigned long long* values = nullptr;
  bool is_signed = false;

  /// @throws Error if the value has no name.
  [[nodiscard]] std::string_view name_of(unsigned long long value) const;
};

using ViewOf = ValueView (*)(const void* member);

/// The members of one object. Each array has an element for each name.
struct StructMembers {
  MemberNames names{};
  const ViewOf* views = nullptr;
  const void* const* addresses = nullptr;
};

/// Omits the members that are absent, unless they have an initial value. Those are null.
/// @param is_set_initially says for an index whether the member has a value in a new object
void emit_struct(ValueSink& sink, const StructMembers& members,
                 bool (*is_set_initially)(std::size_t));

/// Returns whether two members of one type have the same value.
bool have_same_value(ViewOf view, const void* a, const void* b);

/// What decides whether a member may be left out.
struct MemberDefault {
  /// Returns whether the member equals a value-initialized object of its type.
  bool (*is_blank)(const void* member) = nullptr;
  /// Returns whether the member is null, or a string, container or struct without content.
  bool (*is_empty)(const void* member) = nullptr;
  bool is_std_optional = false;
  /// Whether `optional_members` names it, or `required_members` does not.
  bool is_listed = false;
  /// Whether `required_members` names it.
  bool is_required = false;
  /// The result of `has_default` before any member was read.
  bool has_initial_value = false;
};

/// The members of a new object, which have their initial values.
struct InitialMembers : StructMembers {
  MemberDefault* defaults = nullptr;

  /// Notes an entry of `optional_members`. Throws `Error` if it names no member.
  void list_as_optional(std::string_view name) const;
  /// Likewise for `required_members`.
  void list_as_required(std::string_view name) const;
  /// C++ cannot tell `int n = 0;` from `int n;`, so a blank value counts only if it is listed.
  /// Constant evaluation could tell, but not next to a `std::map`, nor, with clang, next to a
  /// `std::string`.
  [[nodiscard]] bool has_default(std::size_t index) const;
};

using TypeTextOf = std::string (*)();

std::string object_type_text(const InitialMembers& members, const TypeTextOf* types);
std::vector<Variable> variables_for(const InitialMembers& members, const TypeTextOf* types,
                                    const std::source_location& where);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/data/tables.ipp>
#endif
