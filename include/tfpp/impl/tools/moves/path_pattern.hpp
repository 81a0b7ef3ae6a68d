// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/base/function_ref.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Turns the expression for a path into a pattern, with `*` for each part that is not known.
class PathPattern {
 public:
  /// Returns the pattern for a reference.
  using Resolve = FunctionRef<std::string(const SyntaxNode&)>;

  /// Returns the result of `pattern` for each way to choose among the alternatives that it meets.
  static std::set<std::string> all(FunctionRef<std::string(PathPattern&)> pattern) {
    std::set<std::string> out;
    for (std::size_t choice = 0, choices = 1; choice < choices; ++choice) {
      PathPattern parts;
      parts.choice_ = choice;
      out.insert(pattern(parts));
      choices = (std::max)(choices, parts.choices_);
    }
    return out;
  }

  /// Returns which of `size` alternatives to take, or nothing if there are too many.
  std::optional<std::size_t> choose(std::size_t size) noexcept {
    if (size == 0 || size > most_choices / choices_) return std::nullopt;
    const std::size_t chosen = choice_ / choices_ % size;
    choices_ *= size;
    return chosen;
  }

  std::string of(const SyntaxNode& node, Resolve resolve) {
    if (node.kind() == SyntaxKind::text) return std::string(node.text());
    if (++parts_ > most_parts) return "*";
    if (node.kind() == SyntaxKind::reference) return resolve(node);
    if (node.kind() == SyntaxKind::template_text) return of_all(node, {}, resolve);
    if (node.kind() == SyntaxKind::conditional) return of_any(++node.begin(), node.end(), resolve);
    if (node.kind() != SyntaxKind::call || node.empty() || node.expands()) return "*";
    const SyntaxNode first = *node.begin();
    const SyntaxNode::Iterator second = ++node.begin();
    if (node.text() == "abspath") {
      ++absolute_;
      return of(first, resolve);
    }
    if (node.text() == "coalesce" || node.text() == "try")
      return of_any(node.begin(), node.end(), resolve);
    if (node.text() == "dirname") return directory_of(first, resolve);
    if (first.kind() != SyntaxKind::text) return "*";
    if (node.text() == "format") return formatted(node, resolve);
    const bool joins_tuple =
        node.text() == "join" && second != node.end() && (*second).kind() == SyntaxKind::tuple;
    return joins_tuple ? of_all(*second, first.text(), resolve) : "*";
  }

 private:
  /// Bounds the recursion, and the size of a path that local values double.
  static constexpr std::size_t most_parts = 64;
  static constexpr std::size_t most_choices = 64;

  std::string of_any(SyntaxNode::Iterator first, SyntaxNode::Iterator end, Resolve resolve) {
    std::size_t size = 0;
    for (SyntaxNode::Iterator at = first; at != end; ++at) ++size;
    const std::optional<std::size_t> chosen = choose(size);
    if (!chosen) return "*";
    for (std::size_t i = 0; i < *chosen; ++i) ++first;
    return of(*first, resolve);
  }

  std::string of_all(const SyntaxNode& parts, std::string_view separator, Resolve resolve) {
    std::string out;
    for (const SyntaxNode part : parts) out.append(of(part, resolve)).append(separator);
    out.resize(out.size() - (parts.empty() ? 0 : separator.size()));
    return out;
  }

  std::string directory_of(const SyntaxNode& node, Resolve resolve) {
    const std::size_t before = absolute_;
    const std::string path = of(node, resolve);
    if (absolute_ != before || path.contains('*')) return path + "/..";
    // A relative path does not climb above its start.
    const std::size_t slash = path.rfind('/');
    return slash == std::string::npos ? "." : path.substr(0, slash);
  }

  std::string formatted(const SyntaxNode& call, Resolve resolve) {
    SyntaxNode::Iterator argument = call.begin();
    std::string_view rest = (*argument).text();
    std::string out;
    for (std::size_t at = 0; (at = rest.find('%')) != std::string_view::npos;) {
      out += rest.substr(0, at);
      const std::string_view verb = rest.substr(at, 2);
      if ((verb != "%s" && verb != "%v") || ++argument == call.end()) return out + '*';
      out += of(*argument, resolve);
      rest.remove_prefix(at + verb.size());
    }
    return out.append(rest);
  }

  std::size_t parts_ = 0;
  /// Has a digit for each choice, in the base of its size.
  std::size_t choice_ = 0;
  /// The product of the sizes of the choices so far.
  std::size_t choices_ = 1;
  /// How many calls of `abspath` there have been.
  std::size_t absolute_ = 0;
};

}  // namespace tfpp::detail
