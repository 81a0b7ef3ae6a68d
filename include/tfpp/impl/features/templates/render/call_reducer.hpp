// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/removed_types.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Removes the arguments of a call that no longer matter, and inlines the functions that only
/// choose or join parts. Unlike the evaluator, it keeps unknown parts, their order and comments.
class CallReducer {
 public:
  /// @param call has its value
  explicit CallReducer(const Term& call)
      : call_(call), name_(call.content->function), arguments_(call.parts()) {}

  Term reduce() {
    if (call_.failure || !expand_last_argument() || arguments_.empty())
      return constant_folded(call_);
    if (name_ == "try") return reduced_try();
    const std::optional<Term> result = with_type_of_call(inlined_call());
    if (result && call_.depends_on_values && (result->has_constant_value() || !inlines_local_))
      return with_marks(mark_dependent_and_fold(*result), marks_of(call_.value));
    Term out = call_;
    if (call_.depends_on_values && !call_.has_constant_value()) out = without_ignored_arguments();
    if (result && marks_of(call_.value) == EvaluatedMarks::none) {
      out.value = result->value;
      set_equivalent(out, *result);
    }
    return constant_folded(std::move(out));
  }

 private:
  [[nodiscard]] const Term& argument(std::size_t i) const { return arguments_[i].term; }

  std::optional<Term> expand(const Term& term) {
    // A local value with unknown parts stays, so those parts need no copy.
    if (term.equivalent && !term.has_constant_value()) inlines_local_ = true;
    return as_list_or_object(term);
  }

  bool expand_last_argument() {
    if (!call_.node().expands()) return true;
    const std::optional<Term> last = expand(arguments_.back().term);
    if (!last || (name_ != "merge" && name_ != "concat")) return false;
    arguments_.pop_back();
    for (const TermPart& part : last->parts()) arguments_.push_back(part);
    return true;
  }

  [[nodiscard]] bool converts_arguments() const {
    std::vector<EvaluatedType> types;
    for (const TermPart& part : arguments_) {
      if (name_ == "concat" && part.term.value.kind() == EvaluatedKind::tuple) return false;
      types.push_back(part.term.value.type());
    }
    return (name_ == "concat" || name_ == "coalesce") && unifying_changes_values(types);
  }

  /// The evaluator has the last word on types, and on a wholly known value.
  [[nodiscard]] std::optional<Term> with_type_of_call(std::optional<Term> result) const {
    if (!result) return result;
    if (call_.value.has_known_type() && result->value.has_known_type()) {
      result = converted_term(*result, call_.value.type());
    } else if (converts_arguments()) {
      return std::nullopt;
    }
    if (call_.has_constant_value() && equal(call_.value, result->value) != true)
      return std::nullopt;
    return result;
  }

  // ---- Functions that are inlined

  std::optional<Term> inlined_call() {
    if (name_ == "merge" || name_ == "concat") return joined_arguments(0, arguments_.size());
    if (name_ == "coalesce" || name_ == "coalescelist") return first_present();
    if (name_ == "lookup") return looked_up();
    if (name_ == "can" && argument(0).cannot_fail)
      return constant_term(EvaluatedValue::boolean(true));
    if (!grammar::has_word("element flatten one tolist tomap toset values", name_))
      return std::nullopt;
    const std::optional<Term> first = expand(argument(0));
    if (!first) return std::nullopt;
    if (name_ == "element") return part_at(*first, argument(1));
    if (name_ == "one") return part_at(*first, constant_term(EvaluatedValue::count(0)));
    if (name_ == "tolist") return converted_term(*first, EvaluatedType::list({}));
    if (name_ == "tomap") return converted_term(*first, EvaluatedType::map({}));
    if (name_ == "toset") return converted_term(*first, EvaluatedType::set({}));
    TermContent content;
    if (name_ == "values") {
      for (std::size_t i = 0; i < first->value.size(); ++i)
        content.parts.push_back({element_of(*first, i).term});
    } else if (!flatten_into(content, *first)) {
      return std::nullopt;
    }
    return list_term(std::move(content));
  }

  /// Joins the arguments [first, end) of `merge` or `concat`.
  std::optional<Term> joined_arguments(std::size_t first, std::size_t end) {
    const TermForm form = name_ == "merge" ? TermForm::object : TermForm::list;
    TermContent content;
    for (std::size_t i = first; i < end; ++i) {
      if (is_ignored(argument(i))) continue;
      const std::optional<Term> compound = expand(argument(i));
      if (!compound || compound->form != form) return std::nullopt;
      const std::size_t start = content.parts.size();
      for (const TermPart& part : compound->parts()) content.parts.push_back(part);
      if (start == content.parts.size()) continue;
      content.was_on_lines |= is_on_lines(*compound);
      move_comments(compound->content->comments, content.parts[start], content.parts.back());
      move_comments(arguments_[i].comments, content.parts[start], content.parts.back());
    }
    if (form == TermForm::object) return object_term(std::move(content));
    return list_term(std::move(content));
  }

  static bool is_on_lines(const Term& compound) {
    if (!compound.source) return compound.content->was_on_lines;
    return has_line_break(compound.source->inner(compound.node()).in(compound.source->text()));
  }

  /// Gives the comments of an argument to its parts. Those on several parts stand above the first.
  static void move_comments(std::vector<TermComment> comments, TermPart& first,
                            const TermPart& last) {
    const bool has_room_after = &first == &last && first.comments.empty();
    for (TermComment& comment : comments)
      if (comment.place != CommentPlace::after || !has_room_after)
        comment.place = CommentPlace::above;
    for (const TermComment& own : first.comments) comments.push_back(own);
    first.comments = std::move(comments);
  }

  [[nodiscard]] std::optional<Term> first_present() const {
    for (const TermPart& part : arguments_) {
      if (is_present(part.term)) return with_types_of_removed(part.term, {});
      if (!is_ignored(part.term)) break;
    }
    return std::nullopt;
  }

  /// Lets the arguments of `coalesce` convert `term`, unless one of `kept` has their type.
  [[nodiscard]] Term with_types_of_removed(Term term, const std::vector<TermPart>& kept) const {
    if (name_ != "coalesce") return term;
    std::vector<EvaluatedType> seen{term.value.type()};
    for (const TermPart& part : kept) seen.push_back(part.term.value.type());
    for (const TermPart& part : arguments_) {
      const EvaluatedType& type = part.term.value.type();
      if (std::ranges::find(seen, type) != seen.end()) continue;
      seen.push_back(type);
      term = unified_with(term, type);
    }
    return term;
  }

  std::optional<Term> looked_up() {
    const EvaluatedValue& map = argument(0).value;
    if (std::optional<Term> member = part_at(argument(0), argument(1))) {
      inlines_local_ = argument(0).equivalent != nullptr;
      return member;
    }
    if (arguments_.size() != 3 || !map.has_content() || map.type().is_sequence())
      return std::nullopt;
    const std::optional<std::string> key = string_of(argument(1));
    const bool is_missing = map.size() == 0 || (key && map.find(*key) == map.size());
    if (!is_missing) return std::nullopt;
    if (map.kind() == EvaluatedKind::map) return converted_term(argument(2), map.type().element());
    return argument(2);
  }

  bool flatten_into(TermContent& out, const Term& list) {
    for (const TermPart& part : list.parts()) {
      const EvaluatedValue& value = part.term.value;
      if (value.type().is_sequence()) {
        const std::optional<Term> inner = expand(part.term);
        if (!inner || !flatten_into(out, *inner)) return false;
        continue;
      }
      if (value.type().is_dynamic() && !value.is_known()) return false;
      out.parts.push_back(part);
    }
    return true;
  }

  // ---- Calls that are kept

  /// Returns whether the function ignores an argument, as `merge` ignores `{}`.
  [[nodiscard]] bool is_ignored(const Term& term) const {
    if (marks_of(term.value) != EvaluatedMarks::none) return false;
    if (name_ == "coalesce" || name_ == "compact")
      return term.value.is_null() || string_of(term) == "";
    if (term.value.is_null()) return name_ == "merge" || name_ == "coalescelist";
    return is_empty_collection(term.value);
  }

  /// Returns whether `coalesce` or `coalescelist` stops at an argument.
  [[nodiscard]] bool is_present(const Term& term) const {
    if (!name_.starts_with("coalesce") || marks_of(term.value) != EvaluatedMarks::none)
      return false;
    return (term.value.has_content() && !is_ignored(term)) || !term.value.known_prefix().empty();
  }

  /// Returns the end of the written lists or objects that follow each other from argument `i` on.
  [[nodiscard]] std::size_t end_of_joinable(std::size_t i) const {
    if (name_ != "merge" && name_ != "concat") return i;
    for (; i < arguments_.size(); ++i) {
      const bool is_written = argument(i).is_compound() || argument(i).form == TermForm::constant;
      if (!is_ignored(argument(i)) && (!is_written || known_collection_of(argument(i)) == nullptr))
        break;
    }
    return i;
  }

  /// Terraform's `merge` crashes if all its arguments are null objects of one type.
  static bool may_all_be_null_objects(const std::vector<TermPart>& arguments) {
    return !arguments.empty() &&
           std::ranges::all_of(arguments, may_be_null_object, &TermPart::term);
  }

  static bool may_be_null_object(const Term& term) {
    if (is_never_null(term)) return false;
    if (term.value.kind() == EvaluatedKind::object) return true;
    if (term.form == TermForm::unification) return may_be_null_object(term.part(0));
    if (term.equivalent) return may_be_null_object(*term.equivalent);
    if (term.form != TermForm::operation && term.form != TermForm::call) return false;
    // A null branch takes the type of the other, which may be written as an object.
    for (const TermPart& part : term.parts()) {
      if (term.form == TermForm::operation && part.term.value.is_null()) return true;
      if (may_be_null_object(part.term)) return true;
    }
    return false;
  }

  Term without_ignored_arguments() {
    if (name_ == "compact") return without_ignored_elements();
    if (!grammar::has_word("coalesce coalescelist concat merge", name_) || converts_arguments())
      return call_;
    std::vector<TermPart> kept;
    for (std::size_t i = 0; i < arguments_.size(); ++i) {
      if (is_ignored(argument(i))) continue;
      kept.push_back(arguments_[i]);
      if (is_present(argument(i))) break;
      const std::size_t end = end_of_joinable(i);
      if (end <= i + 1) continue;
      if (const std::optional<Term> all = joined_arguments(i, end)) {
        kept.back() = {mark_dependent_and_fold(*all)};
        i = end - 1;
      }
    }
    if (name_ == "merge" && may_all_be_null_objects(kept)) {
      kept.insert(kept.begin(), {mark_dependent_and_fold(object_term({}))});
      return with_arguments(std::move(kept));
    }
    if (kept.empty() || (kept.size() == arguments_.size() && !call_.node().expands())) return call_;
    // The call passes the type of one argument on to the others.
    const auto unknown = std::ranges::find_if(kept, [](const TermPart& part) {
      return !part.term.value.has_known_type() && !has_only_strings(part.term);
    });
    Term& converted = unknown == kept.end() ? kept.front().term : unknown->term;
    converted = with_types_of_removed(converted, kept);
    return with_arguments(std::move(kept));
  }

  [[nodiscard]] Term without_ignored_elements() const {
    if (argument(0).form != TermForm::list || argument(0).value.kind() == EvaluatedKind::set)
      return call_;
    TermContent kept;
    for (const TermPart& element : argument(0).parts())
      if (!is_ignored(element.term)) kept.parts.push_back(element);
    if (kept.parts.size() == argument(0).parts().size()) return call_;
    return with_arguments({{list_term(std::move(kept))}});
  }

  [[nodiscard]] Term reduced_try() const {
    std::vector<TermPart> kept;
    bool depends_on_values = call_.depends_on_values;
    for (const TermPart& part : arguments_) {
      if (part.term.failure) {
        depends_on_values = true;
        continue;
      }
      kept.push_back(part);
      if (part.term.cannot_fail) break;
    }
    if (!depends_on_values || kept.empty()) return constant_folded(call_);
    if (kept.size() == 1) return mark_dependent_and_fold(kept.front().term);
    if (kept.size() == arguments_.size()) return call_;
    return with_arguments(std::move(kept));
  }

  [[nodiscard]] Term with_arguments(std::vector<TermPart> arguments) const {
    TermContent content{std::move(arguments), call_.content->comments};
    content.function = name_;
    content.original_call = shared(call_);
    Term out = term_of(TermForm::call, std::move(content));
    out.value = call_.value;
    out.depth = call_.depth + 1;
    out.depends_on_values = true;
    return out;
  }

  const Term& call_;
  std::string_view name_;
  std::vector<TermPart> arguments_;
  bool inlines_local_ = false;
};

}  // namespace tfpp::detail
