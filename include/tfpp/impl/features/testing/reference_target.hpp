// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/document/view/object_pattern.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// An attribute or a key after the address in a reference.
struct UsedStep {
  enum class Kind : std::uint8_t { name, key, computed };
  Kind kind = Kind::name;
  /// Without quotes and brackets.
  std::string text{};

  static UsedStep of(const SyntaxNode& step, std::string_view source) {
    if (step.kind() == SyntaxKind::attribute) return {Kind::name, std::string(step.text())};
    if (step.kind() != SyntaxKind::index) return {Kind::computed, "*"};
    const SyntaxNode key = *step.begin();
    if (key.kind() == SyntaxKind::text || key.kind() == SyntaxKind::number)
      return {Kind::key, std::string(key.text())};
    return {Kind::computed,
            std::string(source.substr(key.begin_offset(), key.end_offset() - key.begin_offset()))};
  }

  [[nodiscard]] bool is_number() const noexcept {
    return !text.empty() && text.find_first_not_of("0123456789") == std::string::npos;
  }
};
using UsedSteps = std::vector<UsedStep>;

/// A reference to an object of a module, or to a provider configuration.
struct UsedObject {
  std::string address{};
  AddressKind kind = AddressKind::unknown;
  UsedSteps steps{};
  /// False in `depends_on` and the like, where an address reads no attribute.
  bool is_evaluated = false;

  /// Leaves out the source of a computed key, which may have a secret.
  [[nodiscard]] std::string text() const {
    std::string out = address;
    for (const UsedStep& step : steps) {
      if (step.kind == UsedStep::Kind::computed) {
        out += "[*]";
      } else if (step.is_number()) {
        out += joined({"[", step.text, "]"});
      } else {
        append_step(out, step.text);
      }
    }
    return out;
  }
};

/// What `references` looks for: objects, or a part of them such as `aws_kms_key.main.arn`.
class ReferenceTarget {
 public:
  enum class Match : std::uint8_t {
    other_object,
    other_part,
    possible,  ///< It may read the part, through a whole object or a computed key.
    part,
    object,
  };

  explicit ReferenceTarget(ObjectPattern pattern)
      : pattern_(std::move(pattern)), wanted_(steps_of(pattern_.text())) {}

  [[nodiscard]] const ObjectPattern& pattern() const noexcept { return pattern_; }

  [[nodiscard]] Match match(const UsedObject& use) const {
    if (pattern_.matches_address(use.address)) return Match::object;
    const UsedSteps names = steps_of(use.address);
    if (use.kind > AddressKind::module || names.size() >= wanted_.size() ||
        !std::equal(names.begin(), names.end(), wanted_.begin(), fits))
      return Match::other_object;
    // The attribute of one instance is also an attribute of its resource or module call.
    const bool has_instances = use.kind != AddressKind::variable && use.kind != AddressKind::local;
    Match match = compare(use.steps, 0, names.size());
    if (match != Match::part && has_instances && !use.steps.empty() &&
        use.steps[0].kind != Kind::name && wanted_[names.size()].kind == Kind::name)
      match = compare(use.steps, 1, names.size());
    return match == Match::possible && !use.is_evaluated ? Match::other_part : match;
  }

 private:
  using Kind = UsedStep::Kind;

  /// Returns no steps if the pattern is malformed.
  static UsedSteps steps_of(std::string_view pattern) {
    UsedSteps out;
    for (StepScanner scanner(pattern); !scanner.at_end();) {
      const TextStep step = scanner.next();
      if (step.kind == TextStep::Kind::other_key) {
        const std::size_t end = step.text.find(']');
        if (end == std::string_view::npos) return {};
        out.push_back({Kind::computed, std::string(step.text.substr(0, end))});
        const std::string_view rest = step.text.substr(end + 1);
        scanner = StepScanner(rest.substr(rest.starts_with('.') ? 1 : 0));
      } else if (step.is_well_formed()) {
        out.push_back({step.kind == TextStep::Kind::name ? Kind::name : Kind::key,
                       unquoted_key(step).value_or(std::string(step.text))});
      } else {
        return {};
      }
    }
    return out;
  }

  static bool fits(const UsedStep& written, const UsedStep& wanted) {
    const bool is_computed = written.kind == Kind::computed;
    if (is_computed != (wanted.kind == Kind::computed) && wanted.text != "*") return false;
    return matches_glob(wanted.text, written.text);
  }

  /// Compares the steps of a reference from `at` with those of the pattern from `next`.
  [[nodiscard]] Match compare(const UsedSteps& written, std::size_t at, std::size_t next) const {
    Match match = Match::part;
    for (; next < wanted_.size(); ++at, ++next) {
      if (at == written.size()) return Match::possible;
      if (fits(written[at], wanted_[next])) continue;
      if (written[at].kind != Kind::computed) return Match::other_part;
      match = Match::possible;
    }
    return match;
  }

  ObjectPattern pattern_;
  UsedSteps wanted_;
};

}  // namespace tfpp::detail
