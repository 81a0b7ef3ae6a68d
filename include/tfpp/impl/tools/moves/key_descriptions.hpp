// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/tools/moves/contents.hpp>

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Describes the keys of a `for_each` without its values, so that changing a value loses nothing.
///
///     var.on ? {a = 1} : {}      and      var.on ? {a = 2} : {}      have one description
class KeyDescriptions {
 public:
  using Evaluate = std::function<EvaluatedValue(const ValueReader&, const Site&)>;

  explicit KeyDescriptions(Evaluate evaluate) : evaluate_(std::move(evaluate)) {}

  /// Notes the description of the keys of a map.
  void add(const EvaluatedValue& map, std::string keys) {
    known_[text_of_value(map)] = std::move(keys);
  }
  /// Notes the expression that a value comes from, because a `for_each` may read that value later.
  void add_source(const EvaluatedValue& value, const ValueReader& source, const Site& site) {
    if (ValueSymbol::is(value)) sources_.try_emplace(value.as_string(), source, site);
  }
  [[nodiscard]] bool has(const EvaluatedValue& map) const {
    const std::string text = text_of_value(map);
    return known_.contains(text) || sources_.contains(text);
  }

  /// Returns a description of the keys, or of the whole value if it cannot tell them apart.
  std::string of(const EvaluatedValue& all, int depth = 0) {
    std::string out = text_of_value(all);
    if (const auto known = known_.find(out); known != known_.end()) return known->second;
    if (all.has_content() && grammar::has_keys(all.kind())) {
      out = "keys";
      for (std::size_t i = 0; i < all.size(); ++i) (out += '\x03') += all.key(i);
    } else if (const auto source = sources_.find(out);
               source != sources_.end() && depth < deepest) {
      with_syntax_of(source->second.first, false, [&](const SyntaxTree& tree) {
        if (std::string own = keys_in(tree, source->second.second, depth + 1); !own.empty())
          out = known_[source->first] = std::move(own);
      });
    }
    return out;
  }

  /// Describes the attribute `name` of all elements, or else the whole value.
  std::string members_of(const EvaluatedValue& all, const std::string& name, int depth = 0) {
    std::string out = attributes_of(all, {name});
    const auto source = sources_.find(out);
    if (source == sources_.end() || depth == deepest) return out;
    with_syntax_of(source->second.first, false, [&](const SyntaxTree& tree) {
      if (tree.root().kind() != SyntaxKind::conditional) return;
      out.clear();
      for (const SyntaxNode part : tree.root())
        out += joined(
            {"(", members_of(value_of(printed(tree, part), source->second.second), name, depth + 1),
             ")"});
    });
    return out;
  }

 private:
  static constexpr int deepest = 8;

  /// Returns nothing for an expression whose values may decide its keys.
  std::string keys_in(const SyntaxTree& tree, const Site& site, int depth) {
    const SyntaxNode root = tree.root();
    std::vector<SyntaxNode> parts;
    std::vector<std::string> texts;
    for (const SyntaxNode part : root) {
      parts.push_back(part);
      texts.push_back(part.kind() == SyntaxKind::name ? std::string(part.text())
                                                      : printed(tree, part));
    }
    const auto keys = [&](std::size_t i) { return of(value_of(texts[i], site), depth); };
    if (root.kind() == SyntaxKind::conditional)
      return joined(
          {"(", text_of_value(value_of(texts[0], site)), "?", keys(1), ":", keys(2), ")"});
    std::string out;
    if (root.kind() == SyntaxKind::call && root.text() == "merge" && !root.expands())
      for (std::size_t i = 0; i < parts.size(); ++i) out += joined({"merge(", keys(i), ")"});
    if (root.kind() != SyntaxKind::for_object) return out;

    // The key and the condition of a loop decide, with the attributes of the elements they read.
    const std::size_t collection = parts[1].kind() == SyntaxKind::name ? 2 : 1;
    std::set<std::string_view> read;
    std::string head =
        joined({"[for ", texts[0], collection == 2 ? ", " + texts[1] : "", " in null: ["});
    for (std::size_t i = collection + 1; i < parts.size(); i += 2) {
      head += texts[i] + ',';
      visit(parts[i], [&](const SyntaxNode& node) {
        if (node.kind() == SyntaxKind::reference && node.text() == texts[collection - 1])
          read.insert(ReferenceSteps(node)[1]);
      });
    }
    return text_of_value(value_of(head + "]]", site)) +
           (read.empty() ? keys(collection)
                         : attributes_of(value_of(texts[collection], site), read));
  }

  /// An empty name stands for the whole element.
  [[nodiscard]] std::string attributes_of(const EvaluatedValue& all,
                                          const std::set<std::string_view>& names) const {
    if (!all.has_content() || all.kind() == EvaluatedKind::set) return text_of_value(all);
    return text_of_value(with_elements(all, [&](std::size_t i) {
      const EvaluatedValue& element = all.elements()[i];
      if (names.contains("") || !element.has_content() || !grammar::has_keys(element.kind()))
        return element;
      return with_elements(element, [&](std::size_t member) {
        return names.contains(element.key(member)) ? element.elements()[member]
                                                   : EvaluatedValue::null();
      });
    }));
  }

  static std::string printed(const SyntaxTree& tree, const SyntaxNode& node) {
    text::ShortText out;
    SyntaxPrinter<text::ShortText>(out, tree).print(node);
    return std::string(out.view());
  }

  EvaluatedValue value_of(const std::string& source, const Site& site) {
    return evaluate_({node_of(parts_.emplace_back(expr(source))), {}}, site);
  }

  Evaluate evaluate_;
  /// Both are by the description of a whole value.
  std::map<std::string, std::string> known_{};
  std::map<std::string, std::pair<ValueReader, Site>> sources_{};
  /// The parts of expressions that `sources_` may point to.
  std::deque<Value> parts_{};
};

}  // namespace tfpp::detail
