// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/body_store.hpp>
#include <tfpp/impl/document/model/comment_members.hpp>
#include <tfpp/impl/document/model/item_paths.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/features/edit/marked_keys.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Throws because `path` does not select one of the nested blocks that `type` names.
/// @param at the position of those blocks
[[noreturn]] inline void fail_without_index(std::string_view path, std::string_view type,
                                            const StepMeaning& meaning, const AttributeBlocks& at) {
  const BlockRef first = meaning.blocks.empty() ? BlockRef() : meaning.blocks[0].as_block();
  std::string advice;
  if (first && first.label_count() != 0) {
    advice = joined({"select one with its label, as in ", type, ".", first.label(0), ", or "});
  } else if (!meaning.blocks.empty()) {
    advice = joined({"select one with an index below ", std::to_string(meaning.blocks.size()),
                     ", as in ", type, "[0], or "});
  }
  advice += joined({"change all with edit_blocks(\"", type,
                    "\", ...), or remove all with erase_blocks(\"", type, "\")"});
  if (at.is_attribute_today())
    advice += joined({" and then set(\"", type, "\", List{}), or the provider keeps them"});
  fail({"cannot set ", path, ": ", type, " is a nested block; ", advice});
}

/// Adapts a call of `set_in` to an argument that stands for nested blocks, so that the call does
/// what it would do to stored blocks. For `"rule": [{"days": 1}]`, the path `rule.days` becomes
/// `rule[0].days`.
class ArgumentPath {
 public:
  /// @param steps the end of `path`, from the name of `argument` on
  /// @param at the position of `body`
  ArgumentPath(std::string_view path, const BodyStore& body, ArgumentRef argument,
               const std::vector<PathStep>& steps, const AttributeBlocks& at,
               const ValueView& value)
      : path_(path), steps_{steps.front()}, given_(value), selected_(argument.value()) {
    position_ = at[argument.name()];
    meaning_ = resolve_step(body.row(), argument.name(), body.items());
    is_attribute_ = argument.looks_like_blocks() || position_.is_attribute_today();
    was_built_as_blocks_ = argument.looks_like_blocks() &&
                           (argument.has_location() || !body.node() || body.node().is_built());
    is_complete_ = argument.looks_like_blocks() || (is_attribute_ && is_marked(selected_));
    is_open_ = is_open_to_blocks(argument) &&
               body.row().content == grammar::Content::provider_schema &&
               !(body.node() && is_built_in_resource(body.node()));
    if (meaning_.blocks.empty() || (!meaning_.has_optional_index && !is_attribute_)) {
      steps_ = steps;
      return;
    }
    for (std::size_t i = 1; i < steps.size(); ++i) follow(steps[i], i + 1 == steps.size());
    adapt_value();
  }

  /// Returns the steps through the stored value.
  [[nodiscard]] const std::vector<PathStep>& steps() const noexcept { return steps_; }
  /// Returns the value to store, if it differs from the given one.
  [[nodiscard]] const std::optional<Value>& value() const noexcept { return value_; }

 private:
  [[nodiscard]] bool is_whole_block() const {
    return given_.is_absent() || node_of(Value(given_)).is_object();
  }

  /// Returns whether the last step names a single block, and has no index yet.
  [[nodiscard]] bool is_at_one_block() const {
    return selected_ && !steps_.back().is_index && has_shape_of_one_block(selected_) &&
           (is_attribute_ || likeness_of(selected_) != BlockLikeness::impossible);
  }

  void follow(const PathStep& step, bool is_last) {
    if (!steps_.back().is_index && meaning_.generator && meaning_.blocks.empty())
      fail_without_index(path_, steps_.back().name, meaning_, position_);
    if (is_at_one_block() && selected_.is_object() && step.is_index && step.index == 0 &&
        !usually_names_map(steps_.back().name) && (!is_last || is_whole_block())) {
      has_skipped_index_ = is_last;
      return;
    }
    if (is_at_one_block() && selected_.is_list() && !step.is_index && !step.may_be_index)
      enter({.is_index = true});
    enter(step);
  }

  void enter(const PathStep& step) {
    const ValueReader outer(selected_, {});
    if (!step.is_index) {
      meaning_ = resolve_step(grammar::provider_nested_block, step.name, {}, selected_);
      position_ = position_[step.name];
      is_attribute_ = position_.is_attribute_today() && !position_.is_implied();
    }
    selected_ =
        node_of(step.is_index ? if_literal(outer)[step.index] : if_literal(outer)[step.name]);
    steps_.push_back(step);
  }

  /// Returns whether the path names several blocks, although the new value is meant for one.
  [[nodiscard]] bool would_lose_blocks() const {
    const bool has_several = meaning_.blocks.size() > 1;
    if (!given_.is_absent())
      return selected_ && is_whole_block() && (meaning_.generator || has_several);
    // The error recommends `erase_blocks`, which cannot reach a name inside an argument.
    const bool may_be_blocks = is_open_ && !is_attribute_ && steps_.size() == 1 &&
                               likeness_of(selected_) != BlockLikeness::impossible;
    return meaning_.generator || (has_several && (was_built_as_blocks_ || may_be_blocks));
  }

  void adapt_value() {
    const bool ends_with_name = !steps_.back().is_index && !has_skipped_index_;
    if (ends_with_name && would_lose_blocks())
      fail_without_index(path_, steps_.back().name, meaning_, position_);
    if (given_.is_absent()) return adapt_removal();
    if (!is_whole_block()) return;
    if (ends_with_name && is_attribute_ && is_at_one_block() && selected_.is_list())
      enter({.is_index = true});
    if (selected_) adapt_object(Value(given_));
  }

  void adapt_removal() {
    if (!selected_) return;
    const bool is_member =
        steps_.size() > 2 && !steps_.back().is_index && steps_[steps_.size() - 2].is_index;
    if (was_built_as_blocks_ && !steps_.back().is_index && meaning_.blocks.size() == 1 &&
        !meaning_.generator) {
      // Without the empty list, the provider would keep the last rule.
      value_ = Value(List<>());
    } else if (is_complete_ && is_member) {
      value_ = Value(nullptr);
    }
  }

  void adapt_object(const Value& given) {
    if (is_complete_ && steps_.back().is_index) {
      Object complete(given);
      for (const MemberRef member : selected_.members()) {
        const std::string_view name = unmarked_text(member.key);
        if (!node_of(given).member(name)) complete.set(name, nullptr);
      }
      value_ = Value(complete);
    } else if (is_open_ && has_comment_member(selected_) && !has_comment_member(node_of(given)) &&
               code_of(comments_of(given)) == nullptr && !usually_names_map(steps_.back().name)) {
      value_ = Value(WithCommentMembers{selected_, node_of(given)});
    }
  }

  std::string_view path_;
  std::vector<PathStep> steps_;
  const ValueView& given_;
  std::optional<Value> value_{};
  /// The part of the old value that `steps_` lead to, or null.
  ValueRef selected_;
  // These three describe the last name in `steps_`.
  StepMeaning meaning_{};
  AttributeBlocks position_{};
  bool is_attribute_ = false;
  /// Whether `conform` or a typed class has made the list of nested blocks. Any other list is
  /// removed like an ordinary argument, and the writer then asks what the program means.
  bool was_built_as_blocks_ = false;
  /// Whether each object in the argument must keep all its members.
  bool is_complete_ = false;
  /// Whether the argument may stand for a provider's blocks, so that a member `"//"` is a comment.
  bool is_open_ = false;
  bool has_skipped_index_ = false;
};

}  // namespace tfpp::detail
