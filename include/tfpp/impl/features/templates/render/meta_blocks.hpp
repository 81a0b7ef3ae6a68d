// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/body_store.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/features/templates/render/argument_renderer.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

/// Terraform allows `dynamic` only for the blocks of a provider. A template may also use it for
/// meta-argument blocks, such as `lifecycle` and `provisioner`, and for the blocks in those.
namespace tfpp::detail {

/// Returns whether `nested` is a `dynamic` block for a type that Terraform defines in `block`.
inline bool generates_meta_block(BlockRef block, BlockRef nested) {
  if (nested.row() != grammar::dynamic_block) return false;
  const grammar::BlockType& row = block.row();
  if (!allows_unlisted_blocks(row)) return true;
  const grammar::NestedBlock* const listed = grammar::find_nested_block(row, nested.label(0));
  return listed != nullptr && listed->type != grammar::schema_escape_block;
}

inline bool is_on_whole_block(CommentRef comment) {
  return comment.attachment() < Attachment::next_argument && !comment.value();
}

/// Writes the `content` of such a `dynamic` block as a plain block, for the current element. The
/// loader took all its arguments for expressions. Those that Terraform reads as names, keywords or
/// literals are decided here, and the others are left for rendering.
class MetaBlockWriter {
 public:
  MetaBlockWriter(const RenderContext& context, ArgumentRenderer& arguments, Tape& out)
      : context_(context), arguments_(arguments), out_(out) {}

  /// @param label the type of a provisioner, or empty
  /// @param comments are put on the block
  void append(const grammar::BlockType& parent, std::string_view type, std::string_view label,
              BlockRef content, const std::vector<std::string>& comments = {}) {
    const Labels labels{&label, label.empty() ? 0U : 1U};
    // With a temporary name, g++ 16 would warn that the row may dangle.
    const Name name = type;
    const grammar::BlockType& row = nested_row(parent, name, labels);
    if (row.labels.size() != labels.size()) {
      fail({"dynamic \"", type, "\" ",
            label.empty() ? "needs its type, as in labels = [\"local-exec\"]"
                          : "takes no labels; remove them"});
    }
    TapeBuilder builder(out_);
    const std::size_t at = builder.open_block(row, type, labels, content.where());
    for (const std::string& comment : comments) builder.comment(comment);
    append_items(row, content, content.items());
    builder.close_block(at);
  }

 private:
  void append_items(const grammar::BlockType& row, BlockRef content, Items items) {
    while (!items.empty()) {
      const CommentedItem next = take_item(items);
      const BlockRef nested = next.item.as_block();
      const ArgumentRef argument = next.item.as_argument();
      if (nested && nested.row() != grammar::dynamic_block) {
        append(row, nested.type(), {}, nested);
      } else if (!argument) {
        out_.append(next.items);
      } else if (grammar::find_nested_block(row, argument.name()) != nullptr &&
                 likeness_of(argument.value()) != BlockLikeness::impossible) {
        // JSON writes nested blocks like values.
        const BlockExpansion expansion(content, next);
        append_items(row, content, expansion.items());
      } else {
        append_argument(row, content, next);
      }
    }
  }

  void append_argument(const grammar::BlockType& row, BlockRef content, const CommentedItem& item) {
    const ArgumentRef argument = item.item.as_argument();
    const grammar::Reading reading = grammar::reading_of(row, argument.name());
    Value value = Stored{argument.value()};
    if (reading == grammar::Reading::native_expression_list && argument.value().is_list()) {
      // These may name a block without instances, which rendering drops from the list.
      value = as_written(argument.value());
    } else if (reading != grammar::Reading::expression) {
      const Term term = arguments_.reduce(content, item).term;
      RenderErrors errors(context_.variables, content);
      errors.visit(argument);
      errors.reject_failure(term);
      if (term.value.is_null()) return;
      value = decided(argument.name(), reading, term);
    }
    // This validates the name and the value.
    BodyStore body(row);
    body.set(argument.name(), value);
    const ArgumentRef result = body.items().arguments().front();
    append_commented(
        out_, result,
        comments_of(item).moved_to(argument.value(), argument.value(), result.value()));
  }

  static Value as_written(ValueRef list) {
    std::vector<std::string> names;
    for (const ValueRef element : list.elements()) {
      if (role_in_template(element, grammar::Reading::expression, false) == TextRole::data ||
          (element.is_text() && !text::has_template_markers(element.text()))) {
        names.emplace_back(element.is_compound() ? "" : element.text());
      } else {
        names.push_back(to_native(to_expr(syntax(ValueReader(element, {}).as_expr()), false)));
      }
    }
    return names;
  }

  Value decided(std::string_view name, grammar::Reading reading, const Term& term) {
    using grammar::Reading;
    if (reading == Reading::literal_bool || reading == Reading::lifecycle_bool) {
      if (const std::optional<bool> truth = truth_of(term)) return *truth;
      // OpenTofu evaluates `prevent_destroy`.
      if (reading == Reading::lifecycle_bool && !term.value.is_known())
        return ArgumentWriter::value_of(context_.printer, term, {});
      fail({name, " must be true or false; make it depend only on the template's values"});
    }
    const std::optional<Term> list = as_list_or_object(term);
    if (!list || list->form != TermForm::list) return word_of(name, term);
    std::vector<std::string> words;
    for (const TermPart& element : list->parts()) words.push_back(word_of(name, element.term));
    return words;
  }

  /// Returns a keyword or a reference, which the template may also give as a string.
  std::string word_of(std::string_view name, const Term& term) {
    if (std::optional<std::string> text = string_of(term)) return *text;
    if (term.form != TermForm::reference || term.node().text() == "var") {
      fail(
          {"Terraform does not evaluate ", name, "; make it depend only on the template's values"});
    }
    return context_.printer.print(term, {}).text;
  }

  const RenderContext& context_;
  ArgumentRenderer& arguments_;
  Tape& out_;
};

/// Appends `first`, with the items of the later blocks of its type in `parent`.
/// @throws Error if two of them set the same argument.
inline void append_joined_with_later(Tape& out, BlockRef parent, BlockRef first) {
  TapeBuilder builder(out);
  const std::size_t at = builder.open_like(first);
  std::unordered_set<std::string_view> names;
  for (const BlockRef block : parent.items().blocks()) {
    if (block.type() != first.type()) continue;
    for (const ArgumentRef argument : block.items().arguments()) {
      if (names.insert(argument.name()).second) continue;
      fail({"two ", first.type(), " blocks set ", argument.name(),
            ", and Terraform allows only one; set it in one of them"});
    }
    for (const ItemRef item : block.items()) {
      const CommentRef comment = item.as_comment();
      if (block != first && comment && is_on_whole_block(comment)) {
        append_comment(out, comment.text(), Attachment::none);
      } else {
        out.append(item);
      }
    }
  }
  builder.close_block(at);
}

/// Copies a block, and joins the nested blocks of a type that Terraform allows only once.
inline void append_with_single_blocks_joined(Tape& out, BlockRef block) {
  const std::size_t at = TapeBuilder(out).open_like(block);
  for (const ItemRef item : block.items()) {
    const BlockRef nested = item.as_block();
    const grammar::NestedBlock* const listed =
        nested ? grammar::find_nested_block(block.row(), nested.type()) : nullptr;
    if (listed == nullptr) {
      out.append(item);
    } else if (!is_single(*listed)) {
      append_with_single_blocks_joined(out, nested);
    } else if (nested == block.items().block(nested.type())) {
      append_joined_with_later(out, block, nested);
    }
  }
  TapeBuilder(out).close_block(at);
}

}  // namespace tfpp::detail
