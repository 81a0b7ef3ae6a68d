// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/fill/render/expression_source.hpp>
#include <tfpp/impl/meaning/fill/typed_spelling.hpp>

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
/// a term, from the inside out. It then spells the term from the outside in, because the outside
/// says how much of each type matters.
namespace tfpp {
inline namespace v1 {
namespace detail {

enum class TermForm : std::uint8_t {
  constant,
  /// A name that stays. Its parts are the keys of its steps.
  reference,
  /// Steps after the first part. The other parts are their keys.
  steps,
  /// An operator, `? :` or `%{ if }`.
  operation,
  loop,
  call,
  list,
  object,
  /// A template. Its parts are literals, interpolations and directives.
  text,
  /// One part, which Terraform must convert to another type.
  conversion,
};

struct TermComment {
  CommentPlace place;
  std::string text;
  CommentOrigin origin{CommentOrigin::native};
};

struct TermFailure {
  EvaluationProblem problem;
  /// The stored expression that has the problem.
  ValueRef at{};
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
  /// An equal term whose parts can be seen, such as the definition of a local value.
  std::shared_ptr<const Term> target{};

  /// The node whose text the term keeps, if it has one.
  std::shared_ptr<const ExpressionSource> source{};
  SyntaxIndex index = no_node;
  /// The stored value that the term was read from, if it was.
  ValueRef stored{};
  /// Identifies the loop or the block that declares the name of a `reference`.
  const void* binder = nullptr;
  /// The name of the variable whose value the term is, or is a part of.
  std::string_view variable{};
  /// For `steps`, where the first one that remains is in the source.
  std::size_t steps_begin = 0;

  std::size_t depth = 1;
  /// The number of terms in this one, up to `largest`.
  std::size_t size = 1;
  /// Whether the values have a part in the term. If not, it stays as its author wrote it.
  bool is_affected = false;
  /// Whether evaluating the term certainly succeeds.
  bool is_safe = false;
  /// Whether the term reads better than its value, as a call of `jsonencode` does.
  bool keeps_spelling = false;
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
  [[nodiscard]] bool is_decided() const {
    return !failure && value.is_wholly_known() && value.has_known_type();
  }
  /// Returns whether the term's parts may be copied to other places.
  [[nodiscard]] bool is_movable() const { return !is_impure && depth <= 64 && size < largest; }
};

struct TermPart {
  Term term;
  /// Is set for the member of an object.
  std::shared_ptr<const Term> key{};
  std::vector<TermComment> comments{};
  /// Whether the part is an optional attribute that the value did not have.
  bool is_default = false;
  /// Whether its whole type matters, whatever holds for the other parts.
  bool is_exact = false;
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
  /// For a call that has lost arguments, the call with all of them.
  std::shared_ptr<const Term> whole_call{};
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
  out.is_safe = out.is_compound();
  const auto add = [&out](const Term& part) {
    out.depth = (std::max)(out.depth, part.depth + 1);
    out.size = (std::min)(out.size + part.size, Term::largest);
    out.is_affected |= part.is_affected;
    out.is_safe &= part.is_safe;
    out.keeps_spelling |= part.keeps_spelling;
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

inline void set_failure(Term& term, const Finding& finding, ValueRef at = {}) {
  term.failure = std::make_shared<const TermFailure>(TermFailure{{finding}, at});
  term.is_safe = false;
}

inline void set_target(Term& term, const Term& target) {
  term.keeps_spelling = target.keeps_spelling;
  if (!target.is_movable()) return;
  term.target = target.target ? target.target : shared(target);
  term.depth = (std::max)(term.depth, term.target->depth + 1);
}

/// Keeps a term sensitive although the secret that made it so has been dropped.
inline Term with_marks(const Term& term, EvaluatedMarks marks) {
  constexpr EvaluatedMarks sensitive = EvaluatedMarks::sensitive;
  if (!has_mark(marks, sensitive) || has_mark(term.value.marks(), sensitive)) return term;
  Term out = term_of(TermForm::call, {.parts = {{term}}, .function = "sensitive"});
  out.value = term.value.with_marks(sensitive);
  out.failure = term.failure;
  out.is_safe = term.is_safe;
  return out;
}

/// Secrets are always unknown while rendering, so a known value reveals none, even if it is marked.
inline Term constant_term(const EvaluatedValue& value) {
  return with_marks({.value = value.unmarked(), .is_safe = true}, value.marks());
}

/// Replaces a term by its value, if the template's values decide that.
inline Term settled(Term term) {
  if (!term.is_decided()) return term;
  term.is_safe = true;
  const bool has_text = term.value.kind() == EvaluatedKind::string && !term.value.is_null();
  if (!has_text && term.value.size() == 0) term.keeps_spelling = false;
  if (!term.is_affected || term.form == TermForm::constant || term.is_compound()) return term;
  if (term.target) {
    Term target = *term.target;
    target.is_affected = true;
    return settled(std::move(target));
  }
  const bool is_number = term.value.kind() == EvaluatedKind::number && !term.value.is_null();
  if (term.keeps_spelling || (is_number && term.value.as_number().is_infinite())) return term;
  Term out = constant_term(term.value);
  out.is_affected = true;
  out.is_heredoc = term.is_heredoc;
  out.heredoc_margin = term.heredoc_margin;
  return out;
}

/// Returns a term that the values have chosen or supplied.
inline Term affected(Term term) {
  term.is_affected = true;
  return settled(std::move(term));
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
  if (!string.has_content() || string.marks() != EvaluatedMarks::none) return std::nullopt;
  return string.as_string();
}

inline bool is_empty_collection(const EvaluatedValue& value) {
  return value.has_content() && !value.type().is_primitive() && value.size() == 0;
}

inline bool is_never_null(const Term& term) {
  if (term.value.is_never_null() || term.is_compound() || term.form == TermForm::loop) return true;
  if (term.form == TermForm::call)
    return grammar::has_word("coalesce concat flatten merge zipmap", term.content->function);
  if (term.form != TermForm::reference) return false;
  const SyntaxNode node = term.node();
  const bool is_splat = operand_precedence(node, closed_splat) != Precedence::primary;
  return is_splat || (term.target && is_never_null(*term.target));
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
