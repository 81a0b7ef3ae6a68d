// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/string_arena.hpp>
#include <tfpp/impl/document/write/hcl_strings.hpp>
#include <tfpp/impl/language/hcl/body_parser.hpp>
#include <tfpp/impl/language/hcl/comments.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>
#include <tfpp/impl/load/hcl_constants.hpp>
#include <tfpp/impl/load/hcl_places.hpp>
#include <tfpp/impl/load/node_encoder.hpp>
#include <tfpp/impl/load/reporter.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Stores native expressions as the values that their JSON form would load as. Tuples and objects
/// become lists and objects. Any other expression keeps its text, with its line breaks and
/// comments.
class HclValueLoader {
 public:
  /// A comment inside a list or object; see `Attachment::above_element`.
  struct InnerComment {
    CommentGroup group{};
    std::size_t position = 0;
    /// The value that ended last before it.
    TextSpan after{};
  };

  /// @param source The text being loaded.
  HclValueLoader(LoadState& state, LoadReporter& reporter, std::string_view source,
                 CommentFinder& comments) noexcept
      : state_(state),
        reporter_(reporter),
        nodes_(state.tape()),
        text_(source),
        comments_(comments) {}

  /// Appends the value of the current property, and collects the comments in it.
  /// @param places receives the place of every node; may be null
  void append_value(const HclArgument& argument, LeanVector<HclPlace>* places) {
    argument_ = &argument;
    places_ = places;
    position_ = 0;
    inner_comments_.clear();
    state_.clear_value_tokens();
    done_ = argument.name.end;
    append(argument.tree.root(), state_.property().reading);
    const std::size_t end = argument.extent(argument.tree.root()).outer.end;
    pass({end, end});
    if (state_.property().reading == Reading::provider_references) return;
    for (const TextSpan& key : argument.dotted_keys)
      reporter_.add(
          {rules::expression_syntax, ambiguous_key_summary, sentence(ambiguous_key_detail)}, key);
  }

  /// Returns the comments in the most recent value.
  [[nodiscard]] const PlainArray<InnerComment>& inner_comments() const noexcept {
    return inner_comments_;
  }

 private:
  using Reading = grammar::Reading;

  /// Collects the comments before `span`, and moves past it.
  void pass(TextSpan span) {
    if (comments_.may_find_before(span.begin)) [[unlikely]]
      collect_comments(span.begin);
    done_ = span.end;
  }
  void collect_comments(std::size_t end) {
    groups_.clear();
    comments_.find({done_, end}, groups_);
    for (const CommentGroup& group : groups_)
      inner_comments_.push_back({group, position_, last_value_});
  }
  /// Like `pass`, for the start of an element or for a closing bracket.
  void pass_position(TextSpan span) {
    pass(span);
    ++position_;
  }

  /// Appends a value or key, and returns its depth.
  std::uint16_t append(const SyntaxNode& node, Reading reading, bool is_key = false) {
    const HclArgument::Extent& extent = argument_->extent(node);
    if (places_ != nullptr) [[unlikely]]
      places_->push_back({state_.tape().size(), extent.outer, extent.inner});
    const bool is_expression = reading == Reading::expression;
    if (!is_expression) state_.note_value_token(extent.outer.begin);
    const bool is_bare = !is_expression && is_unquoted(*state_.bodies().top().row, reading);
    if (!is_key && !(is_bare && Access::has(node, enclosed))) {
      if (node.kind() == SyntaxKind::tuple) return append_list(node, element_reading(reading));
      if (node.kind() == SyntaxKind::object && (is_bare || !repeats_key(node)))
        return append_object(node, reading);
    }
    last_value_ = extent.outer;
    if (is_bare) {
      append_unquoted(node, reading);
    } else if (append_literal(node, is_key)) {
      pass(extent.inner);
    } else if (const std::size_t at = state_.tape().size();
               !is_expression && append_constant(node, reading, is_key)) {
      pass(extent.inner);
      return state_.tape().cursor<ValueRef>(at).depth();
    } else {
      append_expression(node);
    }
    return 0;
  }

  std::size_t open_compound(Tag tag, const SyntaxNode& node) {
    pass({node.begin_offset(), node.begin_offset() + 1});
    return nodes_.open_value(tag, LoadedForm::literal);
  }
  void pass_element(const SyntaxNode& node) {
    const std::size_t begin = argument_->extent(node).outer.begin;
    pass_position({begin, begin});
  }
  std::uint16_t close_compound(std::size_t at, const SyntaxNode& node, std::uint16_t depth) {
    pass_position({node.end_offset() - 1, node.end_offset()});
    last_value_ = {node.begin_offset(), node.end_offset()};
    nodes_.close_value(at, ++depth);
    return depth;
  }

  std::uint16_t append_list(const SyntaxNode& tuple, Reading reading) {
    const std::size_t at = open_compound(Tag::list, tuple);
    std::uint16_t depth = 0;
    for (const SyntaxNode element : tuple) {
      pass_element(element);
      depth = (std::max)(depth, append(element, reading));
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
      depth = (std::max)(depth, append(*++child, member_reading(reading, key.text())));
    }
    return close_compound(at, object, depth);
  }

  /// In native syntax, the last of two equal keys wins. JSON rejects them, so such an object stays
  /// an expression.
  bool repeats_key(const SyntaxNode& object) {
    keys_.clear();
    StringArena numbers;
    for (SyntaxNode::Iterator child = object.begin(); child != object.end(); ++ ++child) {
      const SyntaxNode key = *child;
      if (const std::string name = number_key(key); !name.empty()) {
        keys_.push_back(numbers.keep(name));
      } else {
        keys_.push_back(key.kind() <= SyntaxKind::text ? key.text()
                                                       : argument_->extent(key).inner.in(text_));
      }
    }
    sort(keys_, [](std::string_view a, std::string_view b) {
      return a.size() != b.size() ? a.size() < b.size() : a < b;
    });
    return std::adjacent_find(keys_.begin(), keys_.end()) != keys_.end();
  }

  /// Returns the string that Terraform makes of a number as a key, or nothing for any other key.
  [[nodiscard]] std::string number_key(const SyntaxNode& key) const {
    if (key.kind() != SyntaxKind::number || state_.context().keeps_number_keys) return {};
    return number_as_string(json_number(key.text()));
  }

  /// Appends a string, number, bool or null. Returns false for anything else.
  bool append_literal(const SyntaxNode& node, bool is_key) {
    const SyntaxKind kind = node.kind();
    if (is_key && kind != SyntaxKind::text) {
      const std::string name = number_key(node);
      if (!name.empty()) nodes_.string(name);
      return !name.empty();
    }
    if (kind == SyntaxKind::text) {
      nodes_.string(node.text());
    } else if (kind == SyntaxKind::number) {
      nodes_.number(text::is_json_number(node.text()) ? node.text() : json_number(node.text()),
                    LoadedForm::literal);
    } else if (kind == SyntaxKind::boolean) {
      nodes_.boolean(node.text() == "true", LoadedForm::literal);
    } else if (kind == SyntaxKind::null) {
      nodes_.null(LoadedForm::literal);
    } else if (node.op() == SyntaxOperator::negate &&
               (*node.begin()).kind() == SyntaxKind::number) {
      nodes_.number('-' + json_number((*node.begin()).text()), LoadedForm::literal);
    } else {
      return false;
    }
    return true;
  }

  void append_expression(const SyntaxNode& node) {
    const HclArgument::Extent& extent = argument_->extent(node);
    if (node.kind() == SyntaxKind::template_text) return append_template(node, extent.inner);
    const bool keeps_parentheses = Access::has(node, enclosed) &&
                                   text_[extent.outer.begin] == '(' &&
                                   has_line_break(extent.outer.in(text_));
    const TextSpan span = keeps_parentheses ? extent.outer : extent.inner;
    const std::string_view source = span.in(text_);
    pass(span);
    const bool may_be_open =
        !keeps_parentheses && node.kind() < SyntaxKind::call && has_line_break(source);
    if (may_be_open && !is_self_contained(source))
      return nodes_.expression(joined({"(\n", source, "\n)"}));
    // As in JSON, an index applies to the loaded value, and not to each element of a splat.
    nodes_.expression(
        source, keeps_parentheses ? Precedence::primary : operand_precedence(node, legacy_splat));
  }

  void append_template(const SyntaxNode& node, TextSpan span) {
    pass(span);
    const std::string_view inner = TextSpan{span.begin + 1, span.end - 1}.in(text_);
    if (text_[span.begin] == '"' && inner.find('\\') == std::string_view::npos &&
        !inner.starts_with(text::byte_order_mark))
      return nodes_.template_text(inner);
    text::ShortText printed;
    SyntaxPrinter(printed, argument_->tree).print_template(node);
    nodes_.template_text(with_comments_of(span.in(text_), printed.view()));
  }

  /// Computes an expression at a position that takes literals. Returns false if it must stay an
  /// expression.
  TFPP_NOINLINE bool append_constant(const SyntaxNode& node, Reading reading, bool is_key) {
    const TextSpan span = argument_->extent(node).inner;
    // A key is converted to a string, and a heredoc ends only with its line.
    const std::string_view start = is_key ? "\" ${~" : "";
    std::vector<EvaluationProblem> problems;
    if (const auto value = compute_constant(
            joined({start, span.in(text_), is_key ? "\n}\"" : "\n"}), budget_, problems)) {
      state_.tape().append(node_of(*value));
      return true;
    }
    // The reading check reports a provider requirement that is not a string.
    if (state_.property().reading == Reading::provider_requirement && !allows_expression(reading))
      return false;
    state_.property().form = LoadedForm::raw;  // The reading cannot be checked.
    if (allows_expression(reading))
      return state_.property().reading == Reading::provider_requirement && append_as_template(node);
    for (const EvaluationProblem& problem : problems)
      reporter_.add(problem.finding(), {span.begin + problem.begin - start.size(),
                                        span.begin + problem.end - start.size()});
    return false;
  }

  /// JSON has no other way to put an expression in a provider requirement.
  bool append_as_template(const SyntaxNode& node) {
    text::ShortText printed;
    SyntaxPrinter(printed, argument_->tree).print_template(node);
    nodes_.string(printed.view());
    return true;
  }

  [[nodiscard]] bool allows_expression(Reading reading) const noexcept {
    if (state_.property().reading == Reading::provider_requirement)
      return reading != Reading::provider_requirement &&
             state_.context().has(grammar::provider_requirement_expressions_since);
    return is_gated(reading) && state_.context().has(grammar::expression_since(reading));
  }

  /// Appends a reference, keyword or type, which JSON spells as a string.
  void append_unquoted(const SyntaxNode& node, Reading reading) {
    const TextSpan span = argument_->extent(node).outer;
    pass(span);
    std::string_view source = span.in(text_);
    text::ShortText printed;
    if (node.kind() == SyntaxKind::reference && !Access::has(node, enclosed) &&
        dotted_name_end(source, 0) != source.size()) {
      // JSON does not allow the index of `a.b.0`.
      SyntaxPrinter(printed, argument_->tree).print(node);
      source = printed.view();
    } else if (node.kind() == SyntaxKind::text && source.starts_with('"') &&
               unquote(reading, span)) {
      source = node.text();
    }
    if (loaded_form(state_.property().reading) != LoadedForm::native)
      return nodes_.source_as_string(source);
    nodes_.expression(source);
  }

  /// Reports the quotes of Terraform 0.11, and returns whether Terraform looks inside them.
  TFPP_COLD bool unquote(Reading reading, TextSpan span) {
    if (reading == Reading::type_expression) {
      const std::string_view modern = modern_type(span.in(text_));
      const bool is_known = modern != span.in(text_);
      reporter_.add(
          {rules::invalid_type,
           is_known ? "Invalid quoted type constraints" : "Invalid legacy variable type hint",
           joined({"A type is written without quotes, such as ", is_known ? modern : "list(string)",
                   "."})},
          span);
      state_.property().form = LoadedForm::raw;
      return false;
    }
    if (state_.property().listed == nullptr ||
        !tolerates_quotes(*state_.bodies().top().row, *state_.property().listed))
      return false;
    Finding finding(rules::quoted_reference,
                    reading == Reading::keyword ? "Quoted keywords are deprecated"
                                                : "Quoted references are deprecated",
                    "Only Terraform 0.11 and earlier need these quotes; remove them.");
    finding.severity = Severity::warning;
    reporter_.add(std::move(finding), span);
    return true;
  }

  LoadState& state_;
  LoadReporter& reporter_;
  NodeEncoder nodes_;
  std::string_view text_;
  CommentFinder& comments_;
  /// All constants of a file share one budget.
  EvaluationBudget budget_{};

  // The current argument.
  const HclArgument* argument_ = nullptr;
  LeanVector<HclPlace>* places_ = nullptr;
  /// The offset up to which comments have been collected.
  std::size_t done_ = 0;
  std::size_t position_ = 0;
  TextSpan last_value_{};
  PlainArray<InnerComment> inner_comments_{};

  // Buffers that keep their memory between uses.
  PlainArray<CommentGroup> groups_{};
  PlainArray<std::string_view> keys_{};
};

}  // namespace tfpp::detail
