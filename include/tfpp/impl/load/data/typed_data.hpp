// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/language/grammar/type_kind.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/tape/yaml_doubts.hpp>
#include <tfpp/impl/language/syntax/type_default.hpp>
#include <tfpp/impl/load/data/data_scalars.hpp>
#include <tfpp/impl/load/node_encoder.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <string_view>

/// Gives the scalars of YAML files and tables the types of Terraform's variables.
namespace tfpp::detail {

/// Returns whether a settings file or a struct has left a note on `value` or on one of its parts.
inline bool has_data_notes(ValueRef value) noexcept {
  for (const ValueRef part : value.parts())
    if (has_data_notes(part)) return true;
  return value.data_note() != DataNote::none;
}

/// Reads a YAML word such as `1_000` as a number. Returns nothing if it stays a string.
inline std::optional<Value> number_in_word(std::string_view word, bool is_declared) {
  try {
    return OpenScalar(word, DataFormat::yaml).as(ScalarKind::number);
  } catch (const Error&) {
    // A declared type converts the string or rejects it. Without one, `0755` would silently stay.
    if (!is_declared && word.find_first_not_of("0123456789,") == std::string_view::npos) throw;
    return std::nullopt;
  }
}

/// Returns what a string or number of a file means as a `wanted`, or nothing if it stays as it is.
inline std::optional<Value> reread_as(ValueRef scalar, grammar::TypeKind wanted, bool is_declared) {
  using enum grammar::TypeKind;
  const DataNote note = scalar.data_note();
  if (note == DataNote::cell || note == DataNote::semicolon_cell) {
    const OpenScalar cell(scalar.text(),
                          note == DataNote::cell ? DataFormat::table : DataFormat::semicolon_table);
    if (wanted == boolean) return cell.as(ScalarKind::boolean);
    if (wanted == number) return cell.as(ScalarKind::number);
    if (wanted == string) cell.check_as(ScalarKind::string);
  } else if (wanted == number && note == DataNote::may_be_number) {
    return number_in_word(scalar.text(), is_declared);
  } else if (wanted == boolean &&
             (note == DataNote::may_be_true || note == DataNote::may_be_false)) {
    return Value(note == DataNote::may_be_true);
  } else if (wanted == boolean && note == DataNote::may_be_string &&
             (scalar.text() == "0" || scalar.text() == "1")) {
    return Value(scalar.text() == "1");
  }
  return std::nullopt;
}

/// Appends `scalar` as a `wanted`, if its file has left the type open. Otherwise it appends a copy,
/// and returns false.
/// @param is_declared false if only a default suggests the type
/// @throws Error if the scalar is ambiguous, or if a cell does not fit. It quotes no value.
inline bool append_typed_scalar(Tape& out, ValueRef scalar, grammar::TypeKind wanted,
                                bool is_declared) {
  if (wanted == grammar::TypeKind::string && scalar.data_note() == DataNote::may_be_string) {
    // Terraform's conversion would turn the version `1.30` into `"1.3"`.
    TapeBuilder(out).text(scalar.text());
  } else if (wanted == grammar::TypeKind::number && !scalar.yaml_place().empty()) {
    NodeEncoder(out).yaml_number(scalar.text());
  } else if (const std::optional<Value> other = reread_as(scalar, wanted, is_declared)) {
    out.append(node_of(*other));
  } else {
    out.append(scalar);
    return false;
  }
  return true;
}

/// Copies the default of a `Variable`, with the scalars that its type constraint asks for.
class TypedDefault {
 public:
  explicit TypedDefault(Tape& out) noexcept : out_(out) {}

  /// Returns whether the copy differs.
  bool append(ValueRef value, const SyntaxNode& type) {
    const grammar::TypeKind kind = grammar::type_kind(type.text());
    if (!value.is_compound()) return append_typed_scalar(out_, value, kind, /*is_declared=*/true);
    if (type.kind() != SyntaxKind::call || type.empty() ||
        value.is_list() != grammar::is_sequence(kind))
      return copy(value);
    const SyntaxNode inner = *type.begin();
    const std::size_t at = TapeBuilder(out_).open_like(value);
    bool differs = false;
    SyntaxNode::Iterator next = inner.begin();
    for (const ValueRef element : value.elements()) {
      if (kind != grammar::TypeKind::tuple) {
        differs |= append(element, inner);
      } else if (next == inner.end()) {
        copy(element);
      } else {
        differs |= append(element, *next);
        ++next;
      }
    }
    for (const MemberRef member : value.members()) {
      if (kind == grammar::TypeKind::object) {
        differs |= append_attribute(member, inner);
      } else {
        out_.append(member.key);
        differs |= append(member.value, inner);
      }
    }
    TapeBuilder(out_).close_value(at);
    return differs;
  }

 private:
  using Attributes = std::map<std::string_view, SyntaxNode>;

  bool copy(ValueRef value) {
    out_.append(value);
    return false;
  }

  const Attributes& attributes_of(const SyntaxNode& object) {
    const auto [known, is_new] = attributes_.try_emplace(object.index());
    if (!is_new || object.kind() != SyntaxKind::object) return known->second;
    for (SyntaxNode::Iterator item = object.begin(); item != object.end(); ++item) {
      const std::string_view name = (*item).text();
      known->second.emplace(name, *++item);
    }
    return known->second;
  }

  bool append_attribute(MemberRef member, const SyntaxNode& object) {
    const Attributes& attributes = attributes_of(object);
    const auto found = attributes.find(member.key.text());
    out_.append(member.key);
    if (found == attributes.end()) return copy(member.value);
    const SyntaxNode& type = found->second;
    if (!is_optional_call(type) || type.empty()) return append(member.value, type);
    SyntaxNode::Iterator fallback = type.begin();
    if (++fallback != type.end() && (*fallback).kind() != SyntaxKind::null) {
      if (member.value.data_note() == DataNote::emptied) fail_emptied(member.key.text());
      const SyntaxNode other = *fallback;
      const bool is_empty = other.kind() == SyntaxKind::text
                                ? other.text().empty()
                                : other.empty() && (other.kind() == SyntaxKind::tuple ||
                                                    other.kind() == SyntaxKind::object);
      if (is_blank_key(member.value) && !is_empty)
        fail({member.key.text(), ": ", problem_of_blank(BlankEffect::takes_default)});
    }
    return append(member.value, *type.begin());
  }

  Tape& out_;
  /// By the index of the object in the type.
  std::map<SyntaxIndex, Attributes> attributes_{};
};

/// Appends the default `value` as the constraint `type` reads it, and returns true, if that changes
/// it.
/// @throws Error if a cell does not fit, or if Terraform would replace a null that must stay.
inline bool append_typed_default(Tape& out, ValueRef value, std::string_view type) {
  if (!has_data_notes(value)) return false;
  const ParsedSyntax parsed = parse_expression(type);
  return parsed.ok() && TypedDefault(out).append(value, parsed.tree().root());
}

/// Call this before a value with a `DataNote` can reach a variable.
inline void enable_typed_defaults() noexcept {
  if (TFPP_ATOMIC_LOAD(default_typer) == nullptr)
    TFPP_ATOMIC_STORE(default_typer, &append_typed_default);
}

}  // namespace tfpp::detail
