// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar/address_words.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>

#include <algorithm>
#include <compare>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The address of a module, a resource or an instance of either, as plans, states, `moved` and
/// `import` use it: `module.net["a"].aws_vpc.main[0]`. Equal addresses have equal `text()`.
struct InstanceAddress {
  /// One module call, or the resource at the end.
  struct Step {
    /// `module.net`, `aws_vpc.main` or `data.aws_ami.x`.
    std::string name{};
    /// `[0]`, `["a"]`, `computed_key`, or empty.
    std::string key{};

    [[nodiscard]] bool is_module() const noexcept {
      return root_kind(std::string_view(name).substr(0, name.find('.'))) == AddressKind::module;
    }
    friend auto operator<=>(const Step&, const Step&) = default;
  };

  /// Stands for a key that is an expression, as in an `import` block with `for_each`.
  static constexpr std::string_view computed_key = "[?]";

  std::vector<Step> steps{};

  /// Returns nothing if `text` is not such an address.
  static std::optional<InstanceAddress> parse(std::string_view text) {
    SyntaxTree tree;
    Parser parser(tree);
    parser.read_expression(text);
    return parser.problems().empty() ? from(tree.root()) : std::nullopt;
  }

  static std::optional<InstanceAddress> from(const SyntaxNode& reference) {
    if (reference.kind() != SyntaxKind::reference) return std::nullopt;
    InstanceAddress address;
    std::size_t missing = address.begin_step(reference.text());
    for (const SyntaxNode step : reference) {
      Step& last = address.steps.back();
      if (step.kind() == SyntaxKind::index && missing == 0 && last.key.empty()) {
        last.key = key_of(*step.begin());
      } else if (step.kind() == SyntaxKind::attribute && missing != 0) {
        // `resource.a.b` is `a.b`, unless the type is a reserved word.
        if (last.name == root_word(AddressKind::resource) && !find_address_root(step.text()))
          last.name.clear();
        (last.name += last.name.empty() ? "" : ".") += step.text();
        --missing;
      } else if (step.kind() == SyntaxKind::attribute && last.is_module()) {
        missing = address.begin_step(step.text());
      } else {
        return std::nullopt;
      }
    }
    return missing == 0 ? std::optional(std::move(address)) : std::nullopt;
  }

  /// Returns the key for an element of `for_each`.
  static std::string text_key(std::string_view key) {
    std::string out = "[";
    text::append_quoted(out, key);
    return out += ']';
  }

  [[nodiscard]] std::string text() const {
    std::string out;
    for (const Step& step : steps) ((out += out.empty() ? "" : ".") += step.name) += step.key;
    return out;
  }

  [[nodiscard]] bool is_module() const noexcept {
    return steps.empty() || steps.back().is_module();
  }

  /// Returns the address of the block that declares this instance.
  [[nodiscard]] InstanceAddress without_keys() const {
    InstanceAddress out = *this;
    for (Step& step : out.steps) step.key.clear();
    return out;
  }

  friend auto operator<=>(const InstanceAddress&, const InstanceAddress&) = default;

 private:
  /// Returns the number of names that must follow `word`.
  std::size_t begin_step(std::string_view word) {
    steps.push_back({std::string(word)});
    const AddressRoot* root = find_address_root(word);
    return root != nullptr && root->names == 2 ? 2 : 1;
  }

  static std::string key_of(const SyntaxNode& key) {
    if (key.kind() == SyntaxKind::text) return text_key(key.text());
    std::string_view digits = key.text();
    if (key.kind() != SyntaxKind::number) return std::string(computed_key);
    // 007 and 7.0 are the key 7.
    const std::size_t point = digits.find('.');
    if (point != std::string_view::npos && digits.find_last_not_of('0') == point)
      digits = digits.substr(0, point);
    digits.remove_prefix(std::min(digits.find_first_not_of('0'), digits.size() - 1));
    return (std::string("[") += digits) += ']';
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
