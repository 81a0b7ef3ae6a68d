// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace tfpp::detail {

/// The static traversal of a reference: its names and constant keys, up to the first computed step.
class ReferenceSteps {
 public:
  enum class Kind : std::uint8_t { name, text_key, number_key, computed_key };
  /// What a computed index does to the traversal. Terraform skips them in an import's address.
  enum class ComputedIndex : std::uint8_t { stop, skip, keep };

  explicit ReferenceSteps(const SyntaxNode& reference, ComputedIndex computed = ComputedIndex::stop)
      : node_(reference) {
    steps_.push_back(
        {reference.text(), Kind::name, reference.begin_offset() + reference.text().size()});
    for (const SyntaxNode step : reference) {
      if (step.kind() == SyntaxKind::attribute) {
        steps_.push_back({step.text(), Kind::name, step.end_offset()});
      } else if (step.kind() == SyntaxKind::index && is_constant(*step.begin())) {
        const SyntaxNode key = *step.begin();
        steps_.push_back({key.text(),
                          key.kind() == SyntaxKind::text ? Kind::text_key : Kind::number_key,
                          step.end_offset()});
      } else if (step.kind() != SyntaxKind::index || computed == ComputedIndex::stop) {
        rest_ = step;
        break;
      } else if (computed == ComputedIndex::keep) {
        steps_.push_back({{}, Kind::computed_key, step.end_offset()});
      }
    }
  }

  [[nodiscard]] const SyntaxNode& node() const noexcept { return node_; }
  /// Returns whether the first step is the root of `kind`, such as `var` for a variable.
  [[nodiscard]] bool starts_with(AddressKind kind) const noexcept {
    return steps_.front().text == root_word(kind);
  }
  /// Returns whether the first step is the name of `block`, as in `run.setup` in a test file.
  [[nodiscard]] bool starts_with(const grammar::BlockType& block) const noexcept {
    return steps_.front().text == block.name;
  }
  [[nodiscard]] std::size_t size() const noexcept { return steps_.size(); }
  /// Returns whether the reference has no computed step.
  [[nodiscard]] bool is_whole() const noexcept { return !rest_; }
  /// Returns the first computed step, if any.
  [[nodiscard]] const std::optional<SyntaxNode>& rest() const noexcept { return rest_; }
  /// Returns whether step `i` exists and is a name.
  [[nodiscard]] bool is_name(std::size_t i) const noexcept {
    return i < steps_.size() && steps_[i].kind == Kind::name;
  }
  [[nodiscard]] bool is_key(std::size_t i) const noexcept {
    return i < steps_.size() && steps_[i].kind != Kind::name;
  }
  /// Returns the step after the key at step `i`, or `i` if that is no key.
  [[nodiscard]] std::size_t skip_key(std::size_t i) const noexcept { return is_key(i) ? i + 1 : i; }
  /// @pre `i < size()`
  [[nodiscard]] Kind kind(std::size_t i) const noexcept { return steps_[i].kind; }
  /// Returns the name or key of step `i`, or "" if `i` is out of range.
  [[nodiscard]] std::string_view operator[](std::size_t i) const noexcept {
    return i < steps_.size() ? steps_[i].text : std::string_view();
  }
  /// Returns the end offset of step `i`, or of the last step if `i` is out of range.
  [[nodiscard]] std::size_t end(std::size_t i) const noexcept {
    return steps_[i < steps_.size() ? i : steps_.size() - 1].end;
  }

 private:
  struct Step {
    std::string_view text;
    Kind kind = Kind::name;
    std::size_t end = 0;
  };

  /// A sequence that allocates only for an unusually long reference.
  class Steps {
   public:
    void push_back(const Step& step) {
      if (size_ < few) {
        first_[size_] = step;
      } else {
        more_.push_back(step);
      }
      ++size_;
    }
    [[nodiscard]] std::size_t size() const noexcept { return size_; }
    [[nodiscard]] const Step& front() const noexcept { return first_[0]; }
    [[nodiscard]] const Step& operator[](std::size_t i) const noexcept {
      return i < few ? first_[i] : more_[i - few];
    }

   private:
    static constexpr std::size_t few = 4;
    Step first_[few];
    PlainArray<Step> more_{};
    std::size_t size_ = 0;
  };

  static bool is_constant(const SyntaxNode& key) noexcept {
    return key.kind() == SyntaxKind::text || key.kind() == SyntaxKind::number;
  }

  SyntaxNode node_;
  Steps steps_;
  std::optional<SyntaxNode> rest_{};
};

}  // namespace tfpp::detail
