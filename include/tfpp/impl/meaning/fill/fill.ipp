// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/fill.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/meaning/edit/document_editor.hpp>
#include <tfpp/impl/meaning/fill/filled_expression.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the new values for one top-level block, and copies the block with them.
class BlockFiller {
 public:
  BlockFiller(FilledVariables& variables, BlockRef block) : variables_(variables) {
    for (const std::string_view name : {"count", "for_each"}) {
      const ValueReader argument = BlockView(block).get(name);
      if (!argument || grammar::find_argument(block.row(), name) == nullptr) continue;
      const auto size = evaluate_value(argument, variables).value.bounds();
      if (!size || size->low == 0) repetition_ = name;
      is_disabled_ = size && size->high == 0;
    }
    walk_block(block, [this](const ValuePosition& at) { visit(at); });
  }

  void copy(Tape& tape, BlockRef block) const {
    const std::size_t at = TapeBuilder(tape).open_like(block);
    for (Items rest = block.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      const std::size_t start = tape.size();
      bool is_reshaped = false;
      for (const ItemRef item : next.items) {
        if (const ArgumentRef argument = item.as_argument()) {
          TapeBuilder(tape).argument_like(argument);
          is_reshaped = copy_value(tape, argument.value(), /*keeps_shape=*/true);
        } else {
          item.as_block() ? copy(tape, item.as_block()) : tape.append(item);
        }
      }
      if (next.item.as_argument()) renew_paths(tape, start);
      if (is_reshaped) reshape(tape, start, next.item.as_argument());
    }
    TapeBuilder(tape).close_block(at);
  }

 private:
  static TypeNeed need_at(const ValuePosition& at) {
    const ValuePlace& place = at.value.place();
    if (at.is_key) return TypeNeed::converted;
    if (place.block.row() == grammar::locals_block) return TypeNeed::exact;
    if (at.path == "for_each" || at.path.ends_with(".for_each")) return TypeNeed::elements;
    if (grammar::unlisted_block(place.block.row()) == nullptr || place.name == "for_each")
      return TypeNeed::exact;
    if (!is_built_in_resource(place.block)) return TypeNeed::converted;
    // Another type would replace the resource.
    return place.name == "triggers_replace" ? TypeNeed::exact : TypeNeed::data;
  }

  void visit(const ValuePosition& at) {
    if (role_at(at) == TextRole::data) return;
    const ValuePlace& place = at.value.place();
    if (place.reading == grammar::Reading::traversal_list) return visit_dependency(at);
    const TypeNeed need = need_at(at);
    const bool may_be_block = need == TypeNeed::converted && !place.is_data;
    if (may_be_block && !usually_names_map(place.name) &&
        at.path.find("[\"//\"]") != std::string_view::npos)
      return;
    std::optional<Value> value = FilledExpression(variables_, at, need).result();
    if (fails_without_instances(at, need)) {
      // The condition holds for each instance, but is unknown while Terraform validates.
      value = wrapped(
          "[for _ in [0] : ", value.value_or(at.value.to_value()),
          repetition_ == "count" ? " if count.index >= 0][0]" : " if each.key == each.key][0]");
    }
    if (!value) return;
    const ValueRef node = value->node();
    if (place.name == "condition" &&
        grammar::find_argument(place.block.row(), place.name) != nullptr) {
      // Terraform rejects a condition that refers to nothing.
      if (references(to_expr(*value)).empty())
        value = wrapped("path.module != \"\" && (", *value, ")");
    } else if (at.is_key
                   ? !node.is_text()
                   : need == TypeNeed::converted && likeness_of(node) == BlockLikeness::likely) {
      value = to_expr(*value);
    }
    replacements_[at.value.node().id()] = {*value};
  }

  /// An element of `depends_on` gives way to what the variable's value refers to.
  void visit_dependency(const ValuePosition& at) {
    for (const Reference& reference : references_in(at.value.node().text(), TextRole::native, {})) {
      const FilledVariable* const variable = variables_.find(reference.address);
      if (variable == nullptr) continue;
      std::vector<Value>& elements = replacements_[at.value.node().id()];
      for (const Reference& used : variable->uses)
        if (used.address.kind <= AddressKind::module)
          elements.emplace_back(expr(used.address.text()));
    }
  }

  /// Terraform also validates a block with `count = 0`. Variables are unknown then, so `var.a[0]`
  /// passes where `[][0]` does not, and a provider may reject null or an empty value.
  bool fails_without_instances(const ValuePosition& at, TypeNeed need) {
    const ValuePlace& place = at.value.place();
    if (repetition_.empty() || (at.nested.empty() && place.name == repetition_) ||
        place.reading != grammar::Reading::expression)
      return false;
    const auto [value, problems] = variables_.effect_on(at.value);
    if (!problems.empty()) return true;
    if (!is_disabled_ || !value.is_known() || need == TypeNeed::data) return false;
    if (value.is_null() || !value.type().is_primitive()) return value.size() == 0;
    return value.kind() == EvaluatedKind::string && value.as_string().empty();
  }

  static Value wrapped(std::string_view before, const Value& value, std::string_view after) {
    return Expr(ExprView{joined({before, to_native(value), after}), Precedence::logical_and});
  }

  /// Returns whether the replacements add or remove parts. With `keeps_shape`, those are not made.
  bool copy_value(Tape& tape, ValueRef value, bool keeps_shape) const {
    if (const auto found = replacements_.find(value.id()); found != replacements_.end()) {
      const std::vector<Value>& others = found->second;
      const bool reshapes = others.size() != 1 || others[0].node().is_compound();
      if (reshapes && keeps_shape) {
        tape.append(value);
      } else {
        for (const Value& other : others) tape.append(other.node());
      }
      return reshapes;
    }
    if (!value.is_compound()) {
      tape.append(value);
      return false;
    }
    bool reshapes = false;
    const std::size_t at = TapeBuilder(tape).open_like(value);
    for (const ValueRef element : value.elements())
      reshapes |= copy_value(tape, element, keeps_shape);
    std::unordered_map<std::string_view, std::size_t> counts;
    for (const MemberRef member : value.members()) ++counts[new_key(member.key).text()];
    for (const auto [old_key, member] : value.members()) {
      // Only a computed key may repeat another.
      const ValueRef key = new_key(old_key);
      tape.append(key != old_key && counts[key.text()] > 1
                      ? Value(tfpp::to_expr(Stored{key})).node()
                      : key);
      reshapes |= copy_value(tape, member, keeps_shape);
    }
    TapeBuilder(tape).close_value(at);
    return reshapes;
  }

  [[nodiscard]] ValueRef new_key(ValueRef key) const {
    const auto found = replacements_.find(key.id());
    return found == replacements_.end() ? key : found->second.front().node();
  }

  /// Completes the copy of `argument` at `start`. Its comments can follow their items now, because
  /// the keys and scalars are final.
  void reshape(Tape& tape, std::size_t start, ArgumentRef argument) const {
    Tape whole;
    TapeBuilder(whole).argument_like(argument);
    copy_value(whole, argument.value(), /*keeps_shape=*/false);
    Items items = tape.items(start);
    const CommentedItem partial = take_item(items);
    const ValueRef before = partial.item.as_argument().value();
    attach_comments(
        whole, 0,
        comments_of(partial).moved_to(before, before, whole.cursor<ArgumentRef>().value()));
    tape.truncate(start);
    tape.append(whole.items());
  }

  FilledVariables& variables_;
  /// `count` or `for_each`, if the block may have no instances.
  std::string_view repetition_{};
  /// Whether it certainly has none.
  bool is_disabled_ = false;
  /// By the `id` of the old value or key.
  std::unordered_map<const void*, std::vector<Value>> replacements_{};
};

}  // namespace detail

TFPP_INLINE void fill_variables(Document& document, const ValueView& values) {
  using Fate = detail::DocumentEditor::Fate;
  const Value stored(values);
  const ValueReader members(stored.node(), {});
  if (!members.is_object())
    detail::fail({"fill_variables takes an object, such as {{\"env\", \"prod\"}}, but found ",
                  detail::name_of(members.kind())});
  detail::FilledVariables variables(document, members);
  detail::DocumentEditor(document).rebuild(
      [&](detail::BlockRef block, std::uint32_t, detail::Tape& tape) {
        if (block.row() == grammar::variable_block && variables.find(block.label(0)) != nullptr)
          return Fate::dropped;
        detail::BlockFiller(variables, block).copy(tape, block);
        return Fate::rewritten;
      });
}

}  // namespace v1
}  // namespace tfpp
