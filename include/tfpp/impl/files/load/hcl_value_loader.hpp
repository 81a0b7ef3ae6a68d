// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/write/hcl_strings.hpp>
#include <tfpp/impl/files/load/block_loader.hpp>
#include <tfpp/impl/files/load/hcl_constants.hpp>
#include <tfpp/impl/files/load/hcl_places.hpp>
#include <tfpp/impl/language/hcl/body_parser.hpp>
#include <tfpp/impl/language/hcl/comments.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Stores native expressions as the values that their JSON form would load as. Tuples and objects
/// become lists and objects. Any other expression keeps its text, with its line breaks and
/// comments.
class HclValueLoader : public BlockLoader {
 protected:
  using Reading = grammar::Reading;

  /// A comment inside a list or object; see `Attachment::above_element`.
  struct InnerComment {
    CommentGroup group{};
    std::uint16_t position = 0;
  };

  /// @param places receives the place of every node; may be null
  HclValueLoader(Document& document, std::string_view source, const LoadContext& context,
                 HclPlaces* places)
      : BlockLoader(document, source, context),
        text_(source),
        places_(places == nullptr ? nullptr : &places->header) {}

  /// Appends the value of the current property, and collects the comments in it.
  void append_argument_value(const HclArgument& argument) {
    argument_ = &argument;
    position_ = 0;
    inner_comments_.clear();
    value_tokens().clear();
    done_ = argument.name.end;
    append(argument.tree.root(), property().reading);
    const std::size_t end = argument.extent(argument.tree.root()).outer.end;
    pass({end, end});
    if (property().reading == Reading::provider_references) return;
    for (const TextSpan& key : argument.dotted_keys)
      report({rules::expression_syntax, ambiguous_key_summary, sentence(ambiguous_key_detail)},
             key);
  }

  /// Records the place of the node that is appended next.
  void note_place(TextSpan whole, TextSpan core) {
    if (places_ != nullptr) [[unlikely]]
      places_->push_back({tape().size(), whole, core});
  }

  [[gnu::cold]] void report(Finding finding, TextSpan span) {
    LoadProblem& problem = reporter().add(std::move(finding), static_cast<TokenIndex>(span.begin));
    problem.begin = 0;
    problem.size = span.end - span.begin;
  }

  /// Appends a node whose text may contain comments, where Terraform tolerates invalid UTF-8.
  template <std::uint8_t Sought = text::json_escape>
  void append_source(Node node, std::string_view source) {
    node.size = node_size(source.size());
    try {
      tape().append_scanned<Sought>(node, source);
    } catch (const Error&) {
      std::string valid(source);
      for (std::size_t at = 0; at < valid.size(); at += text::decode_utf8(valid, at).length)
        if (text::decode_utf8(valid, at).length == 0) valid[at] = '?';
      tape().append_scanned<Sought>(node, valid);
    }
  }

  // NOLINTBEGIN(misc-non-private-member-variables-in-classes)
  std::string_view text_;
  std::vector<HclPlace>* places_;
  /// The offset up to which comments have been collected.
  std::size_t done_ = 0;
  CommentFinder comments_{text_};
  PlainArray<CommentGroup> groups_{};
  PlainArray<InnerComment> inner_comments_{};
  EvaluationBudget budget_{};
  // NOLINTEND(misc-non-private-member-variables-in-classes)

 private:
  static constexpr std::uint8_t all_needs = text::json_escape | text::template_escape;

  /// Collects the comments before `span`, and moves past it.
  void pass(TextSpan span) {
    if (comments_.may_find_before(span.begin)) [[unlikely]]
      collect_comments(span.begin);
    done_ = span.end;
  }
  void collect_comments(std::size_t end) {
    groups_.clear();
    comments_.find({done_, end}, groups_);
    for (const CommentGroup& group : groups_) inner_comments_.push_back({group, position_});
  }
  /// Like `pass`, for the start of an element or for a closing bracket.
  void pass_position(TextSpan span) {
    pass(span);
    if (position_ != UINT16_MAX) ++position_;
  }

  /// Appends a value or key, and returns its depth.
  std::uint16_t append(const SyntaxNode& node, Reading reading, bool is_key = false) {
    const HclArgument::Extent& extent = argument_->extent(node);
    note_place(extent.outer, extent.inner);
    const bool is_expression = reading == Reading::expression;
    if (!is_expression)
      value_tokens().push_back({tape().size(), static_cast<TokenIndex>(extent.outer.begin)});
    const bool is_bare = !is_expression && is_unquoted(*bodies().top().row, reading);
    if (!is_key && !(is_bare && node.has(enclosed))) {
      if (node.kind() == SyntaxKind::tuple) return append_list(node, element_reading(reading));
      if (node.kind() == SyntaxKind::object && (is_bare || !repeats_key(node)))
        return append_object(node, reading);
    }
    if (is_bare) {
      append_unquoted(node, reading);
    } else if (append_literal(node, is_key)) {
      pass(extent.inner);
    } else if (const std::size_t at = tape().size();
               !is_expression && append_constant(node, reading, is_key)) {
      pass(extent.inner);
      return depth_of(tape().at(at));
    } else {
      append_expression(node);
    }
    return 0;
  }

  std::size_t open_compound(Tag tag, const SyntaxNode& node) {
    pass({node.begin_offset(), node.begin_offset() + 1});
    tape().append(Node{tag});
    return tape().size() - sizeof(Node);
  }
  void pass_element(const SyntaxNode& node) {
    const std::size_t begin = argument_->extent(node).outer.begin;
    pass_position({begin, begin});
  }
  std::uint16_t close_compound(std::size_t at, const SyntaxNode& node, std::uint16_t depth) {
    pass_position({node.end_offset() - 1, node.end_offset()});
    finish_compound(tape(), at, ++depth);
    return depth;
  }

  std::uint16_t append_list(const SyntaxNode& tuple, Reading reading) {
    const std::size_t at = open_compound(Tag::list, tuple);
    std::uint16_t depth = 0;
    for (const SyntaxNode element : tuple) {
      pass_element(element);
      depth = std::max(depth, append(element, reading));
    }
    return close_compound(at, tuple, depth);
  }

  std::uint16_t append_object(const SyntaxNode& object, Reading reading) {
    const std::size_t at = open_compound(Tag::object, object);
    std::uint16_t depth = 0;
    for (SyntaxNode::Iterator child = object.begin(); child != object.end(); ++child) {
      const SyntaxNode key = *child;
      pass_element(key);
      append(key, reading, /*is_key=*/true);
      depth = std::max(depth, append(*++child, member_reading(reading, key.text())));
    }
    return close_compound(at, object, depth);
  }

  /// In native syntax, the last of two equal keys wins. JSON rejects them, so such an object stays
  /// an expression.
  bool repeats_key(const SyntaxNode& object) {
    keys_.clear();
    for (SyntaxNode::Iterator child = object.begin(); child != object.end(); ++ ++child)
      keys_.push_back((*child).kind() <= SyntaxKind::text
                          ? (*child).text()
                          : argument_->extent(*child).inner.in(text_));
    sort(keys_, [](std::string_view a, std::string_view b) {
      return a.size() != b.size() ? a.size() < b.size() : a < b;
    });
    return std::adjacent_find(keys_.begin(), keys_.end()) != keys_.end();
  }

  void append_string(std::string_view text) {
    tape().append_scanned(Node{Tag::text, 0, 0, node_size(text.size())}, text);
  }

  /// Appends a string, number, bool or null. Returns false for anything else.
  bool append_literal(const SyntaxNode& node, bool is_key) {
    const SyntaxKind kind = node.kind();
    if (is_key && kind != SyntaxKind::text) return false;
    if (kind == SyntaxKind::text) {
      append_string(node.text());
    } else if (kind == SyntaxKind::number) {
      append_number(text::is_json_number(node.text()) ? node.text() : json_number(node.text()),
                    LoadedForm::literal);
    } else if (kind == SyntaxKind::boolean) {
      append_boolean(node.text() == "true", LoadedForm::literal);
    } else if (kind == SyntaxKind::null) {
      append_null(LoadedForm::literal);
    } else if (node.op() == SyntaxOperator::negate &&
               (*node.begin()).kind() == SyntaxKind::number) {
      append_number('-' + json_number((*node.begin()).text()), LoadedForm::literal);
    } else {
      return false;
    }
    return true;
  }

  void append_expression(const SyntaxNode& node) {
    const HclArgument::Extent& extent = argument_->extent(node);
    if (node.kind() == SyntaxKind::template_text) return append_template(node, extent.inner);
    const bool keeps_parentheses = node.has(enclosed) && text_[extent.outer.begin] == '(' &&
                                   has_line_break(extent.outer.in(text_));
    const TextSpan span = keeps_parentheses ? extent.outer : extent.inner;
    const std::string_view source = span.in(text_);
    pass(span);
    Node stored{Tag::expression, 0, static_cast<std::uint16_t>(Precedence::primary)};
    const bool may_be_open =
        !keeps_parentheses && node.kind() < SyntaxKind::call && has_line_break(source);
    if (may_be_open && !is_self_contained(source))
      return append_source(stored, joined({"(\n", source, "\n)"}));
    if (!keeps_parentheses) stored.aux = static_cast<std::uint16_t>(precedence_of(node));
    append_source(stored, source);
  }

  void append_template(const SyntaxNode& node, TextSpan span) {
    pass(span);
    const Node stored{Tag::expression, is_template,
                      static_cast<std::uint16_t>(Precedence::primary)};
    const std::string_view inner = TextSpan{span.begin + 1, span.end - 1}.in(text_);
    if (text_[span.begin] == '"' && inner.find('\\') == std::string_view::npos &&
        !inner.starts_with(text::byte_order_mark))
      return append_source(stored, inner);
    text::ShortText printed;
    SyntaxPrinter(printed, argument_->tree).print_template(node);
    append_source(stored, printed.view());
  }

  /// Computes an expression at a position that takes literals. Returns false if it must stay an
  /// expression.
  [[gnu::noinline]] bool append_constant(const SyntaxNode& node, Reading reading, bool is_key) {
    const TextSpan span = argument_->extent(node).inner;
    // A key is converted to a string, and a heredoc ends only with its line.
    const std::string_view start = is_key ? "\" ${~" : "";
    std::vector<EvaluationProblem> problems;
    if (const auto value = compute_constant(
            joined({start, span.in(text_), is_key ? "\n}\"" : "\n"}), budget_, problems)) {
      tape().append(value->node(),
                    static_cast<std::size_t>(after_value(value->node()) - value->node()));
      return true;
    }
    // The reading check reports a provider requirement that is not a string.
    if (property().reading == Reading::provider_requirement && !allows_expression(reading))
      return false;
    property().form = LoadedForm::raw;  // The reading cannot be checked.
    if (allows_expression(reading))
      return property().reading == Reading::provider_requirement && append_as_template(node);
    for (const EvaluationProblem& problem : problems)
      report(problem.finding(),
             {span.begin + problem.begin - start.size(), span.begin + problem.end - start.size()});
    return false;
  }

  /// JSON has no other way to put an expression in a provider requirement.
  bool append_as_template(const SyntaxNode& node) {
    text::ShortText printed;
    SyntaxPrinter(printed, argument_->tree).print_template(node);
    append_string(printed.view());
    return true;
  }

  [[nodiscard]] bool allows_expression(Reading reading) noexcept {
    if (property().reading == Reading::provider_requirement)
      return reading != Reading::provider_requirement &&
             context().has(grammar::provider_requirement_expressions_since);
    return is_gated(reading) && context().has(grammar::expression_since(reading));
  }

  /// Appends a reference, keyword or type, which JSON spells as a string.
  void append_unquoted(const SyntaxNode& node, Reading reading) {
    const TextSpan span = argument_->extent(node).outer;
    pass(span);
    std::string_view source = span.in(text_);
    text::ShortText printed;
    if (node.kind() == SyntaxKind::reference && !node.has(enclosed) &&
        dotted_name_end(source, 0) != source.size()) {
      // JSON does not allow the index of `a.b.0`.
      SyntaxPrinter(printed, argument_->tree).print(node);
      source = printed.view();
    } else if (node.kind() == SyntaxKind::text && source.starts_with('"') &&
               unquote(reading, span)) {
      source = node.text();
    }
    if (loaded_form(property().reading) != LoadedForm::native)
      return append_source<all_needs>(Node{Tag::text}, source);
    append_source(Node{Tag::expression, 0, static_cast<std::uint16_t>(Precedence::primary)},
                  source);
  }

  /// Reports the quotes of Terraform 0.11, and returns whether Terraform looks inside them.
  [[gnu::cold]] bool unquote(Reading reading, TextSpan span) {
    if (reading == Reading::type_expression) {
      const std::string_view modern = modern_type(span.in(text_));
      const bool is_known = modern != span.in(text_);
      report({rules::invalid_type,
              is_known ? "Invalid quoted type constraints" : "Invalid legacy variable type hint",
              joined({"A type is written without quotes, such as ",
                      is_known ? modern : "list(string)", "."})},
             span);
      property().form = LoadedForm::raw;
      return false;
    }
    if (property().listed == nullptr || !tolerates_quotes(*bodies().top().row, *property().listed))
      return false;
    Finding finding(rules::quoted_reference,
                    reading == Reading::keyword ? "Quoted keywords are deprecated"
                                                : "Quoted references are deprecated",
                    "Only Terraform 0.11 and earlier need these quotes; remove them.");
    finding.severity = Severity::warning;
    report(std::move(finding), span);
    return true;
  }

  const HclArgument* argument_ = nullptr;
  std::uint16_t position_ = 0;
  PlainArray<std::string_view> keys_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
