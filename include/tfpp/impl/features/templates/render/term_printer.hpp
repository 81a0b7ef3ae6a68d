// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/compound_terms.hpp>
#include <tfpp/impl/features/templates/render/conversion_printer.hpp>
#include <tfpp/impl/features/templates/render/lookup_tables.hpp>
#include <tfpp/impl/features/templates/render/string_template_printer.hpp>
#include <tfpp/impl/features/templates/render/unification_printer.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Prints terms in native syntax. A term that has a source keeps that text around its operands.
class TermPrinter {
 public:
  explicit TermPrinter(AddedLocals& added) : added_(added), tables_(added) {}

  [[nodiscard]] NameUses& uses() noexcept { return uses_; }
  [[nodiscard]] const LookupTables& tables() const noexcept { return tables_; }

  Code print(const Term& term, const TypeRequirements& requirements) {
    // Line breaks make a string hard to read.
    const bool was_in_string = is_in_string_;
    if (term.source && term.source->is_template() && term.form != TermForm::string_template)
      is_in_string_ = true;
    Code code = print_by_form(term, requirements);
    is_in_string_ = was_in_string;
    return code;
  }

  StringTemplatePrinter print_string_template(const Term& term) {
    const bool was_in_string = std::exchange(is_in_string_, true);
    StringTemplatePrinter text(term, uses_,
                               [this](const Term& part, const TypeRequirements& requirements) {
                                 return print(part, requirements);
                               });
    is_in_string_ = was_in_string;
    return text;
  }

  /// Prints `a` if only `"${a}"` remains of `text`, because those quotes would not make it a
  /// string.
  std::optional<Code> lone_expression(const Term& text, const TypeRequirements& requirements) {
    const Term* const lone = StringTemplatePrinter::lone_term(text);
    if (lone == nullptr) return std::nullopt;
    // An element of a `list(string)` variable is a string only if the list is converted.
    const bool is_string = lone->value.kind() == EvaluatedKind::string;
    const bool was_in_string = std::exchange(is_in_string_, true);
    const Code code =
        print(*lone, {.string_conversion = is_string && requirements.string_conversion});
    is_in_string_ = was_in_string;
    if (requirements.string_conversion && !is_string) return call_code("tostring", code);
    return Code{code.text, code.precedence};
  }

 private:
  Code print_by_form(const Term& term, const TypeRequirements& requirements) {
    switch (term.form) {
      case TermForm::constant:
        return constant(term, requirements);
      case TermForm::reference:
        uses_.note(term, requirements);
        return with_keys(term, SourceEdit(term));
      case TermForm::traversal:
        return steps(term,
                     table(term.part(0), requirements.exact_type ? requirements.of_part()
                                                                 : requirements.of_collection()));
      case TermForm::operation:
        return operation(term, requirements);
      case TermForm::loop:
        return loop(term, requirements);
      case TermForm::call:
        return call(term, requirements);
      case TermForm::list:
      case TermForm::object:
        return compound(term, requirements);
      case TermForm::string_template:
        return template_text(term, requirements);
      case TermForm::unification: {
        const UnificationPrinter unification(term, requirements);
        return unification.around(print(term.part(0), unification.inner_requirements()));
      }
      case TermForm::conversion:
        break;
    }
    const ConversionPrinter conversion(term, requirements);
    return conversion.around(print(term.part(0), conversion.inner_requirements()));
  }

  static bool has_native_source(const Term& term) {
    if (!term.source) return false;
    const SyntaxNode node = term.node();
    if (node.kind() != SyntaxKind::text && node.kind() != SyntaxKind::template_text) return true;
    return term.is_quoted;
  }

  Code constant(const Term& term, const TypeRequirements& requirements) {
    const EvaluatedValue& value = term.value;
    if (has_native_source(term)) return SourceEdit(term).finish();
    if (value.is_null())
      return code_of(TypedSpelling(value.type()).of(value, requirements.exact_type));
    if (value.kind() == EvaluatedKind::string) return template_text(term, requirements);
    if (term.stored) return code_of(Value(Stored{term.stored}));
    if (value.type().is_primitive()) return code_of(TypedSpelling::untyped(value));
    return compound(compound_of(value), requirements);
  }

  Code template_text(const Term& term, const TypeRequirements& requirements) {
    const bool is_unchanged = !term.depends_on_values && has_native_source(term);
    if (!is_unchanged)
      if (std::optional<Code> lone = lone_expression(term, requirements)) return *lone;
    const StringTemplatePrinter text = print_string_template(term);
    if (is_unchanged) return SourceEdit(term).finish();
    if (term.is_heredoc && !is_in_string_) return text.heredoc();
    return text.quoted();
  }

  /// Replaces the keys of the steps, which are the last parts of the term.
  Code with_keys(const Term& term, SourceEdit edit, std::size_t first = 0) {
    const std::vector<SyntaxNode> operands = operands_of(term.node());
    for (std::size_t i = first; i < term.parts().size(); ++i)
      edit.replace(operands[operands.size() + i - term.parts().size()], print(term.part(i), {}));
    return edit.finish();
  }

  /// Prints a collection from which Terraform selects.
  Code table(const Term& term, const TypeRequirements& requirements) {
    if (LookupTables::is_table(term)) return {tables_.reference_to(term, requirements)};
    return print(term, requirements);
  }

  Code steps(const Term& term, const Code& base) {
    SourceEdit edit(term);
    const SyntaxNode first = *term.node().begin();
    if (base.is_of(term, first)) {
      edit.replace(first, base);
    } else {
      edit.replace_start(term.steps_begin, base.as_operand(Precedence::primary));
    }
    return with_keys(term, edit, 1);
  }

  static Precedence minimum_for(const SyntaxNode& operation, std::size_t operand) {
    if (operation.kind() == SyntaxKind::conditional)
      return operand == 2 ? Precedence::conditional : Precedence::logical_or;
    // Operators associate to the left.
    return static_cast<Precedence>(static_cast<std::size_t>(precedence(operation.op())) + operand);
  }

  Code operation(const Term& term, const TypeRequirements& requirements) {
    SourceEdit edit(term);
    std::size_t i = 0;
    for (const SyntaxNode operand : term.node()) {
      edit.replace(operand, print(term.part(i), operand_requirements(term, i, requirements)),
                   minimum_for(term.node(), i));
      ++i;
    }
    return edit.finish();
  }

  Code loop(const Term& term, const TypeRequirements& requirements) {
    const SyntaxNode node = term.node();
    const std::vector<SyntaxNode> operands = operands_of(node);
    const bool takes_all = node.has_condition() && term.depends_on_values &&
                           truth_of(term.parts().back().term) == true;
    const std::size_t result = node.kind() == SyntaxKind::for_object ? 2 : 1;
    std::vector<Code> codes(takes_all ? operands.size() - 1 : operands.size());
    const TypeRequirements collection = uses_.within(term, [&] {
      for (std::size_t i = 1; i < codes.size(); ++i)
        codes[i] = print(term.part(i),
                         i == result ? requirements.of_combined_input() : TypeRequirements());
    });
    codes[0] = print(term.part(0), collection);
    SourceEdit edit(term);
    for (std::size_t i = 0; i < codes.size(); ++i) {
      // A number must not touch the `...` that groups.
      const bool is_grouped = i == result && node.groups();
      edit.replace(operands[i], codes[i],
                   is_grouped ? Precedence::primary : Precedence::conditional);
    }
    if (takes_all) edit.replace(term.source->clause_of(operands.back(), node), "");
    return edit.finish();
  }

  // ---- Calls

  Code call(const Term& term, const TypeRequirements& requirements) {
    const std::string& name = term.content->function;
    if (term.content->original_call) {
      if (needs_removed_arguments(term, requirements))
        return call(*term.content->original_call, requirements);
      if (equals_its_argument(term, requirements)) return print(term.part(0), requirements);
    }
    const std::vector<Code> codes = arguments(term, requirements);
    if (term.source && !has_one_new_argument(term, codes)) return with_operands(term, codes);
    std::vector<std::string> items;
    items.reserve(codes.size());
    for (const Code& code : codes) items.push_back(code.as_argument());
    if (needs_empty_object(term)) items.front().insert(0, "{}, ");
    const BracketLayout layout(*term.content, items, '(', ')');
    if (layout.has_comments() || (has_line_for_each_argument(term) && layout.is_long()))
      return {name + layout.on_lines()};
    return {name + layout.on_one_line()};
  }

  std::vector<Code> arguments(const Term& call, const TypeRequirements& requirements) {
    const std::string& name = call.content->function;
    const bool was_in_try = is_in_try_;
    is_in_try_ |= function_traits(name).catches_errors;
    const CallRequirements per_argument(call, requirements);
    std::vector<Code> codes;
    for (std::size_t i = 0; i < call.parts().size(); ++i) {
      if (i == 0 && name == "templatestring") {
        codes.push_back(pattern(call.part(i)));
      } else if (i == 0 && (name == "element" || name == "lookup")) {
        codes.push_back(table(call.part(i), per_argument.of(i)));
      } else {
        codes.push_back(print(call.part(i), per_argument.of(i)));
      }
    }
    is_in_try_ = was_in_try;
    return codes;
  }

  Code pattern(const Term& term) {
    if (term.form == TermForm::traversal) return steps(term, pattern(term.part(0)));
    if (term.form == TermForm::reference || !term.depends_on_values)
      return print(term, TypeRequirements::for_encoding());
    const Code code = print(term, TypeRequirements::for_encoding());
    if (const std::optional<std::string> text = string_of(term)) return {added_.pattern(*text)};
    return {added_.pattern(expr(code.as_operand()))};
  }

  /// An argument that adds no value may still add to the type.
  static bool needs_removed_arguments(const Term& call, const TypeRequirements& requirements) {
    const std::string& name = call.content->function;
    if (name != "concat") return name == "merge" && requirements.exact_type;
    const Term& original = *call.content->original_call;
    if (requirements.exact_type || concat_needs_list_types(original, requirements)) return true;
    // An empty tuple keeps the other arguments from converting each other.
    return requirements.string_conversion && may_unify_lists(call) && !may_unify_lists(original);
  }

  /// Returns whether a call that has only one argument left can be replaced by that argument.
  [[nodiscard]] bool equals_its_argument(const Term& call,
                                         const TypeRequirements& requirements) const {
    const std::string& name = call.content->function;
    if (call.parts().size() != 1 || name == "compact") return false;
    const Term& argument = call.part(0);
    // These fail for null, which only `try` and `can` make use of.
    if (name != "merge") return !is_in_try_ || (name == "concat" && is_never_null(argument));
    // `merge` makes an empty object of null, and a provider takes either for no elements.
    return is_never_null(argument) ||
           (requirements.is_provider_argument && is_rarely_null(argument));
  }

  /// Variables and their elements often are null.
  static bool is_rarely_null(const Term& term) {
    if (term.form == TermForm::unification) return is_rarely_null(term.part(0));
    if (term.form != TermForm::reference) return term.form == TermForm::conversion;
    return term.iterator_owner == nullptr && term.node().text() != "var";
  }

  /// Terraform crashes if the only argument of `merge` is a null object, as an attribute may be.
  static bool needs_empty_object(const Term& call) {
    if (!call.content->original_call || call.content->function != "merge") return false;
    return call.parts().size() == 1 && call.part(0).value.type().is_dynamic() &&
           is_rarely_null(call.part(0));
  }

  /// The line breaks around the old argument would not suit the new one.
  static bool has_one_new_argument(const Term& call, const std::vector<Code>& codes) {
    return codes.size() == 1 && !call.node().expands() &&
           !codes[0].is_of(call, *call.node().begin());
  }

  static bool has_line_for_each_argument(const Term& call) {
    const Term* const whole = call.content->original_call.get();
    if (whole == nullptr) return false;
    const SyntaxNode node = whole->node();
    return has_line_break(
        TextSpan{node.begin_offset(), (*node.begin()).begin_offset()}.in(whole->source->text()));
  }

  static Code with_operands(const Term& term, const std::vector<Code>& codes) {
    SourceEdit edit(term);
    std::size_t i = 0;
    for (const SyntaxNode operand : term.node()) edit.replace(operand, codes[i++]);
    return edit.finish();
  }

  // ---- Lists and objects

  Code compound(const Term& term, const TypeRequirements& requirements) {
    const CompoundRequirements own(term, requirements);
    const TypedSpelling type(term.value.type());
    if (own.needs_conversion_call && term.parts().empty() && requirements.exact_type &&
        !requirements.elements_only)
      return code_of(type.of(term.value, true));
    std::vector<Code> codes;
    for (const TermPart& part : term.parts()) {
      if (part.key) codes.push_back(key(*part.key));
      codes.push_back(print(part.term, own.of(part)));
    }
    Code code = term.source ? with_operands(term, codes) : laid_out(term, codes);
    if (own.needs_conversion_call) return call_code(type.function(), code);
    return code;
  }

  Code key(const Term& term) {
    const std::optional<std::string> name = string_of(term);
    Code code = print(term, {});
    if (name && term.form == TermForm::constant) {
      code.text = text::is_bare_key(*name) ? *name : to_native(*name);
    } else if (term.form != TermForm::string_template || !code.text.starts_with('"')) {
      code.text = joined({"(", code.as_argument(), ")"});
    }
    if (term.depends_on_values) return {code.text};
    return {code.text, Precedence::primary, term.source.get(), term.index, true};
  }

  [[nodiscard]] Code laid_out(const Term& term, const std::vector<Code>& codes) const {
    const bool is_list = term.form == TermForm::list;
    std::vector<std::string> items;
    bool has_heredoc = false;
    for (std::size_t i = 0; i < term.parts().size(); ++i) {
      if (is_list) {
        items.push_back(codes[i].as_argument());
        continue;
      }
      items.push_back(joined({codes[2 * i].text, " = ", codes[2 * i + 1].as_argument()}));
      has_heredoc |= codes[2 * i + 1].is_heredoc();
    }
    const BracketLayout layout(*term.content, items, is_list ? '[' : '{', is_list ? ']' : '}');
    const bool reads_better_on_lines = layout.is_long() || term.content->was_on_lines;
    if (has_heredoc || layout.has_comments() || (!is_in_string_ && reads_better_on_lines))
      return {layout.on_lines()};
    return {layout.on_one_line()};
  }

  AddedLocals& added_;
  LookupTables tables_;
  NameUses uses_{};
  bool is_in_string_ = false;
  bool is_in_try_ = false;
};

}  // namespace tfpp::detail
