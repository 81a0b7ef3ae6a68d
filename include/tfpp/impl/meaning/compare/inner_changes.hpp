// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare/change.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Says what has changed inside a long value: the members of a `jsonencode` or `yamlencode`, or
/// else the lines of a script or an expression.
class InnerChanges {
 public:
  /// Returns the lines that describe a change, or none if its two values are best shown whole.
  static std::vector<std::string> of(const Change& change) {
    const auto is_string = [](const std::string& json) {
      return json.size() > 1 && json.starts_with('"') && json.ends_with('"');
    };
    if (!is_string(change.before) || !is_string(change.after)) return {};
    const std::string before = decode_json_string(change.before);
    const std::string after = decode_json_string(change.after);
    InnerChanges inner(before, after);
    if (inner.before_.ok() && inner.after_.ok())
      inner.compare_encoded(inner.before_.tree().root(), inner.after_.tree().root());
    if (inner.lines_.empty() && (has_lines(before) || has_lines(after)))
      inner.compare_lines(before, after);
    return std::move(inner.lines_);
  }

 private:
  InnerChanges(std::string_view before, std::string_view after)
      : before_(parse_template(before)), after_(parse_template(after)) {}

  static bool has_lines(std::string_view text) noexcept {
    return text::without_newline(text).find('\n') != std::string_view::npos;
  }

  static std::string printed(const ParsedSyntax& whole, const SyntaxNode& node) {
    std::string out;
    SyntaxPrinter(out, whole.tree()).print(node);
    return out;
  }

  void add(std::string_view sign, std::string_view place, std::string_view value) {
    lines_.push_back(text::printable(joined({sign, " ", place, place.empty() ? "" : ": ", value})));
  }

  void compare_lines(std::string_view before, std::string_view after) {
    const text::LineDiff lines(before, after);
    const auto add_all = [&](std::string_view sign, const text::Lines& all, text::LineRange range) {
      for (std::size_t at = range.begin; at < range.end; ++at) {
        const bool lacks_end =
            !all[at].ends_with('\n') && before.ends_with('\n') != after.ends_with('\n');
        add(sign, "line " + std::to_string(at + 1),
            joined({all[at].substr(0, all[at].find('\n')), lacks_end ? " (no newline)" : ""}));
      }
    };
    for (const auto& [removed, added] : lines.changes()) {
      add_all("-", lines.before(), removed);
      add_all("+", lines.after(), added);
    }
  }

  void compare_encoded(const SyntaxNode& before, const SyntaxNode& after) {
    const auto encodes = [](const SyntaxNode& node) {
      return node.kind() == SyntaxKind::call &&
             (node.text() == "jsonencode" || node.text() == "yamlencode") && !node.empty() &&
             ++node.begin() == node.end() &&
             ((*node.begin()).kind() == SyntaxKind::object ||
              (*node.begin()).kind() == SyntaxKind::tuple);
    };
    if (encodes(before) && encodes(after) && before.text() == after.text())
      compare({}, *before.begin(), *after.begin());
  }

  void compare(const std::string& path, const SyntaxNode& before, const SyntaxNode& after) {
    const std::string old_text = printed(before_, before);
    const std::string new_text = printed(after_, after);
    if (old_text == new_text) return;
    const auto are = [&](SyntaxKind kind) { return before.kind() == kind && after.kind() == kind; };
    if (are(SyntaxKind::object)) return compare_members(path, before, after);
    // The arguments of a call such as `concat` are compared like the elements of a list.
    if (are(SyntaxKind::call) && before.text() == after.text() &&
        before.expands() == after.expands())
      return compare_elements(joined({path, " ", before.text()}), before, after);
    if (are(SyntaxKind::tuple)) return compare_elements(path, before, after);
    add("~", path, joined({old_text, " -> ", new_text}));
  }

  /// Returns the members of an object by their paths.
  static std::map<std::string, SyntaxNode> members_of(const std::string& path,
                                                      const ParsedSyntax& whole,
                                                      const SyntaxNode& object) {
    std::map<std::string, SyntaxNode> members;
    for (SyntaxNode::Iterator at = object.begin(); at != object.end(); ++at) {
      std::string own = path;
      if ((*at).kind() == SyntaxKind::text) {
        append_step(own, (*at).text());
      } else {
        own += joined({"[", printed(whole, *at), "]"});
      }
      members.insert_or_assign(std::move(own), *++at);
    }
    return members;
  }

  void compare_members(const std::string& path, const SyntaxNode& before, const SyntaxNode& after) {
    std::map<std::string, SyntaxNode> added = members_of(path, after_, after);
    for (const auto& [own, value] : members_of(path, before_, before)) {
      const auto kept = added.extract(own);
      kept ? compare(own, value, kept.mapped()) : add("-", own, printed(before_, value));
    }
    for (const auto& [own, value] : added) add("+", own, printed(after_, value));
  }

  /// Aligns the elements as lines, so that an insertion does not change all that follow it.
  void compare_elements(const std::string& path, const SyntaxNode& before,
                        const SyntaxNode& after) {
    std::vector<SyntaxNode> olds;
    std::vector<SyntaxNode> news;
    std::string old_lines;
    std::string new_lines;
    for (const SyntaxNode one : before)
      old_lines += text::printable(printed(before_, olds.emplace_back(one))) + '\n';
    for (const SyntaxNode one : after)
      new_lines += text::printable(printed(after_, news.emplace_back(one))) + '\n';
    const auto at = [&](std::size_t index) {
      return joined({path, "[", std::to_string(index), "]"});
    };
    const text::LineDiff aligned(old_lines, new_lines);
    for (const auto& [removed, added] : aligned.changes()) {
      std::size_t i = removed.begin;
      std::size_t j = added.begin;
      for (; i < removed.end && j < added.end; ++i, ++j) compare(at(j), olds[i], news[j]);
      for (; i < removed.end; ++i) add("-", at(i), printed(before_, olds[i]));
      for (; j < added.end; ++j) add("+", at(j), printed(after_, news[j]));
    }
  }

  ParsedSyntax before_;
  ParsedSyntax after_;
  std::vector<std::string> lines_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
