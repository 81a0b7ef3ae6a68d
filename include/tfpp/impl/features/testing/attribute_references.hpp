// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/features/check/module/views.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Searches blocks for a reference to a part of an object, such as `aws_kms_key.main.arn`.
class AttributeReferences {
 public:
  /// @param pattern an address pattern, which may be followed by attributes and keys
  explicit AttributeReferences(std::string_view pattern) : wanted_(steps_of(pattern)) {}

  /// A reference as it is written, and the path of the value that has it.
  struct Use {
    std::string text{};
    std::string path{};
  };
  struct Result {
    /// The first reference that reads the part.
    std::optional<Use> certain{};
    /// The first that may read it, through a whole object or a computed key.
    std::optional<Use> possible{};
    /// The addresses of the objects that the pattern names, and the references to them.
    std::set<std::string> objects{};
    std::set<std::string> texts{};
  };

  [[nodiscard]] Result in(const BlockView& block) const {
    Result out;
    if (wanted_.size() <= shortest_address) return out;
    for_each_value_in(block, [&](const ValuePosition& position) {
      with_syntax_as(position.value, role_at(position), [&](const SyntaxTree& tree) {
        for_each_reference(tree, position.local_names,
                           [&](const SyntaxNode& node, const std::vector<std::string_view>&) {
                             add(out, node, position);
                           });
      });
    });
    return out;
  }

 private:
  enum class Kind : std::uint8_t { name, key, computed };
  struct Step {
    Kind kind = Kind::name;
    /// Without quotes and brackets.
    std::string text{};
  };
  using Steps = std::vector<Step>;
  enum class Match : std::uint8_t { no, possible, certain };

  static constexpr std::size_t shortest_address = 2;

  /// Returns no steps if the pattern is malformed.
  static Steps steps_of(std::string_view pattern) {
    Steps out;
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

  static Step step_of(const SyntaxNode& step, std::string_view source) {
    if (step.kind() == SyntaxKind::attribute) return {Kind::name, std::string(step.text())};
    if (step.kind() != SyntaxKind::index) return {Kind::computed, "*"};
    const SyntaxNode key = *step.begin();
    if (key.kind() == SyntaxKind::text || key.kind() == SyntaxKind::number)
      return {Kind::key, std::string(key.text())};
    return {Kind::computed,
            std::string(source.substr(key.begin_offset(), key.end_offset() - key.begin_offset()))};
  }

  /// Leaves out the source of a computed key, which may have a secret.
  static void append(std::string& text, const Step& step) {
    if (step.kind == Kind::computed) {
      text += "[*]";
    } else if (!step.text.empty() &&
               step.text.find_first_not_of("0123456789") == std::string::npos) {
      text += joined({"[", step.text, "]"});
    } else {
      append_step(text, step.text);
    }
  }

  void add(Result& out, const SyntaxNode& node, const ValuePosition& position) const {
    const Reference reference = read_address(node);
    const AddressKind kind = reference.address.kind;
    if (kind > AddressKind::module) return;
    const std::string address = reference.address.text();
    const Steps names = steps_of(address);
    if (names.size() >= wanted_.size() ||
        !std::equal(names.begin(), names.end(), wanted_.begin(), fits))
      return;
    Use use{address, std::string(position.path)};
    Steps written;
    for (const SyntaxNode step : node) {
      if (step.end_offset() <= reference.end) continue;
      append(use.text, written.emplace_back(step_of(step, node_of(position.value).text())));
    }
    // The attribute of one instance is also an attribute of its resource or module call.
    const bool has_instances = kind != AddressKind::variable && kind != AddressKind::local;
    Match match = compare(written, 0, names.size());
    if (match != Match::certain && has_instances && !written.empty() &&
        written[0].kind != Kind::name && wanted_[names.size()].kind == Kind::name)
      match = compare(written, 1, names.size());
    // An address in `depends_on` reads no attribute.
    const bool is_evaluated = !is_native(place_of(position.value).reading);
    if (match == Match::certain && !out.certain) out.certain = use;
    if (match == Match::possible && is_evaluated && !out.possible) out.possible = use;
    out.objects.insert(address);
    out.texts.insert(std::move(use.text));
  }

  static bool fits(const Step& written, const Step& wanted) {
    const bool is_computed = written.kind == Kind::computed;
    if (is_computed != (wanted.kind == Kind::computed) && wanted.text != "*") return false;
    return matches_glob(wanted.text, written.text);
  }

  /// Compares the steps of a reference from `at` with those of the pattern from `next`.
  [[nodiscard]] Match compare(const Steps& written, std::size_t at, std::size_t next) const {
    Match match = Match::certain;
    for (; next < wanted_.size(); ++at, ++next) {
      if (at == written.size()) return Match::possible;
      if (fits(written[at], wanted_[next])) continue;
      if (written[at].kind != Kind::computed) return Match::no;
      match = Match::possible;
    }
    return match;
  }

  Steps wanted_;
};

}  // namespace tfpp::detail
