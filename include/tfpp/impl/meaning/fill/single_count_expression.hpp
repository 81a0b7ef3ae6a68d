// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/expr/references.hpp>
#include <tfpp/impl/base/stable_sort.hpp>
#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>
#include <tfpp/impl/meaning/fill/reference_edits.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace tfpp::detail {

/// The addresses of the blocks that lose their `count = 1`.
using SingleBlocks = std::unordered_set<std::string>;

/// Updates one expression for blocks that lose their `count = 1`. Such a block was a tuple of one
/// object, and becomes that object. So `[a.b]` can always replace `a.b`; this class prefers a
/// shorter form where there is one.
class SingleCountExpression {
 public:
  /// @param is_in_single_block whether `count.index` is 0 at `at`
  SingleCountExpression(const SingleBlocks& blocks, const ValuePosition& at, TextRole role,
                        bool is_in_single_block)
      : blocks_(blocks),
        text_(node_of(at.value).text()),
        role_(role),
        is_address_(is_native(place_of(at.value).reading)),
        is_in_single_block_(is_in_single_block) {
    const ParsedSyntax parsed = parse_as(role, text_);
    if (!parsed.ok()) return;
    note_parents(parsed.tree().root());
    for_each_reference(parsed.tree(), at.local_names,
                       [this](const SyntaxNode& node, const std::vector<std::string_view>& names) {
                         const bool is_hidden =
                             std::find(names.begin(), names.end(), "count") != names.end();
                         knows_index_ = is_in_single_block_ && !is_hidden;
                         visit(node);
                       });
    // The bracket that closes a splat comes after the references inside the splat.
    sort_stably(edits_.begin(), edits_.end(),
                [](const Edit& a, const Edit& b) { return a.begin < b.begin; });
  }

  /// Returns nothing if the expression does not change.
  [[nodiscard]] std::optional<Value> result() const {
    if (whole_ || edits_.empty()) return whole_;
    return applied().result();
  }

  /// Like `result`, for an address or a provider that is stored as a string.
  [[nodiscard]] std::optional<Value> source() const {
    if (edits_.empty()) return std::nullopt;
    return Value(applied().source());
  }

 private:
  struct Edit {
    std::size_t begin = 0;
    std::size_t end = 0;
    std::string source{};
    /// Whether `source` is a number that is interpolated into a string.
    bool is_interpolated = false;
  };

  /// A reference to a block that loses its `count`.
  struct Use {
    SyntaxNode node;
    Reference reference;
    /// The steps after the block's address.
    std::vector<SyntaxNode> steps{};
  };

  [[nodiscard]] ReferenceEdits applied() const {
    ReferenceEdits out(text_, role_);
    std::size_t done = 0;
    for (const Edit& edit : edits_) {
      // This skips the `count.index` inside a removed index.
      if (edit.begin < done) continue;
      done = edit.end;
      if (edit.is_interpolated) {
        out.replace(edit.begin, edit.end, edit.source, Precedence::conditional);
      } else {
        out.replace_source(edit.begin, edit.end, edit.source);
      }
    }
    return out;
  }

  void note_parents(const SyntaxNode& root) {
    std::vector<SyntaxNode> open{root};
    while (!open.empty()) {
      const SyntaxNode parent = open.back();
      open.pop_back();
      if (calls(parent, "try can")) catches_errors_ = true;
      for (const SyntaxNode child : parent) {
        parents_.emplace(child.index(), parent);
        open.push_back(child);
      }
    }
  }

  [[nodiscard]] std::optional<SyntaxNode> parent_of(const SyntaxNode& node) const {
    const auto found = parents_.find(node.index());
    if (found == parents_.end()) return std::nullopt;
    return found->second;
  }

  static bool calls(const SyntaxNode& node, std::string_view functions) {
    return node.kind() == SyntaxKind::call && grammar::has_word(functions, node.text());
  }

  static std::vector<SyntaxNode> children_of(const SyntaxNode& node) {
    std::vector<SyntaxNode> children;
    for (const SyntaxNode child : node) children.push_back(child);
    return children;
  }

  static bool is_constant(const SyntaxNode& node) {
    return node.kind() == SyntaxKind::number || node.kind() == SyntaxKind::text;
  }

  [[nodiscard]] bool is_count_index(const SyntaxNode& node) const {
    if (!knows_index_ || node.kind() != SyntaxKind::reference) return false;
    const Reference reference = read_address(node);
    return reference.address.kind == AddressKind::count && reference.address.name == "index" &&
           reference.end == node.end_offset();
  }

  [[nodiscard]] bool is_zero(const SyntaxNode& node) const {
    return is_count_index(node) || (is_constant(node) && node.text() == "0");
  }

  [[nodiscard]] bool is_index_zero(const SyntaxNode& step) const {
    return step.kind() == SyntaxKind::index && is_zero(*step.begin());
  }

  /// Returns whether replacing a part of the text could lose a comment or a line break.
  static bool may_have_layout(std::string_view part) {
    return part.find_first_of("\n#/") != std::string_view::npos;
  }

  [[nodiscard]] std::string_view source_of(std::size_t begin, std::size_t end) const {
    return text_.substr(begin, end - begin);
  }

  void visit(const SyntaxNode& node) {
    if (is_count_index(node)) return replace_count_index(node);
    Use use{node, read_address(node)};
    // Steps follow, as in `count.index[*]`.
    if (knows_index_ && use.reference.address.text() == "count.index")
      return edits_.push_back({use.reference.begin, use.reference.end, "(0)"});
    if (!blocks_.contains(use.reference.address.text())) return;
    for (const SyntaxNode step : node)
      if (step.begin_offset() >= use.reference.end) use.steps.push_back(step);
    if (!parent_of(node) && role_ == TextRole::provider) return;
    if (!parent_of(node) && is_address_) return update_address(use);
    update_value(use);
  }

  // count.index

  void replace_count_index(const SyntaxNode& node) {
    const std::optional<SyntaxNode> sum = parent_of(node);
    if (sum && sum->op() == SyntaxOperator::add && !Access::has(node, enclosed) &&
        !may_have_layout(source_of(sum->begin_offset(), sum->end_offset()))) {
      for (const SyntaxNode operand : *sum) {
        const bool is_whole_number = operand.kind() == SyntaxKind::number &&
                                     operand.text().find_first_of(".eE") == std::string_view::npos;
        if (is_whole_number && !Access::has(operand, enclosed) && operand.text().front() != '0')
          return replace_by_number(*sum, operand.text());
      }
    }
    replace_by_number(node, "0");
  }

  void replace_by_number(const SyntaxNode& node, std::string_view digits) {
    const std::optional<SyntaxNode> parent = parent_of(node);
    if (!parent && !may_have_layout(text_)) {
      whole_ = Value(number(digits));
      return;
    }
    const std::size_t begin = text_.substr(0, node.begin_offset()).find_last_not_of(' ') + 1;
    const std::size_t end =
        (std::min)(text_.find_first_not_of(' ', node.end_offset()), text_.size());
    const std::string_view before = text_.substr(0, begin);
    const std::string_view after = text_.substr(end);
    const bool is_interpolated = parent && parent->kind() == SyntaxKind::template_text;
    if (is_interpolated && before.ends_with("${") && after.starts_with('}')) {
      edits_.push_back({begin, end, std::string(digits), true});
    } else if (parent && before.ends_with("\"${") && after.starts_with("}\"")) {
      // A lone interpolation has the type of its content.
      edits_.push_back({begin - 3, end + 2, std::string(digits)});
    } else {
      edits_.push_back({node.begin_offset(), node.end_offset(), std::string(digits)});
    }
  }

  // References to the blocks

  /// An address, as in `depends_on`, names the block itself or its only instance.
  void update_address(const Use& use) {
    if (use.steps.empty() || use.steps[0].kind() != SyntaxKind::index) return;
    const SyntaxNode key = *use.steps[0].begin();
    if (is_zero(key) || !is_constant(key)) remove_index(use);
  }

  void update_value(const Use& use) {
    if (use.steps.empty()) return update_tuple(use);
    const SyntaxNode first = use.steps[0];
    if (first.kind() == SyntaxKind::splat) return update_splat(use);
    if (is_index_zero(first)) return remove_index(use);
    // `a.b.id` was an error, and is right now. Only for a module could `try` catch that error.
    const bool was_caught = catches_errors_ && use.reference.address.kind == AddressKind::module;
    if (first.kind() == SyntaxKind::attribute && !was_caught) return;
    enclose(use, use.reference.end, use.reference.end);
  }

  void remove_index(const Use& use) {
    edits_.push_back({use.reference.end, use.steps[0].end_offset()});
  }

  void update_splat(const Use& use) {
    const SyntaxNode splat = use.steps[0];
    if (!splat.is_attribute_only()) return update_tuple(use);
    // The splat in `a.b.*.id[0]` ends before the bracket.
    std::size_t next = 1;
    while (text_[use.steps[next].begin_offset()] == '.') ++next;
    const SyntaxNode bracket = use.steps[next];
    if (!is_index_zero(bracket) || use.steps[1].kind() != SyntaxKind::attribute)
      return enclose(use, splat.end_offset(), use.steps[next - 1].end_offset());
    edits_.push_back({use.reference.end, splat.end_offset()});
    edits_.push_back({bracket.begin_offset(), bracket.end_offset()});
  }

  /// Updates `a.b`, or a splat that includes all remaining steps.
  void update_tuple(const Use& use) {
    const std::size_t rest = use.steps.empty() ? use.reference.end : use.steps[0].end_offset();
    const std::size_t end = use.node.end_offset();
    if (use.steps.size() > 1 && use.steps[1].kind() == SyntaxKind::index) {
      // Terraform would take the string in `a.b["id"]` for an instance key.
      return enclose(use, use.reference.end, use.reference.end);
    }
    const std::optional<SyntaxNode> call = call_for_only_element(use);
    if (!call) return enclose(use, rest, end);
    edits_.push_back({call->begin_offset(), rest, address_of(use)});
    edits_.push_back({end, call->end_offset()});
  }

  /// Returns the call `one(use)` or `element(use, 0)`, if its element can take its place.
  [[nodiscard]] std::optional<SyntaxNode> call_for_only_element(const Use& use) const {
    const std::optional<SyntaxNode> call = parent_of(use.node);
    if (!call || !calls(*call, "one element") || call->expands()) return std::nullopt;
    if (may_have_layout(source_of(call->begin_offset(), call->end_offset()))) return std::nullopt;
    const std::vector<SyntaxNode> arguments = children_of(*call);
    const bool is_one = calls(*call, "one") && arguments.size() == 1;
    const bool is_first = calls(*call, "element") && arguments.size() == 2 && is_zero(arguments[1]);
    if (!is_one && !is_first) return std::nullopt;

    // Steps after the call must not continue a splat, or be taken for an instance key.
    for (std::size_t i = 1; i < use.steps.size(); ++i)
      if (use.steps[i].kind() == SyntaxKind::splat) return std::nullopt;
    const std::optional<SyntaxNode> outer = parent_of(*call);
    if (outer && outer->kind() == SyntaxKind::postfix &&
        (*++outer->begin()).kind() != SyntaxKind::attribute)
      return std::nullopt;
    return call;
  }

  [[nodiscard]] std::string address_of(const Use& use) const {
    return std::string(source_of(use.reference.begin, use.reference.end));
  }

  /// Puts brackets around the address and the steps from the offset `rest` to `end`.
  void enclose(const Use& use, std::size_t rest, std::size_t end) {
    edits_.push_back({use.reference.begin, rest, "[" + address_of(use)});
    edits_.push_back({end, end, "]"});
  }

  const SingleBlocks& blocks_;
  std::string_view text_;
  TextRole role_;
  bool is_address_;
  bool is_in_single_block_;
  /// Whether `count.index` is 0 at the current reference, where no iterator hides it.
  bool knows_index_ = false;
  bool catches_errors_ = false;
  /// Valid only during construction.
  std::unordered_map<SyntaxIndex, SyntaxNode> parents_{};
  std::vector<Edit> edits_{};
  /// The result, if the expression becomes a number.
  std::optional<Value> whole_{};
};

}  // namespace tfpp::detail
