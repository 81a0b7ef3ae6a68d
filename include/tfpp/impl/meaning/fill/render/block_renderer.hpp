// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/fill/render/argument_renderer.hpp>

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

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
      if (repetition_ == nullptr || repetition_->item.item.name() != "for_each")
        return render_block(out, top_level_);
      render_with_iterator(out, top_level_, repetition_->item, repetition_->reduced);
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

  /// With `count = 1`, `var.names[count.index]` can be evaluated too.
  [[nodiscard]] bool has_one_counted_instance() const {
    if (repetition_ == nullptr || repetition_->role() != grammar::Role::count) return false;
    const Term& count = repetition_->reduced.term;
    return count.depends_on_values && string_of(count) == "1";
  }

  static bool runs_at_destruction(BlockRef block) {
    if (block.row().name != grammar::provisioner_block.name) return false;
    const ValueRef when = block.items().value("when");
    return when && without_outer_space(when.text()) == "destroy";
  }

  /// Returns whether the block has a say in how the instances in a state are destroyed.
  bool matters_without_instances() {
    for (const BlockRef nested : top_level_.items().blocks()) {
      if (runs_at_destruction(nested)) return true;
      if (nested.row() != grammar::resource_lifecycle_block) continue;
      if (may_be(nested, "prevent_destroy", true) || may_be(nested, "destroy", false)) return true;
      for (const BlockRef trigger : nested.items().blocks())
        if (trigger.row() == grammar::action_trigger_block && trigger.may_hold_text("_destroy"))
          return true;
    }
    // A trigger needs its action.
    return top_level_.row() == grammar::action_block;
  }

  bool may_be(BlockRef block, std::string_view name, bool value) {
    const CommentedItem item = argument_in(block, name);
    return item.item && truth_of(arguments_.reduce(block, item).term) != !value;
  }

  // ---- Bodies

  void render_block(Tape& out, BlockRef block) {
    if (block.row() == grammar::dynamic_block) return render_dynamic(out, block);
    if (has_passed(block)) return;
    // It also runs for instances that the values no longer have, whose `count.index` is another.
    if (runs_at_destruction(block) && !block.may_hold_text("var.") &&
        !block.may_hold_text("local."))
      return out.append(block);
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
      if (const BlockRef nested = next.item.as_block()) {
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
    bool has_dynamic = false;
    for_each_content(value, argument.name(), {},
                     [&](const GeneratedContent&) { has_dynamic = true; });
    if (has_dynamic || (block.generates_blocks() && assumed.is_repeated(argument))) return true;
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
    fail({"a ", block.type(), " fails", message ? ": " + *message : ""});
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

  void render_dynamic(Tape& out, BlockRef block) {
    const CommentedItem for_each = argument_in(block, "for_each");
    const BlockRef content = block.items().block("content");
    if (!for_each.item || !content) fail({describe_block(block), " needs for_each and content"});
    TermPart collection = arguments_.reduce(block, for_each);
    Term& all = collection.term;
    if (const std::optional<Finding> finding = check_dynamic_for_each(all.value)) {
      if (arguments_.is_certainly_evaluated()) RenderErrors::reject(finding);
      set_failure(all, *finding);
    }
    if (all.failure || arguments_.needs_guard(block, for_each.item.as_argument(), all))
      return render_with_iterator(out, block, for_each, collection);
    if (is_empty_collection(all.value) || known_.are_all_empty(block, for_each, all)) return;
    const Term* const container = known_collection_of(all);
    const bool is_known =
        container != nullptr && (all.depends_on_values || all.has_constant_value());
    if (!is_known || !has_plain_form(block))
      return render_with_iterator(out, block, for_each, collection);
    for (std::size_t i = 0; i < container->value.size(); ++i) generate(out, block, *container, i);
  }

  /// A plain block takes no labels, and one named like `lifecycle` would be Terraform's own.
  [[nodiscard]] bool has_plain_form(BlockRef dynamic) const {
    if (dynamic.items().argument("labels")) return false;
    if (grammar::find_block(top_level_.row(), dynamic.label(0)) == nullptr) return true;
    for (const BlockRef nested : top_level_.items().blocks())
      if (nested == dynamic) return false;
    return true;
  }

  /// Appends the plain block for element `i`. The first gets the comments of the `dynamic` block.
  void generate(Tape& out, BlockRef dynamic, const Term& container, std::size_t i) {
    const BlockRef content = dynamic.items().block("content");
    const TermPart element = element_of(container, i);
    RenderScope::Iterators iterators(context_.scope);
    iterators.replace(iterator_of(dynamic), iterator_for(container, i));

    TapeBuilder builder(out);
    const std::size_t at =
        builder.open_block(grammar::provider_nested_block, dynamic.label(0), {}, dynamic.where());
    for (const CommentRef comment : dynamic.items().comments()) {
      const bool is_on_block = comment.attachment() < Attachment::next_argument && !comment.value();
      if (i == 0 && is_on_block) builder.comment(comment.text());
    }
    for (const TermComment& comment : element.comments) builder.comment(comment.text);
    render_items(out, content, content.items());
    builder.close_block(at);
  }

  const RenderContext& context_;
  BlockRef top_level_;
  const Definition* repetition_;
  Instances instances_;
  RenderErrors errors_;
  KnownInstances known_;
  ArgumentRenderer arguments_;
  std::span<const BlockRef> added_blocks_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
