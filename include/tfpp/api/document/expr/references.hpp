// SPDX-License-Identifier: BSL-1.0
#pragma once

// Finds and replaces the references in an expression.
// See https://developer.hashicorp.com/terraform/language/expressions/references

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/api/language/syntax/address.hpp>
#include <tfpp/impl/base/function_ref.hpp>

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {

/// One occurrence of a reference in an expression.
struct Reference {
  Address address{};
  /// The byte range of the address in the expression's text. It excludes any traversal steps that
  /// follow the address.
  std::size_t begin = 0;
  std::size_t end = 0;
  /// The `for` variables and local names that are in scope at the reference.
  std::vector<std::string> variables{};
};

namespace detail {

/// Returns the address at the start of a reference node, with its byte range.
Reference read_address(const SyntaxNode& node);

std::vector<Reference> references_of(const SyntaxTree& tree,
                                     std::span<const std::string_view> local_names);

/// Replaces the references for which `replacement(reference)` is not null.
Expr replace_references(const Expr& e,
                        FunctionRef<const std::string*(const Reference&)> replacement);

}  // namespace detail

/// Returns every reference in `e`, in source order. Skips `for` variables and `local_names`, which
/// typically lists the iterators of the enclosing `dynamic` blocks.
///
///     const auto found = references(expr("[for s in aws_subnet.a : s.id + var.x]"));
///     found[0].address.text()   // aws_subnet.a
///     found[1].address.text()   // var.x
///
/// Takes time proportional to the length of `e` times the nesting depth of its loops.
/// @throws Error if the expression cannot be parsed; see `syntax`.
[[nodiscard]] std::vector<Reference> references(const Expr& e,
                                                std::span<const std::string_view> local_names = {});

/// Returns a copy of `e` in which every reference to `from` refers to `to` instead. Indexes and
/// attributes after the address are preserved.
///
///     rename(expr("aws_vpc.a.id"), {AddressKind::resource, "aws_vpc", "a"},
///            {AddressKind::resource, "aws_vpc", "b"})
///     // aws_vpc.b.id
///
/// @throws Error if inserting `to` produces invalid syntax.
[[nodiscard]] Expr rename(const Expr& e, const Address& from, const Address& to);

/// Returns a copy of `e` in which every reference to `from` is replaced by `value`, parenthesized
/// where precedence requires it.
///
///     substitute(expr("var.a * 2"), {AddressKind::variable, "", "a"}, expr("1 + 2"))
///     // (1 + 2) * 2
///
/// @throws Error if a `for` variable in `e` would capture a name in `value`.
[[nodiscard]] Expr substitute(const Expr& e, const Address& from, const Expr& value);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/references.ipp>
#endif
