// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/features/templates/render/term_printer.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace tfpp::detail {

/// Stores a term as the value of an argument. Lists and objects are stored as the loader stores
/// them, so that JSON shows them as its own.
class ArgumentWriter {
 public:
  ArgumentWriter(TermPrinter& printer, BlockRef block, const CommentedItem& model)
      : printer_(printer), block_(block), model_(model), argument_(model.item.as_argument()) {}

  void append(Tape& out, const TermPart& part, const TypeRequirements& requirements) {
    if (!part.term.depends_on_values) {
      // This notes the local values that it uses.
      printer_.print(part.term, requirements);
      return out.append(model_.items);
    }
    append_part(part, requirements);
    finish(out);
  }

  /// Gives the argument a value that has been printed already.
  void append(Tape& out, const Value& value, const std::vector<TermComment>& comments) {
    note(comments, 0);
    value_.append(node_of(value));
    finish(out);
  }

  /// Returns a term as a value for a new argument.
  static Value value_of(TermPrinter& printer, const Term& term,
                        const TypeRequirements& requirements) {
    ArgumentWriter writer(printer, {}, {});
    writer.append_term(term, requirements);
    return Stored{writer.value_.cursor<ValueRef>()};
  }

  static Value expression_of(const Code& code) {
    const std::string text = code.as_operand();
    return Expr(ExprView{text, text == code.text ? code.precedence : Precedence::primary});
  }

 private:
  struct PlacedComment {
    std::size_t offset;
    TermComment comment;
  };

  void note(const std::vector<TermComment>& comments, std::size_t offset) {
    for (const TermComment& comment : comments) comments_.push_back({offset, comment});
  }

  void finish(Tape& out) {
    const auto root = value_.cursor<ValueRef>();
    ValueComments comments;
    for (auto& [offset, comment] : comments_) {
      const auto item = value_.cursor<ValueRef>(offset);
      // The item may have grown beyond one line, and its neighbors may be gone.
      const bool may_be_tall = item.is_object() || item.depth() > 1;
      if (may_be_tall && comment.origin.kind == CommentOrigin::native_line)
        comment.origin.kind = CommentOrigin::native;
      comments.add(root, item, comment.place, comment.text, {comment.origin.kind});
    }
    comments.finish();
    const std::size_t at = TapeBuilder(out).argument_like(argument_);
    // An expression cannot be a nested block, so its value stays an argument.
    if (!argument_.value().is_compound() && is_undecided(block_, argument_))
      TapeBuilder(out).mark_known(at, /*accepts_blocks=*/true);
    out.append(root);
    attach_comments(out, at, comments);
  }

  void append_part(const TermPart& part, const TypeRequirements& requirements) {
    if (part.key) append_key(*part.key);
    note(part.comments, value_.size());
    append_term(part.term, requirements);
  }

  void append_key(const Term& key) {
    const std::optional<std::string> name = string_of(key);
    const bool is_marked = key.stored && !marked_name(key.stored).empty();
    if (name && key.form == TermForm::constant && !is_marked)
      return TapeBuilder(value_).text(*name);
    append_term(key, {});
  }

  void append_term(const Term& term, const TypeRequirements& requirements) {
    const bool is_bare_constant =
        term.form == TermForm::constant && !(term.value.is_null() && requirements.exact_type);
    if (term.stored && is_bare_constant) return value_.append(term.stored);
    if (term.stored && !term.depends_on_values) {
      printer_.print(term, requirements);
      return value_.append(term.stored);
    }
    if (is_bare_constant && term.value.is_known()) return append_constant(term.value, requirements);
    if (term.is_compound()) return append_compound(term, requirements);
    if (term.form == TermForm::string_template) return append_text(term, requirements);
    append_expression(term, requirements);
  }

  void append_constant(const EvaluatedValue& value, const TypeRequirements& requirements) {
    if (!value.is_null() && !value.type().is_primitive())
      return append_compound(compound_of(value), requirements);
    value_.append(node_of(TypedSpelling::untyped(value)));
  }

  void append_compound(const Term& term, const TypeRequirements& requirements) {
    const CompoundRequirements own(term, requirements);
    if (own.needs_conversion_call || term.content->repeats_key)
      return append_expression(term, requirements);
    TapeBuilder builder(value_);
    const std::size_t at =
        term.form == TermForm::list ? builder.open_list() : builder.open_object();
    note(term.content->comments, at);
    for (const TermPart& part : term.parts()) append_part(part, own.of(part));
    builder.close_value(at);
  }

  void append_text(const Term& term, const TypeRequirements& requirements) {
    if (const std::optional<Code> lone = printer_.lone_expression(term, requirements))
      return value_.append(node_of(expression_of(*lone)));
    const StringTemplatePrinter text = printer_.print_string_template(term);
    value_.append(node_of(Value(Expr(ExprView{text.unquoted(), Precedence::primary, true}))));
  }

  void append_expression(const Term& term, const TypeRequirements& requirements) {
    const Code code = printer_.print(term, requirements);
    if (term.stored && code.is_as_written && code.is_of(term, term.node()))
      return value_.append(term.stored);
    if (code.text == "null") return TapeBuilder(value_).null();
    value_.append(node_of(expression_of(code)));
  }

  TermPrinter& printer_;
  BlockRef block_;
  CommentedItem model_;
  ArgumentRef argument_;
  Tape value_{};
  std::vector<PlacedComment> comments_{};
};

}  // namespace tfpp::detail
