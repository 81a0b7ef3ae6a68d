// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/place_text.hpp>
#include <tfpp/impl/features/templates/any_values.hpp>
#include <tfpp/impl/features/templates/filled_variables.hpp>
#include <tfpp/impl/features/templates/instance_guard.hpp>
#include <tfpp/impl/features/templates/render/term.hpp>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Gives the errors in one top-level block of a template their file and line, and hides their
/// secrets. It blames the values for an error that other values of their types could avoid.
class RenderErrors {
 public:
  RenderErrors(const FilledVariables& variables, BlockRef block)
      : variables_(variables), block_(block) {}

  /// Notes the item that is being rendered.
  void visit(NodeRef node) {
    if (node && block_.contains(node)) current_ = node;
    if (node && node.as_argument()) argument_ = node.as_argument();
  }

  /// Notes a `dynamic` block around the items that are being rendered, for its own lifetime.
  class InDynamicBlock {
   public:
    InDynamicBlock(RenderErrors& errors, BlockRef dynamic) : errors_(errors) {
      errors.dynamic_blocks_.push_back(dynamic);
    }
    InDynamicBlock(const InDynamicBlock&) = delete;
    InDynamicBlock& operator=(const InDynamicBlock&) = delete;
    ~InDynamicBlock() { errors_.dynamic_blocks_.pop_back(); }

   private:
    RenderErrors& errors_;
  };

  /// @param term what the argument that was last visited reduces to
  void reject_failure(const Term& term) {
    if (!term.failure) return;
    const ArgumentRef argument = argument_;
    const TermFailure& failure = *term.failure;
    NodeRef value = failure.source ? failure.source->stored() : ValueRef();
    visit(value);
    const std::unique_ptr<SecretIndex> index = variables_.secrets();
    MessageSecrets& secrets = index->messages();
    // The blocks that JSON writes as a value are rendered from a copy.
    if (!secrets.knows(value)) value = current_;
    reject(joined({failure.problem.summary, ": ", secrets.detail_of(failure.problem, value)}),
           argument, [&](AnyValues& any) { return failing_part(failure, argument, any); });
  }

  /// Throws if `check` rejects the value of `argument`, such as a negative `count`.
  void reject_value(const EvaluatedValue& value, ArgumentRef argument,
                    FunctionRef<std::optional<Finding>(const EvaluatedValue&)> check) const {
    const std::optional<Finding> finding = check(value);
    if (!finding) return;
    reject(joined({finding->summary, ": ", finding->detail}), argument, [&](AnyValues& any) {
      AnyValues::Result result = any.of({argument.value(), {}});
      result.fails = result.fails || check(result.value);
      return result;
    });
  }

  /// Runs `work`, and adds the place to what it throws.
  void locate(const std::string& address, FunctionRef<void()> work) const {
    try {
      work();
    } catch (const Error& error) {
      std::string place = place_text(variables_.document(), block_, current_);
      if (!place.empty()) place += ": ";
      Diagnostics problems;
      for (Diagnostic problem : diagnostics_of(error)) {
        if (!problem.violates(rules::invalid_variable_value)) problem.address = address;
        problems.add(std::move(problem));
      }
      fail_with(text::printable(joined({place, "cannot render ", address, ": ", error.what()})),
                problems);
    }
  }

 private:
  static AnyValues::Result failing_part(const TermFailure& failure, ArgumentRef argument,
                                        AnyValues& any) {
    if (!failure.source) return any.of({argument.value(), {}});
    return any.of(failure.source->parsed().tree(), failure.source->text(), failure.node);
  }

  /// Throws with a diagnostic for each variable that may be to blame, or else for the template.
  /// @param failing evaluates what has failed in `argument`
  [[noreturn]] void reject(const std::string& message, ArgumentRef argument,
                           FunctionRef<AnyValues::Result(AnyValues&)> failing) const {
    AnyValues any = variables_.any_values();
    AnyValues::Names deciding = enter_iterators(argument, any);
    deciding.merge(any.of({argument.value(), {}}).reads);
    AnyValues::Result part = failing(any);
    deciding.insert(part.reads.begin(), part.reads.end());
    const auto has_default = [&](const std::string& name) {
      return variables_.find(name)->has_default();
    };
    // Defaults that fail whatever the caller gives are a mistake of the template.
    if (part.fails || part.reads.empty() || std::ranges::all_of(deciding, has_default))
      fail({message});
    if (!std::ranges::all_of(part.reads, has_default)) std::erase_if(part.reads, has_default);
    Diagnostics problems;
    for (const std::string& name : part.reads)
      problems.add(about_value({rules::invalid_variable_value, message}, name));
    fail_with(text::printable(message), problems);
  }

  /// Declares the iterators that `argument` can use. Returns the variables that decide them.
  AnyValues::Names enter_iterators(ArgumentRef argument, AnyValues& any) const {
    AnyValues::Names reads;
    const auto enter = [&](std::string_view iterator, ValueRef collection) {
      if (!collection || collection == argument.value()) return;
      const AnyValues::Result result = any.of({collection, {}});
      iterator == "count" ? any.count(result) : any.iterate(iterator, result);
      reads.insert(result.reads.begin(), result.reads.end());
    };
    if (const ValueReader repetition = repetition_of(block_); repetition.exists())
      enter(place_of(repetition).name == "count" ? "count" : "each", node_of(repetition));
    for (const BlockRef dynamic : dynamic_blocks_)
      enter(iterator_of(dynamic), dynamic.items().value("for_each"));
    return reads;
  }

  const FilledVariables& variables_;
  BlockRef block_;
  NodeRef current_{};
  /// Unlike `current_`, it may be in a copy of a part of the block.
  ArgumentRef argument_{};
  std::vector<BlockRef> dynamic_blocks_{};
};

}  // namespace tfpp::detail
