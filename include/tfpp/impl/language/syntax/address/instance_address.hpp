// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>

#include <algorithm>
#include <compare>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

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
      return root_kind(first_name(name)) == AddressKind::module;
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
    const ReferenceSteps written(reference, ReferenceSteps::ComputedIndex::keep);
    if (!written.is_whole()) return std::nullopt;
    InstanceAddress address;
    for (std::size_t at = 0; at < written.size();) {
      const AddressRoot* root = find_address_root(written[at]);
      // No instance is `self`, so here that word is a type.
      if (root != nullptr && root->kind == AddressKind::self_) root = nullptr;
      const ObjectSteps object = ObjectSteps::read(written, at, root);
      if (!object.is_complete || !address.is_module()) return std::nullopt;
      address.steps.push_back({name_of(object, root), key_of(written, object.end)});
      at = written.skip_key(object.end);
    }
    return address;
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
  static std::string name_of(const ObjectSteps& object, const AddressRoot* root) {
    // `resource.a.b` is `a.b`, unless the type is a reserved word.
    const bool has_word = root != nullptr && (root->kind != AddressKind::resource ||
                                              find_address_root(object.type) != nullptr);
    std::string out;
    if (has_word) (out += root->word) += '.';
    if (!object.type.empty()) (out += object.type) += '.';
    return out += object.name;
  }

  static std::string key_of(const ReferenceSteps& written, std::size_t step) {
    if (!written.is_key(step)) return {};
    if (written.kind(step) == ReferenceSteps::Kind::text_key) return text_key(written[step]);
    if (written.kind(step) == ReferenceSteps::Kind::computed_key) return std::string(computed_key);
    std::string_view digits = written[step];
    // 007 and 7.0 are the key 7.
    const std::size_t point = digits.find('.');
    if (point != std::string_view::npos && digits.find_last_not_of('0') == point)
      digits = digits.substr(0, point);
    digits.remove_prefix((std::min)(digits.find_first_not_of('0'), digits.size() - 1));
    return (std::string("[") += digits) += ']';
  }
};

}  // namespace tfpp::detail
