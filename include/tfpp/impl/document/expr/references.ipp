// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/replaced_spans.hpp>
#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>
#include <tfpp/impl/language/syntax/native_text.hpp>

#include <utility>

namespace tfpp {
namespace detail {

TFPP_INLINE Reference read_address(const SyntaxNode& node) {
  const ReferenceSteps steps(node);
  const ObjectSteps object = ObjectSteps::read(steps);
  Reference out;
  out.address = object.is_complete
                    ? Address{object.kind, std::string(object.type), std::string(object.name)}
                    : Address{AddressKind::unknown, "", std::string(steps[0])};
  out.begin = node.begin_offset();
  out.end = steps.end(object.is_complete ? object.end - 1 : 0);
  return out;
}

TFPP_INLINE std::vector<Reference> references_of(const SyntaxTree& tree,
                                                 std::span<const std::string_view> local_names) {
  std::vector<Reference> out;
  for_each_reference(tree, local_names,
                     [&](const SyntaxNode& node, const std::vector<std::string_view>& variables) {
                       Reference reference = read_address(node);
                       reference.variables.assign(variables.begin(), variables.end());
                       out.push_back(std::move(reference));
                     });
  return out;
}

TFPP_INLINE Expr replace_references(const Expr& e,
                                    FunctionRef<const std::string*(const Reference&)> replacement) {
  const ExprView view = e.view();
  detail::text::ReplacedSpans edits(view.text);
  for (const Reference& reference : references(e))
    if (const std::string* text = replacement(reference))
      edits.replace(reference.begin, reference.end, *text);
  const std::optional<std::string> out = std::move(edits).result();
  if (!out) return e;
  const Expr parsed = view.is_template ? template_expr(*out) : expr(*out);
  ExprView result = parsed.view();
  result.suspects = view.suspects;
  // Only the precedence shows that a splat is closed.
  if (!view.is_template && view.precedence < result.precedence)
    result = {result.text, view.precedence, false, view.suspects};
  return Expr(result);
}

}  // namespace detail

TFPP_INLINE std::vector<Reference> references(const Expr& e,
                                              std::span<const std::string_view> local_names) {
  const SyntaxTree tree = syntax(e);
  return detail::references_of(tree, local_names);
}

TFPP_INLINE Expr rename(const Expr& e, const Address& from, const Address& to) {
  const std::string text = to.text();
  return detail::replace_references(
      e, [&](const Reference& reference) { return reference.address == from ? &text : nullptr; });
}

TFPP_INLINE Expr substitute(const Expr& e, const Address& from, const Expr& value) {
  const SyntaxTree tree = syntax(value);
  // The steps after a reference apply to its whole value, so they must not continue a splat.
  const Precedence precedence = tree.root().kind() == SyntaxKind::number
                                    ? Precedence::unary
                                    : detail::operand_precedence(tree.root(), detail::closed_splat);
  std::string text;
  detail::append_native(text, value.view().text, precedence, value.view().is_template,
                        Precedence::primary);
  std::vector<std::string> roots;
  for (const Reference& used : references(value)) {
    const std::string_view name = value.view().text.substr(used.begin);
    roots.emplace_back(name.substr(0, detail::text::identifier_length(name)));
  }
  return detail::replace_references(e, [&](const Reference& reference) -> const std::string* {
    if (reference.address != from) return nullptr;
    for (const std::string& variable : reference.variables) {
      for (const std::string& root : roots) {
        if (root != variable) continue;
        detail::fail({"cannot substitute `", to_native(value), "` for ", from.text(),
                      ": the `for` variable ", variable, " would capture a name in it"});
      }
    }
    return &text;
  });
}

}  // namespace tfpp
