// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/filled_providers.hpp>
#include <tfpp/impl/features/templates/indirect_references.hpp>
#include <tfpp/impl/features/templates/removed_variables.hpp>
#include <tfpp/impl/features/templates/render/block_renderer.hpp>
#include <tfpp/impl/features/templates/render/remaining_blocks.hpp>
#include <tfpp/impl/features/templates/render/template_inputs.hpp>

#include <cstddef>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Renders a document: first its other blocks, and then the local values that they still use.
class TemplateRenderer {
 public:
  TemplateRenderer(const Document& model, TemplateInputs& inputs)
      : model_(model),
        inputs_(inputs),
        scope_(inputs.make_scope()),
        definitions_(model, inputs, scope_),
        added_(model, inputs.variables(), no_location),
        printer_(added_),
        removed_(inputs.variables()),
        dynamic_blocks_(scope_),
        context_{inputs.variables(), scope_, printer_, dynamic_blocks_} {}

  Document render() {
    for (const BlockView& block : model_.blocks()) render_block(node_of(block));
    const std::vector<const Definition*>& locals = definitions_.locals();
    for (std::size_t i = locals.size(); i != 0; --i) render_local(*locals[i - 1]);
    for (const BlockView& block : model_.blocks())
      if (block.row() == grammar::locals_block) gather_locals(node_of(block));
    const auto rendered = [this](BlockRef block) { return rendered_[block.id()].items(); };
    Document result = RemainingBlocks(model_, rendered).document();
    for (const LookupTables::Table& table : printer_.tables().all())
      added_.set(table.name, ArgumentWriter::value_of(printer_, table.term, table.requirements));
    added_.add_to(result);
    return result;
  }

 private:
  void render_block(BlockRef block) {
    note_used_locals(block);
    const bool is_filled = block.row() == grammar::variable_block &&
                           context_.variables.find(block.label(0)) != nullptr;
    if (is_filled || block.row() == grammar::locals_block) return;
    BlockRenderer renderer(context_, block, definitions_.of(block));
    if (block.row() == grammar::variable_block)
      renderer.add_nested_blocks(inputs_.validations_moved_to(block.label(0)));
    Tape& out = rendered_[block.id()];
    renderer.append_to(out);
    if (out.empty()) return;
    RenderErrors(context_.variables, block).locate(BlockAddress::of(block).text(), [&] {
      if (Tape filled; FilledProviders(context_.variables).append(filled, out.cursor<BlockRef>()))
        out = std::move(filled);
      IndirectReferences::apply(added_, block, out, 0);
      removed_.reject_in(out.cursor<BlockRef>());
    });
  }

  void note_used_locals(BlockRef block) {
    if (!block.may_hold_text("local")) return;
    walk_expressions(block, [&](const ValuePosition& at) {
      if (!node_of(at.value).may_hold_text("local")) return;
      for (const Reference& used :
           references_in(node_of(at.value).text(), role_at(at), at.local_names))
        if (used.address.kind == AddressKind::local) used_by_model_.insert(used.address.name);
    });
  }

  /// A local value that the template itself never uses is there for its caller, and stays.
  void render_local(const Definition& local) {
    const std::string name(local.item.item.name());
    const TypeRequirements* const requirements = printer_.uses().of_local(name);
    if (requirements == nullptr && used_by_model_.contains(name) && !inputs_.is_kept(local.address))
      return;
    RenderErrors errors(context_.variables, local.top_level);
    errors.visit(local.item.item);
    errors.locate(local.address, [&] {
      ArgumentWriter(printer_, local.block, local.item)
          .append(rendered_[local.item.item.id()], local.reduced,
                  requirements == nullptr ? TypeRequirements::for_encoding() : *requirements);
    });
  }

  void gather_locals(BlockRef block) {
    Tape& out = rendered_[block.id()];
    TapeBuilder(out).open_like(block);
    CommentRef heading;
    for (Items rest = block.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      if (is_comment_on(next.item, Attachment::none) && starts_with_argument(rest)) {
        heading = next.item.as_comment();
      } else if (!next.item.as_argument()) {
        out.append(next.items);
      } else if (const Tape& local = rendered_[next.item.id()]; !local.empty()) {
        if (heading) out.append(std::exchange(heading, {}));
        out.append(local.items());
      }
    }
    const bool is_empty = TapeBuilder(out).close_block(0).items().arguments().empty();
    if (is_empty && !block.items().arguments().empty()) out.truncate(0);
  }

  static bool starts_with_argument(Items items) {
    return !items.empty() && take_item(items).item.as_argument();
  }

  const Document& model_;
  const TemplateInputs& inputs_;
  RenderScope scope_;
  Definitions definitions_;
  AddedLocals added_;
  TermPrinter printer_;
  RemovedVariables removed_;
  DynamicBlockCount dynamic_blocks_;
  RenderContext context_;
  /// The new form of each top-level block and local value, by its `id`. It is empty if dropped.
  std::unordered_map<const void*, Tape> rendered_{};
  std::unordered_set<std::string> used_by_model_{};
};

}  // namespace tfpp::detail
