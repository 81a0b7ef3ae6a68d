// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/destroy_provisioners.hpp>
#include <tfpp/impl/features/templates/render/argument_renderer.hpp>
#include <tfpp/impl/features/templates/render/meta_blocks.hpp>

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Renders one top-level block and the blocks in it.
class BlockRenderer {
 public:
  /// @param repetition what decides the block's instances, or null
  BlockRenderer(const RenderContext& context, BlockRef block, const Definition* repetition)
      : context_(context),
        top_level_(block),
        repetition_(repetition),
        instances_(repetition == nullptr ? Instances::some : repetition->instances),
        errors_(context.variables, block),
        known_(context.scope, block, repetition),
        arguments_(context, block, instances_, known_, errors_) {}

  /// Gives the block further nested blocks, after its own. `blocks` must outlive this object.
  void add_nested_blocks(std::span<const BlockRef> blocks) { added_blocks_ = blocks; }

  /// Appends nothing if the block is dropped.
  void append_to(Tape& out) {
    errors_.locate(BlockAddress::of(top_level_).text(), [&] {
      if (instances_ == Instances::none && !matters_without_instances()) return;
      RenderScope::Iterators iterators(context_.scope);
      if (has_one_counted_instance())
        iterators.keep("count", EvaluatedValue::object({{"index", EvaluatedValue::count(0)}}),
                       nullptr);
      const std::size_t start = out.size();
      if (repetition_ != nullptr && repetition_->item.item.name() == "for_each") {
        render_with_iterator(out, top_level_, repetition_->item, repetition_->reduced);
      } else {
        render_block(out, top_level_);
      }
      if (!has_generated_meta_block_ || out.size() == start) return;
      Tape joined_blocks;
      append_with_single_blocks_joined(joined_blocks, out.cursor<BlockRef>(start));
      out.truncate(start);
      out.append(joined_blocks.items());
    });
  }

 private:
  static CommentedItem argument_in(BlockRef block, std::string_view name) {
    for (Items rest = block.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      if (next.item.as_argument() && next.item.name() == name) return next;
    }
    return {};
  }

  /// @throws Error if the `dynamic` block is incomplete.
  static CommentedItem for_each_of(BlockRef dynamic) {
    const CommentedItem for_each = argument_in(dynamic, "for_each");
    if (!for_each.item || !dynamic.items().block("content"))
      fail({describe_block(dynamic), " needs for_each and content"});
    return for_each;
  }

  /// With `count = 1`, `var.names[count.index]` can be evaluated too.
  [[nodiscard]] bool has_one_counted_instance() const {
    if (repetition_ == nullptr || repetition_->role() != grammar::Role::count) return false;
    const Term& count = repetition_->reduced.term;
    return count.depends_on_values && string_of(count) == "1";
  }

  /// Returns whether the block has a say in how the instances in a state are destroyed.
  bool matters_without_instances() {
    // A trigger needs its action. A called module is not read, so it may have such blocks.
    return top_level_.row() == grammar::action_block || top_level_.row() == grammar::module_block ||
           has_block_for_destruction(top_level_);
  }

  bool has_block_for_destruction(BlockRef parent) {
    bool is_found = false;
    const auto test = [&](BlockRef block) { is_found = is_found || affects_destruction(block); };
    for (const BlockRef nested : parent.items().blocks()) {
      if (!nested.may_hold_text("destroy") && !nested.may_hold_text("when")) continue;
      if (generates_meta_block(parent, nested)) {
        for_each_meta_block(parent, nested, test);
      } else {
        test(nested);
      }
    }
    return is_found;
  }

  bool affects_destruction(BlockRef block) {
    if (block.row() == grammar::action_trigger_block) return block.may_hold_text("_destroy");
    if (block.row() != grammar::resource_lifecycle_block) return runs_at_destruction(block);
    return may_be(block, "prevent_destroy", true) || may_be(block, "destroy", false) ||
           has_block_for_destruction(block);
  }

  bool may_be(BlockRef block, std::string_view name, bool value) {
    const CommentedItem item = argument_in(block, name);
    return item.item && truth_of(arguments_.reduce(block, item).term) != !value;
  }

  // ---- Bodies

  void render_block(Tape& out, BlockRef block) {
    if (block.row() == grammar::dynamic_block) {
      count_if_outermost(block);
      ++dynamic_depth_;
      render_dynamic(out, block);
      --dynamic_depth_;
      return;
    }
    // It also runs for instances that the values no longer have, whose `count.index` is another.
    if (runs_at_destruction(block) && !block.may_hold_text("var.") &&
        !block.may_hold_text("local."))
      return out.append(block);
    render_body(out, block);
  }

  void render_body(Tape& out, BlockRef block) {
    if (has_passed(block)) return;
    const std::size_t at = TapeBuilder(out).open_like(block);
    render_items(out, block, block.items());
    if (block == top_level_)
      for (const BlockRef nested : added_blocks_) render_block(out, nested);
    const BlockRef rendered = TapeBuilder(out).close_block(at);
    const bool is_removed_if_empty =
        block.row().name == "lifecycle" || block.row() == grammar::check_block;
    if (is_removed_if_empty && has_content(block) && !has_content(rendered)) out.truncate(at);
  }

  static bool has_content(BlockRef block) {
    return !block.items().arguments().empty() || !block.items().blocks().empty();
  }

  void render_items(Tape& out, BlockRef block, Items items) {
    AssumedBlocks assumed(block);
    while (!items.empty()) {
      const CommentedItem next = take_item(items);
      const ArgumentRef argument = next.item.as_argument();
      const BlockRef nested = next.item.as_block();
      if (nested && generates_meta_block(block, nested)) {
        render_meta_blocks(out, block, nested);
      } else if (nested) {
        render_block(out, nested);
      } else if (!argument) {
        out.append(next.items);
      } else if (repetition_ != nullptr && next.item == repetition_->item.item) {
        arguments_.append(out, block, next, repetition_->reduced, {});
      } else if (must_be_blocks(block, next, assumed)) {
        errors_.visit(argument);
        const BlockExpansion expansion(block, next);
        render_items(out, block, expansion.items());
      } else {
        arguments_.render(out, block, next);
      }
    }
  }

  /// JSON writes nested blocks like values. Returns whether such a value needs rendering as blocks.
  bool must_be_blocks(BlockRef block, const CommentedItem& item, AssumedBlocks& assumed) {
    const ArgumentRef argument = item.item.as_argument();
    const ValueRef value = argument.value();
    if (!value.is_compound() || argument.is_never_blocks() || !needs_schema(block, argument))
      return false;
    if (likeness_of(value) == BlockLikeness::impossible) return false;
    if (holds_dynamic_block(argument)) return true;
    if (block.generates_blocks() && assumed.is_repeated(argument)) return true;
    if (!may_refer_to_anything(value) || !is_undecided(block, argument)) return false;
    if (usually_names_block(argument.name())) return true;
    if (instances_ == Instances::some || usually_names_map(argument.name())) return false;
    return arguments_.needs_guard(block, argument, arguments_.reduce(block, item).term);
  }

  /// Returns whether `block` is a custom condition that holds.
  /// @throws Error if it certainly stops Terraform.
  bool has_passed(BlockRef block) {
    if (grammar::role_of(block.row(), "error_message") != grammar::Role::error_message)
      return false;
    const CommentedItem item = argument_in(block, "condition");
    if (!item.item) return false;
    const std::optional<bool> truth = truth_of(arguments_.reduce(block, item).term);
    // A failed assertion is only a warning, and a check with a data source needs an assertion.
    if (block.row() == grammar::assert_block)
      return truth == true && !is_last_assert_for_data_source(block);
    if (truth != false || !arguments_.is_certainly_evaluated()) return truth == true;
    std::optional<std::string> message;
    if (const CommentedItem text = argument_in(block, "error_message"); text.item) {
      message = string_of(reduce_argument(context_.scope, block, text).term);
      if (message && !context_.variables.may_show(text.item.as_argument().value(), *message))
        message.reset();
    }
    const std::string failure = joined({"a ", block.type(), " fails"});
    fail_with(
        message ? joined({failure, ": ", *message}) : failure,
        to_diagnostic({rules::failed_condition, "Condition failed", message.value_or(failure)}));
  }

  /// Returns whether `assertion` is the last one of a check with a data source, and all others
  /// hold.
  bool is_last_assert_for_data_source(BlockRef assertion) {
    if (!top_level_.items().block("data") || top_level_.items().after(assertion).block("assert"))
      return false;
    for (const BlockRef other : top_level_.items().before(assertion).blocks())
      if (other.row() == grammar::assert_block && !has_passed(other)) return false;
    return true;
  }

  // ---- Iteration

  /// Renders a top-level or `dynamic` block whose `for_each` is kept. That comes last, because the
  /// uses of the iterator determine its type requirements.
  void render_with_iterator(Tape& out, BlockRef block, const CommentedItem& for_each,
                            TermPart collection) {
    const std::size_t at = TapeBuilder(out).open_like(block);
    Tape rest;
    const bool is_dynamic = block != top_level_;
    if (is_dynamic) known_.enter(block, for_each);
    const ElementUse use = with_iterator(block, collection.term, [&] {
      const Items items = block.items();
      render_items(out, block, items.before(for_each.items.front()));
      render_items(rest, block,
                   items.from(after_argument_comments(items, for_each.item.as_argument())));
    });
    if (is_dynamic) known_.leave();
    const TypeRequirements requirements = use.prune_unread_defaults(collection.term);
    arguments_.append(out, block, for_each, collection, requirements);
    out.append(rest.items());
    TapeBuilder(out).close_block(at);
  }

  ElementUse with_iterator(BlockRef block, const Term& collection, FunctionRef<void()> render) {
    const bool is_dynamic = block != top_level_;
    const std::string_view name = is_dynamic ? iterator_of(block) : "each";
    EvaluatedValue key;
    if (!is_dynamic && block.row() != grammar::import_block)
      key = EvaluatedValue::starting_with("");
    EvaluatedValue element;
    if (collection.depends_on_values) element = any_element_of(collection.value);
    RenderScope::Iterators iterators(context_.scope);
    iterators.keep(name, EvaluatedValue::object({{"key", key}, {"value", element}}), block.id());
    context_.printer.uses().enter(name, block.id());
    const bool was_in_dynamic_block = arguments_.set_in_dynamic_block(is_dynamic);
    render();
    arguments_.set_in_dynamic_block(was_in_dynamic_block);
    return context_.printer.uses().leave();
  }

  void count_if_outermost(BlockRef dynamic) {
    if (dynamic_depth_ != 0) return;
    errors_.visit(dynamic);
    context_.dynamic_blocks.add(dynamic);
  }

  void render_dynamic(Tape& out, BlockRef block) {
    const CommentedItem for_each = for_each_of(block);
    TermPart collection = arguments_.reduce(block, for_each);
    Term& all = collection.term;
    if (arguments_.is_certainly_evaluated())
      errors_.reject_value(all.value, for_each.item.as_argument(), &check_dynamic_for_each);
    if (const std::optional<Finding> finding = check_dynamic_for_each(all.value))
      set_failure(all, *finding);
    const RenderErrors::InDynamicBlock inside(errors_, block);
    if (all.failure || arguments_.needs_guard(block, for_each.item.as_argument(), all))
      return render_with_iterator(out, block, for_each, collection);
    if (is_empty_collection(all.value) || known_.are_all_empty(block, for_each, all)) return;
    const Term* const container = collection_to_expand(block, all);
    // A plain block of that name would be Terraform's own.
    if (container == nullptr || block.label(0) == grammar::schema_escape_block.name)
      return render_with_iterator(out, block, for_each, collection);
    for (std::size_t i = 0; i < container->value.size(); ++i) generate(out, block, *container, i);
  }

  /// Returns the comments for the block of element `i`. The first gets those of the `dynamic`
  /// block.
  static std::vector<std::string> comments_for(BlockRef dynamic, const Term& container,
                                               std::size_t i) {
    std::vector<std::string> comments;
    for (const CommentRef comment : dynamic.items().comments())
      if (i == 0 && is_on_whole_block(comment)) comments.emplace_back(comment.text());
    const TermPart element = element_of(container, i);
    for (const TermComment& comment : element.comments) comments.push_back(comment.text);
    return comments;
  }

  /// Appends the plain block for element `i`.
  void generate(Tape& out, BlockRef dynamic, const Term& container, std::size_t i) {
    const BlockRef content = dynamic.items().block("content");
    RenderScope::Iterators iterators(context_.scope);
    iterators.replace(iterator_of(dynamic), iterator_for(container, i));

    TapeBuilder builder(out);
    const std::size_t at =
        builder.open_block(grammar::provider_nested_block, dynamic.label(0), {}, dynamic.where());
    for (const std::string& comment : comments_for(dynamic, container, i)) builder.comment(comment);
    render_items(out, content, content.items());
    builder.close_block(at);
  }

  // ---- Meta-argument blocks

  /// Calls `use` with each plain block that a `dynamic` block in `parent` stands for, while its
  /// iterator is in scope. Returns false if the collection is not known.
  bool for_each_meta_block(BlockRef parent, BlockRef dynamic, FunctionRef<void(BlockRef)> use) {
    const CommentedItem for_each = for_each_of(dynamic);
    const Term all = arguments_.reduce(dynamic, for_each).term;
    if (arguments_.is_certainly_evaluated())
      errors_.reject_value(all.value, for_each.item.as_argument(), &check_dynamic_for_each);
    const RenderErrors::InDynamicBlock inside(errors_, dynamic);
    if (is_empty_collection(all.value) || known_.are_all_empty(dynamic, for_each, all)) return true;
    const Term* const container = known_collection_of(all);
    if (container == nullptr) return false;
    for (std::size_t i = 0; i < container->value.size(); ++i) {
      RenderScope::Iterators iterators(context_.scope);
      iterators.replace(iterator_of(dynamic), iterator_for(*container, i));
      Tape plain;
      MetaBlockWriter(context_, arguments_, plain)
          .append(parent.row(), dynamic.label(0), label_of(dynamic),
                  dynamic.items().block("content"), comments_for(dynamic, *container, i));
      use(plain.cursor<BlockRef>());
    }
    return true;
  }

  /// Returns the only element of `labels`, or an empty string if that argument is missing.
  std::string label_of(BlockRef dynamic) {
    const CommentedItem labels = argument_in(dynamic, "labels");
    if (!labels.item) return {};
    const std::optional<Term> list = as_list_or_object(arguments_.reduce(dynamic, labels).term);
    if (list && list->parts().size() == 1)
      if (const std::optional<std::string> label = string_of(list->part(0))) return *label;
    fail({"labels must be a list of one known string, such as [\"local-exec\"]"});
  }

  void render_meta_blocks(Tape& out, BlockRef parent, BlockRef dynamic) {
    has_generated_meta_block_ = true;
    count_if_outermost(dynamic);
    ++dynamic_depth_;
    const bool is_known = for_each_meta_block(parent, dynamic, [&](BlockRef plain) {
      RenderScope::Iterators iterators(context_.scope);
      // See `render_block`.
      if (runs_at_destruction(plain)) iterators.keep("count", {}, nullptr);
      render_body(out, plain);
    });
    --dynamic_depth_;
    if (is_known) return;
    fail({"Terraform does not allow dynamic \"", dynamic.label(0),
          "\", and the values do not decide its for_each; make that depend only on literal "
          "values, or write a plain ",
          dynamic.label(0), " block"});
  }

  const RenderContext& context_;
  BlockRef top_level_;
  const Definition* repetition_;
  Instances instances_;
  RenderErrors errors_;
  KnownInstances known_;
  ArgumentRenderer arguments_;
  std::span<const BlockRef> added_blocks_{};
  /// The number of `dynamic` blocks around the current item.
  std::size_t dynamic_depth_ = 0;
  bool has_generated_meta_block_ = false;
};

}  // namespace tfpp::detail
