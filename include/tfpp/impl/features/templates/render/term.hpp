// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/expression_source.hpp>
#include <tfpp/impl/features/templates/typed_spelling.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

/// A term is what remains of an expression once the values are known, together with what is known
/// of its value. With `fifo = true` and `name = "jobs"`,
///
///     var.fifo ? [upper(var.name), aws_sqs_queue.a.id] : []
///
/// is a `list` of the `constant` "JOBS" and a `reference`. Rendering first reduces an expression to
/// a term, from the inside out. It then prints the term from the outside in, because the
/// surrounding expression determines which type conversions are needed.
namespace tfpp::detail {

enum class TermForm : std::uint8_t {
  constant,
  /// A reference that is kept in the output. Its parts are the keys of its `[key]` steps.
  reference,
  /// Attribute, index or splat steps applied to the first part. The other parts are the index keys.
  traversal,
  /// An operator, `? :` or `%{ if }`.
  operation,
  loop,
  call,
  list,
  object,
  /// A string template. Its parts are literals, interpolations and directives.
  string_template,
  /// One part, which Terraform must convert to another type.
  conversion,
  /// One part of unknown type, which Terraform must give the type that it has in common with a
  /// removed operand.
  unification,
};

struct TermComment {
  CommentPlace place;
  std::string text;
  CommentOrigin origin{CommentOrigin::native};
};

struct TermFailure {
  EvaluationProblem problem;
  /// The expression that has the problem, if it is known, and its innermost part that fails.
  std::shared_ptr<const ExpressionSource> source{};
  SyntaxIndex node = no_node;
};

struct TermContent;
struct TermPart;

/// Copies are cheap, because they share their parts.
struct Term {
  TermForm form = TermForm::constant;
  EvaluatedValue value{};
  /// Is set if evaluating the term certainly fails.
  std::shared_ptr<const TermFailure> failure{};
  std::shared_ptr<const TermContent> content{};
  /// An equivalent term whose parts can be inspected, such as the definition of a local value.
  std::shared_ptr<const Term> equivalent{};

  /// The node whose text the term keeps, if it has one.
  std::shared_ptr<const ExpressionSource> source{};
  SyntaxIndex index = no_node;
  /// The stored value that the term was read from, if it was.
  ValueRef stored{};
  /// Identifies the loop or the block that declares the name of a `reference`.
  const void* iterator_owner = nullptr;
  /// The name of the variable whose value the term is, or is a part of.
  std::string_view variable{};
  /// For a `traversal`, the source offset of the first remaining step.
  std::size_t steps_begin = 0;

  std::size_t depth = 1;
  /// The number of terms in this one, up to `largest`.
  std::size_t size = 1;
  /// Whether the term depends on the template's values. If not, its source text is kept.
  bool depends_on_values = false;
  /// Whether evaluating the term certainly succeeds.
  bool cannot_fail = false;
  /// Whether the term reads better than its value, as a call of `jsonencode` does.
  bool prefers_expression = false;
  /// Whether a copy would have another value, as one of `uuid()` has.
  bool is_impure = false;
  /// Whether the source of a string has its quotes, unlike a bare key or a piece of a template.
  bool is_quoted = false;
  bool is_heredoc = false;
  /// The indentation of a heredoc's last line.
  std::size_t heredoc_margin = 2;

  static constexpr std::size_t largest = std::size_t{1} << 22U;

  [[nodiscard]] SyntaxNode node() const { return {source->parsed().tree(), index}; }
  [[nodiscard]] const std::vector<TermPart>& parts() const;
  [[nodiscard]] const Term& part(std::size_t i) const;
  [[nodiscard]] bool is_compound() const {
    return form == TermForm::list || form == TermForm::object;
  }
  [[nodiscard]] bool has_constant_value() const {
    return !failure && value.is_wholly_known() && value.has_known_type();
  }
  /// Returns whether the term's parts may be copied to other places.
  [[nodiscard]] bool can_be_inlined() const { return !is_impure && depth <= 64 && size < largest; }
};

struct TermPart {
  Term term;
  /// Is set for the member of an object.
  std::shared_ptr<const Term> key{};
  std::vector<TermComment> comments{};
  /// Whether the part is an optional attribute that the value did not have.
  bool is_default = false;
  /// Whether its whole type matters, whatever holds for the other parts.
  bool needs_exact_type = false;
};

struct TermContent {
  std::vector<TermPart> parts{};
  /// The comments next to the brackets.
  std::vector<TermComment> comments{};
  /// For an object with a known value, the part of each element of that value.
  std::vector<std::size_t> part_of_element{};
  bool repeats_key = false;
  /// Whether the parts come from brackets that their author wrote on several lines.
  bool was_on_lines = false;
  std::string function{};
  /// For a call that had arguments removed, the call with all of them.
  std::shared_ptr<const Term> original_call{};
  /// The wanted type of a `conversion`, or the removed type of a `unification`.
  std::optional<TypedSpelling> conversion{};
};

inline const std::vector<TermPart>& Term::parts() const { return content->parts; }
inline const Term& Term::part(std::size_t i) const { return content->parts[i].term; }

inline std::shared_ptr<const Term> shared(Term term) {
  return std::make_shared<const Term>(std::move(term));
}

/// Returns a term with these parts, and with an unknown value.
inline Term term_of(TermForm form, TermContent content) {
  Term out{form};
  out.cannot_fail = out.is_compound();
  const auto add = [&out](const Term& part) {
    out.depth = (std::max)(out.depth, part.depth + 1);
    out.size = (std::min)(out.size + part.size, Term::largest);
    out.depends_on_values |= part.depends_on_values;
    out.cannot_fail &= part.cannot_fail;
    out.prefers_expression |= part.prefers_expression;
    out.is_impure |= part.is_impure;
    if (out.is_compound() && !out.failure) out.failure = part.failure;
  };
  for (const TermPart& part : content.parts) {
    if (part.key) add(*part.key);
    add(part.term);
  }
  out.content = std::make_shared<const TermContent>(std::move(content));
  return out;
}

inline void set_failure(Term& term, TermFailure failure) {
  term.failure = std::make_shared<const TermFailure>(std::move(failure));
  term.cannot_fail = false;
}
inline void set_failure(Term& term, const Finding& finding) {
  set_failure(term, TermFailure{{finding}});
}

inline void set_equivalent(Term& term, const Term& target) {
  term.prefers_expression = target.prefers_expression;
  if (!target.can_be_inlined()) return;
  term.equivalent = target.equivalent ? target.equivalent : shared(target);
  term.depth = (std::max)(term.depth, term.equivalent->depth + 1);
}

/// Keeps a term sensitive although the secret that made it so has been dropped.
inline Term with_marks(const Term& term, EvaluatedMarks marks) {
  constexpr EvaluatedMarks sensitive = EvaluatedMarks::sensitive;
  if (!has_mark(marks, sensitive) || has_mark(marks_of(term.value), sensitive)) return term;
  Term out = term_of(TermForm::call, {.parts = {{term}}, .function = "sensitive"});
  out.value = with_marks(term.value, sensitive);
  out.failure = term.failure;
  out.cannot_fail = term.cannot_fail;
  return out;
}

/// Secrets are always unknown while rendering, so a known value reveals none, even if it is marked.
inline Term constant_term(const EvaluatedValue& value) {
  return with_marks({.value = unmarked(value), .cannot_fail = true}, marks_of(value));
}

/// Replaces a term by a constant if it depends on the template's values and its value is known.
inline Term constant_folded(Term term) {
  if (!term.has_constant_value()) return term;
  term.cannot_fail = true;
  const bool has_text = term.value.kind() == EvaluatedKind::string && !term.value.is_null();
  if (!has_text && term.value.size() == 0) term.prefers_expression = false;
  if (!term.depends_on_values || term.form == TermForm::constant || term.is_compound()) return term;
  if (term.equivalent) {
    Term target = *term.equivalent;
    target.depends_on_values = true;
    return constant_folded(std::move(target));
  }
  const bool is_number = term.value.kind() == EvaluatedKind::number && !term.value.is_null();
  if (term.prefers_expression || (is_number && term.value.as_number().is_infinite())) return term;
  Term out = constant_term(term.value);
  out.depends_on_values = true;
  out.is_heredoc = term.is_heredoc;
  out.heredoc_margin = term.heredoc_margin;
  return out;
}

/// Marks a term as depending on the template's values, then folds it to a constant if possible.
inline Term mark_dependent_and_fold(Term term) {
  term.depends_on_values = true;
  return constant_folded(std::move(term));
}

/// Returns the value of a term as `type`. It has no content unless that is certain.
inline EvaluatedValue value_as(const Term& term, const EvaluatedType& type) {
  if (term.failure) return {};
  if (term.value.type() == type) return term.value;
  return convert(term.value, type).value;
}

inline std::optional<bool> truth_of(const Term& term) {
  const EvaluatedValue truth = value_as(term, EvaluatedType::boolean());
  if (!truth.has_content()) return std::nullopt;
  return truth.as_bool();
}

/// Returns the string that a term stands for in a template or as a key, unless it is marked.
inline std::optional<std::string> string_of(const Term& term) {
  const EvaluatedValue string = value_as(term, EvaluatedType::string());
  if (!string.has_content() || marks_of(string) != EvaluatedMarks::none) return std::nullopt;
  return string.as_string();
}

inline std::vector<EvaluatedType> types_of_parts(const Term& term, std::size_t first = 0) {
  std::vector<EvaluatedType> types;
  for (std::size_t i = first; i < term.parts().size(); ++i)
    types.push_back(term.part(i).value.type());
  return types;
}

inline bool is_empty_collection(const EvaluatedValue& value) {
  return value.has_content() && !value.type().is_primitive() && value.size() == 0;
}

inline bool is_never_null(const Term& term) {
  if (term.value.is_never_null() || term.is_compound() || term.form == TermForm::loop) return true;
  if (term.form == TermForm::unification) return is_never_null(term.part(0));
  if (term.form == TermForm::call)
    return grammar::has_word("coalesce concat flatten merge zipmap", term.content->function);
  if (term.form != TermForm::reference) return false;
  const SyntaxNode node = term.node();
  const bool is_splat = operand_precedence(node, closed_splat) != Precedence::primary;
  return is_splat || (term.equivalent && is_never_null(*term.equivalent));
}

}  // namespace tfpp::detail
